package io.gossamer.cluster.page;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.proto.StatusRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A browser has six connections to one host, so a read that waits for slow hosts must not outlast its view. */
@NeedsBrowser
@Tag("extended")
class SlowReadIT extends ClusterTest {
    private static final String NEVER_ANSWER_COVERAGE = """
            const send = window.fetch;
            window.waiting = 0;
            window.fetch = (url, options) => !String(url).includes("api/v1/server-coverage") ? send(url, options)
              : new Promise((resolve, reject) => {
                  window.waiting++;
                  options.signal.addEventListener("abort", () => {
                    window.waiting--;
                    reject(options.signal.reason);
                  });
                });
            """;

    @Test
    void aReadEndsWhenItsViewIsLeftAndIsRepeatedOnReturn() throws Exception {
        DaemonProcess daemon = mesh.add("n1", List.of(), Map.of()).start();
        Await.until(
                "it answers",
                300,
                () -> daemon.api().status(StatusRequest.getDefaultInstance()).hasNode());
        try (Browser browser = new Browser(daemon.port(4))) {
            browser.onEachLoad(NEVER_ANSWER_COVERAGE);
            browser.open("#/");
            browser.awaitText("#coverage", "Counting the servers");
            awaitWaitingReads(browser, 1);

            browser.script("dispatchEvent(new Event('pagehide'))");
            awaitWaitingReads(browser, 0);
            browser.script("dispatchEvent(new Event('pageshow'))");
            awaitWaitingReads(browser, 1);

            browser.go("#/incidents");
            awaitWaitingReads(browser, 0);
        }
    }

    /** Waits for less than the 30 s after which the read would end by itself. */
    private static void awaitWaitingReads(Browser browser, long count) throws Exception {
        Await.until(
                count + " waiting reads",
                20,
                () -> browser.script("return window.waiting").equals(count));
    }
}
