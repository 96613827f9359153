package io.gossamer.lab.replay.variation;

import com.google.protobuf.util.Timestamps;
import io.gossamer.lab.replay.RecordedRun;
import io.gossamer.lab.stock.Recording.Frame;
import io.gossamer.lab.stock.Truth;
import io.gossamer.proto.Change;
import io.gossamer.proto.EvidenceFrame;
import io.gossamer.services.requests.AccessLogs;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.Telemetry;
import io.gossamer.telemetry.query.Templates;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.SeverityNumber;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Mixes in what has nothing to do with the faults: another application's errors all the time, and its deploy and a scanner near each onset. */
final class Distractions {
    private static final int CHRONIC_LINES = 3;
    private static final double CHRONIC_PER_SECOND = 0.3;
    private static final int LEAD_MILLIS_MAX = 30_000;
    private static final int SCAN_MILLIS = 60_000;
    private static final String SCANNER = "203.0.113.99";
    private static final List<String> SCANNED =
            List.of("/.env", "/.git/config", "/error.log", "/backup/database.sql", "/phpmyadmin/index.php");

    private final RecordedRun run;
    private final Random random;
    private final List<Frame> frames;

    private Distractions(RecordedRun run, Random random) {
        this.run = run;
        this.random = random;
        frames = new ArrayList<>(run.frames());
    }

    static Trial of(RecordedRun run, RecordedRun other, Random random) {
        Distractions mix = new Distractions(run, random);
        mix.addChronicErrors(other);
        String service = other.truth().application();
        List<Truth.Scenario> scenarios = new ArrayList<>();
        for (Truth.Scenario each : run.truth().scenarios()) {
            String release = service + " 7." + scenarios.size();
            mix.addDeploy(each.onMs() - random.nextInt(LEAD_MILLIS_MAX), service, release);
            mix.addScanner(each.onMs() - random.nextInt(LEAD_MILLIS_MAX));
            scenarios.add(each.withAnswer(
                    each.guilty(),
                    each.trigger(),
                    each.alike(),
                    Stream.concat(each.never().stream(), Stream.of(release, SCANNER))
                            .toList()));
        }
        return Trial.of(run.with(run.truth().hosts(), scenarios, mix.frames));
    }

    /** On each host, the first program that logs an error of its own also gets the chronic ones. */
    private void addChronicErrors(RecordedRun other) {
        Map<String, LogRecord> byPattern = new TreeMap<>();
        other.frames().stream()
                .flatMap(Distractions::errors)
                .forEach(line -> byPattern.putIfAbsent(
                        Templates.ofLog(0, Attributes.text(line.log().getBody())), line.log()));
        List<LogRecord> lines = new ArrayList<>(byPattern.values());
        if (lines.isEmpty()) {
            throw new IllegalArgumentException(
                    "the recording of " + other.truth().application() + " has no errors to mix in");
        }
        Set<String> done = new HashSet<>();
        for (Frame frame : run.frames()) {
            if (!done.contains(frame.node())) {
                errors(frame).findFirst().ifPresent(own -> {
                    done.add(frame.node());
                    Collections.shuffle(lines, random);
                    lines.stream().limit(CHRONIC_LINES).forEach(line -> repeat(frame, own.origin(), line));
                });
            }
        }
    }

    private static Stream<LogEntry> errors(Frame frame) {
        return Otlp.only(LogEntry.class, Frames.records(frame)).stream()
                .filter(line ->
                        line.severity() >= SeverityNumber.SEVERITY_NUMBER_ERROR_VALUE && !AccessLogs.isRequest(line));
    }

    private void repeat(Frame like, Origin author, LogRecord line) {
        long endMs = run.frames().get(run.frames().size() - 1).atMs();
        for (long atMs = run.frames().get(0).atMs();
                atMs < endMs;
                atMs += (long) (1000 * random.nextExponential() / CHRONIC_PER_SECOND)) {
            LogRecord again = line.toBuilder()
                    .setTimeUnixNano(atMs * 1_000_000)
                    .setObservedTimeUnixNano(atMs * 1_000_000)
                    .build();
            frames.add(Frames.like(like, atMs, List.of(new LogEntry(author, again))));
        }
    }

    private void addDeploy(long atMs, String service, String release) {
        List<String> hosts = List.copyOf(run.truth().hosts().keySet());
        String host = hosts.get(random.nextInt(hosts.size()));
        frames.add(Frames.of(
                atMs,
                host,
                EvidenceFrame.newBuilder()
                        .setChange(Change.newBuilder()
                                .setId(release)
                                .setAt(Timestamps.fromMillis(atMs))
                                .setKind("deploy")
                                .setService(service)
                                .setHost(host)
                                .setSummary(release + " was deployed")
                                .setSource("api"))));
    }

    /** The scanner gets a 404 whenever a user gets any answer, so that a stopped server does not answer it. */
    private void addScanner(long fromMs) {
        for (Frame frame : run.frames()) {
            if (frame.atMs() >= fromMs && frame.atMs() < fromMs + SCAN_MILLIS) {
                List<Telemetry> scans = Frames.records(frame).stream()
                        .flatMap(record -> scanBeside(record).stream())
                        .toList();
                if (!scans.isEmpty()) {
                    frames.add(Frames.like(frame, frame.atMs(), scans));
                }
            }
        }
    }

    private Optional<Telemetry> scanBeside(Telemetry record) {
        String path = "/" + Renaming.newName(random) + SCANNED.get(random.nextInt(SCANNED.size()));
        List<KeyValue> request = List.of(
                Attributes.of("http.request.method", "GET"),
                Attributes.of("url.path", path),
                Attributes.of("http.response.status_code", 404),
                Attributes.of("client.address", SCANNER));
        if (record instanceof LogEntry line && AccessLogs.isRequest(line)) {
            return Optional.of(new LogEntry(
                    line.origin(),
                    LogRecord.newBuilder()
                            .setTimeUnixNano(line.timeNanos())
                            .setBody(AnyValue.newBuilder()
                                    .setStringValue(SCANNER + " \"GET " + path + " HTTP/1.1\" 404"))
                            .addAllAttributes(request)
                            .build()));
        }
        if (record instanceof SpanRecord root
                && root.span().getKind() == Span.SpanKind.SPAN_KIND_SERVER
                && root.span().getParentSpanId().isEmpty()) {
            return Optional.of(new SpanRecord(
                    root.origin(),
                    root.span().toBuilder()
                            .setTraceId(Retiming.otherTrace(root.span().getTraceId(), random.nextLong()))
                            .setName("GET")
                            .setStartTimeUnixNano(root.span().getEndTimeUnixNano() - 1_000_000)
                            .clearStatus()
                            .clearEvents()
                            .clearAttributes()
                            .addAllAttributes(request)
                            .build()));
        }
        return Optional.empty();
    }
}
