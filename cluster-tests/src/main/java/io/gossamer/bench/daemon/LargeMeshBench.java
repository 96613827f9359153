package io.gossamer.bench.daemon;

import io.gossamer.bench.history.LocalHttp;
import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Releases;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertState;
import io.gossamer.proto.AlertsRequest;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.RaftRequest;
import io.gossamer.proto.StatusReply;
import io.gossamer.proto.StatusRequest;
import io.gossamer.swarm.Swarm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * {@code large-mesh [--n N] [--seconds S] [--against 0.2.0] [--faults 0]}: one real leader among N (2,000) simulated members, over TLS.
 * Measures its cost, injects three faults among the members that joined last, and then takes a quarter of the mesh away. With {@code
 * --against}, that release first leads up to 500 members of its own version, for comparison.
 *
 * <p>The leader also watches its host, follows an access log and judges that site. Copies are on, but simulated members answer no call, so
 * it keeps looking for a partner.
 */
@NullMarked
public final class LargeMeshBench {
    private static final String SECRET = "large-mesh-benchmark-secret";
    private static final int DEGREE = 32;
    private static final int ZONES = 4;
    private static final int PREVIOUS_SIZE_MAX = 500;
    private static final int WARM_UP_SECONDS = 40;

    private static final int FAULT_SECONDS_MAX = 240;

    private static final int ZONE_LOSS_SECONDS = 45;

    private final List<String> misses = new ArrayList<>();
    private final Map<String, Double> figures = new LinkedHashMap<>();
    private final int seconds;

    /** The alerts of the three faults, which still fire when the zone is lost. */
    private Map<String, Alert> earlier = Map.of();

    private interface Experiment {
        void run(DaemonProcess daemon, Swarm swarm) throws Exception;
    }

    private LargeMeshBench(int seconds) {
        this.seconds = seconds;
    }

    /** Runs it; true when every fault raised its one alert and nothing was dropped. */
    public static boolean run(Call call) throws Exception {
        int size = call.number("n", 2_000);
        LargeMeshBench bench = new LargeMeshBench(call.number("seconds", 30));
        String previous = call.options().get("against");
        if (previous != null) {
            int previousSize = Math.min(size, PREVIOUS_SIZE_MAX);
            withMesh(
                    Releases.launcher(previous),
                    previousSize,
                    false,
                    (daemon, swarm) -> bench.measureCost("previous", daemon, swarm, previousSize));
        }
        withMesh(call.launcher(), size, true, (daemon, swarm) -> {
            bench.measureCost("current", daemon, swarm, size);
            if (call.number("faults", 1) != 0) {
                bench.injectFaults(daemon, swarm);
                bench.loseZone(daemon, swarm);
            }
            bench.checkSiteWasCounted(daemon);
            bench.checkNothingDropped(daemon, swarm);
        });
        return bench.report(size);
    }

    private static void withMesh(Path launcher, int size, boolean relays, Experiment experiment) throws Exception {
        Path directory = Files.createTempDirectory("gossamer-large-mesh");
        Map<String, String> settings = new LinkedHashMap<>(
                Map.of("network.secret", SECRET, "tls.peer.mode", "required", "node.zone", Swarm.zone(0)));
        if (relays) {
            settings.put("host.watch", "true");
            settings.put("host.logs.journal", "never");
            settings.put("host.logs.files", "[{path: " + directory + "/*.access.log, service: shop}]");
        }
        try (SteadySite site = new SteadySite(directory.resolve("shop.access.log"));
                DaemonProcess daemon = new DaemonProcess(launcher, directory, "leader", List.of(), settings)) {
            Path gcLog = directory.resolve("gc.log");
            String more = System.getenv().getOrDefault("GOSSAMER_JAVA_OPTS", "");
            daemon.addVariable("GOSSAMER_JAVA_OPTS", ("-Xlog:gc:file=" + gcLog + " " + more).strip());
            daemon.start();
            site.start();
            Await.until(
                    "leader of a single-node mesh",
                    120,
                    () -> daemon.api()
                            .raft(RaftRequest.getDefaultInstance())
                            .getSummary()
                            .getRole()
                            .equals("leader"));
            Swarm.Settings base = LeaderOf500.settings(daemon, status(daemon), size);
            try (Swarm swarm = new Swarm(base.with(DEGREE, ZONES, SECRET, relays))) {
                swarm.join();
                swarm.followState();
                swarm.startSummaries();
                experiment.run(daemon, swarm);
                GcLog gc = GcLog.read(gcLog);
                System.out.printf(
                        "  longest GC pause %.0f ms; %d full collections, with at most %d MB live%n",
                        gc.pauseMillisMax(), gc.full(), gc.liveMegabytesMax());
            } catch (IOException | RuntimeException failure) {
                System.out.println(daemon.logTail(30));
                throw failure;
            }
        } finally {
            DaemonProcess.deleteTree(directory);
        }
    }

