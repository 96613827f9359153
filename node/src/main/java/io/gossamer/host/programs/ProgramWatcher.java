package io.gossamer.host.programs;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.os.Cgroups;
import io.gossamer.core.os.ProcFiles;
import io.gossamer.core.os.UnitFiles;
import io.gossamer.core.os.sockets.DiagSockets;
import io.gossamer.core.os.sockets.HostAddress;
import io.gossamer.core.os.sockets.ProcSockets;
import io.gossamer.core.os.sockets.TcpSocket;
import io.gossamer.core.os.sockets.UnixSocket;
import io.gossamer.history.hosts.HostsConfig;
import io.gossamer.inventory.FailedUnit;
import io.gossamer.inventory.HostWatchConfig;
import io.gossamer.inventory.LocalCallers;
import io.gossamer.inventory.Phrases;
import io.gossamer.inventory.Pods;
import io.gossamer.proto.CallReport;
import io.gossamer.proto.Change;
import io.gossamer.proto.HostCondition;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.Program;
import io.gossamer.proto.ProgramCall;
import io.gossamer.proto.ProgramListener;
import io.gossamer.proto.ProgramSample;
import io.gossamer.proto.ProgramsRequest;
import io.gossamer.proto.SocketSample;
import io.gossamer.text.Escape;
import io.gossamer.time.Clock;
import io.gossamer.topology.Product;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This host's programs: scans them, lists them and says which uses the most of a resource. For one thread. */
public final class ProgramWatcher implements AutoCloseable {
    /** How often {@link #scan} is to be called. */
    public static final Duration PERIOD = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(ProgramWatcher.class);
    private static final Duration FULL_PERIOD = Duration.ofSeconds(20);
    private static final int LISTED_MAX = 200;

    /** Names the service whose spans a process sends. */
    public interface Services {
        Optional<String> of(long pid, String container);

        /** A program's name as a service without a known process spells it, or else unchanged. */
        String spelling(String program);
    }

    /** A program and its amount of some resource. */
    public record Usage(String program, double amount) {}

    private final String node;
    private final Clock clock;
    private final ProcFiles proc;
    private final Services services;
    private final Pods pods;
    private final SocketLimits limits;
    private final Consumer<Change> changes;
    private final ProcessTable table;
    private final DiagSockets diag = new DiagSockets();
    private final KernelExits exits;
    private final Discovery discovery;
    private final UserNames users;
    private final InstanceNames instances;
    private List<ProcessEntry> namedRoots = List.of();
    private final ServerTracker tracker;
    private final ServerFile serverFile;
    private final Optional<UnitTracker> units;
    private List<ProgramProblem> problems = List.of();
    private volatile List<FailedUnit> failedUnits = List.of();
    private final WorkerRenewals renewals = new WorkerRenewals();
    private final CallHistory calls = new CallHistory();
    private final CallHistory unixCalls = new CallHistory();
    private final UnixServers unixServers = new UnixServers();
    private final UnitGroups unitGroups = new UnitGroups();
    private final UnitFiles unitFiles;
    /** The services that have a timer. */
    private Set<String> timers = Set.of();

    private Set<String> addedTimers = Set.of();
    private volatile @Nullable Timers timerReader;
    private final UnitJournal journal;
    private final ProgramMeter meter;
    private List<ProgramSample> used = List.of();

    private final long ownPid;
    private final SocketSampler sampler;
    private int scansSinceSample = Integer.MAX_VALUE / 2;
    private boolean sampleQuickly;
    /** An incident needs current figures of CPU use, which only a full scan gives. */
    private boolean explaining;

    private boolean useDiag = true;
    private long fullScanNanos;
    private long scannedMillis;
    private long bootMillis;
    private long oomKills = Long.MAX_VALUE;
    private long oomKillNanos;
    private boolean sawOomKill;
    private HostWatchConfig config;
    private volatile String failure = "";

