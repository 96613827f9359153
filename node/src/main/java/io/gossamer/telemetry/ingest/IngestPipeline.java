package io.gossamer.telemetry.ingest;

import com.google.common.collect.Lists;
import com.google.protobuf.Message;
import io.gossamer.core.rpc.Caller;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.MetricOutcome;
import io.gossamer.storage.trace.MetricSample;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.Telemetry;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.internal.FollowedLines;
import io.gossamer.storage.trace.internal.SpanBatch;
import io.gossamer.telemetry.attributes.LogAttributes;
import io.gossamer.telemetry.clean.Cleaner;
import io.gossamer.telemetry.clean.RedactionRules;
import io.gossamer.telemetry.clean.SecretDigest;
import io.gossamer.telemetry.codec.DecodeBudget;
import io.gossamer.telemetry.codec.OtlpJson;
import io.gossamer.telemetry.codec.OtlpProto;
import io.gossamer.telemetry.codec.OtlpSpans;
import io.gossamer.telemetry.codec.SpanSlices;
import io.gossamer.telemetry.codec.TooLargeException;
import io.gossamer.telemetry.codec.ZipkinJson;
import io.gossamer.telemetry.codec.ZipkinProto;
import io.gossamer.telemetry.config.TracingConfig;
import io.gossamer.time.Clock;
import io.gossamer.tracing.clean.SpanProcessor;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceResponse;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceResponse;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceResponse;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Decodes, cleans, stores and counts a request. When a method returns, the records are in the write-ahead log. Confined to the ingest thread. */
public final class IngestPipeline {
    /** So many stay in the processor's cache from their cleaning to their last subscriber. */
    private static final int HOST_LOGS_PER_SLICE = 128;

    private final BodyBuffer buffer = new BodyBuffer();

    private final Supplier<TracingConfig> config;
    private final StoreHolder store;
    private final IngestCounters counters;
    private final List<SpanProcessor> plugins;
    private final Clock clock;
    private final Consumer<SpanBatch> onStored;
    private final Consumer<List<LogEntry>> onLogs;
    private final MetricStore metrics;
    private final SecretDigest digest;
    private @Nullable RedactionRules rules;
    private @Nullable Cleaner cleaner;
    private @Nullable OriginEnricher enricher;

    /** Of the request that is being handled. */
    private Caller sender = Caller.of(null, null);

    public IngestPipeline(
            Supplier<TracingConfig> config,
            StoreHolder store,
            IngestCounters counters,
            List<SpanProcessor> plugins,
            Clock clock,
            Consumer<SpanBatch> onStored,
            Consumer<List<LogEntry>> onLogs,
            MetricStore metrics,
            SecretDigest digest) {
        this.digest = digest;
        this.onLogs = onLogs;
        this.metrics = metrics;
        this.onStored = onStored;
        this.config = config;
        this.store = store;
        this.counters = counters;
        this.plugins = plugins;
        this.clock = clock;
    }

    /** Must be called before the first request. */
    public void enrichWith(OriginEnricher source) {
        enricher = source;
    }

    private Origin enriched(Origin origin) {
        return enricher == null ? origin : enricher.enrich(origin, sender);
    }

    BatchOutcome zipkin(Caller caller, InputStream content, boolean json) throws IOException, StorageException {
        sender = caller;
        ByteBuffer body = buffer.read(content, config.get().bodyBytesMax());
        BatchOutcome outcome = json ? storeSpans(ZipkinJson.read(toArray(body))) : storeSlices(body, ZipkinProto::read);
        syncIfConfigured();
        return outcome;
    }

    BatchOutcome loki(InputStream content, boolean json, HttpReceiver.LogDecoder decoder)
            throws IOException, StorageException {
        List<LogEntry> logs =
                decoder.read(toArray(buffer.read(content, config.get().bodyBytesMax())), json);
        BatchOutcome outcome = new BatchOutcome();
        onLogs.accept(append(Signal.LOGS, logs.size(), cleaner().logs(logs, nowNanos(), outcome), outcome));
        syncIfConfigured();
        return outcome;
    }