    private static MeshGrpc.MeshBlockingStub api(DaemonProcess daemon) {
        return MeshGrpc.newBlockingStub(daemon.api().getChannel()).withDeadlineAfter(30, TimeUnit.SECONDS);
    }

    private static StatusReply status(DaemonProcess daemon) {
        return api(daemon).status(StatusRequest.getDefaultInstance());
    }

    private void measureCost(String version, DaemonProcess daemon, Swarm swarm, int size) throws Exception {
        TimeUnit.SECONDS.sleep(WARM_UP_SECONDS);
        ThreadCpu before = ThreadCpu.of(daemon.pid());
        TimeUnit.SECONDS.sleep(seconds);
        double cores = printCpu(version + ", " + size + " members, quiet", daemon, before);
        StatusReply status = status(daemon);
        figures.put(version + "Cores", cores);
        figures.put(version + "MicrosPerMemberSecond", 1e6 * cores / size);
        figures.put(version + "RssMb", status.getSelf().getRssBytes() / 1048576.0);
        System.out.printf(
                "  %d alive, %d of %d links up, %d connections, %d MB resident%n",
                status.getMembers().getAlive(),
                status.getLinks().getUp(),
                status.getLinks().getTotal(),
                swarm.connections(),
                status.getSelf().getRssBytes() >> 20);
        expect(status.getMembers().getAlive() == size, version + ": not every member is alive");
        expect(status.getLinks().getUp() >= (size - 1) * DEGREE, version + ": not every link is up");
        expect(notifying(daemon).isEmpty(), version + ": alerts fired in a quiet mesh");
    }

    private static double printCpu(String phase, DaemonProcess daemon, ThreadCpu before) throws IOException {
        ThreadCpu now = ThreadCpu.of(daemon.pid());
        System.out.printf(
                "%s: %.3f cores without JIT (%s)%n",
                phase,
                now.cores(before),
                now.coresByThread(before).entrySet().stream()
                        .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                        .limit(9)
                        .map(thread -> "%s %.3f".formatted(thread.getKey(), thread.getValue()))
                        .collect(Collectors.joining(", ")));
        return now.cores(before);
    }

    private void injectFaults(DaemonProcess daemon, Swarm swarm) throws Exception {
        ThreadCpu before = ThreadCpu.of(daemon.pid());
        Swarm.Counts quiet = swarm.counts();
        System.out.println("  " + quiet);
        String crashed = swarm.crashLast();
        List<String> pair = swarm.loseOnLastPair(0.05);
        swarm.delay(Swarm.zone(2), Swarm.zone(3), 20_000_000);
        Map<String, Predicate<Alert>> expected = new LinkedHashMap<>();
        expected.put("crash", alert -> is(alert, "node_unreachable", List.of(crashed)));
        expected.put("loss", alert -> is(alert, "link_loss", pair));
        expected.put("delay", alert -> is(alert, "shared_rtt", List.of(Swarm.zone(2), Swarm.zone(3))));
        earlier = watch(daemon, expected, FAULT_SECONDS_MAX, Map.of(), 0);
        figures.put("faultCores", printCpu("three faults", daemon, before));
        Swarm.Counts after = swarm.counts();
        System.out.println("  " + after);
        figures.put(
                "undeliveredRatio", (double) (after.refused() - quiet.refused()) / (after.batches() - quiet.batches()));
    }

    private void loseZone(DaemonProcess daemon, Swarm swarm) throws Exception {
        StatusReply before = status(daemon);
        ThreadCpu cpu = ThreadCpu.of(daemon.pid());
        int lost = swarm.loseZone(Swarm.zone(1));
        watch(
                daemon,
                Map.of("zoneLoss", alert -> alert.getRule().equals("partition")),
                FAULT_SECONDS_MAX,
                earlier,
                ZONE_LOSS_SECONDS);
        figures.put("zoneLossCores", printCpu("loss of " + lost + " members", daemon, cpu));
        long probes = swarm.counts().stamps();
        TimeUnit.SECONDS.sleep(3);
        StatusReply after = status(daemon);
        figures.put("peakRssMb", after.getSelf().getRssBytes() / 1048576.0);
        System.out.printf(
                "  %d alive, %d alerts open, probe loop lag p99 %.0f ms, %d MB resident%n",
                after.getMembers().getAlive(),
                after.getAlertsFiring() + after.getAlertsPending(),
                after.getSelf().getLoopLagP99Seconds() * 1e3,
                after.getSelf().getRssBytes() >> 20);
        expect(
                after.getRaft().getRole().equals("leader")
                        && after.getRaft().getTerm() == before.getRaft().getTerm(),
                "leadership was lost");
        expect(swarm.counts().stamps() > probes, "the leader stopped probing");
        expect(after.getMembers().getAlive() == before.getMembers().getAlive() - lost, "the member count is wrong");
    }