    public ProgramWatcher(
            String node,
            Clock clock,
            HostsConfig host,
            HostWatchConfig config,
            Path dataDirectory,
            UnitJournal journal,
            Pods pods,
            SocketLimits limits,
            Services services,
            Consumer<Change> changes) {
        this.pods = pods;
        this.journal = journal;
        this.limits = limits;
        this.node = node;
        this.clock = clock;
        this.config = config;
        this.services = services;
        this.changes = changes;
        proc = new ProcFiles(host.procfs());
        ownPid = ProcFiles.numberAfter(proc.text("self/stat"), "").orElse(0);
        Cgroups cgroups = new Cgroups(host.procfs(), host.sysfs());
        table = new ProcessTable(proc, cgroups, host.cgroup());
        exits = new KernelExits(
                table, clock, journal, pods, ownPid == ProcessHandle.current().pid());
        // Hosts that are control groups of one machine share its units.
        units = Systemd.isRunning()
                        && host.cgroup().isEmpty()
                        && proc.text("1/comm").matches("(systemd\n)?")
                ? Optional.of(new UnitTracker(node, new Systemd(), journal, new OldFailures(dataDirectory)))
                : Optional.empty();
        unitFiles = new UnitFiles(config.root());
        if (units.isPresent()) {
            unitGroups.watch(cgroups.unified("/"));
        }
        users = new UserNames(config.root());
        instances = new InstanceNames(dataDirectory, users::of);
        discovery = new Discovery(
                proc, table, this::listSockets, units.isPresent() ? Systemd::socketServices : SocketUnits.NONE);
        sampler = new SocketSampler(
                table,
                discovery,
                pods,
                limits,
                family -> SocketSample.Instance.newBuilder()
                        .setName(name(family))
                        .setService(service(family).orElse(""))
                        .setStartedMillis(bootMillis + family.root().startTicks * 1000 / ProcessTable.TICKS_PER_SECOND),
                ownPid);
        meter = new ProgramMeter(proc, cgroups, table, new ProgramMeter.Names() {
            @Override
            public String of(Family family) {
                Scope scope = family.scope();
                boolean unnamed = !scope.container().isEmpty()
                        && pods.find(scope.platformId()).isEmpty()
                        && service(family).isEmpty();
                return name(family) + (unnamed ? " (" + scope.shortContainer() + ")" : "");
            }

            @Override
            public boolean isJob(String unit) {
                return ProgramWatcher.this.isJob(unit);
            }
        });
        long[] range = proc.numbers("sys/net/ipv4/ip_local_port_range");
        // A range that was widened down into the ports of servers says nothing about them.
        long first = range.length == 2 ? Math.max(32_768, range[0]) : 32_768;
        long last = range.length == 2 ? range[1] : 60_999;
        tracker = new ServerTracker(
                node,
                table,
                exits,
                this::name,
                port -> port >= first && port <= last && port != 50_051,
                this::recordChange);
        serverFile = new ServerFile(dataDirectory, bootIdentity());
        fullScanNanos = clock.monotonicNanos() - FULL_PERIOD.toNanos();
    }

    /** A container shares its kernel's boot id, so the start time of the first process counts too. */
    private String bootIdentity() {
        String[] stat = proc.text("1/stat").replaceFirst("(?s).*\\) ", "").split(" ", -1);
        return proc.text("sys/kernel/random/boot_id").strip() + " " + (stat.length > 19 ? stat[19] : "");
    }

    private void listSockets(int states, Consumer<TcpSocket> each) throws IOException {
        if (useDiag) {
            try {
                diag.list(states, each);
                return;
            } catch (IOException e) {
                if (scannedMillis != 0) {
                    throw e;
                }
                useDiag = false;
                LOG.debug("Reading sockets from /proc, because sock_diag is unavailable", e);
            }
        }
        new ProcSockets(proc.path("net")).list(states, each);
    }

    private String name(Family family) {
        if (family.root().pid == ownPid) {
            return LocalCallers.DAEMON;
        }
        return service(family)
                .or(() -> pods.find(family.scope().platformId()).map(Pods.Identity::service))
                .orElseGet(() -> family.scope().container().isEmpty()
                        ? instances.name(plainName(family), family)
                        : plainName(family));
    }

    private String plainName(Family family) {
        // The commands of a job come and go, and most are never seen.
        if (isJob(family.scope().unit()) && Product.ofCommand(family.command()).isEmpty()) {
            return Escape.line(KnownPrograms.ofUnit(family.scope().unit()));
        }
        String known = KnownPrograms.name(family.command(), family.scope());
        String application = family.root().application;
        return Escape.line(
                known.equals(family.command()) && !application.isEmpty() ? services.spelling(application) : known);
    }

