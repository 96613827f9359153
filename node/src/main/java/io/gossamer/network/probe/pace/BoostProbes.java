package io.gossamer.network.probe.pace;

import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.network.probe.trial.Answer;
import io.gossamer.network.probe.trial.TrialSession;
import io.gossamer.swim.TokenBucket;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;

/**
 * Probes a link that lost a probe more often, until it is known whether the link is down, lossy or healthy ({@link BoostSearch}). The
 * packets are a session of their own and no part of a window's counts: sent only where something was lost, they would make each loss look
 * larger. On the probing thread only.
 */
public final class BoostProbes {
    /** Of one node, for all its links: where half of a mesh falls silent at once each of its links still gets its three or four. */
    static final double A_SECOND = 20;

    static final double AT_ONCE = 60;

    /** Between two to one link. */
    public static final long EACH_NANOS = BoostSearch.EACH_NANOS;

    /** Loss tests leave this much of the burst to links that may be down. */
    private static final double RESERVE = 40;

    private static final long TEST_EACH_NANOS_MIN = 100_000_000L;

    /** When a host loses packets, all its peers test it at once. Together they send at most this many probes per probe period. */
    private static final int INBOUND_PER_PERIOD = 160;

    /** Loss tests may save up their share of the budget for this long, and up to this many probes. */
    private static final double SAVED_SECONDS = 120;

    private static final double SAVED_MAX = 2 * LossTest.PROBES_MAX;

    private final Wire wire;
    private final TokenBucket testBudget;
    private final Tally tally;
    private final TokenBucket bucket;
    private final TrialSession<BoostSearch> session;
    private boolean awake;
    private long nowNanos;
    private int testing;

    /** Where they go out. */
    public interface Wire {
        void send(InetSocketAddress to, int sessionId, int number);
    }

    /** Is told what became of them. */
    public interface Listener {
        /** @return whether the link is still in doubt */
        boolean onBoosted(NodeId peer, int answered, int lost, int late);

        void onSettled(NodeId peer, Settled settled);
    }

    /**
     * A probe of a loss test that was answered, and the run of lost ones before it.
     *
     * @param number of the answered one
     * @param lost the numbers of the lost ones; usually empty
     * @param lostForward how many of those did not reach the peer
     */
    public record Settled(int number, List<Integer> lost, int lostForward) {}

    public BoostProbes(Wire wire, RandomGenerator random, long nowNanos, Tally tally) {
        this.wire = wire;
        this.tally = tally;
        this.testBudget = new TokenBucket(A_SECOND, SAVED_MAX, nowNanos);
        this.bucket = new TokenBucket(A_SECOND, AT_ONCE, nowNanos);
        this.session = new TrialSession<>(random, Integer.MAX_VALUE, this::send);
    }

    /** What waits for the others, and for those that moved, is forgotten. */
    public void setTargets(long nowNanos, Map<NodeId, InetSocketAddress> targets) {
        session.setTargets(nowNanos, 1, targets, (to, firstNanos) -> new BoostSearch());
    }

    /** Keeps loss tests to their share of the budget. Call it after {@link #setTargets}. */
    public void allow(ProbeBudget budget) {
        double perSecond = budget.lossTestShare() * session.links() * 1e9 / budget.periodNanos();
        testBudget.resize(perSecond, Math.min(SAVED_MAX, SAVED_SECONDS * perSecond));
    }

    /** A link's latest probe was lost, so it may be down. @param timeoutNanos how long this link's answers are waited for */
    public void want(NodeId peer, long nowNanos, long timeoutNanos) {
        session.search(peer).ifPresent(search -> search.want(nowNanos, timeoutNanos));
        awake = true;
    }

    /** A link's regular probe was lost, so it may be lossy. */
    public void lost(NodeId peer, long nowNanos, long timeoutNanos) {
        session.search(peer).ifPresent(search -> search.lost(nowNanos, timeoutNanos));
        awake = true;
    }

    /** The link is down, which leaves nothing to ask. */
    public void end(NodeId peer) {
        session.search(peer).ifPresent(BoostSearch::end);
    }

    /** Is any link asked more often now? */
    public boolean isAwake() {
        return awake;
    }

    /**
     * Sends what is due; to be called after the answers that came in were handed over.
     *
     * @param periodNanos between two regular probes of a link, which the probe budget may have stretched
     */
    public void tick(long nowNanos, long periodNanos, Listener listener) {
        if (!awake) {
            return; // as nearly always
        }
        this.nowNanos = nowNanos;
        awake = false;
        long testEachNanos = testEachNanos(periodNanos);
        testing = 0;
        session.tick(nowNanos, (now, peer, address, search) -> {
            BoostSearch.Outcome outcome = search.take(nowNanos);
            if (!outcome.isNone() && !listener.onBoosted(peer, outcome.answered(), outcome.lost(), outcome.late())) {
                search.endDoubt();
            } else if (search.isSpent()) {
                search.rest(nowNanos);
            }
            search.settle(nowNanos, settled -> listener.onSettled(peer, settled));
            search.paceTest(testEachNanos);
            testing += search.isTesting() ? 1 : 0;
            awake |= search.isBusy();
        });
    }

    /** Ten times the regular pace, unless this node's tests must share its allowance or the peer has many observers. */
    private long testEachNanos(long periodNanos) {
        long own = (long) (testing * 1e9 / A_SECOND);
        // A peer has about as many observers as this node has links.
        long inbound = periodNanos * session.links() / INBOUND_PER_PERIOD;
        return Math.max(Math.max(TEST_EACH_NANOS_MIN, periodNanos / 10), Math.max(own, inbound));
    }

    /** This node itself was not let run: what waits may have been answered long ago, or never left. */
    public void forget() {
        if (awake) {
            session.tick(nowNanos, (now, peer, address, search) -> search.end());
            awake = false;
        }
    }

    private boolean send(InetSocketAddress to, int sessionId, int number, int question) {
        boolean taken = question == BoostSearch.FOR_LOSS
                ? testBudget.take(nowNanos, 1) && bucket.available(nowNanos) >= 1 + RESERVE && bucket.take(nowNanos, 1)
                : bucket.take(nowNanos, 1);
        tally.count("boost_probes", taken ? "sent" : "refused");
        if (taken) {
            wire.send(to, sessionId, number);
        }
        return taken;
    }

    /**
     * @param number that the answer repeats
     * @param count the reflector's own number; a stateless one copies {@code number}
     * @return false for an answer to something else
     */
    public boolean receive(int sessionId, int number, int count) {
        return session.isOwn(sessionId)
                && session.receive(
                        sessionId,
                        number,
                        new Answer(count == number ? OptionalInt.empty() : OptionalInt.of(count), OptionalInt.empty()));
    }
}
