package io.gossamer.cli.demo;

import io.gossamer.cli.output.Page;
import io.gossamer.cli.traces.Waterfall;
import io.gossamer.proto.CallAttribution;
import io.gossamer.proto.GetTraceReply;
import io.gossamer.proto.GetTraceRequest;
import io.gossamer.proto.MemberState;
import io.gossamer.proto.TraceQueryGrpc;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The second half of the demo: requests through three instrumented services on three hosts, read from a fourth; then a database lock, and
 * the one page that names it; then a slow link, and the trace that names it.
 */
final class TracingDemo implements AutoCloseable {
    private static final long DELAY_MILLIS = 150;
    private static final double STEP_SECONDS_MAX = 90;
    private static final int SPANS_PER_REQUEST = 10;

    private final DemoMesh mesh;
    private final Narrator narrator;
    private final DemoReport report;
    private final Deque<Closeable> opened = new ArrayDeque<>();
    private final DemoNode reader;
    private DemoNode checkoutNode;
    private DemoNode paymentsNode;
    private Optional<SlowLink> link = Optional.empty();
    private Optional<URI> shop = Optional.empty();
    private String incidentId = "";
    private volatile boolean locked;

    TracingDemo(DemoMesh mesh, Narrator narrator, DemoReport report) {
        this.mesh = mesh;
        this.narrator = narrator;
        this.report = report;
        checkoutNode = mesh.nodes().get(1);
        paymentsNode = mesh.nodes().get(2);
        reader = mesh.nodes().get(3);
    }

    void run(InetAddress loopback, WebhookReceiver webhook) throws IOException, StepFailure {
        double began = narrator.seconds();
        if (hasSpareAddresses(loopback)) {
            addHostsBehindRelays();
        }
        startServices(loopback);
        GetTraceReply healthy = sendUntil(
                "trace assembled",
                trace -> link.isEmpty()
                        || trace.getSpansList().stream()
                                .anyMatch(span -> span.getCall().getTo().equals(paymentsNode.name())
                                        && span.getCall().hasBaselineRttSeconds()));
        narrator.seen(reader.name() + ", which runs none of them, assembles a request's trace:");
        show(healthy, "traceId");
        report.step("trace assembled", narrator.seconds() - began, STEP_SECONDS_MAX);
        incidentId =
                new CauseDemo(shop.orElseThrow(), mesh, reader, webhook, narrator, report).run(lock -> locked = lock);
        if (link.isEmpty()) {
            narrator.act("skipping the slow link: it needs more than one loopback address");
            return;
        }
        began = narrator.seconds();
        link.get().setDelay(DELAY_MILLIS);
        narrator.act("added " + DELAY_MILLIS + " ms of delay from " + checkoutNode.name() + " to " + paymentsNode.name()
                + "; the daemons are not told");
        // Without kernel timestamps, as in portable mode, there are no one-way delays to give a direction.
        boolean roundTripsOnly = Poll.answer("status read", () -> MeshViews.status(checkoutNode))
                .getSelf()
                .getStampMethod()
                .startsWith("user");
        GetTraceReply slow = sendUntil("slow link identified", trace -> {
            CallAttribution call = trace.getSummary().getNetworkCall();
            return call.getCause().equals("delay")
                    && call.getTo().equals(paymentsNode.name())
                    && (call.getDirection().equals("forward")
                            || (roundTripsOnly && call.getDirection().isEmpty()));
        });
        link.get().setDelay(0);
        narrator.seen("requests are slow now, and the trace says why:");
        show(slow, "slowTraceId");
        report.step("slow link identified", narrator.seconds() - began, STEP_SECONDS_MAX);
    }

    /** Returns when the hosts behind the relay probe with the default settings. */
    void restoreDefaults() throws IOException, StepFailure {
        if (link.isPresent()) {
            narrator.act("restarting " + checkoutNode.name() + " and " + paymentsNode.name()
                    + " with the default probe windows");
            List<DemoNode> relayed = List.of(checkoutNode, paymentsNode);
            mesh.restartWithDefaultProbes(relayed);
            for (DemoNode node : relayed) {
                mesh.until("defaults restored", seen -> MeshViews.leader(node));
            }
        }
    }

    String incidentUrl() {
        return "http://" + reader.httpAddress() + "/#/incident/" + incidentId;
    }

