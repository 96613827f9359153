package io.gossamer.tracing.query;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.CallSample;
import io.gossamer.proto.SpanTotalsRequest;
import io.gossamer.storage.trace.Deployment;
import io.gossamer.storage.trace.SpanLink;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.QueryRun;
import io.gossamer.telemetry.spans.ServiceCalls.Edge;
import io.gossamer.telemetry.spans.SpanNode;
import io.gossamer.telemetry.spans.SpanTree;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@link CallGraph} of a range from a bounded number of spans: all of them if they are few, and else those of a sample of
 * traces, which every node chooses alike by trace id.
 *
 * <p>A sample is post-stratified. The summaries give the exact number of spans per service, kind, peer and outcome; the sample only says
 * where such spans lead. So a peer that is always the same service gets exact counts. A stratum too rare to be in the sample is paired
 * through the example trace in its summary, so that no dependency is lost.
 */
final class CallPairing {
    /** The most traces that are read by id, for rare strata and again for span links. */
    private static final int LOOKUPS_MAX = 128;

    private static final int SAMPLED_LINKS_PER_STRATUM = 32;
    private static final int SPAN_HEAP_BYTES = 350;
    private static final int LINK_HEAP_BYTES = 200;

    private static final class Stratum {
        /** By outcome, 1 being failure: the spans that the summaries count, and those that were paired. Both include copies. */
        final long[] total = new long[2];

        final long[] paired = new long[2];
        /** The outcomes that only example traces supply. */
        final boolean[] rare = new boolean[2];

        final List<Link> unresolvedLinks = new ArrayList<>(0);
        /** By outcome, the weight of each edge that is not yet counted. Carrying it over keeps sums exact. */
        final Map<Edge, double[]> remainders = new HashMap<>();

        @Nullable
        TraceId failed;
    }

    /** A span whose stratum gives a call its weight. Spans of nodes without summaries are in a stratum without totals. */
    private record Anchor(Stratum stratum, int outcome) {}

    private record Weighted(Call call, Anchor anchor, double factor) {}

    private record Link(TraceId trace, SpanNode span, SpanLink target) {}

    private final QueryRun run;
    private final SpanCounts counts;
    private final Deployment filter;
    private final TimeRange range;
    private final int oneIn;
    private final CallGraph graph;
    private final Totals totals;
    private final Map<Totals.Key, Stratum> strata = new LinkedHashMap<>();

    private final Map<TraceId, SpanTree> trees = new HashMap<>();
    private final List<Weighted> calls = new ArrayList<>();
    private final List<Link> links = new ArrayList<>();
    private boolean estimated;

    /** @param spansMax the most spans that are paired exactly; a sample has an eighth to a quarter as many */
    CallPairing(QueryRun run, SpanCounts counts, Deployment filter, int spansMax, CallGraph graph) {
        this.run = run;
        this.counts = counts;
        this.filter = filter;
        this.graph = graph;
        range = counts.occupied();
        // The totals do most of the work of an estimate, so a sample can be much smaller than an exact join.
        oneIn = counts.total() <= spansMax ? 1 : counts.oneIn(spansMax / 4.0);
        estimated = oneIn > 1;
        totals = new Totals(SpanTotalsRequest.newBuilder()
                .setCalls(true)
                .setFilter(MapColumns.message(filter))
                .build());
    }

    void run() {
        if (oneIn > 1) {
            readTotals();
        }
        if (!new StatsScan(run, range, true, (scanned, id, tree) -> addSampled(id, tree))
                .read(counts.holders, 0, oneIn)) {
            graph.warnings.add(
                    "Not all spans could be paired in time, so calls may be missing. Choose a shorter range.");
        }
        addRareStrata();
        resolveLinks();
        calls.forEach(this::count);
        graph.filterValues = totals.filterValues();
        if (estimated) {
            graph.estimate = CallSample.newBuilder()
                    .setOneIn(oneIn)
                    .setSpans(counts.total())
                    .build();
        }
    }

    private void readTotals() {
        totals.ask(run, counts.holders, range);
        totals.sorted().forEach((key, tally) -> {
            Stratum stratum = new Stratum();
            stratum.total[0] = tally.count() - tally.errors();
            stratum.total[1] = tally.errors();
            stratum.failed = tally.failed();
            strata.put(key, stratum);
            graph.addresses.addService(key.service());
            if (key.kind() == SpanKind.SPAN_KIND_SERVER) {
                graph.addresses.addOwnAddress(key.peer().name(), key.service());
            }
            if (key.matchesFilter()) {
                tally.hosts().forEach(host -> graph.addHost(key.service(), host));
            }
        });
    }

