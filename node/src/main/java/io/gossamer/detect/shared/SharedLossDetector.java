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
import io.gossamer.detect.link.Confirmations;
import io.gossamer.detect.link.LossRecovery;
import io.gossamer.detect.link.LossTimeline;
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
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Loss that many links share: one alert that names the node, zone or hop instead of one per link.
 *
 * <p>Hops are localised first, from per-flow counts. What they do not explain is localised over nodes and zones from the link
 * summaries, which hold twice as many packets and which every version sends.
 *
 * <p>Loss is localised on the pool of regular probes and, while it is new, also on all packets since its onset. A cause that is clear
 * from those fires without waiting for further windows.
 */
public final class SharedLossDetector implements Detector {
    /** Packets lost while a node was away stay in the pool for this long. */
    private static final Duration POOLED = Duration.ofSeconds(90);
    /** Loss above this is reported at once; less must last several windows. */
    private static final double HEAVY_RATIO = 0.02;

    /** A suspect with less weight waits up to {@link #DOUBT} for more evidence, to avoid a second alert that corrects the first. */
    private static final double WEIGHT_MIN = 0.9;

    private static final Duration DOUBT = Duration.ofSeconds(35);

    /** The weight that a cause needs to fire on the packets since the onset. */
    private static final double CLEAR_WEIGHT_MIN = 0.99;

    /** Older loss fills most of the pool. */
    private static final int NEW_WINDOWS_MAX = 6;

    /** Background loss takes one extra probe of a test now and then, but hardly ever two. */
    private static final int EXTRA_LOST_MIN = 2;

    private static final int WITNESSES_MAX = 8;
    private static final int FOUND_MAX = 16;

    private final double lossRatio;
    private final int samplesMin;
    private final Localiser localiser;
    private final LatelyGone latelyGone = new LatelyGone(POOLED);
    /** The links behind each open alert about a hop, to judge it when routes are no longer reported. */
    private final Map<String, List<LinkId>> hopLinks = new TreeMap<>();

    private final Confirmations confirmations = new Confirmations();

