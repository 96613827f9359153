package io.gossamer.lab.replay;

import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.lab.stock.Recording;
import io.gossamer.lab.stock.Truth;
import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.EvidenceFrame;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Counts again what a message says in figures: the share of failed requests or calls, and the connections that a client holds. A share
 * is true if it held for some part of the outage that reaches up to shortly before the message.
 */
@NullMarked
final class FigureJudge {
    private static final double TOLERANCE = 0.1;

    /** A message waits this long for its cause and its group. */
    private static final long AGE_MS_MAX = 30_000;

    private static final Pattern REQUESTS =
            Pattern.compile("([\\d.]+)% of (?:([A-Z]+) (/\\S*) )?requests to (\\S+) fail\\b");
    private static final Pattern CALLS =
            Pattern.compile("([\\d.]+)% of calls from (.+?) to (\\S+)(?: on (\\S+))? fail\\b");
    private static final Pattern HOLDS = Pattern.compile(" holds (\\d+) of its \\d+ connections");
    private static final String STATUS = "http.response.status_code";

    /**
     * @param source the names under which it may be counted
     * @param rejected those with a client's error, which count as failed only at times
     */
    private record Count(long atMs, String source, String operation, long all, long failed, long rejected) {}

    private final List<Count> logged = new ArrayList<>();
    private final List<Count> traced = new ArrayList<>();
    private final List<Count> called = new ArrayList<>();
    private final List<Count> connections = new ArrayList<>();

    /** The servers of unknown protocols, whose refusals look like answers on the wire. */
    private final Set<String> opaque = new HashSet<>();

    FigureJudge(RecordedRun run) throws InvalidProtocolBufferException {
        for (Recording.Frame frame : run.frames()) {
            if (frame.type() == Recording.Type.TRACES) {
                ExportTraceServiceRequest.parseFrom(frame.body())
                        .getResourceSpansList()
                        .forEach(this::addSpans);
            } else if (frame.type() == Recording.Type.EVIDENCE) {
                EvidenceFrame content = EvidenceFrame.parseFrom(frame.body());
                ExportLogsServiceRequest.parseFrom(content.getLogs())
                        .getResourceLogsList()
                        .forEach(logs -> addLogs(frame.atMs(), logs));
                content.getCalls().getPairsList().forEach(pair -> addCalls(frame.atMs(), pair));
                content.getSockets()
                        .getFlowsList()
                        .forEach(flow -> connections.add(new Count(frame.atMs(), "", "", flow.getOpen(), 0, 0)));
            }
        }
    }

    private static String text(List<KeyValue> attributes, String... keys) {
        return attributes.stream()
                .filter(each -> keys.length == 0 || List.of(keys).contains(each.getKey()))
                .map(each -> each.getValue().hasIntValue()
                        ? Long.toString(each.getValue().getIntValue())
                        : each.getValue().getStringValue())
                .collect(Collectors.joining(" "));
    }

    private static Count request(long atMs, String source, String operation, String status, boolean error) {
        boolean failed = error || status.matches("5..|499|-1|0");
        return new Count(atMs, source, operation, 1, failed ? 1 : 0, !failed && status.startsWith("4") ? 1 : 0);
    }

    private void addLogs(long atMs, ResourceLogs logs) {
        String source = text(logs.getResource().getAttributesList());
        for (LogRecord line : logs.getScopeLogsList().stream()
                .flatMap(scope -> scope.getLogRecordsList().stream())
                .toList()) {
            List<KeyValue> attributes = line.getAttributesList();
            String status = text(attributes, STATUS);
            if (!status.isEmpty()) {
                String operation = text(attributes, "http.request.method") + " " + text(attributes, "url.path");
                logged.add(request(atMs, source, operation, status, false));
            }
        }
    }

    private void addSpans(ResourceSpans spans) {
        String service = text(spans.getResource().getAttributesList(), "service.name");
        spans.getScopeSpansList().stream()
                .flatMap(scope -> scope.getSpansList().stream())
                .filter(span -> span.getKind() == Span.SpanKind.SPAN_KIND_SERVER
                        || span.getKind() == Span.SpanKind.SPAN_KIND_CONSUMER)
                .forEach(span -> traced.add(request(
                        span.getEndTimeUnixNano() / 1_000_000,
                        service,
                        span.getName(),
                        text(span.getAttributesList(), STATUS, "http.status_code"),
                        span.getStatus().getCode() == Status.StatusCode.STATUS_CODE_ERROR)));
    }

