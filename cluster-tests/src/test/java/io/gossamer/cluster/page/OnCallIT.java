package io.gossamer.cluster.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.notify.HttpSink;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.control.security.Secrets;
import io.gossamer.core.tls.LocalCredential;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From an empty mesh to an acknowledged page and its failing span, on a desktop and a phone, with authentication on. */
@NeedsBrowser
@Tag("extended")
class OnCallIT extends ClusterTest {
    /** Goes into everything that others can name. As markup, it would add an element of this class. */
    private static final String MARKUP = "<i class=injected>x</i>";

    /** Ten healthy minutes of a shop that calls payments, then failures in payments until stopped. Returns the first HTTP status. */
    private static final String SEND_TRACES = """
            const [token, markup, done] = arguments;
            const id = (bytes) => [...crypto.getRandomValues(new Uint8Array(bytes))].map((b) => b.toString(16).padStart(2, "0")).join("");
            const trace = (at, fails) => {
              const [traceId, root, client, server] = [id(16), id(8), id(8), id(8)];
              const span = (id, parentId, serviceName, name, kind, depth) => ({ traceId, id, parentId, name, kind, localEndpoint: { serviceName },
                timestamp: (at + depth) * 1000, duration: ((fails ? 700 : 20) - 2 * depth) * 1000,
                tags: { version: fails ? markup : "1", ...(fails && { error: depth === 2 ? "lock wait " + markup : "HTTP 500" }) } });
              return [span(root, undefined, "shop", "buy " + markup, "SERVER", 0), span(client, root, "shop", "post", "CLIENT", 1),
                span(server, client, "payments" + markup, "charge", "SERVER", 2)];
            };
            const onset = Date.now() - 40000;
            let next = onset - 600000;
            const send = () => {
              const spans = [];
              for (; next < Date.now() - 1000; next += next < onset ? 2000 : 500) spans.push(...trace(next, next >= onset));
              return fetch("api/v2/spans", { method: "POST", credentials: "omit", body: JSON.stringify(spans),
                headers: { authorization: "Bearer " + token, "content-type": "application/json" } });
            };
            setInterval(send, 2000);
            send().then((reply) => done(reply.status));
            """;

    private final SoftAssertions softly = new SoftAssertions();
    private Browser browser;

    @Test
    void anEmptyMeshIsSetUpAndItsFirstPageIsAnsweredOnAPhone(@TempDir Path directory) throws Exception {
        setUpAndAnswer(390, 664, "dark", directory);
    }

    @Test
    @Tag("soak")
    void anEmptyMeshIsSetUpAndItsFirstPageIsAnsweredOnADesktop(@TempDir Path directory) throws Exception {
        setUpAndAnswer(1440, 900, "light", directory);
    }

    private void setUpAndAnswer(int width, int height, String scheme, Path directory) throws Exception {
        int ports = FreePorts.block();
        String origin = "https://127.0.0.1:" + (ports + 4);
        Map<String, String> settings = Map.of(
                "network.secret", Secrets.generate(),
                "api.authentication", "true",
                "api.allowed_origins", "['" + origin + "']", // The page stands in for an application.
                "api.fanout_timeout", "20s",
                "tracing.alerts.interval", "2s",
                "tracing.alerts.for", "0s");
        DaemonProcess node = mesh.add(
                        new DaemonProcess(launcher(), directory, "n1", "127.0.0.1", ports, List.of(), settings))
                .start();
        Path credential = node.dataDir().resolve("security/credential");
        Await.until(
                "the local credential",
                180,
                () -> Files.exists(credential) && node.logText().contains("Started node"));
        String site = origin + "/";
        try (HttpSink sink = new HttpSink();
                Browser opened = new Browser(node.port(4))) {
            browser = opened;
            sink.answer(request -> request.uri().getPath().endsWith("/down") ? 503 : 200);
            browser.scheme(scheme);
            browser.size(width, height);
            browser.visit(site);
            signIn(LocalCredential.read(credential).token());
            browser.awaitText("#verdict", "leader n1");
            browser.await("#health-services a.button");
            check("an empty home page");

            addReceiverAndRoute(sink.url() + "/chat");
            addTarget(sink.url() + "/down");
            connectApplication();
            String operator = createToken();
            followIncidentToFailingSpan();
            explore();
            visitOtherViews();

            String link = linkInNotification(sink);
            browser.click("#connection button");
            browser.click("#sign-out");
            browser.await("dialog[open] #login-token");
            browser.visit("about:blank");
            browser.visit(site + link);
            signIn(operator);
            acknowledgeAndSilence();
            beginAndEndMaintenance();
            // The event stream can be cut around a sign-out; the browser opens it again.
            assertThat(browser.consoleErrors())
                    .allMatch(error -> error.contains("status of 401")
                            || (error.contains("/events?") && error.contains("ERR_INCOMPLETE_CHUNKED_ENCODING")));
        }
    }

    @AfterEach
    void reportViews() {
        softly.assertAll();
    }

