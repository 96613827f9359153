package io.gossamer.alerting.route;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/** The configured receivers and the routes that lead to them. Immutable. */
public final class Routing {
    public static final Routing NONE = new Routing(List.of(), List.of());

    /** The rule that reports a failing receiver, which its label {@code receiver} names. */
    public static final String RECEIVER_FAILING = "receiver_failing";

    /** Why such an alert resolves when its receiver is edited. */
    public static final String SETTINGS_CHANGED = "the receiver's settings changed";

    private final Map<String, Destination> destinations = new LinkedHashMap<>();
    private final List<Route> roots;
    private final ReceiverNames names;
    private final List<InhibitRule> inhibitRules;
    private final Map<String, Route> byId = new HashMap<>();

    /** A receiver of alerts, with the route that applies where no tree is configured. */
    public record Destination(Route catchAll, boolean sendResolved, boolean repeats) {}

    /** Without {@code roots}, every receiver gets every alert. */
    public Routing(List<Destination> destinations, List<Route> roots) {
        this(destinations, roots, ReceiverNames.NONE, List.of());
    }

    public Routing(
            List<Destination> destinations, List<Route> roots, ReceiverNames names, List<InhibitRule> inhibitRules) {
        this.names = names;
        this.inhibitRules = List.copyOf(inhibitRules);
        destinations.forEach(each -> this.destinations.put(each.catchAll().receiver(), each));
        this.roots = roots.isEmpty()
                ? destinations.stream().map(Destination::catchAll).toList()
                : List.copyOf(roots);
        this.roots.forEach(this::index);
    }

    private void index(Route route) {
        byId.putIfAbsent(route.id(), route);
        route.children().forEach(this::index);
    }

    public ReceiverNames names() {
        return names;
    }

    public List<InhibitRule> inhibitRules() {
        return inhibitRules;
    }

    /** The same routes, of which only those to these receivers notify anybody. */
    public Routing only(Set<String> receivers) {
        return new Routing(
                destinations.values().stream()
                        .filter(each -> receivers.contains(each.catchAll().receiver()))
                        .toList(),
                roots,
                names,
                inhibitRules);
    }

    public Set<String> receivers() {
        return Collections.unmodifiableSet(destinations.keySet());
    }

    /** False only for a known receiver that declines resolutions. */
    public boolean sendsResolved(String receiver) {
        Destination destination = destinations.get(receiver);
        return destination == null || destination.sendResolved();
    }

    /** Whether a known receiver is reminded of an alert that it has been sent. */
    public boolean repeats(String receiver) {
        return Objects.requireNonNull(destinations.get(receiver)).repeats();
    }

    /** The labels that identify an alert's group for a known receiver: those of the route, or else the receiver's default. */
    public Map<String, String> groupLabels(Route route, String receiver, Map<String, String> alertLabels) {
        Route deciding = route.grouping().byIsSet()
                ? route
                : Objects.requireNonNull(destinations.get(receiver)).catchAll();
        return deciding.grouping().labels(alertLabels);
    }

    /** The routes that the tree selects. One to the receiver {@code log} notifies nobody. */
    public List<Route> match(Map<String, String> labels) {
        return roots.stream().flatMap(root -> root.match(labels).stream()).toList();
    }

    /** Routes for an alert about a failing receiver: if the tree leads only to {@code failing} ones, it goes to all others. */
    public List<Route> matchAvoiding(Map<String, String> labels, Set<String> failing) {
        Predicate<Route> works = route -> !failing.contains(route.receiver());
        List<Route> routes = match(labels).stream().filter(works).toList();
        return routes.isEmpty()
                ? destinations.values().stream()
                        .map(Destination::catchAll)
                        .filter(works)
                        .toList()
                : routes;
    }

    /** The route of an outbox record of a known receiver; the default one if the configuration has changed since. */
    public Route route(String id, String receiver) {
        Route route = byId.get(id);
        return route != null
                ? route
                : Objects.requireNonNull(destinations.get(receiver)).catchAll();
    }
}