    private void addCalls(long atMs, CallWindow.Pair pair) {
        CallCounts counts = pair.getCounts();
        long all = counts.getFailuresList().stream()
                .mapToLong(CallFailures::getCount)
                .sum();
        long rejected = counts.getFailuresList().stream()
                .filter(each -> each.getKind() == CallFailures.Kind.REJECTED)
                .mapToLong(CallFailures::getCount)
                .sum();
        if (counts.getSucceeded() > 0 && List.of("", "tls").contains(counts.getProtocol())) {
            opaque.add(pair.getCallee().getName());
        }
        if (!pair.getCountedElsewhere()) {
            called.add(new Count(
                    atMs,
                    pair.getCaller().getName(),
                    pair.getCallee().getName() + " on " + pair.getCallee().getNode(),
                    counts.getSucceeded() + all,
                    all - rejected,
                    rejected));
        }
    }

    Stream<String> faults(String summary, Truth.Scenario scenario, long sentMs) {
        Predicate<Count> inTime = count -> count.atMs() >= scenario.onMs() && count.atMs() <= sentMs;
        long recentMs = (scenario.offMs() > 0 ? Math.min(sentMs, scenario.offMs()) : sentMs) - AGE_MS_MAX;
        Stream<Optional<String>> requests = REQUESTS.matcher(summary).results().map(said -> {
            Predicate<Count> wanted =
                    inTime.and(count -> count.source().contains(said.group(4))).and(ofRoute(said));
            return judge(
                    said,
                    recentMs,
                    Stream.of(logged, traced).map(counts -> counts.stream().filter(wanted)));
        });
        Stream<Optional<String>> calls = CALLS.matcher(summary)
                .results()
                .filter(said -> !opaque.contains(said.group(3)))
                .map(said -> judge(
                        said,
                        recentMs,
                        Stream.of(called.stream()
                                .filter(inTime)
                                .filter(count -> isCallee(count.operation(), said)
                                        && count.source()
                                                .equals(said.group(2)
                                                        .replaceFirst("^programs on |^outside clients$", ""))))));
        Stream<String> held = HOLDS.matcher(summary)
                .results()
                .filter(said -> connections.stream()
                        .filter(inTime)
                        .noneMatch(count -> count.all() >= (1 - TOLERANCE) * Long.parseLong(said.group(1))))
                .map(said -> "nobody held " + said.group(1) + " connections");
        return Stream.concat(Stream.concat(requests, calls).flatMap(Optional::stream), held);
    }

    private static boolean isCallee(String callee, MatchResult said) {
        String named = said.group(3) + " on ";
        return said.group(4) == null ? callee.startsWith(named) : callee.equals(named + said.group(4));
    }

    private static Predicate<Count> ofRoute(MatchResult said) {
        if (said.group(2) == null) {
            return count -> true;
        }
        String route = said.group(2) + " " + said.group(3);
        Pattern paths = Pattern.compile(Pattern.quote(route).replaceAll("\\{\\w+}|\\*", "\\\\E.*\\\\Q") + "/?");
        return count -> count.operation().equals(route)
                || paths.matcher(count.operation()).matches();
    }

    /** One source that agrees is enough. Without any that knows the subject, there is no verdict. */
    private static Optional<String> judge(MatchResult said, long recentMs, Stream<Stream<Count>> sources) {
        double share = Double.parseDouble(said.group(1)) / 100;
        List<List<Count>> known = sources.map(counts ->
                        counts.sorted(Comparator.comparingLong(Count::atMs)).toList())
                .filter(counts -> !counts.isEmpty())
                .toList();
        boolean held = known.stream()
                .anyMatch(counts -> hasHeld(share, counts, recentMs, Count::failed)
                        || hasHeld(share, counts, recentMs, count -> count.failed() + count.rejected()));
        return held || known.isEmpty() ? Optional.empty() : Optional.of("it is not so that " + said.group());
    }

    /** A part must have a quarter of the requests of the last half minute, so that no lucky handful will do. */
    private static boolean hasHeld(double share, List<Count> counts, long recentMs, ToLongFunction<Count> failed) {
        long recent = counts.stream()
                .filter(count -> count.atMs() >= recentMs)
                .mapToLong(Count::all)
                .sum();
        for (int last = counts.size() - 1;
                last >= 0 && (last == counts.size() - 1 || counts.get(last).atMs() >= recentMs);
                last--) {
            long all = 0;
            long bad = 0;
            for (int first = last; first >= 0; first--) {
                all += counts.get(first).all();
                bad += failed.applyAsLong(counts.get(first));
                if ((4 * all >= recent || first == 0) && bad > 0 && Math.abs((double) bad / all - share) <= TOLERANCE) {
                    return true;
                }
            }
        }
        return false;
    }
}
