package io.gossamer.bench.daemon;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.JsonFormat;
import io.gossamer.bench.report.Call;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.core.rpc.RelayPlan;
import io.gossamer.model.Endpoint;
import io.gossamer.model.Member;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.proto.NetworkReport;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.RaftRequest;
import io.gossamer.proto.ReportRequest;
import io.gossamer.proto.ReportsGrpc;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.SearchTracesReply;
import io.gossamer.proto.SearchTracesRequest;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.proto.ServiceStatsReply;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.proto.StatusRequest;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.swarm.Holder;
import io.gossamer.swarm.Swarm;
import io.gossamer.telemetry.codec.ZipkinMapper;
import io.gossamer.telemetry.keep.Placement;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import zipkin2.Span;

/**
 * {@code many-holders [--n N]}: a real daemon runs a trace search, service statistics and a report over at least N (1,000) {@link Holder}s,
 * and each again while a relay dies. Relays hold no data here, so every answer must be exactly right.
 */
@NullMarked
public final class ManyHoldersBench {
    private static final int TRACES_FOUND = 20;
    private static final int ERROR_EVERY = 10;
    private static final int ROUNDS = 5;

    private final Map<String, Holder> holders = new ConcurrentHashMap<>();
    private final Map<NodeId, Endpoint> world = new ConcurrentHashMap<>();

    private final Set<String> killed = ConcurrentHashMap.newKeySet();
    private final List<String> firstRelays = new ArrayList<>();
    private final List<String> misses = new ArrayList<>();
    private final Map<String, Double> figures = new LinkedHashMap<>();
    private final DaemonProcess daemon;
    private volatile Runnable onQuery = () -> {};
    private int holding;

    private ManyHoldersBench(DaemonProcess daemon) {
        this.daemon = daemon;
    }

    /** Runs it; true when every answer was complete and right. */
    public static boolean run(Call call) throws Exception {
        int wanted = call.number("n", 1_000);
        Path directory = Files.createTempDirectory("gossamer-holders");
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
        ExecutorService workers = Executors.newFixedThreadPool(4);
        // All holders share this machine, so they need longer than a host each would.
        Map<String, String> settings = Map.of("node.zone", "office", "api.fanout_timeout", "20s");
        try (DaemonProcess daemon = new DaemonProcess(call.launcher(), directory, "asker", List.of(), settings)) {
            daemon.start();
            Await.until(
                    "leader of a single-node mesh",
                    120,
                    () -> daemon.api()
                            .raft(RaftRequest.getDefaultInstance())
                            .getSummary()
                            .hasLeader());
            ManyHoldersBench bench = new ManyHoldersBench(daemon);
            Swarm.Settings mesh = LeaderOf500.settings(
                            daemon, daemon.api().status(StatusRequest.getDefaultInstance()), wanted * 108 / 100 + 8)
                    .with(4, 4, "", true);
            try (Swarm swarm = new Swarm(mesh, Optional.of(name -> bench.open(name, loops, workers)))) {
                bench.fill(swarm.members(), directory);
                swarm.join();
                bench.measure("search", bench::search);
                bench.figures.put("fetchesPerSearch", bench.total(Holder::fetches) / (ROUNDS + 2.0));
                bench.measure("services", bench::services);
                bench.measure("report", bench::report);
                bench.figures.put("pagesPerReport", bench.total(Holder::pagesRead) / (ROUNDS + 2.0));
            } finally {
                bench.holders.values().parallelStream().forEach(Holder::close);
            }
            return bench.print();
        } finally {
            workers.shutdownNow();
            var unused = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            DaemonProcess.deleteTree(directory);
        }
    }

    private int open(String name, EventLoopGroup loops, ExecutorService workers) throws IOException {
        Holder holder = new Holder(name, world, loops, workers, () -> onQuery.run());
        holders.put(name, holder);
        return holder.port();
    }

