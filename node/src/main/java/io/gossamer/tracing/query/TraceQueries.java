package io.gossamer.tracing.query;

import com.google.protobuf.Timestamp;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.AppMetricsReply;
import io.gossamer.proto.AppMetricsRequest;
import io.gossamer.proto.CallAttribution;
import io.gossamer.proto.DependencyHistoryReply;
import io.gossamer.proto.GetTraceReply;
import io.gossamer.proto.GetTraceRequest;
import io.gossamer.proto.LinkImpactReply;
import io.gossamer.proto.LinkImpactRequest;
import io.gossamer.proto.SearchLogsReply;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.proto.SearchTracesReply;
import io.gossamer.proto.SearchTracesRequest;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceNamesReply;
import io.gossamer.proto.ServiceNamesRequest;
import io.gossamer.proto.ServiceStatsReply;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.TraceSummary;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.PageTokens;
import io.gossamer.telemetry.query.QueryRun;
import io.gossamer.telemetry.query.ReadMemory;
import io.gossamer.telemetry.query.Shards;
import io.gossamer.telemetry.query.StoreQueries;
import io.gossamer.telemetry.query.TraceIdParser;
import io.gossamer.telemetry.spans.CallVerdicts;
import io.gossamer.text.Escape;
import io.gossamer.tracing.blame.ProbeHistory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The handlers of the {@code TraceQuery} service. They block, and any thread may call them. */
public final class TraceQueries implements StoreQueries {
    /** In a search: the network verdict, without links that are merely long. */
    private static final String FAULT = "fault";

    private final Shards shards;
    private final LongSupplier wallMillis;
    private final LongSupplier nanoTime;
    private final ServiceQueries services = new ServiceQueries(ServiceQueries.PAIRED_SPANS_MAX);
    private final ReadMemory memory;
    private volatile BiFunction<QueryRun, SearchLogsRequest, SearchLogsReply.Builder> logSearch =
            (run, request) -> SearchLogsReply.newBuilder();

    public TraceQueries(Shards shards, LongSupplier wallMillis, LongSupplier nanoTime) {
        this(shards, wallMillis, nanoTime, new ReadMemory());
    }

    private TraceQueries(Shards shards, LongSupplier wallMillis, LongSupplier nanoTime, ReadMemory memory) {
        this.memory = memory;
        this.shards = shards;
        this.wallMillis = wallMillis;
        this.nanoTime = nanoTime;
    }

    /** The same queries on one node alone, within the same limits. */
    public TraceQueries onlyOn(Supplier<String> node) {
        TraceQueries queries = new TraceQueries(new OneShard(shards, node), wallMillis, nanoTime, memory);
        queries.logSearch = logSearch;
        return queries;
    }

    /** Runs one query under this node's concurrency and memory limits. */
    @Override
    public <R> R run(Function<QueryRun, R> query) {
        return memory.with(budget -> query.apply(new QueryRun(shards, budget, nanoTime)));
    }

    /** Lets a trace show its logs. */
    public void findLogsWith(BiFunction<QueryRun, SearchLogsRequest, SearchLogsReply.Builder> search) {
        logSearch = search;
    }

    @Override
    public ReadMemory memory() {
        return memory;
    }

    public ServiceQueries services() {
        return services;
    }

    /** The one node that has this address or host name. */
    @Override
    public Optional<String> nodeAt(String address) {
        return shards.nodeAt(address);
    }

    /** Distinguishes a trace that does not exist from one that may be on a node that did not answer. */
    public static CallFailure notFound(QueryRun run, TraceId id) {
        Set<String> missing = new TreeSet<>(run.missingNodes());
        return new CallFailure(
                CallFailure.Kind.NOT_FOUND,
                "trace " + id + " was not found",
                missing.isEmpty()
                        ? whyAbsent(run.shards().departed())
                        : "it may be on a node that did not answer: "
                                + Escape.truncate(String.join(", ", missing), 1_000));
    }