    /** Sends healthy requests until interrupted. */
    void keepSending() throws InterruptedException {
        while (true) {
            try {
                SampleService.requestPaced(shop.orElseThrow());
            } catch (IOException failed) {
                narrator.failed("a sample request failed: " + failed.getMessage());
            }
        }
    }

    private static InetAddress address(int last) throws IOException {
        return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) last});
    }

    private static boolean hasSpareAddresses(InetAddress loopback) {
        try (DatagramSocket probe = new DatagramSocket(0, address(2))) {
            return probe.isBound() && loopback.equals(address(1));
        } catch (IOException unavailable) {
            return false;
        }
    }

    private void addHostsBehindRelays() throws IOException, StepFailure {
        SlowLink slow = new SlowLink(address(2), address(3));
        opened.push(slow::close);
        link = Optional.of(slow);
        checkoutNode = addHost(slow, address(12), address(2));
        paymentsNode = addHost(slow, address(13), address(3));
        narrator.act("started " + checkoutNode.name() + " and " + paymentsNode.name()
                + " behind a relay that can add delay, with 1 s probe windows");
        mesh.until(
                "new hosts joined",
                seen -> Optional.of(true)
                        .filter(joined -> Stream.of(checkoutNode, paymentsNode)
                                .allMatch(node -> MeshViews.calls(reader, node.name(), MemberState.ALIVE))));
    }

    private DemoNode addHost(SlowLink slow, InetAddress outer, InetAddress inner) throws IOException, StepFailure {
        DemoNode node = mesh.addRelayed(inner, outer);
        slow.relayDaemon(outer, inner, node.portBase());
        mesh.start(node);
        return node;
    }

    private void startServices(InetAddress loopback) throws IOException {
        InetSocketAddress payments = start("payments", loopback, paymentsNode, (service, request) -> {
            service.work("authorize card", about(12));
            boolean waits = locked;
            service.query("UPDATE payments", about(waits ? 120 : 3), waits ? CauseDemo.ERROR : "");
            service.log("Payment authorized");
        });
        URI charge = SampleService.url(
                link.isPresent() ? link.get().relayService(address(13), payments) : payments, "/charge");
        InetSocketAddress checkout = start("checkout", loopback, checkoutNode, (service, request) -> {
            service.work("load cart", about(6));
            service.call(charge);
            service.work("save order", about(8));
            service.log("Order placed");
        });
        DemoNode shopNode = mesh.nodes().get(0);
        shop = Optional.of(SampleService.url(
                start("shop", loopback, shopNode, (service, request) -> {
                    service.call(SampleService.url(checkout, "/order"));
                    service.work("render page", about(5));
                }),
                "/buy"));
        narrator.act("sending requests through three OpenTelemetry services: shop (" + shopNode.name()
                + ") → checkout (" + checkoutNode.name() + ") → payments (" + paymentsNode.name() + ")");
    }

    private InetSocketAddress start(String name, InetAddress loopback, DemoNode node, SampleService.Handler handler)
            throws IOException {
        SampleService service =
                new SampleService(name, new InetSocketAddress(loopback, 0), "http://" + node.httpAddress(), handler);
        opened.push(service::close);
        return service.address();
    }

    private static long about(long millis) {
        return ThreadLocalRandom.current().nextLong(millis, 2 * millis);
    }

    private GetTraceReply sendUntil(String step, Predicate<GetTraceReply> wanted) throws StepFailure {
        return mesh.until(step, new TraceFinder(() -> send(step), this::read, SPANS_PER_REQUEST, wanted));
    }

    private String send(String step) throws IOException, StepFailure {
        try {
            return SampleService.requestPaced(shop.orElseThrow());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new StepFailure(step, "interrupted");
        }
    }

    private GetTraceReply read(String traceId) {
        return reader.client()
                .call(
                        TraceQueryGrpc.getGetTraceMethod(),
                        GetTraceRequest.newBuilder().setTraceId(traceId).build());
    }

    private void show(GetTraceReply trace, String reportField) {
        Page page = new Page(narrator.style(), Instant.now(), () -> 90, false);
        Waterfall.print(trace, page, false);
        narrator.block("\n" + page.text() + "\n");
        report.put(reportField, trace.getSummary().getTraceId());
    }

    @Override
    public void close() throws IOException {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }
}
