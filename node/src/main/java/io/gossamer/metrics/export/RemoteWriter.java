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
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends samples to one destination, at least once and in their order of arrival. One thread runs it at a time. */
final class RemoteWriter {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteWriter.class);

    /** Prometheus' default. */
    private static final int SAMPLES_PER_REQUEST = 2_000;

    private static final long BACKOFF_SECONDS_MAX = 15;

    /** These condemn the samples. Any other failure, such as a wrong address or password, leaves them waiting. */
    private static final Set<Integer> REJECTIONS = Set.of(400, 409, 413, 422);

    /** Of the samples of all destinations. */
    record Counts(AtomicLong sent, AtomicLong rejected) {}

    private final String name;
    private final AuthenticatedClient client;
    private final Counts counts;
    private final Clock clock;
    private long backoffSeconds;
    private long dueNanos;
    private volatile Optional<String> problem = Optional.empty();

    RemoteWriter(String name, AuthenticatedClient client, Counts counts, Clock clock) {
        this.name = name;
        this.client = client;
        this.counts = counts;
        this.clock = clock;
        dueNanos = clock.monotonicNanos();
    }

    Optional<String> problem() {
        return problem;
    }

    /** Sends one page, unless it is backing off. Blocks, and returns whether more is waiting. */
    boolean sendNext(LogFollowers log, RemoteWriteConfig.Destination destination, Map<String, String> externalLabels) {
        if (clock.monotonicNanos() - dueNanos < 0) {
            return false;
        }
        try {
            long position = log.position(name);
            LogFollowers.Page page = log.read(position, SAMPLES_PER_REQUEST);
            List<RemoteWriteSeries> series = new ArrayList<>();
            for (LogFollowers.Entry entry : page.series()) {
                Labels labels = Labels.wrap(entry.labelPairs().toArray(String[]::new));
                if (!labels.metricName().equals(LocalSeries.HIDDEN)) {
                    RemoteWriteEncoder.series(
                                    labels,
                                    StoredSeries.wrap(entry.points(), new Samples()),
                                    destination,
                                    externalLabels)
                            .ifPresent(series::add);
                }
            }
            if (!series.isEmpty() && !deliver(destination, series)) {
                return false;
            }
            if (page.next() != position) {
                log.advance(name, page.next());
            }
            problem = Optional.empty();
            backoffSeconds = 0;
            return page.more();
        } catch (StorageException | CompletionException | CallFailure failed) {
            backOff(destination, CallFailure.of(failed).getMessage(), Duration.ZERO);
            return false;
        }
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
        if (response.status() == 413 && series.size() > 1) {
            int half = series.size() / 2;
            return deliver(destination, series.subList(0, half))
                    && deliver(destination, series.subList(half, series.size()));
        }
        long samples = series.stream()
                .mapToLong(each -> each.getSamplesCount() + (long) each.getHistogramsCount())
                .sum();
        if (response.status() / 100 == 2) {
            counts.sent().addAndGet(samples);
        } else if (REJECTIONS.contains(response.status())) {
            counts.rejected().addAndGet(samples);
            LOG.warn(
                    "{} rejected samples with HTTP status {}: {}",
                    destination,
                    response.status(),
                    Escape.line(CredentialMasker.mask(
                            Escape.truncate(response.body().toStringUtf8(), 300))));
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
