package io.gossamer.calls.query;

import io.gossamer.calls.CallsModule;
import io.gossamer.core.events.Topic;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.core.time.TimeRange;
import io.gossamer.inventory.MeasuredCalls;
import io.gossamer.inventory.MoreServices;
import io.gossamer.inventory.ProgramDirectory;
import io.gossamer.inventory.ProgramMap;
import io.gossamer.mirror.HostQuery;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.proto.CallQueryGrpc;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.CallsReply;
import io.gossamer.proto.CallsRequest;
import io.gossamer.proto.LocalCallsReply;
import io.gossamer.proto.LocalCallsRequest;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.ServiceStatsReply;
import io.gossamer.proto.ServiceStatsRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Exports the measured calls as series, and answers queries about them. Its threads start with the first query and end when idle. */
public final class CallQueryModule implements NodeModule {
    private static final Duration DEFAULT_RANGE = Duration.ofMinutes(5);
    private static final Duration PROGRAMS_TIMEOUT = Duration.ofSeconds(3);
    private static final int READERS_MAX = 2;

    private final NodeContext context;
    private final ProgramDirectory programs;
    private final NodeCalls calls;
    private final WorkerPool readers;
    private final HostQuery<LocalCallsRequest, LocalCallsReply> query;

    /**
     * @param stored this node's series
     * @param startRecording makes this node record what it exports; it is repeated, and must not block
     * @param masker gives what removes secrets from a text, by the rules for logs
     */
    public CallQueryModule(
            NodeContext context,
            MembershipModule membership,
            CallsModule source,
            Topic<CallWindow> windows,
            ProgramDirectory programs,
            SeriesSource stored,
            Runnable startRecording,
            Supplier<UnaryOperator<String>> masker) {
        this.context = context;
        this.programs = programs;
        calls = new NodeCalls(context.config().node().name(), context.clock(), stored);
        readers = new WorkerPool(Niceness.threads("gossamer-call-query"), READERS_MAX, context.apiTally());
        query = new HostQuery<>(
                membership,
                CallQueryGrpc.getLocalCallsMethod(),
                request -> readers.submit(() -> calls.answer(request, masker.get()).toBuilder()
                        .setFix(source.fix())
                        .setBesideAgent(source.isBesideAgent())
                        .build()));
        windows.subscribe(window -> {
            if (calls.add(window)) {
                startRecording.run();
            }
        });
    }

    @Override
    public void register(Registry registry) {
        query.register(registry.rpcs());
        registry.rpcs().async(CallQueryGrpc.getCallsMethod(), Permission.READ, (request, caller) -> list(request));
        registry.metrics().meters().getPrometheusRegistry().register(calls);
        registry.limits()
                .watch(
                        CallLimits.PAIRS_MAX + " pairs of programs, or " + CallLimits.OUTSIDE_PAIRS_MAX
                                + " with outside servers,",
                        "calls counted as " + CallPair.OTHER.callee(),
                        "exclude the ports of the least important servers from the observer",
                        calls::unnamed);
    }

    private CompletableFuture<CallsReply> list(CallsRequest request) {
        if (Integer.toUnsignedLong(request.getLimit()) > CallLimits.LISTED_MAX) {
            throw CallFailure.invalid("limit is at most " + CallLimits.LISTED_MAX, "name a program to see fewer pairs");
        }
        TimeRange range = TimeRange.of(
                request.getSince(),
                request.getUntil(),
                (double) DEFAULT_RANGE.toSeconds(),
                context.clock().wallMillis());
        return ask(over(range).setProgram(request.getProgram()).build())
                .thenCompose(replies -> readers.submit(() -> CallList.of(request, replies)));
    }

