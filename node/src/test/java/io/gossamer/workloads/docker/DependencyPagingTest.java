package io.gossamer.workloads.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.rule.AlertRules;
import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.alerting.state.Evaluator;
import io.gossamer.alerting.state.PaperMesh;
import io.gossamer.alerting.state.Receiver;
import io.gossamer.config.ConfigLoader;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.control.StateTime;
import io.gossamer.inventory.HostRule;
import io.gossamer.model.Tally;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Command;
import io.gossamer.proto.NotificationOutcome;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import io.gossamer.proto.SilenceRecord;
import io.gossamer.proto.StateStamp;
import io.gossamer.proto.WorkloadReport;
import io.gossamer.time.ManualClock;
import io.gossamer.workloads.model.WorkloadId;
import io.gossamer.workloads.rules.WorkloadDetector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a receiver is sent when a Compose service and one that depends on it fail their health checks. */
class DependencyPagingTest {
    private static final HostRule RULE = HostRule.WORKLOAD_UNAVAILABLE;

    private final PaperMesh mesh = new PaperMesh("h1");
    private final ControlState state = new ControlState(ControlLimits.SHIPPED, new Tally("control"));
    private final StateTime time = new StateTime();
    private final DockerReports reports = new DockerReports(new ManualClock());
    private final List<String> pages = new ArrayList<>();
    private final List<String> updates = new ArrayList<>();
    private Evaluator evaluator;
    private long index;

    @BeforeEach
    void start() throws Exception {
        DetectorRegistry registry = new DetectorRegistry();
        registry.replace(
                "workloads",
                List.of(new WorkloadDetector(
                        RULE,
                        RULE.definition(ConfigLoader.load(Optional.empty(), Map.of(), Map.of())),
                        List.of(reports))));
        registry.relateWith(reports);
        evaluator = new Evaluator(
                AlertRules.shipped(Duration.ZERO).with(registry),
                List.of(new Receiver("ops", true)),
                Duration.ZERO,
                time);
    }

    private static WorkloadReport.Trouble.Builder down(String service) {
        return WorkloadReport.Trouble.newBuilder()
                .setNamespace("shop")
                .setKind("Compose")
                .setName(service)
                .setService(service)
                .addRules(RULE.label())
                .setDue(RULE.label())
                .setSummary(service + " is unhealthy");
    }

    private static WorkloadReport.Trouble.Builder webWithDb() {
        return down("web").addNeeds(new WorkloadId("shop", "Compose", "db", "h1").key());
    }

    private void run(int seconds, WorkloadReport.Trouble.Builder... troubles) {
        WorkloadReport.Builder report =
                WorkloadReport.newBuilder().setHost("h1").setCurrent(true);
        List.of(troubles).forEach(report::addTroubles);
        reports.add(report.build());
        for (int i = 0; i < seconds; i++) {
            mesh.advance(1_000_000_000L);
            evaluator
                    .onTick(mesh.picture(mesh.id("h1"), mesh.id("h1"), state.view()), true)
                    .forEach(this::apply);
            for (AlertRecord alert : List.copyOf(state.view().open().values())) {
                alert.getNotificationsList().stream()
                        .filter(record -> record.getState() == NotificationState.NOTIFICATION_QUEUED)
                        .forEach(record -> deliver(alert, record));
            }
        }
    }

    private void deliver(AlertRecord alert, NotificationRecord record) {
        if (record.getSequence() == 1) {
            pages.add(alert.getSummary());
        } else {
            alert.getLateFailuresList().forEach(late -> updates.add(late.getText()));
        }
        apply(Commands.notified(
                stamp(),
                List.of(NotificationOutcome.newBuilder()
                        .setAlertId(alert.getId())
                        .setReceiver(record.getReceiver())
                        .setTransition(record.getTransition())
                        .setSequence(record.getSequence())
                        .setState(NotificationState.NOTIFICATION_SENT)
                        .build())));
    }

    private StateStamp stamp() {
        return time.stamp(mesh.nowNanos, mesh.wallMillis);
    }

    private void apply(Command command) {
        state.apply(++index, command.toByteArray());
    }

    @Test
    void theVictimWaitsForADependencyThatIsNotDueYet() {
        run(25, webWithDb(), down("db").clearDue());
        run(600, webWithDb(), down("db"));

        assertThat(pages).containsExactly("db is unhealthy");
    }

    @Test
    void aDependencyThatFailsItsCheckAfterThePageIsAnUpdate() {
        run(60, down("web"));
        run(600, webWithDb(), down("db"));

        assertThat(pages).containsExactly("web is unhealthy");
        assertThat(updates).containsExactly("db is unhealthy");
    }

    @Test
    void aSilencedDependencyDoesNotSilenceItsVictim() {
        run(1);
        apply(Commands.addSilence(
                stamp(),
                SilenceRecord.newBuilder()
                        .setId("s")
                        .putMatchers("workload", "db")
                        .setForNanos(Duration.ofHours(1).toNanos())
                        .build()));
        run(5, webWithDb(), down("db"));

        assertThat(pages).containsExactly("web is unhealthy");
    }

    @Test
    void aVictimThatDoesNotRecoverWithItsDependencyPagesItself() {
        run(60, webWithDb(), down("db"));
        run(120, down("web"));
        assertThat(pages).containsExactly("db is unhealthy");

        run(40, down("web"));
        assertThat(pages).containsExactly("db is unhealthy", "web is unhealthy");
    }
}