    /** Trace {@code i} enters at holder {@code i} and calls the next one. */
    private void fill(List<Member> members, Path directory) throws Exception {
        MembershipView view =
                new MembershipView(1, members.get(0).id(), members.get(0).id(), members, Optional.empty(), false, 0);
        Set<NodeId> relays = new HashSet<>();
        for (RelayPlan.Group group : RelayPlan.of(view, 128).groups()) {
            relays.addAll(group.relays());
            firstRelays.add(view.member(group.relays().get(0)).orElseThrow().name());
        }
        members.forEach(member -> world.put(member.id(), member.profile().grpc()));
        List<Member> withData =
                members.stream().filter(member -> !relays.contains(member.id())).toList();
        holding = withData.size();
        long startMicros = 1_000 * (System.currentTimeMillis() - 120_000);
        for (int i = 0; i < holding; i++) {
            Member member = withData.get(i);
            TraceStore store =
                    TraceStore.open(directory.resolve(member.name()), StoreLimits.DEFAULT, System::currentTimeMillis);
            Span.Builder root = span(i, startMicros, "front").id(1);
            Span.Builder child = span(Math.floorMod(i - 1, holding), startMicros, "back")
                    .id(2)
                    .parentId(1);
            if (i % ERROR_EVERY == 0) {
                root.putTag("error", "true");
            }
            store.appendSpans(ZipkinMapper.fromZipkin(List.of(root.build(), child.build())));
            SeriesEnd self = SeriesEnd.newBuilder()
                    .setId(member.id().toString())
                    .setName(member.name())
                    .setZone(member.profile().zone().path())
                    .build();
            holder(member.name()).hold(store, self);
        }
        fillDirectory(members, withData);
    }

    /** The entries that the daemon would own stay unknown, so it must ask all holders for those traces. */
    private void fillDirectory(List<Member> members, List<Member> withData) {
        Map<String, Holder> byId = members.stream()
                .collect(Collectors.toMap(member -> member.id().toString(), member -> holder(member.name())));
        List<String> ids = new ArrayList<>(byId.keySet());
        ids.add(daemon.api()
                .status(StatusRequest.getDefaultInstance())
                .getNode()
                .getId());
        Placement placement = new Placement(ids);
        for (int i = 0; i < holding; i++) {
            TraceId trace = new TraceId(1, i + 1L);
            List<String> holdersOfTrace = Stream.of(withData.get(i), withData.get((i + 1) % holding))
                    .map(member -> member.id().toString())
                    .sorted()
                    .toList();
            placement
                    .owners(trace)
                    .forEach(owner -> Optional.ofNullable(byId.get(owner))
                            .ifPresent(holder -> holder.list(trace.toString(), holdersOfTrace)));
        }
    }

    private long total(ToLongFunction<Holder> count) {
        return holders.values().stream().mapToLong(count).sum();
    }

    private Holder holder(String name) {
        return Optional.ofNullable(holders.get(name)).orElseThrow();
    }

    private static Span.Builder span(int trace, long startMicros, String service) {
        return Span.newBuilder()
                .traceId(1, trace + 1L)
                .name("get")
                .kind(Span.Kind.SERVER)
                .timestamp(startMicros + 1_000L * trace)
                .duration(500)
                .localEndpoint(
                        zipkin2.Endpoint.newBuilder().serviceName(service).build());
    }

    /** @param query returns what is wrong with its answer, or "" */
    private void measure(String name, Callable<String> query) throws Exception {
        List<Double> seconds = new ArrayList<>();
        for (int round = 0; round <= ROUNDS; round++) {
            seconds.add(timed(name, query));
        }
        double first = seconds.remove(0);
        seconds.sort(null);

        String relay = firstRelays.remove(firstRelays.size() - 1);
        long relayed = holder(relay).queriesRelayed();
        onQuery = () -> {
            if (holder(relay).queriesRelayed() > relayed && killed.add(relay)) {
                new Thread(holder(relay)::close, "dying-relay").start();
            }
        };
        double dying = timed(name + " with a dying relay", query);
        onQuery = () -> {};
        if (!killed.contains(relay)) {
            misses.add(name + ": the relay was not asked");
        }
        System.out.printf(
                "%-9s first %.2f s, then median %.2f s; while a relay dies %.2f s%n",
                name, first, seconds.get(ROUNDS / 2), dying);
        figures.put(name + "Seconds", seconds.get(ROUNDS / 2));
        figures.put(name + "DyingRelaySeconds", dying);
    }

