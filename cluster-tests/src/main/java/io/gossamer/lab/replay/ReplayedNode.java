package io.gossamer.lab.replay;

import com.google.protobuf.util.Timestamps;
import io.gossamer.config.GossamerConfig;
import io.gossamer.core.time.TimeRange;
import io.gossamer.detect.Rules;
import io.gossamer.diagnosis.LocalSources;
import io.gossamer.lab.stock.Recording;
import io.gossamer.logs.format.LogParser;
import io.gossamer.metrics.otlp.OtlpStore;
import io.gossamer.metrics.series.LocalSeries;
import io.gossamer.metrics.series.SeriesConfig;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Change;
import io.gossamer.proto.EvidenceFrame;
import io.gossamer.proto.HostSample;
import io.gossamer.proto.ProbeWindow;
import io.gossamer.proto.WorkloadSample;
import io.gossamer.services.Processes;
import io.gossamer.services.RequestCounter;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.ServiceMonitor;
import io.gossamer.services.requests.AccessLogs;
import io.gossamer.services.requests.LoggedRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.MetricSample;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.storage.trace.internal.SpanBatch;
import io.gossamer.telemetry.clean.Cleaner;
import io.gossamer.telemetry.clean.SecretDigest;
import io.gossamer.telemetry.config.TracingConfig;
import io.gossamer.time.Clock;
import io.gossamer.topology.Edge;
import io.gossamer.topology.WorkloadStates;
import io.gossamer.tracing.changes.ChangeWatcher;
import io.gossamer.tracing.query.LocalShard;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One node of a replay: real stores, and the daemon's own cleaning, counting and watching for changes. */
final class ReplayedNode implements AutoCloseable {
    /** A replay keeps no ingest statistics. */
    private static final Cleaner.Listener UNCOUNTED = new Cleaner.Listener() {
        @Override
        public void repaired(String service, String reason) {}

        @Override
        public void rejected(String service, String reason) {}
    };

    final String name;
    final String address;
    final NodeId id;
    final TraceStore store;
    final OtlpStore metrics;
    final LocalSources sources;
    boolean reachable = true;
    boolean suspected;

    /** What this node last knew of its cluster, as the leader. */
    WorkloadSample cluster = WorkloadSample.getDefaultInstance();

    private WorkloadSample workloads = WorkloadSample.getDefaultInstance();

    /** Only the analysis of spans reads stored logs, and it skips access logs. */
    boolean storesHostLogs;

    private final Clock clock;
    private final LocalSeries series;
    private final ServiceAlertConfig config;
    private final Cleaner cleaner;
    private final RequestCounter counter;
    private final ChangeWatcher watcher;
    private final AccessLogs access;
    private final List<ProbeWindow> links = new ArrayList<>();
    private final List<HostSample> hostSamples = new ArrayList<>();
    private long reportDueMillis;

    ReplayedNode(
            String name,
            String address,
            Path directory,
            GossamerConfig settings,
            Clock clock,
            Processes processes,
            Consumer<Change> changes)
            throws StorageException {
        this.name = name;
        this.address = address;
        this.clock = clock;
        id = idOf(name);
        config = settings.section(ServiceAlertConfig.SECTION);
        store = TraceStore.open(directory, StoreLimits.DEFAULT, clock::wallMillis);
        series = new LocalSeries(
                directory.resolveSibling(directory.getFileName() + "-series"),
                clock,
                () -> settings.section(SeriesConfig.SECTION));
        metrics = new OtlpStore(series, clock, name);
        cleaner = new Cleaner(settings.section(TracingConfig.SECTION).redaction(), List.of());
        counter = new RequestCounter(() -> config, clock, processes);
        watcher = new ChangeWatcher(name, clock, changes);
        access = new AccessLogs(clock);
        sources = new LocalSources(name, clock, LogParser::message);
        counter.useCrashes(sources::crashes);
        sources.add((inquiry, facts) -> WorkloadStates.of(workloads).observe(inquiry, facts));
    }

    static NodeId idOf(String name) {
        return new NodeId(1, Integer.toUnsignedLong(name.hashCode()));
    }

