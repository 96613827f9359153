package io.gossamer.alerting.config;

import io.gossamer.alerting.match.Matchers;
import io.gossamer.alerting.route.Routing;
import io.gossamer.alerting.threshold.Threshold;
import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.RuleNames;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.text.Severities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads threshold rules. */
final class ThresholdSchema {
    /** The replicated state holds 64 rules, including the built-in ones. */
    private static final int RULES_MAX = 32;

    private static final ConfigKey<String> NAME = ConfigKey.field(
            "name",
            Scalars.text("a letter, then up to 63 letters, digits, '.', '_' or '-'", "[A-Za-z][A-Za-z0-9_.-]{0,63}"));
    private static final ConfigKey<Duration> RTT = ConfigKey.field("rtt_above", Quantity.duration("0s", "10m"));
    private static final ConfigKey<Double> LOSS = ConfigKey.field("loss_above", Quantity.ratio(0, 0.99));
    private static final ConfigKey<Matchers> FROM = ConfigKey.field("from", new MatchersType("zone"), "[]");
    private static final ConfigKey<Matchers> TO = ConfigKey.field("to", new MatchersType("zone"), "[]");
    private static final ConfigKey<Matchers> TARGET = ConfigKey.field("target", new MatchersType("target"));
    private static final ConfigKey<String> SEVERITY =
            ConfigKey.field("severity", Scalars.word(Severities.NAMES), "warning");
    private static final ConfigKey<Duration> FOR = ConfigKey.field("for", Quantity.duration("0s", "24h"), "1m");
    private static final ConfigKey<Duration> KEEP =
            ConfigKey.field("keep_firing_for", Quantity.duration("0s", "24h"), "30s");
    private static final ConfigKey<Map<String, String>> LABELS = ConfigKey.field(
            "labels",
            Plurals.map("[A-Za-z_]\\w{0,63}", 16, Scalars.text("up to 128 characters", "\\P{Cntrl}{1,128}")),
            "{}");

    static final ValueType<List<ConfigValues>> TYPE = Plurals.list(
            ConfigValues.mapping(NAME, RTT, LOSS, FROM, TO, TARGET, SEVERITY, FOR, KEEP, LABELS), RULES_MAX);

    private ThresholdSchema() {}

    static List<Threshold> bind(List<ConfigValues> entries) throws WrongValueException {
        Set<String> names = new HashSet<>(RuleNames.BUILT_IN.names());
        names.add(Routing.RECEIVER_FAILING);
        List<Threshold> thresholds = new ArrayList<>();
        for (ConfigValues entry : entries) {
            if (!names.add(entry.get(NAME))) {
                throw entry.error(NAME, "there is already a rule named '" + entry.get(NAME) + "'");
            }
            boolean rtt = entry.isSet(RTT);
            if (rtt == entry.isSet(LOSS)) {
                throw entry.error("needs either rtt_above or loss_above");
            }
            if (entry.isSet(TARGET) && entry.isSet(TO)) {
                throw entry.error(TO, "selects links and cannot be combined with target");
            }
            if (entry.find(TARGET).orElse(Matchers.ANY).all().stream()
                    .anyMatch(matcher -> !matcher.name().equals("target"))) {
                throw entry.error(
                        TARGET, "selects by name, as in api* or target=~\"api|web\"; use from for zones and tags");
            }
            thresholds.add(new Threshold(
                    entry.get(NAME),
                    rtt ? Threshold.Metric.RTT : Threshold.Metric.LOSS,
                    rtt ? entry.get(RTT).toNanos() / 1e9 : entry.get(LOSS),
                    entry.get(FROM),
                    entry.get(TO),
                    entry.find(TARGET),
                    entry.get(SEVERITY),
                    entry.get(FOR),
                    entry.get(KEEP),
                    entry.get(LABELS)));
        }
        return thresholds;
    }
}
