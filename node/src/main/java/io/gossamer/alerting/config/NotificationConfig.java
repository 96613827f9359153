package io.gossamer.alerting.config;

import io.gossamer.alerting.route.Grouping;
import io.gossamer.alerting.route.InhibitRule;
import io.gossamer.alerting.route.Route;
import io.gossamer.alerting.threshold.Threshold;
import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.GossamerConfig;
import io.gossamer.config.RuleFiles;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.LogNotifier;
import io.gossamer.notify.receiver.InertNotifier;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.web.Heartbeat;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The {@code alerting} keys for receivers, routes and threshold rules.
 *
 * @param routes the roots of the routing tree; empty if every receiver gets every alert
 * @param failingAfter how long a receiver fails before the others are alerted
 */
public record NotificationConfig(
        List<ReceiverSettings> receivers,
        List<Route> routes,
        List<Threshold> thresholds,
        Duration failingAfter,
        List<InhibitRule> inhibitRules) {
    /** An alert holds 64 outbox records: a firing and a resolution for the log and for each receiver and webhook. */
    public static final int RECEIVERS_MAX = 30;

    private static final ConfigKey<List<ReceiverSettings>> RECEIVERS = ConfigKey.of(
                    "alerting.receivers",
                    Plurals.list(new ReceiverSchema(), RECEIVERS_MAX),
                    "[]",
                    "E-mail, SMS, chat, pagers, monitoring systems and heartbeats: see docs/notifications.md. Share them with `gossamer config apply`.")
            .reloadable();
    private static final ConfigKey<ConfigValues> ROUTE = ConfigKey.of(
                    "alerting.route",
                    RouteSchema.TYPE,
                    "{}",
                    "Routing tree in Alertmanager's format. Empty: every receiver gets every alert.")
            .reloadable();
    private static final ConfigKey<List<ConfigValues>> TIMES = ConfigKey.of(
                    "alerting.time_intervals",
                    TimeIntervalSchema.TYPE,
                    "[]",
                    "Named times during which routes are muted or active.")
            .reloadable();
    private static final ConfigKey<List<ConfigValues>> THRESHOLDS = ConfigKey.of(
                    "alerting.thresholds",
                    ThresholdSchema.TYPE,
                    "[]",
                    "Your own rules, such as {name: atlantic, from: eu, to: us, rtt_above: 120ms, for: 2m}.")
            .reloadable();
    private static final ConfigKey<List<ConfigValues>> INHIBIT_RULES = ConfigKey.of(
                    "alerting.inhibit_rules",
                    InhibitRuleSchema.TYPE,
                    "[]",
                    "Alerts that mute others while they fire, in Alertmanager's format.")
            .reloadable();
    private static final ConfigKey<Duration> FAILING_AFTER = ConfigKey.of(
                    "alerting.receiver_failing_after",
                    Quantity.duration("0s", "24h"),
                    "2m",
                    "How long a receiver may fail before the other receivers are alerted.")
            .reloadable();

    public static final ConfigSection<NotificationConfig> SECTION = ConfigSection.of(
            List.of(RECEIVERS, ROUTE, TIMES, INHIBIT_RULES, THRESHOLDS, FAILING_AFTER), NotificationConfig::bind);

    private interface Binding<T, R> {
        R apply(T value) throws WrongValueException;
    }

    private static NotificationConfig bind(ConfigValues values, ConfigSection.Context context)
            throws WrongValueException {
        GossamerConfig.Alerting core = context.core().alerting();
        List<Threshold> thresholds = part(values, THRESHOLDS, ThresholdSchema::bind);
        MatcherCheck check = new MatcherCheck(thresholds, RuleFiles.severities(values), context::warn);
        RouteSchema schema = new RouteSchema(
                part(values, RECEIVERS, receivers -> routable(receivers, core)),
                part(values, TIMES, TimeIntervalSchema::bind),
                check);
        List<Route> routes = part(values, ROUTE, root -> schema.bind(root, Grouping.defaults(core.repeatAfter())));
        values.get(RECEIVERS).stream()
                .filter(receiver -> schema.unused().contains(receiver.name())
                        && !receiver.type().equals(InertNotifier.DISCARD))
                .forEach(receiver -> context.warn("alerting.route: no route leads to receiver " + receiver.name()
                        + "; add one, or set alerts: false on the receiver"));
        return new NotificationConfig(
                values.get(RECEIVERS),
                routes,
                thresholds,
                values.get(FAILING_AFTER),
                part(values, INHIBIT_RULES, rules -> InhibitRuleSchema.bind(rules, check)));
    }

    private static <T, R> R part(ConfigValues values, ConfigKey<T> key, Binding<T, R> binding)
            throws WrongValueException {
        try {
            return binding.apply(values.get(key));
        } catch (WrongValueException wrong) {
            throw wrong.within(key.path());
        }
    }

    private static Set<String> routable(List<ReceiverSettings> receivers, GossamerConfig.Alerting core)
            throws WrongValueException {
        Set<String> taken = new HashSet<>(Set.of(LogNotifier.NAME));
        core.webhooks().forEach(webhook -> taken.add(webhook.name()));
        Set<String> routable = new TreeSet<>();
        for (ReceiverSettings receiver : receivers) {
            if (!taken.add(receiver.name())) {
                throw receiver.values().error(ReceiverSettings.NAME, "'" + receiver.name() + "' is already in use");
            }
            if (taken.size() > RECEIVERS_MAX + 1) {
                throw receiver.values()
                        .error("at most " + RECEIVERS_MAX + " receivers and webhooks are allowed together");
            }
            if (takesAlerts(receiver)) {
                routable.add(receiver.name());
            }
        }
        return routable;
    }

    /** False for heartbeats and for receivers that are used only for reports. */
    public static boolean takesAlerts(ReceiverSettings receiver) throws WrongValueException {
        return receiver.get(ReceiverSettings.ALERTS) && !receiver.type().equals(Heartbeat.TYPE);
    }

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
