package io.gossamer.bench.blame;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.demo.SampleService;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Children;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.SteppableClock;
import io.gossamer.lab.Lab;
import io.gossamer.lab.host.Cgroup;
import io.gossamer.lab.script.Order;
import io.gossamer.lab.script.Scenario;
import io.gossamer.lab.tun.Namespaces;
import io.gossamer.lab.verdict.Told;
import io.gossamer.model.Endpoint;
import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.GetTraceReply;
import io.gossamer.proto.GetTraceRequest;
import io.gossamer.proto.TraceQueryGrpc;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Three lab hosts, each with a daemon and a service process: front (n1) calls middle (n2), which calls back (n3). The clock of n3 is
 * {@link #SKEW} ahead. Needs root and a C compiler.
 */
public final class ServiceLab implements AutoCloseable {
    public static final Duration SKEW = Duration.ofMillis(500);

    private static final List<String> SERVICES = List.of("front", "middle", "back");
    private static final int SPANS_PER_REQUEST = 8;
    private static final long PAUSE_MILLIS = 100;

    /** A request and its latency as the user saw it. */
    public record Request(String traceId, double seconds, int spans) {}

    private final Lab lab;
    private final List<Process> services = new ArrayList<>();
    private final MeshClient client;

    public ServiceLab(Path launcher, long seed, Map<String, String> settings) throws IOException {
        lab = new Lab(
                launcher,
                new Scenario.Shape(
                        3,
                        1,
                        1,
                        seed,
                        Scenario.FRAME_BYTES,
                        settings,
                        List.of("delay * 200us"),
                        new TreeSet<>(),
                        new TreeSet<>(Set.of("n3")),
                        new TreeSet<>()));
        client = MeshClient.to(new Endpoint(address(0), daemon(0).port(3)), Duration.ofSeconds(30));
    }

    /** Returns when requests succeed and both links have a baseline. */
    public void start() throws Exception {
        lab.hosts().host("n3").clock(SKEW, 0);
        lab.start();
        for (int i = 0; i < SERVICES.size(); i++) {
            services.add(startService(i));
        }
        Await.until("requests to pass through all services", 120, () -> {
            try {
                return ((HttpURLConnection) URI.create(url(0) + "?warm").toURL().openConnection()).getResponseCode()
                        == 200;
            } catch (IOException starting) {
                return false;
            }
        });
        Await.until(
                "link baselines",
                240,
                () -> trace(send("warm", 3).get(0)).getSpansList().stream()
                                .filter(span -> span.getCall().hasBaselineRttSeconds())
                                .count()
                        == 2);
    }

    private Process startService(int index) throws IOException {
        List<String> command =
                new ArrayList<>(Namespaces.enter(lab.namespace(daemon(index).name())));
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                LabService.class.getName(),
                SERVICES.get(index),
                address(index),
                "http://" + address(index) + ":" + daemon(index).port(4)));
        ProcessBuilder process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(lab.hosts()
                        .directory()
                        .resolve(SERVICES.get(index) + ".log")
                        .toFile());
        if (index + 1 < SERVICES.size()) {
            command.add(url(index + 1));
        } else {
            SteppableClock clock = SteppableClock.in(
                            Files.createDirectories(lab.hosts().directory().resolve("back.clock")))
                    .orElseThrow();
            clock.step(SKEW);
            process.environment().putAll(clock.variables());
        }
        return Children.ofOurs(process.start());
    }

    private DaemonProcess daemon(int index) {
        return lab.hosts().all().get(index).daemon();
    }

    private String address(int index) {
        String gossip = daemon(index).gossipAddress();
        return gossip.substring(0, gossip.lastIndexOf(':'));
    }

    private String url(int index) {
        return "http://" + address(index) + ":" + LabService.PORT + "/" + SERVICES.get(index);
    }

    public MeshClient client() {
        return client;
    }

    public List<Told> notifications() {
        return lab.told();
    }

    /** The same as they were sent. */
    public List<AlertNotification> messages() {
        return lab.notifications().stream()
                .map(arrival -> arrival.notification())
                .toList();
    }

    /** Carries out a lab order, such as {@code delay n2->n3 150ms}. */
    public void order(String line) throws Exception {
        lab.carryOut(Order.parse(line, lab.layout()));
    }

    /** Sends requests one after another. See {@link LabService} for the query. */
    public List<Request> send(String query, double seconds) throws IOException, InterruptedException {
        List<Request> requests = new ArrayList<>();
        long end = System.nanoTime() + (long) (seconds * 1e9);
        do {
            long began = System.nanoTime();
            String id = SampleService.request(URI.create(url(0) + "?" + query));
            requests.add(new Request(id, (System.nanoTime() - began) / 1e9, spans(query)));
            Thread.sleep(PAUSE_MILLIS);
        } while (System.nanoTime() < end);
        return requests;
    }

    private static int spans(String query) {
        int calls = query.equals("middle=repeat") ? LabService.REPEATS : 1;
        return SPANS_PER_REQUEST + 3 * (calls - 1) - (query.contains("back=untraced") ? 2 : 0);
    }

    /** Sends requests while the last service shares 2% of a core with a busy thread, and its daemon has 5%. */
    public List<Request> sendStarved(double seconds) throws IOException, InterruptedException {
        lab.hosts().host("n3").throttle(0.05);
        try (Cgroup ignored = Cgroup.processor(
                lab.namespace("n3") + "-service", services.get(2).pid(), 0.02)) {
            return send("back=burn", seconds);
        } finally {
            lab.hosts().host("n3").unthrottle();
            send("recover", 0);
        }
    }

    /** Waits until all of a request's spans have been exported. */
    public GetTraceReply trace(Request request) {
        AtomicReference<GetTraceReply> trace = new AtomicReference<>(GetTraceReply.getDefaultInstance());
        Await.until("trace " + request.traceId(), 60, () -> {
            GetTraceReply reply = TraceQueryGrpc.newBlockingStub(client.channel())
                    .withDeadlineAfter(30, TimeUnit.SECONDS)
                    .getTrace(GetTraceRequest.newBuilder()
                            .setTraceId(request.traceId())
                            .build());
            trace.set(reply);
            return reply.getSpansCount() >= request.spans()
                    && reply.getCoverage().getMissingCount() == 0;
        });
        return Objects.requireNonNull(trace.get());
    }

    @Override
    public void close() throws IOException {
        client.close();
        services.forEach(Process::destroyForcibly);
        lab.close();
    }
}
