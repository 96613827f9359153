package io.gossamer.swim;

import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.wire.gossip.Gossip;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Probes this node's subjects, each once a period at a phase of its own, and judges.
 *
 * <pre>
 *  0        125      250      375      500 ms              625      750      875      1 s
 *  ping     ping     ping     ping     ping + 3 indirect   ping     ping     ping     judged; the next probe begins
 *           '--- only while nothing came back --------------------------------------'
 * </pre>
 *
 * <p>Guard G3, the burst before suspicion: one lost packet in five would otherwise make every third probe fail, and a mesh
 * under loss would drown in accusations and refutations.
 *
 * <p>Whom this node has accused and all take for gone is called once a period: so it hears what is said of it when it is back, and that
 * it is silent is no news. Calls and helpers as before would keep most of a mesh awake until it is given up.
 */
final class Prober {
    private static final int STEP_INDIRECT = 4;

    /** Eight calls and three by way of others: at 30 % loss one probe in five hundred still fails, with five one in sixty. */
    private static final int STEP_LAST = 7;

    /** A row comes every ten seconds, in a large mesh by way of comparisons. */
    private static final long SIGNS_NANOS = 30_000_000_000L;

    private static final int PROOF_NEEDED_MAX = 64;

    /** Probes, each with other helpers than the one before. */
    private static final int SPARED_MAX = 2;

    private final SwimState state;
    private final Membership membership;
    private final Disseminator disseminator;
    private final Detours detours;
    private final Map<NodeId, Probe> bySubject = new HashMap<>();
    private int chains;
    private int knownRing;
    /** This tick, of every second one: see {@link #callHeard}. */
    private boolean rests;

    private static final class Probe {
        private final int chain;
        private Patience patience;
        private int number;
        private long incarnation;
        private boolean begun;
        private boolean answered;
        private boolean isSingle;
        private int step;
        private long indirectAtNanos;
        private int nacks;
        private List<NodeId> helpers = List.of();
        /** Who brought the answer to the last probe, when it did not come by itself. */
        private Optional<NodeId> detour = Optional.empty();

        private final Set<NodeId> tried = new LinkedHashSet<>();
        private int spared;
        /** Since when no call of this node's own was answered and others' were. */
        private long detourSinceNanos;
        /** What the subject signed last, and since when that has been known. */
        private long signed;

        private long signedNanos;

        Probe(int chain, boolean isNew) {
            this.chain = chain;
            this.patience = new Patience(isNew);
        }
    }

    Prober(SwimState state, Membership membership, Disseminator disseminator) {
        this.state = state;
        this.membership = membership;
        this.disseminator = disseminator;
        this.detours = new Detours(state, disseminator);
    }

    /** Follows the ring. A new subject's first probe comes at a random phase, so that a joiner is not met by a volley. */
    void followRing() {
        if (knownRing == state.table.ring().version()) {
            return;
        }
        knownRing = state.table.ring().version();
        Map<NodeId, Probe> kept = new HashMap<>();
        if (state.own.isRunning()) {
            for (MemberEntry subject :
                    state.table.ring().subjectsOf(state.entry(state.self).orElseThrow())) {
                Probe probe = bySubject.get(subject.id());
                if (probe == null) {
                    probe = new Probe(++chains, state.nowNanos - subject.stateSinceNanos < Patience.NEW_NANOS);
                    state.effects.schedule(
                            state.random.nextLong(state.config.probePeriodNanos()),
                            new SwimTimer.ProbeDue(subject.id(), probe.chain));
                }
                kept.put(subject.id(), probe);
            }
        }
        bySubject.clear();
        bySubject.putAll(kept);
    }

    void onProbeDue(SwimTimer.ProbeDue due) {
        Probe probe = bySubject.get(due.subject());
        Optional<MemberEntry> subject = state.entry(due.subject());
        if (probe == null || probe.chain != due.chain() || subject.isEmpty()) {
            return;
        }
        boolean isOver = probe.begun && !probe.answered;
        long early = isOver && !probe.isSingle ? earlyNanos(probe) : 0;
        if (early > 0) {
            state.effects.schedule(early, due);
            return;
        }
        try {
            if (isOver) {
                judge(probe, subject.get());
            }
            begin(probe, subject.get());
        } finally { // whatever that throws, there is a next one
            state.effects.schedule(state.health.scaled(state.config.probePeriodNanos()), due);
        }
    }

    /** A slow loop may have sent the last calls late: they get their time. */
    private long earlyNanos(Probe probe) {
        if (probe.step < lastStep()) {
            return stepNanos();
        }
        return probe.indirectAtNanos + state.config.probePeriodNanos() * 4 / 10 + stepNanos() / 2 - state.nowNanos;
    }

