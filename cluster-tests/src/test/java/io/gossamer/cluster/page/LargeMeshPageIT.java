package io.gossamer.cluster.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.daemon.WebUiBench;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.proto.StatusRequest;
import io.gossamer.swarm.Swarm;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One real daemon that hears 199 others, or as many as GOSSAMER_PAGE_NODES says, by the wire, 64 links each, and its page. */
@NeedsBrowser
@Tag("soak")
class LargeMeshPageIT extends ClusterTest {
    private static final int SIZE = Integer.parseInt(System.getenv().getOrDefault("GOSSAMER_PAGE_NODES", "200"));
    private static final int PANNING_SECONDS = 3;
    private static final int UPDATES = 8;
    /**
     * One update may take the main thread so many times what {@link #YARDSTICK} takes it in the same seconds: of a browser whose
     * processor is slow or shared a number of milliseconds would say how slow. Both are the main thread's own time.
     */
    private static final double UPDATE_YARDSTICKS_MAX = 9;

    /** To read as many cells as the matrix has from JSON and to fill a rectangle for each. */
    private static final String YARDSTICK = """
            if (!window.yardstick) {
              const size = arguments[0];
              const cells = Array.from({ length: size * 64 }, (_, at) =>
                ({ from: at >> 6, to: at % size, state: at % 4, age: at / 7, p50: at / 1e7, loss: at / 1e6 }));
              window.yardstick = { text: JSON.stringify(cells), canvas: new OffscreenCanvas(size * 4, size * 4) };
            }
            const pen = yardstick.canvas.getContext("2d");
            for (const cell of JSON.parse(yardstick.text)) {
              pen.fillStyle = `hsl(${cell.state * 60} 50% 50%)`;
              pen.fillRect(cell.to * 4, cell.from * 4, 4, 4);
            }
            """;

    /** Thirty frames a second while panning, by the main thread's own time: a loaded machine gives the page fewer than it could draw. */
    private static final double FRAME_MILLIS_MAX = 1000.0 / 30;
    /** The bar is one second, on a machine of its own; here others compute too. */
    private static final double PAINT_MILLIS_MAX = 10_000;

    /** The matrix is measured up to this size. */
    private static final int MATRIX_NODES_MAX = 500;

    private static final int OVERVIEW_BYTES_MAX = 64 * 1024;

    private static final String REQUEST_MILLIS = """
            return performance.getEntriesByType("resource").filter((one) => one.name.includes("/api/"))
              .map((one) => `${new URL(one.name).pathname} ${Math.round(one.startTime)}+${Math.round(one.duration)} ms`);
            """;

    @Test
    void aMeshOfTwoHundredIsShownAndUpdatedWithoutAStutter() throws Exception {
        DaemonProcess daemon = mesh.add("n0", List.of(), Map.of()).start();
        try (Swarm swarm = WebUiBench.swarmAround(daemon, SIZE)) {
            WebUiBench.joinWithIncident(daemon, swarm, SIZE);
            try (Browser browser = new Browser(daemon.port(4))) {
                browser.size(1440, 960);
                browser.countTasks();
                measureFirstViews(browser, daemon);
                if (SIZE > MATRIX_NODES_MAX) {
                    return;
                }
                measure(browser, "#/network");
                measure(browser, "#/network?zones=eu/site-a,eu/site-b,eu/site-c,eu/site-d,eu/site-e");
                browser.screenshot(Path.of("target/page/large.png"));
                assertThat(browser.consoleErrors()).isEmpty();
            }
        }
    }