    private static String whyAbsent(Set<String> departed) {
        return departed.isEmpty()
                ? "it may have expired or not been exported yet"
                : Escape.truncate(String.join(", ", departed), 500)
                        + " left the mesh, and took along any traces that were not kept or handed over";
    }

    public GetTraceReply getTrace(GetTraceRequest request) {
        TraceId id = TraceIdParser.parse(request.getTraceId());
        return run(run -> {
            AssembledTrace trace = TraceFetcher.one(run, id).orElseThrow(() -> notFound(run, id));
            TraceView view = new TraceView(trace, new FetchedProbes(run, List.of(trace)), request.getRawTimes());
            GetTraceReply.Builder reply = GetTraceReply.newBuilder().setSummary(view.summary(Set.of()));
            if (request.getOtlp()) {
                Otlp.resourceSpans(trace.records()).forEach(spans -> reply.addResourceSpans(spans.toByteString()));
            } else {
                run.memory().charge(trace.heapBytes() / 2);
                view.describe(reply);
                addLogs(run, reply);
            }
            return reply.setCoverage(run.coverage()).build();
        });
    }

    private void addLogs(QueryRun run, GetTraceReply.Builder reply) {
        SearchLogsRequest request = SearchLogsRequest.newBuilder()
                .setTraceId(reply.getSummary().getTraceId())
                .setLimit(PageTokens.LIMIT_MAX)
                .build();
        SearchLogsReply.Builder logs = logSearch.apply(run, request);
        for (int i = logs.getLogsCount() - 1; i >= 0; i--) {
            reply.addLogs(logs.getLogs(i));
        }
        if (!logs.getNextPageToken().isEmpty()) {
            run.warn("Only the newest " + logs.getLogsCount()
                    + " log records are shown. Search logs by trace id for the rest.");
        }
    }

    public SearchTracesReply searchTraces(SearchTracesRequest request) {
        TimeRange range = range(request.getStart(), request.getEnd(), request.getLookbackSeconds());
        int limit = PageTokens.limit(request.getLimit(), 20);
        List<ShardRequest.Find> conditions = SearchConditions.of(request, Map.of());
        Set<String> link = parseLink(request.getLink());
        String verdict = request.getVerdict();
        if (!List.of("", FAULT, CallVerdicts.NETWORK, CallVerdicts.APPLICATION, CallVerdicts.UNKNOWN)
                .contains(verdict)) {
            throw CallFailure.invalid(
                    "'" + Escape.truncate(verdict, 64) + "' is not a verdict",
                    "use network, fault, application or unknown");
        }
        return run(run -> {
            TraceSearch.Results<TraceSummary> page =
                    TraceSearch.page(run, conditions, range, limit, request.getPageToken(), traces -> {
                        Map<TraceId, TraceSummary> summaries = summarize(run, traces, link);
                        summaries.values().removeIf(summary -> !hasVerdict(summary, verdict, link));
                        summaries.values().forEach(summary -> run.memory().charge(summary.getSerializedSize()));
                        return summaries;
                    });
            return SearchTracesReply.newBuilder()
                    .addAllTraces(page.traces())
                    .setNextPageToken(page.nextPageToken())
                    .setCoverage(run.coverage())
                    .build();
        });
    }

    private static boolean hasVerdict(TraceSummary summary, String verdict, Set<String> link) {
        return switch (verdict) {
            case "" -> link.isEmpty() || !summary.getVerdict().isEmpty();
            case FAULT -> CallVerdicts.isFault(summary.getNetworkCall());
            default -> summary.getVerdict().equals(verdict);
        };
    }

    /** Summarizes those of the given traces that exist. With a link, only the spans on its two nodes are read. */
    @Override
    public List<TraceSummary> summaries(List<TraceId> ids, Set<String> link) {
        return run(run -> {
            if (!link.isEmpty()) {
                run.restrictTo(link);
            }
            List<TraceSummary> summaries = new ArrayList<>();
            TraceFetcher.many(
                    run,
                    ids,
                    traces -> summaries.addAll(summarize(run, traces, link).values()));
            return summaries;
        });
    }

