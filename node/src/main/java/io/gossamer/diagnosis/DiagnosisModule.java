package io.gossamer.diagnosis;

import io.gossamer.alerting.AlertingModule;
import io.gossamer.alerting.analysis.AnalysisModule;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.ControlView;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.diagnosis.incident.CauseDetector;
import io.gossamer.diagnosis.incident.Incidents;
import io.gossamer.diagnosis.opinion.OpinionConfig;
import io.gossamer.diagnosis.opinion.Opinions;
import io.gossamer.diagnosis.opinion.Question;
import io.gossamer.diagnosis.sample.LocalSampler;
import io.gossamer.history.HistoryModule;
import io.gossamer.history.changes.ChangeLog;
import io.gossamer.history.hosts.HostEvidence;
import io.gossamer.proto.AlertsRequest;
import io.gossamer.proto.CauseSampleGrpc;
import io.gossamer.proto.CauseSampleReply;
import io.gossamer.proto.CauseSampleRequest;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.DiagnosisGrpc;
import io.gossamer.proto.Incident;
import io.gossamer.proto.ListIncidentsReply;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.ServiceMonitor;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.TelemetryModule;
import io.gossamer.telemetry.query.StoreQueries;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Serves root-cause queries and incidents, and names the cause of service alerts. Its threads start when there is work. */
public final class DiagnosisModule implements NodeModule {
    private static final String SOURCE = "diagnosis";

    private final NodeContext context;
    private final ReplicationModule replication;
    private final AlertingModule alerting;
    private final TelemetryModule telemetry;
    private final HistoryModule history;

    private final RootCauseAnalysis analysis;
    private final CauseDetector incidents;

    /** Separate threads, so that users' queries do not queue before a page, and two analysing nodes do not wait for each other. */
    private final WorkerPool queries;

    private final WorkerPool background;
    private final WorkerPool opinions;
    private final WorkerPool readers;
    private final WorkerPool urgentReaders;

    public DiagnosisModule(
            NodeContext context,
            MembershipModule membership,
            ReplicationModule replication,
            AlertingModule alerting,
            AnalysisModule probes,
            TelemetryModule telemetry,
            StoreQueries traces,
            HostEvidence hosts,
            ServiceMonitor monitor,
            ChangeLog changes,
            HistoryModule history,
            Neighbourhood neighbourhood) {
        this.history = history;

        this.context = context;
        this.replication = replication;
        this.alerting = alerting;
        this.telemetry = telemetry;
        queries = new WorkerPool(Niceness.threads("gossamer-diagnosis-query"), 1, context.apiTally());
        background = new WorkerPool(Niceness.threads("gossamer-diagnosis"), 1, context.apiTally());
        opinions = new WorkerPool(Niceness.threads("gossamer-opinion"), 1, context.apiTally());
        readers = new WorkerPool(Niceness.threads("gossamer-diagnosis-sample"), 1, context.apiTally());
        urgentReaders = new WorkerPool(Niceness.threads("gossamer-diagnosis-urgent"), 1, context.apiTally());
        Supplier<ServiceAlertConfig> config = () -> context.config().section(ServiceAlertConfig.SECTION);
        AnalysisNodes.Access nodes = new AnalysisNodes.Access(
                membership,
                membership.relays().declare(CauseSampleGrpc.getReadCauseSampleMethod()),
                this::readSample,
                traces::nodeAt);
        Function<Duration, MeshEvidence> evidence =
                timeout -> new MeshEvidence(new AnalysisNodes(nodes, timeout), traces, hosts, changes);
        TopologyAnalysis topology = new TopologyAnalysis(context.clock(), this::control, monitor, neighbourhood);
        analysis = new RootCauseAnalysis(new RootCauseAnalysis.Sources(
                context.clock(),
                this::control,
                config,
                () -> evidence.apply(AnalysisNodes.QUERY_TIMEOUT),
                traces.memory(),
                probes::diagnose,
                topology));
        BackgroundAnalyst analyst = new BackgroundAnalyst(
                new LiveAnalysis(
                        context.clock(),
                        this::control,
                        config,
                        monitor,
                        () -> evidence.apply(AnalysisNodes.ALERT_TIMEOUT),
                        topology),
                context.clock(),
                config,
                background,
                examples -> telemetry.keep(examples, "cause"));
        incidents = new CauseDetector(
                analyst,
                monitor,
                config.get(),
                context.config().section(DiagnosisConfig.SECTION).causeWait(),
                replication::stateNanosNow);
        incidents.adviseWith(new Opinions(this::opinionConfig, System.getenv(), context.clock(), opinions)::of);
    }