    private Anchor anchor(SpanNode span) {
        Stratum stratum = strata.computeIfAbsent(
                Totals.Key.ofCalls(
                        span.service, span.kind, !span.links.isEmpty(), span.deployment.matches(filter), span.peer),
                absent -> new Stratum());
        return new Anchor(stratum, span.error ? 1 : 0);
    }

    private void addSampled(TraceId id, SpanTree tree) {
        run.memory().charge((long) SPAN_HEAP_BYTES * tree.spans().size());
        trees.put(id, tree);

        for (SpanNode span : tree.spans()) {
            learnAddress(span);
            if (range.contains(span.startNanos)) {
                addSpan(id, span, anchor(span));
                if (oneIn == 1) {
                    describe(span);
                }
            }
        }
        findCalls(id, tree, (call, client) -> calls.add(new Weighted(call, anchor(client), 1)));
    }

    /** Notes what the totals would otherwise say about a span. */
    private void describe(SpanNode span) {
        totals.noteDeployment(span.deployment);
        graph.addresses.addService(span.service);
        if (span.isServer()) {
            graph.addresses.addOwnAddress(span.peer.name(), span.service);
        }
        if (span.deployment.matches(filter)) {
            graph.addHost(span.service, span.host);
        }
    }

    private void learnAddress(SpanNode span) {
        SpanNode client = span.parent();
        if (span.isServer() && client != null && client.isClient()) {
            graph.addresses.addAnswer(client.peer.name(), span.service);
        }
    }

    private void addSpan(TraceId id, SpanNode span, Anchor anchor) {
        anchor.stratum().paired[anchor.outcome()] += span.copies;
        for (SpanLink target : span.links) {
            run.memory().charge(LINK_HEAP_BYTES);
            links.add(new Link(id, span, target));
        }
        // The producer of a late consumer is before the range, and is looked up like the target of a link.
        if (span.kind == SpanKind.SPAN_KIND_CONSUMER && span.isParentMissing() && span.remoteService.isEmpty()) {
            SpanLink parent = new SpanLink(id, span.parentId);
            if (!span.links.contains(parent)) {
                links.add(new Link(id, span, parent));
            }
        }
    }

    /** Passes each call in the range with its client span or, if it has none, its only span. */
    private void findCalls(TraceId id, SpanTree tree, BiConsumer<Call, SpanNode> sink) {
        Call.find(id, tree, run.hasMissingNodes(), call -> {
            SpanNode client = call.client();
            if (range.contains(call.span().startNanos)) {
                sink.accept(call, client == null ? call.span() : client);
            }
        });
    }

    private void addRareStrata() {
        List<TraceId> failures = new ArrayList<>();
        List<TraceId> others = new ArrayList<>();
        totals.sorted().forEach((key, tally) -> {
            Stratum stratum = strata.computeIfAbsent(key, absent -> new Stratum());
            boolean unseen = stratum.paired[0] + stratum.paired[1] == 0;
            // A named peer's failures go where its other calls go, which count() does without an example.
            if (key.isRemote() && (unseen || key.name().isEmpty())) {
                stratum.rare[0] = unseen && stratum.total[0] > 0;
                stratum.rare[1] = stratum.paired[1] == 0 && stratum.total[1] > 0;
                if (stratum.rare[1] && tally.failed() != null) {
                    failures.add(tally.failed());
                }
                if (stratum.rare[0] && tally.slowest() != null) {
                    others.add(tally.slowest());
                }
            }
        });
        fetch(
                Stream.concat(failures.stream(), others.stream())
                        .distinct()
                        .limit(LOOKUPS_MAX)
                        .toList(),
                this::addExample);
        if (strata.values().stream()
                .anyMatch(stratum ->
                        (stratum.rare[0] || stratum.rare[1]) && stratum.paired[0] + stratum.paired[1] == 0)) {
            graph.warnings.add("Some rare calls are not on the map. Choose a shorter range to see them.");
        }
    }

    private void addExample(TraceId id, SpanTree tree) {
        for (SpanNode span : tree.spans()) {
            learnAddress(span);
            if (range.contains(span.startNanos) && isRare(anchor(span))) {
                addSpan(id, span, anchor(span));
            }
        }
        findCalls(id, tree, (call, client) -> {
            if (isRare(anchor(client))) {
                calls.add(new Weighted(call, anchor(client), 1));
            } else if (client.peer.name().isEmpty() && isRare(anchor(call.span()))) {
                calls.add(new Weighted(call, anchor(call.span()), 1));
            }
        });
    }

