package io.gossamer.tracing.api;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.inventory.MeasuredCalls;
import io.gossamer.inventory.ProgramDirectory;
import io.gossamer.inventory.ProgramMap;
import io.gossamer.proto.DependencyHistoryReply;
import io.gossamer.proto.DependencyHistoryRequest;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.ServerCoverageReply;
import io.gossamer.proto.ServiceDependenciesReply;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.tracing.query.RequestSources;
import io.gossamer.tracing.query.SpanMap;
import io.gossamer.tracing.query.TraceQueries;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Gathers the parts of the service map, and answers about the map, its edges and the servers that are measured. The handlers block. */
@NullMarked
final class MapService {
    private static final Duration PROGRAMS_TIMEOUT = Duration.ofSeconds(2);

    /** A range that ends within this time is the present, which sockets describe. */
    private static final Duration PRESENT = Duration.ofMinutes(5);

    /** A server with spans or logged requests within this time is measured. */
    private static final Duration MEASURED = Duration.ofHours(1);

    private record Gathered(SpanMap spans, SystemMap map, Optional<MeasuredCalls> calls) {}

    private final TraceQueries queries;
    private final LongSupplier wallMillis;
    private final Supplier<List<String>> members;
    private volatile Optional<ProgramDirectory> programs = Optional.empty();
    private volatile Optional<Function<TimeRange, CompletableFuture<MeasuredCalls>>> calls = Optional.empty();

    /** @param members gives the names of all hosts */
    MapService(TraceQueries queries, LongSupplier wallMillis, Supplier<List<String>> members) {
        this.queries = queries;
        this.wallMillis = wallMillis;
        this.members = members;
    }

    void showPrograms(ProgramDirectory directory) {
        programs = Optional.of(directory);
    }

    void showCalls(Function<TimeRange, CompletableFuture<MeasuredCalls>> source) {
        calls = Optional.of(source);
    }

    ServiceDependenciesReply dependencies(ServiceStatsRequest request) {
        return isFiltered(request)
                ? queries.serviceMap(request).reply()
                : gather(request).map().reply(request.getService());
    }

    DependencyHistoryReply history(DependencyHistoryRequest request) {
        if (request.getCaller().isEmpty() || request.getCallee().isEmpty()) {
            throw CallFailure.invalid(
                    "caller and callee are required", "`gossamer services --dependencies` lists them");
        }
        Gathered all = gather(ServiceStatsRequest.newBuilder()
                .setStart(request.getStart())
                .setEnd(request.getEnd())
                .setLookbackSeconds(request.getLookbackSeconds())
                .setEnvironment(request.getEnvironment())
                .setNamespace(request.getNamespace())
                .setVersion(request.getVersion())
                .setZone(request.getZone())
                .build());
        List<ServiceDependency> traced = all.map().tracedBetween(request.getCaller(), request.getCallee());
        List<MeasuredCalls.Pair> pairs = all.map().pairsBetween(request.getCaller(), request.getCallee());
        DependencyHistoryReply.Builder reply = !traced.isEmpty()
                ? queries.history(all.spans(), traced)
                : pairs.isEmpty()
                        ? DependencyHistoryReply.newBuilder()
                        : all.calls().orElseThrow().history(pairs);
        QueryCoverage coverage = all.map().coverage();
        return reply.setCoverage(coverage.toBuilder()
                        .clearWidened()
                        .addAllWidened(coverage.getWidenedList().stream()
                                .filter(period -> period.getSource().equals("packets") == traced.isEmpty())
                                .toList()))
                .build();
    }

    private static ProgramMap noPrograms() {
        return new ProgramMap(List.of());
    }

    /** Programs and packets have no resource attributes, so a filtered map shows spans alone. */
    private static boolean isFiltered(ServiceStatsRequest request) {
        return !(request.getEnvironment() + request.getNamespace() + request.getVersion() + request.getZone())
                .isEmpty();
    }

    private Gathered gather(ServiceStatsRequest request) {
        long now = wallMillis.getAsLong();
        TimeRange range = TimeRange.of(request.getStart(), request.getEnd(), request.getLookbackSeconds(), now);
        boolean whole = !isFiltered(request);
        boolean present = range.endMillis() >= now - PRESENT.toMillis();
        Optional<CompletableFuture<ProgramMap>> listing = programs.filter(directory -> whole)
                .map(directory -> directory
                        .map()
                        .completeOnTimeout(noPrograms(), PROGRAMS_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
        Optional<CompletableFuture<MeasuredCalls>> measuring =
                calls.filter(source -> whole).map(source -> source.apply(range));
        SpanMap spans = queries.serviceMap(request.toBuilder().clearService().build());
        Optional<MeasuredCalls> measured = measuring.map(CompletableFuture::join);
        SystemMap map = new SystemMap(
                spans.reply(),
                spans.logged(),
                listing.map(CompletableFuture::join).orElse(noPrograms()),
                measured);
        if (present) {
            map.addSockets(range.startMillis());
        } else {
            map.clearProblems();
        }
        return new Gathered(spans, map, measured);
    }

    ServerCoverageReply coverage() {
        List<HostPrograms> hosts = programs.map(directory -> directory.map().join())
                .orElse(noPrograms())
                .hosts();
        long now = wallMillis.getAsLong();
        // Only a host without an observer depends on those of its callers.
        boolean mixed =
                hosts.stream().map(HostPrograms::getObservesCalls).distinct().count() > 1;
        Optional<CompletableFuture<MeasuredCalls>> measuring = calls.filter(source -> mixed)
                .map(source -> source.apply(TimeRange.ofMillis(now - PRESENT.toMillis(), now)));
        RequestSources sources = hosts.stream().allMatch(host -> host.getProgramsCount() == 0)
                ? new RequestSources(Set.of(), List.of())
                : queries.requestSources(TimeRange.ofMillis(now - MEASURED.toMillis(), now));
        return new ServerCoverage(
                        sources, measuring.map(asked -> asked.join().pairs()).orElse(List.of()))
                .of(hosts, members.get());
    }
}
