package io.gossamer.host.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.inventory.HostWatchConfig;
import io.gossamer.proto.HostCondition;
import io.gossamer.proto.Program;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnitTrackerTest implements UnitTracker.Manager {
    private static final String FAILED = "ActiveState=failed Result=exit-code ExecMainStatus=3";
    private static final String ACTIVE = "ActiveState=active Result=success";
    private static final String INACTIVE = "ActiveState=inactive Result=success";

    @TempDir
    Path data;

    private final Map<String, UnitState> states = new HashMap<>();
    private final Set<String> ended = new HashSet<>();
    private UnitJournal journal = new UnitJournal();
    private UnitTracker tracker;
    private long seconds = 600;

    @BeforeEach
    void install() {
        set("old", FAILED);
        restart();
    }

    private void restart() {
        tracker = new UnitTracker("db-1", this, journal, new OldFailures(data));
        pass(2);
    }

    @Test
    void anOldFailureIsOnlyListedUntilItsUnitHasWorked() {
        set("old", INACTIVE);
        restart();
        pass(60);
        set("old", FAILED);
        assertThat(pass(60)).isEmpty();
        assertThat(tracker.list()).extracting(Program::getName).containsExactly("old.service");
        set("old", ACTIVE);
        pass(30);
        set("old", FAILED);
        assertThat(pass(20))
                .extracting(HostCondition::getSummary)
                .containsExactly("old.service on db-1 failed at 00:12 UTC (status 3)");
    }

    @Test
    void aTimersAlertLastsThroughItsNextRunUntilOneSucceeds() {
        set("dump", FAILED + " TriggeredBy=dump.timer");
        pass(20);
        set("dump", ACTIVE + " TriggeredBy=dump.timer");
        assertThat(pass(600)).extracting(HostCondition::getRule).containsExactly("unit_failed");
        set("dump", INACTIVE + " TriggeredBy=dump.timer");
        assertThat(pass(2)).isEmpty();
    }

    @Test
    void theLineInTheSummaryIsNotRepeatedAsEvidence() {
        for (String line : List.of("importing", "cannot reach the share")) {
            LogRecord log = LogRecord.newBuilder()
                    .setBody(AnyValue.newBuilder().setStringValue(line))
                    .addAttributes(Attributes.of("systemd.unit", "import.service"))
                    .build();
            journal.add(List.of(new LogEntry(Origin.of("import"), log)));
        }
        set("import", FAILED);
        HostCondition alert = pass(20).getFirst();
        assertThat(alert.getSummary()).endsWith("; last line: \"cannot reach the share\"");
        assertThat(alert.getEvidenceList()).containsExactly("importing");
    }

    @Test
    void aTimerThatFailsEveryFewSecondsAlerts() {
        set("sync", FAILED + " TriggeredBy=sync.timer");
        pass(8);
        set("sync", ACTIVE + " TriggeredBy=sync.timer");
        pass(4);
        set("sync", FAILED + " TriggeredBy=sync.timer");
        assertThat(pass(8)).extracting(HostCondition::getRule).containsExactly("unit_failed");
    }

    @Test
    void aCancelledRunIsQuietButTheNextFailureIsNot() {
        journal.addEvent("backup.service", UnitJournal.FAILED, seconds * 1000);
        journal.addEvent("backup.service", UnitJournal.STOPPED, seconds * 1000);
        set("backup", "ActiveState=failed Result=signal ExecMainStatus=15 Type=oneshot");
        assertThat(pass(60)).isEmpty();
        journal.addEvent("backup.service", UnitJournal.FAILED, seconds * 1000);
        set("backup", "ActiveState=failed Result=timeout Type=oneshot");
        assertThat(pass(20))
                .extracting(HostCondition::getSummary)
                .containsExactly("backup.service on db-1 failed at 00:11 UTC (timeout)");
    }

    @Test
    void aBoundUnitIsPartOfTheFailureAndSpeaksForItselfIfItStaysDown() {
        set("db", FAILED);
        set("api", INACTIVE + " BindsTo=db.service");
        List<HostCondition> both = pass(20);
        assertThat(both).extracting(HostCondition::getCauseId).containsExactly("unit:db.service", "");
        assertThat(both.get(1).getSummary()).endsWith("; api.service stopped with it");
        restart();
        both.forEach(alert -> tracker.resume(alert, seconds * 1_000_000_000));
        assertThat(pass(60)).isEqualTo(both);
        set("db", ACTIVE);
        assertThat(pass(30))
                .containsExactly(
                        both.get(0).toBuilder().clearCauseId().clearCauseRule().build());
        assertThat(tracker.forget("api")).isOne();
        assertThat(pass(60)).isEmpty();
    }

    @Test
    void aFailureNamesTheServicesThatCannotStartWithoutIt() {
        set("api", INACTIVE);
        set("web", ACTIVE);
        states.put(
                "migrate.service",
                UnitState.parse(
                                "Id=migrate.service\nType=oneshot\nRequiredBy=api.service web.service multi-user.target\n"
                                        + FAILED.replace(' ', '\n'))
                        .get(0));
        assertThat(pass(20))
                .extracting(HostCondition::getSummary)
                .containsExactly(
                        "migrate.service on db-1 failed at 00:10 UTC (status 3); api.service cannot start without it");
    }

    @Test
    void stopsSessionsAndOneBurstOfFailedStartsAreQuiet() {
        journal.addEvent("slow.service", UnitJournal.STOPPING, seconds * 1000);
        set("slow", "ActiveState=failed Result=timeout");
        set("bound", INACTIVE + " BindsTo=slow.service");
        set("java", FAILED + " ExecMainStatus=143");
        set("run-1", FAILED + " Transient=yes");
        set("sshd@3-10.0.0.1:22-10.0.0.2:4000", FAILED);
        failAndRestart(2);
        assertThat(pass(20)).isEmpty();
    }

    @Test
    void aWorkerThatIsRestartedAgainAndAgainIsACrashLoop() {
        failAndRestart(30);
        assertThat(pass(2)).extracting(HostCondition::getRule).containsExactly("program_crash_loop");
        assertThat(pass(150)).isEmpty();
    }

    @Test
    void aSlowCrashLoopOutlastsARestartOfTheDaemonUntilARunLasts() {
        failAndRestart(40);
        List<HostCondition> loop = pass(2);
        assertThat(loop).extracting(HostCondition::getRule).containsExactly("program_crash_loop");
        journal = new UnitJournal();
        restart();
        loop.forEach(alert -> tracker.resume(alert, seconds * 1_000_000_000));
        assertThat(pass(80)).isEqualTo(loop);
        failAndRestart(80);
        assertThat(pass(2)).isEqualTo(loop);
        assertThat(pass(70)).isEmpty();
    }

    @Test
    void aFailureOfTheCallsHelperIsLeftToItsWarning() {
        set("gossamer-calls", FAILED);
        assertThat(pass(60)).isEmpty();
    }

    private void failAndRestart(int everySeconds) {
        for (int i = 0; i < 3; i++) {
            journal.addEvent("worker.service", UnitJournal.FAILED, seconds * 1000);
            set("worker", ACTIVE);
            pass(everySeconds);
        }
    }

    private void set(String name, String properties) {
        UnitState state = UnitState.parse(("Id=" + name + ".service " + properties).replace(' ', '\n'))
                .get(0);
        states.put(state.name(), state);
        ended.add(state.name());
    }

    private List<HostCondition> pass(int duration) {
        HostWatchConfig config =
                new HostWatchConfig(true, Duration.ofMinutes(5), List.of(), List.of(), List.of(), data);
        List<ProgramProblem> problems = List.of();
        for (long end = seconds + duration; seconds < end; seconds += 2) {
            problems = tracker.update(
                    List.of(),
                    List.of(),
                    new ServerTracker.Scan(config, seconds * 1_000_000_000, seconds * 1000, false, false));
        }
        return problems.stream().map(ProgramProblem::condition).toList();
    }

    @Override
    public Optional<Set<String>> ended() {
        Set<String> copy = Set.copyOf(ended);
        ended.clear();
        return Optional.of(copy).filter(units -> !units.isEmpty());
    }

    @Override
    public List<UnitState> failed() {
        return states.values().stream().filter(UnitState::hasFailed).toList();
    }

    @Override
    public List<UnitState> show(Collection<String> units) {
        return units.stream().map(states::get).toList();
    }
}
