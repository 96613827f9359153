package io.gossamer.bench.traces;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.proto.Event;
import io.gossamer.proto.EventsRequest;
import io.gossamer.proto.RaftRequest;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.gossamer.telemetry.codec.ZipkinMapper;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.TraceServiceGrpc;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * {@code bench traces-overload [--seconds 300]}: sends the leader of a three-node mesh more than it can store, over HTTP and gRPC, while
 * a modest sender expects to be served.
 */
public final class OverloadSoak {
    private static final int FLOODERS = 24;
    private static final int DISK_MIB = 128;

    private final Workload workload = new Workload();
    private final Map<String, Long> outcomes = new ConcurrentHashMap<>();
    private final AtomicLong requests = new AtomicLong();
    private final long endNanos;

    private OverloadSoak(int seconds) {
        endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    }

    public static boolean run(Call call) throws Exception {
        Figures figures = new Figures("traces-overload");
        try (MeshProcesses mesh = new MeshProcesses(call.launcher(), Files.createTempDirectory("gossamer-traces"))) {
            Map<String, String> settings = Map.of("tracing.disk_max", DISK_MIB + "MiB");
            List<String> join =
                    List.of(mesh.add("n1", List.of(), settings).start().gossipAddress());
            mesh.add("n2", join, settings).start();
            mesh.add("n3", join, settings).start();
            mesh.awaitComplete(180);
            mesh.awaitVoters(3, 180);
            DaemonProcess leader = mesh.leader().orElseThrow();
            long term = term(leader);
            new OverloadSoak(call.number("seconds", 300)).overload(leader, figures);
            figures.atLeast("running_nodes", mesh.running().size(), 3);
            figures.atMost("elections", term(leader) - term, 0);
            List<Event> alerts = new ArrayList<>();
            leader.api()
                    .events(EventsRequest.newBuilder()
                            .setBacklog(1000)
                            .setKindPrefix("alert.")
                            .build())
                    .forEachRemaining(alerts::add);
            alerts.forEach(alert -> System.out.println(alert.getKind() + " " + alert.getText()));
            figures.atMost("alert_events", alerts.size(), 0);
        }
        return figures.end();
    }

    private static long term(DaemonProcess daemon) {
        return daemon.api().raft(RaftRequest.getDefaultInstance()).getSummary().getTerm();
    }

    private void overload(DaemonProcess daemon, Figures figures) throws Exception {
        TraceServer server = TraceServer.of(daemon);
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", daemon.port(3))
                .usePlaintext()
                .build();
        ExecutorService threads = Executors.newFixedThreadPool(FLOODERS);
        ScopeSpans.Builder spans = ScopeSpans.newBuilder();
        for (int batch = 0; batch < 10; batch++) {
            ZipkinMapper.fromZipkin(workload.batch(batch)).forEach(span -> spans.addSpans(span.span()));
        }
        ByteString encoded = spans.build().toByteString();
        long diskMax = 0;
        int modestRefused = 0;
        try {
            List<Future<Void>> flooding = IntStream.range(0, FLOODERS)
                    .mapToObj(i -> threads.submit(() -> flood(server, i % 3 == 0 ? channel : null, encoded)))
                    .toList();
            for (int batch = 10; System.nanoTime() < endNanos; batch++) {
                modestRefused += server.post("/api/v2/spans", "modest", workload.proto3(batch)) == 202 ? 0 : 1;
                diskMax = Math.max(diskMax, TraceServer.storeBytes(daemon));
                Thread.sleep(100);
            }
            for (Future<Void> flooder : flooding) {
                flooder.get();
            }
        } finally {
            threads.shutdownNow();
            channel.shutdownNow();
        }
        System.out.println(outcomes);
        long retryable = outcomes.getOrDefault("429", 0L) + outcomes.getOrDefault("UNAVAILABLE", 0L);
        figures.atLeast("retryable_refusals", retryable, 1);
        figures.atMost(
                "other_failures",
                requests.get() - retryable - outcomes.getOrDefault("200", 0L) - outcomes.getOrDefault("OK", 0L),
                0);
        figures.atMost("modest_sender_refusals", modestRefused, 0);
        double stored = figures.put("spans_stored", server.metric("gossamer_tracing_stored_total"));
        figures.atMost(
                "unaccounted_records",
                Math.abs(server.metric("gossamer_tracing_received_total")
                        - stored
                        - server.metric("gossamer_tracing_rejected_total")),
                0);
        figures.atMost("peak_disk_mib", diskMax / 1048576.0, DISK_MIB);
        figures.atMost("peak_rss_mb", server.peakRssMegabytes(), 400);
    }

    private @Nullable Void flood(TraceServer server, @Nullable ManagedChannel channel, ByteString scopeSpans)
            throws InterruptedException {
        while (System.nanoTime() < endNanos) {
            ExportTraceServiceRequest request = request(scopeSpans);
            String outcome = "OK";
            try {
                if (channel == null) {
                    outcome = Integer.toString(server.post("/v1/traces", "flood", request.toByteArray()));
                } else {
                    TraceServiceGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(2, TimeUnit.MINUTES)
                            .export(request);
                }
            } catch (StatusRuntimeException e) {
                outcome = Status.fromThrowable(e).getCode().name();
            } catch (IOException e) {
                outcome = e.toString();
            }
            outcomes.merge(outcome, 1L, Long::sum);
            if (!outcome.equals("OK") && !outcome.equals("200")) {
                Thread.sleep(500);
            }
        }
        return null;
    }

    /** The same encoded spans under a new resource are new to the daemon, and cost the sender almost nothing. */
    private ExportTraceServiceRequest request(ByteString scopeSpans) {
        return ExportTraceServiceRequest.newBuilder()
                .addResourceSpans(ResourceSpans.newBuilder()
                        .setResource(Origin.of("flood").resource().toBuilder()
                                .addAttributes(Attributes.of("request", requests.incrementAndGet())))
                        .setUnknownFields(UnknownFieldSet.newBuilder()
                                .mergeLengthDelimitedField(ResourceSpans.SCOPE_SPANS_FIELD_NUMBER, scopeSpans)
                                .build()))
                .build();
    }
}
