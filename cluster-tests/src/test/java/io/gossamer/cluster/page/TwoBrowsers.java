package io.gossamer.cluster.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.bench.notify.HttpSink;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;

/** One daemon for a whole class, and two people at its web UI: Ann at a desktop, and Bob on a phone. */
@Tag("daemons")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TwoBrowsers {
    static final String REFUSAL = "dialog .refused";

    HttpSink sink;
    Browser ann;
    Browser bob;
    private MeshProcesses mesh;

    DaemonProcess start(Map<String, String> settings) throws IOException {
        sink = new HttpSink();
        mesh = new MeshProcesses(ClusterTest.launcher(), Files.createTempDirectory("gossamer-test"));
        DaemonProcess daemon = mesh.add("n1", List.of(), settings).start();
        ann = new Browser(daemon.port(4));
        bob = new Browser(daemon.port(4));
        bob.size(360, 640);
        Await.until("the daemon", 300, () -> daemon.logText().contains("Started node"));
        return daemon;
    }

    @AfterAll
    void stop() throws IOException {
        try (HttpSink _ = sink;
                MeshProcesses _ = mesh;
                Browser _ = ann;
                Browser _ = bob) {
            System.out.println(mesh.tails(10));
        }
    }

    /** Draws a view again, with what the node has now. */
    static void show(Browser browser, String hash) {
        browser.go("#/none");
        browser.awaitText("main", "Not found");
        browser.go(hash);
    }

    JsonObject get(String path) {
        return call(path, "");
    }

    JsonObject post(String path, Map<String, ?> body) {
        return call(path, new Gson().toJson(body));
    }

    /** Through Ann's page, which has her session. */
    private JsonObject call(String path, String body) {
        JsonObject reply = JsonParser.parseString(String.valueOf(ann.waitInPage("""
                const [path, body, done] = arguments;
                fetch("api/v1/" + path, body ? { method: "POST", headers: { "content-type": "application/json" }, body } : {})
                  .then((reply) => reply.text()).then(done, (failure) => done(JSON.stringify({ error: failure.message })));
                """, path, body)))
                .getAsJsonObject();
        assertThat(reply.has("error") ? reply.get("error").getAsString() : "")
                .as(path)
                .isEmpty();
        return reply;
    }

    static List<JsonObject> list(JsonObject parent, String name) {
        return parent.getAsJsonArray(name).asList().stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    static void submit(Browser browser) {
        assertThat(answer(browser)).isEmpty();
        browser.script("document.querySelector('dialog')?.close()");
        Await.until("the dialog to go", 60, () -> !browser.has("dialog"));
    }

    /** Submits the dialog, and returns its refusal, or an empty text if the change was made. */
    static String answer(Browser browser) {
        browser.click("dialog button[type=submit]");
        Await.until("an answer", 60, () -> !browser.has("dialog button[type=submit]:disabled"));
        return browser.text(REFUSAL);
    }

    /** The node gets the next request to this path, but the page gets no reply. */
    static void loseReply(Browser browser, String path) {
        browser.script("""
                const [path] = arguments, send = window.fetch;
                window.fetch = (url, options) => {
                  if (!String(url).endsWith(path)) return send(url, options);
                  window.fetch = send;
                  return send(url, options).then(() => Promise.reject(new TypeError("Failed to fetch")));
                };
                """, path);
    }

    /** Taps twice at one place, whatever is there the second time. */
    static void doubleTap(Browser browser, String selector) {
        browser.await(selector);
        browser.waitInPage("""
                const [selector, done] = arguments, target = document.querySelector(selector);
                target.scrollIntoView({ block: "center" });
                const box = target.getBoundingClientRect();
                const tap = (detail) => document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2)
                  .dispatchEvent(new MouseEvent("click", { detail, bubbles: true, cancelable: true }));
                tap(1);
                setTimeout(() => done(tap(2)), 250);
                """, selector);
    }

    /** Requires that each of these elements is shown within the phone's width, and that the view is accessible. */
    void assertOnPhone(String view, String selector) throws IOException {
        bob.await(selector);
        bob.screenshot(Path.of("target/page", "phone-" + view + ".png"));
        assertThat((List<?>) bob.script("""
                return [...document.querySelectorAll(arguments[0])].filter((element) => {
                  const box = element.getBoundingClientRect();
                  return !box.width || box.left < 0 || box.right > innerWidth - 10;
                }).map((element) => element.textContent);
                """, selector))
                .as("hidden or cut off in " + view)
                .isEmpty();
        assertThat(bob.violations()).isEmpty();
    }
}
