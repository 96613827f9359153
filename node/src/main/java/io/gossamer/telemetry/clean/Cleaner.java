package io.gossamer.telemetry.clean;

import io.gossamer.storage.trace.FlatSpan;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.MetricSample;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.RecordBudget;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.Telemetry;
import io.gossamer.storage.trace.internal.FollowedLines;
import io.gossamer.tracing.clean.SpanProcessor;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.metrics.v1.DataPointFlags;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a batch through validation, plug-ins, redaction and truncation, in that order. Confined to the ingest thread. */
@SuppressWarnings("ReferenceEquality") // an unchanged origin keeps its identity
public final class Cleaner {
    /** The reason of a span that a plug-in dropped on purpose. */
    public static final String FILTERED = "filtered";

    private static final Logger LOG = LoggerFactory.getLogger(Cleaner.class);
    private static final int RECORD_BYTES_MAX = 3 << 20;
    /** Each element becomes an object whenever its record is read. It takes at least two bytes, so small records need no count. */
    private static final int ELEMENTS_MAX = 100_000;

    /** Series are listed from memory, so their descriptions must be small. */
    private static final int SERIES_BYTES_MAX = 8 << 10;

    /** Is told of every change and every rejected record. */
    public interface Listener {
        void repaired(String service, String reason);

        void rejected(String service, String reason);
    }

    private final Scrubber scrubber;
    private final LogScrubber logScrubber;
    private final List<SpanProcessor> plugins;
    private final Set<Class<?>> loggedFailures = new HashSet<>();

    public Cleaner(RedactionRules rules, List<SpanProcessor> plugins) {
        this.scrubber = new Scrubber(rules);
        logScrubber = new LogScrubber(rules, scrubber);
        this.plugins = plugins;
    }

    public List<SpanRecord> spans(List<SpanRecord> spans, long nowNanos, Listener listener) {
        return spans(spans, nowNanos, listener, UnaryOperator.identity());
    }

    /** @param enrich is applied once to each origin, before it is redacted */
    public List<SpanRecord> spans(
            List<SpanRecord> spans, long nowNanos, Listener listener, UnaryOperator<Origin> enrich) {
        Validator validator = new Validator(nowNanos);
        Batch batch = new Batch(listener, enrich);
        List<SpanRecord> cleaned = new ArrayList<>(spans.size());
        for (SpanRecord received : spans) {
            Origin origin = batch.select(received.origin());
            FlatSpan flat = received.flat();
            // Most spans need no change, and are stored without ever becoming an OTLP message.
            if (flat != null
                    && plugins.isEmpty()
                    && validator.accepts(flat)
                    && scrubber.accepts(flat)
                    && flat.sizeBound() <= 2 * ELEMENTS_MAX
                    && !batch.originTooLarge) {
                cleaned.add(origin == received.origin() ? received : new SpanRecord(origin, flat));
                continue;
            }
            SpanRecord span = validator.process(received, batch);
            for (int i = 0; span != null && i < plugins.size(); i++) {
                span = runPlugin(plugins.get(i), span, batch);
                span = span == null ? null : validator.process(span, batch);
            }
            if (span == null) {
                listener.rejected(batch.service, batch.rejection);
                continue;
            }
            span = scrubber.process(new SpanRecord(batch.select(span.origin()), span.span()), batch);
            if (batch.fits(span, span.span().getSerializedSize())) {
                cleaned.add(span);
            }
        }
        return cleaned;
    }

    public List<LogEntry> logs(List<LogEntry> logs, long nowNanos, Listener listener) {
        return logs(logs, nowNanos, listener, UnaryOperator.identity());
    }

    public List<LogEntry> logs(List<LogEntry> logs, long nowNanos, Listener listener, UnaryOperator<Origin> enrich) {
        Validator validator = new Validator(nowNanos);
        Batch batch = new Batch(listener, enrich);
        List<LogEntry> cleaned = new ArrayList<>(logs.size());
        MaskedRepeats repeats = new MaskedRepeats();
        for (LogEntry received : logs) {
            Origin origin = batch.select(received.origin());
            LogRecord valid = validator.repair(received.log(), batch);
            LogEntry entry = new LogEntry(origin, logScrubber.scrub(received.origin(), valid, batch));
            // Followed lines already differ in their observed time.
            if (entry.log() != valid && !FollowedLines.areFrom(origin)) {
                entry = repeats.distinct(entry, valid);
            }
            if (batch.fits(entry, entry.log().getSerializedSize())) {
                cleaned.add(entry);
            }
        }
        return cleaned;
    }

