package io.gossamer.cluster.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.history.LocalHttp;
import io.gossamer.bench.metrics.CounterLoad;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NeedsBrowser
@Tag("soak")
class PromQlPageIT extends ClusterTest {
    private Browser browser;

    @Test
    void aQueryIsCompletedDrawnAndGrouped() throws Exception {
        DaemonProcess node = mesh.add("n1", List.of(), Map.of()).start();
        Await.until("the daemon is ready", 120, () -> new LocalHttp(node.port(4)).answers("/readyz"));
        String url = "http://127.0.0.1:" + node.port(4) + "/prometheus/api/v1/write";
        new CounterLoad(url, 994, 12, System.currentTimeMillis() - 3_600_000).send(240);

        try (Browser opened = new Browser(node.port(4))) {
            browser = opened;
            browser.size(1440, 900);
            browser.open("#/promql");
            check("empty");
            complete("rat", "rate(");
            complete("x_t", "x_total");
            complete("{pa", "path=");
            browser.await("#suggestions [data-text='\"/item/995\"']");
            check("completion");
            complete("\"/item/2", "\"/item/2\"");
            complete("}[5", "5m]");
            browser.type("#search", ")\n");
            browser.awaitText("#plot figcaption", "instance=host1:9100 job=job1 path=/item/2");

            browser.go("#/promql?q=rate(x_total{job=\"job1\"}[5m])");
            browser.awaitText("#plot .u-legend", "path=/item/5");
            assertThat(browser.text("#plot .u-legend")).doesNotContain("job", "instance");

            browser.go("#/promql?q=rate(x_total[5m])");
            browser.awaitText("#plot", "10 highest of 12 series");
            check("series");
            browser.click("#grouping [data-label=job]");
            browser.awaitText("#plot figcaption", "sum by (job) (rate(x_total[5m]))");
            browser.awaitText("#plot .u-legend", "job=job1");
            assertThat(browser.text("#series")).contains("job=job0").doesNotContain("path");
            check("grouped");

            browser.go("#/promql?q=label_replace(vector(-1),'a','<b class=injected>','','')");
            browser.awaitText("#series", "a=<b class=injected>");
            assertThat(browser.consoleErrors()).isEmpty();
            browser.go("#/promql?q=sum(");
            browser.awaitText(".refused", "parse error");
        }
    }

    private void complete(String typed, String suggestion) {
        browser.type("#search", typed);
        browser.click("#suggestions [data-text='" + suggestion + "']");
    }

    private void check(String view) throws IOException {
        for (int width : new int[] {390, 1440}) {
            browser.size(width, 900);
            Await.until(
                    view + " fits the screen",
                    30,
                    () -> browser.script("return document.documentElement.scrollWidth <= innerWidth")
                            .equals(true));
            browser.screenshot(Path.of("target/page", "promql-" + width + "-" + view + ".png"));
        }
        assertThat(browser.violations()).as(view).isEmpty();
    }
}
