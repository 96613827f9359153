package io.gossamer.cluster.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Timestamps;
import io.gossamer.bench.history.GeneratedHistory;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.targets.LocalServers;
import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import io.gossamer.proto.NetworkReport;
import io.gossamer.proto.PastIncident;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.storage.archive.HistoryArchive;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two daemons probe nginx through an outage. The status page, its static copy and the site's report show it in a browser. */
@NeedsBrowser
@Tag("extended")
class StatusPageIT extends ClusterTest {
    private static final long HOUR = 3_600_000;
    private static final ZoneId ZONE = ZoneId.of("Pacific/Auckland");
    private static final Path SHOTS = Path.of("target/screenshots").toAbsolutePath();
    private static final String NOTE = "<b>Payments</b> & <script>alert(1)</script> https://example.org";
    private static final String NGINX = """
            server {
              listen 127.0.0.1:%1$d;
              location / { return 200 ok; }
              location /hidden-path { if (-f %2$s/down) { return 500; } return 200 ok; }
              location /copy/ { alias %2$s/; types { text/html html; } }
            }
            """;

    /** Everything that visitors must not learn has "hidden" in its name. */
    private static final String CONTENT = """
            status_page:
              title: Example status
              time_zone: Pacific/Auckland
              sites: [{name: Shop, target: hidden-shop}, {name: Help centre, target: '%s'}]
            """;

    @TempDir
    Path directory;

    private final int sitePort = FreePorts.block();
    private final int pagePort = sitePort + 1;
    private final LocalDate badDay = LocalDate.now(ZONE).minusDays(70);
    private final HttpClient http = HttpClient.newHttpClient();
    private DaemonProcess other;

    @Test
    void visitorsSeeTheChosenSitesAndNothingElse() throws Exception {
        DaemonProcess server = mesh.add("hidden-1", List.of(), Map.of("status_page.listen", "127.0.0.1:" + pagePort));
        other = mesh.add("hidden-2", List.of(server.gossipAddress()), Map.of());
        Path classes = directory.resolve("classes.log");
        other.addVariable("GOSSAMER_JAVA_OPTS", "-Xlog:class+load:file=" + classes);
        writePast();
        server.start();
        other.start();
        try (LocalServers servers = new LocalServers(directory);
                Browser browser = new Browser(other.port(4))) {
            servers.nginx(sitePort, NGINX.formatted(sitePort, directory));
            mesh.awaitComplete(120);
            String site = "http://127.0.0.1:" + sitePort;
            String help = site + "/?hidden=help";
            Await.until(
                    "a leader",
                    120,
                    () -> run("target", "add", site + "/hidden-path", "--name", "hidden-shop", "--every", "2s")
                                    .code()
                            == 0);
            cli("target", "add", site, "--name", "hidden-admin");
            assertThat(Files.readString(classes)).contains("ReportsModule").doesNotContain(".statuspage.");

            mistakesAreNamed(servers, help);
            cli("target", "add", help, "--every", "2s");
            cli("config", "apply", servers.write("note.yaml", "status_page: {note: \"" + NOTE + "\\nLine two\"}"));
            awaitPage("All services are up", "Line two");
            thePastIsShownByLocalDay(browser);
            anOutageIsShown(browser);
            thePortRevealsNothingElse();
            aCopyNeedsNoDaemon(browser, site);
            theReportLeadsWithTheSite(browser);
        }
    }

    /** From 80 to 3 days ago, with an outage in the first hour of a local day, a day of two hours and a day without data. */
    private void writePast() throws Exception {
        LinkId link = new LinkId(GeneratedHistory.identity(other.dataDir()), new NodeId(1, 2));
        try (GeneratedHistory history = new GeneratedHistory(other.dataDir());
                HistoryArchive archive = history.openArchive()) {
            for (long at = midnight(-10); at < midnight(68); at += HOUR) {
                if (at < midnight(1) + 2 * HOUR || at >= midnight(3)) {
                    history.add(link, at, (int) HOUR, at == midnight(0) ? 10 : 0, 80);
                }
            }
            archive.catalog()
                    .put(SeriesEnd.newBuilder()
                            .setId(link.to().toString())
                            .setName("hidden-shop")
                            .setTarget(true)
                            .build());
            for (PastIncident.Builder alert : List.of(
                    alert("cause", "root_cause", "hidden-db", "")
                            .setHeadline("hidden-admin is down: PostgreSQL on hidden-db has stopped"),
                    alert("outage", "target_down", "hidden-shop", "cause").setInhibited(true),
                    alert("slow", "target_latency", "hidden-shop", "cause"),
                    alert("unrelated", "target_down", "hidden-admin", ""))) {
                archive.incidents()
                        .put(midnight(0), alert.getId(), alert.build().toByteArray());
            }
        }
    }

