package io.gossamer.metrics.export;

import com.google.protobuf.ByteString;
import io.gossamer.core.outbound.Request;
import io.gossamer.core.outbound.Response;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.metrics.client.AuthenticatedClient;
import io.gossamer.notify.HttpDelivery;
import io.gossamer.promql.model.Formats;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.series.LogFollowers;
import io.gossamer.text.CredentialMasker;
import io.gossamer.text.Escape;
import io.gossamer.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends samples to one destination, at least once. A {@link Batch} ends before the next begins, which keeps each series in order. One
 * thread runs it at a time.
 */
final class RemoteWriter {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteWriter.class);

    /** A batch takes tens of megabytes until it is compressed, so the destinations take turns to read one. */
    private static final Object READING = new Object();

    private static final long BACKOFF_SECONDS_MAX = 15;

    private static final Duration REJECTION_SHOWN_FOR = Duration.ofMinutes(10);

    /** Samples that wait for less are about to be sent, and a partner would only repeat them. */
    private static final Duration BEHIND_AFTER = Duration.ofSeconds(2);

    /** A batch from the log, the position after it, and whether more is waiting. */
    private record Unsent(Batch batch, long next, boolean more) {}

    /** What decides the content of a batch. */
    private record BatchKey(
            long position, RemoteWriteConfig.Destination destination, Map<String, String> externalLabels) {}

    /** Of the samples of all destinations. */
    record Counts(AtomicLong sent, AtomicLong rejected) {}

    /** The samples that were rejected lately, with the last reason and its time. */
    private record Rejected(long samples, String destination, String reason, long nanos) {}

    /** The time of the oldest sample that has waited since the writer last caught up, and when it fell behind. */
    private record Waiting(long oldestMillis, long sinceNanos) {}

    private final String name;
    private final AuthenticatedClient client;
    private final Counts counts;
    private final Clock clock;
    private final AdoptedBacklog adopted;
    private final Set<Long> adoptedDone = new HashSet<>();
    private final RequestSplitter splitter;
    private volatile Optional<Rejected> rejected = Optional.empty();
    private volatile Optional<Waiting> waiting = Optional.empty();

    /** The position up to which {@link #waiting} covers the log. */
    private long surveyed;

    /** The next batch, if it was prepared while the last one was under way. */
    private Map<BatchKey, Unsent> ahead = Map.of();

    private long backoffSeconds;
    private long dueNanos;
    private volatile Optional<String> problem = Optional.empty();

    RemoteWriter(String name, AuthenticatedClient client, AdoptedBacklog adopted, Counts counts, Clock clock) {
        this.adopted = adopted;
        splitter = new RequestSplitter(clock);
        this.name = name;
        this.client = client;
        this.counts = counts;
        this.clock = clock;
        dueNanos = clock.monotonicNanos();
    }

    Stream<String> problems() {
        return Stream.concat(
                problem.stream(),
                rejectedLately().stream()
                        .map(last -> String.format(
                                Locale.ROOT,
                                "%s: %,d samples were rejected and are not sent again (%s); %s",
                                last.destination(),
                                last.samples(),
                                last.reason(),
                                last.reason().matches(".*out.of.(order|bounds).*")
                                        ? "give that store an out_of_order_time_window"
                                        : "check that store's log")));
    }

    private Optional<Rejected> rejectedLately() {
        return rejected.filter(last -> clock.monotonicNanos() - last.nanos() < REJECTION_SHOWN_FOR.toNanos());
    }

    /** While the writer is behind, a time before which no unsent sample lies. Any thread. */
    Optional<Long> unsentSinceMillis() {
        return waiting.filter(each ->
                        problem.isPresent() || clock.monotonicNanos() - each.sinceNanos() > BEHIND_AFTER.toNanos())
                .map(Waiting::oldestMillis);
    }

    private void noteWaiting(Batch batch) {
        batch.oldestMillis().ifPresent(oldest -> {
            Waiting before = waiting.orElse(new Waiting(oldest, clock.monotonicNanos()));
            waiting = Optional.of(new Waiting(Math.min(oldest, before.oldestMillis()), before.sinceNanos()));
        });
    }

    /** Sends one batch, or while it is backing off only notes the age of one. Blocks, and returns whether more is waiting. */
    boolean sendNext(LogFollowers log, RemoteWriteConfig.Destination destination, Map<String, String> externalLabels)
            throws InterruptedException {
        boolean due = clock.monotonicNanos() - dueNanos >= 0;
        try {
            if (due) {
                return sendAdopted(destination) || sendOwn(log, destination, externalLabels);
            }
            return read(log, Math.max(surveyed, log.position(name)), Long.MAX_VALUE, destination, externalLabels)
                    .more();
        } catch (IOException | StorageException | CallFailure failed) {
            if (due) {
                backOff(destination, CallFailure.of(failed).getMessage(), Duration.ZERO);
            }
            return false;
        }
    }

    /** These samples are older, so they go first. Returns whether there were any. */
    private boolean sendAdopted(RemoteWriteConfig.Destination destination)
            throws IOException, StorageException, InterruptedException {
        Batch batch = adopted.peek();
        noteWaiting(batch);
        if (batch.samples() > 0 && send(destination, batch, adoptedDone, () -> {}, () -> {})) {
            adopted.advance();
            adoptedDone.clear();
        }
        return batch.samples() > 0;
    }

    private boolean sendOwn(
            LogFollowers log, RemoteWriteConfig.Destination destination, Map<String, String> externalLabels)
            throws IOException, StorageException, InterruptedException {
        long position = log.position(name);
        Checkpoint earlier = Checkpoint.decode(log.note(name));
        Unsent prepared = ahead.get(new BatchKey(position, destination, externalLabels));
        ahead = Map.of();
        Unsent unsent = prepared != null ? prepared : read(log, position, earlier.end(), destination, externalLabels);
        if (unsent.batch().samples() > 0) {
            Checkpoint checkpoint = new Checkpoint(unsent.next(), earlier.done());
            BatchSender.Saver saver = () -> log.advance(name, position, checkpoint.encode());
            saver.save();
            if (!send(
                    destination,
                    unsent.batch(),
                    checkpoint.done(),
                    saver,
                    () -> readAhead(log, unsent, destination, externalLabels))) {
                return false;
            }
        }
        // More waits without a step forward if the rows of the checkpoint were deleted for lack of room.
        if (unsent.next() != position || unsent.more()) {
            log.advance(name, unsent.next());
        }
        if (!unsent.more()) {
            waiting = Optional.empty();
            problem = Optional.empty();
        }
        return unsent.more();
    }

    private void readAhead(
            LogFollowers log,
            Unsent current,
            RemoteWriteConfig.Destination destination,
            Map<String, String> externalLabels) {
        if (!current.more() || problem.isPresent()) {
            return;
        }
        try {
            Unsent next = read(log, current.next(), Long.MAX_VALUE, destination, externalLabels);
            ahead = Map.of(new BatchKey(current.next(), destination, externalLabels), next);
        } catch (StorageException | CallFailure failed) {
            // The batch is read again in its turn, which reports the failure.
        }
    }

    private Unsent read(
            LogFollowers log,
            long position,
            long end,
            RemoteWriteConfig.Destination destination,
            Map<String, String> externalLabels)
            throws StorageException {
        synchronized (READING) {
            LogFollowers.Page page = log.read(position, end, Batch.SAMPLES);
            Batch batch = Batch.of(page, destination, externalLabels);
            noteWaiting(batch);
            surveyed = Math.max(surveyed, page.next());
            return new Unsent(batch, page.next(), page.more());
        }
    }

    /** Returns whether the batch is done with, and begins or ends the back-off. */
    private boolean send(
            RemoteWriteConfig.Destination destination,
            Batch batch,
            Set<Long> done,
            BatchSender.Saver saver,
            Runnable meanwhile)
            throws IOException, StorageException, InterruptedException {
        Optional<Rejected> before = rejected;
        int doneBefore = done.size();
        BatchSender sender = new BatchSender(
                client.repeating(destination.access(), request(destination), destination.timeout()),
                splitter,
                (samples, response) -> count(destination, samples, response));
        Optional<BatchSender.Failure> failure = sender.send(batch, done, saver, problem.isPresent(), meanwhile);
        if (!rejected.equals(before)) {
            LOG.warn(
                    "{}: the store rejected samples with {}",
                    describe(destination),
                    rejected.orElseThrow().reason());
        }
        if (done.size() > doneBefore) {
            backoffSeconds = 0;
        }
        if (failure.isPresent()) {
            Optional<Duration> requested =
                    failure.get().response().flatMap(response -> HttpDelivery.retryAfter(response, clock.wallMillis()));
            backOff(destination, failure.get().reason(), requested.orElse(Duration.ZERO));
        } else {
            problem = Optional.empty();
        }
        return failure.isEmpty();
    }

    private static Request request(RemoteWriteConfig.Destination destination) {
        Map<String, String> headers = new LinkedHashMap<>(destination.headers());
        headers.putAll(Map.of(
                "Content-Type",
                "application/x-protobuf",
                "Content-Encoding",
                "snappy",
                "X-Prometheus-Remote-Write-Version",
                "0.1.0"));
        return new Request("POST", destination.url(), headers, ByteString.EMPTY);
    }

    private void count(RemoteWriteConfig.Destination destination, int samples, Response response) {
        if (response.status() / 100 == 2) {
            counts.sent().addAndGet(samples);
        } else {
            String body = Escape.truncate(response.body().toStringUtf8().strip(), 300);
            counts.rejected().addAndGet(samples);
            rejected = Optional.of(new Rejected(
                    samples + rejectedLately().map(Rejected::samples).orElse(0L),
                    describe(destination),
                    "HTTP status " + response.status() + ": " + Escape.line(CredentialMasker.mask(body)),
                    clock.monotonicNanos()));
        }
    }

    private void backOff(RemoteWriteConfig.Destination destination, String reason, Duration requested) {
        String text = describe(destination) + " failed: " + reason
                + "; samples wait on disk, check that store and metrics.remote_write";
        if (problem.isEmpty()) {
            LOG.warn("{}", text);
        }
        problem = Optional.of(text);
        backoffSeconds = Math.min(BACKOFF_SECONDS_MAX, Math.max(1, 2 * backoffSeconds));
        dueNanos = clock.monotonicNanos()
                + TimeUnit.SECONDS.toNanos(Math.max(backoffSeconds, Math.min(300, requested.toSeconds())));
    }

    private String describe(RemoteWriteConfig.Destination destination) {
        return "Remote write " + Formats.quote(name) + " to " + destination;
    }
}
