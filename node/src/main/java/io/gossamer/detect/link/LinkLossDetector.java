package io.gossamer.detect.link;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.link.LinkEvidence;
import io.gossamer.aggregate.link.LossOdds;
import io.gossamer.aggregate.link.WilsonInterval;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.Pair;
import io.gossamer.detect.Pair.Direction;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.model.Finding.Evidence;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.proto.AlertRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Loss of a pair over a threshold, with enough packets to say so. Each way stands for itself, by the probes of both ends ({@link
 * WayLosses}): the lower end of the {@link WilsonInterval} must be above the threshold, in several windows, and by more than chance
 * ({@link Significance}). Where it is not known which way packets were lost, each end's round trips are judged instead.
 *
 * <p>New loss need not fill the pool first. It is reported as soon as the packets since its onset, extra probes included, pass the
 * sequential test ({@link LossOdds}) and the {@link NeighbourPaths} are healthy.
 */
public final class LinkLossDetector implements Detector {
    /** Of the losses whose direction is known, this share one way names that way. */
    private static final double ONE_WAY_SHARE = 0.8;

    /** Of eight that are pooled: the others may have been no evidence. */
    private static final int WINDOWS_ENOUGH = 6;

    /** What six windows of two probes have. A loss must be significant besides, and in several windows. */
    private static final int SAMPLES_FLOOR = 12;

    /** The default of {@code probe.full_mesh_max}. */
    private static final int FULL_MESH_MAX = 64;

    /** Between this share and that of {@link #ONE_WAY_SHARE}, a few packets do not show whether one direction loses or both. */
    private static final double CLEARLY_ONE_WAY_SHARE = 0.9;

    /** More new lossy pairs than this in one evaluation have something in common, and wait for the pool. */
    private static final int NEW_PAIRS_MAX = 16;

    private final Confirmations confirmations = new Confirmations();
    private final double lossRatio;
    private final int samplesMin;

    /** @param samplesMin packets; where links are probed so seldom that there cannot be as many, what there is must do */
    public LinkLossDetector(double lossRatio, int samplesMin) {
        this.lossRatio = lossRatio;
        this.samplesMin = samplesMin;
    }

    @Override
    public String rule() {
        return Rules.LINK_LOSS;
    }

    /**
     * What is known of a pair's losses.
     *
     * @param worst of either way, or of either end's round trips, what loses most for sure
     * @param period that of the counts; empty if they are those of the whole pool
     */
    private record Lossy(Pair pair, Ratio forward, Ratio reverse, Ratio worst, Optional<LossTimeline.Period> period) {}

    /** A pair's loss since its onset, with the timeline and totals of the directions that lose most. */
    private record SinceOnset(
            Lossy lossy,
            LossTimeline.Period period,
            List<LinkId> paths,
            LossTimeline timeline,
            LossTimeline.Totals totals) {
        Lossy atLatestLevel() {
            LossTimeline.Period latest = timeline.atLatestLevel(period);
            Ratio level = Ratio.of(timeline.in(latest), latest);
            return new Lossy(lossy.pair(), lossy.forward(), lossy.reverse(), level, Optional.of(latest));
        }
    }

    private record Ratio(int lost, int sent, int windows) {
        static Ratio of(WayLosses.Count way) {
            return new Ratio(way.lost(), way.sent(), way.windows());
        }

        static Ratio of(LossTimeline.Totals totals, LossTimeline.Period period) {
            return new Ratio(totals.lost(), totals.sent(), period.windows());
        }

