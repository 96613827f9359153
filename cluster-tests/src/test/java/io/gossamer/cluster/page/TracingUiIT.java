package io.gossamer.cluster.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.traces.TracingTools;
import io.gossamer.calls.observer.ReportFiles;
import io.gossamer.cli.demo.SampleService;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.cluster.Needs;
import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallReport;
import io.gossamer.topology.CallTotals;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import zipkin2.Endpoint;
import zipkin2.Span;
import zipkin2.codec.SpanBytesEncoder;

/** A request through two services on two daemons, as the web UI, Zipkin Lens and the command line show it. The UI is behind a path prefix. */
@NeedsBrowser
@Tag("extended")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class TracingUiIT {
    private static final Path PICTURES = Path.of("target/page");
    private static final String MARKUP = "<b>card</b> declined";

    private MeshProcesses mesh;
    private DaemonProcess first;
    private DaemonProcess second;
    private LensProxy proxy;
    private Browser browser;
    private String traceId;
    private Path reports;
    private long sequence;

    @BeforeAll
    void start() throws Exception {
        mesh = new MeshProcesses(ClusterTest.launcher(), Files.createTempDirectory("gossamer-test"));
        Map<String, String> settings = Map.of("api.fanout_timeout", "20s", "tracing.keep.per_minute", "0");
        Map<String, String> observed = new HashMap<>(settings);
        reports = Files.createTempDirectory("gossamer-calls");
        observed.put("calls.directory", reports.toString());
        first = mesh.add("n1", List.of(), observed).start();
        second = mesh.add("n2", List.of(first.gossipAddress()), settings).start();
        mesh.awaitComplete(300);
        sendLargeTrace();
        InetSocketAddress any = new InetSocketAddress("127.0.0.1", 0);
        try (SampleService payments = new SampleService("payments", any, url(second), (service, request) -> {
                    service.work("authorize", 20);
                    throw new IOException(MARKUP);
                });
                SampleService shop = new SampleService(
                        "shop",
                        any,
                        url(first),
                        (service, request) -> service.call(SampleService.url(payments.address(), "/charge")))) {
            traceId = SampleService.request(SampleService.url(shop.address(), "/buy"));
        }
        proxy = new LensProxy(first.port(4));
        browser = new Browser(proxy.port());
        browser.scheme("light");
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable part : Arrays.asList(browser, proxy, mesh)) {
            if (part != null) {
                part.close();
            }
        }
        if (reports != null) {
            DaemonProcess.deleteTree(reports);
        }
    }

    private static String url(DaemonProcess daemon) {
        return "http://127.0.0.1:" + daemon.port(4);
    }

    private void sendLargeTrace() throws IOException {
        long start = (System.currentTimeMillis() - 60_000) * 1_000;
        for (DaemonProcess daemon : List.of(first, second)) {
            List<Span> spans = IntStream.range(0, 10_000)
                    .filter(i -> (i % 100 == 1) == daemon.equals(first))
                    .mapToObj(i -> Span.newBuilder()
                            .traceId("b16")
                            .id(i + 1L)
                            .parentId(i == 0 ? 0 : i % 100 == 0 ? 1 : i / 100 * 100L + 1)
                            .name("step " + i % 100)
                            .localEndpoint(
                                    Endpoint.newBuilder().serviceName("batch").build())
                            .putTag("item", "i" + i)
                            .putTag("db.query.text", "select * from orders ".repeat(12))
                            .timestamp(start + i * 1_000L)
                            .duration(i == 0 ? 10_000_000L : i % 100 == 0 ? 100_000L : 900L)
                            .build())
                    .toList();
            HttpURLConnection post = (HttpURLConnection)
                    URI.create(url(daemon) + "/api/v2/spans").toURL().openConnection();
            post.setDoOutput(true);
            post.setRequestProperty("content-type", "application/x-protobuf");
            post.getOutputStream().write(SpanBytesEncoder.PROTO3.encodeList(spans));
            assertThat(post.getResponseCode()).isEqualTo(202);
        }
    }

    private void visit(String path) {
        browser.script("location.href = arguments[0]", "http://127.0.0.1:" + proxy.port() + path);
    }

    private void check(String picture) throws IOException {
        browser.screenshot(PICTURES.resolve(picture + ".png"));
        assertThat(browser.violations()).as(picture).isEmpty();
    }

    @Test
    @Order(1)
    void theWebUiLeadsFromSearchToSpansServicesLogsAndMetrics() throws Exception {
        visit("/gossamer/#/explore?service=payments");
        browser.awaitText("#traces", "GET /buy");
        browser.await("#heat-map .cell");
        assertThat(browser.has("#traces .tag.bad")).isTrue();
        check("traces");
        browser.type("[name=attributes]", "http.route=/other\n");
        browser.awaitText(".empty", "No matching traces");
        browser.type("[name=trace]", traceId + "\n");
        browser.click("#span-2");
        browser.awaitText("#span-details", MARKUP);
        assertThat(browser.text("#span-details"))
                .contains("n2", "http.route", "exception.stacktrace", "Request failed");
        assertThat(browser.has("#span-3 .critical")).isTrue();
        assertThat(browser.text("#trace-verdict")).startsWith("▲ Failed in payments GET /charge");
        browser.scheme("dark");
        check("trace");
        browser.scheme("light");
        browser.click("#span-details a.service");
        browser.awaitText("#stats", "authorize");
        browser.awaitText("#service-map", "shop");
        check("service");
        visit("/gossamer/#/logs?severity=error&text=declined");
        browser.awaitText("#logs", MARKUP);
        browser.await("#log-volume canvas");
        check("logs");
        browser.click("#by-pattern");
        browser.awaitText("#log-patterns", "declined");
        check("log patterns");
        browser.click("#log-patterns a");
        browser.await("#all-patterns");
        browser.awaitText("#logs", MARKUP);
        visit("/gossamer/#/metrics?name=http.server.request.duration");
        browser.awaitText("#plot", "payments@n2");
        visit("/gossamer/#/link/n2/n1");
        browser.awaitText("#link-impact", traceId.substring(0, 8));
        assertThat(browser.consoleErrors()).isEmpty();
    }

    @Test
    @Order(2)
    void tenThousandSpansCanBeScrolledFilteredAndFolded() throws Exception {
        visit("/gossamer/#/trace/b16");
        browser.type("#spans", Keys.END.toString());
        browser.awaitText("#span-9999", "step 99");
        assertThat((Long) browser.script("return document.querySelectorAll('.span-row').length"))
                .isLessThan(100);
        browser.click("#fold");
        browser.awaitText("#shown", "199 of 10,000");
        browser.screenshot(PICTURES.resolve("large-trace.png"));
        browser.type("#search", "item=i7777");
        browser.awaitText("#span-7777", "step 77");
        browser.awaitText("#shown", "1 of 10,000");
    }

    @Test
    @Order(3)
    void lensFindsAndShowsTheTrace() throws Exception {
        Needs.that(Files.exists(TracingTools.ZIPKIN), "cluster-tests/tracing-tools has run");
        visit("/zipkin/?serviceName=payments&lookback=1h&limit=10&endTs=" + System.currentTimeMillis());
        browser.await("a[href$='" + traceId + "']");
        // A fresh load makes Lens read the trace by id, and does not depend on the state of its search page.
        visit("/zipkin/traces/" + traceId);
        browser.awaitText("#root", "authorize");
        browser.screenshot(PICTURES.resolve("lens.png"));
        assertThat(browser.text("#root")).contains(traceId, "shop", "get /charge");
    }

    private String gossamer(String... words) throws IOException {
        List<String> command = new ArrayList<>(List.of(ClusterTest.launcher().toString()));
        command.addAll(List.of(words));
        command.addAll(List.of("--at", "127.0.0.1:" + first.port(3)));
        Command.Outcome outcome = Command.run(System.getenv(), 120, command);
        assertThat(outcome.code()).as(outcome.text()).isZero();
        return outcome.text();
    }

    /** Plays the observer of calls for two seconds. */
    private void report(List<CallReport.Row> rows) throws IOException {
        new ReportFiles(reports)
                .write(CallReport.newBuilder()
                        .setVersion(ReportFiles.VERSION)
                        .setStartedMillis(1)
                        .setSequence(++sequence)
                        .setAtMillis(System.currentTimeMillis())
                        .setDurationMillis(2_000)
                        .setWatchedShare(1)
                        .addHostAddresses("192.0.2.1")
                        .addAllRows(rows)
                        .build());
    }

    private static CallReport.Row.Builder calls(int succeeded, int failed) {
        CallTotals totals = new CallTotals();
        totals.numbers().setProtocol("http").setOpened(1);
        totals.addSuccesses("POST /charge", succeeded);
        if (failed > 0) {
            totals.addFailures(CallFailures.Kind.ERROR, "503", MARKUP, "POST /charge", failed);
        }
        totals.latency().add(20_000, succeeded + failed);
        return CallReport.Row.newBuilder().setPort(80).setCounts(totals.build());
    }

    private static CallReport.Row toOutside(String name, int succeeded, int failed) {
        return calls(succeeded, failed)
                .setClient("127.0.0.1")
                .setServer("198.51.100.7")
                .setServerName(name)
                .build();
    }

    private void selectArrow(String label) {
        String arrow = "#service-map .edge[aria-label^='" + label + "']";
        browser.await(arrow);
        browser.script(
                "document.querySelector(arguments[0]).dispatchEvent(new MouseEvent('click', {bubbles: true}))", arrow);
        browser.awaitText("#edge h3", label);
    }

    private void awaitOnMap(String name) {
        Await.until(
                name + " on the map",
                60,
                () -> URI.create(url(first) + "/api/v1/dependencies").toURL().openConnection()
                                instanceof HttpURLConnection get
                        && new String(get.getInputStream().readAllBytes(), StandardCharsets.UTF_8).contains(name));
        browser.visit("about:blank");
        browser.visit("http://127.0.0.1:" + proxy.port() + "/gossamer/#/services");
        browser.await("#service-map .edge");
    }

    @Test
    @Order(4)
    void theMapJoinsSpansAndPacketsAndStaysReadable() throws Exception {
        CallReport.Row.Builder payments = toOutside("pay.example", 30, 10).toBuilder();
        payments.getCountsBuilder().setWaitedMicros(840_000).setMessagesIn(30).setMessagesOut(6);
        report(List.of(
                payments.build(),
                calls(8, 0).setClient("203.0.113.9").setServer("192.0.2.1").build()));
        awaitOnMap("pay.example");
        assertThat(browser.attribute("#service-map .edge[aria-label^='outside clients']", "aria-label"))
                .matches("outside clients → n1:80: 4/s · p95 [\\d.]+ ms, 0% failed");
        selectArrow("shop → payments");
        browser.awaitText("#edge-errors", MARKUP);
        browser.await("#edge-errors a[href*='" + traceId + "']");
        selectArrow("other programs on n1 → pay.example");
        browser.awaitText("#edge-errors", "Error 503 for POST /charge");
        browser.await("#edge .uplot canvas");
        assertThat(browser.text("#edge")).contains("40 at 20/s", "25%", MARKUP);
        assertThat(browser.text("#edge"))
                .contains("420 ms per second", "15/s in, 3/s out", "Time waited per second", "Messages per second");
        check("map");
        assertThat(gossamer("services", "--dependencies"))
                .containsPattern("n1 +pay.example \\(external\\) +40 +25 %.* 20.0 +packets");

        report(IntStream.range(0, 198)
                .mapToObj(i -> toOutside("api-" + i + ".example", 100 + i, 0))
                .toList());
        awaitOnMap("api-197.example");
        browser.awaitText("#map-omissions", "of 201 dependencies");
        assertThat(browser.text("#service-map"))
                .contains("pay.example", "payments", "api-197.")
                .doesNotContain("api-3.");
        assertThat((Long) browser.script("return document.querySelectorAll('#service-map .node').length"))
                .isLessThan(25);
        browser.size(390, 664);
        browser.type("#search", "api-3.");
        browser.awaitText("#service-map", "api-3.example");
        assertThat(browser.script("return document.documentElement.scrollWidth <= innerWidth"))
                .isEqualTo(true);
        check("large map on a phone");
        browser.size(1440, 960);
    }

    /** The daemon sees all servers of this machine, of which the browser's driver is one. */
    @Test
    @Tag("soak")
    @Order(5)
    void homeSaysHowManyServersAreMeasuredAndLeadsToTheRemedy(@TempDir Path directory) throws Exception {
        Map<String, String> settings = Map.of("host.watch", "true", "host.logs.discover", "false");
        try (DaemonProcess alone =
                new DaemonProcess(ClusterTest.launcher(), directory, "n3", List.of(), settings).start()) {
            Await.until(
                    "its servers",
                    120,
                    () -> alone.logText().contains("Started node")
                            && new String(
                                            URI.create(url(alone) + "/api/v1/server-coverage")
                                                    .toURL()
                                                    .openStream()
                                                    .readAllBytes(),
                                            StandardCharsets.UTF_8)
                                    .contains("no_calls"));
            browser.visit(url(alone));
            browser.awaitText("#coverage", "servers measured");
            browser.awaitText("#verdict", "leader n3");
            assertThat(browser.text("#coverage")).startsWith("0 of ");
            assertThat(browser.text("#verdict h1")).doesNotEndWith("No open incidents");
            assertThat(browser.attribute("#verdict", "data-level")).isNotEqualTo("ok");
            check("home with unmeasured servers");
            browser.click("#coverage a");
            browser.awaitText("#unmeasured", "The calls on its host are not measured.");
            check("coverage");
            browser.visit("http://127.0.0.1:" + proxy.port() + "/gossamer/#/");
        }
    }

    @Test
    @Order(6)
    void commandsShowTheSameAndAKilledNodeIsNamed() throws Exception {
        assertThat(gossamer("trace", traceId, "--details"))
                .contains("4 spans, 2 services, 2 hosts", "✗ payments GET /charge", "█", "http.route = /buy", MARKUP);
        assertThat(gossamer("trace", traceId, "-o", "csv")).contains("payments,authorize,internal,n2");
        assertThat(gossamer("services", "--dependencies")).containsPattern("shop +payments +1 +100");
        assertThat(gossamer("logs", "declined")).contains(traceId, MARKUP);
        assertThat(gossamer("metrics", "http.server.request.duration", "-o", "csv"))
                .contains("payments,n2,", "http.route=/charge");
        second.kill();
        assertThat(gossamer("traces", "--attribute", "http.route=/buy", "--since", "all"))
                .contains(traceId, "n2 did not answer");
        assertThat(URI.create(url(first) + "/api/v2/trace/" + traceId)
                        .toURL()
                        .openConnection()
                        .getHeaderField("gossamer-missing-nodes"))
                .isEqualTo("n2");
        visit("/gossamer/#/trace/" + traceId);
        browser.awaitText(".partial", "did not answer: n2");
    }
}
