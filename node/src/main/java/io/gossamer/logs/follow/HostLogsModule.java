package io.gossamer.logs.follow;

import io.gossamer.config.GossamerConfig;
import io.gossamer.config.SharedFilesConfig;
import io.gossamer.core.environment.StartupException;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.os.ProcessCpu;
import io.gossamer.history.hosts.HostsConfig;
import io.gossamer.inventory.HostWatchConfig;
import io.gossamer.inventory.LocalPrograms;
import io.gossamer.logs.logql.EntryFilter;
import io.gossamer.logs.logql.StoredFields;
import io.gossamer.mirror.MirrorModule;
import io.gossamer.model.Endpoint;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.telemetry.attributes.LogAttributes;
import io.gossamer.telemetry.ingest.HostLogBatch;
import io.gossamer.telemetry.ingest.LogBacklog;
import io.gossamer.text.TextFiles;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one thread for the journal and log files, and one for syslog, each only if it has something to read. */
public final class HostLogsModule implements NodeModule {
    private static final Logger LOG = LoggerFactory.getLogger(HostLogsModule.class);
    private static final long POLL_MILLIS = 1_000;
    private static final long PROGRAMS_NANOS = Duration.ofSeconds(4).toNanos();

    /** Stores what {@code finish} makes of the masked entries that are not dropped, and returns the CPU nanoseconds that another thread spent on them. */
    public interface Store {
        long store(HostLogBatch batch, Predicate<LogEntry> dropped, UnaryOperator<List<LogEntry>> finish)
                throws IOException, InterruptedException;
    }

    private final NodeContext context;
    private final LocalPrograms hostWatch;
    private final ProgramLogs programs;
    private final LogCoverage coverage = new LogCoverage();
    private volatile LogFollower.Settings settings = new LogFollower.Settings(List.of(), false, false);
    private boolean started;
    private final Store sink;
    private volatile Predicate<LogEntry> dropped = entry -> false;

    private final CpuBudget budget;

    private final Predicate<InetAddress> allowedSenders;
    private final BooleanSupplier storeEnabled;
    private final CountDownLatch stop = new CountDownLatch(1);
    private @Nullable Thread followerThread;
    private @Nullable Thread syslogThread;
    private volatile @Nullable LogFollower follower;
    private volatile @Nullable SyslogListener syslog;
    private volatile List<String> failures = List.of();

    /** @param storeEnabled whether this node accepts telemetry at all */
    public HostLogsModule(
            NodeContext context,
            LocalPrograms hostWatch,
            Store sink,
            Predicate<InetAddress> allowedSenders,
            BooleanSupplier storeEnabled) {
        this.context = context;
        this.hostWatch = hostWatch;
        programs = new ProgramLogs(
                new StandardLogs(context.config().section(HostsConfig.SECTION).procfs(), Path.of("/var/log")),
                context.clock());
        this.sink = sink;
        budget = new CpuBudget(context.clock().monotonicNanos());
        this.allowedSenders = allowedSenders;
        this.storeEnabled = storeEnabled;
    }

    @Override
    public void register(Registry registry) {
        hostWatch.annotateWith(host -> storeEnabled.getAsBoolean()
                ? coverage.addTo(
                        host, context.config().section(HostLogsConfig.SECTION).discover())
                : host);
        registry.addProblems(() -> failures);
        hostWatch.warnIfBlind(
                "logs",
                () -> failures.stream()
                        .findFirst()
                        .or(() -> Optional.ofNullable(follower).flatMap(LogFollower::journalProblem)));
        registry.addProblems(
                () -> Optional.ofNullable(follower).map(LogFollower::problems).orElse(List.of()));
        registry.addProblems(() -> Optional.ofNullable(syslog).flatMap(SyslogListener::problem).stream()
                .toList());
        registry.limits()
                .watch(
                        "allowed syslog senders",
                        "messages or connections refused",
                        "add their network to tracing.allow_from",
                        () -> Optional.ofNullable(syslog)
                                .map(SyslogListener::refused)
                                .orElse(0L));
        registry.limits()
                .watch(
                        SyslogListener.CONNECTIONS_MAX + " syslog connections or 64 KiB per message",
                        "connections closed",
                        "relay through rsyslog",
                        () -> Optional.ofNullable(syslog)
                                .map(SyslogListener::dropped)
                                .orElse(0L));
        registry.limits()
                .watch(
                        "host.logs.cpu_percent",
                        "routine syslog messages dropped",
                        "log less, send by TCP, or raise it",
                        () -> Optional.ofNullable(syslog)
                                .map(SyslogListener::shed)
                                .orElse(0L));
    }

    @Override
    public synchronized void start() throws StartupException {
        HostLogsConfig config = context.config().section(HostLogsConfig.SECTION);
        if (config.syslog().isPresent()) {
            Endpoint at = config.syslog().get();
            try {
                MeteredSink metered = new MeteredSink();
                SyslogListener listener = new SyslogListener(
                        new InetSocketAddress(at.host(), at.port()),
                        context.clock(),
                        allowedSenders,
                        batch -> metered.store(observed(batch.entries())),
                        metered::pauseNanos);
                syslog = listener;
                syslogThread = run("gossamer-syslog", () -> {
                    try (listener) {
                        listener.run();
                    }
                });
            } catch (IOException | UnresolvedAddressException e) {
                throw new StartupException(
                        "Cannot listen for syslog on " + at + ": " + e + "; change host.logs.syslog", e);
            }
        }
        started = true;
        programs.pods = hostWatch.pods();
        apply(context.config());
    }

