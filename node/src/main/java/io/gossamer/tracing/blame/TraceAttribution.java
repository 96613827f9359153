package io.gossamer.tracing.blame;

import static io.gossamer.telemetry.spans.CallVerdicts.APPLICATION;
import static io.gossamer.telemetry.spans.CallVerdicts.NETWORK;
import static io.gossamer.telemetry.spans.CallVerdicts.UNKNOWN;
import static io.gossamer.tracing.blame.Attribution.time;

import io.gossamer.proto.CallAttribution;
import io.gossamer.proto.TraceSummary;
import io.gossamer.telemetry.spans.CallVerdicts;
import io.gossamer.telemetry.spans.CriticalPath;
import io.gossamer.telemetry.spans.SpanNode;
import io.gossamer.telemetry.spans.SpanTree;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Judges the calls of one trace together: it adds up each link along the critical path, and gives the trace's verdict. */
public final class TraceAttribution {
    private static final int ANCESTORS_MAX = 100;
    private static final int CALLS_MAX = 8;
    /** A link decides the trace's verdict from this share of the request. */
    private static final double DECISIVE_SHARE = 0.1;
    /** Shorter round trips are not added up: they are no longer than the work of making a call. */
    private static final double ROUND_TRIP_SECONDS_MIN = 0.001;

    private static final Comparator<CallAttribution> WORST =
            Comparator.comparing(CallVerdicts::isFault).thenComparingDouble(CallAttribution::getNetworkSeconds);
    private static final Comparator<CallAttribution> MOST_TELLING = Comparator.<CallAttribution>comparingInt(
                    call -> List.of(APPLICATION, UNKNOWN, NETWORK).indexOf(call.getVerdict()))
            .thenComparing(WORST);

    private final SpanTree tree;
    private final ProbeHistory probes;
    private final Map<SpanNode, RemoteCall> crossings = new HashMap<>();
    private final Map<SpanNode, CallAttribution> calls = new LinkedHashMap<>();
    /** The spans that the request waited for, themselves or through their descendants. */
    private final Set<SpanNode> awaited = new HashSet<>();

    /** @param start each span's start on a common clock */
    public TraceAttribution(
            SpanTree tree,
            List<CriticalPath.Section> criticalPath,
            ToLongFunction<SpanNode> start,
            ProbeHistory probes,
            Map<SpanNode, List<RemoteCall>> hops) {
        this.tree = tree;
        this.probes = probes;
        for (CriticalPath.Section section : criticalPath) {
            SpanNode span = section.span();
            while (span != null && awaited.add(span)) {
                span = span.parent();
            }
        }
        for (SpanNode span : tree.spans()) {
            hops.getOrDefault(span, List.of()).forEach(hop -> judge(span, hop));
            SpanNode parent = span.parent();
            if (span.kind == SpanKind.SPAN_KIND_CONSUMER && parent != null && !parent.host.equals(span.host)) {
                calls.put(span, message(parent, span, start));
            }
        }
        awaitedByLink().values().forEach(this::addUp);
        calls.replaceAll(TraceAttribution::withEffect);
        explainWaitingServers();
    }

    private void judge(SpanNode client, RemoteCall hop) {
        CallAttribution verdict = Attribution.judge(hop, probes);
        CallAttribution other = calls.get(client);
        if (other == null || MOST_TELLING.compare(verdict, other) > 0) {
            calls.put(client, verdict);
            crossings.put(client, hop);
        }
    }

    private static CallAttribution message(SpanNode producer, SpanNode consumer, ToLongFunction<SpanNode> start) {
        long waited = start.applyAsLong(consumer) - start.applyAsLong(producer) - producer.durationNanos;
        boolean known = producer.timed && consumer.timed && waited > 0;
        return CallAttribution.newBuilder()
                .setVerdict(UNKNOWN)
                .setCause("messaging")
                .setFrom(producer.host)
                .setTo(consumer.host)
                .setServerSeconds(consumer.durationNanos / 1e9)
                .setOtherSeconds(known ? waited / 1e9 : 0)
                .setEvidence((known ? "The message was taken up about " + time(waited) + " after it was sent. " : "")
                        + "Time in a queue cannot be told from time on the way to and from the broker.")
                .build();
    }

