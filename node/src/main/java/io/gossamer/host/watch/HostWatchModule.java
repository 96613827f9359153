package io.gossamer.host.watch;

import io.gossamer.config.GossamerConfig;
import io.gossamer.core.events.Topic;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.os.ProcFiles;
import io.gossamer.core.os.sockets.HostAddress;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.history.changes.ChangeLog;
import io.gossamer.history.hosts.HostsConfig;
import io.gossamer.history.hosts.HostsModule;
import io.gossamer.host.alerts.HostAlertsModule;
import io.gossamer.host.changes.ConfigChanges;
import io.gossamer.host.changes.HostChanges;
import io.gossamer.host.programs.KnownPrograms;
import io.gossamer.host.programs.ProgramWatcher;
import io.gossamer.host.programs.SocketLimits;
import io.gossamer.host.programs.TimerState;
import io.gossamer.host.programs.UnitJournal;
import io.gossamer.host.resources.BlindSources;
import io.gossamer.host.resources.Conditions;
import io.gossamer.host.resources.Forecasts;
import io.gossamer.host.resources.ResourceWatcher;
import io.gossamer.inventory.FailedUnit;
import io.gossamer.inventory.HostRule;
import io.gossamer.inventory.HostWatchConfig;
import io.gossamer.inventory.LocalCallers;
import io.gossamer.inventory.LocalPrograms;
import io.gossamer.inventory.Phrases;
import io.gossamer.inventory.Pods;
import io.gossamer.inventory.ProgramCopies;
import io.gossamer.inventory.ProgramDirectory;
import io.gossamer.inventory.RiskKind;
import io.gossamer.mirror.HostQuery;
import io.gossamer.mirror.MirrorModule;
import io.gossamer.network.links.LinksModule;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.CallReport;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.ForgetProgramRequest;
import io.gossamer.proto.HostCondition;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.HostRisksReply;
import io.gossamer.proto.HostWatchGrpc;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.OverviewsGrpc;
import io.gossamer.proto.Program;
import io.gossamer.proto.ProgramsReply;
import io.gossamer.proto.ProgramsRequest;
import io.gossamer.proto.Risk;
import io.gossamer.proto.SocketSample;
import io.gossamer.proto.UpcomingRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.text.Escape;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches this host's programs, resources and changes on one thread. With {@code host.watch} off it starts none. */
public final class HostWatchModule implements NodeModule, LocalPrograms {
    private static final Logger LOG = LoggerFactory.getLogger(HostWatchModule.class);
    /** The replicated state may still be catching up for this long after a leader is known. */
    private static final long CATCH_UP_NANOS = Duration.ofSeconds(4).toNanos();

    private static final Duration BLIND_PERIOD = Duration.ofSeconds(30);
    private static final Duration URGENT_FOR = Duration.ofSeconds(40);
    private static final Duration CONFIG_PERIOD = Duration.ofMinutes(2);
    private static final Duration URGENT_CONFIG_PERIOD = Duration.ofSeconds(10);

    private record Watchers(ProgramWatcher programs, ResourceWatcher resources) {}

    private final NodeContext context;
    private final MembershipModule membership;
    private final HostsModule hosts;
    private final LinksModule links;
    private final HostAlertsModule alerts;
    private final ChangeLog changes;
    private final boolean enabled;
    private final HostQuery<ProgramsRequest, HostPrograms> query;
    private final HostQuery<UpcomingRequest, HostRisksReply> risks;
    private final ProgramDirectory directory;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(HostWatchModule::newThread);
    private final Semaphore waitingQueries = new Semaphore(WorkerPool.QUEUE_MAX);
    private volatile @Nullable Watchers watchers;
    private volatile boolean failing;
    private volatile Pods pods = Pods.NONE;
    private volatile UnaryOperator<HostPrograms> annotator = UnaryOperator.identity();
    private volatile BiConsumer<Conditions, GossamerConfig> moreRules = (conditions, config) -> {};
    private volatile Supplier<Stream<Risk>> moreRisks = Stream::empty;
    private volatile long urgentUntilNanos;
    private final BlindSources blind;
    private final UnitJournal journal = new UnitJournal();
    private final SocketLimits socketLimits = new SocketLimits();
    private final Topic<SocketSample> sockets = new Topic<>("socket samples");
    private final Topic<List<TimerState>> timers = new Topic<>("timers");
    // The rest is confined to the thread.
    private OptionalLong leaderKnownNanos = OptionalLong.empty();
    private boolean resumed;
    private final ConfigChanges configFiles;

