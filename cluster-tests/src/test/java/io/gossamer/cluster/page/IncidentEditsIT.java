package io.gossamer.cluster.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.gossamer.cluster.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What two people write to an incident is kept once, and its silence holds. */
@NeedsBrowser
@Tag("extended")
class IncidentEditsIT extends TwoBrowsers {
    /** Each test has its own fault: an alert, and another that it inhibits and that is thus in its incident. */
    private static final String RULES = """
            groups:
              - name: %s
                interval: 1s
                rules:
                  - {alert: %1$sCause, expr: vector(%d) > 0, labels: {severity: critical, fault: %1$s, part: cause}}
                  - {alert: %1$sEffect, expr: vector(%d) > 0, labels: {severity: critical, fault: %1$s, part: effect}}
            """;

    @BeforeAll
    void open() throws IOException {
        start(Map.of(
                "alerting.inhibit_rules",
                "[{source_matchers: [part=cause], target_matchers: [part=effect], equal: [fault]}]"));
        for (Browser browser : List.of(ann, bob)) {
            browser.open("#/");
            browser.awaitText("#verdict", "leader n1");
        }
        post("apply-config", Map.of("document", """
                alerting:
                  receivers: [{name: pager, type: webhook, url: '%s/pager'}]
                  route: {receiver: pager, group_by: ['...'], group_wait: 0s, group_interval: 0s}
                groups:
                  - name: Waiting
                    interval: 1s
                    rules: [{alert: StillWaiting, expr: vector(1), for: 1h}]
                """.formatted(sink.url())));
        setFault("Open", 1, 1);
        setFault("Returning", 1, 1);
    }

    @BeforeEach
    void endSilences() {
        list(get("silences"), "silences").forEach(silence -> post("expire-silence", Map.of("id", silence.get("id"))));
    }

    private void setFault(String name, int cause, int effect) {
        post("apply-config", Map.of("document", RULES.formatted(name, cause, effect)));
    }

    private List<JsonObject> firing(String rule) {
        return list(get("alerts"), "alerts").stream()
                .filter(alert -> alert.get("rule").getAsString().equals(rule)
                        && alert.get("state").getAsString().equals("FIRING"))
                .toList();
    }

    /** The address of the fault's incident, once it has both alerts. */
    private String incident(String fault) {
        Await.until(
                "the incident",
                120,
                () -> !firing(fault + "Cause").isEmpty()
                        && firing(fault + "Effect").stream()
                                .anyMatch(alert ->
                                        !alert.get("causeId").getAsString().isEmpty()));
        return "#/incident/" + firing(fault + "Cause").getFirst().get("id").getAsString();
    }

    private static void write(Browser browser, String button, String name, String field, String text) {
        browser.click(button);
        browser.fill("dialog [name=by]", name);
        browser.fill("dialog [name=" + field + "]", text);
    }

    private List<String> notes() {
        return firing("OpenCause").stream()
                .flatMap(alert -> list(alert, "notes").stream())
                .map(note -> note.get("text").getAsString())
                .toList();
    }

    @Test
    @Tag("soak")
    void aSecondAcknowledgementKeepsBothComments() {
        show(ann, incident("Open"));
        show(bob, incident("Open"));
        write(ann, "#acknowledge", "Ann", "comment", "looking");
        write(bob, "#acknowledge", "Bob", "comment", "it is the deploy");
        submit(ann);
        bob.awaitText("#acknowledged", "Ann");

        assertThat(answer(bob)).isEmpty();
        assertThat(notes()).containsOnlyOnce("it is the deploy");
        assertThat(bob.text("dialog")).contains("already acknowledged by Ann");
        ann.awaitText("#incident-timeline", "Bob: it is the deploy");
        assertThat(ann.text("#incident-timeline")).contains("Ann acknowledged: looking");
    }

    @Test
    void simultaneousAcknowledgementsKeepEveryComment() {
        setFault("Crowded", 1, 1);
        incident("Crowded");
        ann.waitInPage("""
                const [alertId, done] = arguments;
                Promise.all(["a", "b", "c", "d"].map((by) => fetch("api/v1/acknowledge", { method: "POST",
                  headers: { "content-type": "application/json" }, body: JSON.stringify({ alertId, by, comment: "seen by " + by }) }))).then(() => done());
                """, firing("CrowdedCause").getFirst().get("id").getAsString());
        JsonObject alert = firing("CrowdedCause").getFirst();
        setFault("Crowded", 0, 0);

        assertThat(list(alert, "notes")).hasSize(3);
        assertThat(alert.toString()).contains("seen by a", "seen by b", "seen by c", "seen by d");
    }