    private static Set<String> link(CallAttribution call) {
        return Set.copyOf(List.of(call.getFrom(), call.getTo()));
    }

    private Map<Set<String>, List<SpanNode>> awaitedByLink() {
        Map<Set<String>, List<SpanNode>> byLink = new LinkedHashMap<>();
        calls.forEach((span, call) -> {
            if (awaited.contains(span) && crossings.containsKey(span)) {
                byLink.computeIfAbsent(link(call), absent -> new ArrayList<>()).add(span);
            }
        });
        return byLink;
    }

    /** Many calls may each lose too little to be blamed, and the request much. */
    private void addUp(List<SpanNode> clients) {
        Map<SpanNode, CallAttribution> blamed = new LinkedHashMap<>();
        for (SpanNode client : clients) {
            RemoteCall crossing = crossings.get(client);
            CallAttribution call = calls.get(client);
            if (crossing != null
                    && call != null
                    && call.getRttSeconds() >= ROUND_TRIP_SECONDS_MIN
                    && call.getNetworkSeconds() >= call.getRttSeconds() * 3 / 4) {
                blamed.put(
                        client,
                        call.getVerdict().equals(NETWORK) ? call : Attribution.blameRoundTrips(crossing, probes));
            }
        }
        long total = nanos(blamed.values().stream()
                .mapToDouble(CallAttribution::getNetworkSeconds)
                .sum());
        // A request of many calls is slowed by a fault even where its servers take most of the time.
        double share =
                blamed.values().stream().allMatch(CallVerdicts::isFault) ? DECISIVE_SHARE : Attribution.SHARE_MIN;
        if (blamed.size() > 1 && total >= Math.max(Attribution.SLOW_NANOS, share * tree.root().durationNanos)) {
            String sum = " " + blamed.size() + " calls over this link add up to " + time(total) + " of the request's "
                    + time(tree.root().durationNanos) + ".";
            blamed.forEach((client, call) -> calls.put(
                    client,
                    call.toBuilder().setEvidence(call.getEvidence() + sum).build()));
        }
    }

    private static CallAttribution withEffect(SpanNode client, CallAttribution call) {
        if (!call.getVerdict().equals(NETWORK)) {
            return call;
        }
        Set<String> waiting = new LinkedHashSet<>();
        for (SpanNode span = client;
                span != null && client.depth() - span.depth() < ANCESTORS_MAX;
                span = span.parent()) {
            waiting.add(span.service);
        }
        return call.toBuilder()
                .addAllWaitingServices(waiting)
                .setFailedInTransit(call.getFailedInTransit()
                        || (RemoteCall.isUnanswered(client)
                                && client.children().stream().noneMatch(child -> child.error && !child.isLocal())
                                && RemoteCall.servers(client).stream().noneMatch(server -> server.error)))
                .build();
    }

    private void explainWaitingServers() {
        Map<SpanNode, CallAttribution> slowedBelow = new HashMap<>();
        for (int i = tree.spans().size() - 1; i >= 0; i--) {
            SpanNode span = tree.spans().get(i);
            CallAttribution below = slowedBelow.get(span);
            CallAttribution own = calls.get(span);
            if (own != null && below != null) {
                calls.put(span, Attribution.withDownstream(own, below));
            }
            CallAttribution slowed = own != null && own.getVerdict().equals(NETWORK) ? own : below;
            SpanNode parent = span.parent();
            if (slowed != null && parent != null && (awaited.contains(span) || !awaited.contains(parent))) {
                slowedBelow.merge(
                        parent,
                        slowed,
                        (a, b) -> awaited.contains(span) && link(a).equals(link(b)) ? sum(a, b) : worse(a, b));
            }
        }
    }

    private static CallAttribution worse(CallAttribution a, CallAttribution b) {
        return WORST.compare(a, b) >= 0 ? a : b;
    }

