package io.gossamer.bench.history;

import io.gossamer.core.time.TimeRange;
import io.gossamer.history.reports.ReportBuilder;
import io.gossamer.history.reports.ReportsConfig;
import io.gossamer.history.reports.export.Exporter;
import io.gossamer.history.series.ArchiveNodes;
import io.gossamer.history.series.LocalSeries;
import io.gossamer.model.NodeId;
import io.gossamer.proto.HoldingsRequest;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.PastIncidentsReply;
import io.gossamer.proto.ReportRequest;
import io.gossamer.proto.ScanSeriesRequest;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.proto.SeriesSums;
import io.gossamer.proto.SumSeriesRequest;
import io.gossamer.proto.TableExportRequest;
import io.gossamer.proto.Unreached;
import io.gossamer.storage.archive.HistoryArchive;
import io.gossamer.storage.database.StorageException;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** Runs the daemon's report and export code on one archive in this process, and samples the live heap between pages. */
final class HeapProbe implements ArchiveNodes {
    private final LocalSeries series;
    private final NodeRef self;
    private long peakBytes;
    private int pages;

    HeapProbe(HistoryArchive archive, NodeId self) {
        this.series = new LocalSeries(archive);
        this.self = NodeRef.newBuilder().setId(self.toString()).build();
    }

    /** The peak live heap of the whole process, in MiB, during a {@code report} or an export in the named format. */
    double peakMebibytes(String job, TimeRange range) throws IOException {
        peakBytes = 0;
        pages = 0;
        if (job.equals("report")) {
            ReportsConfig config = new ReportsConfig(0.999, 0.95, List.of(), List.of(), List.of());
            new ReportBuilder(
                            this,
                            List.of(),
                            config,
                            ReportRequest.newBuilder().setSince(range.since()).build(),
                            range.endMillis())
                    .build(report -> sample());
        } else {
            new Exporter(
                            this,
                            TableExportRequest.newBuilder()
                                    .setTable("links")
                                    .setSince(range.since())
                                    .setStep("10s")
                                    .setFormat(job)
                                    .build(),
                            range.endMillis(),
                            (name, type, unreached) -> OutputStream.nullOutputStream())
                    .run();
        }
        return peakBytes / 1048576.0;
    }

    private void sample() {
        System.gc();
        peakBytes = Math.max(
                peakBytes,
                ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
    }

    @Override
    public <Q, R> List<Unreached> askAll(MethodDescriptor<Q, R> method, Q request, BiConsumer<NodeRef, R> replies) {
        replies.accept(self, ask(self, method, request).join());
        return List.of();
    }

    @Override
    public void askForSums(
            List<NodeRef> holders,
            MethodDescriptor<SumSeriesRequest, SeriesSums> method,
            SumSeriesRequest request,
            BiConsumer<List<NodeRef>, SeriesSums> sums) {}

    @Override
    @SuppressWarnings("unchecked") // the request's type determines the reply's
    public <Q, R> CompletableFuture<R> ask(NodeRef node, MethodDescriptor<Q, R> method, Q request) {
        if (pages++ % 4 == 0) {
            sample();
        }
        try {
            Object reply = request instanceof ScanSeriesRequest scan
                    ? series.scan(scan)
                    : request instanceof HoldingsRequest holdings
                            ? series.holdings(holdings)
                            : PastIncidentsReply.getDefaultInstance();
            return CompletableFuture.completedFuture((R) reply);
        } catch (StorageException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public SeriesEnd describe(NodeRef node) {
        return SeriesEnd.newBuilder().setId(node.getId()).build();
    }
}