    private long stepNanos() {
        return state.health.scaled(state.config.burstStepNanos());
    }

    private void begin(Probe probe, MemberEntry subject) {
        if (probe.begun && subject.incarnation() >>> 32 != probe.incarnation >>> 32) {
            // It started anew: how it answered before says nothing.
            probe.patience = new Patience(true);
        }
        long signed = subject.incarnation() + state.links.order(subject.id());
        if (signed != probe.signed) {
            probe.signed = signed;
            probe.signedNanos = state.nowNanos;
        }
        probe.number = state.random.nextInt();
        probe.incarnation = subject.incarnation();
        probe.begun = true;
        probe.answered = false;
        probe.step = 0;
        probe.nacks = 0;
        probe.helpers = List.of();
        probe.isSingle = subject.state == MemberState.UNREACHABLE && subject.isAccusedBy(state.self);
        ping(probe, subject);
    }

    private void ping(Probe probe, MemberEntry subject) {
        // First the next one: were this one to throw, the subject would be waited for, and never called again.
        if (probe.step < lastStep() && !probe.isSingle) {
            int next = state.config.has(Guard.BURST) ? Math.max(probe.step + 1, secondStep()) : STEP_INDIRECT;
            state.effects.schedule(
                    (next - probe.step) * stepNanos(), new SwimTimer.ProbeStep(subject.id(), probe.number, next));
        }
        disseminator.send(subject, Gossip.Kind.PING, probe.number, Optional.empty());
    }

    /** Of the second call: who is called, and who calls, may look after so many slots only. */
    private int secondStep() {
        return state.isSmall() ? Pace.CALM.slots() : Pace.STEADY.slots();
    }

    /** Without the burst: one call, and at half the period another one and the indirect ones, as in SWIM. */
    private int lastStep() {
        return state.config.has(Guard.BURST) ? STEP_LAST : STEP_INDIRECT;
    }

    void onProbeStep(SwimTimer.ProbeStep due) {
        Probe probe = bySubject.get(due.subject());
        Optional<MemberEntry> subject = state.entry(due.subject());
        if (probe == null || probe.number != due.number() || probe.answered || subject.isEmpty()) {
            return;
        }
        probe.step = due.step();
        state.tally.count("probes_repeated");
        if (probe.step == STEP_INDIRECT) {
            probe.indirectAtNanos = state.nowNanos;
        }
        try {
            if (probe.step == STEP_INDIRECT) {
                askOthers(probe, subject.get());
            }
        } finally {
            ping(probe, subject.get());
        }
    }

    private void askOthers(Probe probe, MemberEntry subject) {
        List<NodeId> helpers = new ArrayList<>();
        Optional<NodeId> last = probe.detour.filter(helper -> isAliveSince(probe));
        for (MemberEntry helper : detours.to(subject, last, probe.tried, state.config.indirectProbes())) {
            helpers.add(helper.id());
            disseminator.send(helper, Gossip.Kind.PING_REQ, probe.number, Optional.of(subject.id()));
        }
        probe.helpers = helpers;
    }

    /**
     * That a helper gets through is its word alone. Only while the subject goes on signing news of itself is the same one asked again;
     * else one that always says so would keep this node from ever missing a dead subject. In a large mesh it is asked by one or two of ten
     * observers at most, and rows come late.
     */
    private boolean isAliveSince(Probe probe) {
        return state.table.counted() > PROOF_NEEDED_MAX
                || probe.signedNanos - probe.detourSinceNanos > 0 && state.nowNanos - probe.signedNanos <= SIGNS_NANOS;
    }

    private void judge(Probe probe, MemberEntry subject) {
        if (state.gate.isClosed(state.nowNanos)) {
            state.tally.count("accusations_withheld", "isolated");
            return;
        }
        if (state.isQuiet()) {
            state.tally.count("accusations_withheld", "quiet");
            return;
        }
        if (state.echoes.areFew()) {
            state.tally.count("accusations_withheld", "no_echoes");
            return;
        }
        if (probe.incarnation != subject.incarnation()) {
            // It has spoken up since it was asked: that it did not answer before says nothing of it now.
            state.tally.count("accusations_withheld", "refuted_meanwhile");
            return;
        }
        if (probe.spared < SPARED_MAX && isAnyBehindADetour(probe) && state.config.has(Guard.DETOURS)) {
            probe.spared++;
            state.tally.count("accusations_withheld", "detours");
            return;
        }
        if (probe.patience.grants() && state.config.has(Guard.PATIENCE)) {
            state.tally.count("accusations_withheld", "patience");
            return; // nor does it say anything of this node
        }
        if (subject.state != MemberState.UNREACHABLE) {
            state.tally.add("nacks", "came", probe.nacks);
            state.tally.add("nacks", "missed", probe.helpers.size() - probe.nacks);
            state.health.onProbeFailed(probe.helpers.size(), probe.nacks);
        }
        membership.accuse(subject);
    }

