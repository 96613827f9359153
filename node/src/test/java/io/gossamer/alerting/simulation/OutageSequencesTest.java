package io.gossamer.alerting.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.mute.Maintenance;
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

/** Every outage has its own incident, whatever came before it. Critical alerts go to a pager, and all go to the chat. */
@Tag("slow")
class OutageSequencesTest {
    private static final Stack X = new Stack("x", 1, false);
    private static final Stack Y = new Stack("y", 1, false);

    private final Scenario scenario = new Scenario();

    private void fault(Kind kind, Stack stack, int start, int end) {
        add(new Fault(kind, stack, start, end, 0, 0, 0));
    }

    private void add(Fault fault) {
        if (!scenario.stacks.contains(fault.stack())) {
            scenario.stacks.add(fault.stack());
        }
        scenario.faults.add(fault);
    }

    private List<Entry> received(String receiver) {
        return new SimulatedMesh(scenario).run().inbox(receiver).entries;
    }

    private List<Entry> pages(String receiver) {
        return received(receiver).stream().filter(Entry::wakes).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10, 30, 55})
    void aFullStoreThatHangsAfterItsRepairPagesAgain(int gapSeconds) {
        fault(Kind.DATABASE_FULL, X, 20, 120);
        fault(Kind.DATABASE_HANG, X, 120 + gapSeconds, 400);

        List<Entry> received = received("pager");

        assertThat(received)
                .filteredOn(Entry::wakes)
                .map(page -> page.alert().getCause().getMechanism())
                .containsExactly("limit", "no_answer");
        assertThat(received).filteredOn(entry -> !entry.isFiring()).first().matches(end -> end.second() < 240);
    }

    @ParameterizedTest
    @EnumSource(Analysis.class)
    void aSiteThatFailsAgainAfterHalfAMinutePagesAgainWhateverTheAnalysisSays(Analysis analysis) {
        scenario.analysis = analysis;
        scenario.acknowledgements.add(100);
        fault(Kind.DATABASE_FULL, X, 20, 120);
        fault(Kind.SITE_BUG, X, 150, 400);

        assertThat(pages("pager")).hasSize(2).last().matches(page -> page.second() > 150 && page.second() < 220);
    }

    @Test
    void aReceiverThatGetsOnlyTheServiceAlertsIsWokenAgainToo() {
        scenario.diversions.add(new Scenario.Diversion("rule", "root_cause", "nobody"));
        fault(Kind.DATABASE_FULL, X, 20, 120);
        fault(Kind.SITE_BUG, X, 150, 400);

        assertThat(pages("pager"))
                .map(page -> page.alert().getRule())
                .containsExactly("service_errors", "service_errors");
    }

    @Test
    void anAcknowledgedOutageThatBecomesMuchWorsePagesAgain() {
        scenario.analysis = Analysis.EMPTY;
        scenario.acknowledgements.add(80);
        add(new Fault(Kind.SITE_BUG, X, 20, 400, 0, 0, 180, 0.4));

        List<Entry> received = received("pager");

        assertThat(received).filteredOn(Entry::wakes).hasSize(2).last().satisfies(page -> {
            assertThat(page.second()).isBetween(200, 240);
            assertThat(page.alert().getSummary()).containsPattern("^[89]\\d\\.\\d% of");
        });
        assertThat(received)
                .filteredOn(entry -> !entry.isFiring())
                .map(end -> end.alert().getLapsed())
                .containsExactly(true, false);
    }

    @Test
    void twoStoresThatFailWithinSecondsBehindOneProxyHaveTwoIncidents() {
        scenario.sharedProxy = true;
        fault(Kind.DATABASE_HANG, X, 20, 140);
        fault(Kind.DATABASE_HANG, Y, 35, 500);

        List<Entry> received = received("pager");

        assertThat(received).filteredOn(Entry::isFiring).hasSize(2).allMatch(Entry::wakes);
        assertThat(received).filteredOn(entry -> !entry.isFiring()).first().satisfies(end -> {
            assertThat(end.alert().getSubject()).isEqualTo("db-x on host-x");
            assertThat(end.second()).isLessThan(140 + 100);
        });
    }

    @Test
    void aDiskThatFillsDuringAnOutageHasItsOwnPage() {
        fault(Kind.DATABASE_HANG, X, 20, 400);
        add(new Fault(Kind.DISK_FULL, X, 90, 400, 0, Fault.NEVER, 0));
        scenario.silences.add(new Scenario.Silence("rule", "program_down", new Period(0, Fault.NEVER)));

        assertThat(pages("pager")).map(page -> page.alert().getRule()).containsExactly("root_cause", "host_disk_full");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void aWorkerAndATimerThatLoseTheirDatabaseAreInItsIncident(int alertLag) {
        scenario.dependants = true;
        add(new Fault(Kind.DATABASE_CRASH, X, 20, 200, alertLag, 60, 0));

        assertThat(pages("chat")).singleElement().matches(page -> page.text().contains("db-x"));
    }

    @Test
    void aLockIsOneMessageAndItsResolution() {
        add(new Fault(Kind.QUEUES_FULL, new Stack("x", 1, true), 20, 102, 30, 0, 0));

        assertThat(received("pager")).map(Entry::isFiring).containsExactly(true, false);
    }

    @Test
    void troubleThatIsOverWhenItsPageIsDueIsAWarningUntilItsThirdTime() {
        scenario.analysis = Analysis.ABSENT;
        List.of(20, 200, 380).forEach(start -> fault(Kind.DATABASE_HANG, X, start, start + 20));

        assertThat(pages("chat"))
                .allMatch(page ->
                        page.alert().getSummary().matches("requests to \\S+ failed for about \\d+ s.*has ended.*"))
                .filteredOn(page -> page.alert().getSubject().equals("shop-x"))
                .map(Entry::isCritical)
                .containsExactly(false, false, true);
    }

    @Test
    void aSiteThatFlapsForOneReasonStopsPagingButAnotherReasonPages() {
        for (int start = 20; start < 600; start += 70) {
            fault(Kind.DATABASE_FULL, X, start, start + 40);
        }
        fault(Kind.SITE_BUG, X, 650, 800);

        assertThat(pages("pager"))
                .map(page -> page.alert().getSubject())
                .containsExactly("db-x on host-x", "db-x on host-x", "db-x on host-x", "shop-x");
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 220})
    void anotherFaultUnderASilencePagesWithItsOwnCauseWhenTheSilenceEnds(int start) {
        scenario.silences.add(new Scenario.Silence("service", "shop-x", new Period(75, 500)));
        fault(Kind.DATABASE_FULL, X, 20, 60);
        fault(Kind.SITE_BUG, X, start, 600);

        List<Entry> pages = pages("pager");

        assertThat(pages).map(page -> page.alert().getSubject()).containsExactly("db-x on host-x", "shop-x");
        assertThat(pages.getLast().second()).isBetween(500, 520);
    }

    @ParameterizedTest
    @EnumSource(names = {"DATABASE_FULL", "DATABASE_CRASH", "SITE_BUG"})
    void aFaultThatKeepsReturningUnderASilenceIsNotListedUnderItsResolvedIncident(Kind kind) {
        for (int gap : List.of(20, 35, 50, 65, 80)) {
            for (int round = 1; round <= 4; round++) {
                Scenario series = new Scenario();
                Stack stack = new Stack("x", 1, gap % 2 == 0);
                series.stacks.add(stack);
                Period silenced = new Period(round * (40 + gap) + 15, 900);
                List.of("service_errors", "target_down")
                        .forEach(rule -> series.silences.add(new Scenario.Silence("rule", rule, silenced)));
                for (int start = 20; start < 20 + 5 * (40 + gap); start += 40 + gap) {
                    series.faults.add(new Fault(kind, stack, start, start + 40, 0, 0, 0));
                }
                assertThat(new SimulatedMesh(series).run().misfiled)
                        .as("%d s apart, silenced after %d", gap, round)
                        .isEmpty();
            }
        }
    }

    @Test
    void aMutedHostThatTakesItsSiteDownIsOnePageThatNamesIt() {
        scenario.silences.add(new Scenario.Silence("rule", "node_unreachable", new Period(0, Fault.NEVER)));
        fault(Kind.HOST_LOST, new Stack("x", 1, true), 20, 200);

        assertThat(pages("pager"))
                .singleElement()
                .matches(page -> page.alert().getSubject().equals("host-x"));
    }

    @ParameterizedTest
    @EnumSource(names = {"HOST_LOST", "DATABASE_CRASH", "DATABASE_HANG", "LOSSY_LINK"})
    void aMaintenanceMutesWhatItsHostExplainsAndNothingElse(Kind kind) {
        scenario.dependants = true;
        scenario.silences.add(new Scenario.Silence(Maintenance.LABEL, "host-x", new Period(0, 500)));
        fault(kind, new Stack("x", 2, true), 20, 200);
        fault(Kind.DATABASE_HANG, Y, 40, 200);

        assertThat(pages("chat")).singleElement().matches(page -> page.text().contains("db-y"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"host-x", Maintenance.WHOLE_MESH})
    void whatStillFailsAtTheEndOfAMaintenancePagesOnce(String scope) {
        scenario.silences.add(new Scenario.Silence(Maintenance.LABEL, scope, new Period(0, 200)));
        fault(Kind.DATABASE_CRASH, X, 20, 400);

        assertThat(pages("pager")).singleElement().satisfies(page -> {
            assertThat(page.second()).isBetween(200, 220);
            assertThat(page.text()).contains("db-x", "shop-x");
        });
    }
}
