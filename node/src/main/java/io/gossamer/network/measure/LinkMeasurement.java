package io.gossamer.network.measure;

import io.gossamer.model.DelayRise;
import io.gossamer.model.LinkDetail;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.PathClass;
import io.gossamer.model.PathMtu;
import io.gossamer.model.PathTraits;
import io.gossamer.model.ProbeSample;
import io.gossamer.model.Quantiles;
import io.gossamer.network.measure.delay.InterarrivalJitter;
import io.gossamer.network.measure.delay.MedianBaseline;
import io.gossamer.network.measure.delay.OneWayDelays;
import io.gossamer.network.measure.delay.QueueSign;
import io.gossamer.network.measure.delay.ReceiveStamp;
import io.gossamer.network.measure.delay.RiseWay;
import io.gossamer.network.measure.delay.RoundTrip;
import io.gossamer.network.measure.delay.RttEstimator;
import io.gossamer.network.measure.loss.LossDirections;
import io.gossamer.network.measure.loss.LossRecorder;
import io.gossamer.network.measure.loss.LossRuns;
import io.gossamer.network.measure.loss.OutstandingProbes;
import io.gossamer.network.measure.loss.PacketOrder;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Everything this node knows first-hand of one directed link: which probes wait, what became of them, the open window, the
 * usual RTT and the state.
 */
public final class LinkMeasurement {
    /** Replies over fewer make no median worth judging. */
    private static final int MEDIAN_SAMPLES_MIN = 3;

    /** A reply that comes later than this was kept by somebody who slept: it is no delay of the way. */
    private static final long DELAY_NANOS_MAX = 60_000_000_000L;

    /**
     * What the operator set.
     *
     * @param timeoutNanosMin {@code probe.timeout}
     */
    public record Settings(LinkCondition.Limits limits, long timeoutNanosMin, long timeoutNanosMax) {}

    /**
     * A reply as it came in.
     *
     * @param receivedNanos T4, monotonic
     * @param stamp by whom that was taken
     * @param sendStamped the kernel said when the probe left
     * @param heldNanos the reflector's word for the time it held the probe, and what lay between T1 and its leaving
     * @param reflectorSequence its own count, negative where it keeps none
     */
    public record Arrival(
            int sequence,
            long receivedNanos,
            ReceiveStamp stamp,
            boolean sendStamped,
            long heldNanos,
            long reflectorSequence,
            Transit transit,
            PathSigns signs) {}

    private final LinkId link;
    private final Settings settings;
    private final Consumer<LinkCondition.Change> changes;
    private final LinkCondition condition;
    private final OutstandingProbes probes;
    private RttEstimator estimator = new RttEstimator();
    private MedianBaseline baseline = new MedianBaseline();

    /** The peer has a new address, and the change detection still has the old path's baseline. */
    private boolean pathChanged;

    private RiseWay riseWay = new RiseWay();
    private QueueSign queueSign = new QueueSign();
    private LossDirections directions = new LossDirections();
    private LinkWindow window = new LinkWindow();
    private final LossRuns lossRuns = new LossRuns();
    private final LossRecorder lossRecorder;
    private boolean lostSinceAsked;
    private OneWayDelays oneWay = new OneWayDelays();
    private InterarrivalJitter jitterThere = new InterarrivalJitter();
    private InterarrivalJitter jitterBack = new InterarrivalJitter();
    private PathTrack path = new PathTrack();
    private PacketOrder order = new PacketOrder();
    private Optional<ProbeSample.Replied> latest = Optional.empty();
    private Optional<PathMtu> mtu = Optional.empty();
    private List<PathClass> classes = List.of();
    private OptionalLong heardNanos = OptionalLong.empty();
    private Optional<LinkSummary> lastWindow = Optional.empty();
    private long expiryNotBeforeNanos;
    /** The shortest round trip of those that came late since a probe was sent. */
    private OptionalLong lateRttNanos = OptionalLong.empty();
    /** Made once, with its time beside it: it is handed over with each probe. */
    private final IntConsumer onLost = this::lost;

