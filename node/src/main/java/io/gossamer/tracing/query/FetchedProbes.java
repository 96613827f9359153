package io.gossamer.tracing.query;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.LinkMinute;
import io.gossamer.proto.ProbeWindow;
import io.gossamer.proto.ShardRequest;
import io.gossamer.tracing.blame.ProbeHistory;
import io.gossamer.tracing.blame.RemoteCall;
import io.gossamer.tracing.tree.SpanNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;

/** The link history that a batch of traces needs, read from both ends of each link in one round. */
final class FetchedProbes implements ProbeHistory {
    static final int MINUTES_MAX = 10_000;

    private final Map<LinkMinute, List<ProbeWindow>> windows = new HashMap<>();

    FetchedProbes(QueryRun run, List<AssembledTrace> traces) {
        Set<LinkMinute> wanted = new LinkedHashSet<>();
        for (AssembledTrace trace : traces) {
            for (SpanNode span : trace.tree().spans()) {
                SpanNode parent =
                        Objects.requireNonNullElse(span.parent(), trace.tree().root());
                if (!parent.host.equals(span.host)) {
                    wanted.addAll(minutes(parent.host, span.host, parent.startNanos));
                    wanted.addAll(minutes(span.host, parent.host, span.startNanos));
                }
                RemoteCall.of(span, trace.placement()).stream()
                        .flatMap(call -> call.hops(trace.placement()).stream())
                        .forEach(hop -> {
                            wanted.addAll(minutes(hop.from(), hop.to(), hop.startNanos()));
                            wanted.addAll(minutes(hop.to(), hop.from(), hop.serverStartNanos()));
                        });
            }
        }
        Set<String> members = run.shards().nodes();
        wanted.removeIf(minute -> !members.contains(minute.getFrom()));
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

    @Override
    public List<ProbeWindow> around(String from, String to, long atNanos) {
        return minutes(from, to, atNanos).stream()
                .flatMap(minute -> windows.getOrDefault(minute, List.of()).stream())
                .filter(window -> Math.abs(window.getStartNanos() - atNanos) <= REACH_NANOS)
                .toList();
    }

    private static List<LinkMinute> minutes(String from, String to, long atNanos) {
        return LongStream.rangeClosed(
                        (atNanos - REACH_NANOS) / TimeRange.MINUTE_NANOS,
                        (atNanos + REACH_NANOS) / TimeRange.MINUTE_NANOS)
                .mapToObj(minute -> key(from, to, minute))
                .toList();
    }

    private static LinkMinute key(String from, String to, long minute) {
        return LinkMinute.newBuilder().setFrom(from).setTo(to).setMinute(minute).build();
    }
}