    public HostWatchModule(
            NodeContext context,
            MembershipModule membership,
            LinksModule links,
            HostsModule hosts,
            HostAlertsModule alerts,
            ChangeLog changes) {
        this.context = context;
        this.membership = membership;
        this.links = links;
        this.hosts = hosts;
        this.alerts = alerts;
        this.changes = changes;
        urgentUntilNanos = context.clock().monotonicNanos();
        blind = new BlindSources(context.config().node().name());
        configFiles = new ConfigChanges(
                context.config().node().name(),
                root().resolve("etc"),
                context.clock().wallMillis(),
                changes::record);
        enabled = context.config().section(HostWatchConfig.SECTION).enabled()
                && context.config().section(HostsConfig.SECTION).enabled()
                && System.getProperty("os.name", "").equals("Linux");
        query = new HostQuery<>(membership, HostWatchGrpc.getLocalProgramsMethod(), this::localPrograms);
        risks = new HostQuery<>(membership, OverviewsGrpc.getHostRisksMethod(), request -> localRisks());
        directory = new ProgramDirectory(
                context.clock(),
                () -> programs(ProgramsRequest.newBuilder().setConnections(true).build()));
    }

    @Override
    public void register(Registry registry) {
        RpcRegistry rpcs = registry.rpcs();
        query.register(rpcs);
        risks.register(rpcs);
        alerts.findClientsWith((node, condition) -> directory.map().thenApply(map -> map.clientsOf(node, condition)));
        rpcs.async(HostWatchGrpc.getProgramsMethod(), Permission.READ, (request, caller) -> programs(request));
        rpcs.async(HostWatchGrpc.getForgetProgramMethod(), Permission.OPERATE, (request, caller) -> forget(request));
        rpcs.async(
                HostWatchGrpc.getForgetLocalProgramMethod(),
                Permission.PEER,
                (request, caller) -> forgetLocal(request));
        if (enabled) {
            hosts.samples()
                    .subscribe(
                            sample -> running().ifPresent(all -> all.resources().add(sample)));
            hosts.setMounts(
                    () -> running().map(all -> all.resources().fullestMounts()).orElse(List.of()));
            links.windows()
                    .subscribe(
                            window -> running().ifPresent(all -> all.resources().observe(window)));
            registry.addProblems(() -> running().stream()
                    .flatMap(all ->
                            Stream.concat(all.programs().failure().stream(), all.resources().problems().stream()))
                    .toList());
            registry.addProblems(() -> running().flatMap(all -> all.programs().timerProblem()).stream()
                    .toList());
            registry.addProblems(() -> failing
                    ? List.of("Checks of this host fail, so its alerts are out of date. See the log.")
                    : List.of());
            warnIfBlind(
                    "programs", () -> running().flatMap(all -> all.programs().failure()));
            socketLimits.register(registry.limits());
            registry.limits()
                    .watch(
                            "32,768 processes or 512 servers",
                            "were skipped in scans",
                            "the rest of this host is still watched",
                            () -> running().map(all -> all.programs().skipped()).orElse(0L));
        }
    }

    /** It keeps normal priority, because a host that is starved of CPU is when its alerts matter. */
    private static Thread newThread(Runnable work) {
        Thread watcher = new Thread(
                () -> {
                    Niceness.stepBeside();
                    work.run();
                },
                "gossamer-host");
        watcher.setDaemon(true);
        return watcher;
    }

    private Path root() {
        return context.config().section(HostWatchConfig.SECTION).root();
    }

    private Optional<Watchers> running() {
        return Optional.ofNullable(watchers);
    }

