package io.gossamer.metrics.rules;

import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Labels;
import io.gossamer.text.Durations;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A share of a service's requests that must succeed, or be fast. It stands for two alerting rules, with the windows and burn rates of
 * Google's SRE Workbook.
 *
 * @param bound the label {@code le} of the latency, or empty for an availability objective
 */
record Objective(
        String service,
        String name,
        double target,
        String bound,
        Duration period,
        Map<String, Rule.Text> labels,
        Map<String, Rule.Text> annotations) {

    /** A few failures of a quiet service are no evidence of a rate. */
    private static final int BAD_REQUESTS_MIN = 10;

    /** The buckets of {@code gossamer_service_duration_seconds}. */
    private static final List<String> LATENCIES =
            List.of("1ms", "2.5ms", "5ms", "10ms", "25ms", "50ms", "100ms", "250ms", "500ms", "1s", "2.5s", "10s");

    private static final ConfigKey<String> SERVICE = ConfigKey.field("service", Scalars.line());
    private static final ConfigKey<Double> TARGET = ConfigKey.field("target", Quantity.ratio(0.9, 0.999999));
    private static final ConfigKey<String> LATENCY = ConfigKey.field("latency", Scalars.word(LATENCIES));
    private static final ConfigKey<Duration> PERIOD = ConfigKey.field("period", Quantity.duration("7d", "92d"), "30d");

    static final ValueType<List<ConfigValues>> LIST = Plurals.list(ConfigValues.mapping(
            () -> List.of(SERVICE, TARGET, LATENCY, PERIOD, RulesConfig.LABELS, RulesConfig.ANNOTATIONS)));

    static List<Objective> read(List<ConfigValues> entries, Labels external) throws WrongValueException {
        Map<List<String>, Objective> all = new LinkedHashMap<>();
        for (ConfigValues entry : entries) {
            Optional<String> latency = entry.find(LATENCY);
            Objective objective = new Objective(
                    entry.get(SERVICE),
                    latency.map(text -> "latency_" + text).orElse("availability"),
                    entry.get(TARGET),
                    latency.map(text -> Formats.bound(Durations.parse(text).toNanos() / 1e9))
                            .orElse(""),
                    entry.get(PERIOD),
                    RulesConfig.texts(entry, RulesConfig.LABELS, entry.get(RulesConfig.LABELS), external),
                    RulesConfig.texts(entry, RulesConfig.ANNOTATIONS, entry.get(RulesConfig.ANNOTATIONS), external));
            if (all.put(List.of(objective.service, objective.name), objective) != null) {
                throw entry.error(SERVICE, "already has the objective " + objective.name);
            }
        }
        return List.copyOf(all.values());
    }

    /** The slow rules read three days of samples, so they are evaluated less often. */
    static List<RuleGroup> groups(List<Objective> objectives, Duration interval, Labels external) {
        return objectives.isEmpty()
                ? List.of()
                : List.of(
                        new RuleGroup(
                                "objectives",
                                interval,
                                Duration.ZERO,
                                0,
                                external,
                                objectives.stream().map(Objective::fastRule).toList()),
                        new RuleGroup(
                                "objectives_slow",
                                interval.multipliedBy(5),
                                Duration.ZERO,
                                0,
                                external,
                                objectives.stream().map(Objective::slowRule).toList()));
    }

    String description() {
        return decimal(target).movePointRight(2).toPlainString() + "% of requests "
                + (bound.isEmpty() ? "succeed" : "take at most " + name.substring("latency_".length()));
    }

    /** Without the error of binary fractions. */
    private static BigDecimal decimal(double value) {
        return BigDecimal.valueOf(value).setScale(10, RoundingMode.HALF_UP).stripTrailingZeros();
    }

    String requests(String range) {
        return requestsIn("[" + range + "]");
    }

    String badRequests(String range) {
        return badRequestsIn("[" + range + "]");
    }

    private String requestsIn(String window) {
        return increase(bound.isEmpty() ? "requests_total" : "duration_seconds_count", "", window);
    }

    private String badRequestsIn(String window) {
        return bound.isEmpty()
                ? increase("errors_total", "", window)
                : "(" + requestsIn(window) + " - "
                        + increase("duration_seconds_bucket", ",le=\"" + bound + "\"", window) + ")";
    }

    private String increase(String metric, String matchers, String window) {
        return "sum(increase(gossamer_service_" + metric + "{service=" + Formats.quote(service) + matchers + "}"
                + window + "))";
    }

    /** The share of bad requests, divided by the share that is allowed. */
    String burnRate(String range) {
        return badRequests(range) + " / " + requests(range) + " / "
                + decimal(1 - target).toPlainString();
    }

    /** Below 95%, a fixed rate would ask for most requests to fail, or for more than all. */
    private String exceeds(String longRange, String shortRange, double rate) {
        String limit = " > " + decimal(Math.min(rate, 0.75 / (1 - target))).toPlainString();
        // An anchored range counts the requests that there were, where a plain one extrapolates.
        return "(" + burnRate(longRange) + limit + " and " + burnRate(shortRange) + limit + " and "
                + badRequestsIn("[" + longRange + "] anchored") + " >= " + BAD_REQUESTS_MIN + ")";
    }

    private String fastBurn() {
        return "(" + exceeds("1h", "5m", 14.4) + " or " + exceeds("6h", "30m", 6) + ")";
    }

    private Rule fastRule() {
        return rule(CausePlan.OBJECTIVE_RULE, fastBurn(), "critical", Duration.ZERO, Duration.ZERO);
    }

    /**
     * After an outage the long windows stay high for hours. So that no second alert follows the page, the last hour must be over budget
     * too, and that for an hour in which the fast rule is quiet.
     */
    private Rule slowRule() {
        String expr = "(" + exceeds("1d", "2h", 3) + " or " + exceeds("3d", "6h", 1) + ") and " + burnRate("1h")
                + " > 1 unless " + fastBurn();
        return rule("objective_slow_burn", expr, "warning", Duration.ofHours(1), Duration.ofHours(1));
    }

    private Rule rule(String rule, String expr, String severity, Duration holdFor, Duration keepFiringFor) {
        Map<String, Rule.Text> allLabels = new TreeMap<>(Map.of("severity", literal(severity)));
        allLabels.putAll(labels);
        allLabels.putAll(Map.of("service", literal(service), "objective", literal(name)));
        Map<String, Rule.Text> allAnnotations = new TreeMap<>(Map.of(
                "summary",
                Rule.Text.of(
                        escaped(service) + " is spending its error budget {{ printf \"%.1f\" $value }} times as"
                                + " fast as it may (" + description() + ")",
                        Labels.EMPTY)));
        allAnnotations.putAll(annotations);
        return new Rule(
                Rule.id(rule, service, name),
                rule,
                false,
                new RuleQuery(expr),
                Optional.empty(),
                holdFor,
                keepFiringFor,
                allLabels,
                allAnnotations);
    }

    private static Rule.Text literal(String text) {
        return Rule.Text.of(escaped(text), Labels.EMPTY);
    }

    private static String escaped(String text) {
        return text.contains("{{") ? "{{ " + Formats.quote(text) + " }}" : text;
    }
}