    private void signIn(String token) {
        browser.type("dialog[open] #login-token", token + "\n");
        browser.await("#connection");
    }

    private void submit() {
        browser.click("dialog button[type=submit]");
        Await.until("the change to be accepted", 60, () -> {
            assertThat(browser.text("dialog .refused")).isEmpty();
            return !browser.has("dialog") || browser.has("dialog .confirmed");
        });
        browser.script("document.querySelector('dialog')?.close()");
    }

    private void check(String view) throws IOException {
        Object width = browser.script("return innerWidth");
        browser.screenshot(Path.of("target/page", "on-call-" + width + "-" + view.replaceAll("\\W+", "-") + ".png"));
        softly.assertThat(browser.violations()).as(view).isEmpty();
        softly.assertThat(browser.has(".injected"))
                .as(view + " shows text as markup")
                .isFalse();
        softly.assertThat(browser.script("return document.documentElement.scrollWidth <= innerWidth"))
                .as(view + " fits the screen")
                .isEqualTo(true);
    }

    private void addReceiverAndRoute(String url) throws IOException {
        browser.click(".top nav a[href='#/receivers']");
        browser.awaitText(".empty", "Nobody is notified");
        browser.click("#add-receiver");
        browser.fill("dialog [name=name]", "chat");
        browser.fill("dialog [name=url]", url);
        check("the receiver form");
        submit();
        // The URL is a credential, so the form gets a mask. Saving must keep the stored one.
        browser.click("[data-receiver=chat] .edit");
        browser.fill("dialog [name=timeout]", "20s");
        assertThat(browser.attribute("dialog [name=url]", "value")).doesNotContain("/chat");
        submit();

        browser.go("#/routes");
        browser.click("#add-route");
        browser.fill("dialog [name=matchers]", "severity=critical\nteam!=\"" + MARKUP + "\"");
        browser.fill("dialog [name=group_wait]", "1s");
        browser.fill("dialog [name=repeat_interval]", "4h");
        submit();
        browser.awaitText("#routes", MARKUP);
        assertThat(browser.text("#routes")).as("visible at any width").contains("repeats every 4h");
        check("routes");
    }

    private void addTarget(String url) throws IOException {
        browser.go("#/");
        browser.click("#health-targets a.button");
        browser.click("#add-target");
        browser.fill("dialog [name=url]", url + "?token=hidden1");
        browser.fill("dialog [name=name]", "billing");
        browser.fill("dialog [name=every]", "1");
        browser.click("#test-target");
        browser.awaitText("dialog [role=status]", "503");
        check("the target form");
        submit();
        browser.click("a[href='#/targets/billing']");
        browser.click("#edit-target");
        browser.fill("dialog [name=labels]", "team=web");
        submit();
        browser.awaitText("main", "team=web");
        assertThat(browser.text("main")).contains("token=***").doesNotContain("hidden1");
    }

    private void connectApplication() throws IOException {
        browser.go("#/");
        browser.click("#health-services a.button");
        browser.type("[name=service]", "shop\n");
        browser.awaitText("#confirmation", "Waiting for a trace of shop");
        String token = find("gsm_[\\w-]+", browser.text("#otel-settings"));
        assertThat(browser.waitInPage(SEND_TRACES, token, MARKUP)).isEqualTo(202L);
        browser.awaitText("#confirmation", "Traces of shop are arriving");
        check("connecting an application");
    }

    private String createToken() throws IOException {
        browser.go("#/tokens");
        browser.click("#create-token");
        browser.fill("dialog [name=name]", "mistake");
        submit();
        browser.click("[data-token=mistake] button");
        submit();
        browser.awaitText("[data-token=mistake]", "revoked");
        browser.click("#create-token");
        browser.fill("dialog [name=name]", "oncall");
        browser.fill("dialog [name=role]", "operator");
        submit();
        browser.await("[data-token=oncall]");
        check("tokens");
        return browser.text("#new-token");
    }

