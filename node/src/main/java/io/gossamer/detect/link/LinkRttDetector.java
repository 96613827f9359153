package io.gossamer.detect.link;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.link.LinkEvidence;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.Pair;
import io.gossamer.detect.Pair.Direction;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import io.gossamer.model.DelayRise;
import io.gossamer.model.Finding;
import io.gossamer.model.Finding.Evidence;
import io.gossamer.model.LinkId;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.SeriesReport;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** A link that takes longer than it used to ({@link SlowLink}), and which way, where its ends can tell ({@link DelayRise}). */
public final class LinkRttDetector implements Detector {
    private final SlowLink slowness;
    private final Predicate<LinkId> shared;
    private final ToLongFunction<LinkId> provenAloneNanos;

    /**
     * @param shared links with a shared cause, which may be thousands: in a large mesh they get no finding unless they have an alert
     * @param provenAloneNanos for how long a link is known to be delayed by a cause of its own, so that it need not wait for a shared one
     */
    public LinkRttDetector(
            double factor,
            long floorNanos,
            int windows,
            Predicate<LinkId> shared,
            ToLongFunction<LinkId> provenAloneNanos) {
        this.provenAloneNanos = provenAloneNanos;
        this.shared = shared;
        this.slowness = new SlowLink(factor, floorNanos, windows);
    }

    @Override
    public String rule() {
        return Rules.LINK_RTT;
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        TreeMap<Pair, List<LinkEvidence>> byPair = new TreeMap<>();
        Set<Pair> open = new HashSet<>();
        for (AlertRecord alert : picture.control().open().values()) {
            if (alert.getRule().equals(rule())) {
                open.add(Pair.parse(alert.getKey()));
            }
        }
        for (LinkEvidence evidence : picture.detailedLinks()) {
            boolean slow = slowness.isSlow(evidence)
                    && !(picture.isLarge() && shared.test(evidence.link()) && !open.contains(Pair.of(evidence.link())))
                    && picture.isCounted(evidence.link().from())
                    && picture.isCounted(evidence.link().to());
            if (slow) {
                byPair.computeIfAbsent(Pair.of(evidence.link()), unseen -> new ArrayList<>())
                        .add(evidence);
            }
        }
        List<Detection> found = new ArrayList<>();
        for (Map.Entry<Pair, List<LinkEvidence>> entry : byPair.entrySet()) {
            boolean certain = entry.getValue().stream()
                    .anyMatch(slow -> slowness.isBeyondJitter(slow, jitterNanos(picture, slow)));
            found.add(new Detection(finding(picture, entry.getKey(), entry.getValue()), certain)
                    .lasted(provenAloneNanos.applyAsLong(entry.getValue().get(0).link())));
        }
        return found;
    }

    /** 0 unless the measuring node reports that the jitter has risen. */
    private static double jitterNanos(MeshPicture picture, LinkEvidence evidence) {
        return 1e9
                * picture.analysis()
                        .links()
                        .getOrDefault(evidence.link(), SeriesReport.getDefaultInstance())
                        .getJitter()
                        .getNowSeconds();
    }

    private Finding finding(MeshPicture picture, Pair pair, List<LinkEvidence> slow) {
        List<Evidence> evidence =
                slow.stream().map(link -> SlowLink.said(picture, link)).toList();
        Direction direction = direction(pair, slow);
        String subject = pair.subject(picture, direction);
        LinkEvidence first = slow.get(0);
        String summary = String.format(
                Locale.ROOT,
                "%s has an RTT of %.2f ms, %.1f times its baseline, for %d windows%s",
                subject,
                first.recentRtt().nanos(0) / 1e6,
                (double) first.recentRtt().nanos(0) / first.baselineRttNanos().getAsLong(),
                slowness.windows(),
                SlowLink.areQueued(slow) ? ", and delay variation indicates congestion" : "");
        return new Finding(
                rule(), pair.key(), subject, summary, SlowLink.labels(pair.labels(picture, direction), slow), evidence);
    }

    /** What an end knows, unless the other knows otherwise. */
    private static Direction direction(Pair pair, List<LinkEvidence> slow) {
        DelayRise along = DelayRise.UNKNOWN;
        for (LinkEvidence each : slow) {
            DelayRise here = riseOf(each);
            DelayRise rise = each.link().equals(pair.forward()) ? here : here.reversed();
            if (along != DelayRise.UNKNOWN && rise != DelayRise.UNKNOWN && along != rise) {
                return Direction.UNKNOWN;
            }
            along = rise == DelayRise.UNKNOWN ? along : rise;
        }
        return switch (along) {
            case FORWARD -> Direction.FORWARD;
            case REVERSE -> Direction.REVERSE;
            case BOTH -> Direction.BOTH;
            case UNKNOWN -> Direction.UNKNOWN;
        };
    }

    /** Which way the delay rose, as its measuring node could tell in its newest window. */
    public static DelayRise riseOf(LinkEvidence evidence) {
        return evidence.latest().map(latest -> latest.traits().rise()).orElse(DelayRise.UNKNOWN);
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        return LinkFate.of(
                picture,
                Pair.parse(key),
                link -> picture.evidence(link).filter(slowness::isAsUsual).isPresent());
    }
}
