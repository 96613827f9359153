package io.gossamer.workloads.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import io.gossamer.core.os.Cgroups;
import io.gossamer.host.resources.BlindSources;
import io.gossamer.inventory.HostRule;
import io.gossamer.inventory.Pods;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Change;
import io.gossamer.proto.HostCondition;
import io.gossamer.proto.WorkloadReport;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.text.CredentialMasker;
import io.gossamer.time.ManualClock;
import io.gossamer.workloads.docker.helper.HelperFiles;
import io.gossamer.workloads.model.WorkloadId;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From the helper's state file to alerts and changes, in virtual time. */
class DockerWatcherTest {
    private final ManualClock clock = new ManualClock();
    private final List<Change> changes = new ArrayList<>();
    private Path file;
    private DockerWatcher watcher;

    @BeforeEach
    void create(@TempDir Path directory) {
        clock.advance(Duration.ofDays(1).toNanos());
        file = new HelperFiles(directory).state();
        watcher = new DockerWatcher(
                "h1",
                clock,
                new DockerConfig(directory, true, List.of()),
                new Cgroups(directory, directory),
                changes::add);
    }

    private String container(String name, String fields) {
        return "%s: {name: %s, project: shop, service: %s, config-hash: c1, image: app, imageId: i1, status: running, startedMillis: 1, changedMillis: 1, memoryLimit: 67108864, %s}"
                .formatted(
                        name + "0".repeat(12),
                        name,
                        name.replaceAll("\\d", ""),
                        fields.replace("NOW", String.valueOf(clock.wallMillis())));
    }

    private Set<String> alertsWithin(int seconds, String... containers) throws Exception {
        GossamerConfig config = ConfigLoader.load(Optional.empty(), Map.of(), Map.of());
        Files.writeString(file, "{version: 1, containers: {" + String.join(",", containers) + "}}");
        Set<String> alerts = new LinkedHashSet<>();
        for (int second = 0; second < seconds; second += 10) {
            clock.advance(10_000_000_000L);
            Files.setLastModifiedTime(file, FileTime.fromMillis(clock.wallMillis()));
            watcher.check(config).getTroublesList().stream()
                    .filter(each -> !each.getDue().isEmpty())
                    .forEach(each -> alerts.add(each.getSummary()));
        }
        return alerts;
    }

    /** On a busy host, Docker 28 reported the exit six seconds after the kill. A kill in an earlier run, or long before, is not the reason. */
    @ParameterizedTest
    @CsvSource({
        "kernel, /system.slice/docker-ID.scope, 137, OOMKilled at its 64 MiB limit",
        "kernel, /machine.slice/libpod-ID.scope/container, 137, OOMKilled at its 64 MiB limit",
        "kernel, /docker/ID, 137, OOMKilled at its 64 MiB limit",
        "kernel, /docker/ID, 1, exit code 1",
        "kernel, /system.slice/cron.service, 137, exit code 137",
        "shop, /docker/ID, 137, exit code 137"
    })
    void theKernelNamesAKillThatTheEngineMissed(String writer, String group, int code, String reason) throws Exception {
        String id = "5aa9cb3d986bf976bcb8112a77b1a980b95f50caf7fd970b912f050d17c7bfed";
        String line =
                "oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),mems_allowed=0,oom_memcg=%1$s,task_memcg=%1$s,task=dd,pid=719,uid=0"
                        .formatted(group.replace("ID", id));
        watcher.kills.add(List.of(new LogEntry(
                Origin.of(writer),
                LogRecord.newBuilder()
                        .setTimeUnixNano(1_000_000 * clock.wallMillis())
                        .setBody(AnyValue.newBuilder().setStringValue(CredentialMasker.mask(line)))
                        .build())));
        String web = container("web", "status: exited, exitMillis: NOW, exitCode: " + code);

        assertThat(alertsWithin(50, web.replaceFirst("^\\w+", "'" + id + "'")))
                .containsExactly("shop/web on h1 has exited: " + reason);
    }

