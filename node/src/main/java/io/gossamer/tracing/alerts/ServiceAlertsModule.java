package io.gossamer.tracing.alerts;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.service.ReplicationModule;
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
import io.gossamer.proto.RaftSummary;
import io.gossamer.proto.ServiceHealthGrpc;
import io.gossamer.proto.ServiceHealthReport;
import io.gossamer.proto.TraceSummary;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.tracing.TracingModule;
import io.gossamer.tracing.query.TraceQueries;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Every interval, a node that stores spans reports its counts to the leader, and the leader evaluates the reports. A mesh without spans
 * sends nothing and starts no thread.
 */
public final class ServiceAlertsModule implements NodeModule {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceAlertsModule.class);
    private static final String SOURCE = "tracing";
    private static final int REPORT_BYTES_MAX = 256 << 10;
    /** A report counts for this many intervals. */
    private static final int FRESH_INTERVALS = 3;

    private record Received(ServiceHealthReport report, long atNanos) {}

    private final NodeContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final DetectorRegistry rules;
    private final TracingModule tracing;
    private final TraceQueries queries;
    private final Duration interval;
    private final WorkerPool worker;
    private final FaultyLinks faultyLinks;
    private final RelayedQuery<ServiceHealthReport, Empty> toLeader;
    private final RequestWindow window = new RequestWindow();
    private final LinkAlertImpact impact = new LinkAlertImpact();
    private final Map<NodeId, Received> received = new ConcurrentHashMap<>();
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile List<ServiceDetector> detectors = List.of();
    /** Spans that ended before this have been counted. Worker only. */
    private long countedNanos;

    public ServiceAlertsModule(
            NodeContext context,
            MembershipModule membership,
            ReplicationModule replication,
            LinksModule links,
            DetectorRegistry rules,
            TracingModule tracing,
            TraceQueries queries) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        this.rules = rules;
        this.tracing = tracing;
        this.queries = queries;
        interval = context.config().section(ServiceAlertConfig.SECTION).interval();
        worker = new WorkerPool(Niceness.threads("gossamer-service-alerts"), 1, context.apiTally());
        toLeader = membership.relays().declare(ServiceHealthGrpc.getReportServiceHealthMethod());
        faultyLinks = new FaultyLinks(membership.directory(), queries, traces -> tracing.keep(traces, "link"));
        links.windows()
                .subscribe(closed -> faultyLinks.observe(closed, context.clock().wallMillis()));
    }

    @Override
    public void register(Registry registry) {
        registry.rpcs()
                .unary(
                        ServiceHealthGrpc.getReportServiceHealthMethod(),
                        Permission.PEER,
                        (report, caller) -> receive(report));
        rules.annotateWith(impact);
        prepareRules(context.config().section(ServiceAlertConfig.SECTION)).run();
    }

    @Override
    public Runnable prepareReload(GossamerConfig next) {
        ServiceAlertConfig config = next.section(ServiceAlertConfig.SECTION);
        return config.equals(context.config().section(ServiceAlertConfig.SECTION)) ? () -> {} : prepareRules(config);
    }

    private Runnable prepareRules(ServiceAlertConfig config) {
        List<ServiceDetector> next = config.enabled()
                ? Stream.of(ServiceRule.values())
                        .map(rule -> new ServiceDetector(rule, config))
                        .toList()
                : List.of();
        Runnable apply = rules.prepare(SOURCE, next);
        return () -> {
            detectors = next;
            apply.run();
        };
    }

    @Override
    public void start() {
        context.scheduler().every(interval, "service alerts", () -> {
            if ((tracing.isUsed() || !received.isEmpty()) && busy.compareAndSet(false, true)) {
                worker.execute(this::step);
            }
        });
    }

    private void step() {
        try {
            try {
                tracing.store().ifPresent(this::report);
            } catch (CallFailure unavailable) {
                LOG.debug("The local trace store is unavailable; evaluating the other nodes' reports", unavailable);
            }
            evaluate();
        } catch (RuntimeException failed) {
            LOG.warn("Failed to evaluate service alerts; retrying in the next interval", failed);
        } finally {
            busy.set(false);
        }
    }

    /** Works one interval behind the clock, so that exporters have sent their batches and the links' windows have closed. */
    private void report(TraceStore store) {
        ServiceAlertConfig config = context.config().section(ServiceAlertConfig.SECTION);
        long to = context.clock().wallNanos() - interval.toNanos();
        long from = Math.min(to, Math.max(countedNanos, to - config.window().toNanos()));
        countedNanos = to;
        ServiceHealthReport.Builder report = ServiceHealthReport.newBuilder()
                .setNode(ByteString.copyFrom(context.self().bytes()));
        try {
            report.addAllImpacts(faultyLinks.check(
                    count(store, config, from, to), context.clock().wallMillis(), config.window()));
        } catch (StorageException | CallFailure failed) {
            LOG.warn("Failed to read recent spans for service alerts: {}", failed.getMessage());
        }
        report.addAllRequests(window.advance());
        if (report.getRequestsCount() + report.getImpactsCount() > 0) {
            send(report.build());
        }
    }

    /** Counts the requests that ended in the range. While a link is suspect, returns the traces with the worst outgoing calls. */
    private List<TraceId> count(TraceStore store, ServiceAlertConfig config, long from, long to)
            throws StorageException {
        boolean suspect = faultyLinks.any();
        TreeSet<Map.Entry<Long, TraceId>> worst =
                new TreeSet<>(Map.Entry.<Long, TraceId>comparingByKey().thenComparing(Map.Entry::getValue));
        store.scan(from, to, span -> {
            long end = span.startNanos() + span.durationNanos();
            if (!span.timed() || end < from || end >= to) {
                return;
            }
            TraceId trace = new TraceId(span.traceHigh(), span.traceLow());
            if (span.kind() == SpanKind.SPAN_KIND_SERVER
                    || span.kind() == SpanKind.SPAN_KIND_CONSUMER
                    || span.parentId() == 0) {
                window.add(config, span.service(), span.operation(), trace, span.durationNanos(), span.error());
            }
            if (suspect && span.kind() == SpanKind.SPAN_KIND_CLIENT) {
                worst.add(Map.entry(span.error() ? Long.MAX_VALUE : span.durationNanos(), trace));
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
    private void send(ServiceHealthReport report) {
        RaftSummary raft = replication.raft().getSummary();
        if (raft.hasLeader() && membership.directory().isSelf(raft.getLeader())) {
            receive(report);
        } else if (raft.hasLeader()) {
            toLeader.sendToVoter(raft.getLeader(), report);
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
        received.put(
                NodeId.of(report.getNode().toByteArray()),
                new Received(report, context.clock().monotonicNanos()));
        return Empty.getDefaultInstance();
    }

    private void evaluate() {
        long now = context.clock().monotonicNanos();
        received.values().removeIf(each -> now - each.atNanos() > FRESH_INTERVALS * interval.toNanos());
        Map<NodeId, ServiceHealthReport> reports = new TreeMap<>();
        received.forEach((node, each) -> reports.put(node, each.report()));
        impact.update(reports, membership.directory());
        detectors.forEach(detector -> detector.evaluate(reports, this::examples));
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
        worker.close();
    }
}