    /**
     * Guard: somebody else answers by way of others alone, so a way is cut, and this one may only need other helpers. Else each node of two
     * sites that do not reach each other accuses somebody in the same second, and no answer gets through that flood in time.
     */
    private boolean isAnyBehindADetour(Probe silent) {
        return bySubject.values().stream().anyMatch(probe -> probe != silent && probe.detour.isPresent());
    }

    /** False: this node has not asked it that. */
    boolean onAck(MemberEntry from, int number) {
        Probe probe = bySubject.get(from.id());
        boolean isAsked = probe != null && probe.begun && probe.number == number;
        if (isAsked) {
            probe.detour = Optional.empty();
            answered(probe, from);
        }
        return isAsked;
    }

    void onIndirectAck(NodeId helper, Gossip gossip) {
        Optional<MemberEntry> subject = gossip.subject().flatMap(state::entry);
        Probe probe = subject.map(entry -> bySubject.get(entry.id())).orElse(null);
        if (probe != null && probe.number == gossip.number() && probe.helpers.contains(helper)) {
            probe.detourSinceNanos = probe.detour.isPresent() ? probe.detourSinceNanos : state.nowNanos;
            probe.detour = Optional.of(helper);
            answered(probe, subject.get());
        }
    }

    private void answered(Probe probe, MemberEntry subject) {
        if (!probe.answered) {
            probe.answered = true;
            probe.tried.clear();
            probe.spared = 0;
            // of a mesh that reads its sockets in slots, the second call finds who is in time
            probe.patience.onAnswered(probe.step <= secondStep());
            state.health.onProbeAnswered();
            subject.file().ifPresent(file -> file.accusationsRefuted = 0);
        }
    }

    void onNack(NodeId helper, Gossip gossip) {
        Probe probe = gossip.subject().map(bySubject::get).orElse(null);
        if (probe != null && probe.number == gossip.number() && probe.helpers.contains(helper)) {
            probe.nacks = Math.min(probe.helpers.size(), probe.nacks + 1);
        }
    }

    /** The loop was late: an answer may lie unread behind this very event. */
    void voidInFlight() {
        bySubject.values().forEach(probe -> probe.answered = true);
    }

    /** A call was repeated and nothing has come back yet. */
    boolean isRepeating() {
        return isRepeating(1);
    }

    private boolean isRepeating(int step) {
        for (Probe probe : bySubject.values()) {
            if (probe.begun && !probe.answered && probe.step >= step) {
                return true;
            }
        }
        return false;
    }

    /** One member at random: news reaches also whom the rings leave far away, and diverging views meet. */
    void probeAtRandom() {
        for (MemberEntry entry : disseminator.randomCounted(1, Optional.empty())) {
            if (!bySubject.containsKey(entry.id())) {
                disseminator.send(entry, Gossip.Kind.PING, state.random.nextInt(), Optional.empty());
            }
        }
    }

    /**
     * While somebody is suspect here or about to be: see {@link Echoes}. Half as often while one or two are so by one member's word:
     * that alone ends nothing, and a liar's may last for ever.
     */
    void callHeard() {
        rests = !rests;
        if (state.echoes.areFew()
                || isRepeating(STEP_INDIRECT)
                || state.table.hasSuspects() && (!rests || state.table.isMuchSuspected())) {
            Optional<MemberEntry> heard = state.echoes.takeHeard().flatMap(state::entry);
            if (heard.isPresent()) {
                int number = state.random.nextInt();
                state.echoes.called(number);
                disseminator.send(heard.get(), Gossip.Kind.PING, number, Optional.empty());
            }
        }
    }

    /**
     * "Is it me?" While somebody is suspect and it is quiet here, somebody else is called, so that in a small mesh the
     * isolation gate does not take the suspect's silence for this node's own deafness; nor in the smaller part of a large
     * one, where hardly anybody is left to be heard. By chance all may call a healthy node at about the same phase: then its own
     * calls show that it hears.
     */
    void listen(long quietNanos) {
        if (!state.config.has(Guard.LISTENING)) {
            return;
        }
        boolean isQuiet = state.table.hasSuspects() && state.nowNanos - state.gate.lastHeardNanos() >= quietNanos;
        if (isQuiet || state.hearing.isPoor(state.nowNanos, state.aliveOthers())) {
            for (MemberEntry entry : disseminator.randomAlive(2)) {
                disseminator.send(entry, Gossip.Kind.PING, state.random.nextInt(), Optional.empty());
            }
        }
    }
}