    private boolean isJob(String unit) {
        return !timers.isEmpty()
                && !unit.isEmpty()
                && (timers.contains(KnownPrograms.ofUnit(unit))
                        || timers.contains(unit.substring(0, unit.indexOf('@') + 1)));
    }

    /** Containers and traced programs have names of their own. What a logged-in user runs counts only if it listens. */
    private void nameInstances(List<Discovery.Listening> listening, boolean full) {
        List<ProcessEntry> serving = listening.stream()
                .flatMap(each -> Stream.ofNullable(each.family()))
                .map(Family::root)
                .toList();
        List<ProcessEntry> roots = Stream.concat(
                        serving.stream(), discovery.families().stream().map(Family::root))
                .toList();
        if (!full && roots.equals(namedRoots)) {
            return;
        }
        namedRoots = roots;
        List<InstanceNames.Instance> running = new ArrayList<>();
        Set<InstanceNames.Instance> servers = new HashSet<>();
        for (Family family : discovery.families()) {
            boolean serves = serving.contains(family.root());
            if ((serves || !(family.scope().isSession() || KnownPrograms.isWrapper(family.command())))
                    && family.scope().container().isEmpty()
                    && service(family).isEmpty()) {
                InstanceNames.Instance instance = InstanceNames.Instance.of(plainName(family), family);
                if (family.root().pid != ownPid && !instance.program().equals(LocalCallers.DAEMON)) {
                    running.add(instance);
                    servers.addAll(serves ? Set.of(instance) : Set.of());
                }
            }
        }
        instances.update(running, servers);
    }

    private Optional<String> service(Family family) {
        return services.of(family.root().pid, family.scope().container());
    }

    /** A failed scan changes nothing, so that it cannot make servers look gone. */
    public void scan(HostWatchConfig current) {
        config = current;
        long now = clock.monotonicNanos();
        boolean full = now - fullScanNanos
                >= Math.min(
                        FULL_PERIOD.toNanos() / (explaining ? 4 : 1),
                        current.establishedAfter().toNanos() / 3);
        discovery.setPublished(pods.publishedPorts());
        List<Discovery.Listening> listening;
        try {
            listening = discovery.scan(
                    full, tracker.watched(), tracker.stalled(), sampleQuickly || tracker.isSearching(now));
            failure = "";
        } catch (IOException e) {
            failure = "Failed to list this host's sockets, so programs are not watched: " + e.getMessage()
                    + ". Check host.procfs.";
            return;
        }
        if (discovery.networks().stream()
                .anyMatch(network -> network.listeners().size() >= SocketLimits.LISTENERS_MAX)) {
            limits.listenersCut.incrementAndGet();
        }
        boolean first = scannedMillis == 0;
        scannedMillis = clock.wallMillis();
        ServerTracker.Scan scan = new ServerTracker.Scan(current, now, scannedMillis, full, isDuringOomKill(now));
        if (full && units.isPresent()) {
            timers = unitFiles.names("timer");
            addedTimers = unitFiles.added("timer");
        }
        nameInstances(listening, full);
        tracker.update(listening, discovery.families(), scan);
        if (first) {
            tracker.recall(serverFile.load(), exits::hasUnitEnded, now);
        }
        serverFile.save(tracker.established());
        problems = units.map(all -> all.update(tracker.servers(), tracker.problems(), scan))
                .orElseGet(tracker::problems);
        failedUnits = units.map(UnitTracker::failedDaemons).orElse(List.of()).stream()
                .filter(unit -> tracker.servers().stream()
                        .noneMatch(server -> server.listening != null && server.name.equals(unit.program())))
                .toList();
        meter.readShortRuns(unitGroups.takeCreated(), now / 1_000_000);
        if (full) {
            fullScanNanos = now;
            measureUse(now);
            bootMillis = scannedMillis
                    - 10
                            * ProcFiles.numberAfter(proc.text("uptime").replace(".", ""), "")
                                    .orElse(0);
            rememberCalls();
            renewals.update(
                    discovery.families(),
                    (scannedMillis - bootMillis) * ProcessTable.TICKS_PER_SECOND / 1000,
                    this::recordRenewal);
        }
    }

    /** The timers that an administrator has added, if it is time to read them. Call it after each scan. */
    public Optional<List<TimerState>> readTimers() {
        long now = clock.monotonicNanos() / 1_000_000;
        Timers reader = timerReader;
        if (reader == null && !addedTimers.isEmpty()) {
            reader = new Timers(journal, now);
            timerReader = reader;
        }
        return reader == null ? Optional.empty() : reader.read(addedTimers, config, now, clock.wallMillis());
    }

