package io.gossamer.history.series;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.ArchiveGrpc;
import io.gossamer.proto.HoldingsRequest;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.ScanSeriesReply;
import io.gossamer.proto.ScanSeriesRequest;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.proto.SeriesSlice;
import io.gossamer.proto.SeriesSums;
import io.gossamer.proto.SumSeriesRequest;
import io.gossamer.proto.Unreached;
import io.grpc.MethodDescriptor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reads the measurements of all selected nodes, each from exactly one place: the node itself, or else the fullest copy on another
 * node. Blocks; use from one thread.
 */
public final class MeshScan {
    /** First pages are requested from this many nodes at once. */
    private static final int READ_AHEAD = 6;

    /** And from one more per so many nodes, up to {@link #READ_AHEAD_MAX}. */
    private static final int NODES_PER_READ_AHEAD = 32;

    private static final int READ_AHEAD_MAX = 48;

    private final ArchiveNodes nodes;
    private final ScanSeriesRequest template;
    private final List<Source> sources = new ArrayList<>();
    private final Map<String, Unreached> unreached = new TreeMap<>();
    private final List<SeriesEnd> missing = new ArrayList<>();

    /** What to read. */
    public record Query(
            TimeRange range, long stepMillis, EndSelector from, EndSelector to, boolean links, boolean targets) {}

    private record Source(SeriesEnd origin, NodeRef holder, boolean replica) {
        boolean isFirstHand() {
            return !replica && origin.getId().equals(holder.getId());
        }
    }

    /** Finds out which node holds what. */
    public MeshScan(ArchiveNodes nodes, Query query) {
        this.nodes = nodes;
        TimeRange range = query.range();
        template = ScanSeriesRequest.newBuilder()
                .setStartUnixMillis(range.startMillis())
                .setEndUnixMillis(range.endMillis())
                .setStepMillis(query.stepMillis())
                .setTo(query.to().toString())
                .setLinks(query.links())
                .setTargets(query.targets())
                .build();
        List<Source> offers = new ArrayList<>();
        HoldingsRequest request = HoldingsRequest.newBuilder()
                .setStartUnixMillis(range.startMillis())
                .setEndUnixMillis(range.endMillis())
                .build();
        List<Unreached> silent = nodes.askAll(ArchiveGrpc.getHoldingsMethod(), request, (holder, reply) -> {
            reply.getOriginalsList().forEach(origin -> offers.add(new Source(origin, holder, false)));
            reply.getReplicasList().forEach(origin -> offers.add(new Source(origin, holder, true)));
        });
        Map<String, Source> chosen = new TreeMap<>();
        offers.stream()
                .filter(offer -> query.from().matches(offer.origin))
                .collect(Collectors.groupingBy(offer -> offer.origin.getId()))
                .forEach((id, candidates) -> choose(candidates).ifPresent(source -> chosen.put(id, source)));
        sources.addAll(chosen.values());
        sources.sort(Comparator.comparing(source -> source.origin.getName()));
        for (Unreached node : silent) {
            SeriesEnd end = nodes.describe(node.getNode());
            Source copy = chosen.get(end.getId());
            if (copy != null) {
                unreached.put(
                        end.getId(),
                        node.toBuilder()
                                .setReason(node.getReason() + "; used the partial copy on " + copy.holder.getName())
                                .build());
            } else if (query.from().matches(end)) {
                unreached.put(end.getId(), node);
                missing.add(end);
            }
        }
    }

    private Optional<Source> choose(List<Source> candidates) {
        return candidates.stream().filter(Source::isFirstHand).findAny().or(() -> {
            Map<Source, CompletableFuture<Long>> measured = new HashMap<>();
            candidates.forEach(candidate -> measured.put(candidate, measuredMillis(candidate)));
            Function<Source, Long> amount =
                    source -> Objects.requireNonNull(measured.get(source)).join();
            return candidates.stream()
                    .filter(source -> amount.apply(source) != 0)
                    .max(Comparator.comparing((Source source) -> !source.replica)
                            .thenComparing(amount)
                            .thenComparing(source -> source.holder.getId()));
        });
    }