        double lower() {
            return WilsonInterval.of(lost, sent).low();
        }
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        confirmations.startEvaluation();
        TreeMap<Pair, WayLosses> pairs = new TreeMap<>();
        for (LinkEvidence evidence : picture.detailedLinks()) {
            if (evidence.pooled().lost() > 0 && isWatched(picture, evidence.link())) {
                pairs.computeIfAbsent(Pair.of(evidence.link()), pair -> ways(picture, pair));
            }
        }
        List<Detection> found = new ArrayList<>();
        NeighbourPaths neighbours = new NeighbourPaths(picture, link -> isWatched(picture, link));
        Set<String> firing = picture.control().open().values().stream()
                .filter(alert -> alert.getRule().equals(rule()) && alert.hasFiringAt())
                .map(AlertRecord::getKey)
                .collect(Collectors.toSet());
        int newPairs = 0;
        for (Map.Entry<Pair, WayLosses> entry : pairs.entrySet()) {
            Pair pair = entry.getKey();
            boolean fires = !firing.isEmpty() && firing.contains(pair.key());
            Optional<Lossy> pooled = judged(picture, pair, entry.getValue(), fires);
            if (pooled.isEmpty() && entry.getValue().lostProbes() < LossTimeline.LOSSY_SECONDS_MIN) {
                continue; // background loss, which thousands of pairs of a large mesh have
            }
            Optional<SinceOnset> recent = sinceOnset(picture, pair, entry.getValue());
            boolean clear = recent.filter(loss -> passesTest(picture, loss)).isPresent()
                    && (fires || (newPairs++ < NEW_PAIRS_MAX && isPlaced(recent.get(), neighbours)));
            if (clear) {
                found.add(new Detection(finding(picture, recent.get().atLatestLevel()), true)
                        .lasted(confirmations.lastedNanos(
                                pair.key(), recent.get().totals().spanNanos(), picture.nowNanos())));
            } else if (pooled.isPresent()) {
                double lower = Math.min(lossRatio, pooled.get().worst().lower());
                Lossy stated = recent.map(SinceOnset::atLatestLevel)
                        .filter(lossy -> lossy.worst().lower() >= lower)
                        .orElse(pooled.get());
                found.add(new Detection(finding(picture, stated), true));
            }
        }
        return found;
    }

    private static Optional<SinceOnset> sinceOnset(MeshPicture picture, Pair pair, WayLosses ways) {
        return LossTimeline.of(ways.all().values()).sinceOnset().map(period -> {
            Ratio there = Ratio.of(LossTimeline.of(way(ways, pair.forward())).in(period), period);
            Ratio back = Ratio.of(LossTimeline.of(way(ways, pair.reverse())).in(period), period);
            List<LinkId> paths = isProbedByOneEnd(picture, pair) && direction(there, back) == Direction.BOTH
                    ? List.of(pair.forward(), pair.reverse())
                    : List.of(there.lower() >= back.lower() ? pair.forward() : pair.reverse());
            LossTimeline timeline =
                    LossTimeline.of(paths.stream().map(path -> way(ways, path)).toList());
            LossTimeline.Totals worst = timeline.in(period);
            Lossy lossy = new Lossy(pair, there, back, Ratio.of(worst, period), Optional.of(period));
            return new SinceOnset(lossy, period, paths, timeline, worst);
        });
    }

    /** A lossy second counts as one loss however many packets it took, and the first one, which began the test, is left out. */
    private boolean passesTest(MeshPicture picture, SinceOnset loss) {
        LossTimeline.Totals totals = loss.totals();
        return totals.isLasting()
                && LossOdds.nats(totals.lossySeconds() - 1, totals.sent() - totals.lost()) >= LossOdds.ALERT_NATS
                && totals.sent() >= samplesMin
                && loss.lossy().worst().lower() > lossRatio
                && LossRecovery.nanos(picture, loss.paths()) == 0;
    }

    /** Whether the direction is clear, and the fault is the pair's own. */
    private static boolean isPlaced(SinceOnset loss, NeighbourPaths neighbours) {
        int forward = loss.lossy().forward().lost();
        int reverse = loss.lossy().reverse().lost();
        double share = (double) Math.max(forward, reverse) / (forward + reverse);
        Pair pair = loss.lossy().pair();
        List<LinkId> paths = share < ONE_WAY_SHARE ? List.of(pair.forward(), pair.reverse()) : loss.paths();
        double ratio = loss.lossy().worst().lower();
        return (share < ONE_WAY_SHARE || share >= CLEARLY_ONE_WAY_SHARE)
                && paths.stream().allMatch(path -> neighbours.areHealthy(path, loss.period(), ratio));
    }