    /** A cause, the paths that it may affect, and a remark that follows its name. */
    private record Located(Cause cause, Map<LinkId, WayLosses.Count> ways, String remark) {
        double lowerBound() {
            return WilsonInterval.of(cause.best().bad(), cause.best().trials()).low();
        }
    }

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
        confirmations.startEvaluation();
        hopLinks.keySet().removeIf(key -> picture.control().open(rule(), key).isEmpty());
        if (picture.isYoung()
                || !picture.anyDetailedLink(link -> link.pooled().lost() > 0 && isUsable(picture, link.link()))) {
            return List.of();
        }
        LinkScope scope = LinkScope.around(
                picture,
                link -> link.pooled().lost() > 0 && isUsable(picture, link.link()) ? WayLosses.badness(link) : 0);
        Map<LinkId, WayLosses.Count> ways = ways(picture, scope.links());
        List<Detection> found = new ArrayList<>();
        if (ways.values().stream().anyMatch(way -> way.lost() >= 2)) {
            for (Located located : locate(picture, ways, LossCounts.pooled(picture, ways))) {
                if (isEnoughInPool(picture, located)) {
                    found.add(detection(picture, scope, located, isDecided(picture, located.cause())));
                }
            }
        }
        periodOfNewLoss(ways).ifPresent(period -> addNew(picture, scope, ways, period, found));
        return found.stream().limit(FOUND_MAX).toList();
    }

    /** Hops first, and then the nodes and zones that explain the rest. */
    private List<Located> locate(MeshPicture picture, Map<LinkId, WayLosses.Count> ways, LossCounts counts) {
        List<Observation> flows = counts.flows();
        List<Cause> byFlow =
                flows.stream().allMatch(flow -> flow.hops().isEmpty()) ? List.of() : locate(picture, flows);
        List<Located> found = new ArrayList<>();
        Map<LinkId, Double> explained = new HashMap<>();
        for (Cause cause : byFlow) {
            if (cause.component().isHop()) {
                List<LinkId> reached = ways.keySet().stream()
                        .filter(FlowEvidence.reach(cause.best(), picture::zoneOf))
                        .toList();
                reached.forEach(link -> explained.merge(link, cause.best().ratio(), Math::max));
                hopLinks.put(cause.component().key(), reached);
                found.add(new Located(cause, only(reached, ways), FlowEvidence.ecmpRemark(cause.best(), flows)));
            }
        }
        List<Observation> paths = counts.paths().stream()
                .map(path -> new Observation(
                        path.way(),
                        path.hops(),
                        path.trials(),
                        path.bad(),
                        explained.getOrDefault(path.way().link(), path.background())))
                .toList();
        for (Cause cause : locate(picture, paths)) {
            if (!cause.component().isSingle()) {
                found.add(new Located(
                        FlowEvidence.withHops(cause, byFlow), only(cause.best().links(), ways), ""));
            }
        }
        return found;
    }

    private List<Cause> locate(MeshPicture picture, List<Observation> observations) {
        return localiser.locate(new Tomography(
                observations, component -> true, component -> picture.isFiring(rule(), component.key())));
    }

    private static Map<LinkId, WayLosses.Count> only(List<LinkId> links, Map<LinkId, WayLosses.Count> ways) {
        Map<LinkId, WayLosses.Count> only = new TreeMap<>();
        links.forEach(link -> only.put(link, ways.get(link)));
        return only;
    }

    private boolean isEnoughInPool(MeshPicture picture, Located located) {
        int sent = 0;
        int lossyWindows = 0;
        for (WayLosses.Count way : located.ways().values()) {
            sent += way.sent();
            lossyWindows |= way.lossyWindows();
        }
        int windowsMin = located.lowerBound() > HEAVY_RATIO ? 1 : WayLosses.LOSSY_WINDOWS_MIN;
        return Integer.bitCount(lossyWindows) >= windowsMin && isEnough(picture, located, sent);
    }

    private boolean isEnough(MeshPicture picture, Located located, int sent) {
        return sent >= samplesMin
                && located.lowerBound() > lossRatio
                && LossRecovery.nanos(picture, located.ways().keySet()) == 0;
    }

    private boolean isDecided(MeshPicture picture, Cause cause) {
        return cause.best().weight() >= WEIGHT_MIN
                || picture.control()
                        .open(rule(), cause.component().key())
                        .filter(alert ->
                                picture.wallUnixMillis() - alert.getPendingAt().getWallUnixMillis() >= DOUBT.toMillis())
                        .isPresent();
    }

    /** The period since the onset of loss that is new and that extra probes have confirmed. Paths with older loss do not move it. */
    private static Optional<LossTimeline.Period> periodOfNewLoss(Map<LinkId, WayLosses.Count> ways) {
        List<WayLosses.Count> confirmed = new ArrayList<>();
        for (WayLosses.Count way : ways.values()) {
            if (way.hasExtraLoss()) {
                LossTimeline timeline = LossTimeline.of(way);
                timeline.sinceOnset()
                        .filter(period -> period.windows() <= NEW_WINDOWS_MAX
                                && timeline.in(period).extraLost() >= EXTRA_LOST_MIN)
                        .ifPresent(period -> confirmed.add(way));
            }
        }
        return LossTimeline.of(confirmed).sinceOnset();
    }

    /** Adds the causes that are already clear from the packets since the onset. They replace what the pool only suspects. */
    private void addNew(
            MeshPicture picture,
            LinkScope scope,
            Map<LinkId, WayLosses.Count> ways,
            LossTimeline.Period period,
            List<Detection> found) {
        LossCounts counts = LossCounts.in(period, picture, ways);
        List<Detection> pooled = List.copyOf(found);
        List<Detection> clear = new ArrayList<>();
        for (Located located : locate(picture, ways, counts)) {
            PathComponent component = located.cause().component();
            LossTimeline.Totals totals =
                    LossTimeline.of(located.ways().values()).in(period);
            if (located.cause().best().weight() < CLEAR_WEIGHT_MIN
                    || !totals.isLasting()
                    || !isEnough(picture, located, totals.sent())
                    || (!component.isHop()
                            && FlowEvidence.mayBeOneHop(located.ways().keySet(), counts.flows()))) {
                continue;
            }
            Detection detection = detection(picture, scope, located, true);
            if (picture.isFiring(rule(), component.key())
                    || pooled.stream().noneMatch(other -> takesPrecedence(picture, other, detection))) {
                clear.add(detection.lasted(
                        confirmations.lastedNanos(component.key(), totals.spanNanos(), picture.nowNanos())));
            }
        }
        found.removeIf(other -> clear.stream()
                .anyMatch(detection -> key(detection).equals(key(other))
                        || (!picture.isFiring(rule(), key(other)) && covers(detection, other))));
        found.addAll(clear);
    }

    /** One fault gets one page: a new cause yields to a firing alert about the same paths, and a node or zone to a suspected hop. */
    private boolean takesPrecedence(MeshPicture picture, Detection pooled, Detection recent) {
        boolean hopOverZone = hopLinks.containsKey(key(pooled)) && !hopLinks.containsKey(key(recent));
        return !key(pooled).equals(key(recent))
                && (hopOverZone || picture.isFiring(rule(), key(pooled)))
                && covers(pooled, recent);
    }

    private static boolean covers(Detection one, Detection other) {
        Set<String> covered = one.pairs();
        return 2 * other.pairs().stream().filter(covered::contains).count()
                >= other.pairs().size();
    }

    private static String key(Detection detection) {
        return detection.finding().key();
    }

    private Detection detection(MeshPicture picture, LinkScope scope, Located located, boolean decided) {
        Cause cause = located.cause();
        List<LinkId> outside = cause.component().isHop()
                ? scope.outside().stream()
                        .filter(FlowEvidence.reach(cause.best(), picture::zoneOf))
                        .toList()
                : scope.outsideThrough(picture, cause.component());
        TreeSet<String> pairs = new TreeSet<>();
        Stream.concat(located.ways().keySet().stream(), outside.stream())
                .forEach(link -> pairs.add(Pair.of(link).key()));
        return new Detection(finding(picture, located), decided, List.of(), Collections.emptySortedSet(), pairs);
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

    /** States the loss since its onset, which the whole pool would understate. */
    private Finding finding(MeshPicture picture, Located located) {
        Cause cause = located.cause();
        LossTimeline timeline = LossTimeline.of(located.ways().values());
        // The counts of a hop's flows are not kept by window.
        Optional<LossTimeline.Period> period =
                timeline.sinceOnset().map(since -> cause.component().isHop() ? since : timeline.atLatestLevel(since));
        Suspect best = period.map(since -> LossCounts.in(since, picture, located.ways()))
                .map(counts -> cause.best().recounted(cause.component().isHop() ? counts.flows() : counts.paths()))
                .orElse(cause.best());
        PathComponent component = best.component();
        List<Finding.Evidence> evidence = new ArrayList<>(cause.evidence(picture));
        best.paths().stream()
                .sorted(Comparator.comparingInt(Observation::bad).reversed())
                .limit(WITNESSES_MAX)
                .forEach(path -> evidence.add(new Finding.Evidence(
                        path.way().to(),
                        "%d of %d packets from %s to %s lost"
                                .formatted(
                                        path.bad(),
                                        path.trials(),
                                        picture.nameOf(path.way().from()),
                                        picture.nameOf(path.way().to())),
                        false)));
        String summary = String.format(
                Locale.ROOT,
                "%.1f%% packet loss %s%s: %d of %d packets on %d paths%s",
                100 * best.ratio(),
                component.words(picture),
                located.remark(),
                best.bad(),
                best.trials(),
                best.paths().size(),
                period.map(since -> " " + since.words()).orElse(""));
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
            ways.keySet()
                    .removeIf(link -> Way.of(picture, link).components().stream()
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
