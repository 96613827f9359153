package io.gossamer.alerting.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.simulation.Inbox.Entry;
import io.gossamer.alerting.simulation.Scenario.Analysis;
import io.gossamer.alerting.simulation.Scenario.Fault;
import io.gossamer.alerting.simulation.Scenario.Kind;
import io.gossamer.alerting.simulation.Scenario.Period;
import io.gossamer.alerting.simulation.Scenario.Stack;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two things that overlap, with the manual's routes: critical alerts go to a pager, and all go to the chat. */
@Tag("slow")
class OverlappingOutagesTest {
    private static final Stack X = new Stack("x", 1, false);
    private static final Stack Y = new Stack("y", 1, false);

    private final Scenario scenario = new Scenario();

    private void fault(Kind kind, Stack stack, int start, int end, int failureLag, int severeAfter) {
        if (!scenario.stacks.contains(stack)) {
            scenario.stacks.add(stack);
        }
        scenario.faults.add(new Fault(kind, stack, start, end, 0, failureLag, severeAfter));
    }

    private void silence(String label, String value) {
        scenario.silences.add(new Scenario.Silence(label, value, new Period(0, Fault.NEVER)));
    }

    private SimulatedMesh run() {
        SimulatedMesh mesh = new SimulatedMesh(scenario).run();
        assertThat(Oracle.violations(scenario, mesh))
                .withFailMessage(() -> PagingSimulationTest.report(scenario))
                .isEmpty();
        return mesh;
    }

    private static Entry onlyPage(SimulatedMesh mesh, String receiver) {
        List<Entry> pages = mesh.inbox(receiver).pages();
        assertThat(pages).hasSize(1);
        return pages.get(0);
    }

    @Test
    void aLinksWarningBecomesCriticalWhenItsCallsFail() {
        fault(Kind.LOSSY_LINK, X, 20, 300, 80, 0);

        Entry page = onlyPage(run(), "pager");

        assertThat(page.alert().getRule()).isEqualTo("link_loss");
        assertThat(page.text()).contains("shop-x");
        assertThat(page.second()).isLessThan(100 + 30);
    }

    @ParameterizedTest
    @EnumSource(Analysis.class)
    void aSiteThatFailsAMinuteAfterASilencedOneHasItsOwnPage(Analysis analysis) {
        scenario.analysis = analysis;
        scenario.sharedProxy = true;
        silence("service", "shop-x");
        fault(Kind.SITE_BUG, X, 20, 400, 0, 0);
        fault(Kind.SITE_BUG, Y, 80, 400, 0, 0);

        Entry page = onlyPage(run(), "pager");

        assertThat(page.alert().getLabelsMap()).containsEntry("service", "shop-y");
        assertThat(page.alert().getCause().getIdentity()).isNotEqualTo("shop-x");
    }

    @Test
    void aSilencedServiceDoesNotSilenceTheSiteThatItTakesDown() {
        silence("service", "api-x");
        fault(Kind.SERVICE_BUG, X, 20, 200, 0, 0);

        assertThat(onlyPage(run(), "pager").alert().getSubject()).isEqualTo("shop-x");
    }

    @Test
    void aServerThatExitsOnAFullDiskPagesIfTheDiskIsRoutedToNobody() {
        scenario.diversions.add(new Scenario.Diversion("rule", "host_disk_full", "nobody"));
        fault(Kind.DISK_FULL, X, 20, 200, 10, 0);

        assertThat(onlyPage(run(), "pager").alert().getRule()).isEqualTo("program_down");
    }

    @Test
    void anAcknowledgedWarningEscalatesOnceItIsCritical() {
        scenario.acknowledgements.add(90);
        fault(Kind.SITE_BUG, X, 20, 500, 0, 100);

        SimulatedMesh mesh = run();

        assertThat(mesh.inbox("chat").pages().get(0).second()).isLessThan(90);
        assertThat(onlyPage(mesh, "lead").second() - onlyPage(mesh, "pager").second())
                .isBetween(SimulatedMesh.ESCALATION_SECONDS - 6, SimulatedMesh.ESCALATION_SECONDS + 6);
    }

    @ParameterizedTest
    @EnumSource(names = {"RIGHT", "WRONG", "EMPTY"})
    void anIncidentResolvesThoughAnotherProgramGoesOnFloodingItsLog(Analysis analysis) {
        scenario.analysis = analysis;
        fault(Kind.SITE_BUG, X, 20, 160, 0, 0);
        fault(Kind.LOG_FLOOD, X, 90, 600, 0, 0);

        SimulatedMesh mesh = run();

        assertThat(mesh.inbox("pager").entries)
                .filteredOn(entry -> !entry.isFiring())
                .singleElement()
                .matches(end -> end.second() < 160 + 150);
        assertThat(mesh.inbox("chat").pages())
                .anyMatch(page -> !page.isCritical() && page.text().contains("mailer-x"));
    }

    @ParameterizedTest
    @EnumSource(names = {"RIGHT", "EMPTY"})
    void aFloodThatBeginsLongAfterAnOutageHasAWarningOfItsOwn(Analysis analysis) {
        scenario.analysis = analysis;
        scenario.connectedMailer = true;
        fault(Kind.SITE_BUG, X, 20, 900, 0, 0);
        fault(Kind.LOG_FLOOD, X, 500, 800, 0, 0);

        assertThat(run().inbox("chat").pages())
                .anyMatch(page -> !page.isCritical() && page.text().contains("mailer-x"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20, 50})
    void aLockThatFillsTheQueuesOfTwoReplicasIsOnePage(int alertLag) {
        scenario.stacks.add(X);
        scenario.faults.add(new Fault(Kind.QUEUES_FULL, X, 20, 200, alertLag, 0, 0));

        assertThat(run().inbox("pager").pages()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20, 50})
    void twoReplicasThatExitAndTheirTargetAreOnePage(int alertLag) {
        Stack probed = new Stack("x", 1, true);
        scenario.stacks.add(probed);
        scenario.faults.add(new Fault(Kind.REPLICAS_EXIT, probed, 20, 200, alertLag, 0, 0));

        assertThat(run().inbox("pager").pages()).hasSize(1);
    }
}