    private static WayLosses.Count way(WayLosses ways, LinkId link) {
        return ways.all().getOrDefault(link, new WayLosses.Count());
    }

    private static WayLosses ways(MeshPicture picture, Pair pair) {
        WayLosses ways = new WayLosses();
        for (LinkId link : List.of(pair.forward(), pair.reverse())) {
            if (isWatched(picture, link)) {
                picture.evidence(link).ifPresent(ways::add);
            }
        }
        return ways;
    }

    private Optional<Lossy> judged(MeshPicture picture, Pair pair, WayLosses ways, boolean firing) {
        WayLosses.Count forward = way(ways, pair.forward());
        WayLosses.Count reverse = way(ways, pair.reverse());
        Optional<Ratio> worst = Optional.empty();
        for (WayLosses.Count way : List.of(forward, reverse)) {
            worst = way.isLasting() && (firing || !isRefuted(List.of(way)))
                    ? worse(worst, Ratio.of(way), firing)
                    : worst;
        }
        if (isProbedByOneEnd(picture, pair)
                && Integer.bitCount(forward.lossyWindows() | reverse.lossyWindows()) >= WayLosses.LOSSY_WINDOWS_MIN
                && (firing || !isRefuted(List.of(forward, reverse)))) {
            worst = worse(
                    worst,
                    new Ratio(forward.lost() + reverse.lost(), forward.sent() + reverse.sent(), forward.windows()),
                    firing);
        }
        for (LinkId link : List.of(pair.forward(), pair.reverse())) {
            Optional<LinkEvidence> evidence =
                    picture.evidence(link).filter(known -> isWatched(picture, link) && isUntold(known.pooled()));
            if (evidence.isPresent()) {
                LinkEvidence.Pooled pooled = evidence.get().pooled();
                worst = worse(worst, new Ratio(pooled.lost(), pooled.sent(), pooled.windows()), firing);
            }
        }
        return worst.filter(ratio -> LossRecovery.nanos(picture, List.of(pair.forward())) == 0)
                .map(ratio -> new Lossy(pair, Ratio.of(forward), Ratio.of(reverse), ratio, Optional.empty()));
    }

    /** Among thousands of healthy links some lose several regular probes by chance. Their extra probes then show that it was chance. */
    private boolean isRefuted(List<WayLosses.Count> ways) {
        return LossTimeline.of(ways).losesAtMost(lossRatio);
    }

    /** Such a pair has half the packets per direction, too few to show a loss of 5% in each, so both directions also count together. */
    private static boolean isProbedByOneEnd(MeshPicture picture, Pair pair) {
        return picture.membership().members().size() > FULL_MESH_MAX
                && (picture.evidence(pair.forward()).isEmpty()
                        || picture.evidence(pair.reverse()).isEmpty());
    }

    /** Those that lose enough for sure; of two, what loses more. A firing alert stays while the measured ratio is too high. */
    private Optional<Ratio> worse(Optional<Ratio> worst, Ratio other, boolean firing) {
        boolean isLossy = isEnough(other.sent(), other.windows())
                && (firing
                        ? other.lost() > lossRatio * other.sent()
                        : other.lower() > lossRatio && Significance.isSignificant(other.lost(), other.sent()));
        return isLossy && (worst.isEmpty() || other.lower() > worst.get().lower()) ? Optional.of(other) : worst;
    }

    private boolean isEnough(int sent, int windows) {
        return sent >= samplesMin || windows >= WINDOWS_ENOUGH && sent >= SAMPLES_FLOOR;
    }

