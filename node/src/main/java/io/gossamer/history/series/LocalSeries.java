package io.gossamer.history.series;

import io.gossamer.core.time.TimeRange;
import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import io.gossamer.proto.HoldingsReply;
import io.gossamer.proto.HoldingsRequest;
import io.gossamer.proto.ScanCursor;
import io.gossamer.proto.ScanSeriesReply;
import io.gossamer.proto.ScanSeriesRequest;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.proto.SeriesSlice;
import io.gossamer.proto.SeriesStep;
import io.gossamer.storage.archive.HistoryArchive;
import io.gossamer.storage.archive.SeriesRow;
import io.gossamer.storage.archive.TieredHistory;
import io.gossamer.storage.database.StorageException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Serves the measurements in this node's archive, in pages of bounded size and work. Reads the disk. */
public final class LocalSeries {
    private static final int PAGE_BYTES = 128 << 10;
    private static final int PAGE_ROWS_READ = 10_000;

    private final HistoryArchive archive;

    public LocalSeries(HistoryArchive archive) {
        this.archive = archive;
    }

    public HoldingsReply holdings(HoldingsRequest request) throws StorageException {
        return HoldingsReply.newBuilder()
                .addAllOriginals(origins(archive.own(), request))
                .addAllReplicas(origins(archive.replicas(), request))
                .build();
    }

    private List<SeriesEnd> origins(TieredHistory history, HoldingsRequest request) throws StorageException {
        List<SeriesEnd> origins = new ArrayList<>();
        for (NodeId id : history.links(request.getStartUnixMillis(), request.getEndUnixMillis()).stream()
                .map(LinkId::from)
                .distinct()
                .toList()) {
            origins.add(archive.catalog().get(id));
        }
        return origins;
    }

    public ScanSeriesReply scan(ScanSeriesRequest request) throws StorageException {
        TimeRange range = TimeRange.checkedMillis(request.getStartUnixMillis(), request.getEndUnixMillis());
        if (request.getStepMillis() < TieredHistory.WINDOW_MILLIS) {
            throw new IllegalArgumentException("step must be at least 10s");
        }
        TieredHistory history = request.getReplica() ? archive.replicas() : archive.own();
        NodeId origin = NodeId.parse(request.getOrigin());
        EndSelector selector = EndSelector.parse(request.getTo());
        PageBuilder page = new PageBuilder(request.getStepMillis());
        for (LinkId link : history.links(range.startMillis(), range.endMillis())) {
            int order = link.from().equals(origin)
                    ? link.to().toString().compareTo(request.getCursor().getToId())
                    : -1;
            if (order < 0) {
                continue;
            }
            SeriesEnd to = archive.catalog().get(link.to());
            if ((to.getTarget() ? request.getTargets() : request.getLinks()) && selector.matches(to)) {
                page.slice.clear().setTo(to);
                history.scan(
                        link,
                        order == 0 ? request.getCursor().getStartUnixMillis() : range.startMillis(),
                        range.endMillis(),
                        request.getStepMillis(),
                        page::add);
                page.closeSlice();
                if (page.reply.hasNext()) {
                    break;
                }
            }
        }
        return page.reply.build();
    }

    /** Folds rows into steps, and ends the page only between two steps. */
    private static final class PageBuilder {
        private final ScanSeriesReply.Builder reply = ScanSeriesReply.newBuilder();
        private final SeriesSlice.Builder slice = SeriesSlice.newBuilder();
        private final long stepMillis;
        private @Nullable Totals open;
        private long openStart;
        private long openLength;
        private int bytes;
        private int rowsRead;

        PageBuilder(long stepMillis) {
            this.stepMillis = stepMillis;
        }

        boolean add(SeriesRow row) {
            long start = row.startMillis() / stepMillis * stepMillis;
            if (open == null || start != openStart) {
                closeStep();
                if (bytes >= PAGE_BYTES || rowsRead >= PAGE_ROWS_READ) {
                    reply.setNext(ScanCursor.newBuilder()
                            .setToId(slice.getTo().getId())
                            .setStartUnixMillis(row.startMillis()));
                    return false;
                }
                open = new Totals();
                openStart = start;
                openLength = Math.max(stepMillis, row.summary().window().lengthMillis());
            }
            rowsRead++;
            open.add(row);
            return true;
        }

        private void closeStep() {
            if (open != null) {
                SeriesStep step = open.toStep(openStart, openLength);
                bytes += step.getSerializedSize();
                slice.addSteps(step);
                open = null;
            }
        }

        void closeSlice() {
            closeStep();
            if (slice.getStepsCount() > 0) {
                bytes += slice.getTo().getSerializedSize();
                reply.addSlices(slice);
            }
        }
    }
}