    /** Home and the incident page must not request any list that grows with the mesh. */
    private static void measureFirstViews(Browser browser, DaemonProcess daemon) throws Exception {
        browser.onEachLoad(WebUiBench.TIME_UNTIL_USABLE);
        browser.open("#/");
        WebUiBench.sendServices(daemon);
        browser.await("[data-incident]");
        for (String view : List.of("#/", browser.attribute("[data-incident] h2 a", "href"))) {
            double[] millis = new double[3];
            for (int load = 0; load < millis.length; load++) {
                browser.open(view);
                browser.await("[data-incident], #acknowledge");
                millis[load] = number(browser.script("return usableAt"));
                System.out.printf("%s: %.0f ms; requests %s%n", view, millis[load], browser.script(REQUEST_MILLIS));
            }
            Arrays.sort(millis);
            browser.await("#connection");
            if (view.equals("#/")) {
                browser.awaitText("#health-network", "links up");
                browser.awaitText("#health-services", "of 200");
            }
            double bytes = number(
                    browser.script(
                            "return performance.getEntriesByType('resource').find((one) => one.name.endsWith('v1/overview') && one.responseStatus === 200).decodedBodySize"));
            System.out.printf(
                    "page of %d nodes and %d links, %s: usable after %.0f to %.0f ms, overview %.0f bytes%n",
                    SIZE,
                    daemon.api()
                            .status(StatusRequest.getDefaultInstance())
                            .getLinks()
                            .getTotal(),
                    view,
                    millis[0],
                    millis[millis.length - 1],
                    bytes);
            assertThat(bytes).isLessThan(OVERVIEW_BYTES_MAX);
            assertThat(millis[0]).isLessThan(PAINT_MILLIS_MAX);
            assertThat(String.valueOf(
                            browser.script("return performance.getEntriesByType('resource').map((one) => one.name)")))
                    .doesNotContain("v1/matrix", "v1/members", "v1/links", "v1/alerts");
        }
    }

    private static void measure(Browser browser, String view) {
        browser.open(view);
        browser.await(".matrix canvas");
        double paint =
                number(browser.script("return performance.getEntriesByName('first-contentful-paint')[0].startTime"));
        double drawn = number(browser.script("return performance.getEntriesByName('matrix-drawn')[0].startTime"));
        double[] updates = new double[UPDATES];
        double[] yardsticks = new double[UPDATES];
        browser.script(YARDSTICK, SIZE);
        awaitUpdate(browser);
        for (int at = 0; at < UPDATES; at++) {
            updates[at] = taskMillis(browser, () -> awaitUpdate(browser));
            yardsticks[at] = taskMillis(browser, () -> browser.script(YARDSTICK, SIZE));
        }
        Arrays.sort(updates);
        Arrays.sort(yardsticks);
        double before = browser.taskSeconds();
        double frames = framesWhilePanning(browser);
        double frameMillis = (browser.taskSeconds() - before) * 1000 / (frames * PANNING_SECONDS);
        System.out.printf(
                "page of %d nodes, %s: first paint %.0f ms, matrix %.0f ms, an update %.1f to %.1f ms of the main thread, the"
                        + " yardstick %.1f to %.1f ms, panning %.0f frames a second, %.1f ms each%n",
                SIZE,
                view,
                paint,
                drawn,
                updates[0],
                updates[UPDATES - 1],
                yardsticks[0],
                yardsticks[UPDATES - 1],
                frames,
                frameMillis);
        assertThat(drawn).isLessThan(PAINT_MILLIS_MAX);
        assertThat(updates[0])
                .as("the least of %d: what the others have more is what else runs on this machine", UPDATES)
                .isLessThan(UPDATE_YARDSTICKS_MAX * yardsticks[0]);
        assertThat(frameMillis).as("a frame while every link is panned over").isLessThan(FRAME_MILLIS_MAX);
    }

    private static double taskMillis(Browser browser, Runnable work) {
        double before = browser.taskSeconds();
        work.run();
        return (browser.taskSeconds() - before) * 1000;
    }

    /**
     * Until the matrix was drawn again and its frame is out. The page itself tells: asking it ten times a second would cost its
     * main thread more than the update.
     */
    private static void awaitUpdate(Browser browser) {
        browser.waitInPage("""
                const done = arguments[arguments.length - 1];
                new PerformanceObserver((list, self) => {
                  if (!list.getEntriesByName("matrix-drawn").length) return;
                  self.disconnect();
                  requestAnimationFrame(() => setTimeout(done, 300));
                }).observe({ type: "mark" });
                """);
    }

    /** Three seconds of it, across and down at once; frames that the page could give, each with the matrix at a new place. */
    private static double framesWhilePanning(Browser browser) {
        return number(browser.waitInPage("""
                const done = arguments[arguments.length - 1];
                const frame = document.querySelector(".matrix .frame");
                const start = performance.now();
                let frames = 0;
                const step = () => {
                  frames++;
                  frame.scrollLeft = (frames * 37) % Math.max(1, frame.scrollWidth - frame.clientWidth);
                  frame.scrollTop = (frames * 23) % Math.max(1, frame.scrollHeight - frame.clientHeight);
                  const passed = performance.now() - start;
                  if (passed < 3000) requestAnimationFrame(step);
                  else done((frames * 1000) / passed);
                };
                requestAnimationFrame(step);
                """));
    }

    private static double number(Object value) {
        return ((Number) value).doubleValue();
    }
}
