package io.gossamer.host.resources;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.TextFormat;
import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import io.gossamer.config.RuleNames;
import io.gossamer.host.programs.ProgramProblem;
import io.gossamer.host.programs.ProgramWatcher;
import io.gossamer.inventory.HostRule;
import io.gossamer.model.LinkDetail;
import io.gossamer.proto.HostCondition;
import io.gossamer.proto.HostSample;
import io.opentelemetry.proto.resource.v1.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceRulesTest {
    private static final long GIB = 1L << 30;
    private static final String DATA = "40 1 8:17 / /data rw - ext4 /dev/sdb1 rw\n";

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private Conditions conditions = new Conditions();
    private List<String> workloads = List.of();
    private DiskRules disks = new DiskRules("db-1", conditions, (uids, device) -> List.of(), path -> workloads);
    private final LoadRules load = new LoadRules("db-1", conditions, new Culprits() {
        @Override
        public Optional<ProgramWatcher.Usage> top(Resource resource) {
            return Optional.of(new ProgramWatcher.Usage("ffmpeg", resource == Resource.MEMORY ? 3.0 * GIB : 2));
        }

        @Override
        public Optional<String> oomVictim(HostSample sample) {
            return Optional.of("ffmpeg");
        }
    });
    private Mounts.State data = new Mounts.State(Mount.parse(DATA).get(0));
    private GossamerConfig config;
    private long seconds;

    @BeforeEach
    void loadDefaults() throws Exception {
        config = ConfigLoader.load(Optional.empty(), Map.of(), Map.of());
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    /** Judges every ten seconds, and returns each condition as it was first raised. */
    private List<String> pass(int duration, LongConsumer step) {
        Map<String, String> raised = new LinkedHashMap<>();
        for (long end = seconds + duration; seconds < end; seconds += 10) {
            conditions.begin(TimeUnit.SECONDS.toNanos(seconds));
            step.accept(TimeUnit.SECONDS.toNanos(seconds));
            conditions
                    .end()
                    .forEach(each -> raised.putIfAbsent(each.getRule(), each.getRule() + ": " + each.getSummary()));
        }
        return List.copyOf(raised.values());
    }

    private List<String> disk(int duration, LongSupplier freeOf100Gib, long freeInodes) {
        return pass(duration, nanos -> {
            long free = freeOf100Gib.getAsLong();
            data.usage = MountUsage.ofCounts(1, 100 * GIB, free, free, 100_000, freeInodes);
            data.space.add(nanos, free);
            disks.judge(data, config);
        });
    }

    private void restartDiskRules() {
        List<HostCondition> open = conditions.end();
        conditions = new Conditions();
        disks = new DiskRules("db-1", conditions, (uids, device) -> List.of(), path -> workloads);
        data = new Mounts.State(Mount.parse(DATA).get(0));
        open.forEach(alert -> conditions.resume(alert, TimeUnit.SECONDS.toNanos(seconds)));
    }

    private List<String> load(int duration, String text) throws IOException {
        HostSample sample = TextFormat.parse(text, HostSample.class);
        return pass(duration, nanos -> {
            load.add(sample, nanos, seconds * 1000);
            load.judge(config, 0, false, nanos, seconds * 1000);
        });
    }

    @Test
    void aSteadyFillWarnsHoursAheadAndTurnsCriticalInItsLastHalfHour() {
        assertThat(disk(23_000, () -> 26 * GIB - seconds * GIB / 900, 50_000))
                .containsExactly(
                        "host_disk_filling: /data on db-1 is 78% full (22 GiB left) and will be full in about 5 hours",
                        "host_disk_full: /data on db-1 is 98% full (2.0 GiB left) and will be full in about 30 minutes");
    }

    @ParameterizedTest
    @CsvSource({"26, 900, 4500, 4000, host_disk_filling", "9, 150, 300, 400, host_disk_full"})
    void aForecastOutlastsARestartUntilSpaceIsFreed(
            long freeGib, int secondsPerGib, int secondsBefore, int secondsAfter, String rule) {
        LongSupplier filling = () -> freeGib * GIB - seconds * GIB / secondsPerGib;
        disk(secondsBefore, filling, 50_000);
        restartDiskRules();
        for (int passed = 0; passed < secondsAfter; passed += 10) {
            assertThat(disk(10, filling, 50_000)).singleElement().asString().startsWith(rule);
        }

        restartDiskRules();
        disk(60, filling, 50_000);
        long freed = filling.getAsLong() + 2 * GIB;
        assertThat(disk(10, () -> freed, 50_000)).isEmpty();
    }

    @Test
    void aResumedForecastEndsOnceTheHistoryShowsNoGrowth() {
        disk(300, () -> 9 * GIB - seconds * GIB / 150, 50_000);
        restartDiskRules();
        assertThat(disk(900, () -> 7 * GIB, 50_000)).singleElement().asString().startsWith("host_disk_full");
        assertThat(disk(10, () -> 7 * GIB, 50_000)).isEmpty();
    }

    @Test
    void aFullDiskThatWasFreedDuringARestartAwaitsNoForecast() {
        disk(60, () -> 0, 50_000);
        restartDiskRules();
        disk(60, () -> 7 * GIB, 50_000);
        assertThat(disk(10, () -> 7 * GIB, 50_000)).isEmpty();
    }

    @Test
    void aSawtoothWarnsOnlyInItsFirstCyclesAndWhenItsCleanUpFails() {
        LongSupplier sawtooth = () -> 20 * GIB - seconds % 7_200 * 5 * GIB / 7_200;
        assertThat(disk(2 * 7_200, sawtooth, 50_000)).isNotEmpty();
        assertThat(disk(24 * 7_200, sawtooth, 50_000)).isEmpty();
        long start = seconds;
        assertThat(disk(10_800, () -> 20 * GIB - (seconds - start) * 5 * GIB / 7_200, 50_000))
                .singleElement()
                .asString()
                .contains("86% full", "will be full");
    }

    @Test
    void aNightlyDumpWarnsOnlyInItsFirstNightsUnlessItStaysOrTheUserSetALimit() throws Exception {
        LongSupplier dump =
                () -> 30 * GIB - (seconds % 86_400 < 7_200 ? Math.min(1_800, seconds % 86_400) * 22 * GIB / 1_800 : 0);
        assertThat(disk(2 * 86_400, dump, 50_000)).hasSize(2);
        assertThat(disk(2 * 86_400, dump, 50_000)).isEmpty();

        config = ConfigLoader.load(
                Optional.empty(),
                Map.of(),
                Map.of("alerting.rules", "{host_disk_filling: {parameters: {used_ratio: 0.9}}}"));
        assertThat(disk(86_400, dump, 50_000)).hasSize(1);
        loadDefaults();
        assertThat(disk(86_400, () -> 8 * GIB, 50_000)).hasSize(1);
    }

    @Test
    void aNightlyDumpStaysQuietAfterARestart(@TempDir Path directory) {
        LongSupplier dump =
                () -> 30 * GIB - (seconds % 86_400 < 7_200 ? Math.min(1_800, seconds % 86_400) * 22 * GIB / 1_800 : 0);
        long bootMillis = 1_800_000_000_000L;
        CycleFile file = new CycleFile(directory, 0, bootMillis);
        assertThat(disk(2 * 86_400, dump, 50_000)).hasSize(2);
        file.update(List.of(data), TimeUnit.SECONDS.toNanos(seconds));

        // After a reboot, the monotonic clock begins again.
        long rebootMillis = bootMillis + 1000 * seconds;
        seconds = 0;
        restartDiskRules();
        new CycleFile(directory, 0, rebootMillis).update(List.of(data), 0);
        assertThat(disk(2 * 86_400, dump, 50_000)).isEmpty();
    }

    @Test
    void aBurstOfWritesIsNoForecast() {
        assertThat(disk(7_200, () -> seconds < 3_600 ? 24 * GIB : 12 * GIB, 50_000))
                .isEmpty();
    }

    @Test
    void unknownFreeInodesRaiseNothingAndSpaceIsStillWatched() {
        assertThat(disk(600, () -> 90 * GIB, -1)).isEmpty();
        assertThat(disk(600, () -> 0, -1)).anyMatch(alert -> alert.startsWith("host_disk_full: /data on db-1 is full"));
    }

    @Test
    void impossibleCountsAreUnknown() {
        MountUsage unknown = new MountUsage(0, 0, 0, 0, Set.of(), false);
        assertThat(MountUsage.ofCounts(4_096, 100, -1, -1, 100, -1)).isEqualTo(unknown);
        assertThat(MountUsage.ofCounts(4_096, 100, 90, -1, 100, 1_000_000)).isEqualTo(unknown);
        assertThat(MountUsage.ofCounts(4_096, -1, 0, 0, -1, 0)).isEqualTo(unknown);
    }

    @Test
    void exhaustedInodesAreOneCriticalAlert() {
        assertThat(disk(600, () -> 50 * GIB, 0)).containsExactly("host_disk_full: /data on db-1 has run out of inodes");
    }

    @Test
    void onlyAFileSystemThatWasWritableOrFailedAlertsAsReadOnly() throws Exception {
        Mounts mounts = new Mounts(threads, mount -> new MountUsage(1, GIB, 0, 0, Set.of(), false));
        String others = "41 1 8:33 / /archive ro - ext4 /dev/sdc1 ro\n42 1 8:1 / / ro - ext4 /dev/sda1 rw\n";
        mounts.check(DATA + others, 0);
        Collection<Mounts.State> states = mounts.check(
                DATA.replace("sdb1 rw", "sdb1 ro") + others + "43 1 8:49 / /logs rw - ext4 /dev/sdd1 rw,emergency_ro\n",
                1);
        pass(20, nanos -> states.forEach(state -> disks.judge(state, config)));
        assertThat(conditions.end())
                .extracting(HostCondition::getSummary)
                .containsExactly("/data on db-1 has turned read-only", "/logs on db-1 has turned read-only");
    }

    @Test
    void imagesLayersAndBindMountsAreLeftOut() {
        assertThat(Mount.parse("""
                20 1 8:1 /var/www /a rw - ext4 /dev/sda1 rw
                21 1 8:1 / /mnt/my\\040disk rw shared:1 - ext4 /dev/sda1 rw
                22 1 7:0 / /snap/core/1 ro - squashfs /dev/loop0 ro
                23 1 0:50 / /var/lib/docker/overlay2/x/merged rw - overlay overlay rw
                24 1 0:51 / /var/lib/kubelet/pods/x/volumes/secret rw - tmpfs tmpfs rw
                25 1 8:65 / /var/lib/kubelet/pods/x/volumes/pvc rw - xfs /dev/sde1 rw
                26 1 0:52 / /run/user/1000 rw - tmpfs tmpfs rw
                27 1 0:53 / /nfs rw - nfs4 server:/export rw
                malformed
                """))
                .extracting(Mount::path)
                .containsExactly("/nfs", "/mnt/my disk", "/var/lib/kubelet/pods/x/volumes/pvc");
    }

    @Test
    void theDaemonsSandboxIsLeftOutButNotTheDiskOfItsData() {
        assertThat(Mount.parse("""
                30 1 0:60 / /var/lib/private ro - tmpfs tmpfs rw,size=4096k
                31 1 0:61 / /var/cache/private ro - tmpfs tmpfs rw,size=4096k
                32 1 0:62 / /var/log/private ro - tmpfs tmpfs rw,size=4096k
                33 30 8:17 / /var/lib/private/gossamer rw - ext4 /dev/sdb1 rw
                """)).extracting(Mount::path).containsExactly("/var/lib/private/gossamer");
    }

    @Test
    void aHungMountIsAskedOnceAndDoesNotHideTheOthers() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        Semaphore never = new Semaphore(0);
        Mounts mounts = new Mounts(threads, mount -> {
            if (mount.type().equals("nfs4") && asked.incrementAndGet() > 0) {
                never.acquireUninterruptibly();
            }
            return new MountUsage(1, GIB, 0, 0, Set.of(), false);
        });
        String mountinfo = "27 1 0:53 / /nfs rw - nfs4 server:/export rw\n" + DATA;
        AtomicLong nanos = new AtomicLong();
        await().until(() -> mounts.check(mountinfo, nanos.addAndGet(TimeUnit.SECONDS.toNanos(10))).stream()
                        .anyMatch(state -> state.usage != null)
                && !mounts.problems(mount -> true).isEmpty());
        assertThat(mounts.problems(mount -> true))
                .singleElement()
                .asString()
                .startsWith("The file system /nfs does not respond");
        assertThat(asked).hasValue(1);
        never.release();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cpu_busy: 1 cpu_pressure: 0.9 | 3500 | host_cpu: db-1 is short of CPU (100% busy); ffmpeg uses the most, 2.0 cores
            cpu_busy: 1 | 3500 | host_cpu: db-1 is short of CPU (100% busy); ffmpeg uses the most, 2.0 cores
            memory_used: 0.98 memory_pressure: 0.4 | 100 | host_memory: db-1 is running out of memory (98% used); ffmpeg uses the most, 3.0 GiB
            io_pressure: 0.8 | 1700 | host_io: Tasks on db-1 wait for I/O 80% of the time; ffmpeg has the most waiting processes
            conntrack_used: 1 | 10 | host_table_full: The connection tracking table on db-1 is full, so new connections are dropped; ffmpeg has the most, 2 connections
            oom_kills: 1 | 20 | host_oom_kill: The kernel killed 3 processes of ffmpeg on db-1 for lack of memory at 00:00 UTC
            """)
    void aShortageAlertsOnceItHasLasted(String sample, int quietSeconds, String alert) throws IOException {
        assertThat(load(quietSeconds, sample)).isEmpty();
        assertThat(load(120, sample)).containsExactly(alert);
        load(120, "");
        assertThat(load(10, "")).isEmpty();
    }

    @Test
    void resourcesThatAreFullyUsedWithoutAnyoneWaitingRaiseNothing() throws IOException {
        assertThat(
                        load(
                                7_200,
                                "cpu_busy: 1 cpu_pressure: 0.05 memory_used: 0.97 memory_pressure: 0 conntrack_drops: 50 conntrack_used: 0.01"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "20, false, PostgreSQL, 105, program, PostgreSQL, true",
        "20, false, PostgreSQL, 105, programs, 'PostgreSQL, Redis', true",
        "3600, false, PostgreSQL, 105, program, PostgreSQL, false",
        "-60, false, PostgreSQL, 105, program, PostgreSQL, false",
        "20, true, PostgreSQL, 105, program, PostgreSQL, false",
        "20, false, Redis, 106, program, PostgreSQL, false",
        "20, false, PostgreSQL, 106, program, PostgreSQL, false",
        "20, false, bystander, 106, mount, /data, false",
        "20, false, PostgreSQL, 105, mount, /data, false"
    })
    void aFullDiskSpeaksOnlyForAProgramThatHasFilesOnItAndThatItsPageNamed(
            int delaySeconds, boolean killed, String program, int uid, String label, String named, boolean linked) {
        HostCondition disk = HostRule.HOST_DISK_FULL
                .condition("/data", "", "/data is full")
                .putLabels(label, named)
                .build();
        HostCondition exit = HostRule.PROGRAM_DOWN
                .condition("p", "", program + " exited")
                .putLabels("program", program)
                .build();
        assertThat(Causes.link(
                                List.of(disk),
                                cause -> 0,
                                cause -> Set.of(105),
                                List.of(new ProgramProblem(
                                        exit, TimeUnit.SECONDS.toNanos(delaySeconds), false, killed, uid)))
                        .get(1))
                .extracting(HostCondition::getCauseRule, HostCondition::getSummary)
                .containsExactly(
                        linked ? "host_disk_full" : "", program + " exited" + (linked ? " after /data filled" : ""));
    }

    @ParameterizedTest
    @CsvSource({"ffmpeg, host_memory", "Redis, ''"})
    void aMemoryAlertSpeaksOnlyForAVictimThatItsPageNamed(String victim, String cause) throws IOException {
        load(200, "memory_used: 0.98 memory_pressure: 0.4");
        HostCondition exit = HostRule.PROGRAM_DOWN
                .condition("p", "", "killed")
                .putLabels("program", victim)
                .build();
        assertThat(Causes.link(
                        conditions.end(),
                        each -> 0,
                        each -> Set.of(),
                        List.of(new ProgramProblem(exit, 0, true, true, 105))))
                .extracting(HostCondition::getCauseRule)
                .containsExactly("", cause);
    }

    @Test
    void aDataDirectoryCountsOnlyForTheFileSystemThatItIsOn(@TempDir Path root) throws IOException {
        Path data = Files.createDirectories(root.resolve("var/lib/postgresql"));
        assumeTrue(Files.getAttribute(data, "unix:uid").equals(0), "only root can give a directory away");
        Files.setAttribute(data, "unix:uid", 105);
        List<Path> parents = List.of(root.resolve("var/lib"));
        assertThat(MountUsage.owners(root, parents, Set.of(root.toString()))).containsExactly(105);
        assertThat(MountUsage.owners(root, parents, Set.of(root.toString(), root + "/var")))
                .isEmpty();
        assertThat(MountUsage.owners(root, parents, Set.of(root.toString(), data.toString())))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'-5 -5', 5", "'5 5 0', -5", "'-5 0', ", "'-5', ", "'0 0 9', "})
    void aClockIsWrongOnlyIfMostOfAtLeastTwoPeersDisagreeWithIt(String peersAhead, Double offset) {
        ClockCheck check = new ClockCheck(false);
        check.observeDelays(Stream.of(peersAhead.split(" "))
                .map(each -> TimeUnit.SECONDS.toNanos(Long.parseLong(each)))
                .map(nanos -> new LinkDetail.OneWayDelay(0, 0, 0, nanos, nanos)));
        assertThat(check.offsetBeyond(2))
                .isEqualTo(offset == null ? OptionalDouble.empty() : OptionalDouble.of(offset));
    }

    @ParameterizedTest
    @CsvSource({"'',false", "3,true", "400,false", "3 -20 900,true", "3 400 900,false"})
    void peersWithTheSameTimeVouchForAnUnsynchronisedClock(String peersAheadMillis, boolean agrees) {
        ClockCheck check = new ClockCheck(false);
        check.observeDelays(Stream.of(peersAheadMillis.split(" "))
                .filter(each -> !each.isEmpty())
                .map(each -> TimeUnit.MILLISECONDS.toNanos(Long.parseLong(each)))
                .map(nanos -> new LinkDetail.OneWayDelay(0, 0, 0, nanos, nanos)));
        assertThat(check.agreesWithPeers()).isEqualTo(agrees);
    }

    @Test
    void everyRuleAndParameterCanBeConfigured() throws Exception {
        assertThat(Stream.of(HostRule.values()).map(HostRule::label))
                .containsExactlyInAnyOrderElementsOf(RuleNames.OF_HOSTS);
        for (HostRule rule : HostRule.values()) {
            assertThat(rule.definition(config).parameters().keySet())
                    .isEqualTo(RuleNames.CONFIGURABLE.parameters(rule.label()).keySet());
        }
        config = ConfigLoader.load(
                Optional.empty(), Map.of(), Map.of("alerting.rules.host_io.parameters.sustain_seconds", "10"));
        assertThat(load(30, "io_pressure: 1")).hasSize(1);
    }

    @Test
    void inAContainerTheHostsMountsHaveTheirOwnPaths() {
        String mountinfo = """
                20 1 8:1 /pods/x/etc-hosts /etc/hosts rw - ext4 /dev/sda1 rw
                21 1 8:1 / /host ro - ext4 /dev/sda1 rw
                22 1 8:2 / /host/srv/data rw - ext4 /dev/sda2 rw
                23 1 8:3 / /hostile rw - ext4 /dev/sda3 rw
                24 1 8:4 / /host/var/lib/kubelet/pods/x/volumes/pvc rw - ext4 /dev/sda4 rw
                """;
        assertThat(Mount.parse(Mount.below(Path.of("/host"), mountinfo)))
                .extracting(Mount::path)
                .containsExactly("/", "/srv/data");
        assertThat(Mount.parse(mountinfo.lines().findFirst().orElseThrow())).isEmpty();
    }

    @Test
    void whatTheChartCoversIsNotMeasured() {
        assertThat(Mount.parse(Mount.below(Path.of("/host"), """
                1 0 8:1 / /host ro - ext4 /dev/sda1 rw
                2 1 0:2 / /host/run rw - tmpfs tmpfs rw
                3 2 0:3 / /host/run/lock rw - tmpfs tmpfs rw
                4 1 8:2 / /host/runs rw - ext4 /dev/sda2 rw
                5 2 8:1 /var/lib/kubelet/pods/u/volumes/kubernetes.io~empty-dir/cover /host/run ro - ext4 /dev/sda1 rw
                """)))
                .extracting(Mount::path)
                .containsExactly("/", "/runs");
    }

    @Test
    void aFullDiskNamesTheWorkloadsOfItsVolumes() {
        workloads = List.of("shop/db");
        assertThat(disk(30, () -> 0, 50_000))
                .containsExactly("host_disk_full: /data on db-1 is full (0 B left); it holds files of shop/db");
    }
}