    private OpinionConfig opinionConfig() {
        return context.config().section(OpinionConfig.SECTION);
    }

    private Incident withOpinionRequest(Incident incident) {
        Question question = new Question(incident.getCause());
        return incident.toBuilder()
                .setOpinionRequest(
                        question.exists() ? question.request(opinionConfig().model()) : "")
                .build();
    }

    @Override
    public void register(Registry registry) {
        RpcRegistry rpcs = registry.rpcs();
        rpcs.async(
                DiagnosisGrpc.getRootCauseMethod(),
                Permission.READ,
                (request, caller) -> queries.submit(() -> analysis.query(request)));
        rpcs.unary(
                DiagnosisGrpc.getListIncidentsMethod(),
                Permission.READ,
                (request, caller) -> ListIncidentsReply.newBuilder()
                        .addAllIncidents(incidents(request.getIncludeResolved()))
                        .build());
        rpcs.async(
                DiagnosisGrpc.getGetIncidentMethod(),
                Permission.READ,
                (request, caller) -> incident(request.getId())
                        .thenApply(found -> request.getOpinionRequest() ? withOpinionRequest(found) : found));
        rpcs.async(
                CauseSampleGrpc.getReadCauseSampleMethod(),
                Permission.PEER,
                (request, caller) -> (request.getUrgent() ? urgentReaders : readers).submit(() -> readSample(request)));
        prepareRule(context.config()).run();
    }

    @Override
    public Runnable prepareReload(GossamerConfig next) {
        return prepareRule(next);
    }

    private Runnable prepareRule(GossamerConfig config) {
        ServiceAlertConfig alerts = config.section(ServiceAlertConfig.SECTION);
        DiagnosisConfig own = config.section(DiagnosisConfig.SECTION);
        boolean enabled = alerts.enabled() && own.groupByCause();
        CauseDetector detector = new CauseDetector(incidents, alerts, own.causeWait());
        Runnable apply = alerting.detectors().prepare(SOURCE, enabled ? List.of(detector) : List.of());
        return () -> {
            apply.run();
            alerting.detectors().explainWith(enabled ? detector::explain : detections -> CausePlan.NONE);
        };
    }

    /** The most urgent first. Their alerts come without evidence and notifications. */
    public List<Incident> incidents(boolean includeResolved) {
        return all(true).stream()
                .filter(incident -> includeResolved || !incident.hasResolvedAt())
                .toList();
    }

    private CompletableFuture<Incident> incident(String id) {
        return Incidents.containing(all(false), id)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> id.isEmpty() || control().alert(id).isPresent()
                        ? CompletableFuture.failedFuture(ArchivedIncidents.notFound(id, List.of()))
                        : history.relatedAlerts(id).thenApply(related -> ArchivedIncidents.of(id, related)));
    }

    private List<Incident> all(boolean brief) {
        Map<String, CauseSuspect> diagnoses = control().causes();
        AlertsRequest request = AlertsRequest.newBuilder()
                .setIncludeResolved(true)
                .setBrief(brief)
                .build();
        return Incidents.of(
                alerting.service().localAlerts(request).getAlertsList(), id -> Optional.ofNullable(diagnoses.get(id)));
    }

    private ControlView control() {
        return replication.control().view();
    }

    private CauseSampleReply readSample(CauseSampleRequest request) {
        Optional<TraceStore> store = telemetry.store();
        try {
            return store.isPresent()
                    ? LocalSampler.read(store.get(), telemetry::metrics, request)
                    : CauseSampleReply.newBuilder().setNoStore(true).build();
        } catch (StorageException failed) {
            throw new CallFailure(
                    CallFailure.Kind.UNAVAILABLE,
                    "failed to read local storage: " + failed.getMessage(),
                    "see the node's log",
                    failed);
        }
    }

    @Override
    public void close() {
        queries.close();
        background.close();
        opinions.close(Duration.ZERO);
        readers.close();
        urgentReaders.close();
    }
}
