package io.gossamer.alerting.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.route.Routing;
import io.gossamer.alerting.rule.AlertRules;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.model.Tally;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Command;
import io.gossamer.proto.NotificationState;
import io.gossamer.proto.StateMoment;
import io.gossamer.proto.StateStamp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AlertBookTest {
    private static final long SECOND = 1_000_000_000L;

    private final ControlState state = new ControlState(ControlLimits.SHIPPED, new Tally("control"));
    private final AlertBook book = new AlertBook(
            AlertRules.shipped(Duration.ofMinutes(5)),
            new Outbox(
                    List.of(new Receiver("log", true), new Receiver("pager", true), new Receiver("chat", true)),
                    Duration.ofHours(4),
                    Routing.NONE));
    private long index;

    private static Detection detection(String rule, String key) {
        return new Detection(new Finding(rule, key, key, "bad", Map.of(), List.of()), true);
    }

    private void run(List<Detection> detections, int fromSecond, int seconds) {
        for (int second = fromSecond; second < fromSecond + seconds; second++) {
            StateMoment now =
                    StateMoment.newBuilder().setStateNanos(second * SECOND).build();
            List<io.gossamer.proto.AlertChange> changes = book.step(
                    state.view(), detections, (rule, key) -> Verdict.blind(), (rule, key) -> Optional.empty(), now);
            StateStamp stamp = StateStamp.getDefaultInstance();
            for (Command command : Commands.alertsInParts(stamp, changes)) {
                state.apply(++index, command.toByteArray());
            }
        }
    }

    /** One of two ways between two floors is slow: half of two thousand links, each an alert of its own. */
    @Test
    void aThousandBadLinksLeaveRoomForANodeThatDies() {
        List<Detection> detections = new ArrayList<>();
        for (int i = 0; i < 1_500; i++) {
            detections.add(detection(Rules.LINK_RTT, "pair " + i));
        }
        run(detections, 1, 60);
        assertThat(state.view().open()).hasSize(AlertBook.OPEN_WITH_LINKS_MAX);

        detections.add(detection(Rules.NODE_UNREACHABLE, "n7"));
        run(detections, 61, 10);
        AlertRecord node = state.view().open().values().stream()
                .filter(alert -> alert.getRule().equals(Rules.NODE_UNREACHABLE))
                .findFirst()
                .orElseThrow();
        assertThat(node.getPhase()).isEqualTo(AlertPhase.PHASE_FIRING);
        assertThat(node.getNotificationsList())
                .hasSize(3)
                .allMatch(notification -> notification.getState() == NotificationState.NOTIFICATION_QUEUED);
        assertThat(state.view().open().values())
                .flatExtracting(AlertRecord::getNotificationsList)
                .as("none was given up")
                .allMatch(notification -> notification.getState() == NotificationState.NOTIFICATION_QUEUED)
                .hasSizeLessThan(AlertBook.QUEUED_WITH_LINKS_MAX + 10);
    }
}