    private long lostNanos;

    public LinkMeasurement(
            LinkId link, Settings settings, int firstSequence, long nowNanos, Consumer<LinkCondition.Change> changes) {
        this.link = link;
        this.settings = settings;
        this.changes = changes;
        this.condition = new LinkCondition(settings.limits(), nowNanos);
        this.probes = new OutstandingProbes(firstSequence);
        this.expiryNotBeforeNanos = nowNanos;
        this.lossRecorder = new LossRecorder(nowNanos);
    }

    /** A probe goes out now; returns its sequence number. */
    public int send(long nowNanos) {
        learnLate();
        lostNanos = nowNanos;
        return probes.send(nowNanos, onLost);
    }

    /** When the probe really left, a little later than {@link #send} was told. */
    public void sentAt(int sequence, long sentNanos) {
        probes.sentAt(sequence, sentNanos);
    }

    /** Is such a probe waiting, or was it lately? */
    public boolean knows(int sequence) {
        return probes.contains(sequence);
    }

    /** Returns what the reply turned out to be, as a word for a counter. */
    public String receive(Arrival reply) {
        giveUpIfLate(reply);
        OutstandingProbes.Match match = probes.answer(reply.sequence());
        if (match == OutstandingProbes.Match.UNKNOWN) {
            return "unknown";
        }
        long nowNanos = reply.receivedNanos();
        heardNanos = OptionalLong.of(Math.max(nowNanos, heardNanos.orElse(nowNanos)));
        switch (match) {
            case FIRST -> answered(reply);
            case LATE -> late(reply);
            default -> {
                window.duplicate();
                condition.heard(nowNanos);
            }
        }
        return match.word();
    }

    /** A reply that the kernel saw come in too late is late, though it be read before its probe was called lost. */
    private void giveUpIfLate(Arrival reply) {
        if (reply.stamp() == ReceiveStamp.KERNEL
                && probes.isPending(reply.sequence())
                && reply.receivedNanos() - probes.sentNanos(reply.sequence()) >= timeoutNanos()) {
            probes.giveUp(reply.sequence());
            lost(reply.sequence(), reply.receivedNanos());
        }
    }

    private ProbeSample.Replied sample(Arrival reply) {
        long sentNanos = probes.sentNanos(reply.sequence());
        return new ProbeSample.Replied(
                reply.sequence(),
                sentNanos,
                RoundTrip.nanos(reply.stamp(), reply.receivedNanos() - sentNanos, reply.heldNanos()),
                reply.reflectorSequence(),
                reply.stamp() == ReceiveStamp.KERNEL,
                reply.sendStamped(),
                false);
    }

    /** Its probe stays lost (RFC 2681 §2.8.2), but how long it took is known: a link that became so slow shows it by nothing else. */
    private void late(Arrival reply) {
        condition.heard(reply.receivedNanos());
        ProbeSample.Replied sample = sample(reply);
        long rttNanos = sample.rttNanos().orElse(Long.MAX_VALUE);
        if (rttNanos > DELAY_NANOS_MAX) {
            window.late();
            return;
        }
        window.late(sample);
        lateRttNanos = OptionalLong.of(Math.min(rttNanos, lateRttNanos.orElse(rttNanos)));
    }

    /**
     * Once a probe: answers that an outage held back come all at once, and only the shortest of them says how long the way is. With all of
     * them each later outage would be waited for longer.
     */
    private void learnLate() {
        lateRttNanos.ifPresent(estimator::sample);
        lateRttNanos = OptionalLong.empty();
    }