    @Override
    public void start() {
        if (!enabled) {
            alerts.set(List.of());
            context.scheduler().every(BLIND_PERIOD, "source check", () -> alerts.setOnly(checkSources()));
            return;
        }
        context.scheduler().after(thread, Duration.ZERO, "host watch", () -> {
            String node = context.config().node().name();
            HostsConfig host = context.config().section(HostsConfig.SECTION);
            ProgramWatcher programs = new ProgramWatcher(
                    node,
                    context.clock(),
                    host,
                    context.config().section(HostWatchConfig.SECTION),
                    context.dataDirectory(),
                    journal,
                    pods,
                    socketLimits,
                    new ProgramWatcher.Services() {
                        @Override
                        public Optional<String> of(long pid, String container) {
                            return hosts.serviceOf(pid, container);
                        }

                        @Override
                        public String spelling(String program) {
                            return hosts.spelling(program);
                        }
                    },
                    changes::record);
            watchers = new Watchers(
                    programs,
                    new ResourceWatcher(
                            node,
                            context.clock(),
                            host.procfs(),
                            root(),
                            context.dataDirectory(),
                            context.scheduler().lookups(),
                            programs));
            scan();
            HostChanges own = new HostChanges(
                    node, root().resolve("var/log"), ZoneId.systemDefault(), KnownPrograms::ofPackage, changes::record);
            own.recordBoot(new ProcFiles(host.procfs()), context.clock().wallMillis());
            // Hosts that are control groups of one machine share its packages.
            if (host.cgroup().isEmpty()) {
                context.scheduler()
                        .every(
                                thread,
                                Duration.ofSeconds(10),
                                "package changes",
                                () -> own.checkPackages(context.clock().wallMillis()));
            }
        });
        context.scheduler().every(thread, ProgramWatcher.PERIOD, "host watch", this::scan);
    }

    private void scan() {
        Watchers all = watchers;
        if (all == null) {
            return;
        }
        GossamerConfig config = context.config();
        try {
            all.programs().scan(config.section(HostWatchConfig.SECTION));
            hosts.addPrograms(all.programs().takeUse());
            List<HostCondition> conditions = Stream.concat(
                            all.resources().check(config, moreRules).stream(), checkSources().stream())
                    .toList();
            if (resumed) {
                alerts.set(conditions);
            } else {
                resumeAlerts(all);
            }
            all.programs().readTimers().ifPresent(timers::publish);
            boolean urgent = urgentUntilNanos - context.clock().monotonicNanos() > 0;
            all.programs().sampleSockets(urgent).ifPresent(sockets::publish);
            if (config.section(HostsConfig.SECTION).cgroup().isEmpty()) {
                configFiles.check(context.clock().wallMillis(), urgent ? URGENT_CONFIG_PERIOD : CONFIG_PERIOD);
            }
            failing = false;
        } catch (InterruptedException | RejectedExecutionException stopping) {
            LOG.debug("Host check abandoned: the node is shutting down");
        } catch (RuntimeException e) {
            if (!failing) {
                LOG.error("Host check failed; retrying every 2 s", e);
            }
            failing = true;
        }
    }

    private List<HostCondition> checkSources() {
        return blind.check(context.config(), context.clock().monotonicNanos());
    }

    @Override
    public void warnIfBlind(String source, Supplier<Optional<String>> problem) {
        blind.add(source, problem);
    }

    /** Nothing is reported until the alerts of the daemon's last run are taken over, because a report without them would resolve them. */
    private void resumeAlerts(Watchers all) {
        long now = context.clock().monotonicNanos();
        Optional<List<HostCondition>> open = alerts.open();
        leaderKnownNanos = open.isEmpty() ? OptionalLong.empty() : OptionalLong.of(leaderKnownNanos.orElse(now));
        if (open.isPresent() && now - leaderKnownNanos.getAsLong() >= CATCH_UP_NANOS) {
            for (HostCondition alert : open.get()) {
                if (alert.getRule().startsWith("program_") || alert.getRule().equals(HostRule.UNIT_FAILED.label())) {
                    all.programs().resume(alert);
                } else if (alert.getRule().equals(HostRule.HOST_BLIND.label())) {
                    blind.resume(alert, now);
                } else if (HostRule.labelled(alert.getRule())
                        .filter(rule -> rule != HostRule.ERROR_FLOOD)
                        .isPresent()) {
                    all.resources().resume(alert);
                }
            }
            resumed = true;
        }
    }