    public List<MetricSample> metrics(
            List<MetricSample> samples, SecretDigest digest, long nowNanos, Listener listener) {
        Validator validator = new Validator(nowNanos);
        Batch batch = new Batch(listener, UnaryOperator.identity());
        List<MetricSample> cleaned = new ArrayList<>(samples.size());
        for (MetricSample sample : samples) {
            Origin origin = batch.select(sample.origin());
            int seriesBytes = sample.metric().getSerializedSize()
                    + sample.attributes().stream()
                            .mapToInt(KeyValue::getSerializedSize)
                            .sum();
            if (batch.fits(seriesBytes, SERIES_BYTES_MAX)
                    && batch.fits(sample.point().getSerializedSize(), 8 * SERIES_BYTES_MAX)) {
                cleaned.add(
                        scrubber.scrub(validator.repair(withGapMarked(sample, batch), batch), origin, digest, batch));
            }
        }
        return cleaned;
    }

    /** A point without a value is a gap. Read as zero, it would look like a counter's reset. */
    private static MetricSample withGapMarked(MetricSample sample, Batch batch) {
        int gap = DataPointFlags.DATA_POINT_FLAGS_NO_RECORDED_VALUE_MASK_VALUE;
        if (sample.point() instanceof NumberDataPoint point
                && point.getValueCase() == NumberDataPoint.ValueCase.VALUE_NOT_SET
                && (point.getFlags() & gap) == 0) {
            batch.repaired("no_value");
            return sample.withPoint(
                    point.toBuilder().setFlags(point.getFlags() | gap).build());
        }
        return sample;
    }

    private @Nullable SpanRecord runPlugin(SpanProcessor plugin, SpanRecord span, Batch batch) {
        try {
            return plugin.process(span, batch);
        } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
            if (loggedFailures.add(plugin.getClass())) {
                LOG.error(
                        "Span processor {} failed; the spans it fails on are rejected",
                        plugin.getClass().getName(),
                        e);
            }
            batch.rejecting("processor_failed");
            return null;
        }
    }

    /** Attributes reports to the service of the current record. */
    private final class Batch implements SpanProcessor.Report {
        private final IdentityHashMap<Origin, Origin> origins = new IdentityHashMap<>();
        private final Listener listener;
        private final UnaryOperator<Origin> enrich;
        String service = "";
        String rejection = FILTERED;
        boolean originTooLarge;
        private final Set<Origin> tooLarge = Collections.newSetFromMap(new IdentityHashMap<>());

        Batch(Listener listener, UnaryOperator<Origin> enrich) {
            this.enrich = enrich;
            this.listener = listener;
        }

        /** Starts a record and returns its scrubbed origin. */
        Origin select(Origin raw) {
            Origin origin = origins.get(raw);
            if (origin == null) {
                List<String> repairs = new ArrayList<>();
                origin = scrubber.scrub(enrich.apply(raw), repairs::add);
                origins.put(raw, origin);
                if (RecordBudget.elements(origin) > ELEMENTS_MAX
                        || origin.resource().getSerializedSize()
                                        + origin.scope().getSerializedSize()
                                > RECORD_BYTES_MAX) {
                    tooLarge.add(origin);
                }
                for (String reason : repairs) {
                    listener.repaired(origin.service(), reason);
                }
            }
            service = origin.service();
            originTooLarge = !tooLarge.isEmpty() && tooLarge.contains(origin);
            rejection = FILTERED;
            return origin;
        }

        boolean fits(Telemetry record, int bytes) {
            return fits(bytes, RECORD_BYTES_MAX)
                    && (bytes <= 2 * ELEMENTS_MAX || fits(RecordBudget.elements(record), ELEMENTS_MAX));
        }

        boolean fits(long size, int sizeMax) {
            boolean fits = size <= sizeMax && !originTooLarge;
            if (!fits) {
                listener.rejected(service, "too_large");
            }
            return fits;
        }

        @Override
        public void repaired(String reason) {
            listener.repaired(service, reason);
        }

        @Override
        public void rejecting(String reason) {
            rejection = reason;
        }
    }
}