    private long midnight(int daysAfterBadDay) {
        return badDay.plusDays(daysAfterBadDay).atStartOfDay(ZONE).toInstant().toEpochMilli();
    }

    private PastIncident.Builder alert(String id, String rule, String subject, String causeId) {
        return PastIncident.newBuilder()
                .setId(id)
                .setRule(rule)
                .setSeverity("critical")
                .setSubject(subject)
                .setSummary(subject + " fails")
                .setCauseId(causeId)
                .setFiringAt(Timestamps.fromMillis(midnight(0)))
                .setResolvedAt(Timestamps.fromMillis(midnight(0) + HOUR));
    }

    private void mistakesAreNamed(LocalServers servers, String missingTarget) throws IOException {
        assertRefused("has no sites", "status-page", "--out", "-");
        Map<String, String> errors = Map.of(
                "sites: [{target: hidden-shop}]", "name",
                "sites: [{name: a, target: b}, {name: a, target: c}]", "is used twice",
                "time_zone: Europe/Berlim", "Europe/Berlin");
        for (Map.Entry<String, String> error : errors.entrySet()) {
            String file = servers.write("wrong.yaml", "status_page: {" + error.getKey() + "}");
            assertRefused(error.getValue(), "config", "apply", file);
        }
        assertThat(cli("config", "apply", servers.write("page.yaml", CONTENT.formatted(missingTarget))))
                .contains("which is no target");
        awaitPage("Help centre</h2><span class=\"state unknown\">", "The state of some services is unknown");
        Path copy = directory.resolve("index.html");
        assertThat(cli("status-page", "--out", copy.toString())).contains("warning: ", "which is no target");
        assertThat(Files.readString(copy)).contains("Shop</h2>", "Help centre</h2><span class=\"state unknown\">");
    }

    private void thePastIsShownByLocalDay(Browser browser) throws IOException {
        String date = DateTimeFormatter.ofPattern("d MMM yyyy", Locale.ENGLISH).format(badDay);
        awaitPage(date + ": 95.");
        browser.visit("http://127.0.0.1:" + pagePort);
        assertThat(browser.text(".note")).isEqualTo(NOTE + "\nLine two");
        assertThat(browser.has(".note *")).isFalse();
        List<Object> days = new ArrayList<>((List<?>)
                browser.script("return [...document.querySelector('.days').children].map(day => day.className)"));
        int bad = days.indexOf("down");
        assertThat(days).hasSize(90).containsOnlyOnce("down");
        assertThat(days.subList(0, bad - 10)).isNotEmpty().containsOnly("unknown");
        assertThat(days.subList(bad - 1, bad + 4)).containsExactly("up", "down", "incomplete", "unknown", "up");
        browser.click("summary");
        assertThat(browser.text("details li")).startsWith(date).endsWith("down for 1 h");
        look(browser, "status-page");
    }

    private void anOutageIsShown(Browser browser) throws IOException {
        Files.createFile(directory.resolve("down"));
        cli("alerts", "silence", "target=hidden-shop", "--for", "1h", "-m", "hidden reason");
        awaitPage("Shop</h2><span class=\"state down\">", "Some services are down");
        browser.scheme("dark");
        browser.visit("http://127.0.0.1:" + pagePort + "/index.html");
        assertThat(browser.attribute(".days i:last-child", "class")).isIn("partly", "down");
        look(browser, "status-page-down");
        browser.scheme("light");

        cli("maintenance", "--for", "10m", "-m", "hidden reason");
        awaitPage("Shop</h2><span class=\"state maintenance\">", "Help centre</h2><span class=\"state up\">");
        cli("maintenance", "--end");
        Await.until("the outage is stored", 60, () -> report().getSites().getOutageCount() == 2);
        Files.delete(directory.resolve("down"));
        cli("config", "unset", "status_note");
        awaitPage("All services are up", "2 days with downtime");
        Await.until("the note is gone", 120, () -> !page().contains("Payments"));
    }

    private void thePortRevealsNothingElse() {
        for (String path : List.of("/api/v1/status", "/api/v1/targets", "/metrics", "/readyz", "/js/main.js")) {
            assertThat(request("GET", path).statusCode()).as(path).isEqualTo(404);
        }
        assertThat(request("POST", "/api/v1/remove-target").statusCode()).isEqualTo(404);
        assertThat(request("HEAD", "/").statusCode()).isEqualTo(200);

        Set<String> versions = new HashSet<>();
        long start = System.nanoTime();
        for (int i = 0; i < 200; i++) {
            versions.add(request("GET", "/?fresh=" + i).body());
        }
        assertThat(versions)
                .as("each rendering has its own time, and no request causes one")
                .hasSizeLessThanOrEqualTo(
                        2 + (int) Duration.ofNanos(System.nanoTime() - start).toSeconds() / 10);
    }

