package io.gossamer.detect.shared;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.link.LinkEvidence;
import io.gossamer.aggregate.link.WilsonInterval;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.LatelyGone;
import io.gossamer.detect.Pair;
import io.gossamer.detect.PathComponent;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import io.gossamer.detect.link.LossRecovery;
import io.gossamer.detect.link.WayLosses;
import io.gossamer.detect.locate.Cause;
import io.gossamer.detect.locate.FlowEvidence;
import io.gossamer.detect.locate.LinkScope;
import io.gossamer.detect.locate.Localiser;
import io.gossamer.detect.locate.Observation;
import io.gossamer.detect.locate.Suspect;
import io.gossamer.detect.locate.Tomography;
import io.gossamer.detect.locate.Way;
import io.gossamer.model.Finding;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.NodeId;
import io.gossamer.proto.SeriesReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Loss that many links share: one alert that names the node, zone or hop instead of one per link.
 *
 * <p>Hops are localised first, from per-flow counts. What they do not explain is localised over nodes and zones from the link
 * summaries, which hold twice as many packets and which every version sends.
 */
public final class SharedLossDetector implements Detector {
    /** Packets lost while a node was away stay in the pool for this long. */
    private static final Duration POOLED = Duration.ofSeconds(90);
    /** Loss above this is reported at once; less must last several windows. */
    private static final double HEAVY_RATIO = 0.02;

    /** A suspect with less weight waits up to {@link #DOUBT} for more evidence, to avoid a second alert that corrects the first. */
    private static final double WEIGHT_MIN = 0.9;

    private static final Duration DOUBT = Duration.ofSeconds(35);

    private static final int WITNESSES_MAX = 8;
    private static final int FOUND_MAX = 16;

    private final double lossRatio;
    private final int samplesMin;
    private final Localiser localiser;
    private final LatelyGone latelyGone = new LatelyGone(POOLED);
    /** The links behind each open alert about a hop, to judge it when routes are no longer reported. */
    private final Map<String, List<LinkId>> hopLinks = new TreeMap<>();

    /**
     * @param lossRatio the lower end of the {@link WilsonInterval} over all of a component's paths must exceed it
     * @param samplesMin packets on those paths together
     */
    public SharedLossDetector(double lossRatio, int samplesMin, Localiser localiser) {
        this.lossRatio = lossRatio;
        this.samplesMin = samplesMin;
        this.localiser = localiser;
    }

    @Override
    public String rule() {
        return Rules.SHARED_LOSS;
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        latelyGone.look(picture);
        hopLinks.keySet().removeIf(key -> picture.control().open(rule(), key).isEmpty());
        if (picture.isYoung()
                || !picture.anyDetailedLink(link -> link.pooled().lost() > 0 && isUsable(picture, link.link()))) {
            return List.of();
        }
        LinkScope scope = LinkScope.around(
                picture,
                link -> link.pooled().lost() > 0 && isUsable(picture, link.link())
                        ? link.pooled().lost()
                        : 0);
        Map<LinkId, WayLosses.Count> ways = ways(picture, scope.links());
        if (ways.values().stream().noneMatch(way -> way.lost() >= 2)) {
            return List.of();
        }
        Map<LinkId, SeriesReport> reports = new TreeMap<>(picture.analysis().links());
        reports.keySet().retainAll(ways.keySet());
        List<Observation> flows = FlowEvidence.loss(reports, picture::zoneOf);
        List<Cause> byFlow =
                flows.stream().allMatch(flow -> flow.hops().isEmpty()) ? List.of() : locate(picture, flows);

        List<Detection> found = new ArrayList<>();
        Map<LinkId, Double> explained = new HashMap<>();
        for (Cause cause : byFlow) {
            if (cause.component().isHop()) {
                List<LinkId> reached = ways.keySet().stream()
                        .filter(FlowEvidence.reach(cause.best(), picture::zoneOf))
                        .toList();
                reached.forEach(link -> explained.merge(link, cause.best().ratio(), Math::max));
                hopLinks.put(cause.component().key(), reached);
                detection(picture, cause, reached, ways, FlowEvidence.ecmpRemark(cause.best(), flows))
                        .map(detection -> explaining(
                                detection,
                                scope.outside().stream()
                                        .filter(FlowEvidence.reach(cause.best(), picture::zoneOf))
                                        .toList()))
                        .ifPresent(found::add);
            }
        }
        List<Observation> paths = new ArrayList<>();
        ways.forEach((link, way) -> paths.add(new Observation(
                Way.of(picture, link),
                List.of(),
                way.sent(),
                way.lost(),
                explained.getOrDefault(link, Observation.BACKGROUND_LOSS))));
        for (Cause cause : locate(picture, paths)) {
            if (!cause.component().isSingle()) {
                detection(
                                picture,
                                FlowEvidence.withHops(cause, byFlow),
                                cause.best().links(),
                                ways,
                                "")
                        .map(detection -> explaining(detection, scope.outsideThrough(picture, cause.component())))
                        .ifPresent(found::add);
            }
        }
        return found.stream().limit(FOUND_MAX).toList();
    }

