package io.gossamer.detect.latency;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.link.LinkEvidence;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.Pair;
import io.gossamer.detect.PathComponent;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import io.gossamer.detect.link.Confirmations;
import io.gossamer.detect.locate.FlowEvidence;
import io.gossamer.detect.locate.LinkScope;
import io.gossamer.detect.locate.Localiser;
import io.gossamer.detect.locate.Way;
import io.gossamer.model.Finding;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.NodeId;
import io.gossamer.proto.SeriesReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One alert per localised, sustained rise of RTT or jitter, or ramp towards a threshold.
 *
 * <p>It leaves to {@code shared_rtt} and {@code link_rtt} what they name equally well. It runs before them, so that they can leave to
 * it what a hop explains.
 */
public final class LatencyChangeDetector implements Detector {
    /** The factor on the wait of a single pair whose delay only its windows show. */
    private static final double SINGLE_PAIR_PATIENCE = 1.5;

    /** A rise above their threshold is left to the threshold rules for this long, so that it pages once. */
    private static final double THRESHOLD_SECONDS = 45;

    private static final int WITNESSES_MAX = 8;
    private static final long HOLD_BACK_MILLIS = 90_000;

    private final LatencyLimits limits;
    private final Localiser localiser;
    /** The links behind each open alert. */
    private final Map<String, List<LinkId>> linksByKey = new TreeMap<>();

    private final Set<String> superseded = new TreeSet<>();
    private final Set<LinkId> behindHops = new HashSet<>();
    private final Map<LinkId, Long> provenAlone = new HashMap<>();
    private final Confirmations confirmations = new Confirmations();

    public LatencyChangeDetector(LatencyLimits limits, Localiser localiser) {
        this.limits = limits;
        this.localiser = localiser;
    }

    @Override
    public String rule() {
        return Rules.LATENCY_CHANGE;
    }

    /** Whether the last evaluation blamed this link's delay on a hop. */
    public boolean isExplainedByHop(LinkId link) {
        return behindHops.contains(link);
    }

    /** For how long the last evaluation knew this link to be delayed by a cause of its own; 0 if it did not. */
    public long provenAloneNanos(LinkId link) {
        return provenAlone.getOrDefault(link, 0L);
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        linksByKey.keySet().removeIf(key -> picture.control().open(rule(), key).isEmpty());
        superseded.clear();
        behindHops.clear();
        provenAlone.clear();
        confirmations.startEvaluation();
        if (picture.analysis().links().values().stream()
                .noneMatch(report -> report.getDelayedSeconds() > 0
                        || limits.relaxed().symptom(report).isPresent())) {
            return List.of();
        }
        LinkScope scope = LinkScope.around(picture, affected(picture));
        Map<LinkId, Double> rises = rises(picture, scope.links());
        Map<LinkId, SeriesReport> reports = new TreeMap<>(picture.analysis().links());
        reports.keySet().retainAll(rises.keySet());
        List<Detection> found = new ArrayList<>();
        for (LatencyFault located : new LatencyLocator(
                        limits, localiser, picture::zoneOf, component -> picture.isFiring(rule(), component.key()))
                .locate(reports, rises)) {
            LatencyFault fault = withLinksOutside(picture, located, scope);
            PathComponent component = fault.cause().component();
            linksByKey.put(component.key(), fault.links());
            boolean explains = !component.isSingle() && !isStuckPending(picture, component.key());
            if (component.isHop() && explains) {
                behindHops.addAll(fault.links());
            } else if (hasThresholdAlert(picture, fault)) {
                superseded.add(component.key());
                continue;
            }
            double proven = provenSeconds(fault, reports);
            long lastedNanos = proven > 0
                    ? confirmations.lastedNanos(component.key(), (long) (1e9 * proven), picture.nowNanos())
                    : 0;
            if (component.isSingle()) {
                fault.links().forEach(link -> provenAlone.put(link, lastedNanos));
            }
            double patience = limits.patienceSeconds(fault.symptom());
            boolean early = lastedNanos > 0
                    && proven >= patience
                    && (component.isHop() || proven >= THRESHOLD_SECONDS || !isOverThreshold(fault, reports));
            boolean sustained = fault.symptom().excursion().getSustainedSeconds()
                    >= (component.isSingle()
                            ? SINGLE_PAIR_PATIENCE * limits.sustainSeconds()
                            : Math.max(patience, limits.sustainSeconds() / 2));
            found.add(new Detection(
                            finding(picture, fault),
                            early || sustained,
                            List.of(),
                            Collections.emptySortedSet(),
                            explains ? fault.pairs() : Collections.emptySortedSet())
                    .lasted(early ? lastedNanos : 0));
        }
        return found;
    }

    /** For how long single probes prove the delay on at least half of the fault's links. Jitter on a single pair often passes. */
    private static double provenSeconds(LatencyFault fault, Map<LinkId, SeriesReport> reports) {
        double[] seconds = fault.links().stream()
                .map(reports::get)
                .filter(Objects::nonNull)
                .mapToDouble(report -> fault.cause().component().isSingle() && LatencyLimits.isErratic(report)
                        ? 0
                        : report.getProvenSeconds())
                .sorted()
                .toArray();
        return seconds.length == 0 ? 0 : seconds[(seconds.length - 1) / 2];
    }

    private static boolean isOverThreshold(LatencyFault fault, Map<LinkId, SeriesReport> reports) {
        return fault.links().stream()
                .map(reports::get)
                .filter(Objects::nonNull)
                .anyMatch(report ->
                        report.getRtt().getNowSeconds() > report.getRtt().getThresholdSeconds());
    }

