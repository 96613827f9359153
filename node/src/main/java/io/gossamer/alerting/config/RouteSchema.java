package io.gossamer.alerting.config;

import io.gossamer.alerting.match.Matchers;
import io.gossamer.alerting.route.Grouping;
import io.gossamer.alerting.route.Route;
import io.gossamer.alerting.route.TimeInterval;
import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Nearest;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Digest;
import io.gossamer.notify.LogNotifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Reads the routing tree. Children inherit receiver, grouping and escalation; as in Alertmanager, time intervals are not inherited. */
final class RouteSchema {
    static final ValueType<ConfigValues> TYPE = ConfigValues.mapping(RouteSchema::fields);

    private static final ConfigKey<String> RECEIVER = ConfigKey.field("receiver", Scalars.line());
    private static final String KEY = "alerting.route";
    private static final MatcherFields MATCHERS = MatcherFields.named("");
    private static final ConfigKey<Boolean> CONTINUE = ConfigKey.field("continue", Scalars.toggle(), "false");
    private static final ConfigKey<List<String>> GROUP_BY = ConfigKey.field("group_by", Plurals.list(Scalars.line()));
    private static final ConfigKey<Duration> GROUP_WAIT = ConfigKey.field("group_wait", Quantity.duration("0s", "24h"));
    private static final ConfigKey<Duration> GROUP_INTERVAL =
            ConfigKey.field("group_interval", Quantity.duration("0s", "24h"));
    private static final ConfigKey<Duration> REPEAT_INTERVAL =
            ConfigKey.field("repeat_interval", Quantity.duration("0s", "366d"));
    private static final ConfigKey<List<String>> MUTE =
            ConfigKey.field("mute_time_intervals", Plurals.list(Scalars.line()), "[]");
    private static final ConfigKey<List<String>> ACTIVE =
            ConfigKey.field("active_time_intervals", Plurals.list(Scalars.line()), "[]");
    private static final ConfigKey<Duration> AFTER = ConfigKey.field("after", Quantity.duration("1s", "7d"));
    private static final ConfigKey<List<ConfigValues>> ESCALATE =
            ConfigKey.field("escalate", Plurals.list(ConfigValues.mapping(AFTER, RECEIVER), 8));
    private static final ConfigKey<List<ConfigValues>> ROUTES = ConfigKey.field("routes", Plurals.list(TYPE), "[]");

    private final Set<String> receivers;
    private final Set<String> unused;
    private final Map<String, List<TimeInterval>> intervals;

    private final MatcherCheck check;

    RouteSchema(Set<String> receivers, Map<String, List<TimeInterval>> intervals, MatcherCheck check) {
        this.check = check;
        this.receivers = receivers;
        this.unused = new TreeSet<>(receivers);
        this.intervals = intervals;
    }

    private static List<ConfigKey<?>> fields() {
        return List.of(
                RECEIVER,
                MATCHERS.matchers(),
                MATCHERS.exact(),
                MATCHERS.regex(),
                CONTINUE,
                GROUP_BY,
                GROUP_WAIT,
                GROUP_INTERVAL,
                REPEAT_INTERVAL,
                MUTE,
                ACTIVE,
                ESCALATE,
                ROUTES);
    }

    /** One root; none if nothing is set; or one for each receiver if the route only sets grouping and times. */
    List<Route> bind(ConfigValues root, Grouping defaults) throws WrongValueException {
        if (!MATCHERS.read(root).all().isEmpty()) {
            throw root.error(MATCHERS.matchers(), "the top-level route matches every alert; put matchers under routes");
        }
        if (root.isSet(RECEIVER) || root.isSet(ROUTES) || root.isSet(ESCALATE)) {
            return List.of(route(root, Route.catchAll(root.get(RECEIVER), defaults)));
        }
        unused.clear();
        List<Route> roots = new ArrayList<>();
        if (fields().stream().anyMatch(root::isSet)) {
            for (String receiver : receivers) {
                roots.add(route(root, Route.catchAll(receiver, defaults)));
            }
        }
        return roots;
    }

    /** After {@link #bind}: the receivers that no route leads to. */
    Set<String> unused() {
        return unused;
    }

    private Route route(ConfigValues values, Route parent) throws WrongValueException {
        String receiver = values.isSet(RECEIVER) ? receiver(values) : parent.receiver();
        Matchers matchers = check.read(MATCHERS, values, KEY);
        check.labels(values.find(GROUP_BY).orElse(List.of()), values.place(GROUP_BY), KEY);
        String id = Digest.of(List.of(parent.id(), receiver, matchers, values.get(MUTE), values.get(ACTIVE))
                .toString());
        List<Route> children = new ArrayList<>();
        Route route = new Route(
                id,
                matchers,
                receiver,
                values.get(CONTINUE),
                grouping(values, parent.grouping()),
                times(values, MUTE),
                times(values, ACTIVE),
                values.isSet(ESCALATE) ? escalations(values, receiver) : parent.escalations(),
                Collections.unmodifiableList(children));
        for (ConfigValues child : values.get(ROUTES)) {
            children.add(route(child, route));
        }
        return route;
    }

    private static Grouping grouping(ConfigValues values, Grouping inherited) throws WrongValueException {
        List<String> by = values.find(GROUP_BY).orElse(inherited.by());
        if (by.size() > 1 && by.containsAll(Grouping.EACH_ALERT)) {
            throw values.error(GROUP_BY, "'...' cannot be combined with labels");
        }
        return new Grouping(
                by,
                inherited.byIsSet() || values.isSet(GROUP_BY),
                values.find(GROUP_WAIT).orElse(inherited.groupWait()),
                values.find(GROUP_INTERVAL).orElse(inherited.groupInterval()),
                values.find(REPEAT_INTERVAL).orElse(inherited.repeatInterval()),
                inherited.prompt() && values.find(GROUP_INTERVAL).isEmpty());
    }

    private List<Route.Escalation> escalations(ConfigValues values, String first) throws WrongValueException {
        List<Route.Escalation> steps = new ArrayList<>();
        for (ConfigValues step : values.get(ESCALATE)) {
            if (receiver(step).equals(first)) {
                throw step.error(RECEIVER, "is the route's own receiver; use repeat_interval to notify it again");
            }
            steps.add(new Route.Escalation(step.get(AFTER), receiver(step)));
        }
        return steps;
    }

    private String receiver(ConfigValues values) throws WrongValueException {
        String name = values.get(RECEIVER);
        if (!receivers.contains(name) && !name.equals(LogNotifier.NAME)) {
            throw values.error(
                    RECEIVER,
                    "alerting.receivers has no receiver of alerts named '" + name + "'"
                            + Nearest.hint(name, receivers));
        }
        unused.remove(name);
        return name;
    }

    private List<TimeInterval> times(ConfigValues values, ConfigKey<List<String>> key) throws WrongValueException {
        List<TimeInterval> times = new ArrayList<>();
        for (String name : values.get(key)) {
            List<TimeInterval> named = intervals.get(name);
            if (named == null) {
                throw values.error(
                        key,
                        "alerting.time_intervals has no entry named '" + name + "'"
                                + Nearest.hint(name, intervals.keySet()));
            }
            times.addAll(named);
        }
        return times;
    }
}