    /** Any thread. */
    public Optional<String> timerProblem() {
        Timers reader = timerReader;
        return reader == null ? Optional.empty() : reader.problem();
    }

    private void measureUse(long nowNanos) {
        Set<ProcessEntry> serving = new HashSet<>();
        Map<String, Integer> restarts = new HashMap<>();
        for (Server server : tracker.servers()) {
            serving.add(server.process);
            // A container that only its id names has its restarts counted by its control group.
            if (server.scope.container().isEmpty()
                    || pods.find(server.scope.platformId()).isPresent()) {
                restarts.merge(server.name, server.restarts, Integer::sum);
            }
        }
        for (UnixServers.Entry server : unixServers.all()) {
            server.families.forEach(family -> serving.add(family.root()));
            restarts.merge(server.name, server.restarts, Integer::sum);
        }
        used = meter.add(
                new ProgramMeter.Scan(discovery.families(), serving, restarts),
                Collections.min(List.of(ProgramMeter.PERIOD, config.establishedAfter())),
                nowNanos / 1_000_000);
    }

    /** What each program has used in a period that the latest scan has ended, or nothing. */
    public List<ProgramSample> takeUse() {
        List<ProgramSample> taken = used;
        used = List.of();
        return taken;
    }

    /**
     * Samples the sockets if that is due. Call it after each scan.
     *
     * @param urgent whether an incident is being explained
     */
    public Optional<SocketSample> sampleSockets(boolean urgent) {
        explaining = urgent;
        sampleQuickly = urgent || tracker.servers().stream().anyMatch(server -> server.queue.queued() > 0);
        if (!failure.isEmpty()
                || pods.isStarting()
                || ++scansSinceSample < sampler.scansPerSample(urgent, sampleQuickly)) {
            return Optional.empty();
        }
        scansSinceSample = 0;
        sampler.readContainers(urgent);
        try {
            List<UnixSocket> unix = new ArrayList<>();
            if (useDiag) {
                diag.listUnix(socket -> {
                    if (unix.size() < SocketLimits.REMEMBERED_MAX || socket.listening()) {
                        unix.add(socket);
                    }
                });
            }
            SocketSample sample = sampler.sample(
                    tracker.servers(),
                    this::listSockets,
                    new ProcSockets(proc.path("net")).listUdp(),
                    unix,
                    clock.wallMillis());
            rememberUnixSockets(sample.getAtMillis());
            return Optional.of(sample);
        } catch (IOException e) {
            LOG.debug("Failed to sample sockets; retrying at the next sample", e);
            return Optional.empty();
        }
    }

    private void rememberUnixSockets(long nowMillis) {
        unixServers.update(sampler.unixSockets(), tracker.servers(), this::name, nowMillis);
        for (UnixServers.Socket socket : sampler.unixSockets()) {
            if (unixServers.has(name(socket.owner()))) {
                socket.callers()
                        .forEach(caller -> unixCalls.add(
                                name(caller), Escape.line(socket.listener().path()), 0, 1, nowMillis));
            }
        }
        unixCalls.expire(nowMillis);
    }

    /** A large process takes a few seconds to end after the kernel has counted its kill. */
    private boolean isDuringOomKill(long now) {
        long count = ProcFiles.numberAfter(proc.text("vmstat"), "oom_kill ").orElse(0);
        if (count > oomKills) {
            sawOomKill = true;
            oomKillNanos = now;
        }
        oomKills = count;
        return sawOomKill && now - oomKillNanos <= 3 * PERIOD.toNanos() / 2;
    }

    private void rememberCalls() {
        Map<ProcessEntry, String> callers = new HashMap<>();
        tracker.servers().stream()
                .filter(server -> server.process != null)
                .forEach(server -> callers.put(server.process, server.id));
        for (Network network : discovery.networks()) {
            network.calls()
                    .forEach((call, connections) -> discovery
                            .familyOf(call.caller())
                            .filter(family -> family.root().pid != ownPid)
                            .ifPresent(family -> calls.add(
                                    callers.computeIfAbsent(family.root(), root -> key(family)),
                                    call.address().toInetAddress().getHostAddress(),
                                    call.port(),
                                    connections,
                                    scannedMillis)));
        }
        calls.expire(scannedMillis);
    }

