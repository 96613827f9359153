package io.gossamer.cluster.page;

import static io.gossamer.cluster.page.FigureCheck.texts;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.history.LocalHttp;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.openqa.selenium.Keys;

/** The views show what was asked for. A state that one daemon cannot have is made by changing its replies in the browser. */
@NeedsBrowser
@Tag("extended")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ReadingIT {
    /** A function in {@code replies} gets the real reply of its route and the parameters, and returns another, or nothing for a failure. */
    private static final String CHANGE_REPLIES = """
            window.replies = {};
            const ask = fetch;
            window.fetch = async (address, options) => {
              const { pathname, searchParams } = new URL(address, location);
              const change = replies[pathname.split("/").at(-1)], real = await ask(address, options);
              if (!change) return real;
              const reply = change(await real.json(), Object.fromEntries(searchParams));
              return Response.json(reply ?? { error: "the disk failed" }, { status: reply ? 200 : 500 });
            };
            """;

    /** Packets from n6 to n1 take 50 ms longer than usual. Only n1 has noticed so far, and the alert does not know the direction. */
    private static final String SLOW_WAY_BACK = """
            const n6 = { id: "6", name: "n6" }, at = new Date().toISOString();
            const seen = { sent: 100, received: 100, lost: 0, lossRatio: 0, rttP50Seconds: 0.052, forwardSeconds: 0.001, reverseSeconds: 0.051, slower: "reverse" };
            replies.members = ({ members }) => ({ members: [...members, { ...members[0], ...n6, self: false }] });
            replies.links = (_, { from }) => ({ links: [from === "n1" ? { state: "LINK_DEGRADED", stateAgeSeconds: 30, measures: seen } : { state: "LINK_UP" }] });
            replies.history = () => ({ stepSeconds: 10, unreached: [], points: [30, 20].map((age) => ({ start: new Date(Date.now() - age * 1000).toISOString(), state: "LINK_DEGRADED", measures: seen })) });
            replies.alerts = () => ({ alerts: [["n1", "n6"], ["n1", "n7"]].map(([from, to]) =>
              ({ id: to, rule: "link_rtt", state: "PENDING", severity: "warning", subject: `${from} – ${to}`, summary: "", pendingAt: at, labels: { from, to } })) });
            replies["matrix-columns"] = (real) => ({ ...real, nodes: [["1", "n1", "", "ALIVE"], ["6", "n6", "", "ALIVE"]], links: 2, from: [0, 1], to: [1, 0], state: [3, 2],
              ...Object.fromEntries(["stateAge", "p99", "max", "ipdv"].map((name) => [name, null])),
              tier: 2, age: 1, sent: 100, received: 100, loss: 0, lostForward: 0, lostReverse: 0, impaired: 0, p50: 0.052, oneWay: [0.001, 0.051], slower: ["reverse", null] });
            """;

    private final KnownTelemetry known = new KnownTelemetry(1);
    private MeshProcesses mesh;
    private LocalHttp http;
    private Browser browser;

    @BeforeAll
    void start() throws Exception {
        mesh = new MeshProcesses(ClusterTest.launcher(), Files.createTempDirectory("gossamer-test"));
        DaemonProcess node = mesh.add("n1", List.of(), Map.of()).start();
        http = new LocalHttp(node.port(4));
        browser = new Browser(node.port(4));
        browser.onEachLoad(FigureCheck.RECORD_CHARTS + CHANGE_REPLIES);
        browser.timeZone("UTC");
        mesh.awaitComplete(180);
        known.send(http);
        browser.open("#/");
    }

    @AfterAll
    void stop() throws IOException {
        if (browser != null) {
            browser.close();
        }
        mesh.close();
    }

    @BeforeEach
    void leaveTheView() {
        browser.size(1440, 900);
        browser.script("window.replies = {}");
        browser.go("#/nowhere");
        browser.awaitText("main h1", "Not found");
    }

    private void expect(String expression, Object expected) {
        FigureCheck.expect(browser, expression, expected);
    }

    private void expectText(String selector, String part) {
        expect(texts(selector) + ".includes(`" + part + "`) || " + texts(selector), true);
    }

    private void expectInView(String selector) {
        expect(
                "(({ top }) => top >= 0 && top < innerHeight - 100)(document.querySelector('" + selector
                        + "').getBoundingClientRect())",
                true);
    }

    private void chooseRange(String range) {
        browser.click("#time-range button");
        browser.click("[data-range='" + range + "']");
    }

    private void picture(String name) throws IOException {
        browser.screenshot(Path.of("target/page", "reading-" + name + ".png"));
    }

    @Test
    void aZoomOnAnOutageCoversExactlyThatTime() {
        new FigureCheck(browser, known, known.outageStart, known.outageEnd, "").run();
    }

    @Test
    @Tag("soak")
    void everyViewShowsTheTruthForRandomRangesAndFilters() {
        for (long seed = 1; seed <= 3; seed++) {
            FigureCheck.random(browser, known, seed).run();
        }
    }

    @Test
    @Tag("soak")
    void totalsByTheMinuteNameTheirPeriodAndDoNotOverlapTheEarlierOne() throws Exception {
        long start = known.start - 3_600;
        KnownTelemetry.sendBulk(http, start, 51_000);
        browser.go("#/service/bulk?compare=previous&start=" + (start + 50) + "&end=" + (start + 70));
        expectText(".figures", "Requests 51,000 Rate");
        expect(
                texts(".widened") + ".match(/\\d\\d:\\d\\d:\\d\\d/g).slice(0, 2)",
                time(start) + "," + time(start + 120));
        expect(texts("#comparison") + ".match(/\\d\\d:\\d\\d:\\d\\d/g)", time(start - 120) + "," + time(start));
        picture("widened");

        // This range is exact, and the one before it would be widened into it.
        browser.go("#/services?compare=previous&start=" + (start + 110) + "&end=" + (start + 170));
        expect(texts("#comparison") + ".match(/\\d\\d:\\d\\d:\\d\\d/g)", time(start) + "," + time(start + 60));
    }

    private static String time(long second) {
        return DateTimeFormatter.ISO_LOCAL_TIME.format(
                Instant.ofEpochSecond(second).atOffset(ZoneOffset.UTC));
    }

    @Test
    @Tag("soak")
    void theSlowestAreThoseOfTheWholeRange() {
        browser.go("#/explore");
        browser.click("#explain-slow");
        expect("document.querySelector('#traces .meter').innerText", "4.00 s");
    }

    @Test
    void theEnvironmentFollowsLinksAndIsShown() {
        browser.go("#/services?environment=test");
        browser.await("#service-map .node");
        browser.go(browser.attribute("#service-map .node", "href"));
        for (String view : List.of("explore", "logs", "metrics")) {
            browser.click("main a[href^='#/" + view + "']");
            expect(
                    "location.hash.split('?')[0] + document.querySelector('select[name=environment]').value",
                    "#/" + view + "test");
        }
    }

    @Test
    void aChoiceWithinARangeEndsWithIt() {
        String selected = "#/explore?select=%d_%d_20_40".formatted(known.start, known.start + 60);
        browser.go(selected);
        browser.await("#traces");
        chooseRange("5m");
        expectText(".empty", "No matching traces");
        browser.go(selected);
        expectText("[name=service]", "payments");
        browser.fill("[name=service]", "payments");
        expect("location.hash", "#/explore?service=payments");

        browser.go("#/timeline?until=" + Instant.ofEpochSecond(known.start));
        browser.awaitText("main h1", "Timeline");
        chooseRange("5m");
        expect("location.hash", "#/timeline?range=5m");
    }

    @Test
    void aComparisonIsDrawnOrSaysWhyNot() {
        String range = "compare=previous&start=%d&end=%d".formatted(known.outageStart, known.outageEnd);
        browser.go("#/explore?q={} | rate()&" + range);
        expectText("#plot .u-legend", "earlier");
        expectText("#time-range", ", compared");
        browser.go("#/events?" + range);
        expectText("#time-range", ", no comparison here");

        browser.script(
                "replies.services = (real, { end }) => Date.parse(end) > arguments[0] ? real : undefined",
                known.outageStart * 1_000);
        browser.go("#/service/shop?" + range);
        expectText("#comparison", "The earlier period could not be read: the disk failed");
    }

    @Test
    void whatIsUnknownIsNotGreen() {
        browser.script("""
                replies.overview = (real) => ({ ...real, incidents: [], incidentsOpen: 0, status: { ...real.status, problems: [] } });
                replies["server-coverage"] = (real) => ({ ...real, total: 0, measured: 0, unlisted: ["n1"] });
                replies["host-findings"] = replies.timeline = () => undefined;
                """);
        browser.go("#/");
        expectText("#verdict[data-level=unknown] h1", "No open incidents, but the servers of 1 host are unknown");
        browser.go("#/nodes");
        expect(texts("#hosts td:nth-child(3)"), "unknown");
        browser.go("#/timeline");
        expectText(".refused", "the disk failed");
        assertThat(browser.text("main")).doesNotContain("No events");

        browser.script("replies.overview = (real) => ({ ...real, incidents: [], incidentsOpen: 0, catchingUp: true })");
        browser.go("#/alerts");
        expectText("#catching-up", "incidents and alerts may be missing");
        browser.go("#/");
        expectText("#verdict[data-level=unknown] h1", "Incidents are not known yet");
    }

    @Test
    void aWrongClockInTheBrowserDoesNotMoveTheRange() {
        browser.script("window.trueNow = Date.now; Date.now = () => trueNow() - 3 * 3600000");
        try {
            browser.go("#/alerts");
            browser.awaitText("main h1", "Alerts");
            browser.click("#time-range button");
            expect(
                    "Math.abs(Date.parse(document.querySelector('#time-range [name=to]').value) - trueNow()) < 600000",
                    true);
        } finally {
            browser.open("#/");
        }
    }

    @Test
    void aFixedRangeIsReadAgainOnceTheNodeResponds() {
        browser.script("replies.services = () => { throw new TypeError('Failed to fetch'); }");
        browser.go("#/service/shop?start=%d&end=%d".formatted(known.outageStart, known.outageEnd));
        expectText("main", "this node is not responding");
        browser.script("delete replies.services");
        expectText("main", "Requests and errors per second");
    }

    @Test
    void whatIsFilteredOutOrSilencedIsNotSaidToBeAbsent() {
        browser.go("#/services?environment=gone");
        expectText(".empty", "No matching requests");

        browser.script("""
                replies.alerts = () => ({ alerts: [{ id: "a", rule: "target_down", state: "FIRING", severity: "critical", subject: "shop", summary: "",
                  pendingAt: new Date().toISOString(), labels: {}, silenced: true }] });
                """);
        browser.go("#/alerts");
        expectText("main", "0 firing, 0 pending, 1 silenced");
    }

    @Test
    void anAttributeMayHaveASpaceInItsName() {
        browser.script("replies.traceql = (real, { q }) => ((window.asked = q), real)");
        for (String key : List.of("order id", "\"order id\"")) {
            browser.script("window.asked = ''");
            browser.go("#/explore?attributes=" + key + "%3Dx" + key.length());
            expect("asked.split(' |')[0]", "{ .\"order id\" = \"x" + key.length() + "\" }");
        }
    }

    /** The whole period is never read here, as if that took minutes. */
    @Test
    void anInvalidChoiceOfHostsIsRefusedAndNotDownloaded() {
        browser.script("""
                window.downloads = [];
                const record = (link) => downloads.push(new URL(link.href).searchParams.get("from"));
                HTMLAnchorElement.prototype.click = function () { this.isConnected ? HTMLElement.prototype.click.call(this) : record(this); };
                addEventListener("click", (event) => event.target.matches("a[download]") && !event.defaultPrevented && (event.preventDefault(), record(event.target)));
                const send = window.fetch;
                window.fetch = (url, options) => (String(url).includes("aggregate?since=604800s") ? new Promise(() => {}) : send(url, options));
                """);
        try {
            browser.go("#/reports?range=7d");
            browser.fill("main [name=from]", "zoen=eu");
            browser.click("a[href*='zoen'][href*='format=pdf']");
            assertThat(browser.script("return downloads.join()")).isEqualTo("");
            expectText(".refused", "zoen");

            browser.fill("main [name=from]", "zone=eu");
            browser.click("a[href*='zone%3Deu'][aria-label='Links as CSV']");
            expect("downloads.join()", "zone=eu");
            assertThat(browser.has(".refused")).isFalse();
        } finally {
            browser.open("#/");
        }
    }

    @Test
    @Tag("soak")
    void aSingleArrowMeansTheWayThatPacketsGo() throws IOException {
        browser.script(SLOW_WAY_BACK);
        browser.go("#/network?metric=delay");
        expectText("#patterns", "n6 → n1: degraded");
        expect(texts("[aria-label='links that are not up'] td:first-child"), "n1 ⇄ n6");
        browser.type(".matrix .frame", Keys.ARROW_DOWN.toString());
        expect("document.querySelector('#matrix-told').textContent", "n6 to n1: up, One-way delay 51.0 ms");
        browser.size(390, 800);
        expect("document.documentElement.scrollWidth <= innerWidth", true);
        picture("matrix-phone");
        browser.size(1440, 900);

        browser.go("#/link/n1/n6?range=5m");
        expectText("#finding h2", "n6 → n1 has been degraded");
        expect(texts("#one-way tr"), "One way now n1 → n6 n6 → n1|Delay 1.00 ms 51.0 ms ◐ slower than usual");
        expect(
                "document.querySelector('[aria-label=\"Chart of n1 → n6, n6 → n1\"]').values.slice(1).join('|')",
                "0.001,0.001|0.051,0.051");
        picture("link");
        assertThat(browser.violations()).isEmpty();
    }

    @Test
    void aLinkFindsItsAlertsByTheirLabels() throws IOException {
        browser.script(SLOW_WAY_BACK);
        browser.size(390, 800);
        browser.go("#/link/n6/n1");
        expect(texts(".alert-line .about"), "n1 – n6 is slow");
        picture("link-phone");
    }

    @Test
    void aResultIsBroughtIntoView() throws IOException {
        browser.go("#/metrics?filter=.");
        browser.await("#app-metrics");
        browser.script("scrollTo(0, document.body.scrollHeight)");
        browser.click("a[href*='Queue.depth']");
        expectInView("#plot");
        browser.fill("[name=filter]", "queue");
        expect(texts("#app-metrics td:first-child"), "Queue.depth");

        browser.size(390, 600);
        browser.go("#/trace/" + "%032x".formatted(1));
        browser.click("#span-2");
        expectInView("#span-details");
        picture("span-phone");
        browser.click("#trace-logs");
        expectText("#log-volume", "; 1 in all");
    }

    @Test
    @Tag("soak")
    void logsKeepTheirHistoryAndExplainAnEmptyResult() {
        browser.go("#/logs");
        browser.click("#more");
        expect("document.querySelectorAll('#logs .log').length", 200);
        browser.fill("[name=severity]", "error");
        expect(texts("#logs .log") + ".includes('order placed')", false);
        browser.script("history.back()");
        expect("location.hash + document.querySelectorAll('#logs .log').length", "#/logs200");

        browser.click("#by-pattern");
        browser.click("#log-patterns a");
        browser.click("#all-patterns");
        expect("location.hash", "#/logs");
        browser.go("#/logs?range=5m");
        expectText(".empty", "No logs in this time range The newest is from");
    }

    @Test
    void promQlCompletesWholeNamesAndExplainsItsResult() {
        browser.go("#/promql");
        browser.type("#search", "Queue_depth" + Keys.ARROW_LEFT.toString().repeat(7) + Keys.BACK_SPACE);
        browser.click("#suggestions [data-text=Queue_depth]");
        expect("document.querySelector('#search').value", "Queue_depth");

        browser.go("#/promql?q=sum by (job) (rate(Queue_dept{job!='a'}[5m] offset 1m))");
        expectText(".empty", "No metric is named “Queue_dept”");
        browser.go("#/promql?range=all&q=Queue_depth");
        expectText(".empty", "Choose a shorter time range");
        browser.go("#/promql?q=vector(1)&start=" + known.start + "&end=" + (known.start + 60));
        expectText("#series", time(known.start + 60));
    }

    @Test
    void aHostShowsItsBiggestProgramsItsSizesAndItsWorstLinkFirst() throws IOException {
        browser.script("""
                const spot = { problem: "No log was found.", fix: "Name its file." };
                const program = (name, state, cpuCores, memoryBytes) => ({ name, state, cpuCores, memoryBytes, listeners: [], logs: [], blindSpots: state === "running" ? [] : [spot] });
                const programs = [program("db", "established", 0.1, 3e9), program("web", "established", 0.2, 1e9), program("backup", "running", 0.9, 2e9), program("cron", "running", 0, 1)];
                replies.programs = (_, { all }) => ({ hosts: [{ notes: [], programs: programs.slice(0, all === "true" ? 4 : 2) }] });
                replies.links = (_, { node }) => ({ links: [0.02, 0.3].map((lossRatio, n) =>
                  ({ from: { id: node, name: "n1" }, to: { name: "peer" + n }, state: "LINK_DEGRADED", measures: { lossRatio } })) });
                """);
        browser.go("#/node/n1");
        expect(texts("#programs td:first-child"), "backup|web|db");
        browser.click("[data-order=Memory]");
        expect(texts("#programs td:first-child"), "db|backup|web");
        expect(texts("#programs summary"), "db, web: No log was found.");
        expect(texts("[aria-label=Links] td:first-child"), "peer1|peer0");
        expect("/Memory in use: [\\d.]+% of [\\d.]+ [MG]B now/.test(" + texts("#resources") + ")", true);
        picture("host");
    }

    @Test
    void aHostShowsWhoUsedMostAndWhatHasGrown() throws IOException {
        browser.script("""
                const sample = (name, cpuSeconds, megabytes) => ({ name, cpuSeconds, memoryBytes: String(megabytes * 1e6), restarts: 0 });
                const steps = [3, 2, 1].map((age) => ({ start: new Date(Date.now() - age * 60000).toISOString(), seconds: 60,
                  programs: [sample("<b>backup</b>", 30, 10), sample("shop", 6, 500 - 100 * age)] }));
                replies["program-usage"] = (real) => ({ ...real, hosts: [{ ...real.hosts[0], steps, programs: [
                  { sum: { ...sample("<b>backup</b>", 90, 10), readBytes: "2000000000", writtenBytes: "0" }, cpuCores: 0.5 },
                  { sum: sample("shop", 18, 300), cpuCores: 0.1, memoryGrowthBytes: "200000000" }] }] });
                """);
        browser.go("#/node/n1");
        expect(texts("#usage .scroll td"), "<b>backup</b>|50%|10 MB|–|2.00 GB|–|0|shop|10%|300 MB|+200 MB|–|–|0");
        browser.size(390, 800);
        browser.click("[data-figure=Growth]");
        expect(texts("#usage .scroll td:first-child"), "shop|<b>backup</b>");
        expectText("#usage figure", "shop");
        expect("document.querySelector('#usage .scroll table').getBoundingClientRect().right <= innerWidth", true);
        expect("document.documentElement.scrollWidth <= innerWidth", true);
        browser.script("document.querySelector('#usage').scrollIntoView({ block: 'center' })");
        picture("usage-phone");
    }

    @Test
    void homeListsWhatWillNeedAttention() throws IOException {
        browser.script("""
                const disk = { kind: "disk", node: "n1", summary: "/srv/" + "long".repeat(20) + " is 70% full", step: "Run `df`.", due: new Date(Date.now() + 12 * 864e5).toISOString() };
                replies.upcoming = (real) => ({ ...real, risks: [disk, ...real.risks] });
                """);
        browser.size(390, 800);
        browser.go("#/");
        expectText("#upcoming li:first-child", "in 12 days");
        expectText("#upcoming", "The disks and programs of n1 are not watched");
        expect(texts("#upcoming a[href*=receivers]"), "Alerts reach nobody, because there is no receiver");
        expect("document.documentElement.scrollWidth <= innerWidth", true);
        browser.script("document.querySelector('#upcoming').scrollIntoView({ block: 'center' })");
        picture("upcoming-phone");
    }

    @Test
    void theTimelineHasItsTextOnAPhone() throws IOException {
        browser.script("""
                replies.incidents = () => ({ incidents: [{ id: "a", severity: "critical", subject: "checkout-service-eu", summary: "Half of its requests fail", firingAt: new Date().toISOString() }] });
                """);
        browser.size(390, 800);
        browser.go("#/timeline");
        expectText("#incidents", "Half of its requests fail");
        expect("document.querySelector('#incidents').getBoundingClientRect().right <= innerWidth", true);
        picture("timeline-phone");
    }
}
