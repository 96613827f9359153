package io.gossamer.detect.shared;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.link.LinkEvidence;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.Pair;
import io.gossamer.detect.PathComponent;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import io.gossamer.detect.link.Confirmations;
import io.gossamer.detect.link.LinkRttDetector;
import io.gossamer.detect.link.SlowLink;
import io.gossamer.detect.locate.FlowEvidence;
import io.gossamer.detect.locate.LinkScope;
import io.gossamer.detect.shared.SharedWays.Found;
import io.gossamer.detect.shared.SharedWays.State;
import io.gossamer.model.DelayRise;
import io.gossamer.model.Finding;
import io.gossamer.model.Finding.Evidence;
import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import io.gossamer.proto.SeriesReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Delay that many links share: one alert that names the node, the direction or the zones, instead of one a link ({@link SharedWays}).
 *
 * <p>Each end says of each way whether it is slower than usual ({@link SlowLink}, {@link DelayRise}). What nobody knows the direction
 * of names nothing here: the links' own rule tells of it.
 */
public final class SharedRttDetector implements Detector {
    private static final int WITNESSES_MAX = 8;

    /** How long a finding waits whose place is not clear: for one more window, and for its reports. */
    private static final Duration DOUBT = Duration.ofSeconds(15);

    private final SlowLink slowness;
    private final Confirmations confirmations = new Confirmations();

    private final Predicate<LinkId> explained;
    private final Set<LinkId> covered = new HashSet<>();

    /** Ignores the links that are {@code explained} by a more precise rule. */
    public SharedRttDetector(double factor, long floorNanos, int windows, Predicate<LinkId> explained) {
        this.explained = explained;
        this.slowness = new SlowLink(factor, floorNanos, windows);
    }

    /** What both ends say of one way, and the longest round trip that it is part of. */
    private static final class Way {
        private int slow;
        private int usual;
        private Optional<LinkEvidence> slowest = Optional.empty();

        private State state() {
            if (slow > 0 && slow >= usual) {
                return State.BAD;
            }
            return usual > 0 ? State.FINE : State.UNKNOWN;
        }

        private void say(LinkEvidence evidence, boolean isSlower) {
            slow += isSlower ? 1 : 0;
            usual += isSlower ? 0 : 1;
            if (isSlower && slowest.map(now -> excess(evidence) > excess(now)).orElse(true)) {
                slowest = Optional.of(evidence);
            }
        }
    }

    private static long excess(LinkEvidence evidence) {
        return evidence.recentRtt().nanos(0) - evidence.baselineRttNanos().orElse(0);
    }

    @Override
    public String rule() {
        return Rules.SHARED_RTT;
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        covered.clear();
        confirmations.startEvaluation();
        if (!picture.anyDetailedLink(slowness::isSlow)) {
            return List.of();
        }
        LinkScope scope = LinkScope.around(picture, link -> slowness.isSlow(link) ? 1 : 0);
        TreeMap<LinkId, Way> ways = ways(picture, scope.links());
        TreeMap<LinkId, State> states = states(ways);
        List<LinkId> outside = new ArrayList<>();
        ways(
                        picture,
                        scope.outside().stream()
                                .flatMap(link -> picture.evidence(link).stream())
                                .toList())
                .forEach((link, way) -> {
                    if (way.state() == State.BAD && ways.putIfAbsent(link, way) == null) {
                        outside.add(link);
                    }
                });
        List<Detection> detections = new ArrayList<>();
        for (Found found : SharedWays.locate(picture, scope, states, outside)) {
            covered.addAll(found.ways());
            String key = found.component().key();
            boolean clear = !picture.isFiring(rule(), key) && isClear(picture, found, scope.links());
            Detection detection = new Detection(
                    finding(picture, found, ways),
                    clear || hasWaited(picture, key),
                    List.of(),
                    Collections.emptySortedSet(),
                    found.pairs());
            detections.add(
                    clear
                            ? detection.lasted(
                                    confirmations.lastedNanos(key, spanNanos(found, ways), picture.nowNanos()))
                            : detection);
        }
        return detections;
    }

    /**
     * Whether neither a wider cause nor a hop may yet explain the delay. After an onset in the middle of a window, only some of the
     * affected links count that window as slow. The same happens at the end, when what is left of a firing alert looks like a new cause.
     */
    private boolean isClear(MeshPicture picture, Found found, List<LinkEvidence> links) {
        Set<NodeId> ends = new HashSet<>();
        Set<Pair> pairs = new HashSet<>();
        Map<LinkId, SeriesReport> reports = new TreeMap<>();
        for (LinkId way : found.ways()) {
            if (hasFiringAlert(picture, way)) {
                return false;
            }
            ends.addAll(List.of(way.from(), way.to()));
            pairs.add(Pair.of(way));
            Optional.ofNullable(picture.analysis().links().get(way)).ifPresent(report -> reports.put(way, report));
        }
        long unplaced = links.stream()
                .filter(link -> slowness.isRising(link)
                        || (slowness.isSlow(link) && LinkRttDetector.riseOf(link) == DelayRise.UNKNOWN))
                .map(LinkEvidence::link)
                .filter(link ->
                        !pairs.contains(Pair.of(link)) && (ends.contains(link.from()) || ends.contains(link.to())))
                .count();
        return unplaced == 0 && !FlowEvidence.mayBeOneHop(found.ways(), FlowEvidence.delay(reports, picture::zoneOf));
    }