    /** Programs that listen on no port are listed once per name and unit or container. */
    private String key(Family family) {
        return name(family) + " " + family.scope().unit() + family.scope().container();
    }

    private void recordChange(ServerTracker.Transition transition) {
        Server server = transition.server();
        Exit exit = transition.exit();
        changes.accept(Change.newBuilder()
                .setId("restart/" + node + "/" + server.id + "/" + transition.atMillis() / 1000)
                .setAt(Timestamps.fromMillis(transition.atMillis()))
                .setKind("restart")
                .setSource("host")
                .setHost(node)
                .setProgram(server.name)
                .setService(
                        server.process == null
                                ? ""
                                : services.of(server.process.pid, server.scope.container())
                                        .orElse(""))
                .setSummary(server.name + " on " + node + " restarted"
                        + (exit.kind() == Exit.Kind.CRASH ? " after a crash (" + exit.detail() + ")" : ""))
                .putLabels("ports", server.portList())
                .putLabels("exit", exit.kind().name().toLowerCase(Locale.ROOT))
                .build());
    }

    private void recordRenewal(Family family, long startTicks) {
        long atMillis = bootMillis + startTicks * 1000 / ProcessTable.TICKS_PER_SECOND;
        changes.accept(Change.newBuilder()
                .setId("workers/" + node + "/" + family.root().pid + "/" + atMillis / 1000)
                .setAt(Timestamps.fromMillis(atMillis))
                .setKind("restart")
                .setSource("host")
                .setHost(node)
                .setProgram(name(family))
                .setSummary(name(family) + " on " + node + " replaced all of its workers, as in a reload")
                .putLabels("workers", String.valueOf(family.members().size() - 1))
                .build());
    }

    public List<ProgramProblem> problems() {
        return problems;
    }

    /** The failed services of which no namesake is listening. Any thread. */
    public List<FailedUnit> failedUnits() {
        return failedUnits;
    }

    /** See {@link ServerTracker#resume}. */
    public void resume(HostCondition alert) {
        units.ifPresent(all -> all.resume(alert, clock.monotonicNanos()));
        if (!alert.getId().startsWith(UnitTracker.ID_PREFIX)) {
            tracker.resume(alert, clock.monotonicNanos());
        }
    }

    /** Drops the matching servers that are gone, and returns how many there were. */
    public int forget(String pattern) {
        tracker.servers().stream()
                .filter(server -> server.listening == null && server.matches(pattern))
                .forEach(server -> units.ifPresent(all -> all.forget(server.scope.unit())));
        return tracker.forget(pattern)
                + unixServers.forget(pattern)
                + units.map(all -> all.forget(pattern)).orElse(0);
    }

    /** The program that uses the most CPU, in cores. */
    public Optional<Usage> busiest() {
        return top(Family::cpuCores, discovery.families());
    }

    /** The program with the most resident memory, in bytes. */
    public Optional<Usage> largest() {
        return top(
                table::memoryBytes,
                discovery.families().stream()
                        .sorted(Comparator.comparingLong(Family::residentPages).reversed())
                        .limit(20)
                        .toList());
    }

    /** The program with the most processes in uninterruptible sleep, which usually means waiting for a disk. */
    public Optional<Usage> mostBlocked() {
        return top(
                family -> family.members().stream()
                        .filter(member -> member.state == 'D')
                        .count(),
                discovery.families());
    }

    /** The program with the most open descriptors in one process. */
    public Optional<Usage> mostDescriptors() {
        return top(
                family -> table.descriptors(family)
                        .map(ProcessTable.Descriptors::open)
                        .orElse(0L),
                discovery.families());
    }

    /** The server with the most open connections. */
    public Optional<Usage> mostConnections() {
        return tracker.servers().stream()
                .map(server -> new Usage(server.name, connections(server)))
                .filter(usage -> usage.amount() > 0)
                .max(Comparator.comparingDouble(Usage::amount));
    }

    private Optional<Usage> top(ToDoubleFunction<Family> amount, List<Family> families) {
        Map<String, Double> sums = new HashMap<>();
        families.forEach(family -> sums.merge(name(family), amount.applyAsDouble(family), Double::sum));
        return sums.entrySet().stream()
                .filter(sum -> sum.getValue() > 0)
                .max(Map.Entry.comparingByValue())
                .map(sum -> new Usage(sum.getKey(), sum.getValue()));
    }

