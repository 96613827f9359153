package io.gossamer.services;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.events.Topic;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RelayedQuery;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.model.NodeId;
import io.gossamer.network.links.LinksModule;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.ServiceBaseline;
import io.gossamer.proto.ServiceHealthGrpc;
import io.gossamer.proto.ServiceHealthReport;
import io.gossamer.proto.SocketSample;
import io.gossamer.proto.TraceSummary;
import io.gossamer.services.calls.JudgedCalls;
import io.gossamer.services.requests.LoggedRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.TelemetryModule;
import io.gossamer.telemetry.query.StoreQueries;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node that receives spans counts them and reports to the leader: every interval, and at once while a service is in trouble. The leader
 * evaluates the reports. A mesh without spans sends nothing and starts no thread.
 */
public final class ServiceAlertsModule implements NodeModule {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceAlertsModule.class);
    private static final String SOURCE = "tracing";
    private static final int REPORT_BYTES_MAX = 256 << 10;

    private final NodeContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final DetectorRegistry rules;
    private final TelemetryModule telemetry;
    private final StoreQueries queries;
    private final Duration interval;
    private final Duration step;
    private final FaultyLinks faultyLinks;
    private final RelayedQuery<ServiceHealthReport, Empty> toLeader;
    private final RequestCounter counter;
    private final ServiceMonitor monitor;
    private final Retirement retirement;
    private final Topic<List<JudgedCalls>> judgedCalls = new Topic<>("judged calls");
    private final CallBaselineFile callBaselines;
    private final LinkAlertImpact impact = new LinkAlertImpact();

    /** Reading traces can wait for a dead node, so it has a thread of its own and delays no alert. */
    private final WorkerPool counting;

    private final WorkerPool reading;
    private final AtomicBoolean countingBusy = new AtomicBoolean();
    private final AtomicBoolean readingBusy = new AtomicBoolean();
    private volatile List<ServiceHealthReport.Impact> impacts = List.of();
    private volatile boolean restored;
    private volatile boolean callsRestored;

    /** Counting thread only. */
    private long reportDueNanos;

    private List<NodeId> reportedTo = List.of();

    /** Calls that ended before this have been checked against the links. Reading thread only. */
    private long checkedNanos;

    public ServiceAlertsModule(
            NodeContext context,
            MembershipModule membership,
            ReplicationModule replication,
            LinksModule links,
            DetectorRegistry rules,
            TelemetryModule telemetry,
            Topic<List<LoggedRequest>> loggedRequests,
            Predicate<String> lacksLogs,
            Topic<SocketSample> sockets,
            Topic<CallWindow> calls,
            StoreQueries queries) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        this.rules = rules;
        this.telemetry = telemetry;
        this.queries = queries;
        interval = config().interval();
        step = config().step();
        reportDueNanos = context.clock().monotonicNanos();
        counter = new RequestCounter(this::config, context.clock(), new LocalProcesses(Path.of("/proc")));
        monitor = new ServiceMonitor(this::config, context.clock());
        retirement = new Retirement(membership, counter, monitor);
        counting = new WorkerPool(Niceness.threads("gossamer-service-alerts"), 1, context.apiTally());
        reading = new WorkerPool(Niceness.threads("gossamer-service-links"), 1, context.apiTally());
        toLeader = membership.relays().declare(ServiceHealthGrpc.getReportServiceHealthMethod());
        loggedRequests.subscribe(counter::addLogged);
        sockets.subscribe(counter::addSockets);
        counter.useUnreadLogs(lacksLogs);
        callBaselines = new CallBaselineFile(context.dataDirectory());
        calls.subscribe(this::addCalls);
        faultyLinks = new FaultyLinks(membership.directory(), queries, traces -> telemetry.keep(traces, "link"));
        links.windows()
                .subscribe(closed -> faultyLinks.observe(closed, context.clock().wallMillis()));
        telemetry.spans().subscribe(spans -> counter.add(spans.requests()));
    }

    /** The symptoms, which only the leader has. */
    public ServiceMonitor monitor() {
        return monitor;
    }

    /** This node's calls, compared with their past. Published on the thread that reads them. */
    public Topic<List<JudgedCalls>> judgedCalls() {
        return judgedCalls;
    }

    /** See {@link RequestCounter#useCrashes}. */
    public void useCrashes(Supplier<Map<String, Long>> source) {
        counter.useCrashes(source);
    }

    private void addCalls(CallWindow window) {
        if (!callsRestored) {
            counter.restoreCalls(callBaselines.read(), window);
            callsRestored = true;
        }
        judgedCalls.publish(counter.addCalls(window));
        if (counter.hasCalls() && callBaselines.takeTurn(context.clock().wallMillis(), counter.callTroubles())) {
            context.scheduler().files().execute(() -> callBaselines.write(counter.callBaselines()));
        }
    }

    private ServiceAlertConfig config() {
        return context.config().section(ServiceAlertConfig.SECTION);
    }

    @Override
    public void register(Registry registry) {
        retirement.register(registry.rpcs());
        new PagingService(membership, replication, monitor, this::config).register(registry.rpcs());
        registry.rpcs()
                .unary(
                        ServiceHealthGrpc.getReportServiceHealthMethod(),
                        Permission.PEER,
                        (report, caller) -> receive(report));
        registry.limits()
                .watch(
                        "2,000 active services on a node",
                        "requests were not counted for service alerts",
                        "send some services' spans to other nodes",
                        counter::uncounted);
        registry.limits()
                .watch(
                        "240 KiB of service counts per report",
                        "services were left out of reports, healthy ones first",
                        "send some services' spans to other nodes",
                        counter::unreported);
        registry.limits()
                .watch(
                        "10 minutes of delay for a span",
                        "requests were stored, but service alerts are blind to them",
                        "check the senders' clocks and queues, unless you are importing old traces",
                        counter::tooLate);
        registry.limits()
                .watch(
                        "500 pairs of a caller and a callee on a node",
                        "windows of a pair's calls were not checked for alerts",
                        "exclude ports from the observer of calls",
                        counter::unjudged);
        rules.annotateWith(impact);
        rules.annotateWith(monitor.hostedServices());
        prepareRules(config()).run();
    }

    @Override
    public Runnable prepareReload(GossamerConfig next) {
        ServiceAlertConfig config = next.section(ServiceAlertConfig.SECTION);
        return config.equals(config()) ? () -> {} : prepareRules(config);
    }

    private Runnable prepareRules(ServiceAlertConfig config) {
        return rules.prepare(SOURCE, config.enabled() ? monitor.detectors(config) : List.of());
    }

    @Override
    public void start() {
        repeat(step.dividedBy(2), "service alerts", counting, countingBusy, this::countAndEvaluate);
        repeat(interval, "service links", reading, readingBusy, this::checkLinks);
    }

    private void repeat(Duration period, String name, WorkerPool worker, AtomicBoolean busy, Runnable task) {
        context.scheduler().every(period, name, () -> {
            if ((telemetry.isUsed() || counter.hasCalls() || !monitor.isIdle()) && busy.compareAndSet(false, true)) {
                worker.execute(() -> {
                    try {
                        task.run();
                    } catch (RuntimeException failed) {
                        LOG.warn("Failed to evaluate {}; retrying", name, failed);
                    } finally {
                        busy.set(false);
                    }
                });
            }
        });
    }

    private Optional<TraceStore> store() {
        try {
            return telemetry.store();
        } catch (CallFailure unavailable) {
            LOG.debug("The local trace store is unavailable; evaluating the other nodes' reports", unavailable);
            return Optional.empty();
        }
    }

    private void countAndEvaluate() {
        counter.useAlerts(replication.control().view());
        Optional<TraceStore> store = store();
        if (store.isPresent() || counter.hasCalls()) {
            report(store);
        }
        monitor.evaluate();
    }

    /** Calls need no store, so they are reported even from a host whose disk has failed. */
    private void report(Optional<TraceStore> store) {
        if (!restored && store.isPresent()) {
            restored = true;
            try {
                counter.restore(BaselineStore.load(store.get()));
            } catch (StorageException failed) {
                LOG.warn("Failed to read the services' baselines; they will be learned again: {}", failed.getMessage());
            }
        }
        RequestCounter.Report counts =
                counter.step(store.filter(open -> open.shortage().isEmpty() && !open.hasFailed())
                                .isPresent()
                        && !telemetry.isShedding());
        List<NodeId> recipients = replication.alertingNodes();
        long now = context.clock().monotonicNanos();
        if (counts.urgent() || now - reportDueNanos >= 0 || !recipients.equals(reportedTo)) {
            reportDueNanos = now + interval.minus(step.dividedBy(4)).toNanos();
            reportedTo = recipients;
            ServiceHealthReport report = counts.counts()
                    .get()
                    .setNode(ByteString.copyFrom(context.self().bytes()))
                    .setNodeName(context.config().node().name())
                    .addAllImpacts(impacts)
                    .build();
            if (report.getRequestsCount() + report.getImpactsCount() + report.getCallsCount() > 0) {
                recipients.forEach(node -> send(node, report));
            }
        }
        counts.adopted()
                .forEach(service -> context.events()
                        .add(
                                "service.baseline",
                                service.name(),
                                "After a day without recovery, the present level of " + service.name()
                                        + " was adopted as usual",
                                service.labels()));
        store.ifPresent(open -> save(open, counts.baselines()));
    }

    private static void save(TraceStore store, List<ServiceBaseline> baselines) {
        try {
            BaselineStore.save(store, baselines);
        } catch (StorageException failed) {
            LOG.warn("Failed to save the services' baselines: {}", failed.getMessage());
        }
    }

    /** Works one interval behind the clock, so that exporters have sent their batches and the links' windows have closed. */
    private void checkLinks() {
        long to = context.clock().wallNanos() - interval.toNanos();
        long from = Math.min(to, Math.max(checkedNanos, to - config().window().toNanos()));
        checkedNanos = to;
        try {
            Optional<TraceStore> store = faultyLinks.any() ? store() : Optional.empty();
            impacts = faultyLinks.check(
                    store.isPresent() ? worstCalls(store.get(), from, to) : List.of(),
                    context.clock().wallMillis(),
                    config().window());
        } catch (StorageException | CallFailure failed) {
            LOG.warn("Failed to read recent spans for service alerts: {}", failed.getMessage());
        }
        impact.update(monitor.reports(), membership.directory());
        monitor.useLinks(LinkSymptoms.find(monitor.symptoms(), this::examples));
    }

    /** The traces with the worst outgoing calls that ended in the range. */
    private static List<TraceId> worstCalls(TraceStore store, long from, long to) throws StorageException {
        TreeSet<Map.Entry<Long, TraceId>> worst =
                new TreeSet<>(Map.Entry.<Long, TraceId>comparingByKey().thenComparing(Map.Entry::getValue));
        store.scan(from, to, span -> {
            long end = span.startNanos() + span.durationNanos();
            if (span.timed() && end >= from && end < to && span.kind() == SpanKind.SPAN_KIND_CLIENT) {
                worst.add(Map.entry(
                        span.error() ? Long.MAX_VALUE : span.durationNanos(),
                        new TraceId(span.traceHigh(), span.traceLow())));
                if (worst.size() > FaultyLinks.TRACES_MAX) {
                    worst.pollFirst();
                }
            }
        });
        return worst.descendingSet().stream()
                .map(Map.Entry::getValue)
                .distinct()
                .toList();
    }

    @SuppressWarnings(
            "FutureReturnValueIgnored") // The fan-out counts failures, and the next report replaces a lost one.
    private void send(NodeId recipient, ServiceHealthReport report) {
        if (recipient.equals(context.self())) {
            receive(report);
        } else {
            toLeader.sendToVoter(membership.directory().ref(recipient), report);
        }
    }

    private Empty receive(ServiceHealthReport report) {
        boolean wellFormed = report.getNode().size() == NodeId.BYTES
                && report.getSerializedSize() <= REPORT_BYTES_MAX
                && report.getRequestsList().stream()
                        .flatMap(each ->
                                Stream.concat(each.getFailedTracesList().stream(), each.getSlowTracesList().stream()))
                        .allMatch(id -> id.matches("[0-9a-f]{16,32}"));
        if (!wellFormed
                || membership
                        .view()
                        .member(NodeId.of(report.getNode().toByteArray()))
                        .isEmpty()) {
            throw CallFailure.invalid("the service report is malformed or not from a member", "");
        }
        monitor.receive(NodeId.of(report.getNode().toByteArray()), report);
        return Empty.getDefaultInstance();
    }

    /** An alert is raised even if its examples cannot be read. */
    private List<TraceSummary> examples(List<TraceId> ids) {
        try {
            return queries.summaries(ids, Set.of());
        } catch (CallFailure busyNode) {
            LOG.warn("Failed to read example traces for service alerts: {}", busyNode.getMessage());
            return List.of();
        }
    }

    @Override
    public void close() {
        counting.close();
        reading.close();
        if (callsRestored) {
            callBaselines.write(counter.callBaselines());
        }
        if (restored) {
            store().ifPresent(store -> save(store, counter.baselines()));
        }
    }
}