    /** Of most of its losses nobody knows which way. */
    private static boolean isUntold(LinkEvidence.Pooled pooled) {
        return 2 * pooled.lostSomewhere() > pooled.lost()
                && Integer.bitCount(pooled.lossyWindows()) >= WayLosses.LOSSY_WINDOWS_MIN;
    }

    /** A link that is down, or to a node that is gone, has a better name than "loss". */
    private static boolean isWatched(MeshPicture picture, LinkId link) {
        return picture.isCounted(link.from())
                && picture.isCounted(link.to())
                && picture.stateOf(link) != LinkState.DOWN;
    }

    private Finding finding(MeshPicture picture, Lossy lossy) {
        Pair pair = lossy.pair();
        Direction direction = direction(lossy.forward(), lossy.reverse());
        String subject = pair.subject(picture, direction);
        List<Evidence> evidence = new ArrayList<>();
        for (LinkId link : List.of(pair.forward(), pair.reverse())) {
            Ratio way = link.equals(pair.forward()) ? lossy.forward() : lossy.reverse();
            if (way.lost() > 0) {
                evidence.add(new Evidence(
                        link.to(),
                        "%d of %d packets from %s to %s lost"
                                .formatted(
                                        way.lost(), way.sent(), picture.nameOf(link.from()), picture.nameOf(link.to())),
                        false));
            }
            picture.evidence(link)
                    .map(LinkEvidence::pooled)
                    .filter(pooled -> pooled.lost() > 0 && (way.lost() > 0 || direction == Direction.UNKNOWN))
                    .ifPresent(pooled -> evidence.add(new Evidence(
                            link.from(),
                            "%s got no reply to %d of %d probes to %s"
                                    .formatted(
                                            picture.nameOf(link.from()),
                                            pooled.lost(),
                                            pooled.sent(),
                                            picture.nameOf(link.to())),
                            false)));
        }
        Ratio worst = lossy.worst();
        String summary = String.format(
                Locale.ROOT,
                "%s has %.1f %% packet loss%s (at least %.1f %% with 95 %% confidence, threshold %.1f %%)",
                subject,
                100.0 * worst.lost() / worst.sent(),
                lossy.period().map(period -> " " + period.words()).orElse(""),
                100 * worst.lower(),
                100 * lossRatio);
        return new Finding(rule(), pair.key(), subject, summary, pair.labels(picture, direction), evidence);
    }

    private static Direction direction(Ratio there, Ratio back) {
        double forward = there.lost();
        double reverse = back.lost();
        double known = forward + reverse;
        if (known == 0) {
            return Direction.UNKNOWN;
        }
        if (forward >= ONE_WAY_SHARE * known) {
            return Direction.FORWARD;
        }
        return reverse >= ONE_WAY_SHARE * known ? Direction.REVERSE : Direction.BOTH;
    }

    /** It is over when as many packets say so as would have told of it; one end's are enough where it has them. */
    @Override
    public Verdict judge(MeshPicture picture, String key) {
        Pair pair = Pair.parse(key);
        WayLosses ways = ways(picture, pair);
        boolean lossy = judged(picture, pair, ways, false).isPresent();
        Verdict verdict = LinkFate.of(picture, pair, link -> !lossy && (isTold(ways, link) || isTold(picture, link)));
        return verdict instanceof Verdict.Cleared cleared && !cleared.forGood()
                ? Verdict.clearedFor(cleared.reason(), LossRecovery.nanos(picture, List.of(pair.forward())))
                : verdict;
    }

    private boolean isTold(WayLosses ways, LinkId link) {
        WayLosses.Count way = way(ways, link);
        return isEnough(way.sent(), way.windows());
    }

    private boolean isTold(MeshPicture picture, LinkId link) {
        return picture.evidence(link)
                .map(LinkEvidence::pooled)
                .filter(pooled -> isEnough(pooled.sent(), pooled.windows()))
                .isPresent();
    }
}