    /** The established servers whose main process runs as one of these users. A container must also have mounted the device. */
    public List<String> serversWithFiles(Set<Integer> uids, String device) {
        return tracker.servers().stream()
                .filter(server -> server.established
                        && (server.process == null || server.process.pid != ownPid)
                        && uids.contains(server.uid))
                .filter(server -> server.process == null
                        || server.scope.container().isEmpty()
                        || proc.text(server.process.pid + "/mountinfo").contains(" " + device + " "))
                .map(server -> server.name)
                .distinct()
                .sorted()
                .toList();
    }

    /** The server that the kernel killed for lack of memory within the given time, even if it has restarted. */
    public Optional<String> oomVictim(Duration within) {
        return tracker.servers().stream()
                .filter(server -> Exit.OUT_OF_MEMORY.equals(server.exit == null ? server.lastCrash : server.exit)
                        && clock.monotonicNanos() - server.lostNanos < within.toNanos())
                .map(server -> server.name)
                .findFirst();
    }

    public Pods pods() {
        return pods;
    }

    /** Whether a workload's alert speaks for the latest OOM kill. */
    public boolean isOomKillOfPod() {
        return pods.sawOomKill();
    }

    /** The largest process that ended lately, with its resident bytes. */
    public Optional<Usage> largestEnded() {
        return table.largestGone()
                .map(process -> new Usage(
                        Escape.line(pods.find(process.scope.platformId())
                                .map(Pods.Identity::service)
                                .orElseGet(() -> instances.name(
                                        KnownPrograms.name(process.command, process.scope),
                                        new Family(process, List.of(process))))),
                        (double) process.residentPages * table.pageBytes()));
    }

    /** The program that these processes belong to, if it is only one. */
    public Optional<String> programOf(Collection<Integer> pids) {
        List<String> found = discovery.families().stream()
                .filter(family -> !KnownPrograms.isWrapper(family.command())
                        && family.members().stream().anyMatch(member -> pids.contains(member.pid)))
                .map(this::name)
                .distinct()
                .toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }

    /** Servers by name, then other programs by memory. Without {@code all}, others are listed only for their connections. */
    public HostPrograms list(ProgramsRequest request) {
        List<Program> listed = new ArrayList<>();
        Set<ProcessEntry> serving = new HashSet<>();
        for (Server server : tracker.servers()) {
            serving.add(server.process);
            listed.add(describe(server)
                    .addAllCalls(request.getConnections() ? callsOf(server.id, server.name) : List.of())
                    .build());
        }
        for (UnixServers.Entry server : unixServers.all()) {
            server.families.forEach(family -> serving.add(family.root()));
            listed.add(describe(server)
                    .addAllCalls(request.getConnections() ? callsOf(key(server.first()), server.name) : List.of())
                    .build());
        }
        for (Program unit : units.map(UnitTracker::list).orElse(List.of())) {
            listed.removeIf(server ->
                    server.getUnit().equals(unit.getUnit()) && server.getState().equals("stopped"));
            if (listed.stream().noneMatch(server -> server.getUnit().equals(unit.getUnit()))) {
                listed.add(unit);
            }
        }
        listed.sort(
                Comparator.comparing((Program program) -> program.getProblem().isEmpty())
                        .thenComparing(Program::getName, String.CASE_INSENSITIVE_ORDER));
        if (request.getAll() || request.getConnections()) {
            Map<String, String> byAddress = callers(List.of()).byAddress();
            discovery.families().stream()
                    .filter(family -> !serving.contains(family.root()))
                    .collect(Collectors.groupingBy(this::key))
                    .entrySet()
                    .stream()
                    .filter(group -> request.getAll()
                            || !callsOf(group.getKey(), name(group.getValue().get(0)))
                                    .isEmpty())
                    .map(group -> describe(merged(group.getValue()))
                            .setState("running")
                            .addAllCalls(
                                    request.getConnections()
                                            ? callsOf(
                                                    group.getKey(),
                                                    name(group.getValue().get(0)))
                                            : List.of()))
                    // Other hosts know a worker that listens on no port only by its address.
                    .map(program -> program.addAllAddresses(byAddress.keySet().stream()
                                    .filter(address -> program.getName().equals(byAddress.get(address)))
                                    .sorted()
                                    .toList())
                            .build())
                    .sorted(Comparator.comparingLong(Program::getMemoryBytes).reversed())
                    .forEach(listed::add);
        }
        HostPrograms.Builder reply = HostPrograms.newBuilder()
                .setNode(node)
                .addAllPrograms(listed.subList(0, Math.min(LISTED_MAX, listed.size())));
        if (listed.size() > LISTED_MAX) {
            reply.addNotes(Phrases.count(listed.size() - LISTED_MAX, "more program") + " are not listed.");
        }
        List<String> activated = discovery.activatedNames();
        if (listed.stream()
                .anyMatch(program -> program.getCommand().isEmpty()
                        && program.getListenersCount() > 0
                        && !activated.contains(program.getName()))) {
            reply.addNotes(
                    "Some ports have no known process. It is hidden from this daemon, or shares its user and control group with others.");
        }
        if (pods.equals(Pods.NONE)
                && discovery.families().stream()
                        .anyMatch(family -> family.command().equals("dockerd"))) {
            reply.addNotes(Pods.NO_DOCKER_HELPER);
        }
        if (!exits.seesAllExits()) {
            reply.addNotes(
                    "Before Linux 6.15, only systemd can tell a planned stop from a crash. Another server that ends raises only a warning, unless a service or target suffers, or it is in host.programs.expected.");
        }
        failure().ifPresent(reply::addNotes);
        return reply.build();
    }

