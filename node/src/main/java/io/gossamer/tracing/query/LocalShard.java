package io.gossamer.tracing.query;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.proto.LinkMinute;
import io.gossamer.proto.ProbeWindow;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.RecordBudget;
import io.gossamer.storage.trace.SpanName;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceHit;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Answers shard requests from this node's trace store and link history. Thread-safe. */
public final class LocalShard {
    /** This node's measurements of its links. */
    public interface LinkWindows {
        /** The windows that start in the minute, or none if another node measures that link. */
        List<ProbeWindow> read(LinkMinute minute) throws StorageException;
    }

    private static final int LIMIT_MAX = 20_000;
    private static final int NAMES_MAX = 10_000;

    private final Supplier<Optional<TraceStore>> store;
    private final LinkWindows links;
    /** Scans for several coordinators take turns, which bounds their memory. */
    private final Semaphore scans = new Semaphore(1, true);

    public LocalShard(Supplier<Optional<TraceStore>> store, LinkWindows links) {
        this.store = store;
        this.links = links;
    }

    public ShardReply read(ShardRequest request) {
        ShardReply.Builder reply = ShardReply.newBuilder();
        try {
            for (LinkMinute minute : request.getLinks().getMinutesList().stream()
                    .limit(FetchedProbes.MINUTES_MAX)
                    .toList()) {
                reply.addAllWindows(links.read(minute));
            }
            Optional<TraceStore> open = store.get();
            if (open.isPresent()) {
                read(open.get(), request, reply);
            }
            return reply.setNoStore(open.isEmpty()).build();
        } catch (StorageException failed) {
            throw new CallFailure(
                    CallFailure.Kind.UNAVAILABLE,
                    "failed to read local storage: " + failed.getMessage(),
                    "see the node's log",
                    failed);
        }
    }

    private void read(TraceStore open, ShardRequest asked, ShardReply.Builder reply) throws StorageException {
        ShardRequest request = asked.toBuilder()
                .setLimit(Math.max(1, Math.min(LIMIT_MAX, asked.getLimit())))
                .setMaxBytes(Math.max(1, Math.min(TraceFetcher.TRACE_BYTES_MAX, asked.getMaxBytes())))
                .build();
        switch (request.getReadCase()) {
            case FETCH -> fetch(open, request, reply);
            case FIND -> {
                for (TraceHit hit : open.find(
                        SearchConditions.filter(request.getFind()),
                        request.getFromNanos(),
                        request.getToNanos(),
                        request.getLimit())) {
                    reply.addHits(ShardReply.Hit.newBuilder()
                            .setTraceId(hit.traceId().bytes())
                            .setStartNanos(hit.startNanos()));
                }
                reply.setTruncated(reply.getHitsCount() >= request.getLimit());
            }
            case COUNTS ->
                reply.putAllSpansPerMinute(open.spansPerMinute(request.getFromNanos(), request.getToNanos()));
            case SCAN -> {
                QueryRun.acquire(scans);
                try {
                    SpanRows.scan(open, request, reply);
                } finally {
                    scans.release();
                }
            }
            case NAMES -> names(open, request.getNames().getService(), reply);
            case LOGS -> LogSearch.read(open, request, reply);
            case METRICS -> MetricQuery.read(open, request, asked.getLimit(), reply);
            case LINKS -> {}
            case READ_NOT_SET -> throw CallFailure.invalid("this node does not support the query", "upgrade it");
        }
    }

    private static void fetch(TraceStore open, ShardRequest request, ShardReply.Builder reply) throws StorageException {
        // A kept span is stored twice and must not count twice against the budget.
        Set<SpanRecord> records = new LinkedHashSet<>();
        RecordBudget budget = new RecordBudget(request.getMaxBytes());
        open.get(
                request.getFetch().getTraceIdsList().stream().map(TraceId::of).toList(),
                record -> !records.add(record) || budget.add(record));
        Otlp.resourceSpans(List.copyOf(records)).forEach(spans -> reply.addResourceSpans(spans.toByteString()));
        reply.setTruncated(budget.isExceeded());
    }

    private static void names(TraceStore open, String service, ShardReply.Builder reply) throws StorageException {
        List<SpanName> all = open.names();
        List<SpanName> own = all.stream()
                .filter(name -> service.isEmpty() || name.service().equalsIgnoreCase(service))
                .toList();
        reply.getNamesBuilder()
                .addAllServices(sortedNames(all.stream().map(SpanName::service)))
                .addAllOperations(sortedNames(own.stream().map(SpanName::operation)))
                .addAllRemoteServices(sortedNames(own.stream().map(SpanName::remoteService)));
    }

    static List<String> sortedNames(Stream<String> names) {
        return names.filter(name -> !name.isEmpty())
                .distinct()
                .sorted()
                .limit(NAMES_MAX)
                .toList();
    }
}