    @Override
    public Runnable prepareReload(GossamerConfig config) {
        return () -> apply(config);
    }

    private synchronized void apply(GossamerConfig all) {
        all.section(SharedFilesConfig.SECTION).directory().ifPresent(TextFiles::reserve);
        HostLogsConfig config = all.section(HostLogsConfig.SECTION);
        dropped = all.section(LogLoadConfig.SECTION).drop().stream()
                .<Predicate<LogEntry>>map(
                        query -> new EntryFilter(query, all.node().name()))
                .reduce(Predicate::or)
                .orElse(entry -> false);
        boolean automatic = all.section(HostWatchConfig.SECTION).enabled() && storeEnabled.getAsBoolean();
        boolean journal = config.journal().equals("always")
                || (config.journal().equals("auto")
                        && automatic
                        && Journal.obstacle().isEmpty());
        List<FileSource> files = Stream.concat(
                        config.files().stream(),
                        programs.pods.logPattern().filter(pattern -> automatic).map(FileSource::ofPods).stream())
                .toList();
        settings = new LogFollower.Settings(files, config.discover() && automatic, journal);
        // Syslog needs this thread only to learn the host's programs.
        boolean needed = journal || settings.discover() || !files.isEmpty() || (automatic && syslog != null);
        if (needed && started && followerThread == null && stop.getCount() > 0) {
            followerThread = run("gossamer-logs", this::follow);
        }
    }

    public List<LogBacklog> backlogs() {
        return Optional.ofNullable(follower).map(LogFollower::backlogs).orElse(List.of());
    }

    private HostLogBatch observed(List<LogEntry> fromSyslog) {
        List<LogEntry> entries = fromSyslog.stream().map(this::withProgram).toList();
        coverage.observe(entries, "syslog");
        return HostLogBatch.of(entries);
    }

    private LogEntry withProgram(LogEntry message) {
        boolean local = Attributes.find(message.log().getAttributesList(), LogAttributes.SYSLOG_HOST) == null;
        String program = local ? programs.named(message.service()) : "";
        String host = Attributes.text(message.origin().resource().getAttributesList(), "host.name");
        return program.isEmpty()
                ? message
                : new LogEntry(
                        Origins.of(settings.discover() ? program : message.service(), host, program), message.log());
    }

    private void updatePrograms() throws InterruptedException {
        try {
            programs.update(hostWatch.identities().get(POLL_MILLIS, TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException | RejectedExecutionException unavailable) {
            LOG.trace("The list of programs is unavailable; keeping the previous one", unavailable);
        }
    }

    private void follow() throws IOException, InterruptedException {
        // Lines that are read before the pods are known lack their workload.
        while (programs.pods.isStarting()) {
            if (stop.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                return;
            }
        }
        MeteredSink metered = new MeteredSink();
        try (LogFollower open = new LogFollower(
                context.config().node().name(),
                context.clock(),
                context.dataDirectory(),
                settings,
                programs,
                coverage,
                metered)) {
            follower = open;
            long programsDueNanos = context.clock().monotonicNanos();
            long pauseNanos = 0;
            boolean stopped = false;
            while (!stopped) {
                if (context.clock().monotonicNanos() - programsDueNanos >= 0) {
                    updatePrograms();
                    programsDueNanos = context.clock().monotonicNanos() + PROGRAMS_NANOS;
                }
                open.configure(settings);
                long idleNanos = open.step(pauseNanos > 0) ? 0 : TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS);
                pauseNanos = metered.pauseNanos();
                stopped = stop.await(Math.max(idleNanos, pauseNanos), TimeUnit.NANOSECONDS);
            }
        }
    }

    /**
     * Stores for one thread. It charges the budget with that thread's CPU time, with what the ingest thread spends for it, and with its part of
     * the background work, which includes sending copies.
     */
    private final class MeteredSink implements LogSink {
        private final CpuBudget.Account account = budget.open(0, context.clock().monotonicNanos());
        private final BackgroundCharge background = new BackgroundCharge(new ProcessCpu(MirrorModule::isSender)::take);
        private long storeCpuNanos;

        @Override
        public void store(HostLogBatch batch) throws IOException, InterruptedException {
            storeCpuNanos += sink.store(batch, dropped, StoredFields::confirm);
        }

        long pauseNanos() {
            long ownNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() + storeCpuNanos;
            return account.pauseNanos(
                    context.config().section(LogLoadConfig.SECTION).cpuPercent(),
                    ownNanos + background.nanosAfter(ownNanos),
                    context.clock().monotonicNanos());
        }
    }

    private interface Loop {
        void run() throws IOException, InterruptedException;
    }

    private Thread run(String name, Loop loop) {
        Thread thread = Niceness.threads(name).newThread(() -> {
            try {
                loop.run();
            } catch (IOException | InterruptedException | RuntimeException e) {
                if (stop.getCount() > 0) {
                    LOG.error("Reading host logs failed and has stopped", e);
                    failures =
                            List.of("Reading host logs has stopped: " + e + ". See the log, and restart the daemon.");
                }
            }
        });
        thread.start();
        return thread;
    }

    /** The follower is not interrupted, because that would close the file in which it saves its positions. */
    @Override
    public synchronized void close() {
        stop.countDown();
        try {
            if (syslogThread != null) {
                syslogThread.interrupt();
                syslogThread.join(2_000);
            }
            if (followerThread != null) {
                followerThread.join(3_000);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