    private List<ProgramCall> callsOf(String key, String name) {
        return Stream.concat(calls.of(key).stream(), unixCalls.of(name).stream())
                .toList();
    }

    /** The name, command, unit, container, state and main process of each server, then of other programs, except this daemon. Reads no file. */
    public List<Program> identities() {
        Set<ProcessEntry> serving = new HashSet<>();
        tracker.servers().forEach(server -> serving.add(server.process));
        unixServers.all().forEach(server -> server.families.forEach(family -> serving.add(family.root())));
        return Stream.of(
                        tracker.servers().stream()
                                .map(server -> identify(server.name, server.command, server.scope)
                                        .setState(state(server))
                                        .setPid(
                                                server.process == null || server.process.gone
                                                        ? 0
                                                        : server.process.pid)),
                        unixServers.all().stream()
                                .flatMap(server -> server.families.stream()
                                        .map(family -> identify(server.name, family.command(), family.scope())
                                                .setState(server.state())
                                                .setPid(family.root().gone ? 0 : family.root().pid))),
                        discovery.families().stream()
                                .filter(family ->
                                        !serving.contains(family.root()) && !KnownPrograms.isWrapper(family.command()))
                                .limit(LISTED_MAX)
                                .map(family -> identify(name(family), family.command(), family.scope())
                                        .setState("running")
                                        .setPid(family.root().pid)))
                .flatMap(each -> each)
                .filter(program -> program.getPid() != ownPid)
                .map(Program.Builder::build)
                .toList();
    }

    public LocalCallers callers(Collection<CallReport.Owner> owners) {
        return new CallerNames(discovery, pods, this::name, users, unitGroups).of(owners);
    }

    public void markCalled(String program, int port) {
        tracker.servers().stream()
                .filter(server -> server.name.equals(program))
                .forEach(server -> server.markCalled(port));
    }

    private static Family merged(List<Family> families) {
        return new Family(
                families.stream()
                        .map(Family::root)
                        .min(Comparator.comparingLong(root -> root.startTicks))
                        .orElseThrow(),
                families.stream().flatMap(family -> family.members().stream()).toList());
    }

    private Program.Builder describe(Family family) {
        Program.Builder program = identify(name(family), family.command(), family.scope())
                .setService(service(family).orElse(""))
                .setPid(family.root().pid)
                .setProcesses(family.members().size())
                .setStarted(Timestamps.fromSeconds(
                        (bootMillis + family.root().startTicks * 1000 / ProcessTable.TICKS_PER_SECOND) / 1000))
                .setCpuCores(family.cpuCores())
                .setMemoryBytes(table.memoryBytes(family));
        table.descriptors(family)
                .ifPresent(counted ->
                        program.setDescriptors((int) counted.open()).setDescriptorsLimit((int) counted.limit()));
        return program;
    }

