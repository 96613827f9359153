package io.gossamer.cluster.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.proto.StatusRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One of the page's questions is refused, as it may be when a mesh is in trouble, and the others are answered. */
@NeedsBrowser
@Tag("soak")
class RefusedPartIT extends ClusterTest {
    private static final String REFUSE_ALERTS = """
            const ask = window.fetch;
            window.fetch = (url, options) => String(url).includes("api/v1/alerts")
              ? Promise.resolve(new Response('{"error": "there are too many", "hint": ""}', { status: 400 }))
              : ask(url, options);
            """;

    @Test
    void aRefusedPartKeepsOnlyItselfOld() throws Exception {
        DaemonProcess daemon = mesh.add("n1", List.of(), Map.of()).start();
        Await.until(
                "it answers",
                300,
                () -> daemon.api().status(StatusRequest.getDefaultInstance()).hasNode());
        try (Browser browser = new Browser(daemon.port(4))) {
            browser.open("#/");
            browser.awaitText("#verdict", "1/1 alive");
            browser.script(REFUSE_ALERTS);
            browser.go("#/network");
            browser.awaitText("main", "The alerts are stale: there are too many");
            assertThat(browser.has("#stale")).isFalse();
            mesh.add("n2", List.of(daemon.gossipAddress()), Map.of()).start();
            browser.awaitText("main", "2 of 2 links up");
        }
    }
}
