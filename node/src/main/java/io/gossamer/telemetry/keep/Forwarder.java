package io.gossamer.telemetry.keep;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.core.outbound.ClientTls;
import io.gossamer.core.outbound.HttpCall;
import io.gossamer.core.outbound.HttpSender;
import io.gossamer.core.outbound.Proxy;
import io.gossamer.core.outbound.Request;
import io.gossamer.core.outbound.Response;
import io.gossamer.notify.HttpDelivery;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.codec.ZipkinMapper;
import io.gossamer.telemetry.config.TracingConfig;
import io.gossamer.time.Clock;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zipkin2.codec.SpanBytesEncoder;

/** Sends stored spans to another backend, at least once and in order. The store is the queue, so an outage costs nothing within retention. */
public final class Forwarder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Forwarder.class);
    private static final int BATCH_MAX = 2048;
    private static final long BACKOFF_SECONDS_MAX = 15;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Supplier<TracingConfig> config;
    private final Clock clock;
    private final Counter sent;
    private final Counter rejected;
    private final Counter gaps;
    private @Nullable HttpSender sender;
    private int batchSize = BATCH_MAX;
    private long backoffSeconds;
    private long nextAttemptNanos;
    private volatile @Nullable String problem;
    private volatile boolean closed;

    public Forwarder(Supplier<TracingConfig> config, Clock clock, MeterRegistry meters) {
        this.config = config;
        this.clock = clock;
        nextAttemptNanos = clock.monotonicNanos();
        sent = Counter.builder("gossamer.tracing.forwarded.spans")
                .description("Spans that the forwarding backend accepted")
                .register(meters);
        rejected = Counter.builder("gossamer.tracing.forward.rejected.spans")
                .description("Spans that the forwarding backend rejected as invalid")
                .register(meters);
        gaps = Counter.builder("gossamer.tracing.forward.gaps")
                .description("Times that retention deleted records before they were forwarded")
                .register(meters);
    }

    public Optional<String> problem() {
        return config.get().forward().map(target -> problem);
    }

    /** Counts the records that are still to be read for a target. */
    public static long backlog(TraceStore store, TracingConfig.Forward target) throws StorageException {
        return store.remaining(target.tier(), Positions.load(store, positionName(target)));
    }

    /** Forwards until it has caught up or must wait. One thread only; blocks on the network. */
    public void run(TraceStore store) throws StorageException {
        while (!closed && clock.monotonicNanos() - nextAttemptNanos >= 0) {
            TracingConfig.Forward target = config.get().forward().orElse(null);
            if (target == null) {
                return;
            }
            long position = Positions.load(store, positionName(target));
            TraceStore.Page page = Positions.read(store, target.tier(), position, batchSize);
            if (page.next() == position) {
                return;
            }
            List<SpanRecord> spans = Otlp.only(SpanRecord.class, Positions.own(page));
            boolean caughtUp = store.remaining(target.tier(), page.next()) == 0;
            if (spans.isEmpty() || deliver(target, spans)) {
                Positions.save(store, positionName(target), page.next());
                if (page.gap()) {
                    gaps.increment();
                    LOG.warn(
                            "Retention deleted spans before they could be forwarded; raise tracing.disk_max or tracing.retention");
                }
                if (caughtUp) {
                    return;
                }
            }
        }
    }

    /** Returns whether these spans are done with. A batch that the backend calls invalid is halved until the one bad span can be skipped. */
    private boolean deliver(TracingConfig.Forward target, List<SpanRecord> spans) {
        Response response;
        try {
            ClientTls tls = target.caPem().isEmpty() ? ClientTls.SYSTEM : ClientTls.of(target.caPem(), "", "", true);
            response = sender().send(
                            request(target, spans),
                            TIMEOUT,
                            Proxy.fromEnvironment(System.getenv(), target.url()),
                            tls,
                            Set.of(HttpCall.Option.KEEP_BODY))
                    .join();
        } catch (CompletionException | IllegalArgumentException e) {
            backOff(
                    target,
                    String.valueOf((e instanceof CompletionException ? requireNonNull(e.getCause()) : e).getMessage()),
                    0);
            return false;
        }
        if (response.status() / 100 == 2) {
            long refused = target.zipkin() ? 0 : Math.min(spans.size(), partiallyRejected(response));
            sent.increment(spans.size() - refused);
            rejected.increment(refused);
            if (problem != null) {
                LOG.info("Forwarding to {} has resumed", target.url().masked());
            }
            problem = null;
            backoffSeconds = 0;
            batchSize = Math.min(BATCH_MAX, batchSize + 1 + batchSize / 4);
            return true;
        }
        boolean invalid = response.status() == 400 || response.status() == 413;
        if (invalid && spans.size() > 1) {
            batchSize = spans.size() / 2;
            return false;
        }
        boolean skipped = invalid || !isRetried(response.status(), target);
        if (skipped && !invalid) {
            LOG.warn(
                    "The forwarding backend rejected {} spans with HTTP {}; they are skipped",
                    spans.size(),
                    response.status());
        }
        // Also after a skipped span, so that a backend that rejects everything does not drain the backlog.
        backOff(
                target,
                "HTTP " + response.status(),
                HttpDelivery.retryAfter(response, clock.wallMillis())
                        .map(Duration::toSeconds)
                        .orElse(0L));
        rejected.increment(skipped ? spans.size() : 0);
        return skipped;
    }

    /**
     * OTLP/HTTP retries 429, 502, 503 and 504; Zipkin also reports a storage outage as 500. Answers about the address or the credentials say
     * nothing about the spans, which wait until the configuration is corrected.
     */
    private static boolean isRetried(int status, TracingConfig.Forward target) {
        return status < 400
                || Set.of(401, 403, 404, 405, 407, 408, 429, 502, 503, 504).contains(status)
                || (target.zipkin() && status >= 500);
    }

    private static long partiallyRejected(Response response) {
        try {
            return Math.max(
                    0,
                    ExportTraceServiceResponse.parseFrom(response.body())
                            .getPartialSuccess()
                            .getRejectedSpans());
        } catch (InvalidProtocolBufferException e) {
            // Some backends acknowledge with JSON or text.
            return 0;
        }
    }

    private void backOff(TracingConfig.Forward target, String reason, long requestedSeconds) {
        String text = "Forwarding spans to " + target.url().masked() + " failed: " + reason
                + "; spans wait on disk, check the backend and tracing.forward";
        if (problem == null && !closed) {
            LOG.warn("{}", text);
        }
        problem = text;
        backoffSeconds = Math.min(BACKOFF_SECONDS_MAX, Math.max(1, backoffSeconds * 2));
        nextAttemptNanos =
                clock.monotonicNanos() + TimeUnit.SECONDS.toNanos(Math.max(backoffSeconds, requestedSeconds));
    }

    private static Request request(TracingConfig.Forward target, List<SpanRecord> spans) {
        ByteString.Output body = ByteString.newOutput();
        try (OutputStream gzip = new GZIPOutputStream(body)) {
            gzip.write(
                    target.zipkin()
                            ? SpanBytesEncoder.JSON_V2.encodeList(
                                    spans.stream().map(ZipkinMapper::toZipkin).toList())
                            : ExportTraceServiceRequest.newBuilder()
                                    .addAllResourceSpans(Otlp.resourceSpans(spans))
                                    .build()
                                    .toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> headers = new LinkedHashMap<>(target.headers());
        headers.put("Content-Type", target.zipkin() ? "application/json" : "application/x-protobuf");
        headers.put("Content-Encoding", "gzip");
        return new Request("POST", target.url(), headers, body.toByteString());
    }

    private static String positionName(TracingConfig.Forward target) {
        return target.tier() == Tier.KEPT ? "forward-kept" : "forward-all";
    }

    private synchronized HttpSender sender() {
        if (sender == null) {
            sender = new HttpSender("gossamer-forward");
        }
        return sender;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (sender != null) {
            sender.close();
        }
    }
}