    private Program.Builder identify(String name, String command, Scope scope) {
        Program.Builder program = Program.newBuilder();
        pods.find(scope.platformId())
                .ifPresent(pod -> program.setNamespace(pod.namespace())
                        .setWorkload(pod.workload())
                        .setPod(pod.name()));
        return program.setNode(node)
                .setName(name)
                .setCommand(command)
                .setUnit(scope.unit())
                .setContainer(scope.shortContainer())
                .setType(Product.ofCommand(command).map(Product::type).orElse("service"));
    }

    private Program.Builder describe(Server server) {
        Discovery.Listening listening = server.listening;
        Family family = listening == null ? null : listening.family();
        Program.Builder program = (family == null
                        ? identify(server.name, server.command, server.scope)
                        : describe(family))
                .setName(server.name)
                .setState(state(server))
                .setWatch(watch(server::matches))
                .setConnections(connections(server))
                .setRestarts(server.restarts);
        if (server.problem != null) {
            program.setProblem(server.problem.condition().getSummary());
        }
        if (listening == null) {
            server.ports.forEach(
                    port -> program.addListenersBuilder().setAddress("0.0.0.0").setPort(port));
            return program;
        }
        listening.sockets().stream()
                .sorted(Comparator.comparingInt(TcpSocket::localPort))
                .limit(32)
                .forEach(socket -> {
                    ProgramListener.Builder listener = program.addListenersBuilder()
                            .setAddress(text(socket.local()))
                            .setPort(socket.localPort())
                            .setQueued(socket.queued());
                    if (socket.backlog() > 0) {
                        listener.setBacklog(socket.backlog());
                    }
                });
        pods.find(server.scope.platformId()).ifPresent(pod -> {
            program.addAllAddresses(pod.addresses());
            server.ports.forEach(port ->
                    program.addAllServiceAddresses(pod.serviceAddresses().getOrDefault(port, List.of())));
        });
        if (listening.ownNetwork() && program.getAddressesCount() == 0) {
            listening.network().addresses().stream()
                    .map(ProgramWatcher::text)
                    .sorted()
                    .forEach(program::addAddresses);
        }
        DockerPorts.leadingTo(program.getAddressesList(), server.ports, discovery.published())
                .forEach(port ->
                        program.addPublishedBuilder().setAddress(port.address()).setPort(port.port()));
        return program;
    }

    private Program.Builder describe(UnixServers.Entry server) {
        Family first = server.first();
        return (server.isUp()
                        ? describe(merged(List.copyOf(server.families))).setConnections(server.connections)
                        : identify(server.name, first.command(), first.scope()))
                .setName(server.name)
                .setState(server.state())
                .setWatch(watch(server::matches))
                .setRestarts(server.restarts)
                .addAllListeners(server.listeners);
    }

    private String watch(Predicate<String> matches) {
        return config.ignored().stream().anyMatch(matches)
                ? "ignored"
                : config.expected().stream().anyMatch(matches) ? "expected" : "";
    }

    static String text(HostAddress address) {
        return address.equals(new HostAddress(0, 0))
                ? "::"
                : address.toInetAddress().getHostAddress();
    }

    private static int connections(Server server) {
        Discovery.Listening listening = server.listening;
        return listening == null
                ? 0
                : server.ports.stream()
                        .mapToInt(port -> listening.network().use(port).open)
                        .sum();
    }

    private static String state(Server server) {
        if (server.listening == null) {
            return !server.isFailing() && (server.exit == null || server.exit.kind() != Exit.Kind.CRASH)
                    ? "stopped"
                    : "down";
        }
        String rule = server.problem == null ? "" : server.problem.condition().getRule();
        return switch (rule) {
            case "program_crash_loop" -> "crash_loop";
            case "program_stuck" -> "stuck";
            case "program_descriptors" -> "out_of_descriptors";
            default -> server.established ? "established" : "listening";
        };
    }

    /** Why the latest scan failed, if it did. Any thread. */
    public Optional<String> failure() {
        return Optional.of(failure).filter(text -> !text.isEmpty()).or(() -> units.flatMap(UnitTracker::failure));
    }

    /** How often a process or server was left out because of a limit. Any thread. */
    public long skipped() {
        return table.skipped() + tracker.skipped();
    }

    @Override
    public void close() {
        unitGroups.close();
        exits.close();
        diag.close();
    }
}