    /** See {@link ProgramWatcher#identities}. Fails while programs are not watched. */
    @Override
    public CompletableFuture<List<Program>> identities() {
        return onThread(ProgramWatcher::identities);
    }

    @Override
    public CompletableFuture<LocalCallers> callers(Collection<CallReport.Owner> owners) {
        return onThread(programs -> programs.callers(owners));
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // it fails only while programs are not watched
    public void markCalled(Collection<CallParty> callees) {
        onThread(programs -> {
            callees.forEach(callee -> programs.markCalled(callee.getProgram(), callee.getPort()));
            return callees;
        });
    }

    /** Lets a higher layer add to this host's list of programs. Must be called before {@link #start}. */
    @Override
    public void annotateWith(UnaryOperator<HostPrograms> additions) {
        UnaryOperator<HostPrograms> earlier = annotator;
        annotator = listed -> additions.apply(earlier.apply(listed));
    }

    /** Adds rules to each check of the host. They must not block. Must be called before {@link #start}. */
    public void addRules(BiConsumer<Conditions, GossamerConfig> rules) {
        moreRules = moreRules.andThen(rules);
    }

    /** Adds to what will need attention on this host. It must not block. Must be called before {@link #start}. */
    public void addRisks(Supplier<Stream<Risk>> additions) {
        Supplier<Stream<Risk>> earlier = moreRisks;
        moreRisks = () -> Stream.concat(earlier.get(), additions.get());
    }

    public boolean isEnabled() {
        return enabled;
    }

    /** This host's servers with their listeners. Fails while programs are not watched. */
    public CompletableFuture<List<Program>> servers() {
        return onThread(
                programs -> programs.list(ProgramsRequest.getDefaultInstance()).getProgramsList());
    }

    public void copyProgramsTo(MirrorModule mirror) {
        ProgramCopies.connect(mirror, query, this::localPrograms);
    }

    /** Must be called before {@link #start}. */
    @Override
    public void usePods(Pods known) {
        pods = known;
    }

    @Override
    public Pods pods() {
        return pods;
    }

    /** Takes the records of this host's journal, once they are redacted. */
    public UnitJournal journal() {
        return journal;
    }

    /** Any thread. */
    @Override
    public List<FailedUnit> failedUnits() {
        return running().map(all -> all.programs().failedUnits()).orElse(List.of());
    }

    /** Published on the host thread. */
    @Override
    public Topic<SocketSample> sockets() {
        return sockets;
    }

    /** All timers that an administrator has added, each time that they are read. Published on the host thread. */
    public Topic<List<TimerState>> timers() {
        return timers;
    }

    /** Samples sockets and checks configuration files more often for a while. Any thread. */
    @Override
    public void watchClosely() {
        urgentUntilNanos = context.clock().monotonicNanos() + URGENT_FOR.toNanos();
    }

    /** The servers of the mesh and their connections. */
    public ProgramDirectory directory() {
        return directory;
    }

    private CompletableFuture<ProgramsReply> programs(ProgramsRequest request) {
        if (request.getAll() && request.getNode().isEmpty()) {
            throw CallFailure.invalid("all programs are listed for one node at a time", "name a node");
        }
        return (request.getNode().isEmpty()
                        ? query.askAll(request)
                        : query.ask(List.of(membership.directory().resolve(request.getNode())), request))
                .thenApply(all -> ProgramsReply.newBuilder()
                        .addAllHosts(all.replies().stream()
                                .sorted(Comparator.comparing(HostPrograms::getNode))
                                .toList())
                        .addAllUnreached(all.unreached())
                        .build());
    }

    private CompletableFuture<HostPrograms> localPrograms(ProgramsRequest request) {
        if (!enabled) {
            return CompletableFuture.completedFuture(HostPrograms.newBuilder()
                    .setNode(context.config().node().name())
                    .addNotes("Programs are not watched. That needs Linux, host.enabled and host.watch.")
                    .build());
        }
        return onThread(programs -> annotator.apply(programs.list(request)).toBuilder()
                .addAllAddresses(request.getConnections() ? ownAddresses() : List.of())
                .build());
    }

    /** What will need attention on each host. */
    public CompletableFuture<HostQuery.Replies<HostRisksReply>> risks() {
        return risks.askAll(UpcomingRequest.getDefaultInstance());
    }

    private CompletableFuture<HostRisksReply> localRisks() {
        GossamerConfig config = context.config();
        String node = config.node().name();
        HostWatchConfig watch = config.section(HostWatchConfig.SECTION);
        HostRisksReply.Builder reply = HostRisksReply.newBuilder();
        if (!enabled) {
            return CompletableFuture.completedFuture(reply.addRisks(RiskKind.UNWATCHED
                            .of(node, "host", "That needs Linux, host.enabled and host.watch.")
                            .setSummary("The disks and programs of " + node + " are not watched"))
                    .build());
        }
        return onThread(programs -> HostRisks.present(
                        node,
                        running().map(all -> all.resources().raised()).orElse(List.of()),
                        programs.list(ProgramsRequest.getDefaultInstance()).getProgramsList(),
                        watch))
                .thenCompose(present -> context.scheduler().readers().submit(() -> {
                    long now = context.clock().wallMillis();
                    ProcFiles.numberAfter(
                                    new ProcFiles(config.section(HostsConfig.SECTION)
                                                    .procfs())
                                            .text("stat"),
                                    "btime")
                            .ifPresent(boot -> HostRisks.reboot(node, root(), 1000 * boot, now)
                                    .ifPresent(reply::addRisks));
                    try {
                        return reply.addAllRisks(present)
                                .addAllRisks(moreRisks.get().toList())
                                .addAllRisks(new Forecasts(node, range -> hosts.readWithPrograms(range, 0), now)
                                        .risks(
                                                watch::watchesMount,
                                                HostRule.HOST_DISK_FILLING.parameter(config, "used_ratio")))
                                .build();
                    } catch (StorageException e) {
                        throw new CallFailure(
                                CallFailure.Kind.UNAVAILABLE,
                                "failed to read host history: " + e.getMessage(),
                                "see the node's log",
                                e);
                    }
                }));
    }

    private static List<String> ownAddresses() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                    .map(address -> HostAddress.of(address).toInetAddress().getHostAddress())
                    .limit(64)
                    .toList();
        } catch (SocketException none) {
            return List.of();
        }
    }

    private CompletableFuture<ChangeReply> forget(ForgetProgramRequest request) {
        NodeRef node = membership.directory().resolveOrSelf(request.getNode());
        if (membership.directory().isSelf(node)) {
            return forgetLocal(request);
        }
        return membership
                .fanout()
                .one(node, Fanout.call(HostWatchGrpc.getForgetLocalProgramMethod(), request))
                .exceptionally(failure -> {
                    throw membership.fanout().refused(node, failure);
                });
    }

    private CompletableFuture<ChangeReply> forgetLocal(ForgetProgramRequest request) {
        return onThread(programs -> {
            int count = programs.forget(request.getName());
            if (count == 0) {
                throw new CallFailure(
                        CallFailure.Kind.NOT_FOUND,
                        "no stopped or crashed server is named '" + Escape.truncate(request.getName(), 100) + "'",
                        "`gossamer programs` lists them; use host.programs.ignored for one that runs");
            }
            return ChangeReply.newBuilder()
                    .setText("Forgot " + Phrases.count(count, "server") + " on "
                            + context.config().node().name() + ".")
                    .build();
        });
    }

    private <T> CompletableFuture<T> onThread(Function<ProgramWatcher, T> work) {
        Watchers all = watchers;
        if (all == null || thread.isShutdown() || !waitingQueries.tryAcquire()) {
            return CompletableFuture.failedFuture(new CallFailure(
                    CallFailure.Kind.UNAVAILABLE, "this node is not watching programs now", "see `gossamer status`"));
        }
        return CompletableFuture.supplyAsync(
                        () -> {
                            waitingQueries.release();
                            return work.apply(all.programs());
                        },
                        thread)
                .orTimeout(5, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        running().ifPresent(all -> thread.execute(all.programs()::close));
        thread.shutdown();
    }
}
