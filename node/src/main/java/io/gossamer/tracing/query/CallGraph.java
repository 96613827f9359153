package io.gossamer.tracing.query;

import io.gossamer.proto.CallSample;
import io.gossamer.proto.LinkImpactReply;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceFilterValues;
import io.gossamer.storage.trace.Peer;
import io.gossamer.storage.trace.SpanGroup;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.spans.ServiceCalls.Edge;
import io.gossamer.telemetry.spans.SpanNode;
import io.gossamer.topology.ServiceAddresses;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The calls of a range, summed by dependency and by pair of hosts. {@link CallPairing} fills it; after that it is not changed. */
final class CallGraph {
    private static final int LINKS_SHOWN_MAX = 20;
    private static final int CROSSINGS_MAX = 5_000;

    private record Hosts(String from, String to) {}

    /** A call that stands for {@code times} calls. If they failed, {@code failed} is an example. */
    record Timed(
            TraceId trace,
            long spanId,
            long startNanos,
            long nanos,
            long times,
            @Nullable TraceId failed) {}

    private static final class Calls {
        final List<Timed> each = new ArrayList<>();
        final RequestTally tally = new RequestTally();
        /** These tallies hold transit times. */
        final Map<Hosts, RequestTally> transits = new HashMap<>();

        String via = "";
        boolean linked;
    }

    final ServiceAddresses addresses = new ServiceAddresses();
    /** The hosts of each service that matches the filter. */
    final Map<String, Set<String>> hosts = new HashMap<>();

    final Map<String, Peer.Type> peerTypes = new HashMap<>();
    final Set<String> warnings = new LinkedHashSet<>();
    ServiceFilterValues filterValues = ServiceFilterValues.getDefaultInstance();

    @Nullable
    CallSample estimate;

    private final Map<Edge, Calls> edges = new HashMap<>();
    private final EdgeLimit limit = new EdgeLimit();
    private int crossings;

    void addHost(String service, String host) {
        if (!service.isEmpty()) {
            hosts.computeIfAbsent(service, absent -> new TreeSet<>()).add(host);
        }
    }

    /** Counts a call that stands for {@code times} calls. If they failed, {@code failed} is an example. */
    void add(Call call, long times, @Nullable TraceId failed) {
        SpanNode span = call.span();
        Edge edge = call.edge();
        if (span.isClient()
                && span.peer.type() == Peer.Type.ADDRESS
                && edge.callee().equals(span.peer.name())
                && !edge.callee().equals(SpanGroup.OTHER)) {
            edge = new Edge(edge.caller(), addresses.resolve(edge.callee()).orElse(edge.callee()), false);
        }
        edge = limit.admit(edge);
        Calls calls = edges.get(edge);
        if (calls == null) {
            calls = new Calls();
            edges.put(edge, calls);
            if (edge.callee().equals(SpanGroup.OTHER)) {
                warnings.add(EdgeLimit.warning(edge.caller()));
            }
        }
        calls.tally.add(call.trace(), span.durationNanos, failed, times);
        calls.each.add(new Timed(call.trace(), span.id, span.startNanos, span.durationNanos, times, failed));
        calls.linked |= call.linked();
        if (span.peer.isBackend()) {
            peerTypes.put(span.peer.name(), span.peer.type());
            calls.via = edge.messaging() && span.peer.type() == Peer.Type.QUEUE ? span.peer.name() : calls.via;
        }
        SpanNode client = call.client();
        if (client != null && !client.host.equals(span.host)) {
            Hosts ends = new Hosts(client.host, span.host);
            if (calls.transits.containsKey(ends) || ++crossings <= CROSSINGS_MAX) {
                calls.transits
                        .computeIfAbsent(ends, absent -> new RequestTally())
                        .add(call.trace(), Math.max(0, client.durationNanos - span.durationNanos), failed, times);
            } else {
                warnings.add("Only " + CROSSINGS_MAX + " pairs of hosts are listed under the dependencies.");
            }
        }
    }

    List<Timed> calls(ServiceDependency dependency) {
        Calls calls = edges.get(new Edge(dependency.getCaller(), dependency.getCallee(), dependency.getMessaging()));
        return calls == null ? List.of() : calls.each;
    }

    /** With their rates over a period of {@code seconds}. */
    List<ServiceDependency> dependencies(double seconds) {
        List<ServiceDependency> dependencies = new ArrayList<>();
        edges.forEach((edge, calls) -> {
            RequestStats.Builder all = calls.tally.describe(seconds);
            ServiceDependency.Builder dependency = ServiceDependency.newBuilder()
                    .setCaller(edge.caller())
                    .setCallee(edge.callee())
                    .setMessaging(edge.messaging())
                    .setVia(calls.via)
                    .setLinked(calls.linked)
                    .setCalls(all.getCount())
                    .setErrors(all.getErrors())
                    .setMeasuredBy("spans")
                    .setPerSecond(all.getPerSecond())
                    .setP50Seconds(all.getP50Seconds())
                    .setP95Seconds(all.getP95Seconds())
                    .setSlowestTraceId(all.getSlowestTraceId())
                    .setErrorTraceId(all.getErrorTraceId());
            crossings(edge, calls)
                    .sorted(Comparator.comparingLong(LinkImpactReply.Calls::getCalls)
                            .reversed()
                            .thenComparing(LinkImpactReply.Calls::getFrom)
                            .thenComparing(LinkImpactReply.Calls::getTo))
                    .limit(LINKS_SHOWN_MAX)
                    .forEach(link -> dependency
                            .addLinksBuilder()
                            .setFrom(link.getFrom())
                            .setTo(link.getTo())
                            .setCalls(link.getCalls())
                            .setErrors(link.getErrors())
                            .setTransitP50Seconds(link.getTransitP50Seconds()));
            dependencies.add(dependency.build());
        });
        return dependencies;
    }

    /** The cross-host calls that involve all the given nodes, longest transit first. */
    List<LinkImpactReply.Calls> crossings(List<String> ends) {
        return edges.entrySet().stream()
                .flatMap(edge -> crossings(edge.getKey(), edge.getValue()))
                .filter(calls -> List.of(calls.getFrom(), calls.getTo()).containsAll(ends))
                .sorted(Comparator.comparingDouble(LinkImpactReply.Calls::getTransitMaxSeconds)
                        .reversed())
                .toList();
    }

    private static Stream<LinkImpactReply.Calls> crossings(Edge edge, Calls calls) {
        return calls.transits.entrySet().stream().map(link -> {
            RequestStats.Builder transit = link.getValue().describe(1);
            return LinkImpactReply.Calls.newBuilder()
                    .setCaller(edge.caller())
                    .setCallee(edge.callee())
                    .setFrom(link.getKey().from())
                    .setTo(link.getKey().to())
                    .setCalls(transit.getCount())
                    .setErrors(transit.getErrors())
                    .setTransitP50Seconds(transit.getP50Seconds())
                    .setTransitMaxSeconds(transit.getMaxSeconds())
                    .addAllExampleTraceIds(Stream.of(transit.getSlowestTraceId(), transit.getErrorTraceId())
                            .filter(id -> !id.isEmpty())
                            .distinct()
                            .toList())
                    .build();
        });
    }
}
