package io.gossamer.history.series;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.AggregateGroup;
import io.gossamer.proto.AggregateReply;
import io.gossamer.proto.AggregateRequest;
import io.gossamer.proto.HistorySumsGrpc;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.proto.SeriesSlice;
import io.gossamer.proto.SeriesSums;
import io.gossamer.proto.SumSeriesRequest;
import io.gossamer.storage.archive.TieredHistory;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers one {@link AggregateRequest}. */
public final class Aggregation {
    private static final long HEAP_BYTES_MAX = 10 << 20;
    private static final String NONE = "(none)";

    private record Key(String from, String to) {}

    private Aggregation() {}

    /** Blocks. Throws IllegalArgumentException for an invalid request or a result that is too large. */
    public static AggregateReply run(ArchiveNodes nodes, AggregateRequest request, long nowMillis) {
        TimeRange range = HistorySteps.wholeWindows(
                TimeRange.parse(request.getSince(), request.getUntil(), Duration.ofDays(1), nowMillis));
        boolean keepsSteps = !request.getStep().isEmpty();
        long step = keepsSteps
                ? HistorySteps.parse(request.getStep())
                : Math.max(TieredHistory.HOUR_MILLIS, HistorySteps.forChart(range));
        if (range.steps(step) > PartialSums.STEPS_MAX) {
            throw new IllegalArgumentException("the range has more than " + PartialSums.STEPS_MAX
                    + " steps: use a longer step, or `gossamer export`");
        }
        Function<SeriesEnd, String> label = grouping(request.getBy());
        MeshScan scan = new MeshScan(
                nodes,
                new MeshScan.Query(
                        range,
                        step,
                        EndSelector.parse(request.getFrom()),
                        EndSelector.parse(request.getTo()),
                        !request.getTargets(),
                        request.getTargets()));
        Groups groups = new Groups(range, step, keepsSteps, label);
        scan.sum(
                HistorySumsGrpc.getSumGroupsMethod(),
                SumSeriesRequest.newBuilder()
                        .setBy(request.getBy())
                        .setKeepSteps(keepsSteps)
                        .build(),
                groups);
        AggregateReply.Builder reply = AggregateReply.newBuilder()
                .setStart(Timestamps.fromMillis(range.startMillis()))
                .setEnd(Timestamps.fromMillis(range.endMillis()))
                .addAllUnreached(scan.unreached());
        List<String> missing = request.getTargets()
                ? List.of()
                : scan.missing().stream().map(label).toList();
        groups.byKey.forEach((key, group) -> {
            missing.stream().filter(key.from::equals).forEach(node -> group.addMissingNode());
            reply.addGroups(AggregateGroup.newBuilder()
                    .setFrom(key.from)
                    .setTo(key.to)
                    .setLinks(group.links())
                    .setTotal(group.total())
                    .addAllPoints(group.steps(false)));
        });
        return reply.build();
    }

    /** The fold of one node's part of an aggregate. */
    public static SeriesFold fold(SumSeriesRequest request) {
        return new Groups(
                PartialSums.range(request),
                request.getScan().getStepMillis(),
                request.getKeepSteps(),
                grouping(request.getBy()));
    }

    private static final class Groups implements SeriesFold {
        private final Map<Key, SeriesGroup> byKey =
                new TreeMap<>(Comparator.comparing(Key::from).thenComparing(Key::to));
        private final Supplier<SeriesGroup> newGroup;
        private final Function<SeriesEnd, String> label;
        private long heapBytes;

        Groups(TimeRange range, long stepMillis, boolean keepsSteps, Function<SeriesEnd, String> label) {
            this.newGroup = () -> new SeriesGroup(range, stepMillis, keepsSteps);
            this.label = label;
        }

        @Override
        public void add(SeriesEnd from, SeriesSlice slice) {
            SeriesEnd to = slice.getTo();
            update(
                    new Key(label.apply(from), to.getTarget() ? to.getName() : label.apply(to)),
                    group -> group.add(from, slice));
        }

        @Override
        public void add(SeriesSums sums) {
            sums.getGroupsList().forEach(sum -> update(new Key(sum.getKey(0), sum.getKey(1)), group -> group.add(sum)));
        }

        private void update(Key key, Consumer<SeriesGroup> change) {
            SeriesGroup group = byKey.computeIfAbsent(key, absent -> newGroup.get());
            heapBytes -= group.links() == 0 ? 0 : group.heapBytes();
            change.accept(group);
            heapBytes += group.heapBytes();
            if (heapBytes > HEAP_BYTES_MAX) {
                throw new IllegalArgumentException(
                        "the result is too large: select fewer nodes, use a longer step, or use `gossamer export`");
            }
        }

        @Override
        public SeriesSums sums() {
            SeriesSums.Builder sums = SeriesSums.newBuilder();
            byKey.forEach((key, group) -> sums.addGroups(group.toSum(List.of(key.from, key.to))));
            return sums.build();
        }
    }

    private static Function<SeriesEnd, String> grouping(String by) {
        if (by.matches("tag=[^=]+")) {
            return end -> end.getTagsOrDefault(by.substring("tag=".length()), NONE);
        }
        return switch (by) {
            case "", "zone" -> end -> zone(end, 3);
            case "site" -> end -> zone(end, 2);
            case "region" -> end -> zone(end, 1);
            case "node" -> SeriesEnd::getName;
            case "all" -> end -> "all";
            default -> throw new IllegalArgumentException("by must be zone, site, region, node, tag=KEY or all");
        };
    }

    /** The first levels of a node's zone. */
    public static String zone(SeriesEnd end, int levels) {
        return end.getZone().isEmpty()
                ? NONE
                : Stream.of(end.getZone().split("/", -1)).limit(levels).collect(Collectors.joining("/"));
    }
}