    /** Starts to ask for the servers that only packets show. */
    public MoreServices services(ServiceStatsRequest request) {
        if (!(request.getEnvironment() + request.getNamespace() + request.getVersion() + request.getZone()).isEmpty()) {
            return MoreServices.NONE; // packets name no deployment
        }
        TimeRange range = TimeRange.of(
                request.getStart(),
                request.getEnd(),
                request.getLookbackSeconds(),
                context.clock().wallMillis());
        String service = request.getService();
        long stepMillis = service.isEmpty() ? 0 : stepOf(range).toMillis();
        CompletableFuture<ServerRows> asked = ask(over(range)
                        .setCalleesOnly(true)
                        .setProgram(service)
                        .setStepMillis(stepMillis)
                        .build())
                .thenApply(ServerRows::new);
        return (reply, logWriters) -> {
            ServerRows servers = asked.join();
            if (servers.isEmpty()) {
                return reply;
            }
            ServiceStatsReply.Builder all = (service.isEmpty()
                            ? addToList(servers, reply, logWriters)
                            : servers.addToService(reply, service, stepMillis))
                    .toBuilder();
            if (all.getServicesCount() > reply.getServicesCount()) {
                widened(range).ifPresent(all.getCoverageBuilder()::addWidened);
            }
            return all.build();
        };
    }

    /** Asks for the calls between all programs. Does not block. */
    public CompletableFuture<MeasuredCalls> measured(TimeRange range) {
        boolean fine = range.startMillis()
                >= context.clock().wallMillis() - CallLimits.FINE_KEPT_MILLIS + 2 * CallLimits.FINE_STEP_MILLIS;
        LocalCallsRequest stepped = over(range)
                .setStepMillis(
                        fine ? CallLimits.FINE_STEP_MILLIS : stepOf(range).toMillis())
                .build();
        return ask(over(range).build())
                .thenCompose(replies -> readers.submit(() -> new MapCalls(
                        replies,
                        stepped,
                        widened(range),
                        request -> ask(request).join())));
    }

    private Optional<QueryCoverage.Widened> widened(TimeRange range) {
        long now = context.clock().wallMillis();
        return range.reportWidened(
                "packets", range.widenedTo(calls.stepMillis(range.startMillis(), now) * 1_000_000), now * 1_000_000);
    }

    private ServiceStatsReply addToList(
            ServerRows servers, ServiceStatsReply reply, Map<String, Set<String>> logWriters) {
        Optional<ProgramMap> known = reply.getServicesCount() == 0 && !servers.hasUnnamed()
                ? Optional.of(new ProgramMap(List.of()))
                : programs.map()
                        .thenApply(Optional::of)
                        .orTimeout(PROGRAMS_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .exceptionally(failure -> Optional.empty())
                        .join();
        ServiceStatsReply.Builder listed = known.map(servers::namedBy)
                .orElse(servers)
                .addToList(reply, known.map(ProgramMap::hosts).orElse(List.of()), logWriters);
        if (known.isEmpty()) {
            listed.getCoverageBuilder()
                    .addWarnings("The programs could not be listed in time, so a server may appear under two names.");
        }
        return listed.build();
    }

    private static Duration stepOf(TimeRange range) {
        long minutes = range.lengthMillis() / 60_000;
        return Duration.ofMinutes(
                minutes <= 91 ? 1 : minutes <= 12 * 60 + 1 ? 10 : minutes <= 31 * 24 * 60 ? 60 : 24 * 60);
    }

    private static LocalCallsRequest.Builder over(TimeRange range) {
        return LocalCallsRequest.newBuilder().setFromMillis(range.startMillis()).setToMillis(range.endMillis());
    }

    private CompletableFuture<HostQuery.Replies<LocalCallsReply>> ask(LocalCallsRequest request) {
        return request.getFromMillis() >= context.clock().wallMillis() - CallLimits.KEPT_MILLIS
                ? query.askAll(request)
                : query.askAll(request, CallLimits.READ_TIMEOUT.plusSeconds(2));
    }

    @Override
    public void close() {
        readers.close(Duration.ZERO);
    }
}
