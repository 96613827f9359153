package io.gossamer.metrics.export;

import io.gossamer.core.outbound.HttpCall;
import io.gossamer.core.outbound.Request;
import io.gossamer.core.outbound.Response;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.metrics.client.AuthenticatedClient;
import io.gossamer.metrics.model.Labels;
import io.gossamer.metrics.model.Samples;
import io.gossamer.metrics.series.LocalSeries;
import io.gossamer.metrics.series.StoredSeries;
import io.gossamer.notify.HttpDelivery;
import io.gossamer.proto.RemoteWriteSeries;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.internal.series.LogFollowers;
import io.gossamer.text.CredentialMasker;
import io.gossamer.text.Escape;
import io.gossamer.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends samples to one destination, at least once and in their order of arrival. One thread runs it at a time. */
final class RemoteWriter {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteWriter.class);

    /** Prometheus' default. */
    static final int SAMPLES_PER_REQUEST = 2_000;

    private static final long BACKOFF_SECONDS_MAX = 15;

    private static final Duration REJECTION_SHOWN_FOR = Duration.ofMinutes(10);

    /** Samples that wait for less are about to be sent, and a partner would only repeat them. */
    private static final Duration BEHIND_AFTER = Duration.ofSeconds(2);

    /** These condemn the samples. Any other failure, such as a wrong address or password, leaves them waiting. */
    private static final Set<Integer> REJECTIONS = Set.of(400, 409, 413, 422);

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
    private final RequestSplitter splitter;
    private volatile Optional<Rejected> rejected = Optional.empty();
    private volatile Optional<Waiting> waiting = Optional.empty();

    /** The position up to which {@link #waiting} covers the log. */
    private long surveyed;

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
                                "Remote write to %s: %,d samples were rejected and are not sent again (%s); %s",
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

    private void noteWaiting(List<RemoteWriteSeries> series) {
        series.stream().flatMapToLong(RemoteWriteEncoder::times).min().ifPresent(oldest -> {
            Waiting before = waiting.orElse(new Waiting(oldest, clock.monotonicNanos()));
            waiting = Optional.of(new Waiting(Math.min(oldest, before.oldestMillis()), before.sinceNanos()));
        });
    }

    /** Sends one page, or while it is backing off only notes the age of one. Blocks, and returns whether more is waiting. */
    boolean sendNext(LogFollowers log, RemoteWriteConfig.Destination destination, Map<String, String> externalLabels) {
        boolean due = clock.monotonicNanos() - dueNanos >= 0;
        try {
            if (due && sendAdopted(destination)) {
                return true;
            }
            long position = due ? log.position(name) : Math.max(surveyed, log.position(name));
            LogFollowers.Page page = log.read(position, SAMPLES_PER_REQUEST);
            List<RemoteWriteSeries> series = encode(page, destination, externalLabels);
            noteWaiting(series);
            surveyed = Math.max(surveyed, page.next());
            if (!due) {
                return page.more();
            }
            if (!series.isEmpty() && !send(destination, series)) {
                return false;
            }
            if (page.next() != position) {
                log.advance(name, page.next());
            }
            if (!page.more()) {
                waiting = Optional.empty();
                problem = Optional.empty();
            }
            return page.more();
        } catch (IOException | StorageException | CompletionException | CallFailure failed) {
            if (due) {
                backOff(destination, CallFailure.of(failed).getMessage(), Duration.ZERO);
            }
            return false;
        }
    }

    /** These samples are older, so they go first. Returns whether there were any. */
    private boolean sendAdopted(RemoteWriteConfig.Destination destination) throws IOException {
        List<RemoteWriteSeries> series = adopted.peek();
        noteWaiting(series);
        if (!series.isEmpty() && send(destination, series)) {
            adopted.advance();
        }
        return !series.isEmpty();
    }

    private static List<RemoteWriteSeries> encode(
            LogFollowers.Page page, RemoteWriteConfig.Destination destination, Map<String, String> externalLabels) {
        List<RemoteWriteSeries> series = new ArrayList<>();
        for (LogFollowers.Entry entry : page.series()) {
            Labels labels = Labels.wrap(entry.labelPairs().toArray(String[]::new));
            if (!labels.metricName().equals(LocalSeries.HIDDEN)) {
                RemoteWriteEncoder.series(
                                labels, StoredSeries.wrap(entry.points(), new Samples()), destination, externalLabels)
                        .ifPresent(series::add);
            }
        }
        return series;
    }

    /** Delivers series, and ends the back-off if that succeeds. */
    private boolean send(RemoteWriteConfig.Destination destination, List<RemoteWriteSeries> series) {
        Optional<Rejected> before = rejected;
        boolean done = deliver(destination, series);
        if (!rejected.equals(before)) {
            LOG.warn(
                    "{} rejected samples with {}",
                    destination,
                    rejected.orElseThrow().reason());
        }
        if (done) {
            problem = Optional.empty();
            backoffSeconds = 0;
        }
        return done;
    }

    /** Returns whether these series are done with. */
    private boolean deliver(RemoteWriteConfig.Destination destination, List<RemoteWriteSeries> series) {
        Map<String, String> headers = new LinkedHashMap<>(destination.headers());
        headers.putAll(Map.of(
                "Content-Type",
                "application/x-protobuf",
                "Content-Encoding",
                "snappy",
                "X-Prometheus-Remote-Write-Version",
                "0.1.0"));
        Response response = client.send(
                        destination.access(),
                        new Request("POST", destination.url(), headers, RemoteWriteEncoder.request(series)),
                        destination.timeout(),
                        Set.of(HttpCall.Option.KEEP_BODY))
                .join();
        long samples = series.stream()
                .mapToLong(each -> each.getSamplesCount() + (long) each.getHistogramsCount())
                .sum();
        if (response.status() / 100 == 2) {
            counts.sent().addAndGet(samples);
        } else if (REJECTIONS.contains(response.status())) {
            String body = Escape.truncate(response.body().toStringUtf8().strip(), 300);
            boolean tooLarge = response.status() == 413;
            // Mimir stores the other samples of a request by itself.
            List<List<RemoteWriteSeries>> halves =
                    tooLarge || !body.contains("err-mimir-") ? splitter.split(series, tooLarge) : List.of();
            if (!halves.isEmpty()) {
                return deliver(destination, halves.get(0)) && deliver(destination, halves.get(1));
            }
            counts.rejected().addAndGet(samples);
            rejected = Optional.of(new Rejected(
                    samples + rejectedLately().map(Rejected::samples).orElse(0L),
                    destination.toString(),
                    "HTTP status " + response.status() + ": " + Escape.line(CredentialMasker.mask(body)),
                    clock.monotonicNanos()));
        } else {
            backOff(
                    destination,
                    "HTTP status " + response.status(),
                    HttpDelivery.retryAfter(response, clock.wallMillis()).orElse(Duration.ZERO));
            return false;
        }
        return true;
    }

    private void backOff(RemoteWriteConfig.Destination destination, String reason, Duration requested) {
        String text = "Remote write to " + destination + " failed: " + reason
                + "; samples wait on disk, check that store and metrics.remote_write";
        if (problem.isEmpty()) {
            LOG.warn("{}", text);
        }
        problem = Optional.of(text);
        backoffSeconds = Math.min(BACKOFF_SECONDS_MAX, Math.max(1, 2 * backoffSeconds));
        dueNanos = clock.monotonicNanos()
                + TimeUnit.SECONDS.toNanos(Math.max(backoffSeconds, Math.min(300, requested.toSeconds())));
    }
}
