package io.gossamer.cluster.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.bench.history.LocalHttp;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new user's first command: the demo finishes, and its link leads to the explained incident. */
@Tag("alone")
@NeedsBrowser
class DemoIT {
    /** Keeps the times at which the last chart with errors has some. */
    private static final String WATCH_CHARTS = """
        let library;
        Object.defineProperty(window, 'uPlot', {
          get: () => library,
          set: (real) => library = new Proxy(real, {construct(target, [options, data, place]) {
            const errors = data[options.series.findIndex((line) => line.label === 'errors')];
            if (errors) window.errorTimes = data[0].filter((_, at) => errors[at] > 0);
            return new target(options, data, place);
          }})});
        """;

    @Test
    void theKeptDemoLinksToItsIncidentWhoseErrorsLieBetweenOnsetAndEnd(@TempDir Path directory) throws Exception {
        Path output = directory.resolve("report.json");
        Path progress = directory.resolve("progress.txt");
        Process demo = new ProcessBuilder(ClusterTest.launcher().toString(), "demo", "--keep", "-o", "json")
                .redirectOutput(output.toFile())
                .redirectError(progress.toFile())
                .start();
        try {
            Await.until(
                    "the demo's link",
                    900,
                    () -> !demo.isAlive() || Files.readString(progress).contains("/#/incident/"));
            assertThat(demo.isAlive()).as(Files.readString(progress)).isTrue();
            JsonObject report = JsonParser.parseString(Files.readString(output)).getAsJsonObject();
            assertThat(report.get("causeNotifications").getAsInt()).isEqualTo(1);
            checkIncident(URI.create(report.get("incidentUrl").getAsString()));
        } finally {
            demo.destroy();
            demo.waitFor(60, TimeUnit.SECONDS);
            System.out.println(Files.readString(progress));
        }
    }

    private static void checkIncident(URI link) throws Exception {
        LocalHttp api = new LocalHttp(link.getPort());
        String path = "/api/v1/get-incident?id=" + link.getFragment().substring("/incident/".length());
        Await.until("the incident's end", 240, () -> api.json(path).has("resolvedAt"));
        JsonObject incident = api.json(path);
        try (Browser browser = new Browser(link.getPort())) {
            browser.onEachLoad(WATCH_CHARTS);
            browser.visit(link.toString());
            browser.awaitText("main", "Lock wait timeout exceeded");
            Await.until("the chart", 60, () -> browser.script("return window.errorTimes") != null);

            assertThat((List<?>) browser.script("return window.errorTimes"))
                    .hasSizeGreaterThan(2)
                    .allSatisfy(time -> assertThat(((Number) time).longValue())
                            .isBetween(seconds(incident, "onset"), seconds(incident, "resolvedAt")));
            assertThat(browser.consoleErrors()).isEmpty();
        }
        assertThat(api.json("/api/v1/alerts").toString()).doesNotContain("service_errors");
    }

    private static long seconds(JsonObject incident, String field) {
        return Instant.parse(incident.get(field).getAsString()).getEpochSecond();
    }
}
