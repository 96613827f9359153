package io.gossamer.alerting;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.route.Routing;
import io.gossamer.alerting.rule.AlertRules;
import io.gossamer.alerting.state.FallbackBook;
import io.gossamer.alerting.state.Receiver;
import io.gossamer.control.StateTime;
import io.gossamer.core.identity.DataDirectory;
import io.gossamer.core.identity.LocalAlertsFile;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalAlertKeeperTest {
    @TempDir
    Path root;

    private DataDirectory directory;

    @BeforeEach
    void open() throws Exception {
        directory = DataDirectory.open(root.resolve("data"));
    }

    @AfterEach
    void close() throws Exception {
        directory.close();
    }

    private static FallbackBook book() {
        return new FallbackBook(
                AlertRules.shipped(Duration.ofMinutes(5)),
                List.of(new Receiver("ops", true)),
                Routing.NONE,
                new StateTime());
    }

    private LocalAlertKeeper keeper() {
        return new LocalAlertKeeper(new LocalAlertsFile(directory), Runnable::run);
    }

    private static AlertRecord alert(String rule, NotificationRecord... notifications) {
        return AlertRecord.newBuilder()
                .setId(rule + "-1")
                .setRule(rule)
                .setKey("mesh")
                .setPhase(AlertPhase.PHASE_FIRING)
                .addAllNotifications(List.of(notifications))
                .build();
    }

    @Test
    void whatSomebodyWasToldOfIsThereAfterARestart() {
        NotificationRecord told = NotificationRecord.newBuilder()
                .setReceiver("ops")
                .setTransition("firing")
                .setState(NotificationState.NOTIFICATION_SENT)
                .build();
        FallbackBook before = book();
        before.resume(List.of(alert("no_quorum", told), alert("alone")), 5);
        keeper().keep(before);

        FallbackBook after = book();
        keeper().resume(after, 7);

        assertThat(after.alerts()).singleElement().satisfies(alert -> {
            assertThat(alert.getId()).isEqualTo("no_quorum-1");
            assertThat(alert.getPendingAt().getStateNanos())
                    .as("the clock of the earlier process means nothing here")
                    .isEqualTo(7);
        });
    }

    @Test
    void aDamagedFileIsAsGoodAsNone() throws Exception {
        Files.write(directory.path().resolve("local-alerts"), new byte[] {1, 2, 3});
        FallbackBook after = book();
        keeper().resume(after, 7);
        assertThat(after.alerts()).isEmpty();
    }
}
