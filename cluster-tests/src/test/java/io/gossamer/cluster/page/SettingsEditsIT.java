package io.gossamer.cluster.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.control.security.Secrets;
import io.gossamer.core.tls.LocalCredential;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two people edit each kind of setting at once, and a form that is refused says why in its own words. */
@NeedsBrowser
@Tag("extended")
class SettingsEditsIT extends TwoBrowsers {
    @BeforeAll
    void signIn() throws Exception {
        DaemonProcess daemon = start(Map.of("network.secret", Secrets.generate(), "api.authentication", "true"));
        String site = "https://127.0.0.1:" + daemon.port(4) + "/";
        signIn(
                ann,
                site,
                LocalCredential.read(daemon.dataDir().resolve("security/credential"))
                        .token());
        signIn(
                bob,
                site,
                post("create-token", Map.of("name", "bob", "role", "admin"))
                        .get("token")
                        .getAsString());
    }

    private static void signIn(Browser browser, String site, String token) {
        browser.visit(site);
        browser.type("dialog[open] #login-token", token + "\n");
        browser.awaitText("#verdict", "leader n1");
    }

    /** Applies the receivers chat and pager, and a route for each team, and shows a view in both browsers. */
    private void configure(String view, String... teams) {
        List<String> routes = List.of(teams).stream()
                .map("{matchers: [team=%s], receiver: pager}"::formatted)
                .toList();
        post("apply-config", Map.of("document", """
                alerting:
                  receivers: [{name: chat, type: webhook, url: '%s/chat'}, {name: pager, type: webhook, url: '%1$s/pager'}]
                  route: {receiver: chat, routes: %s}
                """.formatted(sink.url(), routes)));
        show(ann, view);
        show(bob, view);
    }

    private JsonObject alerting() {
        return JsonParser.parseString(get("mesh-config").get("json").getAsString())
                .getAsJsonObject()
                .getAsJsonObject("alerting");
    }

    private List<JsonObject> routes() {
        return list(alerting().getAsJsonObject("route"), "routes");
    }

    private List<String> teams() {
        return routes().stream()
                .map(route -> route.get("matchers").getAsString().replace("team=", ""))
                .toList();
    }

    private static void edit(Browser browser, String button, String field, String value) {
        browser.click(button);
        browser.fill("dialog [name=" + field + "]", value);
    }

    @Test
    void aRemovalHitsTheRouteThatItsDialogNames() {
        configure("#/routes", "a", "b", "c", "d");
        bob.click("[data-route='1'] .danger");
        ann.click("[data-route='0'] .danger");
        submit(ann);
        loseReply(bob, "apply-config");
        assertThat(answer(bob)).contains("not responding");
        String retry = answer(bob);

        assertThat(teams()).containsExactly("c", "d");
        assertThat(retry).contains("this route no longer exists");
        assertThat(bob.text("dialog")).contains("team=b");
    }

    @Test
    @Tag("soak")
    void anEditFollowsItsRouteAndKeepsAColleaguesChange() {
        configure("#/routes", "a", "b", "c");
        edit(bob, "[data-route='1'] .edit", "group_wait", "9s");
        edit(ann, "[data-route='1'] .edit", "repeat_interval", "4h");
        submit(ann);
        ann.awaitText("#routes", "repeats every 4h");
        doubleTap(ann, "[data-route='1'] button");
        ann.awaitText("[data-route='0']", "team=b");

        assertThat(answer(bob)).contains("Repeat until acknowledged every: was empty, is now “4h”");
        submit(bob);
        assertThat(teams()).containsExactly("b", "a", "c");
        assertThat(routes().getFirst().toString()).contains("9s", "4h");
    }

    @Test
    @Tag("soak")
    void bothEditsOfAReceiverAreKept() {
        configure("#/receivers");
        edit(bob, "[data-receiver=pager] .edit", "url", sink.url() + "/bob");
        edit(ann, "[data-receiver=pager] .edit", "timeout", "21s");
        submit(ann);
        assertThat(answer(bob)).contains("Timeout: was empty, is now “21s”");
        submit(bob);
        assertThat(list(alerting(), "receivers").getLast().toString()).contains("21s");
        post("test-receiver", Map.of("name", "pager"));
        assertThat(sink.accepted("/bob")).hasSize(1);

        edit(ann, "#add-receiver", "name", "new");
        ann.fill("dialog [name=url]", sink.url() + "/new");
        submit(ann);
        bob.await("[data-receiver=new] .edit");
    }

    @Test
    void bothEditsOfATargetAreKept() {
        post("add-target", Map.of("name", "shop", "url", sink.url() + "/old"));
        show(ann, "#/targets/shop");
        show(bob, "#/targets/shop");
        edit(bob, "#edit-target", "every", "2");
        edit(ann, "#edit-target", "url", sink.url() + "/new");
        ann.fill("dialog [name=labels]", "team=web");
        submit(ann);

        assertThat(answer(bob)).contains("/old”, is now “" + sink.url() + "/new”", "Labels: was empty");
        submit(bob);
        JsonObject target = list(get("targets?name=shop"), "targets").getFirst();
        assertThat(target.get("everySeconds").getAsInt()).isEqualTo(2);
        assertThat(target.toString()).contains("/new", "web");

        bob.click("#edit-target");
        show(ann, "#/targets/shop");
        ann.click("#remove-target");
        submit(ann);
        assertThat(answer(bob)).contains("this target no longer exists");
    }

