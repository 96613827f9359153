package io.gossamer.services;

import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.proto.ServiceHealthReport.Impact;
import io.gossamer.proto.TraceSummary;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.StoreQueries;
import io.gossamer.telemetry.spans.CallVerdicts;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Remembers which of this node's links showed loss or delay lately, and finds the traces that crossed them. */
final class FaultyLinks {
    /** The most traces that are checked per interval. */
    static final int TRACES_MAX = 200;

    private static final int LINKS_MAX = 8;
    private static final int SERVICES_MAX = 10;
    private static final long MEMORY_MILLIS = 40_000;

    /** @param degraded the link's own state said so; otherwise only traces that it slowed are of interest */
    private record Sighting(long atMillis, boolean degraded) {}

    private record Found(long atMillis, Impact impact) {}

    private final Map<NodeId, Sighting> suspects = new ConcurrentHashMap<>();
    private final Map<String, Found> found = new TreeMap<>();
    private final MemberDirectory members;
    private final StoreQueries queries;
    private final Consumer<Collection<TraceId>> keep;

    FaultyLinks(MemberDirectory members, StoreQueries queries, Consumer<Collection<TraceId>> keep) {
        this.members = members;
        this.queries = queries;
        this.keep = keep;
    }

    /** Takes a closed window, on any thread. */
    void observe(List<LinkSummary> window, long nowMillis) {
        suspects.values().removeIf(sighting -> nowMillis - sighting.atMillis() > MEMORY_MILLIS);
        for (LinkSummary link : window) {
            boolean degraded = link.state() == LinkState.DEGRADED || link.state() == LinkState.DOWN;
            long rise = link.rtt()
                    .map(rtt -> rtt.p50() - link.baselineRttNanos().orElse(rtt.p50()))
                    .orElse(0L);
            if (!link.selfImpaired()
                    && (degraded || link.counts().lost() > 0 || rise > CallVerdicts.NOTICEABLE_NANOS)) {
                suspects.put(link.link().to(), new Sighting(nowMillis, degraded));
            }
        }
    }

    boolean any() {
        return !suspects.isEmpty();
    }

    /** Checks traces with calls from this node, keeps those that crossed a faulty link, and returns the recent impact per link. One thread. */
    List<Impact> check(List<TraceId> traces, long nowMillis, Duration window) {
        if (!traces.isEmpty()) {
            suspects.entrySet().stream()
                    .sorted(Comparator.comparing(suspect -> !suspect.getValue().degraded()))
                    .limit(LINKS_MAX)
                    .forEach(suspect -> check(
                            traces,
                            members.ref(suspect.getKey()).getName(),
                            suspect.getValue().degraded(),
                            nowMillis));
        }
        found.values().removeIf(each -> nowMillis - each.atMillis() > window.toMillis());
        return found.values().stream().map(Found::impact).toList();
    }

    private void check(List<TraceId> traces, String peer, boolean degraded, long nowMillis) {
        List<TraceSummary> crossed =
                queries
                        .summaries(
                                traces,
                                Set.copyOf(List.of(members.ref(members.self()).getName(), peer)))
                        .stream()
                        .filter(trace -> !trace.getVerdict().isEmpty())
                        .toList();
        List<TraceSummary> hurt = crossed.stream()
                .filter(trace -> CallVerdicts.isFault(trace.getNetworkCall()))
                .toList();
        keep.accept((degraded ? crossed : hurt)
                .stream().map(trace -> TraceId.parse(trace.getTraceId())).toList());
        if (!hurt.isEmpty()) {
            found.put(
                    peer,
                    new Found(
                            nowMillis,
                            Impact.newBuilder()
                                    .setPeer(peer)
                                    .addAllServices(hurt.stream()
                                            .flatMap(trace -> trace.getServicesList().stream())
                                            .distinct()
                                            .sorted()
                                            .limit(SERVICES_MAX)
                                            .toList())
                                    .addAllTraces(hurt.stream()
                                            .map(TraceSummary::getTraceId)
                                            .limit(SymptomLimits.EXAMPLES_MAX)
                                            .toList())
                                    .build()));
        }
    }
}