    private double timed(String name, Callable<String> query) throws Exception {
        long start = System.nanoTime();
        String wrong = query.call();
        if (!wrong.isEmpty()) {
            misses.add("%s: %.300s".formatted(name, wrong));
        }
        return (System.nanoTime() - start) / 1e9;
    }

    private TraceQueryGrpc.TraceQueryBlockingStub traces() {
        return TraceQueryGrpc.newBlockingStub(daemon.api().getChannel()).withDeadlineAfter(90, TimeUnit.SECONDS);
    }

    private String search() {
        SearchTracesReply reply = traces().searchTraces(SearchTracesRequest.newBuilder()
                .setService("front")
                .setLookbackSeconds(3_600)
                .setLimit(TRACES_FOUND)
                .build());
        List<String> expected = IntStream.range(0, TRACES_FOUND)
                .mapToObj(age -> "%016x%016x with 2 spans".formatted(1, holding - age))
                .toList();
        List<String> found = reply.getTracesList().stream()
                .map(trace -> trace.getTraceId() + " with " + trace.getSpans() + " spans")
                .toList();
        return wrong(reply.getCoverage()) + (found.equals(expected) ? "" : "found " + found);
    }

    private String services() {
        ServiceStatsReply reply = traces().serviceStats(ServiceStatsRequest.newBuilder()
                .setLookbackSeconds(3_600)
                .build());
        Set<String> found = reply.getServicesList().stream()
                .map((RequestStats row) -> row.getService() + " " + row.getCount() + " " + row.getErrors())
                .collect(Collectors.toSet());
        int errors = (holding + ERROR_EVERY - 1) / ERROR_EVERY;
        return found.equals(Set.of("front " + holding + " " + errors, "back " + holding + " 0"))
                ? wrong(reply.getCoverage())
                : "counted " + found;
    }

    private String wrong(QueryCoverage coverage) {
        boolean complete = coverage.getAsked() >= holding
                && coverage.getWarningsCount() == 0
                && coverage.getMissingList().stream().allMatch(missing -> killed.contains(missing.getNode()));
        return complete ? "" : "coverage " + coverage.toString().replaceAll("\\s+", " ");
    }

    private String report() throws IOException {
        List<ByteString> chunks = new ArrayList<>();
        ReportsGrpc.newBlockingStub(daemon.api().getChannel())
                .withDeadlineAfter(90, TimeUnit.SECONDS)
                .report(ReportRequest.newBuilder()
                        .setSince("1h")
                        .setFormat("json")
                        .build())
                .forEachRemaining(chunk -> chunks.add(chunk.getData()));
        NetworkReport.Builder report = NetworkReport.newBuilder();
        JsonFormat.parser()
                .ignoringUnknownFields()
                .merge(ByteString.copyFrom(chunks).toStringUtf8(), report);
        Set<String> unreached = report.getUnreachedList().stream()
                .map(node -> node.getNode().getName())
                .collect(Collectors.toSet());
        // The daemon's own links are in the report too; they are a few probes a second since it started.
        long sent = report.getZonePairsList().stream()
                .filter(line -> !line.getName().contains("office"))
                .mapToLong(line -> line.getCurrent().getSent())
                .sum();
        boolean right = sent == (long) holding * Holder.PROBES_SENT && killed.containsAll(unreached);
        return right ? "" : sent + " probes of " + report.getNodes() + " nodes; unreached " + unreached;
    }

    private boolean print() {
        misses.stream().distinct().forEach(miss -> System.out.println("MISSED  " + miss));
        System.out.printf(
                "{\"id\":\"many-holders\",\"holders\":%d,%s,\"misses\":%d}%n",
                holding,
                figures.entrySet().stream()
                        .map(figure -> String.format(Locale.ROOT, "\"%s\":%.3f", figure.getKey(), figure.getValue()))
                        .collect(Collectors.joining(",")),
                misses.size());
        return misses.isEmpty();
    }
}
