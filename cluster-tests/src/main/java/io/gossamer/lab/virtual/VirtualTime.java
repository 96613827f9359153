package io.gossamer.lab.virtual;

import io.gossamer.time.Clock;
import java.util.Comparator;
import java.util.PriorityQueue;

/** A clock that jumps from one scheduled event to the next. Events of the same instant run in the order of scheduling. */
final class VirtualTime implements Clock {
    static final long START_MILLIS = 1_700_000_000_000L;

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atNanos).thenComparingLong(Event::number));
    private long scheduled;
    private long nowNanos;

    private record Event(long atNanos, long number, Runnable action) {}

    void at(long atNanos, Runnable action) {
        events.add(new Event(Math.max(nowNanos, atNanos), scheduled++, action));
    }

    void runUntil(long endNanos) {
        while (!events.isEmpty() && events.element().atNanos() <= endNanos) {
            Event event = events.remove();
            nowNanos = event.atNanos();
            event.action().run();
        }
        nowNanos = endNanos;
    }

    @Override
    public long monotonicNanos() {
        return nowNanos;
    }

    @Override
    public long wallNanos() {
        return START_MILLIS * 1_000_000 + nowNanos;
    }
}