    private void observe(EvidenceFrame frame) throws IOException, StorageException {
        if (frame.hasSockets()) {
            sources.sockets.add(frame.getSockets());
            counter.addSockets(frame.getSockets());
        } else if (frame.hasCalls()) {
            sources.figures.add(frame.getCalls());
            sources.calls.add(counter.addCalls(frame.getCalls()), clock.wallMillis());
        } else if (frame.hasLink()) {
            links.add(frame.getLink());
            sources.links.add(frame.getLink());
        } else if (frame.hasWorkloads()) {
            workloads = frame.getWorkloads();
        } else if (frame.hasCluster()) {
            cluster = frame.getCluster();
        } else if (frame.hasHost()) {
            hostSamples.add(frame.getHost());
        } else if (frame.hasLogs()) {
            List<LogEntry> lines = Otlp.logs(
                    ExportLogsServiceRequest.parseFrom(frame.getLogs()).getResourceLogsList());
            if (storesHostLogs) {
                store.appendLogs(lines.stream()
                        .filter(line -> !AccessLogs.isRequest(line))
                        .toList());
            }
            sources.logs.add(lines.stream().map(ReplayedNode::withLevel).toList());
            List<LoggedRequest> logged = access.requests(lines);
            counter.addLogged(logged);
            sources.requests.add(logged);
        }
    }

    /** This version may read a level that the recorded one did not. */
    private static LogEntry withLevel(LogEntry line) {
        return line.severity() > 0 || AccessLogs.isRequest(line)
                ? line
                : new LogEntry(
                        line.origin(),
                        line.log().toBuilder()
                                .setSeverityNumberValue(
                                        LogParser.severity(line.log().getBody().getStringValue()))
                                .build());
    }

    private void addLogs(List<LogEntry> lines) throws StorageException {
        store.appendLogs(lines);
        sources.logs.addSent(lines);
    }

    void receive(Recording.Frame frame) throws IOException, StorageException {
        long now = clock.wallNanos();
        switch (frame.type()) {
            case TRACES -> {
                List<SpanRecord> spans = cleaner.spans(
                        Otlp.spans(ExportTraceServiceRequest.parseFrom(frame.body())
                                .getResourceSpansList()),
                        now,
                        UNCOUNTED);
                store.appendSpans(spans);
                SpanBatch batch = new SpanBatch(spans);
                counter.add(batch.requests());
                watcher.add(batch);
                access.addSpans(batch);
            }
            case LOGS ->
                addLogs(cleaner.logs(
                        Otlp.logs(
                                ExportLogsServiceRequest.parseFrom(frame.body()).getResourceLogsList()),
                        now,
                        UNCOUNTED));
            case METRICS -> {
                List<MetricSample> samples = MetricSample.of(
                        ExportMetricsServiceRequest.parseFrom(frame.body()).getResourceMetricsList());
                metrics.append(
                        cleaner.metrics(samples, new SecretDigest(() -> new byte[32]), now, UNCOUNTED),
                        Integer.MAX_VALUE,
                        (sample, outcome) -> {});
            }
            case EVIDENCE -> observe(EvidenceFrame.parseFrom(frame.body()));
            case WEBHOOK -> throw new IllegalArgumentException("a webhook is sent by a node, not to one");
        }
    }

    /** Takes the state that the recorded leader's alerts give this node. */
    void follow(List<AlertRecord> alerts) {
        Optional<AlertRecord> lost = alerts.stream()
                .filter(alert -> alert.getRule().equals(Rules.NODE_UNREACHABLE)
                        && alert.getSubject().equals(name))
                .findFirst();
        suspected = lost.isPresent();
        reachable = lost.filter(AlertRecord::hasFiringAt).isEmpty();
    }

    /** The names of this node's workloads that a pod's or a Service's address leads to. */
    Stream<String> workloadsAt(String called) {
        return workloads.getFacts().getEdgesList().stream()
                .filter(edge -> edge.getKind().equals(Edge.Kind.LISTENS_ON.name())
                        && edge.getTo().getName().equals(called))
                .map(edge -> edge.getFrom().getName());
    }

    /** The samples that overlap any of these ranges. */
    List<HostSample> hostSamples(List<TimeRange> ranges) {
        return hostSamples.stream()
                .filter(sample -> {
                    long startMs = Timestamps.toMillis(sample.getStart());
                    return ranges.stream()
                            .anyMatch(range ->
                                    range.overlapMillis(startMs, startMs + (long) (1000 * sample.getSeconds())) > 0);
                })
                .toList();
    }

    /** Answers the queries of traces. */
    LocalShard shard() {
        return new LocalShard(
                () -> Optional.of(store),
                minute -> links.stream()
                        .filter(window -> minute.getFrom().equals(name)
                                && window.getTo().equals(minute.getTo())
                                && window.getStartNanos() / TimeRange.MINUTE_NANOS == minute.getMinute())
                        .toList(),
                () -> name);
    }

    /** Counts, and reports when a daemon would. */
    void step(ServiceMonitor leader) {
        RequestCounter.Report counts = counter.step(reachable);
        if (reachable && (counts.urgent() || clock.wallMillis() >= reportDueMillis)) {
            reportDueMillis = clock.wallMillis() + config.interval().toMillis();
            leader.receive(id, counts.counts().get().setNodeName(name).build());
        }
    }

    @Override
    public void close() {
        series.close();
        store.close();
    }
}
