package io.gossamer.network.probe.pace;

import io.gossamer.aggregate.link.LossOdds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Settles the extra probes of one link after a loss, and decides by a sequential test ({@link LossOdds}) when there have been enough.
 *
 * <p>Only probes between two replies count. The reflector's numbers in those replies give the direction, and what is left out is the rest
 * of the burst that began the test, or an outage. Pure; for one thread.
 */
@NullMarked
final class LossTest {
    /** Reached after 60 replies without a loss. A link that loses 5% is dismissed about once in 20 tests, and its next loss begins another. */
    static final double HEALTHY_NATS = -3;

    /** Ten lossy seconds or more. Voters need less, but they also count regular probes and must place the fault. */
    static final double LOSSY_NATS = 36;

    static final int PROBES_MAX = 300;

    private static final long SECOND = 1_000_000_000L;

    private final long timeoutNanos;
    /** Unsettled probes by number, in the order of sending. */
    private final Map<Integer, Probe> pending = new LinkedHashMap<>();

    private final Set<Integer> timedOut = new HashSet<>();
    private final List<Integer> run = new ArrayList<>();
    private OptionalInt lastCount = OptionalInt.empty();
    private boolean unusable;
    private int attempts;
    private int delivered;
    private int losses;
    private long lastLossNanos;

    enum State {
        RUNNING,
        HEALTHY,
        /** Lossy, undecided after {@link #PROBES_MAX}, or not testable. */
        FINISHED
    }

    private static final class Probe {
        final long sentNanos;
        OptionalInt count = OptionalInt.empty();

        Probe(long sentNanos) {
            this.sentNanos = sentNanos;
        }
    }

    LossTest(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    boolean wantsProbe() {
        return attempts < PROBES_MAX;
    }

    /** @param taken false if the budget refused it */
    void sent(long nowNanos, int number, boolean taken) {
        attempts++;
        if (taken) {
            pending.put(number, new Probe(nowNanos));
        }
    }

    /** A late reply ends the test, since the link is slow rather than lossy. So does a reflector that keeps no count. */
    void answered(int number, OptionalInt count) {
        Probe probe = pending.get(number);
        if (probe != null) {
            probe.count = count;
        }
        unusable |= count.isEmpty() || timedOut.contains(number);
    }

    /** Reports each reply with the losses before it. Call it after the replies that have arrived were handed over. */
    State settle(long nowNanos, Consumer<BoostProbes.Settled> listener) {
        if (unusable) {
            return State.FINISHED;
        }
        for (Iterator<Map.Entry<Integer, Probe>> oldest = pending.entrySet().iterator(); oldest.hasNext(); ) {
            Map.Entry<Integer, Probe> entry = oldest.next();
            Probe probe = entry.getValue();
            if (probe.count.isPresent()) {
                endRun(entry.getKey(), probe, listener);
            } else if (nowNanos - probe.sentNanos >= timeoutNanos) {
                run.add(entry.getKey());
                timedOut.add(entry.getKey());
            } else {
                break;
            }
            oldest.remove();
        }
        double nats = LossOdds.nats(losses, delivered);
        if (nats <= HEALTHY_NATS) {
            return State.HEALTHY;
        }
        return nats >= LOSSY_NATS || (!wantsProbe() && pending.isEmpty()) ? State.FINISHED : State.RUNNING;
    }

    private void endRun(int number, Probe reply, Consumer<BoostProbes.Settled> listener) {
        if (lastCount.isPresent()) {
            int arrived = Math.max(0, Math.min(run.size(), reply.count.getAsInt() - lastCount.getAsInt() - 1));
            listener.accept(new BoostProbes.Settled(number, List.copyOf(run), run.size() - arrived));
            delivered++;
            // Losses within a second of each other are not independent.
            if (!run.isEmpty() && (losses == 0 || reply.sentNanos - lastLossNanos >= SECOND)) {
                losses++;
                lastLossNanos = reply.sentNanos;
            }
        }
        lastCount = reply.count;
        run.clear();
    }
}
