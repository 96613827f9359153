package io.gossamer.history.series;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.GroupSum;
import io.gossamer.proto.ScanSeriesReply;
import io.gossamer.proto.ScanSeriesRequest;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.proto.SeriesSums;
import io.gossamer.proto.SumSeriesRequest;
import io.gossamer.storage.archive.TieredHistory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The sums that a node computes over its own history, and a relay over its group. */
public final class PartialSums {
    /** A node that needs longer, or whose sums are larger than {@link #BYTES_MAX}, is read page by page instead. */
    public static final Duration TIMEOUT = Duration.ofSeconds(20);

    static final int STEPS_MAX = 2000;

    private static final int BYTES_MAX = 512 << 10;

    private PartialSums() {}

    /** The period of a request. Throws IllegalArgumentException if its steps are invalid. */
    public static TimeRange range(SumSeriesRequest request) {
        ScanSeriesRequest scan = request.getScan();
        TimeRange range = TimeRange.checkedMillis(scan.getStartUnixMillis(), scan.getEndUnixMillis());
        if (scan.getStepMillis() < TieredHistory.WINDOW_MILLIS || range.steps(scan.getStepMillis()) > STEPS_MAX) {
            throw new IllegalArgumentException("a sum has at most " + STEPS_MAX + " steps, of at least 10s");
        }
        return range;
    }

    /** Folds what a node measured itself. It reads a page at a time, so that other readers get their turn. */
    public static CompletableFuture<SeriesSums> ofOwnHistory(
            SeriesEnd self,
            SumSeriesRequest request,
            SeriesFold fold,
            Function<ScanSeriesRequest, CompletableFuture<ScanSeriesReply>> pages) {
        OwnHistory history = new OwnHistory(self, fold, pages, new CompletableFuture<>());
        history.read(request.getScan().toBuilder()
                .setOrigin(self.getId())
                .clearReplica()
                .clearCursor()
                .build());
        return history.result().orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private record OwnHistory(
            SeriesEnd self,
            SeriesFold fold,
            Function<ScanSeriesRequest, CompletableFuture<ScanSeriesReply>> pages,
            CompletableFuture<SeriesSums> result) {
        void read(ScanSeriesRequest request) {
            var unused = pages.apply(request)
                    .thenAccept(page -> add(request, page))
                    .exceptionally(failure -> {
                        result.completeExceptionally(failure);
                        return null;
                    });
        }

        private void add(ScanSeriesRequest request, ScanSeriesReply page) {
            page.getSlicesList().forEach(slice -> fold.add(self, slice));
            if (!page.hasNext()) {
                SeriesSums sums = fold.sums();
                if (sums.getSerializedSize() > BYTES_MAX) {
                    throw new IllegalArgumentException("the sums exceed " + (BYTES_MAX >> 10) + " KiB");
                }
                result.complete(sums);
            } else if (!result.isDone()) {
                read(request.toBuilder().setCursor(page.getNext()).build());
            }
        }
    }

    /** Adds up the sums of different nodes. */
    public static SeriesSums merge(SumSeriesRequest request, List<SeriesSums> parts) {
        TimeRange range = range(request);
        Map<List<String>, SeriesGroup> groups = new LinkedHashMap<>();
        WorstLinks worst = new WorstLinks();
        for (SeriesSums part : parts) {
            for (GroupSum sum : part.getGroupsList()) {
                groups.computeIfAbsent(
                                List.copyOf(sum.getKeyList()),
                                key -> new SeriesGroup(range, request.getScan().getStepMillis(), true))
                        .add(sum);
            }
            part.getWorstLinksList().forEach(worst::offer);
        }
        SeriesSums.Builder merged = SeriesSums.newBuilder().addAllWorstLinks(worst.list());
        groups.forEach((key, group) -> merged.addGroups(group.toSum(key)));
        return merged.build();
    }
}
