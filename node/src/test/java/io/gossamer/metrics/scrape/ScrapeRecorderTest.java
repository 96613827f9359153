package io.gossamer.metrics.scrape;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigLoader;
import io.gossamer.metrics.RecordingSink;
import io.gossamer.promql.Engine;
import io.gossamer.promql.QueryLimits;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.MemorySource;
import io.gossamer.promql.model.MergedSource;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.text.Regexes;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScrapeRecorderTest {
    private final RecordingSink sink = new RecordingSink();

    private static ScrapeJob job(String settings) throws ConfigException {
        return ConfigLoader.load(
                        Optional.empty(),
                        Map.of(),
                        Map.of("metrics.scrape_configs", "[{job_name: j, " + settings + "}]"))
                .section(ScrapeConfig.SECTION)
                .jobs()
                .get(0);
    }

    static ScrapeTarget target(String address, String settings) throws ConfigException {
        return ScrapeTarget.of(job(settings), address, Map.of(), "n1").orElseThrow();
    }

    /** The lines of one scrape, without those about the scrape and without the target's labels. */
    private List<String> scrape(ScrapeRecorder recorder, long millis, String body) throws Exception {
        sink.lines.clear();
        recorder.record(new StringReader(body), body.endsWith("# EOF\n"), millis, 0.5, sink);
        return lines();
    }

    private List<String> lines() {
        return sink.lines.stream()
                .filter(line -> !line.startsWith("scrape_"))
                .map(line -> line.replaceFirst("(, )?instance=\"db:9187\", job=\"j\"", "")
                        .replace("{, ", "{"))
                .toList();
    }

    @Test
    void readsTheTextFormat() throws Exception {
        List<String> lines = scrape(new ScrapeRecorder(target("db:9187", "")), 1000, """
                # HELP wait How long\\nit takes.
                # TYPE wait histogram
                wait_bucket{le="1",} 2
                # A comment.

                # TYPE plain untyped
                 plain { a = "x\\"}\\\\" , empty="" }\t-1.5e3 77
                {"queue.depth", "a.b"="c"} +Inf
                clash{job="theirs",exported_job="taken"} NaN
                """);

        assertThat(lines)
                .containsExactly(
                        "wait_bucket{le=\"1.0\"} 2 @1000",
                        "plain{a=\"x\\\"}\\\\\"} -1500 @77",
                        "queue.depth{\"a.b\"=\"c\"} +Inf @1000",
                        "clash{exported_exported_job=\"theirs\", exported_job=\"taken\"} NaN @1000",
                        "up{} 1 @1000");
        assertThat(sink.descriptions)
                .containsExactlyInAnyOrder("wait|histogram||How long\nit takes.", "plain|unknown||");
    }

    @Test
    void readsOpenMetrics() throws Exception {
        assertThat(scrape(
                        new ScrapeRecorder(target("db:9187", "")),
                        1000,
                        "a_total 1 # {trace=\"x\"} 1 2\nb 2 0.25\n# EOF\n"))
                .containsExactly("a_total{} 1 @1000", "b{} 2 @250", "up{} 1 @1000");
    }

    @Test
    void openMetricsWithoutItsEndIsNotStored() {
        assertThatThrownBy(() -> new ScrapeRecorder(target("db:9187", ""))
                        .record(new StringReader("a 1\nb 12"), true, 1, 0.5, sink))
                .hasMessageContaining("# EOF");
        assertThat(sink.lines).isEmpty();
    }

    @Test
    void boundsAreWrittenAsPrometheusWritesThem() throws Exception {
        String body = "# TYPE h histogram\nh_bucket{le=\"0.00001\"} 0\nh_bucket{le=\"1e5\"} 0\n"
                + "h_bucket{le=\"1000000\"} 0\nh_bucket{le=\"1.048576e+06\"} 0\n";
        assertThat(scrape(new ScrapeRecorder(target("db:9187", "")), 1, body))
                .filteredOn(line -> line.startsWith("h_"))
                .map(line -> line.split("\"", -1)[1])
                .containsExactly("1e-05", "100000.0", "1e+06", "1.048576e+06");
    }

    @Test
    void seriesGoStaleWhenTheyVanishTheScrapeFailsOrTheTargetEnds() throws Exception {
        ScrapeRecorder recorder = new ScrapeRecorder(target("db:9187", "sample_limit: 3"));
        scrape(recorder, 1, "a 1\nb 1\ndated 1 1\n");

        assertThat(scrape(recorder, 2, "a 2\n")).containsExactly("a{} 2 @2", "b{} stale @2", "up{} 1 @2");
        assertThatThrownBy(() -> scrape(recorder, 3, "a 3\n<html>\n")).hasMessageContaining("line 2");
        assertThatThrownBy(() -> scrape(recorder, 3, "a 3\nb 1\nc 1\nd 1\n")).hasMessageContaining("sample_limit");
        recorder.recordFailure(3, 0, sink);
        recorder.end(4, sink);
        assertThat(lines()).containsExactly("a{} stale @3", "up{} 0 @3", "up{} stale @4");
    }

    @Test
    void metricsAreRelabelled() throws Exception {
        ScrapeTarget target = target("db:9187", """
                honor_labels: true, metric_relabel_configs: [
                {source_labels: [__name__], regex: 'go_.*', action: drop},
                {source_labels: [a, b], regex: '(.);(?P<second>.)', target_label: c, replacement: '${second}$1'},
                {regex: 'x_(.+)', action: labelmap}, {regex: 'x_.+|a', action: labeldrop}, {target_label: b, replacement: ''},
                {source_labels: [c], target_label: d, action: uppercase}]""".replace('\n', ' '));

        assertThat(scrape(new ScrapeRecorder(target), 1, "go_threads 1\nm{a=\"p\",b=\"q\",x_e=\"f\",job=\"own\"} 1\n"))
                .containsExactly("m{c=\"qp\", d=\"QP\", e=\"f\", instance=\"db:9187\", job=\"own\"} 1 @1", "up{} 1 @1");
    }

    @Test
    void targetsAreRelabelledAndLoopbackOnesNamedAfterTheirNode() throws Exception {
        ScrapeTarget probe = target("https://shop.example/a?b", """
                metrics_path: /probe, params: {module: [http_2xx]}, relabel_configs: [
                {source_labels: [__address__], target_label: __param_target}, {source_labels: [__param_target], target_label: instance},
                {target_label: __address__, replacement: '127.0.0.1:9115'}]""".replace('\n', ' '));

        assertThat(probe.url().withCredentials())
                .isEqualTo("http://127.0.0.1:9115/probe?module=http_2xx&target=https%3A%2F%2Fshop.example%2Fa%3Fb");
        assertThat(probe.labels())
                .isEqualTo(Labels.of("instance", "https://shop.example/a?b", "job", "j", "node", "n1"));
        assertThat(target("localhost:9100", "").labels()).isEqualTo(Labels.of("instance", "n1:9100", "job", "j"));
        assertThat(target("127.0.0.2:9100", "").labels())
                .isEqualTo(Labels.of("instance", "n1/127.0.0.2:9100", "job", "j", "node", "n1"));
        assertThat(target("0.0.0.0:9100", "").isLocal()).isTrue();
        assertThat(target("[::1]:9100", "").isLocal()).isTrue();
        assertThat(target("db:9187", "").isLocal()).isFalse();
        // The MD5 sum of "db:9187" decides, as in Prometheus.
        assertThat(target(
                                "db:9187",
                                "relabel_configs: [{source_labels: [__address__], action: hashmod, modulus: 1000, target_label: shard}]")
                        .labels()
                        .get("shard"))
                .isEqualTo("660");
        assertThatThrownBy(() -> target("http://db:9187", "")).hasMessageContaining("without a scheme");
    }

    @Test
    void settingsThatAreNotSupportedAreRefusedByName() {
        assertThatThrownBy(() -> job("triton_sd_configs: []")).hasMessageContaining("triton_sd_configs");
        assertThatThrownBy(() -> job("basic_auth: {username: u, password: hunter2, password_file: p}"))
                .hasMessageContaining("password_file")
                .hasMessageNotContaining("hunter2");
        assertThatThrownBy(() -> job("scrape_interval: 5s, scrape_timeout: 6s")).hasMessageContaining("scrape_timeout");
        assertThatThrownBy(() -> job("relabel_configs: [{regex: '(', action: drop}]"))
                .hasMessageContaining("regular expression");
    }

    @Test
    void damagedResponsesAreReadOrRefused() throws Exception {
        ScrapeRecorder recorder = new ScrapeRecorder(target("db:9187", ""));
        Random random = new Random(1);
        int refused = 0;
        for (int i = 0; i < 20_000; i++) {
            StringBuilder body = new StringBuilder(
                    "# HELP \"a\" b\\n\n# TYPE a summary\na{quantile=\"0.5\",\"b\"=\"\\\\\"} 1e3 12\n");
            for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
                int at = random.nextInt(body.length());
                body.replace(at, at + random.nextInt(2), String.valueOf("{}\"\\,= \n#1é".charAt(random.nextInt(11))));
            }
            try {
                scrape(recorder, i, body.toString());
            } catch (IOException malformed) {
                refused++;
            }
        }
        assertThat(refused).isBetween(2_000, 18_000);
    }

    @Test
    void anHonouredEmptyLabelStaysEmpty() throws Exception {
        assertThat(scrape(
                        new ScrapeRecorder(target("db:9187", "honor_labels: true")),
                        1,
                        "pushed{instance=\"\",job=\"cron\"} 1\n"))
                .contains("pushed{job=\"cron\"} 1 @1");
    }

    @Test
    void aJobMayListAndMatchHundredsOfTargets() throws Exception {
        List<String> hosts = IntStream.range(0, 900)
                .mapToObj(i -> "web-" + i + ".eu.example.org")
                .toList();

        assertThat(job("static_configs: [{targets: " + hosts + "}]")
                        .groups()
                        .get(0)
                        .targets())
                .hasSize(900);
        assertThat(Regexes.compile("(" + String.join("|", hosts) + "):\\d+").matches(hosts.get(899) + ":9100"))
                .isTrue();
    }

    @Test
    void aReturningNodeEndsTheSeriesThatTheNextScraperNeverSaw() throws Exception {
        Labels target = target("db:9187", "").labels();
        MemorySource own = new MemorySource();
        MemorySource other = new MemorySource();
        Map.of(1_000, List.of("up", "kept", "ended"), 2_000, List.of("up", "kept"), 3_000, List.of("up"))
                .forEach((millis, names) -> {
                    Samples sample = new Samples();
                    sample.add(millis, 1);
                    names.forEach(name -> (millis == 1_000 ? own : other).add(target.with(Labels.NAME, name), sample));
                });
        LastScrape scrapes = (text, millis, anyNode) -> Engine.query(
                text,
                Steps.instant(millis),
                new QueryLimits(100_000, () -> false),
                anyNode ? new MergedSource(own, other) : own);

        scrapes.endMissed(target, 4_000, sink);

        assertThat(lines()).containsExactly("ended{} stale @2000");
    }

    @Test
    void seriesThatAreDroppedByNameAreCountedButNotRemembered() throws Exception {
        String keep = "{source_labels: [__name__], regex: a, action: keep}";
        ScrapeRecorder recorder = new ScrapeRecorder(target("db:9187", "metric_relabel_configs: [" + keep + "]"));
        assertThat(scrape(recorder, 1, "b{x=\"1\"} 1\nb 2\n{\"a\"} 3\n")).containsExactly("a{} 3 @1", "up{} 1 @1");
        assertThat(sink.lines).anyMatch(line -> line.matches("scrape_samples_scraped.* 3 @1"));
        assertThat(recorder.remembered()).isOne();

        ScrapeTarget renaming =
                target("db:9187", "metric_relabel_configs: [{target_label: __name__, replacement: a}, " + keep + "]");
        assertThat(scrape(new ScrapeRecorder(renaming), 1, "b 2\n")).contains("a{} 2 @1");
    }

    @Test
    void htmlAndAByteOrderMarkAreNamed() throws Exception {
        ScrapeRecorder recorder = new ScrapeRecorder(target("db:9187", "sample_limit: 3"));
        assertThatThrownBy(() -> scrape(recorder, 1, "\n <!DOCTYPE html>\n")).hasMessageContaining("looks like HTML");
        assertThatThrownBy(() -> scrape(recorder, 1, "\uFEFFa 1\n")).hasMessageContaining("byte-order mark");
        assertThatThrownBy(() -> scrape(recorder, 1, "a 1,5\n")).hasMessageContaining("expected a number");
    }
}
