package io.gossamer.services;

import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigLoader;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.control.ControlView;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.proto.AlertChange;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.ServiceBaseline;
import io.gossamer.proto.ServiceHealthReport;
import io.gossamer.proto.ServiceHealthReport.Silence;
import io.gossamer.proto.StateStamp;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.time.ManualClock;
import io.gossamer.topology.ServiceId;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** Two nodes that count requests, and a leader that evaluates their reports, in virtual time. Tests describe the traffic of each second. */
final class Services {
    /** One kind of request, at a steady rate. */
    static final class Traffic {
        String service = "shop";
        String environment = "";
        String operation = "GET /";
        int node;
        double perSecond;
        double millis = 20;
        double failedShare;
        double slowShare;
        int status = 200;
        SpanKind kind = SpanKind.SPAN_KIND_SERVER;

        /** Of the requests that succeed. */
        String traceState = "";

        long lateSeconds;
        private double owed;
    }

    final ManualClock clock = new ManualClock();
    final ServiceAlertConfig config;
    final ServiceMonitor monitor;
    final List<RequestCounter> nodes = new ArrayList<>();
    final List<ServiceId> adopted = new ArrayList<>();
    Silence.Process process = Silence.Process.PROCESS_UNKNOWN;
    boolean receiving = true;

    private final List<Traffic> streams = new ArrayList<>();
    private final List<List<SpanRecord>> batches = List.of(new ArrayList<>(), new ArrayList<>());
    private final Random random = new Random(1);
    private long second;

    Services(Map<String, String> settings) throws ConfigException {
        config = ConfigLoader.load(Optional.empty(), Map.of(), settings).section(ServiceAlertConfig.SECTION);
        clock.stepWall(Duration.ofDays(20_000).toNanos() - clock.wallNanos());
        monitor = new ServiceMonitor(() -> config, clock);
        nodes.addAll(List.of(counter(), counter()));
    }

    private RequestCounter counter() {
        return new RequestCounter(() -> config, clock, (sender, port) -> () -> process);
    }

    /** Restarts the first node's daemon. */
    void restart() {
        List<ServiceBaseline> saved = nodes.get(0).baselines();
        nodes.set(0, counter());
        nodes.get(0).restore(saved);
    }

    Traffic add(double perSecond) {
        Traffic stream = new Traffic();
        stream.perSecond = perSecond;
        streams.add(stream);
        return stream;
    }

    /** Returns the number of seconds after which a symptom was first ripe, or -1. Exporters send every five seconds. */
    int run(int seconds) {
        int ripe = -1;
        for (int i = 1; i <= seconds; i++) {
            streams.forEach(this::generate);
            clock.advance(1_000_000_000L);
            second++;
            for (int node = 0; node < nodes.size(); node++) {
                if (second % 5 == 0) {
                    nodes.get(node).add(batches.get(node));
                    batches.get(node).clear();
                }
                RequestCounter.Report report = nodes.get(node).step(receiving);
                adopted.addAll(report.adopted());
                if (report.urgent() || second % 10 == 0) {
                    monitor.receive(
                            new NodeId(1, node),
                            ServiceHealthReport.newBuilder()
                                    .setStepMillis((int) config.step().toMillis())
                                    .addAllRequests(report.requests())
                                    .build());
                }
            }
            monitor.evaluate();
            ripe = ripe < 0 && monitor.symptoms().stream().anyMatch(Symptom::ripe) ? i : ripe;
        }
        return ripe;
    }

    private void generate(Traffic stream) {
        Origin origin = new Origin(
                Resource.newBuilder()
                        .addAttributes(Attributes.of("service.name", stream.service))
                        .addAttributes(Attributes.of("deployment.environment.name", stream.environment))
                        .build(),
                "",
                InstrumentationScope.getDefaultInstance(),
                "");
        for (stream.owed += stream.perSecond; stream.owed >= 1; stream.owed--) {
            long end = clock.wallNanos() + (long) (1e9 * (random.nextDouble() - stream.lateSeconds));
            double millis = random.nextDouble() < stream.slowShare
                    ? 1_000
                    : stream.millis * Math.exp(0.2 * random.nextGaussian());
            boolean failed = random.nextDouble() < stream.failedShare;
            Span.Builder span = Span.newBuilder()
                    .setTraceId(new TraceId(1, random.nextLong()).bytes())
                    .setName(stream.operation)
                    .setKind(stream.kind)
                    .setTraceState(failed ? "" : stream.traceState)
                    .setStartTimeUnixNano(end - (long) (1e6 * millis))
                    .setEndTimeUnixNano(end)
                    .addAttributes(Attributes.of("http.response.status_code", failed ? 500 : stream.status))
                    .addAttributes(Attributes.of("messaging.system", "kafka"));
            batches.get(stream.node).add(new SpanRecord(origin, span.build()));
        }
    }

    Assessment assessment(ServiceRule rule) {
        return monitor.assessment(rule, ServiceId.of("shop").key());
    }

    /** A replicated state with one critical alert about this service, which has been sent. */
    static ControlView pagedFor(String service) {
        AlertRecord alert = AlertRecord.newBuilder()
                .setId("1")
                .setRule("service_latency")
                .setKey(ServiceId.of(service).key())
                .setSeverity("critical")
                .setPhase(AlertPhase.PHASE_FIRING)
                .addNotifications(NotificationRecord.newBuilder().setReceiver("pager"))
                .build();
        return with(alert);
    }

    /** A replicated state with only this alert. */
    static ControlView with(AlertRecord alert) {
        ControlState state = new ControlState(ControlLimits.SHIPPED, new Tally("control"));
        state.apply(
                1,
                Commands.alerts(
                                StateStamp.getDefaultInstance(),
                                List.of(AlertChange.newBuilder().setAfter(alert).build()))
                        .toByteArray());
        return state.view();
    }
}