    private boolean hasFiringAlert(MeshPicture picture, LinkId link) {
        return io.gossamer.detect.locate.Way.of(picture, link).components().stream()
                .anyMatch(component -> picture.isFiring(rule(), component.key()));
    }

    private boolean hasWaited(MeshPicture picture, String key) {
        return picture.control()
                .open(rule(), key)
                .filter(alert -> alert.hasFiringAt()
                        || picture.wallUnixMillis() - alert.getPendingAt().getWallUnixMillis() >= DOUBT.toMillis())
                .isPresent();
    }

    /** A window's median is slow if half of the window was, so the first and the last together stand for one. */
    private long spanNanos(Found found, TreeMap<LinkId, Way> ways) {
        int windowMillis = found.ways().stream()
                .flatMap(link -> ways.get(link).slowest.stream())
                .mapToInt(LinkEvidence::windowMillis)
                .min()
                .orElse(0);
        return Duration.ofMillis((slowness.windows() - 1L) * windowMillis).toNanos();
    }

    /** Whether the last evaluation found a shared cause for the delay of this link, in either direction. */
    public boolean explains(LinkId link) {
        return covered.contains(link) || covered.contains(link.reversed());
    }

    private TreeMap<LinkId, Way> ways(MeshPicture picture, List<LinkEvidence> links) {
        TreeMap<LinkId, Way> ways = new TreeMap<>();
        for (LinkEvidence evidence : links) {
            LinkId link = evidence.link();
            boolean watched = picture.isCounted(link.from()) && picture.isCounted(link.to());
            if (!watched || !slowness.isKnown(evidence)) {
                continue;
            }
            Way there = ways.computeIfAbsent(link, unseen -> new Way());
            Way back = ways.computeIfAbsent(link.reversed(), unseen -> new Way());
            DelayRise rise = LinkRttDetector.riseOf(evidence);
            if (!slowness.isSlow(evidence) || explained.test(link)) {
                there.say(evidence, false);
                back.say(evidence, false);
            } else if (rise != DelayRise.UNKNOWN) {
                there.say(evidence, rise != DelayRise.REVERSE);
                back.say(evidence, rise != DelayRise.FORWARD);
            }
        }
        return ways;
    }

    private static TreeMap<LinkId, State> states(TreeMap<LinkId, Way> ways) {
        TreeMap<LinkId, State> states = new TreeMap<>();
        ways.forEach((link, way) -> states.put(link, way.state()));
        return states;
    }

    private Finding finding(MeshPicture picture, Found found, TreeMap<LinkId, Way> ways) {
        PathComponent component = found.component();
        List<LinkEvidence> slowest = found.ways().stream()
                .flatMap(link -> ways.get(link).slowest.stream())
                .toList();
        List<Evidence> evidence = slowest.stream()
                .limit(WITNESSES_MAX)
                .map(link -> SlowLink.said(picture, link))
                .toList();
        String summary = String.format(
                Locale.ROOT,
                "Latency %s is %.1f ms above normal on %d paths%s",
                component.words(picture),
                medianExcess(slowest) / 1e6,
                found.ways().size(),
                SlowLink.areQueued(slowest) ? ", and delay variation indicates congestion" : "");
        return new Finding(
                rule(),
                component.key(),
                component.name(picture),
                summary,
                SlowLink.labels(component.labels(picture), slowest),
                evidence);
    }

    private static double medianExcess(List<LinkEvidence> links) {
        long[] excesses =
                links.stream().mapToLong(SharedRttDetector::excess).sorted().toArray();
        return excesses.length == 0 ? 0 : excesses[excesses.length / 2];
    }

    /** No way is left to be slow where its nodes are gone: of those other rules tell. */
    @Override
    public Verdict judge(MeshPicture picture, String key) {
        Optional<Verdict> fate = PathComponent.fateOf(picture, key);
        if (fate.isPresent()) {
            return fate.get();
        }
        return SharedWays.isAnyThrough(picture, states(ways(picture, LinkScope.toJudge(picture, key))), key)
                ? Verdict.cleared("RTT is back to normal, or another alert covers it")
                : Verdict.blind();
    }
}
