package io.gossamer.core.membership;

import io.gossamer.core.membership.transport.SwimLoop;
import io.gossamer.swim.Pace;
import io.gossamer.swim.Slots;
import io.gossamer.swim.SwimTimer;
import java.util.PriorityQueue;

/**
 * The membership machine's time on the protocol thread. From slot to slot ({@link Slots}): what has come in is read, then the
 * timers that are due run, in the order in which they were set, then {@link Work#onSlot}. Everything here is called on the
 * protocol thread.
 */
final class SlotLoop implements SwimLoop {
    private final ProtocolLoop loop;
    private final Slots slots;
    private final Work work;
    private final PriorityQueue<Due> timers = new PriorityQueue<>();
    /** Made once and not in each slot: to make a lambda that captures something goes through method handles, which only an optimising compiler makes cheap. */
    private final ProtocolLoop.Work begin = this::begin;

    private final ProtocolLoop.Work end = now -> end();
    private final ProtocolLoop.Work fire = now -> fire();
    private long scheduled;
    private boolean isInSlot;
    private long dueNanos;
    private long startedNanos;
    private long machineNanos = Long.MIN_VALUE;

    private record Due(long dueNanos, long number, SwimTimer timer) implements Comparable<Due> {
        @Override
        public int compareTo(Due other) {
            int byTime = Long.compare(dueNanos, other.dueNanos);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    /** What a slot is for. */
    interface Work {
        /** Has the socket hand over what has come in; that is done once this thread gets to its sockets again. */
        void read();

        void onTimer(long nowNanos, SwimTimer timer);

        /**
         * After the timers.
         *
         * @param lateNanos how long after its time the slot began
         * @return how soon to look again
         */
        Pace onSlot(long nowNanos, long lateNanos);
    }

    SlotLoop(ProtocolLoop loop, Slots slots, Work work) {
        this.loop = loop;
        this.slots = slots;
        this.work = work;
    }

    /** To be called once. */
    void start() {
        startedNanos = loop.clock().monotonicNanos();
        next(Pace.STEADY);
    }

    /** A slot whose time is over by the end of the one before begins at once, and is late. */
    private void next(Pace pace) {
        dueNanos = slots.after(startedNanos, pace);
        loop.schedule(dueNanos - loop.clock().monotonicNanos(), begin);
    }

    private void begin(long nowNanos) {
        isInSlot = true;
        startedNanos = nowNanos;
        try {
            work.read();
        } finally {
            // Behind the sockets' turn: a timer must not judge somebody whose answer lies unread.
            loop.schedule(0, end);
        }
    }

    private void end() {
        Pace pace = Pace.STEADY;
        try {
            long now = nowNanos();
            for (Due first = timers.peek(); first != null && first.dueNanos() - now <= 0; first = timers.peek()) {
                loop.run(fire);
            }
            pace = work.onSlot(nowNanos(), startedNanos - dueNanos);
        } finally {
            isInSlot = false;
            next(pace); // whatever the rest throws, there is a next one
        }
    }

    private void fire() {
        Due due = timers.poll();
        work.onTimer(nowNanos(), due.timer());
    }

    /** The machine's time: within a slot the slot's own, and never going back. */
    @Override
    public long nowNanos() {
        long clockNanos = loop.clock().monotonicNanos();
        long nanos = isInSlot ? slots.machineNanos(dueNanos, clockNanos) : clockNanos;
        machineNanos = machineNanos == Long.MIN_VALUE || nanos - machineNanos > 0 ? nanos : machineNanos;
        return machineNanos;
    }

    /** Never early: put off to the next slot. */
    @Override
    public void schedule(long delayNanos, SwimTimer timer) {
        timers.add(new Due(slots.from(machineNanos + Math.max(1, delayNanos)), ++scheduled, timer));
    }

    @Override
    public void later(long delayNanos, Runnable runnable) {
        loop.schedule(delayNanos, now -> runnable.run());
    }
}
