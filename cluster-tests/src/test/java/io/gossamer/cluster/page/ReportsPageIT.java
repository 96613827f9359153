package io.gossamer.cluster.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Timestamps;
import io.gossamer.bench.history.GeneratedHistory;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import io.gossamer.proto.Alert;
import io.gossamer.proto.PastIncident;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.storage.archive.HistoryArchive;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Reports and Timeline views and the HTML report, in a real browser. */
@Tag("soak")
@NeedsBrowser
class ReportsPageIT extends ClusterTest {
    @Test
    void viewsShowThePastAndLeadToTheReport() throws Exception {
        DaemonProcess node = mesh.add("n1", List.of(), Map.of("node.zone", "eu"));
        LinkId link = new LinkId(GeneratedHistory.identity(node.dataDir()), new NodeId(1, 2));
        long start = (System.currentTimeMillis() / 3_600_000 - 120) * 3_600_000;
        try (GeneratedHistory history = new GeneratedHistory(node.dataDir());
                HistoryArchive archive = history.openArchive()) {
            for (int hour = 0; hour < 100; hour++) {
                history.add(link, start + hour * 3_600_000L, 3_600_000, hour == 0 ? 10 : 0, 80);
            }
            archive.catalog()
                    .put(SeriesEnd.newBuilder()
                            .setId(link.to().toString())
                            .setName("n2")
                            .setZone("us")
                            .build());
            archive.incidents()
                    .put(
                            start,
                            "a",
                            PastIncident.newBuilder()
                                    .setId("a")
                                    .setSeverity("critical")
                                    .setSubject("n1 → n2")
                                    .setSummary("<b>Link</b> is down")
                                    .setFiringAt(Timestamps.fromMillis(start))
                                    .setResolvedAt(Timestamps.fromMillis(start + 3_600_000))
                                    .build()
                                    .toByteArray());
            PastIncident cause = PastIncident.newBuilder()
                    .setId("cause")
                    .setSubject("database")
                    .setAlert(Alert.newBuilder().setPendingAt(Timestamps.fromMillis(start - 16_000)))
                    .setFiringAt(Timestamps.fromMillis(start))
                    .setResolvedAt(Timestamps.fromMillis(start + 36_000))
                    .build();
            PastIncident symptom = cause.toBuilder()
                    .setId("symptom")
                    .setSubject("checkout")
                    .setCauseId("cause")
                    .build();
            for (PastIncident alert : List.of(cause, symptom)) {
                archive.incidents().put(start, alert.getId(), alert.toByteArray());
            }
        }
        node.start();
        mesh.awaitComplete(180);
        Path shots = Files.createDirectories(checkout().resolve("cluster-tests/target/reports"));
        try (Browser browser = new Browser(node.port(4))) {
            browser.size(1280, 800);
            browser.open("#/timeline");
            browser.awaitText("#incidents", "<b>Link</b> is down");
            browser.awaitText("main", "seen by n1");
            browser.screenshot(shots.resolve("timeline.png"));
            assertThat(browser.violations()).isEmpty();

            browser.open("#/reports?range=7d");
            browser.awaitText("#availability", "99.000%");
            browser.screenshot(shots.resolve("reports.png"));
            assertThat(browser.violations()).isEmpty();
            assertThat(browser.consoleErrors()).isEmpty();

            assertThat(browser.text("[aria-label=Exports] tbody tr")).containsSubsequence("Links", "CSV");
            keysOpenViewsWithTheirOwnRange(browser);

            browser.go("#/incident/a");
            browser.awaitText("#incident", "<b>Link</b> is down");
            browser.go("#/reports?range=7d");
            browser.await("#availability");

            browser.script("location.href = document.querySelector('a[href*=\"v1/report\"]').href");
            browser.awaitText(".tiles", "99.000%");
            assertThat(browser.script("return getComputedStyle(document.querySelector('.tiles')).display"))
                    .as("the content security policy allows the styles")
                    .isEqualTo("grid");
            assertThat(browser.text("body"))
                    .as("incidents count as on their page")
                    .contains("database", "52 s")
                    .doesNotContain("checkout");
            browser.size(1100, 2000);
            browser.screenshot(shots.resolve("report.png"));
        }
    }

    private static void keysOpenViewsWithTheirOwnRange(Browser browser) {
        browser.go("#/reports");
        browser.awaitText("#time-range", "Last 30 days");
        browser.type("body", "i");
        browser.awaitText("#time-range", "Last 7 days");
        assertThat(browser.script("return location.hash")).isEqualTo("#/incidents");

        browser.type("body", "?");
        browser.awaitText("dialog .keys", "home, incidents, alerts");
        browser.click("dialog button");
    }
}
