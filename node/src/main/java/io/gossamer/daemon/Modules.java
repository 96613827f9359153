package io.gossamer.daemon;

import io.gossamer.alerting.AlertingModule;
import io.gossamer.alerting.analysis.AnalysisModule;
import io.gossamer.calls.CallsModule;
import io.gossamer.calls.query.CallQueryModule;
import io.gossamer.config.GossamerConfig;
import io.gossamer.config.PluginsConfig;
import io.gossamer.control.security.NodeSecurity;
import io.gossamer.control.security.SecurityModule;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.environment.FreePorts;
import io.gossamer.core.environment.NodeEnvironment;
import io.gossamer.core.environment.SelfWatch;
import io.gossamer.core.environment.StartupException;
import io.gossamer.core.environment.SystemClock;
import io.gossamer.core.events.EventFeed;
import io.gossamer.core.events.EventLog;
import io.gossamer.core.events.Topic;
import io.gossamer.core.logging.LoggingModule;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.membership.UpgradeCheck;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Plugins;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.DatagramChannels;
import io.gossamer.core.rpc.AccessPolicy;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.scheduler.Scheduler;
import io.gossamer.daemon.config.MeshConfigModule;
import io.gossamer.daemon.config.MeshConfigReplica;
import io.gossamer.daemon.exporters.MonitoringModule;
import io.gossamer.daemon.exporters.SpanSeriesModule;
import io.gossamer.daemon.rules.RuleTelemetry;
import io.gossamer.daemon.status.EventsModule;
import io.gossamer.daemon.status.OverviewModule;
import io.gossamer.daemon.status.QuarantineModule;
import io.gossamer.daemon.status.SelfHealthModule;
import io.gossamer.daemon.status.StatusModule;
import io.gossamer.diagnosis.BriefingModule;
import io.gossamer.diagnosis.DiagnosisModule;
import io.gossamer.diagnosis.EvidenceModule;
import io.gossamer.diagnosis.LastMinutesModule;
import io.gossamer.diagnosis.TopologyModule;
import io.gossamer.history.HistoryModule;
import io.gossamer.history.HistoryStore;
import io.gossamer.history.changes.ChangesModule;
import io.gossamer.history.hosts.HostsModule;
import io.gossamer.history.reports.ReportsModule;
import io.gossamer.history.reports.StatusPageConfig;
import io.gossamer.history.reports.TraceSource;
import io.gossamer.history.reports.statuspage.StatusPageModule;
import io.gossamer.host.alerts.HostAlertsModule;
import io.gossamer.host.databases.DatabasesModule;
import io.gossamer.host.jobs.JobsModule;
import io.gossamer.host.watch.HostWatchModule;
import io.gossamer.logs.api.LogQueryModule;
import io.gossamer.logs.delete.LogDeletionModule;
import io.gossamer.logs.follow.HostLogsModule;
import io.gossamer.logs.format.LogParser;
import io.gossamer.logs.query.LogQueries;
import io.gossamer.metrics.MetricsModule;
import io.gossamer.metrics.copy.SeriesFeed;
import io.gossamer.metrics.rules.RulesModule;
import io.gossamer.mirror.MirrorModule;
import io.gossamer.model.NodePorts;
import io.gossamer.model.Tally;
import io.gossamer.network.bandwidth.InstrumentModule;
import io.gossamer.network.links.LinksModule;
import io.gossamer.network.paths.PathsModule;
import io.gossamer.network.targets.TargetsModule;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.services.ServiceAlertsModule;
import io.gossamer.services.requests.AccessLogs;
import io.gossamer.services.requests.LoggedRequest;
import io.gossamer.telemetry.TelemetryModule;
import io.gossamer.telemetry.clean.SecretDigest;
import io.gossamer.telemetry.config.TracingConfig;
import io.gossamer.time.Clock;
import io.gossamer.tracing.api.TraceQueryModule;
import io.gossamer.tracing.changes.ChangeWatcher;
import io.gossamer.workloads.WorkloadsModule;
import io.gossamer.workloads.docker.DockerModule;
import io.gossamer.workloads.kubernetes.KubernetesModule;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The composition root: constructs the modules of a node in dependency order, then starts, reloads and closes them. */
final class Modules implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Modules.class);

    private final Opened opened = new Opened();
    private final List<NodeModule> modules = new ArrayList<>();
    private final Registry registry = new Registry();
    private final Reload reload;
    private volatile GossamerConfig config;
    private NodeContext context;

    /** Operations on the daemon as a whole. */
    interface Lifecycle {
        CompletableFuture<ChangeReply> leave();

        CompletableFuture<ChangeReply> reload();
    }

    private Modules(GossamerConfig config) {
        this.config = config;
        this.reload = new Reload(config, this::prepareReload);
    }

    /** Returns a running node, or closes whatever it had opened and throws. */
    static Modules start(GossamerConfig config, Lifecycle lifecycle) throws StartupException {
        Modules node = new Modules(config);
        try {
            node.construct(lifecycle);
            node.register(lifecycle);
            node.run();
            return node;
        } catch (StartupException | RuntimeException e) {
            node.close();
            throw e;
        }
    }

    private void construct(Lifecycle lifecycle) throws StartupException {
        FreePorts.requireForFirstStart(config);
        Plugins plugins =
                open(Plugins.open(config.section(PluginsConfig.SECTION).directory()));
        Clock clock = new SystemClock();
        Tally apiTally = new Tally("api");
        NodeEnvironment environment = open(NodeEnvironment.take(config, clock));
        UpgradeCheck.run(
                environment,
                () -> NodeSecurity.clusterKey(config, environment.directory().path(), clock));
        Scheduler scheduler = new Scheduler(opened::push, apiTally);
        HistoryStore store = open(HistoryStore.open(environment.directory().history(), config.history(), clock));
        EventLog events = new EventLog(clock);
        store.follow(events);
        SelfWatch disk = new SelfWatch(environment.directory(), config.history().diskFreeMinBytes(), store::isFailing);
        disk.refresh();
        GossamerConfig local = config;
        MeshConfigReplica meshConfig =
                new MeshConfigReplica(environment.directory().path());
        config = meshConfig.over(local);
        context = new NodeContext(clock, () -> config, environment, scheduler, events, disk, plugins, apiTally);

        add(new LoggingModule());
        MembershipModule membership = add(new MembershipModule(context));
        NodeSecurity security = new NodeSecurity(context, membership);
        ReplicationModule replication =
                add(new ReplicationModule(context, membership, security.raft(), lifecycle::leave));

        LinksModule links = add(new LinksModule(context, membership, replication, store.spool(), store::onDisk));
        add(new SecurityModule(context, security, membership, replication, links.meter()::use));
        InstrumentModule instruments = add(new InstrumentModule(context, membership, replication, links));
        MirrorModule mirror = new MirrorModule(
                context,
                membership,
                replication.control()::view,
                () -> config.section(TracingConfig.SECTION).limits().keptRetention());
        TelemetryModule telemetry = add(new TelemetryModule(
                context, membership, mirror, registry.metrics().meters(), new SecretDigest(security::labelKey)));
        AccessLogs.Topics logged = AccessLogs.follow(telemetry, clock);
        Topic<List<LoggedRequest>> loggedRequests = logged.current();
        Topic<CallWindow> callWindows = new Topic<>("call windows");
        MetricsModule metrics = add(new MetricsModule(
                context,
                membership,
                () -> replication.consensus().view(),
                mirror,
                registry.metrics(),
                telemetry::requireSender,
                telemetry::isEnabled,
                telemetry::store));
        metrics.maskLabelsWith(telemetry::labelMasker);
        telemetry.keepMetricsIn(metrics.otlp());
        ChangesModule changes = add(new ChangesModule(context, store, membership, telemetry::requireSender, mirror));
        HostsModule hosts =
                add(new HostsModule(context, store, membership, links, instruments, telemetry.spans(), mirror));
        metrics.addSources(hosts, store, replication.control()::view, List.of(telemetry.spans(), loggedRequests));
        TraceQueryModule traceQuery = add(new TraceQueryModule(
                context,
                membership,
                telemetry,
                store.reader(),
                hosts.evidence(),
                instruments,
                mirror,
                SeriesFeed::stored,
                logged.all()));
        LogQueryModule logQuery = add(new LogQueryModule(
                context,
                membership,
                telemetry,
                traceQuery.queries(),
                () -> traceQuery.queries().onlyOn(traceQuery.shard()::name),
                traceQuery.shard()::name,
                traceQuery::routes));
        traceQuery.shard().readLogsWith(logQuery.shard());
        traceQuery.readCopiedLogsWith(logQuery::copyReader);
        traceQuery.queries().findLogsWith(LogQueries::ofTrace);
        add(new PathsModule(context, membership, links));

        AlertingModule alerting = add(new AlertingModule(context, membership, replication, links));

        HostAlertsModule hostAlerts = add(new HostAlertsModule(context, membership, replication, alerting.detectors()));
        HostWatchModule hostWatch =
                add(new HostWatchModule(context, membership, links, hosts, hostAlerts, changes.log()));
        HostLogsModule hostLogs = add(new HostLogsModule(
                context, hostWatch, telemetry::storeHostLogs, telemetry::acceptsFrom, telemetry::isEnabled));
        logQuery.warnOf(hostLogs::backlogs);
        telemetry.hostLogs().subscribe(hostWatch.journal()::add);
        telemetry.deletedLogs().subscribe(hostWatch.journal()::forget);
        traceQuery.showPrograms(hostWatch.directory());
        CallsModule observer =
                new CallsModule(context, membership, replication, hostWatch, hostWatch.directory(), callWindows);
        CallQueryModule callQuery = add(new CallQueryModule(
                context,
                membership,
                observer,
                callWindows,
                hostWatch.directory(),
                metrics.stored(),
                metrics::recordOwnMetrics,
                telemetry::masker));
        traceQuery.addServicesFrom(callQuery::services);
        traceQuery.showCalls(callQuery::measured);
        KubernetesModule kubernetes = add(new KubernetesModule(
                context,
                membership,
                replication,
                alerting.detectors(),
                hosts,
                hostWatch,
                telemetry,
                metrics,
                changes.log()));
        DockerModule docker = add(new DockerModule(
                context, membership, replication, alerting.detectors(), hostWatch, telemetry, changes.log()));
        WorkloadsModule workloads =
                add(new WorkloadsModule(context, membership, alerting.detectors(), kubernetes, docker));
        add(observer);
        JobsModule jobs =
                add(new JobsModule(context, membership, replication, alerting.detectors(), telemetry::requireSender));
        hostWatch.timers().subscribe(jobs::updateTimers);
        DatabasesModule databases =
                add(new DatabasesModule(context, membership, hostWatch, metrics.stored(), metrics::recordOwnMetrics));

        TargetsModule targets = add(new TargetsModule(
                context,
                membership,
                replication,
                links,
                alerting.evaluations(),
                target -> context.config().section(StatusPageConfig.SECTION).shows(target)));

        HistoryModule history =
                add(new HistoryModule(context, store, membership, replication, links, targets, alerting));
        add(new LogDeletionModule(
                context, membership, replication, telemetry, mirror.holder(), history, logQuery.queries()));
        RulesModule rules = add(new RulesModule(
                context,
                membership,
                replication,
                alerting,
                metrics,
                RuleTelemetry.Settings.SECTION,
                new RuleTelemetry(
                        traceQuery.traceQl(),
                        logQuery.queries(),
                        logQuery.shard(),
                        telemetry::store,
                        traceQuery.queries().memory())));
        ReportsModule reports = add(new ReportsModule(
                context,
                membership,
                replication,
                history,
                targets,
                new TraceSource(telemetry::store, traceQuery.queries()::serviceStats),
                rules::budgets,
                alerting.mailer()));
        config.section(StatusPageConfig.SECTION)
                .listen()
                .ifPresent(listen -> add(new StatusPageModule(context, listen, reports.statusPage())));
        add(new SpanSeriesModule(context, telemetry, traceQuery));
        add(new MonitoringModule(context, membership, replication, links, targets, telemetry, logged.all()));

        telemetry.spans().subscribe(new ChangeWatcher(config.node().name(), clock, changes.log()::record)::add);
        ServiceAlertsModule serviceAlerts = add(new ServiceAlertsModule(
                context,
                membership,
                replication,
                links,
                alerting.detectors(),
                telemetry,
                loggedRequests,
                program -> hostWatch.pods().lacksLogsOf(program),
                hostWatch.sockets(),
                callWindows,
                traceQuery.queries()));
        AnalysisModule analysis =
                add(new AnalysisModule(context, membership, replication, links, targets, alerting.detectors()));
        TopologyModule topology = add(new TopologyModule(
                context,
                membership,
                alerting,
                hostWatch,
                telemetry,
                loggedRequests,
                LogParser::message,
                traceQuery.queries(),
                workloads,
                metrics.stored(),
                links.windows(),
                changes.log()));
        topology.sources().add(databases.source());
        serviceAlerts.useCrashes(topology.sources()::crashes);
        serviceAlerts.judgedCalls().subscribe(calls -> topology.sources().calls.add(calls, clock.wallMillis()));
        hostAlerts.completeWith(scanned ->
                topology.sources().complete(scanned, () -> hostAlerts.open().orElse(List.of())));
        add(new EvidenceModule(
                context,
                membership,
                alerting.evaluations(),
                topology,
                hostWatch,
                callWindows,
                workloads,
                telemetry,
                hosts,
                changes.log(),
                traceQuery.shard()::read));
        DiagnosisModule diagnosis = add(new DiagnosisModule(
                context,
                membership,
                replication,
                alerting,
                analysis,
                telemetry,
                traceQuery.queries(),
                hosts.evidence(),
                serviceAlerts.monitor(),
                changes.log(),
                history,
                topology));
        add(new BriefingModule(context, diagnosis));
        hostWatch.copyProgramsTo(mirror);
        add(new LastMinutesModule(context, membership, mirror, alerting.detectors()));
        // It is closed before the stores that it reads.
        add(mirror);
        add(new SelfHealthModule(context, replication, links, alerting.evaluations(), telemetry.warmUps()::hasStarted));
        add(new QuarantineModule(context));
        add(new EventsModule(events, scheduler.workers(), EventFeed.SUBSCRIBERS_MAX, apiTally));
        add(new MeshConfigModule(context, replication, membership::view, meshConfig, local, reload::use));
        StatusModule status = add(new StatusModule(context, membership, replication, links, alerting));
        add(new OverviewModule(context, status, replication, links, targets, alerting, diagnosis, hostWatch));
    }

    private void register(Lifecycle lifecycle) {
        open(registry.metrics()).add(context.apiTally());
        registry.addProblems(() -> config.warnings());
        registry.addProblems(context.plugins()::problems);
        registry.rpcs().async(MeshGrpc.getReloadMethod(), Permission.ADMIN, (request, caller) -> lifecycle.reload());
        modules.forEach(module -> module.register(registry));
    }

    private void run() throws StartupException {
        MembershipModule membership = get(MembershipModule.class);
        ReplicationModule replication = get(ReplicationModule.class);
        AccessPolicy policy = get(TelemetryModule.class)
                .recordingRefusals(get(SecurityModule.class).policy());
        ApiServers servers = open(new ApiServers(context, registry, policy));
        NodePorts ports = new Listeners(config)
                .open(
                        membership.node(),
                        get(LinksModule.class).meter(),
                        servers,
                        replication.consensus().raftPort());
        membership.announce(ports, replication.storedMesh());
        for (NodeModule module : modules) {
            module.start();
        }
        LOG.info(
                "Started node {} at {}: id {}, transport {}, data directory {}",
                config.node().name(),
                membership.profile().gossip(),
                context.self(),
                DatagramChannels.kind(),
                context.dataDirectory());
    }

    private <T extends NodeModule> T add(T module) {
        modules.add(module);
        return open(module);
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.push(resource);
        return resource;
    }

    <T extends NodeModule> T get(Class<T> type) {
        return modules.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    NodeContext context() {
        return context;
    }

    Registry registry() {
        return registry;
    }

    /** Applies a new configuration to all modules or to none, and describes the result. */
    String reload(GossamerConfig wanted) {
        return get(MeshConfigModule.class).reload(wanted);
    }

    private Runnable prepareReload(GossamerConfig wanted) {
        List<Runnable> changes =
                modules.stream().map(module -> module.prepareReload(wanted)).toList();
        return () -> {
            config = wanted;
            changes.forEach(Runnable::run);
        };
    }

    @Override
    public void close() {
        opened.close();
    }
}
