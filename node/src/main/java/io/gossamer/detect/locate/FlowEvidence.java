package io.gossamer.detect.locate;

import io.gossamer.detect.PathComponent;
import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import io.gossamer.proto.FlowReport;
import io.gossamer.proto.SeriesReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Turns the measuring nodes' per-flow counts into observations. */
public final class FlowEvidence {
    private static final double BACKGROUND_DELAYED = 0.05;

    /** A hop is ruled out by this many bad packets on the flows that avoid it, at this share of its own ratio or more. */
    private static final int BAD_ELSEWHERE_MIN = 3;

    private static final double RATIO_ELSEWHERE_MIN = 0.25;

    /** A hop that fewer of the packets avoid is as good as on every route. */
    private static final double AVOIDING_SHARE_MIN = 0.2;

    private FlowEvidence() {}

    public static List<Observation> loss(Map<LinkId, SeriesReport> reports, Function<NodeId, String> zones) {
        return observations(
                reports, zones, (link, flow) -> flow.getSent(), FlowReport::getLost, Observation.BACKGROUND_LOSS);
    }

    /** The loss of extra probes alone. */
    public static List<Observation> extraLoss(Map<LinkId, SeriesReport> reports, Function<NodeId, String> zones) {
        return observations(
                reports,
                zones,
                (link, flow) -> flow.getExtraSent(),
                FlowReport::getExtraLost,
                Observation.BACKGROUND_LOSS);
    }

    /** The loss since an onset, extra probes included. {@code share} of a link's regular probes were sent since, the lost ones among them. */
    public static List<Observation> lossSince(
            Map<LinkId, SeriesReport> reports, Function<NodeId, String> zones, ToDoubleFunction<LinkId> share) {
        return observations(
                reports,
                zones,
                (link, flow) ->
                        Math.max(flow.getLost(), share.applyAsDouble(link) * flow.getSent()) + flow.getExtraSent(),
                flow -> flow.getLost() + flow.getExtraLost(),
                Observation.BACKGROUND_LOSS);
    }

    public static List<Observation> delay(Map<LinkId, SeriesReport> reports, Function<NodeId, String> zones) {
        return observations(
                reports, zones, (link, flow) -> flow.getTimed(), FlowReport::getDelayed, BACKGROUND_DELAYED);
    }

    private static List<Observation> observations(
            Map<LinkId, SeriesReport> reports,
            Function<NodeId, String> zones,
            ToDoubleBiFunction<LinkId, FlowReport> trials,
            ToIntFunction<FlowReport> bad,
            double background) {
        List<Observation> all = new ArrayList<>();
        reports.forEach((link, report) -> {
            Way way = Way.of(zones, link);
            // Flows with the same route are one path.
            Map<List<String>, double[]> byRoute = new LinkedHashMap<>();
            for (FlowReport flow : report.getFlowsList()) {
                double[] counts = byRoute.computeIfAbsent(List.copyOf(flow.getHopsList()), unseen -> new double[2]);
                counts[0] += trials.applyAsDouble(link, flow);
                counts[1] += bad.applyAsInt(flow);
            }
            // A flow with less of its route known than its siblings may pass any of their hops.
            long known = byRoute.keySet().stream()
                    .mapToLong(FlowEvidence::knownHops)
                    .max()
                    .orElse(0);
            byRoute.forEach((route, counts) -> {
                boolean partial = knownHops(route) < known && (route.isEmpty() || route.contains(""));
                int sent = (int) Math.round(counts[0]);
                if (!partial && sent > 0 && counts[1] >= 0 && counts[1] <= sent) {
                    all.add(new Observation(way, route, sent, (int) counts[1], background));
                }
            });
        });
        return all;
    }

    private static long knownHops(List<String> route) {
        return route.stream().filter(hop -> !hop.isEmpty()).count();
    }

    /** Returns a remark if other flows of the same links avoid the suspect, else an empty string. */
    public static String ecmpRemark(Suspect suspect, List<Observation> all) {
        Set<LinkId> links = new HashSet<>(suspect.links());
        return all.stream().filter(path -> links.contains(path.way().link())).count()
                        > suspect.paths().size()
                ? ", one of several equal-cost paths"
                : "";
    }

    /** Whether the bad packets of these links could still all be due to one of several equal-cost paths. */
    public static boolean mayBeOneHop(Collection<LinkId> links, List<Observation> flows) {
        Set<LinkId> wanted = new HashSet<>(links);
        Map<PathComponent, long[]> byHop = new HashMap<>();
        long[] all = new long[2];
        for (Observation flow : flows) {
            if (!flow.hops().isEmpty() && wanted.contains(flow.way().link())) {
                count(all, flow);
                flow.components().stream()
                        .filter(PathComponent::isHop)
                        .forEach(hop -> count(byHop.computeIfAbsent(hop, unseen -> new long[2]), flow));
            }
        }
        return byHop.values().stream().anyMatch(through -> {
            long trials = all[0] - through[0];
            long bad = all[1] - through[1];
            return through[1] > 0
                    && trials >= AVOIDING_SHARE_MIN * all[0]
                    && (bad < BAD_ELSEWHERE_MIN || bad < RATIO_ELSEWHERE_MIN * trials * through[1] / through[0]);
        });
    }

    private static void count(long[] trialsAndBad, Observation flow) {
        trialsAndBad[0] += flow.trials();
        trialsAndBad[1] += flow.bad();
    }

    /** Adds to a cause the hops that the per-flow localisation cannot tell from its component. */
    public static Cause withHops(Cause cause, List<Cause> byFlow) {
        Suspect best = cause.best();
        Stream<PathComponent> hops = byFlow.stream()
                .filter(other -> other.component().equals(best.component()))
                .flatMap(other -> other.best().indistinguishable().stream())
                .filter(PathComponent::isHop);
        List<Suspect> suspects = new ArrayList<>(cause.suspects());
        suspects.set(
                0,
                new Suspect(
                        best.component(),
                        Stream.concat(best.indistinguishable().stream(), hops).toList(),
                        best.ratio(),
                        best.weight(),
                        best.paths()));
        return new Cause(suspects);
    }

    /**
     * The links that a faulty hop may affect: its own, and all others between the same zones, since replies and untraced flows
     * take routes that nobody has seen.
     */
    public static Predicate<LinkId> reach(Suspect hop, Function<NodeId, String> zones) {
        Function<NodeId, String> place = node -> zones.apply(node).isEmpty() ? node.toString() : zones.apply(node);
        Set<List<String>> places = new HashSet<>();
        for (LinkId link : hop.links()) {
            places.add(List.of(place.apply(link.from()), place.apply(link.to())));
            places.add(List.of(place.apply(link.to()), place.apply(link.from())));
        }
        return link -> places.contains(List.of(place.apply(link.from()), place.apply(link.to())));
    }
}
