package io.gossamer.calls;

import io.gossamer.calls.helper.HelperMarker;
import io.gossamer.calls.helper.HelperProcess;
import io.gossamer.calls.observer.ReportFiles;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.events.Topic;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.inventory.HostWatchConfig;
import io.gossamer.inventory.LocalPrograms;
import io.gossamer.inventory.ProgramDirectory;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.CallReport;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.HostCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the observer's reports, and publishes them with the names of callers and callees. Its thread starts once the helper is turned on. */
public final class CallsModule implements NodeModule {
    private static final Logger LOG = LoggerFactory.getLogger(CallsModule.class);
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration CHECK_PERIOD = Duration.ofSeconds(5);
    private static final Path UNIT_LINK = Path.of("/etc/systemd/system/multi-user.target.wants/gossamer-calls.service");
    private static final long NAMING_MILLIS_MAX = 1_000;

    private final NodeContext context;
    private final LocalPrograms host;
    private final Topic<CallWindow> windows;
    private final Path directory;
    private final Installation installation = Installation.of(System.getenv());

    /** False for a daemon that does not stand for its host, such as the demo's, which leaves the reports of the host's service alone. */
    private final boolean wanted;

    private final CallsStatus status;
    private final Optional<HelperProcess> child;
    private final ReportReader reader;
    private final LocalParties local;
    private final RemoteParties remote = new RemoteParties();
    private final WindowBuilder builder;
    private final PartyService parties;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(work -> {
        Thread named = new Thread(work, "gossamer-calls");
        named.setDaemon(true);
        return named;
    });
    private volatile boolean reading;

    /** @param windows gets one window every two seconds while the observer runs */
    public CallsModule(
            NodeContext context,
            MembershipModule membership,
            ReplicationModule replication,
            LocalPrograms host,
            ProgramDirectory programs,
            Topic<CallWindow> windows) {
        this.context = context;
        this.host = host;
        this.windows = windows;
        CallsConfig config = context.config().section(CallsConfig.SECTION);
        directory = config.reportDirectory(context.dataDirectory());
        wanted = config.observe()
                || !config.hasDefaultDirectory()
                || installation == Installation.SYSTEMD
                || (context.config().section(HostWatchConfig.SECTION).enabled()
                        && "Linux".equals(System.getProperty("os.name")));
        status = new CallsStatus(installation, config);
        reader = new ReportReader(new ReportFiles(directory));
        local = new LocalParties(context.config().node().name());
        GossamerConfig.Ports ports = context.config().network().ports();
        builder = new WindowBuilder(local, remote, CallsConfig.meshPorts(ports));
        Path launcher = Path.of(System.getProperty("gossamer.home", "/opt/gossamer"), "bin", "gossamer");
        child = config.observe()
                ? Optional.of(new HelperProcess(launcher, directory, config.helperOptions(ports)))
                : Optional.empty();
        parties = new PartyService(context.config().node().name(), context.clock(), membership, replication, programs);
        host.sockets().subscribe(local::addListeners);
        host.annotateWith(listed -> listed.toBuilder()
                .setObservesCalls(isObserving())
                .setCalls(HostCalls.newBuilder().setFix(status.fix()).addAllExcludedPorts(config.excludedPorts()))
                .build());
    }

    /** Whether this host's calls are being measured. */
    public boolean isObserving() {
        return reader.isObserving(context.clock().wallMillis());
    }

    /** The one step that would get this host's calls measured, or an empty string if they are. */
    public String fix() {
        return status.fix();
    }

    /** Whether this is a pod that leaves its node to the agent there. */
    public boolean isBesideAgent() {
        return installation == Installation.CHART && !wanted;
    }

    @Override
    public void register(Registry registry) {
        parties.register(registry.rpcs());
        if (wanted) {
            registry.addStatusFields(reply -> reply.setCalls(status.line(nowNanos())));
            registry.addProblems(() -> status.problem(nowNanos()).stream().toList());
            host.warnIfBlind("calls", () -> status.problem(nowNanos()));
        }
        registry.limits()
                .watch(
                        "20,000 connections or 2,000 pairs of addresses in the observer of calls",
                        "were not followed",
                        "add the busiest ports to calls.exclude_ports",
                        () -> reader.last().getUntracked());
        registry.limits()
                .watch(
                        "3 MiB of packets that wait for the observer of calls",
                        "packets were dropped, and their calls are unknown",
                        "give the observer more CPU, or lower calls.budget",
                        () -> reader.last().getDroppedPackets());
    }

    @Override
    public void start() {
        child.ifPresent(helper ->
                context.scheduler().every(thread, PERIOD, "calls helper", () -> helper.supervise(nowNanos())));
        if (wanted) {
            checkHelper();
            context.scheduler().every(CHECK_PERIOD, "calls helper check", this::checkHelper);
        }
    }

    private long nowNanos() {
        return context.clock().monotonicNanos();
    }

    private void checkHelper() {
        if (!isObserving()) {
            status.addSilence(
                    isTurnedOn(),
                    reader.failure()
                            .map(reason -> "their helper's reports cannot be read: " + reason)
                            .or(() -> child.flatMap(HelperProcess::lastFailure)
                                    .map(reason -> "their helper has stopped: " + reason)),
                    nowNanos());
        }
        if (!reading && !status.isOff()) {
            reading = true;
            context.scheduler().every(thread, PERIOD, "calls", this::readReports);
        }
    }

    private boolean isTurnedOn() {
        try {
            return child.isPresent()
                    || (installation == Installation.SYSTEMD && Files.exists(UNIT_LINK))
                    || new HelperMarker(directory).isInUse();
        } catch (IOException unreadable) {
            // The service's directory is closed to the agent of another user, for which it is not meant.
            return installation != Installation.BY_HAND || !directory.equals(Path.of(CallsConfig.DEFAULT_DIRECTORY));
        }
    }

    private void readReports() {
        for (CallReport report : reader.read(context.clock().wallMillis())) {
            status.add(report, nowNanos());
            local.questionsAbout(report)
                    .ifPresent(owners -> await(host.callers(owners))
                            .ifPresent(found -> local.addCallers(owners, found, report.getAtMillis())));
            CallWindow window = builder.build(report);
            List<CallParty> questions = remote.takeQuestions(report.getAtMillis());
            List<CallParty> answers = questions.isEmpty()
                    ? List.of()
                    : await(parties.askLeader(questions)).orElse(List.of());
            for (int i = 0; i < answers.size() && i < questions.size(); i++) {
                remote.addAnswer(questions.get(i), answers.get(i), report.getAtMillis());
            }
            windows.publish(answers.isEmpty() ? window : builder.build(report));
            markCalled(window);
        }
    }

    private void markCalled(CallWindow window) {
        List<CallParty> callees = window.getPairsList().stream()
                .filter(pair -> pair.getCounts().getSucceeded()
                                + pair.getCounts().getUnknown()
                                + pair.getCounts().getOneWay()
                        > 0)
                .map(CallWindow.Pair::getCallee)
                .filter(local::isOwnProgram)
                .distinct()
                .toList();
        if (!callees.isEmpty()) {
            host.markCalled(callees);
        }
    }

    private static <T> Optional<T> await(CompletableFuture<T> names) {
        try {
            return Optional.of(names.get(NAMING_MILLIS_MAX, TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException failed) {
            LOG.debug("Calls keep the names that were last known", failed);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        thread.shutdownNow();
        child.ifPresent(HelperProcess::close);
    }
}
