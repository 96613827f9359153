package io.gossamer.swarm;

import io.gossamer.model.LossDetail;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.network.measure.loss.LossRecorder;
import io.gossamer.network.probe.pace.BoostProbes;
import io.gossamer.network.probe.pace.ProbeBudget;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.NullMarked;

/** A member's link that loses packets at random in both directions. It runs the daemon's own loss test, a window at a time. */
@NullMarked
final class LossyLink implements BoostProbes.Listener {
    private static final long SECOND = 1_000_000_000L;
    private static final long TICK_NANOS = SECOND / 20;

    /** The least that the probe budget grants loss tests. */
    private static final double TEST_SHARE = 0.1;

    private final NodeId peer;
    private final double ratio;
    private final Random random;
    private final BoostProbes boosts;
    private final LossRecorder recorder = new LossRecorder(0);
    private final List<Runnable> replies = new ArrayList<>();
    private long nowNanos;
    private int sequence;

    /** A reflector whose count equals the probe's number would be taken for a stateless one. */
    private int reflected = 1_000_000;

    /** The regular probes that one window lost, and its extra probes. */
    record Window(int lostForward, int lostReverse, LossDetail detail) {
        static final Window HEALTHY = new Window(0, 0, LossDetail.NONE);
    }

    /** @param targets all that the member probes, which set the pace of a test */
    LossyLink(NodeId peer, Collection<NodeId> targets, double ratio, Random random) {
        this.peer = peer;
        this.ratio = ratio;
        this.random = random;
        boosts = new BoostProbes((to, session, number) -> reflect(session, number), random, 0, new Tally("swarm"));
        Map<NodeId, InetSocketAddress> addresses = new HashMap<>();
        targets.forEach(target -> addresses.put(target, new InetSocketAddress(InetAddress.getLoopbackAddress(), 1)));
        boosts.setTargets(0, addresses);
        boosts.allow(new ProbeBudget(SECOND, 0, TEST_SHARE));
    }

    /** Advances by a window with one regular probe a second. */
    Window nextWindow(int seconds) {
        int forward = 0;
        int reverse = 0;
        for (long end = nowNanos + seconds * SECOND; nowNanos < end; nowNanos += TICK_NANOS) {
            if (nowNanos % SECOND == 0) {
                sequence++;
                boolean lostForward = isLost();
                if (lostForward || isLost()) {
                    forward += lostForward ? 1 : 0;
                    reverse += lostForward ? 0 : 1;
                    recorder.lost(sequence, nowNanos);
                    boosts.lost(peer, nowNanos, SECOND);
                }
            }
            replies.forEach(Runnable::run);
            replies.clear();
            boosts.tick(nowNanos, SECOND, this);
        }
        return new Window(forward, reverse, recorder.takeWindow(nowNanos));
    }

    private void reflect(int session, int number) {
        if (!isLost()) {
            int count = reflected++;
            if (!isLost()) {
                replies.add(() -> boosts.receive(session, number, count));
            }
        }
    }

    private boolean isLost() {
        return random.nextDouble() < ratio;
    }

    @Override
    public boolean onBoosted(NodeId to, int answered, int lost, int late) {
        return false;
    }

    @Override
    public void onSettled(NodeId to, BoostProbes.Settled settled) {
        recorder.extraAnswered(nowNanos, settled.lostForward(), settled.lost().size() - settled.lostForward());
    }
}
