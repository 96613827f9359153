package io.gossamer.bench.daemon;

import com.google.gson.JsonObject;
import io.gossamer.bench.report.Call;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.proto.DrainRequest;
import io.gossamer.proto.LeaveRequest;
import io.gossamer.proto.RaftRequest;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/**
 * {@code departure [--rounds R]}: in a mesh of three voters and a spare, the leader stops, a follower stops and the leader leaves, R
 * times (2) each, while another voter writes every 20 ms. Reports the longest gap between two committed writes, and how much longer
 * a voter takes to exit than the spare.
 */
@NullMarked
public final class DepartureBench {
    private static final double GAP_SECONDS_MAX = 0.5;
    private static final double DELAY_SECONDS_MAX = 3;

    private record Departure(double gapSeconds, double exitSeconds) {}

    private DepartureBench() {}

    /** True if both figures are within their targets. */
    public static boolean run(Call call) throws IOException, InterruptedException {
        try (MeshProcesses mesh = new MeshProcesses(call.launcher(), Files.createTempDirectory("gossamer-bench"))) {
            DaemonProcess first = mesh.add("n1", List.of(), Map.of()).start();
            for (int i = 2; i <= 4; i++) {
                mesh.add("n" + i, List.of(first.gossipAddress()), Map.of()).start();
            }
            Departure spare = depart(mesh, "none", false);
            List<Departure> voters = new ArrayList<>();
            for (int round = call.number("rounds", 2); round > 0; round--) {
                voters.add(depart(mesh, "leader", false));
                voters.add(depart(mesh, "follower", false));
                voters.add(depart(mesh, "leader", true));
            }
            double gap =
                    voters.stream().mapToDouble(Departure::gapSeconds).max().orElseThrow();
            double delay =
                    voters.stream().mapToDouble(Departure::exitSeconds).max().orElseThrow() - spare.exitSeconds();
            JsonObject result = new JsonObject();
            result.addProperty("id", "departure");
            result.addProperty("write_gap_longest_seconds", gap);
            result.addProperty("shutdown_delay_longest_seconds", delay);
            result.addProperty("spare_write_gap_seconds", spare.gapSeconds());
            result.addProperty("spare_exit_seconds", spare.exitSeconds());
            System.out.println(result);
            return gap <= GAP_SECONDS_MAX && delay <= DELAY_SECONDS_MAX;
        }
    }

    private static Departure depart(MeshProcesses mesh, String role, boolean leaves)
            throws IOException, InterruptedException {
        mesh.awaitComplete(120);
        mesh.awaitVoters(3, 60);
        DaemonProcess departing = withRole(mesh, role).get(0);
        DaemonProcess writer = withRole(mesh, "follower").get(1);
        Await.until("a first write", 60, () -> write(writer));
        AtomicBoolean over = new AtomicBoolean();
        CompletableFuture<Double> gap = CompletableFuture.supplyAsync(() -> longestGap(writer, over));
        long start = System.nanoTime();
        if (leaves) {
            departing.api().withDeadlineAfter(30, TimeUnit.SECONDS).leave(LeaveRequest.getDefaultInstance());
            departing.exitCode(60);
        } else {
            departing.terminate();
        }
        double exitSeconds = (System.nanoTime() - start) / 1e9;
        Thread.sleep(1_000); // the replacement may still be under way
        over.set(true);
        Departure result = new Departure(gap.join(), exitSeconds);
        System.out.printf(
                Locale.ROOT,
                "role %-8s %-6s  write gap %.2f s  exit %.2f s%n",
                role,
                leaves ? "leaves" : "stops",
                result.gapSeconds(),
                exitSeconds);
        departing.start();
        return result;
    }

    private static List<DaemonProcess> withRole(MeshProcesses mesh, String role) {
        return mesh.running().stream()
                .filter(node -> node.api()
                        .raft(RaftRequest.getDefaultInstance())
                        .getSummary()
                        .getRole()
                        .equals(role))
                .toList();
    }

    /** Goes on until a write succeeds after the end, for at most a minute. */
    private static double longestGap(DaemonProcess writer, AtomicBoolean over) {
        long longest = 0;
        long last = System.nanoTime();
        boolean written = false;
        while (!(written && over.get()) && longest < TimeUnit.MINUTES.toNanos(1)) {
            LockSupport.parkNanos(20_000_000);
            written = write(writer);
            long now = System.nanoTime();
            longest = Math.max(longest, now - last);
            last = written ? now : last;
        }
        return longest / 1e9;
    }

    /** Ends a drain that does not exist. */
    private static boolean write(DaemonProcess node) {
        try {
            node.api().drain(DrainRequest.getDefaultInstance());
            return true;
        } catch (StatusRuntimeException refused) {
            return false;
        }
    }
}
