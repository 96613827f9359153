package io.gossamer.bench.notify;

import io.gossamer.bench.report.Call;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.proto.NotificationsGrpc;
import io.gossamer.proto.ReceiverStatus;
import io.gossamer.proto.ReceiversRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * {@code outbox-crashes [--rounds R]}: kills the leader of three daemons with SIGKILL at each step of the outbox in turn, R times (30),
 * while three groups fire or resolve for two receivers.
 */
public final class OutboxCrashBench {
    private static final List<String> RECEIVERS = List.of("/a", "/b");

    /** How far the first message has come when the leader dies. */
    private enum Step {
        QUEUED,
        CLAIMED,
        RECEIVED,
        ANSWERED,
        SETTLED
    }

    private final MeshProcesses mesh;
    private final HttpSink sink;
    private final FileFaults faults;
    private long lost;
    private long repeatsMax;

    private OutboxCrashBench(MeshProcesses mesh, HttpSink sink, FileFaults faults) {
        this.mesh = mesh;
        this.sink = sink;
        this.faults = faults;
    }

    /** True if nothing was lost and no crash repeated more than one message to a receiver. */
    public static boolean run(Call call) throws Exception {
        int rounds = call.number("rounds", 30);
        Path directory = Files.createTempDirectory("gossamer-outbox");
        try (HttpSink sink = new HttpSink();
                MeshProcesses mesh = new MeshProcesses(call.launcher(), directory)) {
            OutboxCrashBench bench = new OutboxCrashBench(mesh, sink, new FileFaults(directory));
            for (int i = 0; i < 3; i++) {
                bench.faults
                        .addNode(
                                mesh,
                                Map.of(
                                        "alerting.receivers",
                                        "[{name: a, type: webhook, url: 'URL/a'}, {name: b, type: webhook, url: 'URL/b'}]"
                                                .replace("URL", sink.url()),
                                        "alerting.route",
                                        "{receiver: log, group_by: [node], group_wait: 2s, group_interval: 4s, routes: [{matchers: [rule=fault*], routes: [{receiver: a, continue: true}, {receiver: b}]}]}"))
                        .start();
            }
            for (int round = 0; round < rounds; round++) {
                bench.round(round);
            }
            System.out.printf(
                    "{\"id\":\"outbox-crashes\",\"rounds\":%d,\"lost\":%d,\"repeatsMax\":%d}%n",
                    rounds, bench.lost, bench.repeatsMax);
            return bench.lost == 0 && bench.repeatsMax <= 1;
        }
    }

    /** Notifications in the outbox, as the first running daemon sees it. */
    public static int queued(MeshProcesses mesh) {
        return queued(mesh.running().get(0));
    }

    private static int queued(DaemonProcess daemon) {
        return NotificationsGrpc.newBlockingStub(daemon.api().getChannel())
                .withDeadlineAfter(30, TimeUnit.SECONDS)
                .receivers(ReceiversRequest.newBuilder().setLocalOnly(true).build())
                .getReceiversList()
                .stream()
                .mapToInt(ReceiverStatus::getQueued)
                .sum();
    }

    private void round(int round) throws Exception {
        Step step = Step.values()[round % Step.values().length];
        String status = round % 2 == 0 ? "firing" : "resolved";
        List<String> subjects =
                Stream.of("x", "y", "z").map(name -> name + round / 2).toList();
        Callable<Boolean> settled = () -> queued(mesh) == 0
                && RECEIVERS.stream()
                        .allMatch(path -> arrived(path, status, subjects).containsAll(subjects));
        mesh.awaitVoters(3, 300);
        DaemonProcess leader = mesh.leader().orElseThrow();
        CountDownLatch reached = armSink(step, leader);
        faults.set(round % 2 == 0 ? subjects : List.of());
        Await.until(
                step.name(),
                120,
                switch (step) {
                    case QUEUED -> () -> queued(leader) > 0 || reached.getCount() == 0;
                    case SETTLED -> settled;
                    default -> () -> reached.await(1, TimeUnit.MINUTES);
                });
        Thread.sleep(step == Step.ANSWERED ? 2 + round : 0); // lands at varying points of the outcome's commit
        leader.kill();
        Await.until("a new leader", 120, () -> mesh.leader().isPresent());
        leader.start();
        try {
            mesh.awaitVoters(3, 300);
            Await.until("delivery", 120, settled);
        } finally {
            count(round, step, status, subjects);
        }
    }

    /** At CLAIMED the message is dropped, as if the leader had died just before sending it. */
    private CountDownLatch armSink(Step step, DaemonProcess leader) {
        CountDownLatch reached = new CountDownLatch(1);
        sink.answer(request -> {
            boolean held = (step == Step.CLAIMED || step == Step.RECEIVED) && reached.getCount() > 0;
            if (held) {
                leader.kill();
            }
            reached.countDown();
            return held && step == Step.CLAIMED ? 503 : 200;
        });
        return reached;
    }

    private void count(int round, Step step, String status, List<String> subjects) {
        StringBuilder line = new StringBuilder("round %2d  %-8s  %-8s".formatted(round + 1, status, step));
        for (String path : RECEIVERS) {
            List<String> arrived = arrived(path, status, subjects);
            int distinct = Set.copyOf(arrived).size();
            lost += subjects.size() - distinct;
            repeatsMax = Math.max(repeatsMax, arrived.size() - distinct);
            line.append("  %s: %d lost, %d repeated"
                    .formatted(path, subjects.size() - distinct, arrived.size() - distinct));
        }
        System.out.println(line);
    }

    private List<String> arrived(String path, String status, List<String> subjects) {
        return sink.alerts(path, status).stream()
                .map(alert -> alert.get("subject").getAsString())
                .filter(subjects::contains)
                .toList();
    }
}
