package io.gossamer.tracing.query;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.CallAttribution;
import io.gossamer.proto.GetTraceReply;
import io.gossamer.proto.TraceSpan;
import io.gossamer.proto.TraceSummary;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.spans.CriticalPath;
import io.gossamer.telemetry.spans.SpanNode;
import io.gossamer.tracing.blame.ClockOffset;
import io.gossamer.tracing.blame.ProbeHistory;
import io.gossamer.tracing.blame.TraceAttribution;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** A trace as the API presents it: on one clock, with its critical path and a verdict on each cross-host call. */
final class TraceView {
    private static final int SERVICES_MAX = 1_000;

    private final AssembledTrace trace;
    private final List<SpanNode> spans;
    private final boolean rawTimes;
    private final Map<String, ClockOffset> clocks;
    private final List<CriticalPath.Section> criticalPath;
    private final TraceAttribution calls;
    private final Map<SpanNode, Long> offsets = new HashMap<>();
    private final Set<String> hosts = new LinkedHashSet<>();
    private final long originNanos;

    TraceView(AssembledTrace trace, ProbeHistory probes, boolean rawTimes) {
        this.trace = trace;
        this.rawTimes = rawTimes;
        spans = trace.tree().spans();
        clocks = rawTimes ? Map.of() : ClockOffset.ofHosts(trace.tree(), probes);
        long earliest = Long.MAX_VALUE;
        for (SpanNode span : spans) {
            earliest = span.timed ? Math.min(earliest, corrected(span, span.startNanos)) : earliest;
        }
        originNanos = earliest == Long.MAX_VALUE ? 0 : earliest;
        for (SpanNode span : spans) {
            hosts.add(span.host);
            offsets.put(
                    span,
                    span.timed
                            ? corrected(span, span.startNanos) - originNanos
                            : offsets.getOrDefault(span.parent(), 0L));
        }
        criticalPath = CriticalPath.of(trace.tree().root(), this::offset);
        calls = new TraceAttribution(trace.tree(), criticalPath, this::offset, probes, trace.hops());
    }

    /** The verdict on each cross-host call, by its client span. */
    Map<SpanNode, CallAttribution> calls() {
        return calls.all();
    }

    private long corrected(SpanNode span, long nanos) {
        return nanos - clocks.getOrDefault(span.host, ClockOffset.ZERO).nanos();
    }

    private long offset(SpanNode span) {
        return offsets.getOrDefault(span, 0L);
    }

    private long durationNanos() {
        long read = 0;
        for (SpanNode span : spans) {
            read = Math.max(read, offset(span) + span.durationNanos);
        }
        if (!trace.isPartial()) {
            return read;
        }
        LongSummaryStatistics times = trace.outline().spans().stream()
                .filter(span -> span.timed)
                .flatMapToLong(span -> LongStream.of(
                        corrected(span, span.startNanos), corrected(span, span.startNanos) + span.durationNanos))
                .summaryStatistics();
        return times.getCount() == 0 ? read : Math.max(read, times.getMax() - times.getMin());
    }

    /** The verdict covers the calls between the two nodes of {@code link}, or all calls if that is empty. */
    TraceSummary summary(Set<String> link) {
        SpanNode root = trace.outline().root();
        List<SpanNode> all = trace.outline().spans();
        int errors = 0;
        int missingParents = 0;
        Set<String> services = new LinkedHashSet<>();
        for (SpanNode span : all) {
            errors += span.error ? 1 : 0;
            missingParents += span.isParentMissing() ? 1 : 0;
            if (services.size() < SERVICES_MAX) {
                services.add(span.service);
            }
        }
        TraceSummary.Builder summary = TraceSummary.newBuilder()
                .setTraceId(trace.id().toString())
                .setService(root.service)
                .setOperation(root.operation)
                .setDurationSeconds(durationNanos() / 1e9)
                .setStart(Timestamps.fromNanos(trace.startNanos(0)))
                .setSpans(all.size())
                .setErrors(errors)
                .setMissingParents(missingParents)
                .addAllServices(services)
                .addAllNodes(hosts);
        calls.summarize(link, summary);
        return summary.build();
    }

