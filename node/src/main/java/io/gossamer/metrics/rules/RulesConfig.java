package io.gossamer.metrics.rules;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.RuleFiles;
import io.gossamer.config.RuleNames;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.metrics.scrape.ScrapeConfig;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.template.Template;
import io.gossamer.proto.SearchLogsRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rule groups, including those that the objectives stand for. */
public final class RulesConfig {
    /** The name under which a rule's {@code expr} reads the result of its {@code traceql} or {@code logs}. */
    static final String RESULT = "result";

    private static final String METRIC_NAME = "[^\\p{C}\\s{}][^\\p{C}{}]{0,199}";
    private static final ValueType<Duration> WAIT = Quantity.duration("0s", "365d");
    private static final ValueType<Map<String, String>> TEXTS =
            Plurals.map("[^\\p{C}]{1,100}", 64, Scalars.verbatim(Template.LENGTH_MAX));

    private static final ConfigKey<String> SERVICE = ConfigKey.field("service", Scalars.line());
    private static final ConfigKey<String> SEVERITY =
            ConfigKey.field("severity", Scalars.word(List.of("trace", "debug", "info", "warn", "error", "fatal")));
    private static final ConfigKey<String> TEXT = ConfigKey.field("text", Scalars.line());
    private static final ConfigKey<String> ATTRIBUTES = ConfigKey.field("attributes", Scalars.line());

    private static final ConfigKey<String> ALERT =
            ConfigKey.field("alert", Scalars.text("a name of up to 200 characters", METRIC_NAME));
    private static final ConfigKey<String> RECORD =
            ConfigKey.field("record", Scalars.text("a metric name of up to 200 characters", METRIC_NAME));
    private static final ConfigKey<String> EXPR = ConfigKey.field("expr", Scalars.verbatim(65_536));
    private static final ConfigKey<String> TRACEQL = ConfigKey.field("traceql", Scalars.verbatim(65_536));
    private static final ConfigKey<String> LOGQL = ConfigKey.field("logql", Scalars.verbatim(65_536));
    private static final ConfigKey<ConfigValues> LOGS =
            ConfigKey.field("logs", ConfigValues.mapping(SERVICE, SEVERITY, TEXT, ATTRIBUTES));
    private static final ConfigKey<Duration> WINDOW = ConfigKey.field("window", Quantity.duration("1s", "1d"), "5m");
    private static final ConfigKey<Duration> FOR = ConfigKey.field("for", WAIT, "0s");
    private static final ConfigKey<Duration> KEEP = ConfigKey.field("keep_firing_for", WAIT, "0s");
    static final ConfigKey<Map<String, String>> LABELS = ConfigKey.field("labels", TEXTS, "{}");
    static final ConfigKey<Map<String, String>> ANNOTATIONS = ConfigKey.field("annotations", TEXTS, "{}");

    private static final ConfigKey<String> NAME = ConfigKey.field("name", Scalars.line());
    private static final ConfigKey<Duration> INTERVAL = ConfigKey.field("interval", Quantity.duration("1s", "1d"));
    private static final ConfigKey<Duration> OFFSET =
            ConfigKey.field("query_offset", Quantity.duration("0s", "1d"), "0s");
    private static final ConfigKey<Integer> LIMIT = ConfigKey.field("limit", Scalars.whole(0, 10_000_000), "0");
    private static final ConfigKey<List<ConfigValues>> RULES = ConfigKey.field(
            "rules",
            Plurals.list(
                    ConfigValues.mapping(
                            ALERT, RECORD, EXPR, TRACEQL, LOGQL, LOGS, WINDOW, FOR, KEEP, LABELS, ANNOTATIONS),
                    RuleLimits.RULES_PER_GROUP_MAX),
            "[]");

    private static final ConfigKey<List<ConfigValues>> GROUPS = ConfigKey.of(
                    RuleFiles.KEY,
                    Plurals.list(ConfigValues.mapping(NAME, INTERVAL, OFFSET, LIMIT, LABELS, RULES)),
                    "[]",
                    "The groups of Prometheus rule files, which `gossamer config apply` also takes as they are.")
            .reloadable();
    static final ConfigKey<List<ConfigValues>> OBJECTIVES = ConfigKey.of(
                    RuleFiles.OBJECTIVES_KEY,
                    Objective.LIST,
                    "[]",
                    "Service objectives, such as {service: checkout, target: 99.9%}.")
            .reloadable();