    @Test
    void aMaintenanceThatAColleagueHasBegunIsNotEnded() {
        show(ann, "#/alerts");
        show(bob, "#/alerts");
        edit(bob, "#maintenance", "comment", "from Bob");
        ann.click("#maintenance");
        submit(ann);
        bob.await(".maintenance");
        submit(bob);
        assertThat(list(get("silences"), "silences")).singleElement().asString().contains("from Bob");
    }

    @Test
    void aRevokedTokenIsNoLongerOfferedAndOnesOwnHasAWarning() {
        show(ann, "#/tokens");
        edit(ann, "#create-token", "name", "deployments-of-the-shop");
        submit(ann);
        ann.await("#new-token");
        show(bob, "#/tokens");
        bob.click("[data-token=bob] button");
        bob.awaitText("dialog", "this signs you out");
        show(bob, "#/tokens");
        edit(bob, "#create-token", "name", "deployments-of-the-shop");
        assertThat(answer(bob)).contains("already exists");

        show(bob, "#/tokens");
        bob.click("[data-token^=deployments] button");
        submit(bob);
        ann.awaitText("[data-token^=deployments]", "revoked");
        assertThat(ann.has("#new-token")).isFalse();
    }

    @Test
    void aPhoneShowsEveryButtonAndWholeOptions() throws IOException {
        post("create-token", Map.of("name", "a-long-name-of-a-token", "role", "operator"));
        configure("#/routes", "payments-and-billing", "storage");
        assertOnPhone("routes", "#routes button");
        show(bob, "#/receivers");
        bob.await("[data-receiver] .edit");
        assertOnPhone("receivers", "#receivers button");
        show(bob, "#/tokens");
        assertOnPhone("tokens", "[data-token] button");
        show(bob, "#/add-host");
        bob.click("#show-line");
        assertOnPhone("command", ".snippet button");
        assertThat(bob.script("return document.querySelector('#join-line').offsetHeight < 30"))
                .as("one line")
                .isEqualTo(true);
        assertThat(bob.text("main")).contains("loopback address");
    }

    @Test
    @Tag("soak")
    void aRefusalNamesTheFieldAsTheFormDoes() throws IOException {
        configure("#/routes", "a");
        edit(bob, "[data-route='0'] .edit", "group_wait", "soon");
        assertThat(answer(bob)).startsWith("Wait before the first message: ");

        show(bob, "#/receivers");
        edit(bob, "[data-receiver=chat] .edit", "timeout", "soon");
        assertThat(answer(bob)).startsWith("Timeout: ");
        assertOnPhone("refusal", "dialog details[open] [aria-invalid]");
        show(bob, "#/receivers");
        bob.click("[data-receiver=pager] .danger");
        assertThat(answer(bob)).contains("used by the route for team=a");

        show(bob, "#/targets");
        edit(bob, "#add-target", "url", sink.url().replace("://", "//"));
        assertThat(answer(bob)).startsWith("URL: the scheme must be followed by ://");
        bob.fill("dialog [name=url]", sink.url());
        bob.fill("dialog [name=slow]", "9000");
        assertThat(answer(bob)).startsWith("Slow from (ms): must not exceed the timeout");
        bob.fill("dialog [name=slow]", "");
        bob.click("#test-target");
        bob.awaitText("dialog [role=status]", "Answered");
        bob.type("dialog [name=url]", "/other");
        Await.until(
                "the result of the old URL to go",
                60,
                () -> bob.text("dialog [role=status]").isEmpty());
        bob.fill("dialog [name=from]", "node=n9");
        submit(bob);
        bob.awaitText(".targets tbody", "no running node matches node=n9");
    }

    @Test
    @Tag("soak")
    void aFailedTestOfAReceiverIsCounted() {
        configure("#/receivers");
        sink.answer(request -> request.uri().getPath().equals("/chat") ? 400 : 200);
        ann.click("[data-receiver=chat] button");
        ann.awaitText("[data-receiver=chat] [role=status]", "HTTP 400");
        ann.awaitText("[data-receiver=chat] td:nth-child(5)", "1");
    }

    @Test
    @Tag("soak")
    void aTestWaitsForASlowReceiver() {
        post(
                "apply-config",
                Map.of(
                        "document",
                        "alerting: {receivers: [{name: slow, type: webhook, url: '%s/slow', timeout: 1m}]}"
                                .formatted(sink.url())));
        sink.answer(request -> {
            if (request.uri().getPath().equals("/slow")) {
                Uninterruptibles.sleepUninterruptibly(Duration.ofSeconds(11));
            }
            return 200;
        });
        show(ann, "#/receivers");
        ann.click("[data-receiver=slow] button");
        ann.awaitText("[data-receiver=slow] [role=status]", "Delivered");
    }
}