    /** The worse call, with the network time of both. */
    private static CallAttribution sum(CallAttribution a, CallAttribution b) {
        return worse(a, b).toBuilder()
                .setNetworkSeconds(a.getNetworkSeconds() + b.getNetworkSeconds())
                .setFailedInTransit(a.getFailedInTransit() || b.getFailedInTransit())
                .build();
    }

    public Map<SpanNode, CallAttribution> all() {
        return Collections.unmodifiableMap(calls);
    }

    public Optional<CallAttribution> call(SpanNode span) {
        return Optional.ofNullable(calls.get(span));
    }

    /** Sets the verdict on the calls between the two nodes of {@code link}, or on the whole trace if that is empty. */
    public void summarize(Set<String> link, TraceSummary.Builder summary) {
        List<CallAttribution> judged = new ArrayList<>();
        List<CallAttribution> slowed = new ArrayList<>();
        Map<Set<String>, CallAttribution> totals = new LinkedHashMap<>();
        calls.forEach((span, call) -> {
            if (link.isEmpty() || link.equals(link(call))) {
                judged.add(call);
                if (call.getVerdict().equals(NETWORK) && awaited.contains(span)) {
                    totals.merge(link(call), call, TraceAttribution::sum);
                } else if (call.getVerdict().equals(NETWORK)) {
                    slowed.add(call);
                }
            }
        });
        slowed.addAll(totals.values());
        summary.addAllNetworkCalls(byCaller(link));
        Optional<CallAttribution> decisive = slowed.stream()
                .filter(call -> !link.isEmpty()
                        || call.getFailedInTransit()
                        || nanos(call.getNetworkSeconds()) >= DECISIVE_SHARE * tree.root().durationNanos)
                .max(WORST);
        if (decisive.isPresent()) {
            CallAttribution call = decisive.get();
            summary.setVerdict(NETWORK)
                    .setNetworkCall(call)
                    .setVerdictText("The link between " + call.getFrom() + " and " + call.getTo() + " cost "
                            + time(nanos(call.getNetworkSeconds())) + ". " + call.getEvidence());
        } else if (!judged.isEmpty()) {
            Optional<String> doubt = judged.stream()
                    .filter(call -> call.getVerdict().equals(UNKNOWN))
                    .max(Comparator.comparingDouble(CallAttribution::getOtherSeconds))
                    .map(call -> "The network cannot be ruled out between " + call.getFrom() + " and " + call.getTo()
                            + ". " + call.getEvidence())
                    .or(() -> link.isEmpty() ? callWithoutAddress() : Optional.empty());
            summary.setVerdict(doubt.isPresent() ? UNKNOWN : APPLICATION)
                    .setVerdictText(doubt.orElse(
                            slowed.isEmpty()
                                    ? "No cross-host call was slowed by the network."
                                    : "No link accounts for a tenth of the request."));
        }
    }

    private List<CallAttribution> byCaller(Set<String> link) {
        Map<List<Object>, CallAttribution> groups = new LinkedHashMap<>();
        calls.forEach((span, call) -> {
            if (call.getVerdict().equals(NETWORK) && (link.isEmpty() || link.equals(link(call)))) {
                boolean onPath = awaited.contains(span);
                groups.merge(
                        List.of(span.service, call.getFrom(), call.getTo(), onPath),
                        call,
                        onPath ? TraceAttribution::sum : TraceAttribution::worse);
            }
        });
        return groups.values().stream()
                .sorted(WORST.reversed())
                .limit(CALLS_MAX)
                .toList();
    }

    /** A long call that may have left its host, but does not say. */
    private Optional<String> callWithoutAddress() {
        long significant = Math.max(Attribution.SLOW_NANOS, (long) (Attribution.SHARE_MIN * tree.root().durationNanos));
        return tree.spans().stream()
                .filter(span -> span.isClient()
                        && awaited.contains(span)
                        && span.durationNanos >= significant
                        && RemoteCall.isInnermost(span)
                        && RemoteCall.addresses(span).isEmpty())
                .findFirst()
                .map(span -> "The network cannot be ruled out: a call of " + span.service + " took "
                        + time(span.durationNanos) + ", and has neither a server span nor a server.address.");
    }

    private static long nanos(double seconds) {
        return Math.round(seconds * 1e9);
    }
}
