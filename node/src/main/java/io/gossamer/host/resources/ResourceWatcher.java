package io.gossamer.host.resources;

import io.gossamer.config.GossamerConfig;
import io.gossamer.core.os.ProcFiles;
import io.gossamer.host.programs.ProgramProblem;
import io.gossamer.host.programs.ProgramWatcher;
import io.gossamer.host.programs.Scope;
import io.gossamer.inventory.HostRule;
import io.gossamer.inventory.HostWatchConfig;
import io.gossamer.inventory.Phrases;
import io.gossamer.inventory.Pods;
import io.gossamer.model.LinkSummary;
import io.gossamer.proto.CgroupSample;
import io.gossamer.proto.HostCondition;
import io.gossamer.proto.HostSample;
import io.gossamer.proto.MountSample;
import io.gossamer.time.Clock;
import io.opentelemetry.proto.resource.v1.Resource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Judges this host's resources, and joins the result with the problems of its programs. For one thread, except where noted. */
public final class ResourceWatcher {
    /** Shorter than the grace of a crashed server, so that a full disk is known before the crash that it causes. */
    private static final long CHECK_NANOS = Duration.ofMillis(3_500).toNanos();

    private static final long ARRAYS_NANOS = Duration.ofSeconds(15).toNanos();

    private static final int SAMPLED_MOUNTS_MAX = 8;
    /** An ended process is taken for an OOM victim only if it was at least this large. */
    private static final long VICTIM_BYTES_MIN = 256 << 20;

    private final String node;
    private final Clock clock;
    private final ProcFiles proc;
    private final Path root;
    private final ProgramWatcher programs;
    private final Conditions conditions = new Conditions();
    private final ExecutorService threads;
    private final Mounts mounts;
    private final CycleFile cycles;
    private final DiskRules disks;
    private final LoadRules load;
    private final ClockCheck clockCheck;
    private final Queue<HostSample> samples = new ArrayBlockingQueue<>(16);
    private final Map<String, Set<Integer>> ownersByMount = new HashMap<>();
    private List<HostCondition> raised = List.of();
    private long checkedNanos;
    private Map<String, String> degraded = Map.of();
    private long arraysDueNanos;
    private volatile List<MountSample> mountSamples = List.of();
    private volatile List<String> problems = List.of();

    /** @param threads may hang on a dead file system, one for each */
    public ResourceWatcher(
            String node,
            Clock clock,
            Path procfs,
            Path root,
            Path dataDirectory,
            ExecutorService threads,
            ProgramWatcher programs) {
        this.node = node;
        this.clock = clock;
        this.programs = programs;
        this.root = root;
        this.threads = threads;
        proc = new ProcFiles(procfs);
        mounts = new Mounts(
                threads,
                mount -> MountUsage.read(
                        mount, root, dataDirectory, () -> new ProcFiles(procfs).text("self/mountinfo")));
        cycles = new CycleFile(dataDirectory, clock.monotonicNanos(), clock.wallMillis());
        disks = new DiskRules(
                node,
                conditions,
                programs::serversWithFiles,
                path -> programs.pods().workloadsOn(root, path));
        load = new LoadRules(node, conditions, new ProgramCulprits());
        clockCheck = new ClockCheck(
                ProcFiles.numberAfter(proc.text("self/status"), "Seccomp:").orElse(1) == 0);
        checkedNanos = clock.monotonicNanos() - CHECK_NANOS;
        arraysDueNanos = checkedNanos;
    }

    private final class ProgramCulprits implements Culprits {
        @Override
        public Optional<ProgramWatcher.Usage> top(Resource resource) {
            return switch (resource) {
                case CPU -> programs.busiest();
                case MEMORY -> programs.largest();
                case IO -> programs.mostBlocked();
                case CONNECTIONS -> programs.mostConnections();
                case DESCRIPTORS -> programs.mostDescriptors();
            };
        }

        @Override
        public Optional<String> oomVictim(HostSample sample) {
            return programs.oomVictim(Duration.ofSeconds(20))
                    .or(() -> sample.getCgroupsList().stream()
                            .filter(group -> group.getOomKills() > 0)
                            .flatMap(group -> name(group).stream())
                            .findFirst())
                    .or(() -> programs.largestEnded()
                            .filter(ended -> ended.amount() >= VICTIM_BYTES_MIN)
                            .map(ProgramWatcher.Usage::program));
        }

        private Optional<String> name(CgroupSample group) {
            Scope scope = Scope.of(group.getPath(), 0);
            return group.getServicesList().stream()
                    .findFirst()
                    .or(() -> programs.pods().find(scope.platformId()).map(Pods.Identity::service))
                    .or(() -> Optional.of(scope.unit()).filter(unit -> !unit.isEmpty()))
                    .or(() -> Optional.of(scope.shortContainer())
                            .filter(id -> !id.isEmpty())
                            .map(id -> programs.programOf(group.getPidsList()).orElse("container " + id)));
        }
    }

    /** Any thread. */
    public void add(HostSample sample) {
        samples.offer(sample);
    }

    /** Any thread. */
    public void observe(List<LinkSummary> window) {
        clockCheck.observe(window);
    }

    /** Takes over an alert that was raised before this daemon started. */
    public void resume(HostCondition alert) {
        conditions.resume(alert, clock.monotonicNanos());
    }