    /** Returns the signal's OTLP response. */
    Message otlp(Caller caller, Signal signal, InputStream content, boolean json) throws IOException, StorageException {
        sender = caller;
        ByteBuffer body = buffer.read(content, config.get().bodyBytesMax());
        Message response = switch (signal) {
            case SPANS -> spansResponse(json ? storeSpans(jsonSpans(body)) : storeSlices(body, OtlpSpans::read));
            case LOGS ->
                exportLogs(decode(body, json, ExportLogsServiceRequest.newBuilder())
                        .getResourceLogsList());
            case METRICS ->
                exportMetrics(decode(body, json, ExportMetricsServiceRequest.newBuilder())
                        .getResourceMetricsList());
        };
        syncIfConfigured();
        return response;
    }

    private static byte[] toArray(ByteBuffer body) {
        byte[] bytes = new byte[body.remaining()];
        body.get(bytes);
        return bytes;
    }

    private static <B extends Message.Builder> B decode(ByteBuffer body, boolean json, B request) throws IOException {
        if (json) {
            OtlpJson.read(toArray(body), request);
        } else {
            OtlpProto.read(toArray(body), request);
        }
        return request;
    }

    private static List<SpanRecord> jsonSpans(ByteBuffer body) throws IOException {
        List<ResourceSpans> resources =
                decode(body, true, ExportTraceServiceRequest.newBuilder()).getResourceSpansList();
        DecodeBudget budget = new DecodeBudget();
        for (ResourceSpans each : resources) {
            budget.spendScopes(each.getResource(), each.getSchemaUrl(), each.getScopeSpansCount());
        }
        return Otlp.spans(resources);
    }

    private static Message spansResponse(BatchOutcome outcome) {
        ExportTraceServiceResponse.Builder response = ExportTraceServiceResponse.newBuilder();
        if (outcome.lost() > 0) {
            response.getPartialSuccessBuilder()
                    .setRejectedSpans(outcome.lost())
                    .setErrorMessage(outcome.describeLosses());
        }
        return response.build();
    }

    private Message exportLogs(List<ResourceLogs> resources) throws IOException, StorageException {
        DecodeBudget budget = new DecodeBudget();
        for (ResourceLogs each : resources) {
            budget.spendScopes(each.getResource(), each.getSchemaUrl(), each.getScopeLogsCount());
        }
        List<LogEntry> logs = checkCount(Otlp.logs(resources));
        BatchOutcome outcome = new BatchOutcome();
        onLogs.accept(
                append(Signal.LOGS, logs.size(), cleaner().logs(logs, nowNanos(), outcome, this::enriched), outcome));
        ExportLogsServiceResponse.Builder response = ExportLogsServiceResponse.newBuilder();
        if (outcome.lost() > 0) {
            response.getPartialSuccessBuilder()
                    .setRejectedLogRecords(outcome.lost())
                    .setErrorMessage(outcome.describeLosses());
        }
        return response.build();
    }

    /** Stores logs that this node read from its own host. Announces the new ones as messages and fields, and the requests among the dropped. */
    public void hostLogs(
            HostLogBatch batch,
            Predicate<LogEntry> dropped,
            UnaryOperator<List<LogEntry>> finish,
            Consumer<List<LogEntry>> announce)
            throws StorageException {
        for (List<LogEntry> slice : Lists.partition(batch.entries(), HOST_LOGS_PER_SLICE)) {
            announce.accept(storeHostLogs(slice, dropped, finish));
        }
        for (List<LogEntry> slice : Lists.partition(batch.counted(), HOST_LOGS_PER_SLICE)) {
            storeHostLogs(slice, dropped, finish);
        }
        syncIfConfigured();
        // These come last, because a batch that the store refuses is offered again.
        for (List<LogEntry> slice : Lists.partition(batch.toCount(), HOST_LOGS_PER_SLICE)) {
            announce.accept(cleaner().logs(slice, nowNanos(), new BatchOutcome()).stream()
                    .map(FollowedLines::withoutLine)
                    .toList());
        }
    }

    private List<LogEntry> storeHostLogs(
            List<LogEntry> logs, Predicate<LogEntry> dropped, UnaryOperator<List<LogEntry>> finish)
            throws StorageException {
        BatchOutcome outcome = new BatchOutcome();
        List<LogEntry> kept = new ArrayList<>(logs.size());
        List<LogEntry> announced = new ArrayList<>(logs.size());
        for (LogEntry entry : cleaner().logs(logs, nowNanos(), outcome)) {
            if (dropped.test(entry)) {
                outcome.rejected(entry.service(), Cleaner.FILTERED);
                if (LogAttributes.isRequest(entry.log().getAttributesList())) {
                    announced.add(entry);
                }
            } else {
                kept.add(entry);
            }
        }
        announced.addAll(append(Signal.LOGS, logs.size(), finish.apply(kept), outcome));
        announced.replaceAll(FollowedLines::withoutLine);
        return announced;
    }

