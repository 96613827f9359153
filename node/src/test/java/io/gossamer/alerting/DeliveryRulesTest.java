package io.gossamer.alerting;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.config.InhibitRuleCheck;
import io.gossamer.alerting.config.NotificationConfig;
import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import io.gossamer.model.MemberState;
import io.gossamer.model.StorageHealth;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.proto.AlertNotification;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeliveryRulesTest {

    private static NotificationWorld with(Phones phones) throws Exception {
        NotificationWorld world = new NotificationWorld("receivers", "[{name: a, type: plugin}]");
        world.notifiers.put("a", phones);
        world.failOver();
        return world;
    }

    @Test
    void aRejectedNumberIsReportedAndNeitherRetriedNorWaitedFor() throws Exception {
        Phones phones = new Phones("a", "bad", "good");
        phones.faults.put("bad", () -> completedFuture(new Delivery.Refused("no such number")));
        NotificationWorld world = with(phones);

        world.fire("x");
        world.runUntil(10);
        world.fire("y");
        world.runUntil(100);

        assertThat(phones.attempts)
                .containsExactly(
                        "bad [FIRING] fault: x",
                        "good [FIRING] fault: x",
                        "bad [FIRING] fault: y",
                        "good [FIRING] fault: y");
        assertThat(world.errors()).containsEntry("a", "not sent to bad: no such number");
    }

    @Test
    void aGreylistedRecipientIsRetriedAloneAlsoByTheNextLeader() throws Exception {
        Phones phones = new Phones("a", "grey", "good");
        phones.faults.put("grey", () -> completedFuture(Delivery.failed("451 try again later")));
        NotificationWorld world = with(phones);

        world.fire("x");
        world.runUntil(60);
        world.failOver();
        phones.faults.clear();
        world.runUntil(70);

        assertThat(phones.firing("grey")).containsExactly("x");
        assertThat(phones.attempts)
                .filteredOn(attempt -> attempt.startsWith("good"))
                .hasSize(1);
        assertThat(world.errors()).containsEntry("a", "");
    }

    @Test
    void anAlertThatEndsWithinTheIntervalIsSentOnceAsResolvedOrNotAtAll() throws Exception {
        NotificationWorld world = new NotificationWorld(
                "receivers", "[{name: a, type: plugin}, {name: b, type: plugin, send_resolved: false}]");
        world.fire("lasting");
        world.runUntil(7);
        world.fire("brief");
        world.runUntil(9);
        world.faults.remove("brief");
        world.runUntil(120);

        assertThat(world.transcript)
                .containsExactly(
                        "5 a [FIRING] fault: lasting", "5 b [FIRING] fault: lasting", "35 a [RESOLVED] fault: brief");
    }

    @Test
    void aRenamedReceiverResolvesTheIncidentThatItOpened() throws Exception {
        String pager = "[{name: %s, type: pagerduty, routing_key: k, title: '%s'}]";
        NotificationWorld world = new NotificationWorld("receivers", pager.formatted("old", "one"));
        world.fire("x");
        world.runUntil(10);
        world.reload("receivers", pager.formatted("new", "two"));
        world.runUntil(60);
        world.faults.clear();
        world.runUntil(120);

        assertThat(world.transcript).containsExactly("5 old [FIRING] fault: x", "65 new [RESOLVED] fault: x");
        assertThat(world.messages.get("new").get(0).groups().get(0).key())
                .isEqualTo(world.messages.get("old").get(0).groups().get(0).key());
    }

    @Test
    void anInhibitRuleHoldsItsTargetsWhileTheSourceFires() throws Exception {
        NotificationWorld world = new NotificationWorld(
                "route",
                "{receiver: a, group_by: [node]}",
                "inhibit_rules",
                "[{source_match: {role: switch}, target_matchers: [severity=critical], equal: [rack]}]");
        world.faults.put("switch", Map.of("node", "switch", "role", "switch", "rack", "1"));
        world.faults.put("near", Map.of("node", "near", "rack", "1"));
        world.faults.put("far", Map.of("node", "far", "rack", "2"));
        world.runUntil(20);
        assertThat(world.transcript).containsExactlyInAnyOrder("5 a [FIRING] fault: switch", "5 a [FIRING] fault: far");

        world.faults.remove("switch");
        world.runUntil(30);
        assertThat(world.transcript).endsWith("21 a [FIRING] fault: near");
    }

    @ParameterizedTest
    @CsvSource({"db1,b", "db*,c", "xdb1,a", "lab,''"})
    void theOlderMatcherFormsRouteAndAReceiverCanDiscard(String node, String receiver) throws Exception {
        NotificationWorld world = new NotificationWorld(
                "receivers",
                        "[{name: a, type: plugin}, {name: b, type: plugin}, {name: c, type: plugin}, {name: 'null'}]",
                "route",
                        "{receiver: a, routes: [{match: {node: db*}, receiver: c}, {match_re: {node: 'db[0-9]'}, receiver: b}, {match: {node: lab}, receiver: 'null'}]}");
        world.fire(node);
        world.runUntil(10);

        assertThat(world.transcript.stream().map(line -> line.split(" ", 3)[1]).collect(Collectors.joining()))
                .isEqualTo(receiver);
    }

    @ParameterizedTest
    @CsvSource({
        "2030-01-04T03:00:00Z,false",
        "2030-01-04T22:00:00Z,true",
        "2030-01-05T06:59:00Z,true",
        "2030-01-05T07:00:00Z,false",
        "2030-01-05T23:00:00Z,false"
    })
    void fridayNightLastsIntoSaturday(Instant time, boolean muted) throws Exception {
        GossamerConfig config = load(
                "route", "{receiver: log, mute_time_intervals: [night]}",
                "time_intervals",
                        "[{name: night, time_intervals: [{weekdays: [friday], times: [{start_time: '22:00', end_time: '07:00'}]}]}]");

        assertThat(config.section(NotificationConfig.SECTION).routes().get(0).isMuted(time.toEpochMilli()))
                .isEqualTo(muted);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "matchers: [severity=critcal]; no alert has the severity 'critcal' (did you mean 'critical'?)",
                "matchers: [severity!=page]; no alert has the severity 'page'",
                "match_re: {severity: warning|critcal}; no alert has the severity 'critcal'",
                "match: {alertname: link_los}; there is no rule 'link_los' (did you mean 'link_loss'?)",
                "matchers: [sevrity=critical]; the label 'sevrity' (did you mean 'severity'?)",
                "group_by: [alertnam]; the label 'alertnam'",
                "matchers: [severity=Critical, role=db, rule=link_*, team=web];"
            })
    void aMistypedMatcherIsAWarning(String fields, String warning) throws Exception {
        List<String> warnings =
                load("route", "{receiver: log, routes: [{" + fields + "}]}").warnings();

        if (warning == null) {
            assertThat(warnings).isEmpty();
        } else {
            assertThat(warnings).singleElement().asString().contains(warning);
        }
    }

    private static GossamerConfig load(String... settings) throws Exception {
        Map<String, String> flags = new HashMap<>();
        for (int i = 0; i < settings.length; i += 2) {
            flags.put("alerting." + settings[i], settings[i + 1]);
        }
        return ConfigLoader.load(Optional.empty(), Map.of(), flags);
    }

    private static String cycle(int length) {
        return IntStream.range(0, length)
                .mapToObj(i -> "{source_match: {node: h%d}, target_match: {node: h%d}}".formatted(i, (i + 1) % length))
                .toList()
                .toString();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void oneAlertOfAnInhibitionCyclePages(int length) throws Exception {
        NotificationWorld world =
                new NotificationWorld("route", "{receiver: a, group_by: [node]}", "inhibit_rules", cycle(length));
        IntStream.range(0, length).forEach(i -> world.fire("h" + i));
        world.runUntil(60);
        assertThat(world.transcript).singleElement().asString().startsWith("5 a [FIRING]");
    }

    @Test
    void aCycleAndAnUnknownEqualLabelAreWarnings() throws Exception {
        assertThat(InhibitRuleCheck.warnings(load("inhibit_rules", cycle(3)), Set.of()))
                .singleElement()
                .asString()
                .contains("rules 1, 2, 3 form a cycle");
        GossamerConfig chain = load(
                "inhibit_rules",
                "[{source_matchers: [severity=critical], target_matchers: [severity=warning], equal: [node, instance]},"
                        + " {source_matchers: [severity=warning], target_matchers: [severity=info], equal: [rack]}]");
        assertThat(InhibitRuleCheck.warnings(chain, Set.of("rack")))
                .singleElement()
                .asString()
                .contains("no known alert has the label 'instance' in `equal` of rule 1");
    }

    @Test
    void aSourceWhoseMessageWasRefusedInhibitsNothing() throws Exception {
        NotificationWorld world = new NotificationWorld(
                "route", "{receiver: a, routes: [{match: {node: h1}, receiver: b}]}",
                "inhibit_rules", "[{source_match: {node: h0}, target_match: {node: h1}}]");
        world.answers.put("a", message -> completedFuture(new Delivery.Refused("no such channel")));
        world.fire("h0");
        world.fire("h1");
        world.runUntil(20);
        assertThat(world.transcript).anyMatch(line -> line.endsWith("b [FIRING] fault: h1"));
    }

    @Test
    void aSourceThatARateLimitHoldsInhibitsForTwoMinutesAtMost() throws Exception {
        NotificationWorld world = new NotificationWorld(
                "receivers", "[{name: a, type: plugin, rate_limit: {messages: 1, per: 1h}}, {name: b, type: plugin}]",
                "route", "{receiver: a, routes: [{match: {node: h1}, receiver: b}]}",
                "inhibit_rules", "[{source_match: {node: h0}, target_match: {node: h1}}]");
        world.fire("earlier");
        world.runUntil(10);
        world.fire("h0");
        world.fire("h1");
        world.runUntil(120);
        assertThat(world.transcript).hasSize(1);
        world.runUntil(145);
        assertThat(world.transcript).anyMatch(line -> line.endsWith("b [FIRING] fault: h1"));
    }

    @Test
    void oneRejectedAlertDoesNotLoseTheOthersOfItsMessage() throws Exception {
        NotificationWorld world = new NotificationWorld("receivers", "[{name: a, type: plugin}]");
        List<String> delivered = new ArrayList<>();
        world.answers.put("a", message -> {
            List<String> subjects = message.changed().stream()
                    .map(AlertNotification::getSubject)
                    .toList();
            if (subjects.contains("bad")) {
                return completedFuture(new Delivery.Refused("HTTP 400"));
            }
            delivered.addAll(subjects);
            return completedFuture(new Delivery.Delivered());
        });
        List.of("a", "b", "bad", "c", "d").forEach(world::fire);
        world.runUntil(60);
        assertThat(delivered).containsExactlyInAnyOrder("a", "b", "c", "d");
        assertThat(world.messages.get("a")).hasSizeLessThan(10);
    }

    @Test
    void aReceiverWhoseAddressIsCorrectedGetsWhatItRejected() throws Exception {
        NotificationWorld world = new NotificationWorld("receivers", "[{name: a, type: plugin, plugin: typo}]");
        world.answers.put("a", message -> completedFuture(new Delivery.Refused("HTTP 404")));
        world.fire("x");
        world.runUntil(30);
        world.answers.clear();
        world.reload("receivers", "[{name: a, type: plugin, plugin: right}]");
        world.runUntil(100);
        assertThat(world.transcript)
                .filteredOn(line -> line.endsWith("a [FIRING] fault: x"))
                .hasSize(2);
    }

    @Test
    void aMessageThatKeepsFailingDoesNotHoldBackLaterAlertsOfItsGroup() throws Exception {
        NotificationWorld world = new NotificationWorld("receivers", "[{name: a, type: plugin}]");
        List<String> delivered = new ArrayList<>();
        world.answers.put("a", message -> {
            List<String> subjects = message.changed().stream()
                    .map(AlertNotification::getSubject)
                    .toList();
            if (subjects.stream().anyMatch(subject -> subject.startsWith("bad"))) {
                return completedFuture(Delivery.failed("HTTP 403"));
            }
            delivered.addAll(subjects);
            return completedFuture(new Delivery.Delivered());
        });
        for (String node : List.of("bad1", "good1", "bad2", "good2")) {
            world.fire(node);
            world.runUntil(world.second() + 130);
        }
        assertThat(delivered).containsExactly("good1", "good2");

        world.answers.clear();
        world.runUntil(world.second() + 70);
        assertThat(world.transcript).last().asString().contains("bad1, bad2");
    }

    @Test
    void alertsOfARefusedMessageStayPartOfTheReceiversState() throws Exception {
        NotificationWorld world = new NotificationWorld("receivers", "[{name: a, type: plugin}]");
        world.answers.put("a", message -> completedFuture(new Delivery.Refused("one service is rejected")));
        world.fire("x");
        world.runUntil(10);
        world.answers.clear();
        world.fire("y");
        world.runUntil(60);
        assertThat(world.messages.get("a").get(1).active())
                .extracting(AlertNotification::getSubject)
                .containsExactlyInAnyOrder("x", "y");
    }

    @Test
    void aFullDiskIsSentAlthoughARefusedSenderHasOpenedTheAlert() throws Exception {
        NotificationWorld world = new NotificationWorld("route", "{receiver: a}");
        for (String reason : List.of("unauthenticated", "storage")) {
            world.mesh.storage(
                    "n1",
                    Optional.of(new StorageHealth(
                            330L << 20, 256L << 20, true, true, "requests are refused (" + reason + "): no")));
            world.runUntil(world.second() + 150);
        }
        assertThat(world.messages.get("a"))
                .extracting(message -> message.changed().get(0).getSummary().replaceAll(".*\\(|\\).*", ""))
                .containsExactly("unauthenticated", "storage");
    }

    @Test
    void aNodeThatIsAloneStillPagesForWhatItCanJudge() throws Exception {
        NotificationWorld world = new NotificationWorld("route", "{receiver: a, group_by: [rule]}");
        world.mesh.isolatedSince = Optional.of(world.mesh.nowNanos);
        world.mesh.state("n2", MemberState.UNREACHABLE, "n1");
        world.runUntil(30);
        world.fire("checkout");
        world.mesh.storage(
                "n1", Optional.of(new StorageHealth(330L << 20, 256L << 20, true, true, "the disk is full")));
        world.runUntil(90);
        assertThat(world.transcript)
                .extracting(line -> line.replaceFirst(".*] ", ""))
                .contains("alone: n1", "fault: checkout", "telemetry_dropped: n1");
        assertThat(world.state.view().open().values())
                .filteredOn(alert -> alert.getRule().equals("node_unreachable"))
                .singleElement()
                .matches(alert -> !alert.getInhibitedBy().isEmpty());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{repeat_interval: 1h}|2",
                "{receiver: p}|2",
                "{receiver: log, routes: [{matchers: [severity=critical], receiver: p}]}|2",
                "{receiver: a, escalate: [{after: 1s, receiver: p}]}|2",
                "{receiver: p, group_by: [rule]}|1",
                "{receiver: log, group_by: [rule], routes: [{receiver: p}]}|1"
            })
    void eachAlertHasItsOwnPagerDutyKeyUnlessARouteGroupsThem(String route, int keys) throws Exception {
        NotificationWorld world = new NotificationWorld(
                "receivers", "[{name: a, type: plugin}, {name: p, type: pagerduty, routing_key: k}]", "route", route);
        world.fire("x");
        world.runUntil(20);
        world.fire("y");
        world.runUntil(80);

        assertThat(world.messages.get("p")).hasSize(2);
        assertThat(world.messages.get("p").stream()
                        .map(message -> message.groups().get(0).key())
                        .distinct())
                .hasSize(keys);
    }

    @Test
    void zabbixIsSentNoRepeat() throws Exception {
        NotificationWorld world = new NotificationWorld(
                "receivers",
                "[{name: a, type: plugin}, {name: z, type: zabbix, server: localhost}]",
                "route",
                "{repeat_interval: 1m}");
        world.fire("x");
        world.runUntil(200);

        assertThat(world.messages.get("a")).hasSizeGreaterThan(2);
        assertThat(world.messages.get("z")).hasSize(1);
    }

    @Test
    void anAbsentServiceIsRepeatedLikeAnyPage() throws Exception {
        NotificationWorld world = new NotificationWorld("route", "{receiver: a, repeat_interval: 1m}");
        world.rule = "service_absent";
        world.failOver();
        world.fire("shop");
        world.runUntil(100);

        assertThat(world.transcript)
                .containsExactly("5 a [FIRING] service_absent: shop", "65 a [FIRING] service_absent: shop");
    }
}