    /** Alerts of these rules have keys that other code reads. */
    private static final Set<String> RESERVED = Stream.concat(
                    RuleNames.CONFIGURABLE.names().stream(),
                    Stream.of(
                            "root_cause",
                            "receiver_failing",
                            "service_errors",
                            "service_latency",
                            "service_absent",
                            GroupRunner.FAILING))
            .collect(Collectors.toSet());

    final List<RuleGroup> groups = new ArrayList<>();
    final List<Objective> objectives;
    private final Labels external;

    /** Checks of the languages that lie above this package. Each throws {@link IllegalArgumentException} or {@link CallFailure}. */
    public record Syntax(Consumer<String> traceQl, Consumer<String> logQl, Consumer<String> logAttributes) {}

    public static ConfigSection<RulesConfig> section(Syntax syntax) {
        return ConfigSection.of(List.of(GROUPS, OBJECTIVES), (values, context) -> new RulesConfig(values, syntax));
    }

    private RulesConfig(ConfigValues values, Syntax syntax) throws WrongValueException {
        Duration interval = ScrapeConfig.evaluationInterval(values);
        external = Labels.of(ScrapeConfig.externalLabels(values));
        try {
            objectives = Objective.read(values.get(OBJECTIVES), external);
        } catch (WrongValueException wrong) {
            throw wrong.within(OBJECTIVES.path());
        }
        groups.addAll(Objective.groups(objectives, interval, external));
        for (ConfigValues group : values.get(GROUPS)) {
            try {
                groups.add(group(group, interval, syntax));
            } catch (WrongValueException wrong) {
                throw wrong.within(GROUPS.path());
            }
        }
        groups.removeIf(group -> group.rules().isEmpty());
    }

    private RuleGroup group(ConfigValues group, Duration interval, Syntax syntax) throws WrongValueException {
        String name = group.get(NAME);
        if (name.length() > 200
                || groups.stream().anyMatch(other -> other.name().equals(name))) {
            throw group.error(NAME, "must be unique, and have at most 200 characters");
        }
        Map<String, Rule> rules = new LinkedHashMap<>();
        for (ConfigValues entry : group.get(RULES)) {
            if (entry.isSet(ALERT) == entry.isSet(RECORD)) {
                throw entry.error("a rule needs either alert or record");
            }
            Map<String, String> labels = new TreeMap<>(group.get(LABELS));
            labels.putAll(entry.get(LABELS));
            String id = Rule.id(name, entry.get(entry.isSet(ALERT) ? ALERT : RECORD), labels.toString());
            while (rules.containsKey(id)) {
                id = Rule.id(id);
            }
            rules.put(id, rule(id, entry, labels, syntax));
        }
        return new RuleGroup(
                name,
                group.find(INTERVAL).orElse(interval),
                group.get(OFFSET),
                group.get(LIMIT),
                external,
                List.copyOf(rules.values()));
    }

    private Rule rule(String id, ConfigValues entry, Map<String, String> labels, Syntax syntax)
            throws WrongValueException {
        boolean records = entry.isSet(RECORD);
        if (records
                && (!entry.get(FOR).plus(entry.get(KEEP)).isZero()
                        || !entry.get(ANNOTATIONS).isEmpty())) {
            throw entry.error("a recording rule cannot have for, keep_firing_for or annotations");
        }
        if (!records && RESERVED.contains(entry.get(ALERT))) {
            throw entry.error(ALERT, "is the name of a built-in rule");
        }
        Optional<Rule.TelemetryQuery> telemetry = telemetry(entry, syntax);
        String expr = telemetry.isEmpty()
                ? entry.get(EXPR)
                : entry.find(EXPR).orElse(records || entry.isSet(LOGQL) ? RESULT : RESULT + " > 0");
        RuleQuery query = promQl(entry, expr, syntax);
        if (telemetry.isPresent() && !query.readsOnly(RESULT)) {
            throw entry.error(
                    EXPR, "can only read the instant vector '" + RESULT + "' in a rule with traceql, logql or logs");
        }
        return new Rule(
                id,
                entry.get(records ? RECORD : ALERT),
                records,
                query,
                telemetry,
                entry.get(FOR),
                entry.get(KEEP),
                texts(entry, LABELS, labels, external),
                texts(entry, ANNOTATIONS, entry.get(ANNOTATIONS), external));
    }

