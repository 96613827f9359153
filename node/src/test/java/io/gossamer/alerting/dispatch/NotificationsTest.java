package io.gossamer.alerting.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotificationsTest {
    private static AlertNotification sent(String rule, String summary) {
        AlertRecord.Builder alert = AlertRecord.newBuilder().setRule(rule).setSummary(summary);
        alert.getDetailsBuilder().setNamesAffected(rule.equals("link_loss"));
        alert.getCauseBuilder()
                .addAllAffectedServices(List.of("catalog", "orders"))
                .setLoss("57% of POST /checkout requests fail");
        return Notifications.of(alert.build(), NotificationRecord.getDefaultInstance(), "shop", "n1");
    }

    @Test
    void anAlertThatLeadsAnIncidentSaysWhoSuffers() {
        assertThat(sent("program_down", "PostgreSQL on db-1 exited at 14:02").getSummary())
                .isEqualTo(
                        "PostgreSQL on db-1 exited at 14:02; affects catalog, orders; 57% of POST /checkout requests fail");
        assertThat(sent("link_loss", "n1 → n2 loses 5%; affects orders").getSummary())
                .isEqualTo("n1 → n2 loses 5%; affects orders; 57% of POST /checkout requests fail");
    }

    @Test
    void aHostsAlertSaysWhichProgramHasStopped() {
        AlertRecord.Builder kill =
                AlertRecord.newBuilder().setRule("host_oom_kill").setSummary("The kernel killed a process");
        kill.getCauseBuilder()
                .setMechanism("stopped")
                .setDescription("nginx on h1 has stopped")
                .setLoss("all calls fail");

        assertThat(Notifications.of(kill.build(), NotificationRecord.getDefaultInstance(), "shop", "n1")
                        .getSummary())
                .isEqualTo("The kernel killed a process; nginx on h1 has stopped; all calls fail");
    }

    @Test
    void anIncidentCarriesItsExplanationAndIsNotRepeated() {
        AlertNotification incident = sent("root_cause", "db fails.");
        assertThat(incident.getSummary()).isEqualTo("db fails.");
        assertThat(incident.getCause().getAffectedServicesList()).containsExactly("catalog", "orders");
    }

    @Test
    void anUpdateBeginsWithTheFailuresThatItsReceiverHasNotBeenSent() {
        AlertRecord.Builder alert =
                AlertRecord.newBuilder().setRule("root_cause").setSummary("Redis has stopped.");
        alert.addLateFailuresBuilder().setText("wiki is failing").setAddedStateNanos(5);
        alert.addLateFailuresBuilder().setText("99% of requests to blog fail").setAddedStateNanos(20);
        alert.addNotificationsBuilder()
                .setSequence(2)
                .setState(NotificationState.NOTIFICATION_SENT)
                .getQueuedAtBuilder()
                .setStateNanos(10);
        AlertNotification update = Notifications.of(
                alert.build(),
                NotificationRecord.newBuilder()
                        .setSequence(3)
                        .setTransition("firing")
                        .build(),
                "",
                "");
        assertThat(update.getSummary()).isEqualTo("Now 99% of requests to blog fail. Redis has stopped.");
        assertThat(update.getLateFailuresList()).containsExactly("99% of requests to blog fail");
    }

    @ParameterizedTest
    @CsvSource({
        "critical, NOTIFICATION_SENT,   20, true",
        "critical, NOTIFICATION_SENT,    5, false",
        "warning,  NOTIFICATION_SENT,   20, false",
        "critical, NOTIFICATION_FAILED, 20, false"
    })
    void onlyNewsAfterADeliveredPageOfItsSeverityIsAnUpdate(
            String severity, NotificationState state, long grownNanos, boolean update) {
        AlertRecord.Builder alert = AlertRecord.newBuilder().setSeverity("critical");
        alert.getGrownAtBuilder().setStateNanos(grownNanos);
        alert.addNotificationsBuilder()
                .setSequence(1)
                .setSeverity(severity)
                .setState(state)
                .getQueuedAtBuilder()
                .setStateNanos(10);
        NotificationRecord second = NotificationRecord.newBuilder()
                .setSequence(2)
                .setSeverity("critical")
                .setTransition("firing")
                .build();

        assertThat(Notifications.of(alert.build(), second, "", "").getUpdate()).isEqualTo(update);
    }

    @Test
    void aResolutionSaysWhenTheRecoveryBeganOnlyIfOneWasConfirmed() {
        AlertRecord.Builder alert = AlertRecord.newBuilder();
        alert.getClearSinceBuilder().setStateNanos(1).setWallUnixMillis(1_000);
        alert.getResolvedAtBuilder().setStateNanos(61).setWallUnixMillis(61_000);
        NotificationRecord end =
                NotificationRecord.newBuilder().setTransition("resolved").build();

        assertThat(Notifications.of(alert.build(), end, "", "").getRecoveredAt())
                .isEqualTo("1970-01-01T00:00:01Z");
        assertThat(Notifications.of(alert.setClearSince(alert.getResolvedAt()).build(), end, "", "")
                        .hasRecoveredAt())
                .isFalse();
    }

    @Test
    void anUpdateDoesNotSayNowOfWhatBeganWithTheOutage() {
        AlertRecord.Builder alert =
                AlertRecord.newBuilder().setRule("root_cause").setSummary("Redis has stopped.");
        alert.addLateFailuresBuilder()
                .setText("wiki is failing")
                .setAddedStateNanos(5)
                .setEarlier(true);
        NotificationRecord second = NotificationRecord.newBuilder()
                .setSequence(2)
                .setTransition("firing")
                .build();

        assertThat(Notifications.of(alert.build(), second, "", "").getSummary())
                .isEqualTo("Also, wiki is failing. Redis has stopped.");
    }

    @Test
    void aFirstMessageBeginsWithItsCause() {
        AlertRecord.Builder alert =
                AlertRecord.newBuilder().setRule("root_cause").setSummary("Redis has stopped.");
        alert.addLateFailuresBuilder().setText("wiki is failing").setAddedStateNanos(5);
        NotificationRecord first = NotificationRecord.newBuilder()
                .setSequence(1)
                .setTransition("firing")
                .build();

        AlertNotification page = Notifications.of(alert.build(), first, "", "");

        assertThat(page.getSummary()).isEqualTo("Redis has stopped; wiki is failing");
    }

    @Test
    void aQuotedAddressDoesNotLeaveTheMeshButALabelDoes() {
        String quoted = "shop reports \"Duplicate entry 'ann@example.org' for key 'email'\"";
        AlertRecord.Builder alert = AlertRecord.newBuilder().setSummary(quoted).putLabels("owner", "ops@example.org");
        alert.addEvidenceBuilder().setStatement(quoted);
        alert.getCauseBuilder().setDescription(quoted).setHeadline(quoted);
        assertThat(Notifications.of(alert.build(), NotificationRecord.getDefaultInstance(), "c", "n1")
                        .toString())
                .contains("Duplicate entry", "ops@example.org")
                .doesNotContain("ann@");
    }

    @Test
    void numbersAndAddressesAreMaskedInAProgramsWordsAndNotInOurs() {
        AlertRecord.Builder alert = AlertRecord.newBuilder()
                .setSummary(
                        "up{instance=\"203.0.113.9:80\"} on 203.0.113.9; last line: \"card 4111111111111111 declined\"");
        alert.addEvidenceBuilder().setStatement("request from 198.51.100.7");

        AlertNotification page = Notifications.of(alert.build(), NotificationRecord.getDefaultInstance(), "c", "n1");

        assertThat(page.getSummary())
                .isEqualTo("up{instance=\"203.0.113.9:80\"} on 203.0.113.9; last line: \"card REDACTED declined\"");
        assertThat(page.getEvidenceList()).containsExactly("request from REDACTED");
    }

    @Test
    void ofARuleWithAnnotationsOnlyTheAuthorsWordsAreExempt() {
        AlertRecord.Builder alert = AlertRecord.newBuilder().setSummary("Ask ops@example.org.");
        alert.getDetailsBuilder()
                .putAnnotations("summary", "Ask ops@example.org.")
                .putAnnotations("owner", "dba@example.org");
        alert.addEvidenceBuilder().setStatement("owner: dba@example.org");
        alert.addEvidenceBuilder().setStatement("shop logs \"no card 4111111111111111 for ann@example.org\"");

        AlertNotification page = Notifications.of(alert.build(), NotificationRecord.getDefaultInstance(), "c", "n1");

        assertThat(page.getSummary()).isEqualTo("Ask ops@example.org.");
        assertThat(page.getEvidenceList())
                .containsExactly("owner: dba@example.org", "shop logs \"no card REDACTED for REDACTED\"");
    }
}