    /** How much the first page of a copy covers, or -1 if it cannot be read. */
    private CompletableFuture<Long> measuredMillis(Source source) {
        return page(source, template.toBuilder().setStepMillis(1000 * TimeRange.DAY_MILLIS))
                .thenApply(page -> page.getSlicesList().stream()
                        .flatMap(slice -> slice.getStepsList().stream())
                        .mapToLong(Totals::measuredMillis)
                        .sum())
                .exceptionally(failure -> -1L);
    }

    private CompletableFuture<ScanSeriesReply> page(Source source, ScanSeriesRequest.Builder request) {
        return nodes.ask(
                source.holder,
                ArchiveGrpc.getScanSeriesMethod(),
                request.setOrigin(source.origin.getId())
                        .setReplica(source.replica)
                        .build());
    }

    /**
     * Adds all measurements to the fold. Nodes add up their own, and relays their groups. The rest is read in pages: this node, copies,
     * and nodes that gave no sums.
     *
     * @param request from which {@code method} builds a fold like this one; its scan is filled in here
     */
    public void sum(MethodDescriptor<SumSeriesRequest, SeriesSums> method, SumSeriesRequest request, SeriesFold fold) {
        Set<String> summed = new HashSet<>();
        List<RuntimeException> failures = new ArrayList<>();
        nodes.askForSums(
                sources.stream().filter(Source::isFirstHand).map(Source::holder).toList(),
                method,
                request.toBuilder().setScan(template).build(),
                (holders, sums) -> {
                    holders.forEach(holder -> summed.add(holder.getId()));
                    try {
                        if (failures.isEmpty()) {
                            fold.add(sums);
                        }
                    } catch (RuntimeException e) {
                        failures.add(e); // the fold holds a part of these sums, so it cannot be completed
                    }
                });
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
        read(
                sources.stream()
                        .filter(source -> !summed.contains(source.origin.getId()))
                        .toList(),
                template,
                fold::add);
    }

    /**
     * Visits slices ordered by measuring node, link and time. Returns false if a node failed part-way; it is then listed in {@link
     * #unreached}.
     */
    public boolean run(BiConsumer<SeriesEnd, SeriesSlice> visitor) {
        return read(sources, template, visitor);
    }

    /** The same for other ends than those of the query, without asking again who holds what. */
    public boolean run(EndSelector to, BiConsumer<SeriesEnd, SeriesSlice> visitor) {
        return read(sources, template.toBuilder().setTo(to.toString()).build(), visitor);
    }

    private boolean read(List<Source> wanted, ScanSeriesRequest request, BiConsumer<SeriesEnd, SeriesSlice> visitor) {
        Deque<CompletableFuture<ScanSeriesReply>> firstPages = new ArrayDeque<>();
        Iterator<Source> ahead = wanted.iterator();
        int readAhead = Math.min(READ_AHEAD_MAX, READ_AHEAD + wanted.size() / NODES_PER_READ_AHEAD);
        boolean complete = true;
        for (Source source : wanted) {
            while (ahead.hasNext() && firstPages.size() < readAhead) {
                firstPages.add(page(ahead.next(), request.toBuilder()));
            }
            try {
                CompletableFuture<ScanSeriesReply> next = firstPages.remove();
                while (next != null) {
                    ScanSeriesReply page = next.join();
                    next = page.hasNext() ? page(source, request.toBuilder().setCursor(page.getNext())) : null;
                    page.getSlicesList().forEach(slice -> visitor.accept(source.origin, slice));
                }
            } catch (CompletionException e) {
                complete = false;
                missing.add(source.origin);
                unreached.put(
                        source.holder.getId(),
                        Unreached.newBuilder()
                                .setNode(source.holder)
                                .setReason("failed while its history was being read: "
                                        + Objects.requireNonNullElse(e.getCause(), e)
                                                .getMessage())
                                .build());
            }
        }
        return complete;
    }

    /** The nodes whose measurements will be read. */
    public List<SeriesEnd> origins() {
        return sources.stream().map(Source::origin).toList();
    }

    /** Selected members that did not answer, whether or not a copy stood in. */
    public List<Unreached> unreached() {
        return List.copyOf(unreached.values());
    }

    /** Selected members whose history could not be read anywhere. */
    public List<SeriesEnd> missing() {
        return List.copyOf(missing);
    }
}
