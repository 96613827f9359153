package io.gossamer.host.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.inventory.HostRule;
import io.gossamer.inventory.HostWatchConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ServerTrackerTest {
    private static final Exit SEGFAULT = Exit.ofStatus(11);

    private FakeHost host;

    @BeforeEach
    void startADatabase(@TempDir Path directory) throws IOException {
        host = new FakeHost(directory);
        host.server(100, "postgres", 105, 5432);
        assertThat(host.pass(320)).isEmpty();
    }

    @Test
    void aCrashAlertsWithinTenSecondsAndEndsWhenTheServerIsBack() throws IOException {
        host.end(100, SEGFAULT);
        assertThat(host.pass(10)).containsExactly("program_down: PostgreSQL on db-1 exited at 00:22 UTC (signal 11)");
        assertThat(host.tracker.problems().get(0).condition().getLabelsMap())
                .isEqualTo(Map.of("program", "PostgreSQL", "ports", "5432"));
        assertThat(host.pass(7200)).hasSize(1);
        host.server(101, "postgres", 105, 5432);
        host.pass(22);
        assertThat(host.pass(60)).isEmpty();
        assertThat(host.transitions).extracting(ServerTracker.Transition::exit).containsExactly(SEGFAULT);
    }

    @ParameterizedTest
    @CsvSource({"80, 1", "81, 0"})
    void aServerWhoseConnectionsLeaveNoSocketIsEstablishedByItsMeasuredCalls(int calledPort, int alerts)
            throws IOException {
        host.server(200, "nginx", 106, 80);
        host.dropClients(200);
        for (int i = 0; i < 17; i++) {
            host.pass(20);
            host.tracker.servers().forEach(server -> server.markCalled(calledPort));
        }
        host.end(200, SEGFAULT);
        assertThat(host.pass(10)).hasSize(alerts);
    }

    @Test
    void aServerIsNamedWhereNoControlGroupsAreMounted() throws IOException {
        host.write("sys/fs/cgroup/.empty", "");
        host.socketCgroup = 1;
        host.server(200, "redis-server", 106, 6379);
        host.pass(340);
        host.end(200, SEGFAULT);
        assertThat(host.pass(10)).singleElement().asString().startsWith("program_down: Redis on db-1 exited");
    }

    @Test
    void plannedStopsAndRestartsRaiseNothingUnlessTheServerIsExpected() throws IOException {
        for (int pid = 100; pid < 105; pid++) {
            host.end(pid, Exit.ofStatus(0));
            assertThat(host.pass(30)).isEmpty();
            host.server(pid + 1, "postgres", 105, 5432);
            assertThat(host.pass(4)).isEmpty();
        }
        host.end(105, Exit.ofStatus(15));
        assertThat(host.pass(200)).isEmpty();
        host.config = new HostWatchConfig(
                true, Duration.ofMinutes(5), List.of("postgresql", "cron.service"), List.of(), List.of(), Path.of("/"));
        assertThat(host.pass(160))
                .containsExactly(
                        "program_down: PostgreSQL on db-1 was stopped at 00:24 UTC, but is expected to run",
                        "program_down: cron.service on db-1 is expected, but is not running");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gunicorn", "gunicorn: maste", "gunicorn: *", "gunicorn:*"})
    void anExpectedProgramMayBeGivenWithItsRole(String pattern) throws IOException {
        host.expect(pattern);
        host.server(200, "gunicorn: maste", 106, 8000);
        assertThat(host.pass(340)).isEmpty();
        host.end(200, Exit.ofStatus(15));
        assertThat(host.pass(340)).singleElement().asString().contains("gunicorn", "is expected to run");
    }

    @Test
    void anExitOfUnknownReasonWarnsOnlyIfTheServerStaysAway() throws IOException {
        for (int pid = 100; pid < 104; pid++) {
            host.end(pid, Exit.UNKNOWN);
            assertThat(host.pass(4)).isEmpty();
            host.server(pid + 1, "postgres", 105, 5432);
            assertThat(host.pass(10)).isEmpty();
        }
        assertThat(host.transitions).hasSize(4);
        host.end(104, Exit.UNKNOWN);
        assertThat(host.pass(110)).isEmpty();
        assertThat(host.pass(7200))
                .containsExactly(
                        "program_exited: PostgreSQL on db-1 exited at 00:22 UTC, for an unknown reason, and is not back");
        host.restartDaemon();
        assertThat(host.pass(200)).singleElement().asString().startsWith("program_exited:");
        host.server(105, "postgres", 105, 5432);
        host.pass(22);
        assertThat(host.pass(2)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWarningGivesWayToAPageOnceTheServerIsExpected(boolean restart) throws IOException {
        host.end(100, Exit.UNKNOWN);
        host.pass(130);
        if (restart) {
            host.restartDaemon();
        }
        host.expect("postgres");
        host.pass(150);
        assertThat(host.pass(2)).singleElement().asString().startsWith("program_down:");
    }

    @Test
    void aServerThatItsSupervisorKeepsRestartingWarns() throws IOException {
        for (int pid = 100; pid < 105; pid++) {
            host.end(pid, Exit.UNKNOWN);
            host.pass(2);
            host.server(pid + 1, "postgres", 105, 5432);
            host.pass(10);
        }
        assertThat(host.pass(100))
                .containsExactly("program_exited: PostgreSQL on db-1 keeps exiting: 5 times in 5 minutes");
        host.pass(40);
        assertThat(host.pass(2)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "34816, 0"})
    void aUsersServerWarnsUnlessItRanInATerminal(int terminal, int warnings) throws IOException {
        host.process(200, "node", 1000, "/user.slice/user-1000.slice/session-1.scope");
        host.write(
                "200/stat",
                "200 (node) S 1 1 1 " + terminal + " -1 4194560 0 0 0 0 5 5 0 0 20 0 1 0 132000 1000 250 0 0\n");
        host.listen(200, 1000, 3000);
        host.pass(340);
        host.end(200, Exit.UNKNOWN);
        assertThat(host.pass(200)).hasSize(warnings);
    }

    @ParameterizedTest
    @CsvSource({"boot, false, 1", "boot, true, 0", "another boot, false, 0"})
    void aServerThatEndsWhileTheDaemonIsStoppedWarns(String boot, boolean returns, int warnings) throws IOException {
        host.end(100, SEGFAULT);
        host.bootAfterRestart = boot;
        host.restartDaemon();
        if (returns) {
            host.server(101, "postgres", 105, 5432);
        }
        assertThat(host.pass(200))
                .hasSize(warnings)
                .allMatch(alert ->
                        alert.startsWith("program_exited: PostgreSQL on db-1 exited while Gossamer was stopped"));
    }

    @Test
    void aPlannedStopBeforeARestartOfTheDaemonStaysQuiet() throws IOException {
        host.end(100, Exit.PLANNED);
        host.pass(2);
        host.restartDaemon();
        assertThat(host.pass(200)).isEmpty();
    }

    @Test
    void anExitOfUnknownReasonAlertsIfKubernetesFailsWithIt() throws IOException {
        host.server(200, "kube-apiserver", 200, 6443);
        host.end(100, Exit.UNKNOWN);
        host.pass(340);
        host.end(200, Exit.UNKNOWN);
        host.kubernetesDown = true;
        host.pass(200);
        assertThat(host.pass(2))
                .containsExactly(
                        "program_exited: PostgreSQL on db-1 exited at 00:22 UTC, for an unknown reason, and is not back",
                        "program_down: kube-apiserver on db-1 exited at 00:27 UTC");
    }

    @Test
    void withoutAnExitStatusAnExpectedServerMayRestartButNotStayAway() throws IOException {
        host.expect("postgres");
        host.end(100, Exit.UNKNOWN);
        assertThat(host.pass(10)).isEmpty();
        host.server(101, "postgres", 105, 5432);
        assertThat(host.pass(60)).isEmpty();
        host.end(101, Exit.UNKNOWN);
        assertThat(host.pass(14)).containsExactly("program_down: PostgreSQL on db-1 exited at 00:23 UTC");
    }

    @ParameterizedTest
    @CsvSource({"2, program_crash_loop", "16, program_down"})
    void aCrashLoopIsOneAlertHoweverLongEachOutageLasts(int downSeconds, String rule) throws IOException {
        Set<String> rules = new HashSet<>();
        for (int pid = 100; pid < 110; pid++) {
            host.end(pid, SEGFAULT);
            host.pass(downSeconds).forEach(alert -> rules.add(alert.split(":", -1)[0]));
            host.server(pid + 1, "postgres", 105, 5432);
            host.pass(10).forEach(alert -> rules.add(alert.split(":", -1)[0]));
            assertThat(host.tracker.problems()).hasSize(rules.size());
        }
        assertThat(rules).containsExactly(rule);
    }

    @Test
    void youngUnusedEphemeralAndIgnoredServersMayCrash() throws IOException {
        host.server(201, "idle", 201, 9001);
        host.dropClients(201);
        host.server(202, "build", 202, 41_000);
        host.pass(320);
        host.server(203, "young", 203, 9003);
        host.pass(200);
        host.config =
                new HostWatchConfig(true, Duration.ofMinutes(5), List.of(), List.of("post*"), List.of(), Path.of("/"));
        for (int pid : List.of(100, 201, 202, 203)) {
            host.end(pid, SEGFAULT);
        }
        assertThat(host.pass(200)).isEmpty();
    }

    @Test
    void aFullQueueAlertsOnlyIfNothingIsAccepted() throws IOException {
        for (int i = 0; i < 60; i++) {
            host.queue(100, 128, true);
            assertThat(host.pass(2)).isEmpty();
        }
        assertThat(host.pass(30))
                .containsExactly("program_stuck: PostgreSQL on db-1 does not accept connections: 128 waiting");
    }

    @Test
    void aBriefConnectionOfRootIsNotChargedToItsOnlyKnownProgram() throws IOException {
        host.server(700, "nginx", 0, 80);
        host.connect(700, 0);
        host.pass(20);
        assertThat(host.callers()).isEmpty();
        host.pass(20);
        assertThat(host.callers()).containsExactly("nginx");
    }

    @Test
    void aServerThatAnotherReplacesOnItsPortIsNotMissed() throws IOException {
        host.expect(":5432");
        host.end(100, Exit.UNKNOWN);
        host.pass(2);
        host.server(300, "pgbouncer", 106, 5432);
        assertThat(host.pass(60)).isEmpty();
        assertThat(host.names()).containsExactly("PgBouncer 5432");
    }

    @Test
    void aListenerIsNamedByItsUnitOrLeftWithoutANameIfItsOwnerIsInDoubt() throws IOException {
        host.process(400, "sh", 400, "/system.slice/orders.service");
        host.process(401, "java", 400, "/system.slice/orders.service");
        host.process(500, "alpha", 500, "/");
        host.process(501, "be) ta", 500, "/");
        host.pass(80);
        host.listen(401, 400, 8080);
        host.listen(500, 500, 9000);
        host.pass(2);
        assertThat(host.names()).containsExactlyInAnyOrder("PostgreSQL 5432", "orders 8080", "port 9000 9000");
    }

    @ParameterizedTest
    @CsvSource({
        "redis-server, Redis, 6379, /",
        "python3, python3, 8001, /",
        "python3, apps, 8001, /system.slice/apps.service"
    })
    void ofTwoServersOfOneUserTheOneThatCrashesAlerts(String command, String name, int port, String cgroup)
            throws IOException {
        host.process(1, "python3", 0, "/");
        host.process(200, command, 200, cgroup);
        host.listen(200, 200, port);
        host.process(201, command, 200, cgroup);
        host.listen(201, 200, port + 1);
        assertThat(host.pass(340)).isEmpty();
        assertThat(host.tracker.servers()).extracting(server -> server.name).containsOnly("PostgreSQL", name);
        host.end(201, Exit.KILLED);
        assertThat(host.pass(12))
                .containsExactly(
                        "program_down: %s (port %d) on db-1 exited at 00:27 UTC (signal 9)".formatted(name, port + 1));
        assertThat(host.pass(100)).hasSize(1);
        host.process(202, command, 200, cgroup);
        host.listen(202, 200, port + 1);
        host.pass(22);
        assertThat(host.pass(60)).isEmpty();
        host.end(200, SEGFAULT);
        assertThat(host.pass(12)).singleElement().asString().contains("(port " + port + ")", "signal 11");
    }

    @Test
    void aPlannedStopOfOneOfTwoServersOfOneUserIsQuiet() throws IOException {
        host.server(200, "redis-server", 200, 6379);
        host.server(201, "redis-server", 200, 6380);
        host.pass(340);
        host.end(201, Exit.PLANNED);
        assertThat(host.pass(200)).isEmpty();
    }

    @Test
    void anExpectedListenerWithoutAnyVisibleProcessAlertsWhenItVanishes() throws IOException {
        host.expect(":9000");
        host.listen(200, 200, 9000);
        host.pass(340);
        host.close(200);
        assertThat(host.pass(14)).containsExactly("program_down: port 9000 on db-1 stopped listening at 00:27 UTC");
        host.listen(200, 200, 9000);
        host.pass(22);
        assertThat(host.pass(60)).isEmpty();
    }

    @Test
    void aRunningServerThatLosesOneOfItsPortsAlertsAfterTwoMinutes() throws IOException {
        host.listen(101, 105, 5433);
        host.pass(340);
        host.close(101);
        assertThat(host.pass(110)).isEmpty();
        assertThat(host.pass(20))
                .containsExactly(
                        "program_stuck: PostgreSQL (port 5433) on db-1 stopped listening on port 5433 at 00:27 UTC");
        host.listen(101, 105, 5433);
        host.pass(2);
        assertThat(host.pass(200)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"9, 1", "0, 0"})
    void aPortStaysWithTheWorkersOfAMasterThatEnded(int status, int alerts) throws IOException {
        host.process(1, "python3", 0, "/");
        host.server(200, "nginx", 0, 80);
        host.worker(201, 200, "nginx", 33);
        host.worker(202, 200, "nginx", 33);
        host.pass(340);
        host.inherit(200, 201);
        host.end(200, Exit.ofStatus(status));
        assertThat(host.pass(100))
                .hasSize(alerts)
                .allMatch(
                        alert -> alert.equals(
                                "program_down: nginx on db-1 lost its main process at 00:27 UTC (signal 9); its workers still listen"));
        assertThat(host.names()).containsExactly("PostgreSQL 5432", "nginx 80");
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "2, true"})
    void aLostMainProcessOutlastsARestartOfTheDaemonUntilTheServerIsRestarted(int workers, boolean repairedUnseen)
            throws IOException {
        host.server(200, "nginx", 0, 80);
        for (int i = 1; i <= workers; i++) {
            host.worker(200 + i, 200, "nginx", 33);
        }
        host.pass(340);
        host.inherit(200, 201);
        host.end(200, Exit.KILLED);
        List<String> alerts = host.pass(20);
        assertThat(alerts).singleElement().asString().contains("lost its main process");
        for (int restarts = 0; restarts < 2; restarts++) {
            host.restartDaemon();
            host.pass(200);
            assertThat(host.pass(2)).isEqualTo(alerts);
        }

        for (int i = 1; i <= workers; i++) {
            host.end(200 + i, Exit.PLANNED);
        }
        host.server(210, "nginx", 0, 80);
        if (repairedUnseen) {
            host.restartDaemon();
        }
        host.pass(24);
        assertThat(host.pass(60)).isEmpty();
    }

    @Test
    void aSlowCrashLoopOutlastsARestartOfTheDaemonUntilARunLasts() throws IOException {
        for (int pid = 100; pid < 103; pid++) {
            host.end(pid, SEGFAULT);
            host.server(pid + 1, "postgres", 105, 5432);
            host.pass(40);
        }
        host.restartDaemon();
        for (int pid = 103; pid < 106; pid++) {
            host.pass(80);
            assertThat(host.pass(2)).singleElement().asString().startsWith("program_crash_loop");
            host.end(pid, SEGFAULT);
            host.server(pid + 1, "postgres", 105, 5432);
        }
        host.pass(150);
        assertThat(host.pass(60)).isEmpty();
    }

    @Test
    void aContainersServerIsFoundInItsOwnNetworkAndFollowedIntoTheNextContainer() throws IOException {
        String table = """
                  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
                   0: 00000000:18EB 00000000:0000 0A 00000000:00000000 00:00000000 00000000   999        0 %d 1 0 100 0 0 10 0
                   1: 020011AC:18EB 010011AC:9C40 01 00000000:00000000 00:00000000 00000000   999        0 78 1 0 20 4 30 10 -1
                """;
        host.process(600, "redis-server", 999, "/system.slice/docker-" + "a".repeat(64) + ".scope");
        host.write("600/net/tcp", table.formatted(77));
        host.pass(360);
        host.end(600, Exit.KILLED);
        host.pass(2);
        host.process(601, "redis-server", 999, "/system.slice/docker-" + "b".repeat(64) + ".scope");
        host.write("601/net/tcp", table.formatted(79));
        assertThat(host.pass(60)).isEmpty();
        host.end(601, SEGFAULT);
        assertThat(host.pass(10)).singleElement().asString().startsWith("program_down: Redis on db-1 exited");
    }

    @ParameterizedTest
    @CsvSource({
        "inactive, success, 0, PLANNED",
        "active, success, 0, UNKNOWN",
        "failed, signal, 9, CRASH",
        "activating, exit-code, 1, CRASH",
        "failed, exit-code, 143, PLANNED",
        "failed, oom-kill, 9, CRASH",
        "failed, start-limit-hit, 0, CRASH"
    })
    void systemdTellsAStopFromAFailure(String state, String result, int status, Exit.Kind kind) {
        assertThat(Exit.ofUnit(new UnitState(Map.of(
                                "Result", result, "ExecMainStatus", String.valueOf(status), "ActiveState", state)))
                        .kind())
                .isEqualTo(kind);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/system.slice/%.4s.service", "/kubepods/pod%1$.32s/%1$s"})
    void anUnrelatedServerWithTheSameCommandAndPortEndsNoAlert(String group) throws IOException {
        host.process(200, "httpd", 200, group.formatted("a".repeat(64)));
        host.listen(200, 200, 8080);
        host.pass(340);
        host.end(200, SEGFAULT);
        host.pass(10);
        host.process(201, "httpd", 200, group.formatted("b".repeat(64)));
        host.listen(201, 200, 8080);
        host.pass(200);
        assertThat(host.pass(2)).singleElement().asString().startsWith("program_down");
        assertThat(host.transitions).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"41000, postgres", "41000, java", "12000, postgres"})
    void aServerThatOpensARandomPortFirstIsOneProgramAcrossItsCrashes(int random, String expected) throws IOException {
        host.expect(expected);
        host.server(200, "java", 200, random);
        host.pass(30);
        host.listen(200, 200, 8080);
        host.pass(340);
        for (int run = 1; run <= 2; run++) {
            host.end(199 + run, Exit.KILLED);
            assertThat(host.pass(10)).singleElement().asString().startsWith("program_down: java on db-1 exited");
            host.server(300 + run, "java", 200, random + 100 + run);
            host.pass(10);
            host.end(300 + run, SEGFAULT); // a start that fails
            assertThat(host.pass(20)).hasSize(1);
            host.server(200 + run, "java", 200, random + run);
            host.pass(30);
            assertThat(host.pass(2)).as("until it serves").hasSize(1);
            host.listen(200 + run, 200, 8080);
            host.pass(124);
            assertThat(host.pass(2)).isEmpty();
            assertThat(host.names()).containsExactly("PostgreSQL 5432", "java 8080," + (random + run));
            assertThat(host.transitions).hasSize(run);
        }
    }

    @Test
    void aResumedAlertEndsThoughTheServersRandomPortHasChanged() throws IOException {
        host.server(200, "java", 200, 8080);
        host.pass(2);
        host.tracker.resume(
                HostRule.PROGRAM_DOWN
                        .condition("java:41000", "java", "java exited")
                        .putLabels("program", "java")
                        .putLabels("ports", "8080,41000")
                        .build(),
                0);
        assertThat(host.pass(2)).isEmpty();
    }

    @Test
    void anExpectedServerWithOnlyARandomPortRecoversOnAnother() throws IOException {
        host.expect("java");
        host.server(200, "java", 200, 41_000);
        host.pass(340);
        host.end(200, SEGFAULT);
        assertThat(host.pass(10)).hasSize(1);
        host.server(201, "java", 200, 42_000);
        host.pass(22);
        assertThat(host.pass(2)).isEmpty();
    }

    @Test
    void aPodSeesTheHostsServersThroughItsOwnControlGroup(@TempDir Path directory) throws IOException {
        host = new FakeHost(directory);
        host.write("self/stat", "77 (java) S");
        host.write("sys/fs/cgroup/kubepods/pod1/agent/cgroup.procs", "77\n");
        host.write("sys/fs/cgroup/system.slice/kubelet.service/cgroup.procs", "200\n");
        host.socketCgroup =
                (Long) Files.getAttribute(directory.resolve("sys/fs/cgroup/system.slice/kubelet.service"), "unix:ino");
        host.write("sys/fs/cgroup/init.scope/cgroup.procs", "1\n");
        host.write("sys/fs/cgroup/system.slice/containerd.service/cgroup.procs", "201\n");
        host.process(1, "systemd", 0, "/../../../init.scope");
        host.process(200, "kubelet", 0, "/../../../system.slice/kubelet.service");
        host.process(201, "containerd", 0, "/../../../system.slice/containerd.service");
        host.listen(200, 0, 10_248);
        host.pass(2);
        assertThat(host.names()).containsExactly("kubelet 10248");
    }
}