    private void followIncidentToFailingSpan() throws IOException {
        browser.go("#/");
        browser.awaitText("[data-incident]", "billing is down");
        String cause =
                "return [...document.querySelectorAll('[data-incident] h2 a')].find((a) => a.text.includes('lock wait'))?.hash";
        Await.until("the cause", 120, () -> browser.script(cause) != null);
        assertThat((List<?>) browser.script("""
                        return [document.querySelectorAll("[data-incident]").length, document.querySelector(".top .count").textContent,
                          document.querySelector("#verdict h1").textContent.match(/\\d+/)[0]].map(Number)
                        """))
                .as("the list, the navigation and the headline count the same")
                .satisfies(counts -> assertThat(counts.stream().distinct()).hasSize(1));
        check("home");
        browser.go(String.valueOf(browser.script(cause)));
        browser.awaitText("#examples", "lock wait " + MARKUP);
        browser.await(".uplot canvas");
        browser.awaitText("#guilty-calls #edge-errors", "lock wait " + MARKUP);
        browser.await("#guilty-calls .uplot canvas");
        assertThat(browser.text("#guilty-calls h2")).isEqualTo("Calls from shop to payments" + MARKUP);
        assertThat(browser.text("#impact")).contains("shop");
        browser.awaitText("#briefing", "requests failed");
        browser.awaitText("#seen", "sampled traces");
        assertThat(browser.text("#commands")).startsWith("gossamer ");
        assertThat(browser.text("#chain .is-cause")).contains("payments" + MARKUP);
        assertThat(browser.text("#chain [data-place=shop]")).contains("fail");
        browser.click("#add-note");
        browser.fill("dialog [name=text]", "rolling back | " + MARKUP);
        submit();
        browser.awaitText("#incident-timeline .note", "rolling back | " + MARKUP);
        browser.script("navigator.clipboard.writeText = async (text) => { window.copied = text; }");
        browser.click("#copy-summary");
        browser.awaitText("#copy-summary", "Copied");
        assertThat(String.valueOf(browser.script("return copied")))
                .startsWith("# ")
                .contains(
                        "## Impact",
                        "| shop |",
                        "## Evidence",
                        "#/incident/",
                        "rolling back \\| \\<i class=injected\\>")
                .doesNotContain(MARKUP);
        check("an incident");
        browser.go("#/services");
        browser.awaitText("#service-map .is-down", "cause of an incident");
        assertThat(browser.text("#service-map .is-down")).contains("payments");
        browser.script("history.back()");
        browser.click("#examples .example a");
        browser.awaitText("#span-details", "lock wait " + MARKUP);
        assertThat(browser.text("#span-details h2")).isEqualTo("charge");
        check("a trace");
    }

    private void explore() throws IOException {
        browser.click("a[href^='#/compare/']");
        browser.click(".pair .list a");
        browser.awaitText("#difference", "payments" + MARKUP + " charge");
        check("two traces");

        browser.go("#/explore?range=15m");
        browser.type("#search", "{ resource.service.name = \"sh");
        browser.click("#suggestions [data-text='\"shop\"']");
        browser.type("#search", "}\n");
        browser.awaitText("main", "Duration of matching spans");
        browser.drag("#heat-map", 0.5, 0.05, 0.99, 0.4);
        browser.awaitText("#differences", MARKUP);
        assertThat(browser.text("#differences")).contains("span.version", "100%");
        check("explore");
    }

    private void visitOtherViews() throws IOException {
        Map<String, String> views = Map.of(
                "#/incidents", MARKUP,
                "#/alerts", MARKUP,
                "#/services", MARKUP,
                "#/service/shop", MARKUP,
                "#/node/n1", MARKUP,
                "#/targets/billing", "Down since",
                "#/add-host", "Show the line");
        for (Map.Entry<String, String> view : views.entrySet()) {
            browser.go("#/none");
            browser.awaitText("main", "Not found");
            browser.go(view.getKey());
            browser.awaitText("main", view.getValue());
            check(view.getKey());
        }
    }

    private static String linkInNotification(HttpSink sink) {
        Await.until("the page", 60, () -> !pages(sink).isEmpty());
        return find("#/incident/\\w+", pages(sink).get(0));
    }

    private static List<String> pages(HttpSink sink) {
        return sink.accepted("/chat").stream()
                .map(HttpSink.Received::body)
                .filter(body -> body.contains("billing"))
                .toList();
    }

    private void acknowledgeAndSilence() throws IOException {
        browser.awaitText("#incident h1", "billing is down");
        browser.await("#acknowledge");
        assertThat(browser.script("""
                        return ["acknowledge", "silence"].map((id) => document.getElementById(id)).every((button) => {
                          const box = button.getBoundingClientRect();
                          return scrollY === 0 && document.elementFromPoint(box.left + box.width / 2, box.bottom - 2) === button;
                        })
                        """))
                .as("both buttons are on the first screen")
                .isEqualTo(true);
        browser.click("#acknowledge");
        browser.fill("dialog [name=comment]", MARKUP);
        submit();
        browser.awaitText("#acknowledged", "oncall: " + MARKUP);
        browser.awaitText("#incident-timeline", "oncall acknowledged: " + MARKUP);
        browser.click("#silence");
        submit();
        browser.awaitText("#incident", "silenced");
        check("an acknowledged incident");

        browser.go("#/receivers");
        browser.awaitText("[data-receiver=chat]", "Send test");
        assertThat(browser.has("#add-receiver")).as("offered to an operator").isFalse();
    }

    private void beginAndEndMaintenance() throws IOException {
        browser.go("#/node/n1");
        browser.await("#maintenance");
        browser.click("#maintenance");
        browser.fill("dialog [name=comment]", MARKUP);
        submit();
        browser.awaitText(".maintenance", MARKUP);
        check("a maintenance");
        browser.awaitText("#maintenance", "End maintenance");
        browser.click("#maintenance");
        submit();
        Await.until("the end of the maintenance", 60, () -> !browser.has(".maintenance"));
    }

    private static String find(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as(pattern + " in " + text).isTrue();
        return matcher.group();
    }
}
