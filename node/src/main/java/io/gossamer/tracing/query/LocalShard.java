package io.gossamer.tracing.query;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.LinkMinute;
import io.gossamer.proto.ProbeWindow;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.SpanTotals;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.SpanName;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.storage.trace.internal.MetricSource;
import io.gossamer.telemetry.query.LogReader;
import io.gossamer.telemetry.query.ReadBudget;
import io.gossamer.telemetry.query.Shards;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers shard requests from this node's trace store and link history. Thread-safe. */
public final class LocalShard {
    /** This node's measurements of its links. */
    public interface LinkWindows {
        /** The windows that start in the minute, or none if another node measures that link. */
        List<ProbeWindow> read(LinkMinute minute) throws StorageException;
    }

    private static final int LIMIT_MAX = 20_000;
    private static final int NAMES_MAX = 10_000;

    /** A metric is listed for this long after its last point. */
    private static final long METRICS_LISTED_NANOS = Duration.ofDays(3).toNanos();

    private final Supplier<Optional<TraceStore>> store;
    private final LongFunction<Optional<MetricSource>> metrics;
    private final LinkWindows links;
    private final Supplier<String> name;
    private final Rosters rosters = new Rosters();
    private volatile Optional<LogReader> logs = Optional.empty();
    /** Large reads for several coordinators take turns, which bounds their memory. */
    private final Semaphore scans = new Semaphore(1, true);

    public LocalShard(Supplier<Optional<TraceStore>> store, LinkWindows links, Supplier<String> name) {
        this(store, since -> Optional.empty(), links, name);
    }

    /**
     * @param metrics gives the application metrics that have points since a time
     * @param name of this node, which queries can test
     */
    public LocalShard(
            Supplier<Optional<TraceStore>> store,
            LongFunction<Optional<MetricSource>> metrics,
            LinkWindows links,
            Supplier<String> name) {
        this.metrics = metrics;
        this.name = name;
        this.store = store;
        this.links = links;
    }

    public void readLogsWith(LogReader reader) {
        logs = Optional.of(reader);
    }

    public String name() {
        return name.get();
    }

    /** What a relay makes of its members' replies: their totals added up, or null for a read whose replies must stay apart. */
    public static @Nullable ShardReply merge(ShardRequest request, List<ShardReply> replies) {
        if (!request.hasTotals() || request.hasLinks()) {
            return null;
        }
        return ShardReply.newBuilder()
                .setTotals(
                        Totals.merge(replies.stream().map(ShardReply::getTotals).toList()))
                .build();
    }

    /** Whether a read may take tens of megabytes and therefore waits for its turn. None is the first round of its query. */
    public static boolean isLarge(ShardRequest request) {
        return switch (request.getReadCase()) {
            case FETCH ->
                request.getMaxBytes() > TraceFetcher.BATCH_BYTES
                        || request.getFetch().getImportantFirst()
                        || request.getFetch().getOutlineRows() > 0;
            case SCAN -> true;
            case METRICS -> request.getLimit() > 0;
            default -> false;
        };
    }

    public ShardReply read(ShardRequest request) {
        return read(request, null);
    }

    /** @param direct takes this node's name and fetched spans, which then need not be encoded in the reply */
    public ShardReply read(ShardRequest request, @Nullable BiConsumer<String, List<SpanRecord>> direct) {
        ShardReply.Builder reply = ShardReply.newBuilder();
        try {
            for (LinkMinute minute : request.getLinks().getMinutesList().stream()
                    .limit(FetchedProbes.MINUTES_MAX)
                    .toList()) {
                reply.addAllWindows(links.read(minute));
            }
            if (request.hasRosters()) {
                rosters.answer(request.getRosters(), reply);
                return reply.build();
            }
            if (request.hasMetrics()) {
                Optional<MetricSource> source =
                        metrics.apply(Math.min(request.getFromNanos(), request.getToNanos() - METRICS_LISTED_NANOS));
                if (source.isPresent()) {
                    inTurn(request, () -> MetricQuery.read(source.get(), request, request.getLimit(), reply));
                }
                return reply.setNoStore(source.isEmpty()).build();
            }
            Optional<TraceStore> open = store.get();
            if (open.isPresent()) {
                inTurn(request, () -> read(open.get(), request, reply, direct));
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

    private void read(
            TraceStore open,
            ShardRequest asked,
            ShardReply.Builder reply,
            @Nullable BiConsumer<String, List<SpanRecord>> direct)
            throws StorageException {
        ShardRequest request = asked.toBuilder()
                .setLimit(Math.max(1, Math.min(LIMIT_MAX, asked.getLimit())))
                .setMaxBytes(Math.max(1, Math.min(TraceFetcher.TRACE_BYTES_MAX, asked.getMaxBytes())))
                .build();
        switch (request.getReadCase()) {
            case FETCH -> ShardTraces.fetch(open, name.get(), request, reply, direct);
            case FIND -> find(open, request, reply);
            case COUNTS -> {
                reply.putAllSpansPerMinute(open.spansPerMinute(request.getFromNanos(), request.getToNanos()))
                        .setHasSummaries(true);
                // The request has a minute of margin at each end.
                List<Long> logged = LoggedTotals.minutes(
                        open,
                        request.getFromNanos() / TimeRange.MINUTE_NANOS + 1,
                        request.getToNanos() / TimeRange.MINUTE_NANOS - 1);
                if (!logged.isEmpty()) {
                    reply.addLoggedMinutes(logged.get(0)).addLoggedMinutes(logged.get(logged.size() - 1));
                }
            }
            case TOTALS -> {
                SpanTotals totals = Totals.read(open, request);
                reply.setTotals(name.get().isEmpty() ? totals : Totals.from(name.get(), totals));
            }
            case LINKS_TO -> LinkedTraces.read(open, request.getLinksTo(), reply);
            case SCAN -> SpanRows.scan(open, request, reply);
            case NAMES -> names(open, request.getNames().getService(), reply);
            case LOGS, LOG_SUMMARY, LOG_RANGE -> {
                if (logs.isPresent()) {
                    logs.get().read(open, request, reply);
                }
            }
            case AGGREGATION -> SpanAggregator.read(open, name.get(), asked, reply);
            case LINKS -> {}
            default -> throw CallFailure.invalid(Shards.UNSUPPORTED, "upgrade it");
        }
    }

    private interface Read {
        void run() throws StorageException;
    }

    private void inTurn(ShardRequest request, Read read) throws StorageException {
        if (!isLarge(request)) {
            read.run();
            return;
        }
        ReadBudget.acquire(scans, ReadBudget.WAIT_NANOS_MAX);
        try {
            read.run();
        } finally {
            scans.release();
        }
    }

    private void find(TraceStore open, ShardRequest request, ShardReply.Builder reply) throws StorageException {
        if (!request.getOnlyTraceId().isEmpty()) {
            ShardTraces.test(open, request, reply);
        } else {
            SpanFinder.read(open, name.get(), request, reply);
        }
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