    void describe(GetTraceReply.Builder reply) {
        Map<SpanNode, List<CriticalPath.Section>> critical =
                criticalPath.stream().collect(Collectors.groupingBy(CriticalPath.Section::span));
        Map<Origin, Integer> resources = new LinkedHashMap<>();
        for (SpanNode span : spans) {
            TraceSpan.Builder out = describe(span)
                    .setResource(resources.computeIfAbsent(span.records.get(0).origin(), absent -> resources.size()));
            for (CriticalPath.Section section : critical.getOrDefault(span, List.of())) {
                out.addCriticalPathBuilder()
                        .setOffsetSeconds(section.fromNanos() / 1e9)
                        .setDurationSeconds((section.toNanos() - section.fromNanos()) / 1e9);
            }
            reply.addSpans(out);
        }
        for (Origin origin : resources.keySet()) {
            reply.addResourcesBuilder()
                    .putAllAttributes(texts(origin.resource().getAttributesList()))
                    .setScope((origin.scope().getName() + " " + origin.scope().getVersion()).strip());
        }
        if (!rawTimes) {
            hosts.forEach(host -> {
                ClockOffset offset = clocks.getOrDefault(host, ClockOffset.ZERO);
                reply.addClocksBuilder()
                        .setNode(host)
                        .setMeasured(clocks.containsKey(host))
                        .setOffsetSeconds(offset.nanos() / 1e9)
                        .setErrorBoundSeconds(offset.boundNanos() / 1e9);
            });
        }
    }

    private TraceSpan.Builder describe(SpanNode span) {
        TraceSpan.Builder out = TraceSpan.newBuilder()
                .setSpanId(HexFormat.of().toHexDigits(span.id))
                .setParentSpanId(span.parentId == 0 ? "" : HexFormat.of().toHexDigits(span.parentId))
                .setParentMissing(span.isParentMissing())
                .setDepth(span.depth())
                .setService(span.service)
                .setOperation(span.operation)
                .setKind(
                        span.isLocal()
                                ? "internal"
                                : span.kind.name().replace("SPAN_KIND_", "").toLowerCase(Locale.ROOT))
                .setNode(span.host)
                .setOffsetSeconds(offset(span) / 1e9)
                .setDurationSeconds(span.durationNanos / 1e9)
                .setError(span.error);
        if (span.timed) {
            out.setStart(Timestamps.fromNanos(span.startNanos));
        }
        calls.call(span).ifPresent(out::setCall);
        for (SpanRecord record : span.records) {
            Span part = record.span();
            out.putAllAttributes(texts(part.getAttributesList()));
            if (out.getStatusMessage().isEmpty()) {
                out.setStatusMessage(part.getStatus().getMessage());
            }
            for (Span.Event event : part.getEventsList()) {
                long at = event.getTimeUnixNano() == 0 || originNanos == 0
                        ? offset(span)
                        : corrected(span, event.getTimeUnixNano()) - originNanos;
                out.addEventsBuilder()
                        .setName(event.getName())
                        .setOffsetSeconds(at / 1e9)
                        .putAllAttributes(texts(event.getAttributesList()));
            }
            for (Span.Link link : part.getLinksList()) {
                out.addLinksBuilder()
                        .setTraceId(hex(link.getTraceId()))
                        .setSpanId(hex(link.getSpanId()))
                        .putAllAttributes(texts(link.getAttributesList()));
            }
        }
        return out;
    }

    static String hex(ByteString id) {
        return id.size() == 16 ? TraceId.of(id).toString() : HexFormat.of().formatHex(id.toByteArray());
    }

    static Map<String, String> texts(List<KeyValue> attributes) {
        Map<String, String> texts = new TreeMap<>();
        attributes.forEach(attribute -> texts.put(attribute.getKey(), Attributes.text(attribute.getValue())));
        return texts;
    }
}
