package io.gossamer.cluster.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.history.LocalHttp;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NeedsBrowser
@Tag("extended")
class LogsPageIT extends ClusterTest {
    private DaemonProcess node;
    private Browser browser;

    private void push(int secondsAgo, String line) throws IOException {
        Cli.program(
                "curl",
                "-fsS",
                "--noproxy",
                "*",
                "-HContent-Type: application/json",
                "http://127.0.0.1:" + node.port(4) + "/loki/api/v1/push",
                "-d",
                "{\"streams\":[{\"stream\":{\"job\":\"shop\"},\"values\":[[\"%d000000\",\"%s\"]]}]}"
                        .formatted(System.currentTimeMillis() - 1_000L * secondsAgo, line));
    }

    @Test
    void aHitLeadsToItsContextFieldsAndNewPatterns() throws Exception {
        node = mesh.add("n1", List.of(), Map.of()).start();
        Await.until("the daemon is ready", 120, () -> new LocalHttp(node.port(4)).answers("/readyz"));
        push(5_000, "served user=ann");
        push(90, "served user=bob");
        push(80, "ERROR card declined user=<b>eve</b>");
        try (Browser opened = new Browser(node.port(4))) {
            browser = opened;
            browser.open("#/logs?range=1h&q=declined card");
            browser.click("#logs summary");
            browser.click(".log-context button");
            browser.awaitText(".log-context", "served user=bob");
            check("context");

            browser.go("#/logs?range=1h&q=| logfmt&field=user");
            browser.click("#log-fields [title='Only <b>eve</b>']");
            browser.awaitText("#log-volume", "1 in all");
            browser.click("#follow");
            push(0, "left user=<b>eve</b>");
            browser.awaitText("#logs", "left user=<b>eve</b>");

            browser.go("#/logs?range=1h&group=new");
            browser.awaitText("#log-patterns", "card declined");
            assertThat(browser.text("#log-patterns")).doesNotContain("served");
            check("new");
            browser.go("#/logs?q=sum by (user) (count_over_time({} | logfmt [5m]))");
            browser.awaitText("#series", "user=bob");
            assertThat(browser.consoleErrors()).isEmpty();
        }
    }

    private void check(String view) throws IOException {
        for (int width : new int[] {390, 1440}) {
            browser.size(width, 900);
            Await.until(
                    view + " fits the screen",
                    30,
                    () -> browser.script("return document.documentElement.scrollWidth <= innerWidth")
                            .equals(true));
            browser.screenshot(Path.of("target/page", "logs-" + width + "-" + view + ".png"));
        }
        assertThat(browser.violations()).as(view).isEmpty();
    }
}
