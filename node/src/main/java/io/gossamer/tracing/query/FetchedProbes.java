package io.gossamer.tracing.query;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.LinkMinute;
import io.gossamer.proto.ProbeWindow;
import io.gossamer.proto.ShardRequest;
import io.gossamer.telemetry.query.QueryRun;
import io.gossamer.telemetry.spans.SpanNode;
import io.gossamer.tracing.blame.ProbeHistory;
import io.gossamer.tracing.blame.RemoteCall;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The link history that a batch of traces needs, read from both ends of each link in one round. */
final class FetchedProbes implements ProbeHistory {
    static final int MINUTES_MAX = 10_000;

    private final Map<LinkMinute, List<ProbeWindow>> windows = new HashMap<>();

    FetchedProbes(QueryRun run, List<AssembledTrace> traces) {
        Set<String> members = run.shards().nodes();
        Set<LinkMinute> wanted = new LinkedHashSet<>();
        for (AssembledTrace trace : traces) {
            for (SpanNode span : trace.tree().spans()) {
                SpanNode parent =
                        Objects.requireNonNullElse(span.parent(), trace.tree().root());
                if (!parent.host.equals(span.host)) {
                    want(members, parent.host, span.host, parent.startNanos, wanted);
                    want(members, span.host, parent.host, span.startNanos, wanted);
                }
                for (RemoteCall hop : trace.hops().getOrDefault(span, List.of())) {
                    want(members, hop.from(), hop.to(), hop.startNanos(), wanted);
                    want(members, hop.to(), hop.from(), hop.serverStartNanos(), wanted);
                }
            }
        }
        if (wanted.isEmpty()) {
            return;
        }
        ShardRequest.Builder request = ShardRequest.newBuilder();
        wanted.stream().limit(MINUTES_MAX).forEach(request.getLinksBuilder()::addMinutes);
        run.ask(wanted.stream().map(LinkMinute::getFrom).toList(), request).forEach((node, reply) -> {
            for (ProbeWindow window : reply.getWindowsList()) {
                windows.computeIfAbsent(
                                key(node, window.getTo(), window.getStartNanos() / TimeRange.MINUTE_NANOS),
                                absent -> new ArrayList<>())
                        .add(window);
            }
        });
    }

    private static void want(Set<String> members, String from, String to, long atNanos, Set<LinkMinute> wanted) {
        if (members.contains(from)) {
            wanted.addAll(minutes(from, to, atNanos));
        }
    }

    @Override
    public List<ProbeWindow> around(String from, String to, long atNanos) {
        if (windows.isEmpty()) {
            return List.of();
        }
        return minutes(from, to, atNanos).stream()
                .flatMap(minute -> windows.getOrDefault(minute, List.of()).stream())
                .filter(window -> Math.abs(window.getStartNanos() - atNanos) <= REACH_NANOS)
                .toList();
    }

    private static List<LinkMinute> minutes(String from, String to, long atNanos) {
        List<LinkMinute> minutes = new ArrayList<>();
        long last = (atNanos + REACH_NANOS) / TimeRange.MINUTE_NANOS;
        for (long minute = (atNanos - REACH_NANOS) / TimeRange.MINUTE_NANOS; minute <= last; minute++) {
            minutes.add(key(from, to, minute));
        }
        return minutes;
    }

    private static LinkMinute key(String from, String to, long minute) {
        return LinkMinute.newBuilder().setFrom(from).setTo(to).setMinute(minute).build();
    }
}
