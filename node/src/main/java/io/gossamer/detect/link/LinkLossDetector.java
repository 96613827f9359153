package io.gossamer.detect.link;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.link.LinkEvidence;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Loss of a pair over a threshold, with enough packets to say so. Each way stands for itself, by the probes of both ends ({@link
 * WayLosses}): the lower end of the {@link WilsonInterval} must be above the threshold, in several windows, and by more than chance
 * ({@link Significance}). Where it is not known which way packets were lost, each end's round trips are judged instead.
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
     */
    private record Lossy(Pair pair, WayLosses.Count forward, WayLosses.Count reverse, Ratio worst) {}

    private record Ratio(int lost, int sent, int windows) {
        double lower() {
            return WilsonInterval.of(lost, sent).low();
        }
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        TreeMap<Pair, WayLosses> pairs = new TreeMap<>();
        for (LinkEvidence evidence : picture.detailedLinks()) {
            if (evidence.pooled().lost() > 0 && isWatched(picture, evidence.link())) {
                pairs.computeIfAbsent(Pair.of(evidence.link()), pair -> ways(picture, pair));
            }
        }
        List<Detection> found = new ArrayList<>();
        for (Map.Entry<Pair, WayLosses> entry : pairs.entrySet()) {
            judged(picture, entry.getKey(), entry.getValue())
                    .ifPresent(lossy -> found.add(new Detection(finding(picture, lossy), true)));
        }
        return found;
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

    private Optional<Lossy> judged(MeshPicture picture, Pair pair, WayLosses ways) {
        WayLosses.Count forward = ways.all().getOrDefault(pair.forward(), new WayLosses.Count());
        WayLosses.Count reverse = ways.all().getOrDefault(pair.reverse(), new WayLosses.Count());
        Optional<Ratio> worst = Optional.empty();
        for (WayLosses.Count way : List.of(forward, reverse)) {
            worst = way.isLasting() ? worse(worst, new Ratio(way.lost(), way.sent(), way.windows())) : worst;
        }
        if (isProbedByOneEnd(picture, pair)
                && Integer.bitCount(forward.lossyWindows() | reverse.lossyWindows()) >= WayLosses.LOSSY_WINDOWS_MIN) {
            worst = worse(
                    worst,
                    new Ratio(forward.lost() + reverse.lost(), forward.sent() + reverse.sent(), forward.windows()));
        }
        for (LinkId link : List.of(pair.forward(), pair.reverse())) {
            Optional<LinkEvidence> evidence =
                    picture.evidence(link).filter(known -> isWatched(picture, link) && isUntold(known.pooled()));
            if (evidence.isPresent()) {
                LinkEvidence.Pooled pooled = evidence.get().pooled();
                worst = worse(worst, new Ratio(pooled.lost(), pooled.sent(), pooled.windows()));
            }
        }
        return worst.filter(ratio -> LossRecovery.nanos(picture, List.of(pair.forward())) == 0)
                .map(ratio -> new Lossy(pair, forward, reverse, ratio));
    }

    /** Such a pair has half the packets per direction, too few to show a loss of 5% in each, so both directions also count together. */
    private static boolean isProbedByOneEnd(MeshPicture picture, Pair pair) {
        return picture.membership().members().size() > FULL_MESH_MAX
                && (picture.evidence(pair.forward()).isEmpty()
                        || picture.evidence(pair.reverse()).isEmpty());
    }

    /** Those that lose enough for sure; of two, what loses more. */
    private Optional<Ratio> worse(Optional<Ratio> worst, Ratio other) {
        boolean isLossy = isEnough(other.sent(), other.windows())
                && other.lower() > lossRatio
                && Significance.isSignificant(other.lost(), other.sent());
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
        Direction direction = direction(lossy);
        String subject = pair.subject(picture, direction);
        List<Evidence> evidence = new ArrayList<>();
        for (LinkId link : List.of(pair.forward(), pair.reverse())) {
            WayLosses.Count way = link.equals(pair.forward()) ? lossy.forward() : lossy.reverse();
            if (way.lost() > 0) {
                evidence.add(new Evidence(
                        link.to(),
                        "%d of %d packets from %s lost".formatted(way.lost(), way.sent(), picture.nameOf(link.from())),
                        false));
            }
            picture.evidence(link)
                    .map(LinkEvidence::pooled)
                    .filter(pooled -> pooled.lost() > 0)
                    .ifPresent(pooled -> evidence.add(new Evidence(
                            link.from(),
                            "%d of %d probes to %s lost"
                                    .formatted(pooled.lost(), pooled.sent(), picture.nameOf(link.to())),
                            false)));
        }
        Ratio worst = lossy.worst();
        String summary = String.format(
                Locale.ROOT,
                "%s has %.1f %% packet loss (at least %.1f %% with 95 %% confidence, threshold %.1f %%)",
                subject,
                100.0 * worst.lost() / worst.sent(),
                100 * worst.lower(),
                100 * lossRatio);
        return new Finding(rule(), pair.key(), subject, summary, pair.labels(picture, direction), evidence);
    }

    private static Direction direction(Lossy lossy) {
        double forward = lossy.forward().lost();
        double reverse = lossy.reverse().lost();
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
        boolean lossy = judged(picture, pair, ways).isPresent();
        Verdict verdict = LinkFate.of(picture, pair, link -> !lossy && (isTold(ways, link) || isTold(picture, link)));
        return verdict instanceof Verdict.Cleared cleared && !cleared.forGood()
                ? Verdict.clearedFor(cleared.reason(), LossRecovery.nanos(picture, List.of(pair.forward())))
                : verdict;
    }

    private boolean isTold(WayLosses ways, LinkId link) {
        WayLosses.Count way = ways.all().getOrDefault(link, new WayLosses.Count());
        return isEnough(way.sent(), way.windows());
    }

    private boolean isTold(MeshPicture picture, LinkId link) {
        return picture.evidence(link)
                .map(LinkEvidence::pooled)
                .filter(pooled -> isEnough(pooled.sent(), pooled.windows()))
                .isPresent();
    }
}