    private static boolean isRare(Anchor anchor) {
        return anchor.stratum().rare[anchor.outcome()];
    }

    private void fetch(List<TraceId> ids, BiConsumer<TraceId, SpanTree> sink) {
        TraceFetcher.many(run, ids, traces -> {
            for (AssembledTrace trace : traces) {
                SpanTree tree = trace.tree();
                run.memory().charge((long) SPAN_HEAP_BYTES * tree.spans().size());
                tree.spans().forEach(MapColumns::replaceRecords);

                sink.accept(trace.id(), tree);
            }
        });
    }

    /** A link's target is in another trace, which a sample rarely has. Some of those are looked up and stand for the rest. */
    private void resolveLinks() {
        Map<TraceId, Map<Long, SpanNode>> indexes = new HashMap<>();
        Set<Stratum> open = new LinkedHashSet<>();
        for (Link link : links) {
            if (!resolve(link, indexes, 1) && !link.target().traceId().isZero()) {
                Stratum stratum = anchor(link.span()).stratum();
                stratum.unresolvedLinks.add(link);
                open.add(stratum);
            }
        }
        open.forEach(stratum -> stratum.unresolvedLinks.sort(
                Comparator.comparingLong(link -> link.target().traceId().low() * 0xC2B2AE3D27D4EB4FL)));
        Set<TraceId> wanted = new HashSet<>();
        int turns = oneIn > 1 ? SAMPLED_LINKS_PER_STRATUM : links.size();
        for (int turn = 0; turn < turns && wanted.size() < LOOKUPS_MAX; turn++) {
            for (Stratum stratum : open) {
                if (turn < stratum.unresolvedLinks.size() && wanted.size() < LOOKUPS_MAX) {
                    wanted.add(stratum.unresolvedLinks.get(turn).target().traceId());
                }
            }
        }
        indexes.clear();
        fetch(List.copyOf(wanted), trees::put);
        for (Stratum stratum : open) {
            List<Link> tried = stratum.unresolvedLinks.stream()
                    .filter(link -> wanted.contains(link.target().traceId()))
                    .toList();
            estimated |= tried.size() < stratum.unresolvedLinks.size();
            tried.forEach(link -> resolve(link, indexes, (double) stratum.unresolvedLinks.size() / tried.size()));
        }
    }

    private boolean resolve(Link link, Map<TraceId, Map<Long, SpanNode>> indexes, double factor) {
        SpanTree tree = trees.get(link.target().traceId());
        SpanNode target = tree == null
                ? null
                : indexes.computeIfAbsent(link.target().traceId(), id -> {
                            Map<Long, SpanNode> byId = new HashMap<>();
                            tree.spans().forEach(span -> byId.putIfAbsent(span.id, span));
                            return byId;
                        })
                        .get(link.target().spanId());
        Call call = target == null ? null : Call.ofLink(link.trace(), link.span(), target);
        if (call != null) {
            calls.add(new Weighted(call, anchor(link.span()), factor));
        }
        return target != null;
    }

    private void count(Weighted weighted) {
        Call call = weighted.call();
        SpanNode upstream = call.upstream();
        if (!call.span().deployment.matches(filter) && (upstream == null || !upstream.deployment.matches(filter))) {
            return;
        }
        Stratum stratum = weighted.anchor().stratum();
        int outcome = weighted.anchor().outcome();
        long paired = stratum.paired[outcome];
        TraceId failed = call.error() ? call.trace() : null;
        if (paired == 0 || stratum.total[outcome] == 0) {
            count(call, stratum, outcome, weighted.factor() * oneIn, failed);
            return;
        }
        count(call, stratum, outcome, weighted.factor() * (double) stratum.total[outcome] / (double) paired, failed);
        int other = 1 - outcome;
        if (stratum.paired[other] == 0 && stratum.total[other] > 0) {
            double weight = weighted.factor() * (double) stratum.total[other] / (double) paired;
            count(call, stratum, other, weight, other == 1 ? stratum.failed : null);
        }
    }

    private void count(Call call, Stratum stratum, int outcome, double weight, @Nullable TraceId failed) {
        double[] remainders = stratum.remainders.computeIfAbsent(call.edge(), absent -> new double[2]);
        long times = Math.round(remainders[outcome] + weight);
        remainders[outcome] += weight - (double) times;
        if (times > 0) {
            graph.add(call, times, failed);
        }
    }
}