    /**
     * Everything that is wrong on this host. Call it after each scan of the programs.
     *
     * @param moreRules those of other packages
     */
    public List<HostCondition> check(GossamerConfig config, BiConsumer<Conditions, GossamerConfig> moreRules)
            throws InterruptedException {
        long now = clock.monotonicNanos();
        List<ProgramProblem> failing = programs.problems();
        if (now - checkedNanos >= CHECK_NANOS) {
            checkedNanos = now;
            conditions.begin(now);
            judgeMounts(config, now);
            for (HostSample sample = samples.poll(); sample != null; sample = samples.poll()) {
                load.add(sample, now, clock.wallMillis());
            }
            long[] files = proc.numbers("sys/fs/file-nr");
            load.judge(
                    config,
                    files.length == 3 ? (double) files[0] / files[2] : 0,
                    programs.isOomKillOfPod() || failing.stream().anyMatch(problem -> isRecentOomKill(problem, now)),
                    now,
                    clock.wallMillis());
            judgeClock(config);
            judgeArrays(config, now);
            moreRules.accept(conditions, config);
            raised = conditions.end();
            ownersByMount
                    .keySet()
                    .retainAll(raised.stream().map(HostCondition::getId).toList());
        }
        return Causes.link(
                raised, conditions::onsetNanos, cause -> ownersByMount.getOrDefault(cause.getId(), Set.of()), failing);
    }

    private boolean isRecentOomKill(ProgramProblem problem, long now) {
        return problem.outOfMemory()
                && (now - problem.onsetNanos() < Duration.ofSeconds(40).toNanos()
                        || programs.oomVictim(Duration.ofSeconds(40)).isPresent());
    }

    private void judgeMounts(GossamerConfig config, long now) throws InterruptedException {
        List<MountSample> sampled = new ArrayList<>();
        Predicate<Mount> watched =
                mount -> config.section(HostWatchConfig.SECTION).watchesMount(mount.path());
        String mountinfo = Mount.below(root, proc.text("self/mountinfo"));
        Collection<Mounts.State> states = mounts.check(mountinfo, now);
        cycles.update(states, now);
        for (Mounts.State state : states) {
            if (watched.test(state.mount)) {
                if (state.usage != null) {
                    state.files = Objects.requireNonNullElseGet(
                            state.files,
                            () -> new GrownFiles(
                                    root, clock, () -> programs.pods().diskBytes()));
                    state.files.check(
                            state.mount, state.usage, () -> Mount.points(proc.text("self/mountinfo")), threads);
                }
                disks.judge(state, config);
            }
            MountUsage usage = state.usage;
            if (usage != null) {
                // Once space is freed the owners are no longer looked up, but the alert may last a little longer.
                if (!usage.owners().isEmpty()) {
                    ownersByMount.put(DiskRules.id(state.mount), usage.owners());
                }
                MountSample.Builder sample = MountSample.newBuilder()
                        .setPath(DiskRules.id(state.mount))
                        .setUsedBytes(usage.usedBytes())
                        .setAvailableBytes(usage.availableBytes())
                        .setSpaceUsed((float) usage.spaceUsed());
                if (usage.inodes() > 0) {
                    sample.setInodesUsed((float) usage.inodesUsed());
                }
                sampled.add(sample.build());
            }
        }
        mountSamples = sampled.stream()
                .sorted(Comparator.comparingDouble(sample -> -Math.max(sample.getSpaceUsed(), sample.getInodesUsed())))
                .toList();
        problems = mountinfo.isEmpty() && root.getNameCount() > 0
                ? List.of("Nothing is mounted at " + root + ", so no file system is watched. Check host.root.")
                : mounts.problems(watched);
    }

    private void judgeArrays(GossamerConfig config, long now) {
        if (now - arraysDueNanos >= 0) {
            arraysDueNanos = now + ARRAYS_NANOS;
            degraded = DiskArrays.degraded(proc);
        }
        HostRule rule = HostRule.HOST_ARRAY_DEGRADED;
        degraded.forEach((id, trouble) -> {
            if (config.section(HostWatchConfig.SECTION).watchesMount(id)) {
                String subject = id + " on " + node;
                conditions.holds(
                        rule,
                        id,
                        rule.parameter(config, "sustain_seconds"),
                        () -> rule.condition(
                                id,
                                subject,
                                (id.startsWith("/") ? "The array " : "The ZFS pool ") + subject + " " + trouble));
            }
        });
    }

    /** The conditions of the latest check that are raised. */
    public List<HostCondition> raised() {
        return raised;
    }

    private void judgeClock(GossamerConfig config) {
        HostRule rule = HostRule.HOST_CLOCK;
        OptionalDouble offset = clockCheck.offsetBeyond(rule.parameter(config, "offset_seconds"));
        if (offset.isPresent() || (clockCheck.isUnsynchronised() && !clockCheck.agreesWithPeers())) {
            conditions.holds(
                    rule,
                    "",
                    rule.parameter(config, "sustain_seconds"),
                    () -> rule.condition(
                            "",
                            node,
                            "The clock of " + node
                                    + (offset.isEmpty()
                                            ? " is not synchronised; check its NTP client"
                                            : " is " + Phrases.duration(Math.abs(offset.getAsDouble()))
                                                    + (offset.getAsDouble() > 0 ? " ahead of" : " behind")
                                                    + " its peers")));
        }
    }

    /** The fullest mounts, for the stored samples. Any thread. */
    public List<MountSample> fullestMounts() {
        List<MountSample> all = mountSamples;
        return all.subList(0, Math.min(SAMPLED_MOUNTS_MAX, all.size()));
    }

    /** What cannot be measured. Any thread. */
    public List<String> problems() {
        return problems;
    }
}
