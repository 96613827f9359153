package io.gossamer.telemetry.ingest;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;

/**
 * Admits requests by their size and runs them fairly. A sender's first request needs only to fit; beyond that, a sender may hold half
 * of what the others leave, so there is room for a newcomer. The waiting sender that has been served the fewest bytes goes next.
 * Thread-safe.
 */
public final class IngestQueue {
    /** Every request counts as at least this, which also bounds their number. */
    static final int REQUEST_BYTES_MIN = 128 << 10;

    /** SDKs give up after 10 s. A request that has waited this long behind others of its sender is refused while its sender can still retry it. */
    private static final long WAIT_NANOS_MAX = Duration.ofSeconds(8).toNanos();

    /** A request that takes longer holds up its sender, which then delays or drops telemetry. */
    private static final long LATE_NANOS = Duration.ofSeconds(2).toNanos();

    /** How long a refused sender is given to retry. */
    private static final long BACKOFF_NANOS = Duration.ofSeconds(5).toNanos();

    private record Job(long bytes, Runnable work) {}

    private static final class Sender {
        final Deque<Job> jobs = new ArrayDeque<>();
        long heldBytes;
        long servedBytes;
    }

    private final long capacityBytes;
    private final Executor thread;
    private final LongSupplier nanos;
    private final Map<String, Sender> senders = new LinkedHashMap<>();
    private long heldBytes;
    /** The served bytes of the sender that ran last. A sender that was idle starts from here and has no credit saved up. */
    private long virtualTime;

    /** When each waiting or running request was queued, oldest first. */
    private final Deque<Long> unfinished = new ArrayDeque<>();

    private long backoffEndNanos;

    public IngestQueue(long capacityBytes, Executor thread, LongSupplier nanos) {
        this.nanos = nanos;
        this.capacityBytes = capacityBytes;
        this.thread = thread;
        backoffEndNanos = nanos.getAsLong();
    }

    /** Admits a request of as yet unknown size, or throws a {@link Refusal}. */
    public Ticket admit(String sender) {
        Ticket ticket = new Ticket(sender);
        ticket.reserve(REQUEST_BYTES_MIN);
        return ticket;
    }

    public synchronized long heldBytes() {
        return heldBytes;
    }

    /** Whether requests are being refused or held up, so that a lack of telemetry says nothing about its senders. */
    public synchronized boolean isBehind() {
        long now = nanos.getAsLong();
        return now - backoffEndNanos < 0 || (!unfinished.isEmpty() && now - unfinished.getFirst() > LATE_NANOS);
    }

    private synchronized void finish(long queuedNanos) {
        unfinished.remove(queuedNanos);
    }

    private synchronized Runnable next() {
        Sender sender = senders.values().stream()
                .filter(each -> !each.jobs.isEmpty())
                .min(Comparator.comparingLong(each -> each.servedBytes))
                .orElseThrow();
        Job job = sender.jobs.remove();
        virtualTime = sender.servedBytes;
        sender.servedBytes += job.bytes();
        return job.work();
    }

    /** Admits and queues work whose bytes have already arrived. */
    public <T> CompletableFuture<T> admitAndSubmit(String sender, long bytes, Callable<T> work) {
        Ticket ticket = new Ticket(sender);
        try {
            ticket.reserve(Math.max(bytes, REQUEST_BYTES_MIN));
        } catch (Refusal refusal) {
            return CompletableFuture.failedFuture(refusal);
        }
        return submit(sender, bytes, work).whenComplete((result, failure) -> ticket.release());
    }

    /** Queues the work of a sender that holds a ticket until the returned future completes. */
    public synchronized <T> CompletableFuture<T> submit(String name, long bytes, Callable<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Sender sender = requireNonNull(senders.get(name));
        sender.servedBytes = Math.max(sender.servedBytes, virtualTime);
        long queuedNanos = nanos.getAsLong();
        boolean backlogged = !sender.jobs.isEmpty();
        sender.jobs.add(new Job(Math.max(bytes, REQUEST_BYTES_MIN), () -> {
            try {
                if (backlogged && nanos.getAsLong() - queuedNanos > WAIT_NANOS_MAX) {
                    throw overloaded();
                }
                result.complete(work.call());
            } catch (Exception | LinkageError | StackOverflowError e) {
                result.completeExceptionally(e);
            } finally {
                finish(queuedNanos);
            }
        }));
        unfinished.add(queuedNanos);
        try {
            thread.execute(() -> next().run());
        } catch (RejectedExecutionException e) {
            sender.jobs.removeLast();
            finish(queuedNanos);
            result.completeExceptionally(new Refusal(Refusal.Reason.STORAGE, "This node is shutting down"));
        }
        return result;
    }

    private synchronized Refusal overloaded() {
        backoffEndNanos = nanos.getAsLong() + BACKOFF_NANOS;
        return new Refusal(
                Refusal.Reason.OVERLOADED, "Telemetry is arriving faster than this node can store it; retry later");
    }

    /** The memory granted to one request. */
    public final class Ticket {
        private final String name;
        private long bytes;

        private Ticket(String name) {
            this.name = name;
        }

        /** Grows the grant to {@code totalBytes}, or throws a {@link Refusal}. */
        public void reserve(long totalBytes) {
            synchronized (IngestQueue.this) {
                long more = totalBytes - bytes;
                if (more <= 0) {
                    return;
                }
                Sender sender = Objects.requireNonNullElseGet(senders.get(name), Sender::new);
                long available = capacityBytes - (heldBytes - sender.heldBytes);
                if (sender.heldBytes + more > (sender.heldBytes == bytes ? available : available / 2)) {
                    throw overloaded();
                }
                senders.put(name, sender);
                sender.heldBytes += more;
                heldBytes += more;
                bytes = totalBytes;
            }
        }

        /** May be called more than once. */
        public void release() {
            synchronized (IngestQueue.this) {
                senders.computeIfPresent(name, (key, sender) -> {
                    sender.heldBytes -= bytes;
                    return sender.heldBytes == 0 ? null : sender;
                });
                heldBytes -= bytes;
                bytes = 0;
            }
        }
    }
}