    private void answered(Arrival reply) {
        long nowNanos = reply.receivedNanos();
        ProbeSample.Replied sample = sample(reply);
        boolean overtaken =
                latest.isPresent() && reply.sequence() - latest.get().sequence() < 0;
        path.saw(reply.signs());
        order.came(reply.sequence());
        if (reply.transit().known()) {
            jitterThere.transit(reply.transit().thereNanos());
            jitterBack.transit(reply.transit().backNanos());
            oneWay.add(nowNanos, reply.transit().thereNanos(), reply.transit().backNanos());
        }
        window.replied(sample, latest.filter(before -> before.sequence() + 1 == sample.sequence()));
        if (overtaken) {
            window.reordered();
        } else {
            latest = Optional.of(sample);
        }
        sample.rttNanos().ifPresent(estimator::sample);
        directions.answered(reply.sequence(), reply.reflectorSequence());
        condition.answered(nowNanos).ifPresent(changes);
    }

    /**
     * What became of probes that were sent besides, because one was lost: they are no part of any window.
     *
     * @param late their answers came after they were called lost
     */
    public void boosted(long nowNanos, int answered, int lost, int late) {
        if (answered > 0) {
            condition.boostAnswered(nowNanos);
        } else if (late > 0) {
            condition.heard(nowNanos);
        }
        if (lost > 0 && answered == 0) {
            condition.boostLost(nowNanos, lost).ifPresent(changes);
        }
    }

    /** An extra probe of a loss test was answered, after so many lost ones. They go into the window's detail, not its counts. */
    public void tested(long nowNanos, int lostForward, int lostReverse) {
        lossRecorder.extraAnswered(nowNanos, lostForward, lostReverse);
    }

    /** Whether a regular probe was lost since the last call. */
    public boolean takeLost() {
        boolean lost = lostSinceAsked;
        lostSinceAsked = false;
        return lost;
    }

    /** Whether the link is up or degraded. */
    public boolean isAnswering() {
        return condition.state() == LinkState.UP || condition.state() == LinkState.DEGRADED;
    }

    /** Is it worth asking more often? */
    public boolean isInDoubt() {
        return condition.isInDoubt();
    }

    /** How long a probe of this link is waited for, by now. */
    public long timeoutNanos() {
        return estimator.timeoutNanos(settings.timeoutNanosMin(), settings.timeoutNanosMax());
    }

    private void lost(int sequence) {
        lost(sequence, lostNanos);
    }

    private void lost(int sequence, long nowNanos) {
        window.lost();
        lossRuns.lost(sequence);
        lossRecorder.lost(sequence, nowNanos);
        lostSinceAsked = true;
        directions.lost();
        boolean overtaken = latest.isPresent() && sequence - latest.get().sequence() < 0;
        (overtaken ? condition.lostAndOvertaken(nowNanos) : condition.lost(nowNanos)).ifPresent(changes);
    }

    /** Calls overdue probes lost and lets the state notice silence and age. */
    public void tick(long nowNanos) {
        if (nowNanos - expiryNotBeforeNanos >= 0) {
            lostNanos = nowNanos;
            probes.expire(nowNanos, timeoutNanos(), onLost);
        }
        condition.tick(nowNanos).ifPresent(changes);
    }

    /**
     * This node's own loop was late by so much: replies may wait unread, so no probe is called lost before there was time to
     * read them.
     */
    public void stalled(long nowNanos, long latenessNanos) {
        expiryNotBeforeNanos = nowNanos + Math.min(latenessNanos, settings.timeoutNanosMin());
        condition.stalled(latenessNanos);
    }

    /** How large packets get to the peer, as of now. */
    public void mtu(Optional<PathMtu> found) {
        mtu = found;
    }

    /** What becomes of other classes than the probes' own on the way to the peer, as of now. */
    public void classes(List<PathClass> found) {
        classes = List.copyOf(found);
    }

    /** Judges the next window against the baseline of the change detection. Without such calls the link learns one by itself. */
    public void useBaseline(long nanos) {
        pathChanged &= !baseline.agreesWith(nanos);
        if (!pathChanged) {
            baseline.set(nanos);
        }
    }

