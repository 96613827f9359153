package io.gossamer.detect.locate;

import io.gossamer.detect.PathComponent;
import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import io.gossamer.proto.FlowReport;
import io.gossamer.proto.SeriesReport;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Turns the measuring nodes' per-flow counts into observations. */
public final class FlowEvidence {
    private static final double BACKGROUND_DELAYED = 0.05;

    private FlowEvidence() {}

    public static List<Observation> loss(Map<LinkId, SeriesReport> reports, Function<NodeId, String> zones) {
        return observations(reports, zones, true);
    }

    public static List<Observation> delay(Map<LinkId, SeriesReport> reports, Function<NodeId, String> zones) {
        return observations(reports, zones, false);
    }

    private static List<Observation> observations(
            Map<LinkId, SeriesReport> reports, Function<NodeId, String> zones, boolean loss) {
        List<Observation> all = new ArrayList<>();
        reports.forEach((link, report) -> {
            Way way = Way.of(zones, link);
            // Flows with the same route are one path.
            Map<List<String>, int[]> byRoute = new LinkedHashMap<>();
            for (FlowReport flow : report.getFlowsList()) {
                int[] counts = byRoute.computeIfAbsent(List.copyOf(flow.getHopsList()), unseen -> new int[2]);
                counts[0] += loss ? flow.getSent() : flow.getTimed();
                counts[1] += loss ? flow.getLost() : flow.getDelayed();
            }
            // A flow with less of its route known than its siblings may pass any of their hops.
            long known = byRoute.keySet().stream()
                    .mapToLong(FlowEvidence::knownHops)
                    .max()
                    .orElse(0);
            byRoute.forEach((route, counts) -> {
                boolean partial = knownHops(route) < known && (route.isEmpty() || route.contains(""));
                if (!partial && counts[0] > 0 && counts[1] >= 0 && counts[1] <= counts[0]) {
                    all.add(new Observation(
                            way, route, counts[0], counts[1], loss ? Observation.BACKGROUND_LOSS : BACKGROUND_DELAYED));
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
