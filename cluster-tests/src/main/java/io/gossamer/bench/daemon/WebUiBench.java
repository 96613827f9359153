package io.gossamer.bench.daemon;

import com.google.gson.JsonObject;
import io.gossamer.bench.history.LocalHttp;
import io.gossamer.bench.report.Call;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.proto.AddTargetRequest;
import io.gossamer.proto.RaftRequest;
import io.gossamer.proto.StatusReply;
import io.gossamer.proto.StatusRequest;
import io.gossamer.swarm.Swarm;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * {@code web-ui [--n N] [--rounds R]}: one real leader among N (2,000) simulated members has 200 services and one open incident. Chromium
 * loads Home and the incident's page R times (5) each, after one load that fills its cache. Reports the time until each is usable.
 */
@NullMarked
public final class WebUiBench {
    /** Sets {@code usableAt} once Home lists the incident, or the incident's page offers to acknowledge it. */
    public static final String TIME_UNTIL_USABLE = """
            new MutationObserver(() => {
              if (document.querySelector("[data-incident], #acknowledge")) window.usableAt ??= performance.now();
            }).observe(document, { childList: true, subtree: true });
            """;

    private static final int SERVICES = 200;
    private static final int LINKS_PER_MEMBER_MIN = 60;
    private static final double TARGET_SECONDS = 1;

    /** The daemon and the simulated members go on compiling after the join. {@link LargeMeshBench} waits as long. */
    private static final long WARM_UP_MILLIS = 40_000;

    private WebUiBench() {}

    /** True if every load met the target. */
    public static boolean run(Call call) throws Exception {
        int size = call.number("n", 2_000);
        int rounds = call.number("rounds", 5);
        if (rounds < 1) {
            throw new IllegalArgumentException("--rounds must be at least 1");
        }
        JsonObject result = new JsonObject();
        result.addProperty("id", "web-ui");
        boolean met;
        try (MeshProcesses mesh = new MeshProcesses(call.launcher(), Files.createTempDirectory("gossamer-web-ui"))) {
            DaemonProcess daemon = mesh.add("n0", List.of(), Map.of()).start();
            try (Swarm swarm = swarmAround(daemon, size);
                    HeadlessChromium browser = new HeadlessChromium()) {
                joinWithIncident(daemon, swarm, size);
                sendServices(daemon);
                browser.start();
                Thread.sleep(WARM_UP_MILLIS);
                browser.onEachLoad(TIME_UNTIL_USABLE);
                String home = "http://127.0.0.1:" + daemon.port(4) + "/#/";
                browser.load(home);
                String incident = browser.await("document.querySelector('[data-incident] h2 a')?.href")
                        .getAsString();
                met = measure(browser, "home", home, rounds, result);
                browser.load(incident);
                browser.await("window.usableAt");
                met &= measure(browser, "incident", incident, rounds, result);
            }
        }
        System.out.println(result);
        return met;
    }

    /** Waits until the daemon leads. The members have not joined yet. */
    public static Swarm swarmAround(DaemonProcess daemon, int size) throws Exception {
        Await.until(
                "leader of a single-node mesh",
                120,
                () -> daemon.api()
                        .raft(RaftRequest.getDefaultInstance())
                        .getSummary()
                        .getRole()
                        .equals("leader"));
        Swarm.Settings base = LeaderOf500.settings(daemon, status(daemon), size);
        return new Swarm(base.with(base.degree(), base.zones(), "", true));
    }

    /** Adds a target that is down, and waits until the members' links are known. */
    public static void joinWithIncident(DaemonProcess daemon, Swarm swarm, int size) throws Exception {
        swarm.join();
        daemon.api()
                .addTarget(AddTargetRequest.newBuilder()
                        .setName("closed")
                        .setUrl("tcp://127.0.0.1:" + FreePorts.block())
                        .setFrom("node=" + daemon.name())
                        .setEverySeconds(1)
                        .build());
        swarm.startSummaries();
        Await.until(
                "its links to be known", 300, () -> status(daemon).getLinks().getUp() >= LINKS_PER_MEMBER_MIN * size);
    }

    /** Sends one span for each of 200 services. */
    public static void sendServices(DaemonProcess daemon) throws IOException, InterruptedException {
        String span =
                "{\"traceId\":\"%016x\",\"id\":\"%<016x\",\"name\":\"get\",\"kind\":\"SERVER\",\"timestamp\":%d,\"duration\":1000,"
                        + "\"localEndpoint\":{\"serviceName\":\"service-%d\"}}";
        String spans = IntStream.rangeClosed(1, SERVICES)
                .mapToObj(n -> span.formatted(n, System.currentTimeMillis() * 1000, n))
                .collect(Collectors.joining(",", "[", "]"));
        HttpResponse<String> reply = new LocalHttp(daemon.port(4)).post("/api/v2/spans", spans);
        if (reply.statusCode() != 202) {
            throw new IOException("Spans were refused with status " + reply.statusCode() + ": " + reply.body());
        }
    }

    private static boolean measure(HeadlessChromium browser, String name, String url, int rounds, JsonObject result)
            throws IOException, InterruptedException {
        double[] seconds = new double[rounds];
        for (int round = 0; round < rounds; round++) {
            browser.load(url);
            seconds[round] = Math.round(browser.await("window.usableAt").getAsDouble()) / 1e3;
        }
        System.out.println(name + " was usable after these seconds: " + Arrays.toString(seconds));
        Arrays.sort(seconds);
        result.addProperty(name + "_median_seconds", seconds[rounds / 2]);
        result.addProperty(name + "_longest_seconds", seconds[rounds - 1]);
        return seconds[rounds - 1] <= TARGET_SECONDS;
    }

    private static StatusReply status(DaemonProcess daemon) {
        return daemon.api().status(StatusRequest.getDefaultInstance());
    }
}
