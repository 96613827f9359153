package io.gossamer.alerting;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.aggregate.TargetEvidence;
import io.gossamer.control.Commands;
import io.gossamer.control.service.Decisions;
import io.gossamer.detect.Verdict;
import io.gossamer.notify.Message;
import io.gossamer.notify.template.MessageModel;
import io.gossamer.notify.template.MessageTemplate;
import io.gossamer.proto.CloseAlertRequest;
import io.gossamer.proto.TargetRecord;
import io.gossamer.proto.TargetSummaryRecord;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Alerts whose trouble is no longer seen, although no recovery was measured. */
class LapseTest {
    private static NotificationWorld unmeasured(String severity) throws Exception {
        NotificationWorld world = new NotificationWorld("route", "{receiver: a, repeat_interval: 15m}");
        world.severity = severity;
        world.verdict = Verdict.lapsed("no longer measured");
        world.failOver();
        world.fire("x");
        world.runUntil(10);
        world.faults.clear();
        return world;
    }

    private static Message last(NotificationWorld world) {
        List<Message> messages = world.messages.get("a");
        return messages.get(messages.size() - 1);
    }

    private static String close(NotificationWorld world) {
        Decisions decisions = new Decisions(
                command -> {
                    world.commit(command);
                    return CompletableFuture.completedFuture(world.state.view().index());
                },
                world.state);
        CloseAlertRequest request = CloseAlertRequest.newBuilder()
                .setAlertId(world.state.view().open().firstKey())
                .setBy("ops")
                .build();
        return new AlertCommands(decisions)
                .close(world.state.view(), request)
                .join()
                .getText();
    }

    @Test
    void aWarningLapsesAndSaysThatItHasNotRecovered() throws Exception {
        NotificationWorld world = unmeasured("warning");
        world.runUntil(60);

        assertThat(world.transcript).containsExactly("5 a [FIRING] fault: x", "35 a [NOT RECOVERED] fault: x");
        assertThat(last(world).changed().get(0).getStatus()).isEqualTo("resolved");
        assertThat(new MessageTemplate(MessageTemplate.DEFAULT_MESSAGE, text -> text)
                        .render(new MessageModel(last(world), ""), 4_000))
                .startsWith("[NOT RECOVERED] ")
                .contains("Closed after", "no longer measured")
                .doesNotContain("RESOLVED");
    }

    @Test
    void aCriticalAlertStaysOpenUntilItsRecoveryIsMeasured() throws Exception {
        NotificationWorld world = unmeasured("critical");
        world.runUntil(1_000);
        assertThat(world.transcript).containsExactly("5 a [FIRING] fault: x", "905 a [FIRING] fault: x");
        assertThat(last(world).changed().get(0).getSummary())
                .isEqualTo("is broken; last seen at 2030-01-07T08:00:10Z, and no recovery has been measured since");

        world.verdict = Verdict.cleared("fixed");
        world.runUntil(1_060);
        assertThat(world.transcript).last().asString().endsWith("[RESOLVED] fault: x");
    }

    @Test
    void aPersonEndsACriticalAlert() throws Exception {
        NotificationWorld world = unmeasured("critical");
        world.runUntil(100);
        assertThat(close(world)).isEqualTo("closed");
        world.runUntil(160);

        assertThat(world.transcript).containsExactly("5 a [FIRING] fault: x", "125 a [NOT RECOVERED] fault: x");
        assertThat(last(world).changed().get(0).getResolveReason()).isEqualTo("closed by ops");
    }

    @Test
    void closingDoesNotEndTroubleThatIsStillMeasured() throws Exception {
        NotificationWorld world = unmeasured("critical");
        world.fire("x");
        assertThat(close(world)).contains("still measured");
        world.runUntil(160);

        assertThat(world.transcript).containsExactly("5 a [FIRING] fault: x");
    }

    @Test
    void aCriticalThresholdStaysOpenWhenItsTargetIsNoLongerMeasured() throws Exception {
        NotificationWorld world = new NotificationWorld(
                "route",
                "{receiver: a}",
                "thresholds",
                "[{name: slow, target: api, rtt_above: 500ms, for: 0s, severity: critical}]");
        TargetRecord target = TargetRecord.newBuilder()
                .setName("api")
                .setUrl("tcp://localhost:80")
                .setFrom("all")
                .setEveryNanos(10_000_000_000L)
                .setTimeoutNanos(1_000_000_000L)
                .build();
        world.commit(stamp -> Commands.addTarget(stamp, target));
        TargetSummaryRecord slow = TargetSummaryRecord.newBuilder()
                .setSent(1)
                .setTargetStateNanos(
                        world.state.view().targets().get("api").getAt().getStateNanos())
                .setRttNanosP50(700_000_000)
                .build();
        world.targets.put("api", List.of(new TargetEvidence(world.mesh.id("n1"), slow, 0)));
        world.runUntil(10);
        world.targets.clear();
        world.runUntil(900);

        assertThat(world.transcript)
                .filteredOn(line -> line.endsWith("slow: api"))
                .containsExactly("5 a [FIRING] slow: api");
    }
}