    /** The peer is reached under another address: what was learnt of the old path does not hold for the new one. */
    public void forgetPath() {
        pathChanged = true;
        estimator = new RttEstimator();
        lateRttNanos = OptionalLong.empty();
        baseline = new MedianBaseline();
        riseWay = new RiseWay();
        queueSign = new QueueSign();
        mtu = Optional.empty();
        classes = List.of();
        directions = new LossDirections();
        path = new PathTrack();
        order = new PacketOrder();
        oneWay = new OneWayDelays();
        jitterThere = new InterarrivalJitter();
        jitterBack = new InterarrivalJitter();
        latest = Optional.empty();
    }

    public LinkSummary closeWindow(
            long epoch, LinkSummary.Window named, boolean selfImpaired, long nowNanos, long wallMillis) {
        Optional<Quantiles> rtt = window.rtt();
        OptionalLong usual = baseline.nanos();
        if (!selfImpaired && rtt.isPresent()) {
            judgeMedian(nowNanos, rtt.get().p50());
        }
        LinkDetail detail = detail();
        LinkSummary summary = new LinkSummary(
                link,
                epoch,
                named,
                window.counts(directions.takeWindow()),
                rtt,
                window.ipdv(),
                usual,
                condition.state(),
                sinceUnixMillis(nowNanos, wallMillis),
                selfImpaired,
                window.kernelStamps(),
                new PathTraits(
                        selfImpaired ? DelayRise.UNKNOWN : rise(nowNanos, rtt, usual, detail),
                        !selfImpaired && isQueued(rtt, usual),
                        mtu,
                        classes,
                        lossRecorder.takeWindow(nowNanos)),
                detail);
        window = new LinkWindow();
        oneWay = new OneWayDelays();
        lossRuns.startWindow();
        path.startWindow();
        lastWindow = Optional.of(summary);
        return summary;
    }

    private DelayRise rise(long nowNanos, Optional<Quantiles> rtt, OptionalLong usual, LinkDetail detail) {
        return rtt.isPresent() && usual.isPresent() && detail.oneWay().isPresent()
                ? riseWay.window(
                        nowNanos,
                        rtt.get().p50(),
                        rtt.get().min(),
                        usual.getAsLong(),
                        detail.oneWay().get())
                : DelayRise.UNKNOWN;
    }

    private boolean isQueued(Optional<Quantiles> rtt, OptionalLong usual) {
        Optional<Quantiles> ipdv = window.ipdv();
        return window.delays() >= MEDIAN_SAMPLES_MIN
                && ipdv.isPresent()
                && queueSign.window(rtt.get().p50(), usual, ipdv.get().p50());
    }

    private LinkDetail detail() {
        return new LinkDetail(
                lossRuns.longest(),
                new LinkDetail.Directed(jitterThere.nanos(), jitterBack.nanos()),
                oneWay.delays(),
                path.marks(),
                order.takeWindow(),
                window.rttHistogram(),
                window.sendStamps());
    }

    private void judgeMedian(long nowNanos, long medianNanos) {
        if (window.delays() < MEDIAN_SAMPLES_MIN) {
            return;
        }
        condition.medianRtt(nowNanos, medianNanos, baseline.nanos()).ifPresent(changes);
        if (condition.state() == LinkState.UP) {
            baseline.learn(medianNanos);
        } else if (condition.isDegradedByRttAlone()) {
            baseline.learnExcursion(medianNanos);
        }
    }

    /** By today's wall clock, so that a step moves the moment and not the age. */
    private long sinceUnixMillis(long nowNanos, long wallMillis) {
        return Math.max(0, wallMillis - (nowNanos - condition.sinceNanos()) / 1_000_000);
    }

    public OwnLink snapshot(long nowNanos, long wallMillis) {
        return new OwnLink(
                link,
                condition.state(),
                condition.sinceNanos(),
                sinceUnixMillis(nowNanos, wallMillis),
                condition.reason(),
                lastWindow,
                new OwnLink.Running(
                        window.counts(directions.peekWindow()),
                        window.rtt(),
                        window.kernelStamps(),
                        condition.recentProbes(),
                        condition.recentLost(),
                        heardNanos,
                        condition.settledNanos(),
                        estimator.smoothedNanos(),
                        baseline.nanos()));
    }
}
