package io.gossamer.bench.daemon;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.gossamer.bench.history.LocalHttp;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Children;
import io.gossamer.cluster.FreePorts;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Drives Chromium through {@code chromedriver}'s HTTP API. Benchmarks cannot use Selenium, which is only on the tests' class path. */
@NullMarked
final class HeadlessChromium implements AutoCloseable {
    private static final int SCRIPT_MILLIS_MAX = 120_000;
    private static final List<String> FLAGS = List.of(
            "--headless=new",
            "--disable-dev-shm-usage",
            "--disable-gpu",
            "--no-first-run",
            "--disable-quic",
            "--disable-sync",
            "--disable-background-networking",
            "--disable-component-update",
            "--host-resolver-rules=MAP * ~NOTFOUND , EXCLUDE 127.0.0.1",
            "--window-size=1440,960");

    private final LocalHttp http = new LocalHttp(FreePorts.block());
    private final Process driver;
    private String session = "/session";

    HeadlessChromium() throws IOException {
        driver = Children.ofOurs(new ProcessBuilder("chromedriver", "--silent", "--port=" + http.port())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start());
    }

    void start() throws IOException, InterruptedException {
        Await.until("chromedriver", 60, () -> http.answers("/status"));
        List<String> flags = new ArrayList<>(FLAGS);
        if ("root".equals(System.getProperty("user.name"))) {
            flags.add("--no-sandbox");
        }
        Map<String, ?> wanted =
                Map.of("goog:chromeOptions", Map.of("args", flags), "timeouts", Map.of("script", SCRIPT_MILLIS_MAX));
        JsonElement created = command("", Map.of("capabilities", Map.of("alwaysMatch", wanted)));
        session += "/" + created.getAsJsonObject().get("sessionId").getAsString();
    }

    /** Runs the script in every later page, before the page's own. */
    void onEachLoad(String script) throws IOException, InterruptedException {
        command(
                "/goog/cdp/execute",
                Map.of("cmd", "Page.addScriptToEvaluateOnNewDocument", "params", Map.of("source", script)));
    }

    /** Loads the page again even if only the fragment differs. */
    void load(String url) throws IOException, InterruptedException {
        command("/url", Map.of("url", "about:blank"));
        command("/url", Map.of("url", url));
    }

    /** Waits in the page until a JavaScript expression is truthy, and returns its value. */
    JsonElement await(String expression) throws IOException, InterruptedException {
        String script = "const poll = () => { const value = " + expression
                + "; if (value) arguments[0](value); else setTimeout(poll, 100); }; poll();";
        return command("/execute/async", Map.of("script", script, "args", List.of()));
    }

    private JsonElement command(String path, Map<String, ?> body) throws IOException, InterruptedException {
        HttpResponse<String> reply = http.post(session + path, new Gson().toJson(body));
        if (reply.statusCode() != 200) {
            throw new IOException("chromedriver refused " + session + path + ": " + reply.body());
        }
        return JsonParser.parseString(reply.body()).getAsJsonObject().get("value");
    }

    @Override
    public void close() {
        List<ProcessHandle> browser = driver.descendants().toList();
        try {
            // This also deletes the browser's temporary profile.
            http.answers("/shutdown");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        driver.destroyForcibly();
        browser.forEach(ProcessHandle::destroyForcibly);
    }
}