    /** The verdicts on all cross-host calls of those of the given traces that exist. */
    public List<CallAttribution> calls(List<TraceId> ids) {
        return run(run -> {
            List<CallAttribution> calls = new ArrayList<>();
            TraceFetcher.many(run, ids, traces -> {
                ProbeHistory probes = new FetchedProbes(run, traces);
                traces.forEach(trace ->
                        calls.addAll(new TraceView(trace, probes, false).calls().values()));
            });
            return calls;
        });
    }

    private Map<TraceId, TraceSummary> summarize(QueryRun run, List<AssembledTrace> traces, Set<String> link) {
        ProbeHistory probes = new FetchedProbes(run, traces);
        Map<TraceId, TraceSummary> summaries = new LinkedHashMap<>();
        traces.forEach(trace -> summaries.put(trace.id(), new TraceView(trace, probes, false).summary(link)));
        return summaries;
    }

    private Set<String> parseLink(String text) {
        if (text.isEmpty()) {
            return Set.of();
        }
        Set<String> ends =
                Stream.of(text.split(",|->|→", -1)).map(String::strip).collect(Collectors.toSet());
        if (ends.size() != 2) {
            throw CallFailure.invalid("a link is two different node names", "write it like n1,n2");
        }
        for (String end : ends) {
            if (!shards.nodes().contains(end)) {
                throw CallFailure.noMember(end);
            }
        }
        return ends;
    }

    public ServiceNamesReply serviceNames(ServiceNamesRequest request) {
        return run(run -> services.names(run, request.getService())
                .setCoverage(run.coverage())
                .build());
    }

    public ServiceStatsReply serviceStats(ServiceStatsRequest request) {
        return serviceStats(request, (program, node) -> {});
    }

    /** @param logWriters gets the name and node of each program whose access log was counted */
    public ServiceStatsReply serviceStats(ServiceStatsRequest request, BiConsumer<String, String> logWriters) {
        TimeRange range = range(request.getStart(), request.getEnd(), request.getLookbackSeconds());
        return run(run -> services.stats(run, request, range, wallMillis.getAsLong() * 1_000_000, logWriters)
                .setCoverage(run.coverage())
                .build());
    }

    public SpanMap serviceMap(ServiceStatsRequest request) {
        TimeRange range = range(request.getStart(), request.getEnd(), request.getLookbackSeconds());
        return run(run -> {
            SpanMap map = services.map(run, request, range, wallMillis.getAsLong() * 1_000_000);
            map.reply.setCoverage(run.coverage());
            return map;
        });
    }

    /** The calls of some of a map's edges over time, and their errors. */
    public DependencyHistoryReply.Builder history(SpanMap map, Collection<ServiceDependency> edges) {
        return run(run -> SpanHistory.of(run, map, edges));
    }

    public RequestSources requestSources(TimeRange range) {
        return run(run -> services.sources(run, range));
    }

    public LinkImpactReply linkImpact(LinkImpactRequest request) {
        TimeRange range = range(request.getStart(), request.getEnd(), request.getLookbackSeconds());
        List<String> ends = Stream.of(request.getFrom(), request.getTo())
                .filter(end -> !end.isEmpty())
                .toList();
        return run(run -> services.crossings(run, ends, range, wallMillis.getAsLong() * 1_000_000)
                .setCoverage(run.coverage())
                .build());
    }

    public AppMetricsReply appMetrics(AppMetricsRequest request) {
        TimeRange range = range(request.getStart(), request.getEnd(), request.getLookbackSeconds());
        return run(run ->
                MetricQuery.run(run, request, range).setCoverage(run.coverage()).build());
    }

    private TimeRange range(Timestamp start, Timestamp end, double lookbackSeconds) {
        return TimeRange.of(start, end, lookbackSeconds, wallMillis.getAsLong());
    }
}
