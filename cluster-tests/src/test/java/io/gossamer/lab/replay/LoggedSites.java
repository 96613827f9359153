package io.gossamer.lab.replay;

import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import io.gossamer.lab.stock.Notification;
import io.gossamer.lab.stock.Recording;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.EvidenceFrame;
import io.gossamer.proto.ServiceHealthReport;
import io.gossamer.services.requests.AccessLogs;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.TraceId;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Sites on one host that write access logs, and the daemon's own path from there to a receiver, in virtual time. */
final class LoggedSites implements AutoCloseable {
    static final class Route {
        String site;
        String method;
        String path;
        int perSecond;
        double failedShare;
        int clients = 50;
        double seconds = 0.05;
        /** Whether the site sends a span for each success. Its failures are then its proxy's 502s. */
        boolean traced;
    }

    /** What the sites' server logs for each failure; empty if it logs nothing. */
    String error = "";

    /** By program, the line that it keeps logging. NAME stands for a word that differs from line to line. */
    final Map<String, String> lines = new TreeMap<>();

    int secondsPerLine = 1;
    /** The programs in the host's samples. Without any, there are no samples. */
    final Set<String> running = new TreeSet<>();

    private final VirtualClock clock = new VirtualClock(1_800_000_000_000L);
    private final Map<String, Long> startedMillis = new HashMap<>();
    private final Random random = new Random(1);
    private final List<Route> routes = new ArrayList<>();
    final ReplayedNode node;
    private final ReplayedLeader leader;

    LoggedSites(Path directory) throws Exception {
        GossamerConfig defaults = ConfigLoader.load(Optional.empty(), Map.of(), Map.of());
        node = new ReplayedNode(
                "h1",
                "10.0.0.1",
                directory.resolve("h1"),
                defaults,
                clock,
                (sender, port) -> () -> ServiceHealthReport.Silence.Process.PROCESS_UNKNOWN,
                change -> {});
        leader = new ReplayedLeader(List.of(node), List.of(), defaults, clock);
    }

    Route add(String site, String method, String path, int perSecond) {
        Route route = new Route();
        route.site = site;
        route.method = method;
        route.path = path;
        route.perSecond = perSecond;
        routes.add(route);
        return route;
    }

    /** Returns the firing notifications of this time. */
    List<AlertRecord> run(int seconds) throws Exception {
        leader.sent.clear();
        for (int i = 0; i < seconds; i++) {
            clock.unixMillis += 1_000;
            ExportLogsServiceRequest.Builder logs = ExportLogsServiceRequest.newBuilder();
            routes.forEach(route -> write(route, logs));
            if (i % secondsPerLine == 0) {
                String name = Long.toString(clock.unixMillis, 26).replaceAll("\\d", "z");
                lines.forEach((program, text) ->
                        line(logs, program, program).getBodyBuilder().setStringValue(text.replace("NAME", name)));
            }
            if (!running.isEmpty() && i % 3 == 0) {
                startedMillis.keySet().retainAll(running);
                EvidenceFrame.Builder sample = EvidenceFrame.newBuilder();
                running.forEach(name -> sample.getSocketsBuilder()
                        .setAtMillis(clock.unixMillis)
                        .addInstancesBuilder()
                        .setName(name)
                        .setStartedMillis(startedMillis.computeIfAbsent(name, first -> clock.unixMillis)));
                node.receive(new Recording.Frame(
                        Recording.Type.EVIDENCE,
                        clock.unixMillis,
                        "h1",
                        sample.build().toByteString()));
            }
            node.receive(new Recording.Frame(
                    Recording.Type.EVIDENCE,
                    clock.unixMillis,
                    "h1",
                    EvidenceFrame.newBuilder()
                            .setLogs(logs.build().toByteString())
                            .build()
                            .toByteString()));
            node.step(leader.monitor);
            leader.tick();
        }
        return leader.sent.stream()
                .filter(Notification::isFiring)
                .map(Notification::alert)
                .toList();
    }

    /** The ids of the alerts whose end was sent during the last run. */
    List<String> resolved() {
        return leader.sent.stream()
                .filter(each -> !each.isFiring())
                .map(each -> each.alert().getId())
                .toList();
    }

    private void sendSpan(Route route) {
        ExportTraceServiceRequest.Builder spans = ExportTraceServiceRequest.newBuilder();
        ResourceSpans.Builder resource = spans.addResourceSpansBuilder();
        resource.getResourceBuilder()
                .addAttributes(Attributes.of("service.name", route.site))
                .addAttributes(Attributes.of("deployment.environment.name", "production"));
        TraceId trace = new TraceId(random.nextLong(), random.nextLong());
        resource.addScopeSpansBuilder()
                .addSpansBuilder()
                .setTraceId(trace.bytes())
                .setSpanId(trace.bytes().substring(8))
                .setName(route.method + " " + route.path)
                .setKind(Span.SpanKind.SPAN_KIND_SERVER)
                .setStartTimeUnixNano(clock.wallNanos() - 50_000_000)
                .setEndTimeUnixNano(clock.wallNanos());
        try {
            node.receive(new Recording.Frame(
                    Recording.Type.TRACES, clock.unixMillis, "h1", spans.build().toByteString()));
        } catch (IOException | StorageException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private void write(Route route, ExportLogsServiceRequest.Builder logs) {
        for (int i = 0; i < route.perSecond; i++) {
            boolean failed = random.nextDouble() < route.failedShare;
            if (route.traced && !failed) {
                sendSpan(route);
            }
            line(logs, route.site, route.traced ? "nginx" : "gunicorn")
                    .addAttributes(
                            Attributes.of("client.address", "192.0.2." + (clock.unixMillis / 1000 + i) % route.clients))
                    .addAttributes(Attributes.of("http.request.method", route.method))
                    .addAttributes(Attributes.of("url.path", route.path))
                    .addAttributes(KeyValue.newBuilder()
                            .setKey("http.server.request.duration")
                            .setValue(AnyValue.newBuilder().setDoubleValue(route.seconds)))
                    .addAttributes(
                            Attributes.of("http.response.status_code", !failed ? 200 : route.traced ? 502 : 500));
            if (failed && !error.isEmpty()) {
                line(logs, "gunicorn", "gunicorn")
                        .setSeverityNumberValue(17)
                        .getBodyBuilder()
                        .setStringValue(error);
            }
        }
    }

    private LogRecord.Builder line(ExportLogsServiceRequest.Builder logs, String service, String program) {
        ResourceLogs.Builder resource = logs.addResourceLogsBuilder();
        resource.getResourceBuilder()
                .addAttributes(Attributes.of("service.name", service))
                .addAttributes(Attributes.of(AccessLogs.PROGRAM, program));
        return resource.addScopeLogsBuilder().addLogRecordsBuilder().setTimeUnixNano(clock.wallNanos());
    }

    @Override
    public void close() {
        node.close();
    }
}
