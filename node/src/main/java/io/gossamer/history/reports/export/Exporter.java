package io.gossamer.history.reports.export;

import io.gossamer.core.time.TimeRange;
import io.gossamer.history.series.ArchiveNodes;
import io.gossamer.history.series.EndSelector;
import io.gossamer.history.series.HistorySteps;
import io.gossamer.history.series.MeshScan;
import io.gossamer.history.series.Totals;
import io.gossamer.history.timeline.MeshTimeline;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.PastIncident;
import io.gossamer.proto.ReportsGrpc;
import io.gossamer.proto.SpanRowsReply;
import io.gossamer.proto.SpanRowsRequest;
import io.gossamer.proto.TableExportRequest;
import io.gossamer.proto.Unreached;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/** Runs one export. Nodes that are down at the start are reported; one that fails part-way fails the export. Blocks. */
public final class Exporter {
    private final ArchiveNodes nodes;
    private final TableExportRequest request;
    private final ExportFormat format;
    private final TimeRange range;
    private final FileSink sink;

    /** Throws IllegalArgumentException for an invalid request, as {@link #run} does before it opens the sink. */
    public Exporter(ArchiveNodes nodes, TableExportRequest request, long nowMillis, FileSink sink) {
        this.nodes = nodes;
        this.request = request;
        this.format = ExportFormat.parse(request.getFormat());
        this.range = TimeRange.parse(request.getSince(), request.getUntil(), Duration.ofDays(1), nowMillis);
        this.sink = sink;
    }

    public void run() throws IOException {
        try {
            switch (request.getTable()) {
                case "links" -> series(false);
                case "targets" -> series(true);
                case "alerts" -> alerts();
                case "spans" -> spans();
                default -> throw new IllegalArgumentException("the table must be links, targets, alerts or spans");
            }
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private void series(boolean targets) throws IOException {
        String fallback = range.lengthMillis() <= 2 * TimeRange.DAY_MILLIS ? "1m" : "1h";
        long step = HistorySteps.parse(request.getStep().isEmpty() ? fallback : request.getStep());
        MeshScan scan = new MeshScan(
                nodes,
                new MeshScan.Query(
                        HistorySteps.wholeWindows(range),
                        step,
                        EndSelector.parse(request.getFrom()),
                        EndSelector.parse(request.getTo()),
                        !targets,
                        targets));
        Output<TableSchema.Step> out = new Output<>(TableSchema.series(targets), scan.unreached());
        if (!scan.run((from, slice) -> slice.getStepsList()
                .forEach(each -> out.write(new TableSchema.Step(
                        from,
                        slice.getTo(),
                        each,
                        new Totals().add(each).figures().build()))))) {
            throw new IOException(scan.unreached().stream()
                    .map(node -> node.getNode().getName() + " " + node.getReason())
                    .collect(Collectors.joining("; ")));
        }
        out.writer.finish();
    }

    private void alerts() throws IOException {
        rejectSeriesOptions();
        MeshTimeline timeline = new MeshTimeline(nodes);
        Output<PastIncident> out = new Output<>(
                TableSchema.alerts(), timeline.incidents(range, 1, "").getUnreachedList());
        timeline.forEachIncidentPage(range, page -> page.getIncidentsList().forEach(out::write));
        out.writer.finish();
    }

    private void spans() throws IOException {
        rejectSeriesOptions();
        List<NodeRef> holders = new ArrayList<>();
        List<Unreached> unreached = nodes.askAll(
                ReportsGrpc.getScanSpansMethod(),
                SpanRowsRequest.getDefaultInstance(),
                (node, empty) -> holders.add(node));
        holders.sort(Comparator.comparing(NodeRef::getName));
        Output<TableSchema.ReceivedSpan> out = new Output<>(TableSchema.spans(), unreached);
        for (NodeRef node : holders) {
            SpanRowsRequest next = SpanRowsRequest.newBuilder()
                    .setStartUnixNanos(range.startMillis() * 1_000_000)
                    .setEndUnixNanos(range.endMillis() * 1_000_000)
                    .build();
            while (next != null) {
                SpanRowsReply page;
                try {
                    page = nodes.ask(node, ReportsGrpc.getScanSpansMethod(), next)
                            .join();
                } catch (CompletionException e) {
                    throw new IOException(node.getName() + " failed while its spans were being read", e);
                }
                page.getRowsList().forEach(span -> out.write(new TableSchema.ReceivedSpan(node.getName(), span)));
                next = page.hasNext() ? page.getNext() : null;
            }
        }
        out.writer.finish();
    }

    private void rejectSeriesOptions() {
        if (!(request.getFrom() + request.getTo() + request.getStep()).isEmpty()) {
            throw new IllegalArgumentException("from, to and step apply only to links and targets");
        }
    }

    /** The open file. */
    private final class Output<T> {
        private final TableSchema<T> schema;
        private final RowWriter writer;
        private long rows;

        Output(TableSchema<T> schema, List<Unreached> unreached) throws IOException {
            this.schema = schema;
            this.writer = format.open(
                    schema.columns(),
                    sink.open(request.getTable() + "." + format.extension(), format.contentType(), unreached));
        }

        void write(T record) {
            try {
                writer.write(schema.row(record));
                sink.progress(++rows);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