    /** Waits until each expected alert has fired, and counts any other that fires meanwhile as a miss. */
    private Map<String, Alert> watch(
            DaemonProcess daemon,
            Map<String, Predicate<Alert>> expected,
            int secondsMax,
            Map<String, Alert> known,
            int secondsMin)
            throws InterruptedException {
        long start = System.nanoTime();
        Map<String, Alert> fired = new LinkedHashMap<>(known);
        for (double elapsed = 0;
                elapsed < secondsMax
                        && (elapsed < secondsMin || !figures.keySet().containsAll(keys(expected)));
                elapsed = (System.nanoTime() - start) / 1e9) {
            for (Alert alert : notifying(daemon)) {
                if (fired.putIfAbsent(alert.getId(), alert) != null) {
                    continue;
                }
                String fault = expected.keySet().stream()
                        .filter(name -> !figures.containsKey(name + "Seconds"))
                        .filter(name ->
                                expected.getOrDefault(name, any -> false).test(alert))
                        .findFirst()
                        .orElse("");
                if (fired.size() - known.size() <= 20) {
                    System.out.printf("  %5.1f s  %s: %.200s%n", elapsed, alert.getRule(), alert.getSummary());
                }
                if (fault.isEmpty()) {
                    expect(false, "an unexpected " + alert.getRule() + " alert fired");
                } else {
                    figures.put(fault + "Seconds", elapsed);
                }
            }
            TimeUnit.SECONDS.sleep(1);
        }
        expected.keySet().forEach(fault -> expect(figures.containsKey(fault + "Seconds"), "no alert for " + fault));
        return fired;
    }

    private static List<String> keys(Map<String, Predicate<Alert>> expected) {
        return expected.keySet().stream().map(fault -> fault + "Seconds").toList();
    }

    private static boolean is(Alert alert, String rule, List<String> names) {
        return alert.getRule().equals(rule) && names.stream().allMatch(alert.getSubject()::contains);
    }

    private static List<Alert> notifying(DaemonProcess daemon) {
        return api(daemon).alerts(AlertsRequest.newBuilder().setBrief(true).build()).getAlertsList().stream()
                .filter(alert -> alert.getState() == AlertState.FIRING && !alert.getInhibited())
                // These are about the real machine, which the simulated members load.
                .filter(alert -> !alert.getRule().startsWith("host_"))
                .toList();
    }

    private void checkSiteWasCounted(DaemonProcess daemon) throws IOException, InterruptedException {
        expect(
                new LocalHttp(daemon.port(4))
                        .get("/metrics")
                        .lines()
                        .anyMatch(line ->
                                line.startsWith("gossamer_service_requests_total") && line.contains("\"shop\"")),
                "the access log was not counted");
    }

    private void checkNothingDropped(DaemonProcess daemon, Swarm swarm) {
        System.out.println(swarm.counts());
        status(daemon).getProblemsList().stream()
                .filter(problem -> problem.startsWith("Limit of"))
                .forEach(misses::add);
        daemon.logText().lines().filter(line -> line.contains("ERROR")).limit(3).forEach(misses::add);
    }

    private void expect(boolean holds, String miss) {
        if (!holds && !misses.contains(miss)) {
            misses.add(miss);
        }
    }

    private boolean report(int size) {
        Double previous = figures.get("previousMicrosPerMemberSecond");
        if (previous != null) {
            figures.put("cpuPerMemberRatio", figures.getOrDefault("currentMicrosPerMemberSecond", 0.0) / previous);
        }
        misses.forEach(miss -> System.out.println("MISSED  " + miss));
        System.out.printf(
                "{\"id\":\"large-mesh\",\"n\":%d,%s,\"misses\":%d}%n",
                size,
                figures.entrySet().stream()
                        .map(figure -> String.format(Locale.ROOT, "\"%s\":%.3f", figure.getKey(), figure.getValue()))
                        .collect(Collectors.joining(",")),
                misses.size());
        return misses.isEmpty();
    }
}