    @ParameterizedTest
    @CsvSource({
        "6, 60, 137, OOMKilled at its 64 MiB limit",
        "6, 60, 1, exit code 1",
        "6, 4, 137, exit code 137",
        "50, 60, 137, exit code 137"
    })
    void anExitThatIsReportedLateKeepsItsReason(int delay, int ran, int code, String reason) throws Exception {
        String fields = "status: exited, exitMillis: NOW, exitCode: %d, ranMillis: %d, oomMillis: %d"
                .formatted(code, 1_000 * ran, clock.wallMillis() - 1_000L * delay);

        assertThat(alertsWithin(50, container("web", fields))).contains("shop/web on h1 has exited: " + reason);
    }

    @ParameterizedTest
    @CsvSource({"false, DOCKER", "true, PODMAN"})
    void onlyTheLogsOfTheHelpersEngineAreKnownToHaveFiles(boolean podman, Pods.Engine watched) throws Exception {
        Files.writeString(file, "{version: 1, podman: " + podman + ", containers: {}}");

        assertThat(Pods.Engine.values())
                .filteredOn(engine -> watcher.pods.hasLogFile(engine, "338afc632768"))
                .containsExactly(watched);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            status: exited, exitMillis: NOW, exitCode: 137, exitPlanned: true |
            status: exited, exitMillis: NOW, exitCode: 0                      |
            status: exited, exitMillis: NOW, exitCode: 1, oneoff: True        |
            status: exited, exitMillis: NOW, exitCode: 1, config-hash: ""     |
            status: exited, exitMillis: NOW, exitCode: 1, removedMillis: NOW  |
            status: created                                                   |
            health: unhealthy, checkExitCode: 0                               |
            health: starting                                                  |
            health: unhealthy, stopMillis: NOW                                |
            status: paused, orchestrated: true                                |
            exitMillis: NOW, exitCode: 1, restarts: 1                         |
            status: exited, exitMillis: NOW, exitCode: 1                      | has exited: exit code 1
            status: exited, exitMillis: NOW, exitCode: 137, oomMillis: NOW    | has exited: OOMKilled at its 64 MiB limit
            exitMillis: NOW, exitCode: 137, oomMillis: NOW, restarts: 1       | was OOMKilled at its 64 MiB limit
            oomMillis: NOW                                                    | had a process OOMKilled at its 64 MiB limit
            status: restarting, exitMillis: NOW, exitCode: 3, restarts: 2     | crash-loops: exit code 3
            status: created, error: "port is already allocated"               | cannot start: port is already allocated
            health: unhealthy, checkExitCode: 7                               | fails its health check: exit code 7, without output
            """)
    void onlyUnplannedTroubleAlerts(String fields, String alert) throws Exception {
        assertThat(alertsWithin(400, container("web", fields)))
                .isEqualTo(alert == null ? Set.of() : Set.of("shop/web on h1 " + alert));
    }

    @Test
    void aVictimNamesTheDependencyThatIsDownWithIt() throws Exception {
        String web = container("web", "health: unhealthy, depends_on: 'db:service_started:false'");
        assertThat(alertsWithin(600, web, container("db", "status: paused")))
                .contains("shop/db on h1 is paused; also down: web");
        assertThat(needs()).isEqualTo(Map.of("db", 0, "web", 1));

        alertsWithin(30, web, container("db", "health: healthy"));
        assertThat(needs()).isEqualTo(Map.of("web", 0));
    }

    /** By workload, how many of its dependencies are down with it. */
    private Map<String, Integer> needs() throws Exception {
        GossamerConfig config = ConfigLoader.load(Optional.empty(), Map.of(), Map.of());
        return watcher.check(config).getTroublesList().stream()
                .collect(Collectors.toMap(WorkloadReport.Trouble::getName, WorkloadReport.Trouble::getNeedsCount));
    }

    @Test
    void anOomKillStaysTheContainersAfterItIsStopped() throws Exception {
        alertsWithin(
                10, container("db", "status: restarting, exitMillis: NOW, exitCode: 137, oomMillis: NOW, restarts: 2"));
        alertsWithin(10, container("db", "status: exited, exitMillis: NOW, exitPlanned: true"));
        watcher.pods.setWatched(true);
        assertThat(watcher.pods.sawOomKill()).isTrue();
        clock.advance(Duration.ofMinutes(1).toNanos());
        assertThat(watcher.pods.sawOomKill()).isFalse();
    }

    @Test
    void aLostReplicaIsNoOutage() throws Exception {
        assertThat(alertsWithin(400, container("web1", "status: paused"), container("web2", "restarts: 0")))
                .containsExactly("shop/web on h1 has 1 of 2 containers ready: web1 is paused");
    }

    @Test
    void aDeployIsOneChangeAndScalingAnother() throws Exception {
        String rebuilt = "imageId: i2, createdMillis: 2";
        alertsWithin(10, container("web1", "restarts: 0"));
        alertsWithin(10, container("web1", "removedMillis: NOW"));
        alertsWithin(40, container("web1", "removedMillis: NOW"), container("web2", rebuilt));
        alertsWithin(40, container("web2", rebuilt), container("web3", rebuilt));
        assertThat(changes)
                .map(Change::getSummary)
                .containsExactly(
                        "shop/web on h1 was recreated with a new build of app",
                        "shop/web on h1 was scaled from 1 to 2");
    }

    @Test
    void aSilentHelperOrADamagedFileIsNoSignOfHealth() throws Exception {
        GossamerConfig config = ConfigLoader.load(Optional.empty(), Map.of(), Map.of());
        alertsWithin(10, container("web", "status: paused"));
        clock.advance(Duration.ofMinutes(1).toNanos());
        assertThat(watcher.check(config).getCurrent()).isFalse();
        assertThat(watcher.problems()).singleElement().asString().contains("the helper last reported");
        Files.writeString(file, "{version: 1, conta");
        assertThat(watcher.check(config).getCurrent()).isFalse();
        assertThat(watcher.problems()).singleElement().asString().contains("cannot be read");
    }

    @Test
    void aLostNetworkAndANewLimitAreChanges() throws Exception {
        alertsWithin(10, container("db", "networks: [front, back]"));
        alertsWithin(30, container("db", "networks: [front], pidsLimit: 8"));

        assertThat(changes)
                .map(Change::getSummary)
                .containsExactly(
                        "shop/db on h1 was disconnected from the network back", "shop/db on h1 got a pids limit of 8");
    }

    @Test
    void aStoppedDependencyExplainsAllThatCrashWithoutIt() throws Exception {
        String crashing = "status: restarting, exitMillis: NOW, exitCode: 1, restarts: 3, depends_on: db";

        assertThat(alertsWithin(
                        600,
                        container("mail", crashing),
                        container("pdf", crashing),
                        container("db", "status: exited, changedMillis: NOW, exitPlanned: true")))
                .contains("shop/db on h1 was stopped; also down: mail, pdf");
        assertThat(needs()).isEqualTo(Map.of("db", 0, "mail", 1, "pdf", 1));
    }

    @ParameterizedTest
    @CsvSource({"true, started", "false, started", "true, removed", "false, not needed"})
    void aStoppedDependencyKeepsItsAlertAfterARestartOrALossOfSight(
            boolean restart, String ending, @TempDir Path directory) throws Exception {
        String page = "shop/db on h1 was stopped; also down: web";
        String stopped = "status: exited, changedMillis: NOW, exitPlanned: true";
        String web = container("web", "health: unhealthy, depends_on: db");
        String db = container("db", stopped);
        assertThat(alertsWithin(600, web, db)).contains(page);
        if (restart) {
            create(directory);
        } else {
            clock.advance(Duration.ofMinutes(1).toNanos());
            assertThat(needs()).isEmpty();
        }

        watcher.tracker.useOpenAlerts(List.of(unavailable("db", "h2"), unavailable("web", "h1")));
        assertThat(alertsWithin(60, web, db)).doesNotContain(page);
        watcher.tracker.useOpenAlerts(List.of(unavailable("db", "h1"), unavailable("web", "h1")));
        assertThat(alertsWithin(60, web, db)).contains(page);

        switch (ending) {
            case "started" -> alertsWithin(10, web, container("db", "restarts: 0"));
            case "removed" -> alertsWithin(10, web, container("db", stopped + ", removedMillis: NOW"));
            default -> alertsWithin(10, container("web", "health: healthy, depends_on: db"), db);
        }
        assertThat(needs()).doesNotContainKey("db");
    }

    private static AlertRecord unavailable(String service, String host) {
        return AlertRecord.newBuilder()
                .setRule(HostRule.WORKLOAD_UNAVAILABLE.label())
                .setKey(new WorkloadId("shop", "Compose", service, host).key())
                .build();
    }

    @Test
    void anApplicationStaysDownAfterItsFailedMigrationIsRemoved() throws Exception {
        String app = container("app", "status: created, depends_on: migrate");
        String failed = "status: exited, exitMillis: NOW, exitCode: 1";

        assertThat(alertsWithin(60, app, container("migrate", failed)))
                .contains("shop/migrate on h1 has exited: exit code 1; also down: app");
        assertThat(needs()).isEqualTo(Map.of("migrate", 0, "app", 1));
        assertThat(alertsWithin(120, app, container("migrate", failed + ", removedMillis: NOW")))
                .containsExactly("shop/app on h1 was not started, because a service that it depends on failed");
    }

    @Test
    void aLaterStopDoesNotExplainACrash() throws Exception {
        String app = container("app", "status: exited, exitMillis: NOW, exitCode: 1, depends_on: db");
        alertsWithin(50, app, container("db", "restarts: 0"));

        assertThat(alertsWithin(120, app, container("db", "status: exited, changedMillis: NOW")))
                .containsExactly("shop/app on h1 has exited: exit code 1");
    }

    @Test
    void aContainerThatCannotBeInspectedIsNamedAndHidesNoOther() throws Exception {
        assertThat(alertsWithin(
                        60,
                        container("web", "inspectProblem: 'the engine has not answered'"),
                        container("db", "status: paused")))
                .containsExactly("shop/db on h1 is paused");
        assertThat(watcher.problems())
                .containsExactly(
                        "The container web on h1 is not watched: the engine has not answered. Try `docker inspect`.");
    }

    @Test
    void blindnessIsWarnedOfUnlessTheEngineWasStoppedOnPurpose() throws Exception {
        GossamerConfig config = ConfigLoader.load(Optional.empty(), Map.of(), Map.of());
        BlindSources sources = new BlindSources("h1");
        sources.add("docker", watcher::unplannedBlindness);
        IntFunction<List<HostCondition>> after = seconds -> {
            clock.advance(Duration.ofSeconds(seconds).toNanos());
            watcher.check(config);
            return sources.check(config, clock.monotonicNanos());
        };
        alertsWithin(10, container("web", "restarts: 0"));

        assertThat(watcher.pods.lacksLogsOf("shop/web")).isFalse();
        assertThat(after.apply(14)).isEmpty();
        assertThat(watcher.pods.lacksLogsOf("shop/web")).isTrue();
        assertThat(after.apply(46)).isEmpty();
        assertThat(after.apply(290)).isEmpty();
        assertThat(watcher.pods.lacksLogsOf("shop/web")).isTrue();
        assertThat(watcher.pods.lacksLogsOf("nginx")).isFalse();
        assertThat(after.apply(10))
                .singleElement()
                .extracting(HostCondition::getSummary)
                .asString()
                .startsWith("h1 is not fully watched.")
                .contains("the helper last reported", "gossamer-docker");

        for (boolean planned : List.of(false, true)) {
            Files.writeString(
                    file,
                    "{version: 1, problem: 'cannot read it', engineStopped: %s, containers: {%s}}"
                            .formatted(planned, container("web", "status: exited")));
            Files.setLastModifiedTime(file, FileTime.fromMillis(clock.wallMillis()));
            assertThat(after.apply(10)).hasSize(planned ? 0 : 1);
        }
    }

    @Test
    void aKamalDeployIsAChangeOfOneWorkload() throws Exception {
        String kamal = "tool: Kamal, config-hash: '', project: blog, service: web, ";
        String old = container("web1", kamal + "status: exited, exitMillis: NOW, exitPlanned: true");
        String next = kamal + "image: 'blog:b', imageId: i2, createdMillis: 2";
        alertsWithin(10, container("web1", kamal + "image: 'blog:a'"));

        assertThat(alertsWithin(400, old, container("web2", next))).isEmpty();
        assertThat(changes).map(Change::getSummary).containsExactly("blog/web on h1 was recreated with blog:b");
        assertThat(alertsWithin(60, old, container("web2", next + ", status: paused")))
                .containsExactly("blog/web on h1 is paused");
    }

    @Test
    void aKamalDeployOfTheSameImageUnderANewTagIsAChange() throws Exception {
        String kamal = "tool: Kamal, config-hash: '', project: blog, service: web, ";
        alertsWithin(10, container("web1", kamal + "image: 'blog:a'"));
        alertsWithin(10, container("web2", kamal + "image: 'blog:b', createdMillis: 2"));

        assertThat(changes).map(Change::getSummary).containsExactly("blog/web on h1 was recreated with blog:b");
    }

    @Test
    void aRollbackToAnOldContainerIsAChangeThatItsCrashDoesNotUndo() throws Exception {
        String kamal = "tool: Kamal, config-hash: '', project: blog, service: web, ";
        String stopped = ", status: exited, exitMillis: NOW, exitPlanned: true";
        String old = kamal + "image: 'blog:a'";
        String next = kamal + "image: 'blog:b', imageId: i2, createdMillis: 2";
        alertsWithin(10, container("web1", old + stopped), container("web2", next));
        String retired = container("web2", next + stopped);
        alertsWithin(10, container("web1", old), retired);
        alertsWithin(10, container("web1", old + ", status: exited, exitMillis: NOW, exitCode: 1"), retired);

        assertThat(changes)
                .filteredOn(change -> change.getKind().equals("deploy"))
                .map(Change::getSummary)
                .containsExactly("blog/web on h1 was recreated with blog:a");
    }

    @Test
    void theListSaysThatSwarmsTasksAreLeftOut() throws Exception {
        alertsWithin(10, container("web", "orchestrated: true, swarm: true"));

        assertThat(watcher.notes()).singleElement().asString().startsWith("Swarm's tasks are left out");
        assertThat(watcher.problems()).isEmpty();
    }

    @Test
    void anEngineThatIsStoppedWithItsContainersIsWarnedOf() throws Exception {
        alertsWithin(10, container("web", "restarts: 0"), container("old", "status: exited, exitPlanned: true"));
        Files.writeString(
                file, Files.readString(file).replace("version: 1", "version: 1, problem: x, engineStopped: true"));
        clock.advance(Duration.ofSeconds(10).toNanos());
        Files.setLastModifiedTime(file, FileTime.fromMillis(clock.wallMillis()));
        watcher.check(ConfigLoader.load(Optional.empty(), Map.of(), Map.of()));

        assertThat(watcher.unplannedBlindness())
                .contains("Docker was stopped while it ran 1 container. Start it with `systemctl start docker`.");
    }
}
