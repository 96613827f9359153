package io.gossamer.tracing.query;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.LinkImpactReply;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceNamesReply;
import io.gossamer.proto.ServiceNamesRequest;
import io.gossamer.proto.ServiceStatsReply;
import io.gossamer.proto.ShardRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Queries about services: names, request statistics, dependencies, and the calls that cross a link. Thread-safe. */
public final class ServiceQueries {
    private final StatsCache cache = new StatsCache();

    /** Needed only after a store was emptied: other spans in equal numbers would look unchanged. */
    public void clearCache() {
        cache.clear();
    }

    public ServiceNamesReply.Builder names(QueryRun run, String service) {
        ServiceNamesReply.Builder all = ServiceNamesReply.newBuilder();
        run.askAll(ShardRequest.newBuilder()
                        .setNames(ServiceNamesRequest.newBuilder().setService(service)))
                .values()
                .forEach(reply -> all.mergeFrom(reply.getNames()));
        return ServiceNamesReply.newBuilder()
                .addAllServices(LocalShard.sortedNames(all.getServicesList().stream()))
                .addAllOperations(LocalShard.sortedNames(all.getOperationsList().stream()))
                .addAllRemoteServices(LocalShard.sortedNames(all.getRemoteServicesList().stream()));
    }

    ServiceStatsReply.Builder stats(QueryRun run, String service, TimeRange range, long nowNanos) {
        ServiceStatsReply.Builder reply = ServiceStatsReply.newBuilder();
        PeriodStats total = new PeriodStats();
        Map<Long, RequestTally> series = new TreeMap<>();
        AtomicLong oldest = new AtomicLong();
        cache.read(run, range, (start, step, stats) -> {
            oldest.set(start);
            reply.setStepSeconds((int) (step / 1_000_000_000));
            total.services.add(stats.services, name -> service.isEmpty() || name.equalsIgnoreCase(service));
            if (!service.isEmpty()) {
                total.operations.add(
                        stats.operations, operation -> operation.service().equalsIgnoreCase(service));
                stats.services.byKey.forEach((name, tally) -> {
                    if (name.equalsIgnoreCase(service)) {
                        series.computeIfAbsent(start, absent -> new RequestTally())
                                .add(tally);
                    }
                });
            }
        });
        // Rates leave out the future and the time before the mesh's first span in the range.
        long from = Math.max(oldest.get(), range.firstMinute() * TimeRange.MINUTE_NANOS);
        long to = Math.min(nowNanos, range.endMinute() * TimeRange.MINUTE_NANOS);
        double seconds = (to - from) / 1e9;
        new TreeMap<>(total.services.byKey)
                .forEach((name, tally) ->
                        reply.addServices(tally.describe(seconds).setService(name)));
        total.operations.byKey.entrySet().stream()
                .map(row -> row.getValue()
                        .describe(seconds)
                        .setService(row.getKey().service())
                        .setOperation(row.getKey().name())
                        .build())
                .sorted(Comparator.comparingLong(RequestStats::getCount)
                        .reversed()
                        .thenComparing(RequestStats::getOperation))
                .forEach(reply::addOperations);
        series.forEach((start, tally) -> {
            long covered = Math.min(to, start + reply.getStepSeconds() * 1_000_000_000L) - Math.max(from, start);
            reply.addSeries(tally.describe(covered / 1e9).clearNodes().setStart(Timestamps.fromNanos(start)));
        });
        return reply;
    }

    /** The calls to and from one service, or all calls if {@code service} is empty. */
    public List<ServiceDependency> dependencies(QueryRun run, String service, TimeRange range) {
        PeriodStats total = new PeriodStats();
        cache.read(
                run,
                range,
                (start, step, stats) -> total.edges.add(
                        stats.edges,
                        edge -> service.isEmpty()
                                || edge.caller().equalsIgnoreCase(service)
                                || edge.callee().equalsIgnoreCase(service)));
        List<ServiceDependency> dependencies = new ArrayList<>();
        total.edges.byKey.forEach((edge, tally) -> {
            RequestStats.Builder calls = tally.describe(1);
            dependencies.add(ServiceDependency.newBuilder()
                    .setCaller(edge.caller())
                    .setCallee(edge.callee())
                    .setMessaging(edge.messaging())
                    .setCalls(calls.getCount())
                    .setErrors(calls.getErrors())
                    .setP50Seconds(calls.getP50Seconds())
                    .setP95Seconds(calls.getP95Seconds())
                    .build());
        });
        dependencies.sort(
                Comparator.comparing(ServiceDependency::getCaller).thenComparing(ServiceDependency::getCallee));
        return dependencies;
    }

    /** The cross-host calls that involve all the given nodes, longest transit first. */
    List<LinkImpactReply.Calls> crossings(QueryRun run, List<String> ends, TimeRange range) {
        PeriodStats total = new PeriodStats();
        cache.read(
                run,
                range,
                (start, step, stats) ->
                        total.crossings.add(stats.crossings, crossing -> List.of(crossing.from(), crossing.to())
                                .containsAll(ends)));
        List<LinkImpactReply.Calls> rows = new ArrayList<>();
        total.crossings.byKey.forEach((crossing, tally) -> {
            RequestStats.Builder calls = tally.describe(1);
            rows.add(LinkImpactReply.Calls.newBuilder()
                    .setCaller(crossing.caller())
                    .setCallee(crossing.callee())
                    .setFrom(crossing.from())
                    .setTo(crossing.to())
                    .setCalls(calls.getCount())
                    .setErrors(calls.getErrors())
                    .setTransitP50Seconds(calls.getP50Seconds())
                    .setTransitMaxSeconds(calls.getMaxSeconds())
                    .addAllExampleTraceIds(Stream.of(calls.getSlowestTraceId(), calls.getErrorTraceId())
                            .filter(id -> !id.isEmpty())
                            .distinct()
                            .toList())
                    .build());
        });
        rows.sort(Comparator.comparingDouble(LinkImpactReply.Calls::getTransitMaxSeconds)
                .reversed());
        return rows;
    }
}