    /** The links whose measuring nodes report a symptom, each with the same weight. */
    private Map<LinkId, Integer> affected(MeshPicture picture) {
        Map<LinkId, Integer> affected = new TreeMap<>();
        picture.analysis().links().forEach((link, report) -> {
            if (report.getDelayedSeconds() > 0
                    || limits.relaxed().symptom(report).isPresent()) {
                affected.put(link, 1);
            }
        });
        return affected;
    }

    private static LatencyFault withLinksOutside(MeshPicture picture, LatencyFault fault, LinkScope scope) {
        Set<LinkId> links = new LinkedHashSet<>(fault.links());
        PathComponent component = fault.cause().component();
        links.addAll(
                component.isHop()
                        ? scope.outside().stream()
                                .filter(FlowEvidence.reach(fault.cause().best(), picture::zoneOf))
                                .toList()
                        : scope.outsideThrough(picture, component));
        return scope.outside().isEmpty()
                ? fault
                : new LatencyFault(
                        fault.cause(), fault.component(), fault.symptom(), List.copyOf(links), fault.remark());
    }

    /** A finding that does not fire must not hold back the threshold rules indefinitely. */
    private boolean isStuckPending(MeshPicture picture, String key) {
        return picture.control()
                .open(rule(), key)
                .filter(alert -> !alert.hasFiringAt()
                        && picture.wallUnixMillis() - alert.getPendingAt().getWallUnixMillis() > HOLD_BACK_MILLIS)
                .isPresent();
    }

    private static Map<LinkId, Double> rises(MeshPicture picture, List<LinkEvidence> links) {
        Map<LinkId, Double> rises = new TreeMap<>();
        for (LinkEvidence evidence : links) {
            if (isMeasured(picture, evidence)) {
                long newest = evidence.recentRtt().nanos(0);
                rises.put(evidence.link(), (newest - evidence.baselineRttNanos().orElse(newest)) / 1e9);
            }
        }
        return rises;
    }

    private static boolean isMeasured(MeshPicture picture, LinkEvidence evidence) {
        return evidence.recentRtt().size() > 0
                && picture.isCounted(evidence.link().from())
                && picture.isCounted(evidence.link().to())
                && picture.stateOf(evidence.link()) != LinkState.DOWN;
    }

    /** Whether firing threshold alerts cover most of the fault's pairs. */
    private static boolean hasThresholdAlert(MeshPicture picture, LatencyFault fault) {
        if (picture.control().open().values().stream()
                .noneMatch(alert -> alert.getRule().equals(Rules.SHARED_RTT)
                        || alert.getRule().equals(Rules.LINK_RTT))) {
            return false;
        }
        long covered = fault.links().stream()
                .filter(link -> (fault.component().isSingle()
                                && picture.isFiring(
                                        Rules.LINK_RTT, Pair.of(link).key()))
                        || Way.of(picture, link).components().stream()
                                .anyMatch(component -> picture.isFiring(Rules.SHARED_RTT, component.key())))
                .map(Pair::of)
                .distinct()
                .count();
        return 2 * covered > fault.pairs().size();
    }

    private Finding finding(MeshPicture picture, LatencyFault fault) {
        List<Finding.Evidence> evidence = new ArrayList<>(fault.cause().evidence(picture));
        fault.links().stream()
                .flatMap(link -> Optional.ofNullable(picture.analysis().links().get(link))
                        .flatMap(limits.relaxed()::symptom)
                        .map(symptom -> new Finding.Evidence(
                                link.from(),
                                symptom.describe(
                                        "from " + picture.nameOf(link.from()) + " to " + picture.nameOf(link.to())),
                                false))
                        .stream())
                .limit(WITNESSES_MAX)
                .forEach(evidence::add);
        Map<String, String> labels = fault.component().labels(picture);
        labels.put("cause", fault.symptom().label());
        if (fault.component().isSingle()) {
            Pair.Direction direction = fault.component().isSymmetric() ? Pair.Direction.BOTH : Pair.Direction.FORWARD;
            labels.putAll(direction.labels(
                    picture.nameOf(NodeId.parse(fault.component().from())),
                    picture.nameOf(NodeId.parse(fault.component().to()))));
        }
        String summary = fault.summary(picture::nameOf) + "; began "
                + Instant.ofEpochSecond(fault.symptom().excursion().getOnsetUnixMillis() / 1000);
        return new Finding(
                rule(), fault.cause().component().key(), fault.component().name(picture), summary, labels, evidence);
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        Optional<Verdict> fate = PathComponent.fateOf(picture, key);
        if (fate.isPresent()) {
            return fate.get();
        }
        if (superseded.contains(key)) {
            return Verdict.over("superseded by an RTT threshold alert");
        }
        List<LinkId> links = linksByKey.getOrDefault(key, List.of());
        boolean measured = links.isEmpty()
                ? picture.anyLink(evidence -> isMeasured(picture, evidence))
                : links.stream()
                        .flatMap(link -> picture.evidence(link).stream())
                        .anyMatch(evidence -> isMeasured(picture, evidence));
        if (picture.isYoung() || !measured) {
            return Verdict.blind();
        }
        return cleared(links.stream()
                .map(link -> picture.analysis().links().getOrDefault(link, SeriesReport.getDefaultInstance())));
    }

    static Verdict cleared(Stream<SeriesReport> reports) {
        return reports.anyMatch(SeriesReport::getAdopted)
                ? Verdict.lapsed("the delay goes on, and its level is now the baseline")
                : Verdict.cleared("recovered, or attributed to another component");
    }
}
