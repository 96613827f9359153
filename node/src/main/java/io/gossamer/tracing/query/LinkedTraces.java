package io.gossamer.tracing.query;

import com.google.protobuf.ByteString;
import io.gossamer.proto.IncomingLink;
import io.gossamer.proto.LinkedTrace;
import io.gossamer.proto.LinkedTracesReply;
import io.gossamer.proto.LinkedTracesRequest;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.TraceSummary;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.SpanLink;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.query.QueryRun;
import io.gossamer.telemetry.query.TraceIdParser;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Follows span links from a trace and to it. Each linked trace is listed once per direction, with one of its links. */
public final class LinkedTraces {
    private static final int TRACES_MAX = 50;

    private LinkedTraces() {}

    public static LinkedTracesReply find(TraceQueries queries, LinkedTracesRequest request) {
        TraceId id = TraceIdParser.parse(request.getTraceId());
        Map<TraceId, LinkedTrace.Builder> outgoing = new TreeMap<>();
        Map<TraceId, LinkedTrace.Builder> incoming = new TreeMap<>();
        LinkedTracesReply.Builder reply = queries.run(run -> {
            for (SpanRecord record :
                    TraceFetcher.one(run, id).map(AssembledTrace::records).orElse(List.of())) {
                for (Span.Link link : record.span().getLinksList()) {
                    SpanLink target = SpanLink.of(link);
                    if (!target.traceId().equals(id) && !target.traceId().isZero()) {
                        add(run, outgoing, "outgoing", target.traceId(), record.spanId(), target.spanId());
                    }
                }
            }
            run.askAll(ShardRequest.newBuilder().setLinksTo(id.bytes())).forEach((node, shard) -> {
                for (IncomingLink link : shard.getIncomingLinksList()) {
                    add(
                            run,
                            incoming,
                            "incoming",
                            TraceId.of(link.getTraceId()),
                            link.getTargetSpanId(),
                            link.getSpanId());
                }
                if (shard.getTruncated()) {
                    run.warn(node + " is still summarizing older spans, so links to this trace may be missing.");
                }
            });
            return LinkedTracesReply.newBuilder().setCoverage(run.coverage());
        });
        List<TraceId> ids = Stream.concat(outgoing.keySet().stream(), incoming.keySet().stream())
                .distinct()
                .toList();
        Map<String, TraceSummary> summaries = new HashMap<>();
        queries.summaries(ids, Set.of()).forEach(summary -> summaries.put(summary.getTraceId(), summary));
        Stream.concat(outgoing.values().stream(), incoming.values().stream()).forEach(trace -> {
            TraceSummary summary = summaries.get(trace.getTraceId());
            reply.addTraces(summary == null ? trace : trace.setSummary(summary));
        });
        return reply.build();
    }

    private static void add(
            QueryRun run,
            Map<TraceId, LinkedTrace.Builder> traces,
            String direction,
            TraceId id,
            long own,
            long linked) {
        if (traces.size() < TRACES_MAX) {
            traces.computeIfAbsent(
                    id,
                    absent -> LinkedTrace.newBuilder()
                            .setTraceId(id.toString())
                            .setDirection(direction)
                            .setSpanId(HexFormat.of().toHexDigits(own))
                            .setLinkedSpanId(HexFormat.of().toHexDigits(linked)));
        } else if (!traces.containsKey(id)) {
            run.warn("Only " + TRACES_MAX + " " + direction + " links are listed.");
        }
    }

    /** The shard's side. It returns one trace more than is listed, so that the queried node can tell that there are more. */
    static void read(TraceStore store, ByteString traceId, ShardReply.Builder reply) throws StorageException {
        TraceId target = TraceId.of(traceId);
        Set<TraceId> sources = new HashSet<>();
        boolean whole = store.summaries().linksTo(target, span -> {
            TraceId source = new TraceId(span.traceHigh(), span.traceLow());
            for (SpanLink link : span.links()) {
                if (link.traceId().equals(target) && !source.equals(target) && sources.add(source)) {
                    reply.addIncomingLinksBuilder()
                            .setTraceId(source.bytes())
                            .setSpanId(span.spanId())
                            .setTargetSpanId(link.spanId());
                }
            }
            return sources.size() <= TRACES_MAX;
        });
        reply.setTruncated(!whole);
    }
}
