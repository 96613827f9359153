package io.gossamer.history.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.time.TimeRange;
import io.gossamer.history.series.EndSelector;
import io.gossamer.notify.Mailer;
import io.gossamer.notify.Notifier;
import io.gossamer.proto.NetworkReport;
import io.gossamer.proto.ReportRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReportMailerTest implements ReportMailer.Environment {
    private static final long MINUTE = 60_000;
    private static final long NOW = Instant.parse("2028-03-01T08:00:00Z").toEpochMilli();
    private static final ReportsConfig CONFIG = new ReportsConfig(
            0.999,
            0.95,
            List.of(),
            List.of(new ReportsConfig.Schedule(
                    "ops", ReportPeriod.MONTH, "mail", "html", EndSelector.ALL, EndSelector.ALL)),
            List.of());

    private final Set<String> recorded = new HashSet<>();
    private final List<String> attempts = new ArrayList<>();
    private Optional<Duration> turn = Optional.of(Duration.ZERO);
    private Notifier.Delivery outcome = new Notifier.Delivery.Delivered();

    private ReportMailer mailer() {
        return new ReportMailer(this, (receiver, mail) -> {
            attempts.add(mail.subject());
            return CompletableFuture.completedFuture(outcome);
        });
    }

    @Test
    void oneRejectedAddressDoesNotRepeatTheReportToTheOthers() {
        ReportMailer mailer = mailer();
        outcome =
                new Notifier.Delivery.Refused(Mailer.PARTLY_SENT + "[left@example.org]: the mail server answered 550");
        mailer.run(CONFIG, NOW);
        mailer.run(CONFIG, NOW + 120 * MINUTE);

        assertThat(attempts).hasSize(1);
        assertThat(recorded).hasSize(1);
    }

    @Test
    void sendsOncePerPeriodAcrossRestarts() {
        mailer().run(CONFIG, NOW);
        ReportMailer restarted = mailer();
        restarted.run(CONFIG, NOW + MINUTE);
        restarted.run(CONFIG, NOW + 31 * TimeRange.DAY_MILLIS);
        assertThat(attempts).containsExactly("ops, month of 2028-02-01", "ops, month of 2028-03-01");
    }

    @Test
    void failureIsShownAndRetriedLater() {
        ReportMailer mailer = mailer();
        outcome = new Notifier.Delivery.Refused("mailbox full");
        mailer.run(CONFIG, NOW);
        mailer.run(CONFIG, NOW + MINUTE - 1);
        assertThat(attempts).hasSize(1);
        assertThat(mailer.problems(CONFIG)).singleElement().asString().contains("mailbox full");
        outcome = new Notifier.Delivery.Delivered();
        mailer.run(CONFIG, NOW + MINUTE);
        assertThat(recorded).hasSize(1);
        assertThat(mailer.problems(CONFIG)).isEmpty();
    }

    @Test
    void followerWaitsItsFullTurnAfterALeaderAppears() {
        ReportMailer mailer = mailer();
        turn = Optional.empty();
        mailer.run(CONFIG, NOW - 100 * MINUTE);
        mailer.run(CONFIG, NOW);
        turn = Optional.of(Duration.ofMinutes(15));
        mailer.run(CONFIG, NOW + 14 * MINUTE);
        assertThat(attempts).isEmpty();
        mailer.run(CONFIG, NOW + 15 * MINUTE);
        assertThat(attempts).hasSize(1);
    }

    @Test
    void periodsFollowTheCalendar() {
        assertThat(ReportPeriod.MONTH.lastBefore(NOW).lengthMillis()).isEqualTo(29 * TimeRange.DAY_MILLIS);
        assertThat(ReportPeriod.WEEK.lastBefore(NOW).since()).isEqualTo("2028-02-21T00:00:00Z");
        assertThat(ReportPeriod.DAY.lastBefore(NOW).since()).isEqualTo("2028-02-29T00:00:00Z");
    }

    @Override
    public Optional<Duration> turn() {
        return turn;
    }

    @Override
    public boolean wasSent(String key, long sinceMillis) {
        return recorded.contains(key);
    }

    @Override
    public void recordSent(String key, String text) {
        recorded.add(key);
    }

    @Override
    public NetworkReport report(ReportRequest request) {
        return NetworkReport.getDefaultInstance();
    }
}
