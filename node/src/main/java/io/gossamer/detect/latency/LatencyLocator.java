package io.gossamer.detect.latency;

import io.gossamer.detect.Pair;
import io.gossamer.detect.PathComponent;
import io.gossamer.detect.PathComponent.Kind;
import io.gossamer.detect.locate.Cause;
import io.gossamer.detect.locate.FlowEvidence;
import io.gossamer.detect.locate.Localiser;
import io.gossamer.detect.locate.Observation;
import io.gossamer.detect.locate.Tomography;
import io.gossamer.detect.locate.Way;
import io.gossamer.model.DelayRise;
import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import io.gossamer.proto.Excursion;
import io.gossamer.proto.FlowReport;
import io.gossamer.proto.SeriesReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Localises the excursions that measuring nodes report: first on hops, from per-flow delays, then on nodes and zones. Alerts and
 * {@code gossamer diagnose} share it.
 *
 * @param incumbent the components that an alert already names
 */
public record LatencyLocator(
        LatencyLimits limits, Localiser localiser, Function<NodeId, String> zones, Predicate<PathComponent> incumbent) {
    private static final double DELAYED_SHARE_MIN = 0.15;
    private static final double DELAYED_SHARE_SUSTAINED = 0.5;

    /**
     * Finds the faults that exceed the limits.
     *
     * @param rises every measured link, with the seconds by which its RTT currently seems to be above normal
     */
    public List<LatencyFault> locate(Map<LinkId, SeriesReport> reports, Map<LinkId, Double> rises) {
        List<LatencyFault> faults = new ArrayList<>();
        Map<LinkId, Double> remaining = new TreeMap<>(rises);
        List<Observation> flows = FlowEvidence.delay(reports, zones);
        List<Cause> byFlow = flows.stream().allMatch(flow -> flow.hops().isEmpty())
                ? List.of()
                : localiser.locate(new Tomography(flows, component -> true, incumbent));
        for (Cause cause : byFlow) {
            if (cause.component().isHop() && cause.best().ratio() >= DELAYED_SHARE_MIN) {
                hopSymptom(cause, reports).ifPresent(symptom -> {
                    List<LinkId> reached = rises.keySet().stream()
                            .filter(FlowEvidence.reach(cause.best(), zones))
                            .toList();
                    reached.forEach(remaining::remove);
                    faults.add(new LatencyFault(
                            cause, cause.component(), symptom, reached, FlowEvidence.ecmpRemark(cause.best(), flows)));
                });
            }
        }
        for (Cause cause : localiser.locate(
                new Tomography(roundTrips(reports, remaining), PathComponent::isSymmetric, incumbent))) {
            symptom(cause, reports)
                    .ifPresent(symptom -> faults.add(new LatencyFault(
                            FlowEvidence.withHops(cause, byFlow),
                            directed(cause, reports),
                            symptom,
                            cause.best().links(),
                            "")));
        }
        return faults;
    }

    /** A pair is affected if either end says so. One that looks slow but has no report yet is left out. */
    private List<Observation> roundTrips(Map<LinkId, SeriesReport> reports, Map<LinkId, Double> rises) {
        OptionalDouble smallest = rises.keySet().stream()
                .flatMap(link -> limits.relaxed().symptom(report(reports, link)).stream())
                .mapToDouble(symptom -> LatencyLimits.rise(symptom.excursion()))
                .min();
        if (smallest.isEmpty()) {
            return List.of();
        }
        // The same extra milliseconds can be large on a short link and small on a long one.
        double comparable = smallest.getAsDouble() / 2;
        List<Observation> observations = new ArrayList<>();
        for (Pair pair : new TreeSet<>(rises.keySet().stream().map(Pair::of).toList())) {
            List<LinkId> both = List.of(pair.forward(), pair.reverse());
            boolean affected = both.stream()
                    .map(link -> report(reports, link))
                    .anyMatch(report -> Stream.of(report.getRtt(), report.getJitter())
                            .anyMatch(excursion ->
                                    !excursion.getSeasonal() && LatencyLimits.rise(excursion) >= comparable));
            if (affected || both.stream().allMatch(link -> rises.getOrDefault(link, 0.0) < comparable)) {
                both.forEach(link -> observations.add(Observation.verdict(Way.of(zones, link), affected)));
            }
        }
        return observations;
    }

    private LatencyLimits limitsFor(Cause cause) {
        return incumbent.test(cause.component()) ? limits.relaxed() : limits;
    }

    private Optional<Symptom> symptom(Cause cause, Map<LinkId, SeriesReport> reports) {
        LatencyLimits applied = limitsFor(cause);
        List<Symptom> symptoms = cause.best().links().stream()
                .flatMap(link -> applied.symptom(report(reports, link)).stream())
                .toList();
        return symptoms.isEmpty() ? Optional.empty() : Optional.of(Symptom.typical(symptoms));
    }

    /** A slow member of a wide ECMP group leaves the links' medians alone, so its own flows are measured. */
    private Optional<Symptom> hopSymptom(Cause cause, Map<LinkId, SeriesReport> reports) {
        List<Symptom> symptoms = new ArrayList<>();
        for (Observation path : cause.best().paths()) {
            SeriesReport report = report(reports, path.way().link());
            for (FlowReport flow : report.getFlowsList()) {
                if (flow.getDelayed() > 0 && flow.getHopsList().equals(path.hops())) {
                    symptoms.add(new Symptom(
                            Symptom.Type.DELAY,
                            Excursion.newBuilder()
                                    .setOnsetUnixMillis(report.getSinceUnixMillis())
                                    .setBeforeSeconds(report.getBaselineSeconds())
                                    .setNowSeconds(report.getBaselineSeconds() + flow.getExcessSeconds())
                                    .setSeasonal(report.getRtt().getSeasonal())
                                    .setSustainedSeconds(
                                            cause.best().ratio() >= DELAYED_SHARE_SUSTAINED
                                                    ? report.getDelayedSeconds()
                                                    : 0)
                                    .build()));
                }
            }
        }
        return limitsFor(cause)
                .symptom(SeriesReport.newBuilder()
                        .setRtt(Symptom.typical(symptoms).excursion())
                        .build())
                .or(() -> symptom(cause, reports));
    }

    /** The one-way half of a component, if most links' one-way delays agree on it. */
    private PathComponent directed(Cause cause, Map<LinkId, SeriesReport> reports) {
        PathComponent whole = cause.component();
        List<Way> slow = new ArrayList<>();
        int reporting = 0;
        for (LinkId link : cause.best().links()) {
            SeriesReport report = report(reports, link);
            DelayRise rise = DelayRise.of(report.getDelayRise());
            reporting += report.hasRtt() ? 1 : 0;
            if (rise == DelayRise.FORWARD || rise == DelayRise.REVERSE) {
                slow.add(Way.of(zones, rise == DelayRise.FORWARD ? link : link.reversed()));
            }
        }
        List<PathComponent> halves = switch (whole.kind()) {
            case NODE ->
                List.of(
                        PathComponent.of(Kind.SENDING, whole.node().orElseThrow()),
                        PathComponent.of(Kind.RECEIVING, whole.node().orElseThrow()));
            case ZONE_LINK ->
                List.of(
                        PathComponent.zone(Kind.ZONE_PAIR, whole.from(), whole.to()),
                        PathComponent.zone(Kind.ZONE_PAIR, whole.to(), whole.from()));
            case ZONE_BORDER ->
                List.of(
                        PathComponent.zone(Kind.ZONE_OUT, whole.from(), ""),
                        PathComponent.zone(Kind.ZONE_IN, "", whole.from()));
            case PAIR ->
                List.of(
                        PathComponent.zone(Kind.PATH, whole.from(), whole.to()),
                        PathComponent.zone(Kind.PATH, whole.to(), whole.from()));
            default -> List.of();
        };
        for (PathComponent half : halves) {
            if (3 * slow.stream().filter(way -> way.components().contains(half)).count() > 2L * reporting) {
                return half;
            }
        }
        return whole;
    }

    private static SeriesReport report(Map<LinkId, SeriesReport> reports, LinkId link) {
        return reports.getOrDefault(link, SeriesReport.getDefaultInstance());
    }
}
