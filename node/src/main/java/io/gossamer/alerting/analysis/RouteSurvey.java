package io.gossamer.alerting.analysis;

import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.model.PathMarks;
import io.gossamer.model.Quantiles;
import io.gossamer.network.probe.FlowSamples;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Keeps the route of each flow of each routed link, and decides which to trace next. Thread-safe; time is an argument. */
public final class RouteSurvey {
    private static final long REFRESH_NANOS = Duration.ofMinutes(30).toNanos();
    private static final long RETRY_NANOS = Duration.ofSeconds(10).toNanos();
    private static final int RETRIES = 3;
    /** With one router there is only one path. */
    private static final int ROUTERS_MIN = 2;

    private static final int ROUTERS_MAX = 30;
    private static final int MESH_TRACES_PER_SECOND = 20;

    private final Map<NodeId, Link> links = new TreeMap<>();

    /** A trace to run. It stops before the peer. */
    public record Request(NodeId peer, int flow, int routers, long timeoutNanos) {}

    private static final class Link {
        final List<Route> routes =
                Stream.generate(Route::new).limit(FlowSamples.FLOWS).toList();
        int routers;
        long rttNanos;
    }

    private static final class Route {
        List<String> hops = List.of();
        OptionalLong dueNanos = OptionalLong.empty();
        int attempts;
    }

    /** Seconds between two traces of one node, which bounds the load on routers that the whole mesh shares. */
    public static int pauseSeconds(int members) {
        return 1 + (members - 1) / MESH_TRACES_PER_SECOND;
    }

    /** Learns from a window which links exist and how many routers they pass. */
    synchronized void observe(List<LinkSummary> window) {
        links.keySet()
                .retainAll(window.stream().map(summary -> summary.link().to()).collect(Collectors.toSet()));
        for (LinkSummary summary : window) {
            PathMarks path = summary.detail().path();
            int ttl = path.ttlForward().orElse(64);
            int routers = Math.min(ROUTERS_MAX, (ttl <= 64 ? 64 : ttl <= 128 ? 128 : 255) - ttl);
            Link link = links.get(summary.link().to());
            if (link == null || (link.routers != routers && path.ttlChanges() == 0)) {
                link = new Link();
                link.routers = routers;
                links.put(summary.link().to(), link);
            }
            link.rttNanos = summary.rtt().map(Quantiles::p50).orElse(0L);
        }
    }

    /** Untraced flows first, spread over all links; then the most overdue. */
    public synchronized Optional<Request> next(long nowNanos) {
        Request request = null;
        Route chosen = null;
        long most = -1;
        for (int flow = 0; flow < FlowSamples.FLOWS; flow++) {
            for (Map.Entry<NodeId, Link> entry : links.entrySet()) {
                Link link = entry.getValue();
                Route route = link.routes.get(flow);
                long overdue = route.dueNanos.isEmpty() ? Long.MAX_VALUE : nowNanos - route.dueNanos.getAsLong();
                if (link.routers >= ROUTERS_MIN && link.rttNanos > 0 && overdue > most) {
                    most = overdue;
                    chosen = route;
                    request = new Request(
                            entry.getKey(),
                            flow,
                            link.routers,
                            Math.min(1_000_000_000L, 100_000_000L + 2 * link.rttNanos));
                }
            }
        }
        if (chosen != null) {
            chosen.dueNanos = OptionalLong.of(nowNanos + REFRESH_NANOS);
        }
        return Optional.ofNullable(request);
    }

    /** Stores a trace, with an empty string for each silent router. One that fell silent stays known: it may be the fault. */
    public synchronized void traced(Request request, List<String> hops, long nowNanos) {
        Link link = links.get(request.peer());
        if (link == null) {
            return;
        }
        Route route = link.routes.get(request.flow());
        List<String> before = route.hops;
        boolean rerouted = IntStream.range(0, hops.size())
                .anyMatch(i -> !at(hops, i).isEmpty()
                        && !at(before, i).isEmpty()
                        && !at(hops, i).equals(at(before, i)));
        route.hops = rerouted
                ? List.copyOf(hops)
                : IntStream.range(0, Math.max(hops.size(), before.size()))
                        .mapToObj(i -> at(hops, i).isEmpty() ? at(before, i) : at(hops, i))
                        .toList();
        if (route.hops.contains("") && ++route.attempts <= RETRIES) {
            route.dueNanos = OptionalLong.of(nowNanos + RETRY_NANOS);
        }
    }

    private static String at(List<String> hops, int index) {
        return index < hops.size() ? hops.get(index) : "";
    }

    /** By flow; empty where untraced. */
    synchronized List<List<String>> routes(NodeId peer) {
        Link link = links.get(peer);
        return link == null
                ? Collections.nCopies(FlowSamples.FLOWS, List.of())
                : link.routes.stream().map(route -> route.hops).toList();
    }
}