    @Test
    @Tag("soak")
    void aNoteWhoseReplyWasLostIsKeptOnce() {
        show(bob, incident("Open"));
        write(bob, "#add-note", "Bob", "text", "rolled back");
        loseReply(bob, "add-note");
        assertThat(answer(bob)).contains("not responding");
        submit(bob);
        assertThat(notes()).containsOnlyOnce("rolled back");
    }

    @Test
    @Tag("soak")
    void aNoteDoesNotWaitForSlowReads() {
        bob.open(incident("Open"));
        write(bob, "#add-note", "Bob", "text", "the charts are slow");
        // The event stream never ends, so each read of it holds a connection.
        bob.waitInPage("""
                import(new URL("api.js", document.querySelector("script[type=module]").src))
                  .then(({ get }) => [1, 2, 3, 4, 5, 6].forEach((backlog) => get("events", { backlog }, 600))).then(arguments[0]);
                """);
        try {
            submit(bob);
        } finally {
            bob.open("#/");
        }
        assertThat(notes()).containsOnlyOnce("the charts are slow");
    }

    @Test
    void aResolvedIncidentHasOneSilenceThatHoldsWhenItsFaultReturns() throws IOException {
        String incident = incident("Returning");
        setFault("Returning", 0, 0);
        Await.until(
                "the end",
                120,
                () -> firing("ReturningCause").isEmpty()
                        && firing("ReturningEffect").isEmpty());
        show(ann, incident);
        show(bob, incident);
        ann.awaitText("#incident", "resolved");
        write(ann, "#silence", "Ann", "comment", "known fault");
        write(bob, "#silence", "Bob", "comment", "until the fix");
        submit(ann);

        setFault("Returning", 0, 1);
        Await.until("the return", 120, () -> !firing("ReturningEffect").isEmpty());
        JsonObject returned = firing("ReturningEffect").getFirst();
        assertThat(returned.get("silenced").getAsBoolean()).as("silenced").isTrue();

        assertThat(answer(bob)).contains("its silences changed", "by Ann");
        submit(bob);
        assertThat(list(get("silences"), "silences")).hasSize(1);
        bob.awaitText("#silences", "by Bob: until the fix");
        assertThat(bob.text("#incident .silenced")).isEqualTo("silenced");
        assertOnPhone("silenced-incident", "#silences button");
        String id = returned.get("id").getAsString();
        assertThat(sink.alerts("/pager", "firing").toString()).doesNotContain(id);

        ann.awaitText("#silences", "by Bob");
        // The new silence is added before the old one ends, so she may have read both.
        Await.until("only Bob's silence", 60, () -> !ann.text("#silences").contains("by Ann"));
        ann.screenshot(Path.of("target/page/silenced-incident.png"));
        ann.click("#silences button");
        submit(ann);
        Await.untilEmpty(
                "the page",
                120,
                () -> sink.alerts("/pager", "firing").toString().contains(id)
                        ? List.of()
                        : List.of(firing("ReturningEffect") + ", " + get("silences")));
    }

    @Test
    @Tag("soak")
    void oneAlertOfAnIncidentIsSilencedAlone() {
        show(ann, incident("Open"));
        write(ann, "details li:nth-child(2) > button", "Ann", "comment", "noise");
        submit(ann);
        assertThat(list(get("silences"), "silences"))
                .singleElement()
                .asString()
                .contains("OpenEffect")
                .doesNotContain("OpenCause");
    }

    @Test
    void aDoubleTapEndsOneSilence() {
        for (int hours = 1; hours <= 3; hours++) {
            post("add-silence", Map.of("matchers", Map.of("node", "db" + hours), "forSeconds", hours * 3600));
        }
        show(bob, "#/alerts");
        bob.awaitText("#silences", "db3");
        doubleTap(bob, "#silences button");
        assertThat(bob.text("dialog")).contains("node=db1");
        submit(bob);
        assertThat(list(get("silences"), "silences")).hasSize(2).asString().doesNotContain("db1");
    }