    private static Detection explaining(Detection detection, List<LinkId> moreLinks) {
        TreeSet<String> pairs = new TreeSet<>(detection.pairs());
        moreLinks.forEach(link -> pairs.add(Pair.of(link).key()));
        return new Detection(detection.finding(), detection.ripe(), detection.sides(), detection.lostNodes(), pairs);
    }

    private List<Cause> locate(MeshPicture picture, List<Observation> observations) {
        return localiser.locate(new Tomography(
                observations, component -> true, component -> picture.isFiring(rule(), component.key())));
    }

    private Optional<Detection> detection(
            MeshPicture picture, Cause cause, List<LinkId> links, Map<LinkId, WayLosses.Count> ways, String remark) {
        int sent = 0;
        int lossyWindows = 0;
        TreeSet<String> pairs = new TreeSet<>();
        for (LinkId link : links) {
            sent += ways.get(link).sent();
            lossyWindows |= ways.get(link).lossyWindows();
            pairs.add(Pair.of(link).key());
        }
        double lower =
                WilsonInterval.of(cause.best().bad(), cause.best().trials()).low();
        boolean lasts = Integer.bitCount(lossyWindows) >= (lower > HEAVY_RATIO ? 1 : WayLosses.LOSSY_WINDOWS_MIN);
        if (sent < samplesMin || lower <= lossRatio || !lasts || LossRecovery.nanos(picture, links) > 0) {
            return Optional.empty();
        }
        boolean decided = cause.best().weight() >= WEIGHT_MIN
                || picture.control()
                        .open(rule(), cause.component().key())
                        .filter(alert ->
                                picture.wallUnixMillis() - alert.getPendingAt().getWallUnixMillis() >= DOUBT.toMillis())
                        .isPresent();
        return Optional.of(new Detection(
                finding(picture, cause, remark), decided, List.of(), Collections.emptySortedSet(), pairs));
    }

    private boolean isSteady(MeshPicture picture, NodeId node) {
        return picture.isCounted(node) && !latelyGone.has(node);
    }

    private boolean isUsable(MeshPicture picture, LinkId link) {
        return isSteady(picture, link.from())
                && isSteady(picture, link.to())
                && picture.stateOf(link) != LinkState.DOWN;
    }

    /** Both ends' probes measure both directions; a link that is down measures neither. */
    private Map<LinkId, WayLosses.Count> ways(MeshPicture picture, List<LinkEvidence> links) {
        WayLosses ways = new WayLosses();
        for (LinkEvidence evidence : links) {
            if (isUsable(picture, evidence.link())) {
                ways.add(evidence);
            }
        }
        return ways.all();
    }

    private Finding finding(MeshPicture picture, Cause cause, String remark) {
        Suspect best = cause.best();
        PathComponent component = best.component();
        List<Finding.Evidence> evidence = new ArrayList<>(cause.evidence(picture));
        best.paths().stream()
                .sorted(Comparator.comparingInt(Observation::bad).reversed())
                .limit(WITNESSES_MAX)
                .forEach(path -> evidence.add(new Finding.Evidence(
                        path.way().to(),
                        "%d of %d packets from %s lost"
                                .formatted(
                                        path.bad(),
                                        path.trials(),
                                        picture.nameOf(path.way().from())),
                        false)));
        String summary = String.format(
                Locale.ROOT,
                "%.1f%% packet loss %s%s: %d of %d packets on %d paths",
                100 * best.ratio(),
                component.words(picture),
                remark,
                best.bad(),
                best.trials(),
                best.paths().size());
        return new Finding(
                rule(), component.key(), component.name(picture), summary, component.labels(picture), evidence);
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        Optional<Verdict> fate = PathComponent.fateOf(picture, key);
        if (fate.isPresent()) {
            return fate.get();
        }
        List<LinkEvidence> links = hopLinks.containsKey(key)
                ? hopLinks.get(key).stream()
                        .flatMap(link -> Stream.of(link, link.reversed()))
                        .distinct()
                        .flatMap(link -> picture.evidence(link).stream())
                        .toList()
                : LinkScope.toJudge(picture, key);
        Map<LinkId, WayLosses.Count> ways = ways(picture, links);
        if (hopLinks.containsKey(key)) {
            ways.keySet().retainAll(new HashSet<>(hopLinks.get(key)));
        } else {
            ways.keySet().removeIf(link -> Way.of(picture, link).components().stream()
                    .noneMatch(component ->
                            !component.isSingle() && component.key().equals(key)));
        }
        // No path is left when the zone is empty or the node is gone. Other rules cover the node.
        boolean known = ways.values().stream().mapToInt(WayLosses.Count::sent).sum() >= samplesMin
                || (ways.isEmpty() && PathComponent.nodeOf(key).isEmpty());
        return known
                ? Verdict.clearedFor(
                        "recovered, or attributed to another component", LossRecovery.nanos(picture, ways.keySet()))
                : Verdict.blind();
    }
}
