package io.gossamer.cluster.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.notify.HttpSink;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Receivers view shows a failure, and its test button reports the result. */
@NeedsBrowser
@Tag("extended")
class ReceiversPageIT extends ClusterTest {
    @Test
    void showsAFailureAndTestsTheReceiver() throws Exception {
        try (HttpSink sink = new HttpSink()) {
            sink.answer(request -> {
                throw new IllegalArgumentException("<b>no such check</b>");
            });
            DaemonProcess daemon = mesh.add(
                            "n1",
                            List.of(),
                            Map.of(
                                    "alerting.receivers",
                                    "[{name: watchdog, type: heartbeat, url: 'URL', interval: 1h}, {name: chat, type: slack, url: 'URL'}]"
                                            .replace("URL", sink.url())))
                    .start();
            mesh.awaitComplete(300);
            try (Browser browser = new Browser(daemon.port(4))) {
                browser.open("#/receivers");
                browser.awaitText("[data-receiver=watchdog]", "HTTP 400: <b>no such check</b>");
                assertThat(browser.violations()).isEmpty();
                sink.answer(request -> 200);
                browser.click("[data-receiver=watchdog] button");
                browser.awaitText("[data-receiver=watchdog] [role=status]", "Delivered");
                browser.awaitText("[data-receiver=watchdog] .tag", "ok");
                assertThat(browser.consoleErrors()).isEmpty();
            }
        }
    }
}