    private static Optional<Rule.TelemetryQuery> telemetry(ConfigValues entry, Syntax syntax)
            throws WrongValueException {
        if (entry.isSet(LOGQL)) {
            if (entry.isSet(TRACEQL) || entry.isSet(LOGS) || entry.isSet(WINDOW)) {
                throw entry.error(LOGQL, "cannot be combined with traceql, logs or window");
            }
            String logQl = entry.get(LOGQL).strip();
            check(entry, LOGQL, () -> syntax.logQl().accept(logQl));
            return Optional.of(
                    new Rule.TelemetryQuery("", logQl, SearchLogsRequest.getDefaultInstance(), Duration.ZERO));
        }
        if (entry.isSet(TRACEQL) && entry.isSet(LOGS)) {
            throw entry.error(LOGS, "cannot be combined with traceql");
        }
        String traceQl = entry.find(TRACEQL).orElse("").strip();
        SearchLogsRequest.Builder logs = SearchLogsRequest.newBuilder();
        if (entry.isSet(TRACEQL)) {
            check(entry, TRACEQL, () -> syntax.traceQl().accept(traceQl));
        } else if (entry.isSet(LOGS)) {
            ConfigValues filter = entry.get(LOGS);
            filter.find(SERVICE).ifPresent(logs::setService);
            filter.find(SEVERITY).ifPresent(logs::setSeverity);
            filter.find(TEXT).ifPresent(logs::setText);
            filter.find(ATTRIBUTES).ifPresent(logs::setAttributes);
            check(filter, ATTRIBUTES, () -> syntax.logAttributes().accept(logs.getAttributes()));
        } else if (entry.isSet(WINDOW)) {
            throw entry.error(WINDOW, "applies only to traceql and logs");
        } else {
            return Optional.empty();
        }
        return Optional.of(new Rule.TelemetryQuery(traceQl, "", logs.build(), entry.get(WINDOW)));
    }

    static Map<String, Rule.Text> texts(
            ConfigValues entry, ConfigKey<?> key, Map<String, String> written, Labels external)
            throws WrongValueException {
        if (written.containsKey(Labels.NAME)) {
            throw entry.error(key, "cannot set " + Labels.NAME);
        }
        Map<String, Rule.Text> texts = new TreeMap<>();
        for (Map.Entry<String, String> text : written.entrySet()) {
            try {
                texts.put(text.getKey(), Rule.Text.of(text.getValue(), external));
            } catch (IllegalArgumentException invalid) {
                throw entry.error(key, text.getKey() + ": " + invalid.getMessage());
            }
        }
        return texts;
    }

    private static void check(ConfigValues entry, ConfigKey<?> key, Runnable check) throws WrongValueException {
        checked(entry, key, () -> {
            check.run();
            return true;
        });
    }

    private static RuleQuery promQl(ConfigValues entry, String expr, Syntax syntax) throws WrongValueException {
        try {
            return new RuleQuery(expr);
        } catch (IllegalArgumentException | CallFailure invalid) {
            throw entry.error(
                    EXPR,
                    invalid.getMessage()
                            + (isLogQl(expr, syntax)
                                    ? "; this is LogQL, so rename expr to logql, or convert Loki's rules with `gossamer config import`"
                                    : ""));
        }
    }

    private static boolean isLogQl(String expr, Syntax syntax) {
        try {
            syntax.logQl().accept(expr);
            return true;
        } catch (IllegalArgumentException | CallFailure invalid) {
            return false;
        }
    }

    private static <T> T checked(ConfigValues entry, ConfigKey<?> key, Supplier<T> parse) throws WrongValueException {
        try {
            return parse.get();
        } catch (IllegalArgumentException | CallFailure invalid) {
            throw entry.error(key, String.valueOf(invalid.getMessage()));
        }
    }
}