    private void aCopyNeedsNoDaemon(Browser browser, String site) throws IOException {
        Path copy = directory.resolve("index.html");
        assertThat(cli("status-page", "--out", copy.toString())).isEmpty();
        assertThat(Files.readString(copy)).doesNotContain("hidden", "127.0.0.1");
        browser.visit(site + "/copy/index.html");
        assertThat(browser.text("main")).contains("All services are up", "Shop", "Help centre", "% uptime");
        assertThat(browser.script("return performance.getEntriesByType('resource').length"))
                .isEqualTo(0L);

        browser.onEachLoad("if (location.search) { const now = Date.now(); Date.now = () => now + 16 * 60e3; }");
        for (String url : List.of(site + "/copy/index.html", "http://127.0.0.1:" + pagePort + "/")) {
            browser.visit(url + "?later");
            assertThat(browser.text(".banner")).isEqualTo("This page is out of date");
            assertThat(browser.has(".state.up, .banner.up")).isFalse();
        }
    }

    private void theReportLeadsWithTheSite(Browser browser) throws IOException {
        NetworkReport report = report();
        assertThat(report.getIncidentsList())
                .map(PastIncident::getId)
                .hasSize(2)
                .startsWith("cause");
        assertThat(report.getSites().getOutagesList())
                .map(PastIncident::getHeadline)
                .hasSize(2)
                .startsWith("PostgreSQL on hidden-db has stopped");
        assertThat(report.getSites().getOutagesList().getLast().hasRecoveredAt())
                .isTrue();
        cli(
                "report",
                "--to",
                "hidden-shop",
                "--since",
                "90d",
                "--out",
                SHOTS.resolve("site-report.pdf").toString());

        browser.open("#/targets/hidden-shop?range=90d");
        browser.await("a[href*='v1/report']");
        look(browser, "site");
        browser.script("location.href = document.querySelector('a[href*=\"v1/report\"]').href");
        browser.await(".tiles");
        assertThat(browser.text("main"))
                .startsWith("Availability of hidden-shop")
                .containsSubsequence(
                        "hidden-shop was available 99.9", "with 2 outages", "Downtime\n1 h", "Incidents\n2")
                .doesNotContain("links", "hidden-admin");
        look(browser, "site-report");
        assertThat(
                        browser.script(
                                "return [...document.querySelectorAll('.scroll')].every(box => box.scrollWidth <= box.clientWidth)"))
                .as("no table scrolls sideways on a phone")
                .isEqualTo(true);
    }

    /** Checks and photographs the page on a desk and on a phone. */
    private static void look(Browser browser, String name) throws IOException {
        for (int width : new int[] {1100, 360}) {
            browser.size(width, 1000);
            Await.until(
                    name + " fits " + width + " px",
                    10,
                    () -> browser.script("return document.documentElement.scrollWidth <= innerWidth")
                            .equals(true));
            assertThat(browser.violations()).isEmpty();
            browser.screenshot(SHOTS.resolve(name + "-" + width + ".png"));
        }
        assertThat(browser.consoleErrors()).isEmpty();
    }

    private NetworkReport report() throws IOException {
        NetworkReport.Builder report = NetworkReport.newBuilder();
        String json = cli("report", "--to", "hidden-shop", "--since", "90d", "--format", "json", "--out", "-");
        JsonFormat.parser().merge(json.substring(json.indexOf('{'), json.lastIndexOf('}') + 1), report);
        return report.build();
    }

    private void awaitPage(String... parts) {
        Await.untilEmpty("the status page", 120, () -> {
            String page = page();
            return Stream.of(parts).filter(part -> !page.contains(part)).toList();
        });
    }

    private String page() {
        return request("GET", "/").body();
    }

    /** Also checks that the reply gives nothing away. */
    private HttpResponse<String> request(String method, String path) {
        HttpResponse<String> reply = http.sendAsync(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + pagePort + path))
                                .method(method, HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .join();
        assertThat(reply.headers().map() + reply.body()).doesNotContain("hidden", "127.0.0.1");
        return reply;
    }

    private void assertRefused(String error, String... arguments) throws IOException {
        Command.Outcome outcome = run(arguments);
        assertThat(outcome.code()).isNotZero();
        assertThat(outcome.text()).contains(error);
    }

    private String cli(String... arguments) throws IOException {
        Command.Outcome outcome = run(arguments);
        assertThat(outcome.code()).as(outcome.text()).isZero();
        return outcome.text();
    }

    private Command.Outcome run(String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(arguments));
        words.addFirst(launcher().toString());
        return Command.run(Map.of("GOSSAMER_AT", "127.0.0.1:" + other.port(3)), 120, words);
    }
}
