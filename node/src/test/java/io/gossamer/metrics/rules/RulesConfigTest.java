package io.gossamer.metrics.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import io.gossamer.config.RuleFiles;
import io.gossamer.config.SharedConfig;
import io.gossamer.daemon.rules.RuleTelemetry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RulesConfigTest {
    private static final String FILE = """
            groups:
            - name: api
              interval: 15s
              limit: 10
              labels: {team: a}
              rules:
              - record: job:errors:rate5m
                expr: sum by (job) (rate(errors_total[5m] offset 1m))
              - alert: Errors
                expr: job:errors:rate5m > 1
                for: 0m
                keep_firing_for: 1w
                labels: {severity: page}
                annotations: {summary: '{{ $labels.job }} fails {{ $value | humanize }} times'}
              - alert: Panics
                logs: {service: api, severity: error, attributes: 'code>499'}
                window: 10m
                expr: sum(result) > 3
              - alert: Slow
                traceql: '{ duration > 1s } | rate() by(name)'
            metrics:
              objectives: [{service: api, target: 99.9%}, {service: api, target: 99%, latency: 250ms}]
            """;

    static RulesConfig read(String document) throws ConfigException {
        return SharedConfig.parse(document, "rules.yml", Map.of(), new ArrayList<>())
                .over(ConfigLoader.load(Optional.empty(), Map.of(), Map.of("node.name", "n")))
                .section(RuleTelemetry.Settings.SECTION);
    }

    @Test
    void readsARuleFile() throws Exception {
        List<RuleGroup> groups = read(FILE + "  global: {evaluation_interval: 10s}\n").groups;
        assertThat(groups)
                .extracting(group -> group.name() + " " + group.interval().toSeconds())
                .containsExactly("objectives 10", "objectives_slow 50", "api 15");
        Rule errors = groups.get(2).rules().get(1);
        assertThat(Rule.written(errors.labels())).isEqualTo(Map.of("team", "a", "severity", "page"));
        assertThat(errors.keepFiringFor()).isEqualTo(Duration.ofDays(7));
        assertThat(read(FILE.replace("> 1\n", "> 2\n"))
                        .groups
                        .get(2)
                        .rules()
                        .get(1)
                        .id())
                .isEqualTo(errors.id());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            rate5m > 1         | rate5m >                | rules.yml:10: metrics.rule_groups.expr:
            job:errors:rate5m > 1 | up[5m]               | must be an instant vector or a scalar
            humanize           | graphLink               | rules.yml:14: metrics.rule_groups.annotations: summary: template error
            alert: Errors      | alert: link_down        | is the name of a built-in rule
            alert: Errors      | record: errors          | a recording rule cannot have for
            for: 0m            | window: 1m              | applies only to traceql and logs
            for: 0m            | record: x               | needs either alert or record
            limit: 10          | partial_response: true  | unknown key
            sum(result)        | sum(up)                 | can only read the instant vector 'result'
            sum(result)        | rate(result[5m])        | can only read the instant vector 'result'
            rate() by(name)    | count() > 1             | must be a metrics query
            duration >         | duration > >            | TraceQL error
            code>499           | a=1 or b=2              | attributes
            name: api          | name: objectives        | must be unique
            250ms              | 300ms                   | 250ms, 500ms
            , latency: 250ms   | ""                      | already has the objective availability
            """)
    void refusesAFaultWithItsPlace(String right, String wrong, String message) {
        assertThatThrownBy(() -> read(FILE.replace(right, wrong)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aRuleOfLokiIsRefusedWithWhatToChange() {
        assertThatThrownBy(
                        () -> read("groups: [{name: a, rules: [{alert: A, expr: 'rate({job=`a`} |= `b` [5m]) > 0'}]}]"))
                .hasMessageContaining("rename expr to logql");
    }

    @Test
    void mutatedFilesAreRefusedOrRead() throws Exception {
        Random random = new Random(57);
        GossamerConfig host = ConfigLoader.load(Optional.empty(), Map.of(), Map.of("node.name", "n"));
        String[] words = FILE.split("(?<=[ \n:{])");
        int accepted = 0;
        for (int i = 0; i < Integer.getInteger("rules.fuzz", 20_000) / 20; i++) {
            int at = random.nextInt(FILE.length());
            String text = new StringBuilder(FILE)
                    .replace(
                            at,
                            at + random.nextInt(8),
                            random.nextInt(6) == 0
                                    ? String.valueOf((char) random.nextInt(300))
                                    : words[random.nextInt(words.length)])
                    .toString();
            try {
                SharedConfig config = SharedConfig.parse(text, "rules.yml", Map.of(), new ArrayList<>());
                config.over(host);
                assertThat(SharedConfig.stored(RuleFiles.pack(config)).yaml()).isEqualTo(config.yaml());
                accepted++;
            } catch (ConfigException refused) {
                assertThat(refused).as(text).hasMessageContaining("rules.yml");
            }
        }
        assertThat(accepted).isGreaterThan(20);
    }

    private static SharedConfig apply(SharedConfig before, String document) throws ConfigException {
        return before.with(RuleFiles.merged(
                document, SharedConfig.parse(document, "f", Map.of(), new ArrayList<>()), before, new ArrayList<>()));
    }

    @Test
    void aRuleFileReplacesOnlyItsOwnGroups() throws Exception {
        SharedConfig both =
                apply(apply(SharedConfig.EMPTY, FILE), "groups: [{name: db, rules: [{alert: Down, expr: up == 0}]}]");
        assertThat(both.yaml()).contains("name: api", "name: db");
        assertThat(apply(both, FILE).yaml()).isEqualTo(both.yaml());
        assertThat(apply(both, "groups: [{name: api, rules: []}]").yaml())
                .contains("name: db")
                .doesNotContain("name: api");
        assertThat(apply(both, "metrics: {rule_groups: [{name: x}]}").yaml()).doesNotContain("name: db");
        assertThatThrownBy(() -> read(apply(both, "groups: [{name: db}, {name: db, limit: 1}]")
                        .yaml()))
                .hasMessageContaining("must be unique");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            up == 0                                                       | instance
            a / b > 1 and on (instance, device) c                         | instance
            1 - avg without (cpu) (rate(a[5m])) > time()                  | instance
            histogram_quantile(0.9, sum by (node, le) (rate(a[5m])))      | node
            max_over_time(label_replace(a, 'x', '', 'y', '')[1h:])        | instance
            label_replace(a, 'instance', '$1', 'y', '(.*)')               | node
            sum by (job) (a)                                              | ''
            a / ignoring (instance, node) b                               | ''
            a > scalar(b)                                                 | ''
            a or vector(0)                                                | ''
            absent(a)                                                     | ''
            a and on () hour() > 8                                        | ''
            topk(3, a)                                                    | ''
            count_values by (instance) ('instance', a)                    | ''
            """)
    void knowsWhichResultsArePerNode(String query, String partition) {
        assertThat(new RuleQuery(query).partitions().stream().findFirst().orElse(""))
                .isEqualTo(partition);
    }

    @Test
    void aGroupThatReplacesAnotherNamesTheRulesThatAreLost() throws Exception {
        List<String> warnings = new ArrayList<>();
        String first = "groups: [{name: example, rules: [{alert: DiskFull, expr: a}, {alert: Down, expr: b}]}]";
        String second = "groups: [{name: example, rules: [{alert: Down, expr: c}]}]";

        RuleFiles.merged(
                second,
                SharedConfig.parse(second, "b", Map.of(), warnings),
                SharedConfig.parse(first, "a", Map.of(), warnings),
                warnings);

        assertThat(warnings).singleElement().asString().contains("'example'", "removes DiskFull.");
    }
}
