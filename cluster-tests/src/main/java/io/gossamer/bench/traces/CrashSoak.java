package io.gossamer.bench.traces;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.codec.ZipkinMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** {@code bench traces-crash [--kills 50]}: kills a daemon while it ingests, then compares every acknowledged span with the store. */
public final class CrashSoak {
    private static final int SENDERS = 3;

    private CrashSoak() {}

    public static boolean run(Call call) throws Exception {
        Figures figures = new Figures("traces-crash");
        Workload workload = new Workload();
        Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
        AtomicLong nextBatch = new AtomicLong();
        Random random = new Random(call.number("seed", 1));
        ExecutorService senders = Executors.newFixedThreadPool(SENDERS);
        try (MeshProcesses mesh = new MeshProcesses(call.launcher(), Files.createTempDirectory("gossamer-traces"))) {
            DaemonProcess daemon = mesh.add("n1", List.of(), Map.of());
            for (int kill = 0; kill < call.number("kills", 50); kill++) {
                TraceServer server = TraceServer.of(daemon.start());
                int wanted = acknowledged.size() + 1 + random.nextInt(20);
                Runnable send = () -> sendUntilRefused(server, workload, nextBatch, acknowledged);
                List<CompletableFuture<Void>> sending = Stream.generate(() -> CompletableFuture.runAsync(send, senders))
                        .limit(SENDERS)
                        .toList();
                Await.until("acknowledged batches", 120, () -> acknowledged.size() >= wanted);
                daemon.kill();
                sending.forEach(CompletableFuture::join);
            }
            figures.put("kills", daemon.starts());
            figures.put("batches_in_flight_at_a_kill", nextBatch.get() - acknowledged.size());
            figures.atLeast("acknowledged_spans", acknowledged.size() * (double) Workload.SPANS_PER_BATCH, 1);
            figures.atMost("lost_spans", countLost(daemon.dataDir().resolve("traces"), workload, acknowledged), 0);
        } finally {
            senders.shutdownNow();
        }
        return figures.end();
    }

    private static void sendUntilRefused(
            TraceServer server, Workload workload, AtomicLong nextBatch, Set<Long> acknowledged) {
        try {
            while (true) {
                long batch = nextBatch.getAndIncrement();
                server.send(workload.proto3(batch));
                acknowledged.add(batch);
            }
        } catch (IOException killed) {
            // This batch was not acknowledged, so it may or may not be stored.
        }
    }

    private static long countLost(Path directory, Workload workload, Set<Long> batches) throws StorageException {
        long lost = 0;
        try (TraceStore store = TraceStore.open(directory, StoreLimits.DEFAULT, System::currentTimeMillis)) {
            for (long batch : batches) {
                Set<SpanRecord> missing = new HashSet<>(ZipkinMapper.fromZipkin(workload.batch(batch)));
                store.get(missing.stream().map(SpanRecord::traceId).toList())
                        .values()
                        .forEach(spans -> spans.forEach(missing::remove));
                lost += missing.size();
            }
        }
        return lost;
    }
}