    @Test
    @Tag("soak")
    void theIncidentOfARemovedTargetKeepsItsChart() {
        sink.answer(request -> request.uri().getPath().equals("/down") ? 503 : 200);
        post("add-target", Map.of("name", "shop", "url", sink.url() + "/down", "everySeconds", 1));
        Await.until("its alert", 120, () -> !firing("target_down").isEmpty());
        String id = firing("target_down").getFirst().get("id").getAsString();
        Await.until(
                "its history",
                120,
                () -> !list(get("aggregate?since=10m&targets=true&by=node"), "groups")
                        .isEmpty());
        post("remove-target", Map.of("name", "shop"));
        show(ann, "#/incident/" + id);
        ann.await(".uplot canvas");
        assertThat(ann.text("main")).contains("Failed probes").doesNotContain("no target is named");
    }

    @Test
    void whatDifferedIsInTheBrowsersZoneLikeTheTimeline() {
        bob.timeZone("Asia/Kolkata");
        bob.script("""
                const send = window.fetch;
                const lines = ["23:59:10 UTC: redis was upgraded", "db is down, since 2019-12-30 10:00 UTC", 'shop logs "late since 10:00:00 UTC"'];
                window.fetch = async (url, options) => !String(url).includes("briefing") ? send(url, options) : Response.json({
                  start: "2020-01-01T23:59:00Z", end: "2020-01-02T00:01:00Z", lines: lines.map((text) => ({ kind: "changed", text })), unseen: [] });
                """);
        try {
            show(bob, incident("Open"));
            bob.awaitText("#briefing", "redis was upgraded");
            assertThat(bob.text("#briefing"))
                    .contains(
                            "from 2020-01-02 05:29:00 to 2020-01-02 05:31:00",
                            "2020-01-02 05:29:10: redis",
                            "since 2019-12-30 15:30",
                            "late since 10:00:00 UTC");
        } finally {
            bob.open("#/");
        }
    }

    @Test
    @Tag("soak")
    void anEventOfARoundTripHasADoubleArrowInEveryTimeline() {
        String rule =
                "groups: [{name: Link, interval: 1s, rules: [{alert: SlowLink, expr: vector(%d) > 0, labels: {from: n6, to: n1}}]}]";
        post("apply-config", Map.of("document", rule.formatted(1)));
        Await.until("its alert", 120, () -> !firing("SlowLink").isEmpty());
        bob.script("""
                const send = window.fetch, at = new Date().toISOString();
                const entries = ["link.degraded", "analysis.change"].map((kind) => ({ reporters: ["n1"], event: { kind, at, subject: "n1 → n6", text: "RTT rose", labels: {} } }));
                window.fetch = async (url, options) => String(url).includes("/timeline") ? Response.json({ entries, unreached: [] }) : send(url, options);
                """);
        try {
            show(bob, "#/incident/" + firing("SlowLink").getFirst().get("id").getAsString());
            bob.awaitText("#incident-timeline", "is degraded");
            assertThat(bob.text("#incident-timeline")).contains("n1 ⇄ n6 is degraded");
            show(bob, "#/timeline");
            bob.awaitText("main", "RTT rose");
            assertThat(bob.text("main")).contains("n1 ⇄ n6 change").doesNotContain("n1 → n6");
        } finally {
            post("apply-config", Map.of("document", rule.formatted(0)));
            bob.open("#/");
        }
    }

    @Test
    void aPendingAlertOpensFromHome() {
        show(ann, "#/");
        ann.awaitText("#advice", "StillWaiting");
        ann.script(
                "[...document.querySelectorAll('#advice a')].find((link) => link.text.includes('StillWaiting')).click()");
        Await.until(
                "its page", 60, () -> ann.has("#incident") || ann.text("main").contains("Failed to draw"));
        assertThat(ann.text("#incident")).contains("pending", "StillWaiting");
    }

    @Test
    void aPhoneShowsWhenAnIncidentBeganAndWhoSilencedWhat() throws IOException {
        incident("Open");
        post(
                "add-silence",
                Map.of("matchers", Map.of("node", "db1"), "forSeconds", 3600, "by", "Ann", "comment", "new disks"));
        show(bob, "#/incidents");
        bob.awaitText("tbody", "OpenCause");
        assertThat(bob.text("tbody")).containsPattern("Since .*\\d+:\\d+");
        assertOnPhone("incidents", "tbody time");
        show(bob, "#/alerts");
        bob.awaitText("#silences", "by Ann: new disks");
        assertOnPhone("silences", "#silences button");
    }
}
