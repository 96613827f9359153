package io.gossamer.network.probe;

import io.gossamer.config.GossamerConfig;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.model.PathClass;
import io.gossamer.model.PathMtu;
import io.gossamer.model.Tally;
import io.gossamer.network.measure.LinkCondition;
import io.gossamer.network.measure.LinkMeasurement;
import io.gossamer.network.measure.OwnLink;
import io.gossamer.network.measure.SelfJudge;
import io.gossamer.network.measure.Transit;
import io.gossamer.network.measure.WindowSchedule;
import io.gossamer.network.measure.delay.ReceiveStamp;
import io.gossamer.network.probe.loop.ProbeLoop;
import io.gossamer.network.probe.loop.ProbeWire;
import io.gossamer.network.probe.pace.BoostProbes;
import io.gossamer.network.probe.pace.ProbeBudget;
import io.gossamer.network.probe.packet.ProbePackets;
import io.gossamer.network.probe.packet.StampReply;
import io.gossamer.network.probe.reflector.SessionIds;
import io.gossamer.time.Clock;
import io.gossamer.wire.stamp.NtpTime;
import io.gossamer.wire.stamp.StampPacket;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Probes a set of targets, each at its own jittered phase, and measures the links to them. One thread calls it: its owner
 * calls {@link #tick} often and {@link #receive} for each reply; it has no timer and no socket of its own.
 */
public final class Prober {
    /** Replies come in before this much lateness is taken for a sleep of the whole process. */
    static final long STALL_NANOS = 100_000_000L;

    private static final long TIMEOUT_NANOS_MAX = 10_000_000_000L;
    private static final double JITTER = 0.25;

    private final NodeId node;
    private final long epoch;
    private final LinkMeasurement.Settings settings;
    private long periodNanos;
    private final long slotNanos;
    private final Clock clock;
    private final RandomGenerator random;
    private final ProbeWire wire;
    private final LinkMeterListener listener;
    private final Tally tally;
    private final BoostProbes boosts;
    private final BoostProbes.Listener boostListener = new BoostListener();

    private final Map<NodeId, ProbedLink> links = new TreeMap<>();
    private final Map<Integer, List<ProbedLink>> bySession = new HashMap<>();
    private final WindowSchedule windows;
    private final SelfJudge self;
    private final LongSupplier collectionMillis;
    private long collectedMillis;
    private volatile Map<NodeId, Long> baselines = Map.of();
    private SelfJudge.Health health = SelfJudge.Health.WELL;
    private boolean changed;
    private volatile BiConsumer<List<LinkSummary>, Map<NodeId, List<FlowSamples.Sample>>> sampleListener =
            (window, samples) -> {};

    /** A link, its target's present address, and when it is probed next. */
    private static final class ProbedLink {
        final LinkMeasurement measurement;
        final int sessionId;
        final FlowLosses flows = new FlowLosses();
        final FlowSamples samples = new FlowSamples();
        InetSocketAddress address;
        long phaseNanos;
        long dueNanos;

        ProbedLink(LinkMeasurement measurement, int sessionId, InetSocketAddress address) {
            this.measurement = measurement;
            this.sessionId = sessionId;
            this.address = address;
        }
    }

    /** Hands the results of extra probes to their links. */
    private final class BoostListener implements BoostProbes.Listener {
        @Override
        public boolean onBoosted(NodeId peer, int answered, int lost, int late) {
            LinkMeasurement measurement = links.get(peer).measurement;
            measurement.boosted(clock.monotonicNanos(), answered, lost, late);
            return measurement.isInDoubt();
        }

        @Override
        public void onSettled(NodeId peer, BoostProbes.Settled settled) {
            ProbedLink link = links.get(peer);
            link.measurement.tested(
                    clock.monotonicNanos(),
                    settled.lostForward(),
                    settled.lost().size() - settled.lostForward());
            link.samples.extra(settled);
        }
    }

    /** @param collectionMillis how long garbage was collected in all since the process began */
    public Prober(
            NodeId self,
            long epoch,
            GossamerConfig.Probe config,
            Clock clock,
            RandomGenerator random,
            ProbeWire wire,
            LongSupplier collectionMillis,
            LinkMeterListener listener,
            Tally tally) {
        this.node = self;
        this.self = new SelfJudge(config.timeout().toNanos(), clock.monotonicNanos());
        this.collectionMillis = collectionMillis;
        this.collectedMillis = collectionMillis.getAsLong();
        this.epoch = epoch;
        this.clock = clock;
        this.random = random;
        this.wire = wire;
        this.listener = listener;
        this.tally = tally;
        this.periodNanos = config.period().toNanos();
        this.slotNanos = Math.min(ProbeLoop.SLOT_NANOS, periodNanos / 2);
        // a reflector may look only once a slot: its waiting is none of the network's
        long timeoutNanos = config.timeout().toNanos() + ProbeLoop.SLOT_NANOS;
        this.settings = new LinkMeasurement.Settings(
                new LinkCondition.Limits(config.degradedLossRatio(), periodNanos),
                timeoutNanos,
                Math.max(TIMEOUT_NANOS_MAX, timeoutNanos));
        this.boosts = new BoostProbes(
                (to, session, number) -> wire.send(to, session, number, ProbePackets.Question.MARKS),
                random,
                clock.monotonicNanos(),
                tally);
        this.windows = new WindowSchedule((int) config.window().toMillis(), clock.monotonicNanos(), clock.wallMillis());
    }

    /** New targets start within one period; known ones keep what was measured; the others are forgotten. */
    public void setTargets(Map<NodeId, InetSocketAddress> targets) {
        changed |= links.keySet().removeIf(node -> !targets.containsKey(node));
        targets.forEach((node, address) -> {
            ProbedLink known = links.get(node);
            if (known == null) {
                links.put(node, newLink(node, address));
            } else if (!known.address.equals(address)) {
                known.address = address;
                known.measurement.forgetPath();
            }
        });
        bySession.clear();
        links.values()
                .forEach(link -> bySession
                        .computeIfAbsent(link.sessionId, unseen -> new ArrayList<>(1))
                        .add(link));
        boosts.setTargets(clock.monotonicNanos(), targets);
        changed = true;
    }

    /** Of all whom it probes. */
    Collection<InetSocketAddress> addresses() {
        return links.values().stream().map(link -> link.address).toList();
    }

    /** From each link's next probe on. */
    void pace(ProbeBudget budget) {
        periodNanos = budget.periodNanos();
        boosts.allow(budget);
    }

    private ProbedLink newLink(NodeId node, InetSocketAddress address) {
        LinkId id = new LinkId(this.node, node);
        long nowNanos = clock.monotonicNanos();
        // a random start, so that a stranger who cannot see the probes cannot forge their replies
        LinkMeasurement measurement = new LinkMeasurement(id, settings, random.nextInt(), nowNanos, change -> {
            changed = true;
            listener.onStateChange(id, change.from(), change.to(), change.reason());
        });
        ProbedLink link = new ProbedLink(measurement, SessionIds.of(this.node, node), address);
        link.phaseNanos = nowNanos + random.nextLong(periodNanos);
        link.dueNanos = link.phaseNanos;
        return link;
    }

    /** @param latenessNanos how much later than asked for this tick comes */
    public void tick(long latenessNanos) {
        long nowNanos = clock.monotonicNanos();
        long collectedBefore = collectedMillis;
        collectedMillis = collectionMillis.getAsLong();
        self.tick(nowNanos, latenessNanos, (collectedMillis - collectedBefore) * 1_000_000);
        if (latenessNanos >= STALL_NANOS) {
            boosts.forget();
        }
        for (Map.Entry<NodeId, ProbedLink> each : links.entrySet()) {
            ProbedLink link = each.getValue();
            if (latenessNanos >= STALL_NANOS) {
                link.measurement.stalled(nowNanos, latenessNanos);
            }
            link.measurement.tick(nowNanos);
            // who is late itself has no doubts about others, and what is asked so often anyway needs no more
            boolean mayBoost = !health.isImpaired() && periodNanos > BoostProbes.EACH_NANOS;
            boolean lost = link.measurement.takeLost();
            if (!link.measurement.isAnswering()) {
                if (boosts.isAwake()) {
                    boosts.end(each.getKey());
                }
            } else if (mayBoost && lost) {
                boosts.lost(each.getKey(), nowNanos, link.measurement.timeoutNanos());
            }
            if (mayBoost && link.measurement.isInDoubt()) {
                boosts.want(each.getKey(), nowNanos, link.measurement.timeoutNanos());
            }
            if (nowNanos - link.dueNanos >= 0) {
                send(link, nowNanos);
            }
        }
        boosts.tick(nowNanos, periodNanos, boostListener);
        wire.flush();
        if (windows.isDue(nowNanos)) {
            closeWindow(nowNanos);
        }
    }

    private void send(ProbedLink link, long nowNanos) {
        int sequence = link.measurement.send(clock.monotonicNanos());
        link.flows.sent(sequence, nowNanos);
        link.measurement.sentAt(
                sequence, wire.send(link.address, link.sessionId, sequence, ProbePackets.Question.MARKS));
        link.phaseNanos += periodNanos;
        long skipped = 0;
        if (nowNanos - link.phaseNanos >= 0) {
            skipped = 1 + (nowNanos - link.phaseNanos) / periodNanos;
            tally.add("skipped", "", skipped);
            link.phaseNanos = nowNanos + periodNanos; // slept: what was missed is not made up for in a burst
        }
        self.sent(skipped);
        link.dueNanos = link.phaseNanos + (long) (periodNanos * JITTER * (2 * random.nextDouble() - 1));
    }

    /** Any thread. */
    public void useBaselines(Map<NodeId, Long> nanosByPeer) {
        baselines = nanosByPeer;
    }

    private void closeWindow(long nowNanos) {
        SelfJudge.Health before = health;
        health = self.closeWindow(nowNanos);
        if (health.isImpaired()) {
            tally.count("windows_impaired");
            boosts.forget();
        }
        if (health.isImpaired() != before.isImpaired()) {
            listener.onHealthChange(health);
        }
        long wallMillis = clock.wallMillis();
        LinkSummary.Window named = windows.close(nowNanos, wallMillis);
        List<LinkSummary> summaries = new ArrayList<>(links.size());
        baselines.forEach((peer, nanos) ->
                Optional.ofNullable(links.get(peer)).ifPresent(link -> link.measurement.useBaseline(nanos)));
        for (ProbedLink link : links.values()) {
            summaries.add(link.measurement.closeWindow(epoch, named, health.isImpaired(), nowNanos, wallMillis));
        }
        changed = true;
        listener.onWindow(summaries);
        Map<NodeId, List<FlowSamples.Sample>> samples = new HashMap<>();
        links.forEach((peer, link) -> samples.put(peer, link.samples.take()));
        sampleListener.accept(summaries, samples);
    }

    public void onSamples(BiConsumer<List<LinkSummary>, Map<NodeId, List<FlowSamples.Sample>>> receiver) {
        sampleListener = receiver;
    }

    /** How large packets get to a target, as of now. */
    void mtu(NodeId target, PathMtu found) {
        ProbedLink link = links.get(target);
        if (link != null) {
            link.measurement.mtu(Optional.of(found));
        }
    }

    /** What becomes of other classes on the way to a target, as of now. */
    void classes(NodeId target, List<PathClass> found) {
        ProbedLink link = links.get(target);
        if (link != null) {
            link.measurement.classes(found);
        }
    }

    /** @param receivedNanos T4, monotonic, and {@code stamp} by whom it was taken; {@code wallOffsetNanos} makes wall-clock time of it */
    public void receive(StampReply answer, long receivedNanos, ReceiveStamp stamp, long wallOffsetNanos) {
        StampPacket.Reply reply = answer.packet();
        int sequence = reply.echo().sequence();
        if (boosts.receive(reply.sessionId(), sequence, reply.sequence())) {
            return;
        }
        // a stateless reflector copies the sender's number; with a random start a count of its own is never equal
        long reflectorSequence = reply.sequence() == sequence ? -1 : Integer.toUnsignedLong(reply.sequence());
        for (ProbedLink link : bySession.getOrDefault(reply.sessionId(), List.of())) {
            if (link.measurement.knows(sequence)) {
                link.flows.answered(sequence);
                Transit transit = transit(answer, stamp, receivedNanos + wallOffsetNanos);
                link.samples.answered(sequence, reflectorSequence, transit);
                String match = link.measurement.receive(new LinkMeasurement.Arrival(
                        sequence,
                        receivedNanos,
                        stamp,
                        answer.lateNanos().isPresent(),
                        answer.heldNanos(),
                        reflectorSequence,
                        transit,
                        answer.signs()));
                tally.count("replies", match);
                return;
            }
        }
        tally.count("replies", "unknown");
    }

    /** T1 comes back as it was sent, so that nothing need be kept for it. A reflector that counts time otherwise than NTP has none. */
    private static Transit transit(StampReply answer, ReceiveStamp stamp, long t4UnixNanos) {
        StampPacket.Reply reply = answer.packet();
        if (stamp != ReceiveStamp.KERNEL || reply.error().ptp()) {
            return Transit.UNKNOWN;
        }
        return new Transit(
                true,
                NtpTime.differenceNanos(reply.receiveTimestamp(), reply.echo().timestamp())
                        - answer.lateNanos().orElse(0),
                NtpTime.differenceNanos(NtpTime.ofUnixNanos(t4UnixNanos), reply.timestamp()));
    }

    /** Has anything changed that a reader may wait for? Asking clears it. */
    boolean takeChanged() {
        boolean was = changed;
        changed = false;
        return was;
    }

    List<OwnLink> snapshot() {
        long nowNanos = clock.monotonicNanos();
        long wallMillis = clock.wallMillis();
        List<OwnLink> snapshot = new ArrayList<>(links.size());
        for (ProbedLink link : links.values()) {
            snapshot.add(link.measurement.snapshot(nowNanos, wallMillis));
        }
        return List.copyOf(snapshot);
    }

    /** Which of a link's flows lose lately. */
    LosingFlows losingFlows(NodeId to) {
        ProbedLink link = links.get(to);
        return link == null ? LosingFlows.NONE : link.flows.picture(clock.monotonicNanos(), settings.timeoutNanosMin());
    }

    /** When to tick next, after the tick that was asked for at {@code askedNanos} and came at {@code nowNanos}. */
    public long nextTickNanos(long askedNanos, long nowNanos) {
        long slot = boosts.isAwake() ? Math.min(ProbeLoop.SHORT_SLOT_NANOS, slotNanos) : slotNanos;
        // a late one is not made up for by a volley
        return Math.max(askedNanos + slot, nowNanos + slot / 2);
    }

    /** The kernel had no room for so many replies. */
    void dropped(long replies) {
        self.dropped(replies);
    }

    /** Of the last window. */
    void setStarvation(Supplier<Optional<String>> source) {
        self.setStarvation(source);
    }

    SelfJudge.Health health() {
        return health;
    }

    long lagP99Nanos() {
        return self.lagP99Nanos(clock.monotonicNanos());
    }

    long windowNamesAheadMillis() {
        return windows.aheadMillis();
    }
}