    private Message exportMetrics(List<ResourceMetrics> resources) throws IOException, StorageException {
        DecodeBudget budget = new DecodeBudget();
        for (ResourceMetrics each : resources) {
            budget.spendScopes(each.getResource(), each.getSchemaUrl(), each.getScopeMetricsCount());
        }
        List<MetricSample> samples = checkCount(MetricSample.of(resources));
        BatchOutcome outcome = new BatchOutcome();
        List<MetricSample> cleaned = cleaner().metrics(samples, digest, nowNanos(), outcome);
        Set<MetricSample> unwritten = Collections.newSetFromMap(new IdentityHashMap<>());
        unwritten.addAll(cleaned);
        try {
            if (!cleaned.isEmpty()) {
                // The search for causes asks only nodes that have a trace store.
                store.get();
                metrics.append(cleaned, config.get().limits().seriesMax(), (sample, result) -> {
                    unwritten.remove(sample);
                    if (result == MetricOutcome.STORED) {
                        outcome.stored(sample.origin().service());
                    } else {
                        outcome.rejected(
                                sample.origin().service(), result.name().toLowerCase(Locale.ROOT));
                    }
                });
                if (config.get().syncEachRequest()) {
                    metrics.sync();
                }
            }
        } finally {
            unwritten.forEach(sample -> outcome.rejected(sample.origin().service(), "storage"));
            counters.add(Signal.METRICS, samples.size(), outcome);
        }

        ExportMetricsServiceResponse.Builder response = ExportMetricsServiceResponse.newBuilder();
        if (outcome.lost() > 0) {
            response.getPartialSuccessBuilder()
                    .setRejectedDataPoints(outcome.lost())
                    .setErrorMessage(outcome.describeLosses());
        }
        return response.build();
    }

    private BatchOutcome storeSlices(ByteBuffer body, SpanSlices.Decoder decoder) throws IOException, StorageException {
        BatchOutcome outcome = new BatchOutcome();
        SpanSlices.read(body, decoder, slice -> outcome.add(storeSpans(slice)));
        return outcome;
    }

    private BatchOutcome storeSpans(List<SpanRecord> spans) throws IOException, StorageException {
        BatchOutcome outcome = new BatchOutcome();
        onStored.accept(new SpanBatch(append(
                Signal.SPANS,
                spans.size(),
                cleaner().spans(checkCount(spans), nowNanos(), outcome, this::enriched),
                outcome)));
        return outcome;
    }

    /** Returns the records that were new. */
    private <T extends Telemetry> List<T> append(Signal signal, int received, List<T> records, BatchOutcome outcome)
            throws StorageException {
        Set<Telemetry> duplicates = Collections.newSetFromMap(new IdentityHashMap<>());
        List<T> stored;
        try {
            if (!records.isEmpty()) {
                store.get().append(Tier.RECENT, records, duplicates::add);
            }
            stored = duplicates.isEmpty()
                    ? records
                    : records.stream()
                            .filter(record -> !duplicates.contains(record))
                            .toList();
            stored.forEach(record -> outcome.stored(record.service()));
            duplicates.forEach(record -> outcome.rejected(record.service(), BatchOutcome.DUPLICATE));
        } catch (StorageException | RuntimeException e) {
            records.forEach(record -> outcome.rejected(record.service(), "storage"));
            throw e;
        } finally {
            counters.add(signal, received, outcome);
        }

        return stored;
    }

    private void syncIfConfigured() throws StorageException {
        if (config.get().syncEachRequest() && store.isUsed()) {
            store.get().sync();
        }
    }

    private static <T> List<T> checkCount(List<T> records) throws TooLargeException {
        DecodeBudget.checkRecords(records.size());
        return records;
    }

    private Cleaner cleaner() {
        RedactionRules wanted = config.get().redaction();
        if (cleaner == null || !wanted.equals(rules)) {
            rules = wanted;
            cleaner = new Cleaner(wanted, plugins);
        }
        return cleaner;
    }

    private long nowNanos() {
        return clock.wallMillis() * 1_000_000;
    }
}
