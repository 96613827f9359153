package io.gossamer.logs.logql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.core.time.TimeRange;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Matcher;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.LogRangePart;
import io.gossamer.proto.LogRangeRequest;
import io.gossamer.storage.trace.internal.LogScan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of one range aggregation. Each node adds its lines to one, and the asking node merges them. Records that lie in the windows of the
 * same steps share a cell, so a record is added once however much the windows overlap. Throws {@link QueryException}. Not thread-safe.
 */
public final class RangeTally {
    // Estimates of heap.
    private static final int SERIES_BYTES = 160;
    private static final int CELL_BYTES = 104;
    private static final int VALUE_BYTES = 72;

    /** A quantile that outgrows its memory keeps 7 of the 52 bits of each mantissa, and then as few as 4. */
    private static final int DROPPED_BITS_MIN = 45;

    private static final int DROPPED_BITS_MAX = 48;

    private static final class Series {
        /** By {@link LogRangePart.Cell#getSteps}, which rises with time. */
        final NavigableMap<Integer, RangeCell> cells = new TreeMap<>();

        int recentSteps;

        @Nullable
        RangeCell recent;
    }

    private final LogRangeRequest request;
    private final RangeAggregation aggregation;
    private final String[] by;
    private final Set<String> without;
    private final long firstEndNanos;
    private final Map<Labels, Series> series = new HashMap<>();
    private long bytes;
    private int droppedBits;

    public RangeTally(LogRangeRequest request) {
        this.request = request;
        aggregation = new RangeAggregation(new QueryText(request.getAggregation()));
        by = new TreeSet<>(request.getByList()).toArray(String[]::new);
        without = Set.copyOf(request.getWithoutList());
        firstEndNanos = request.getStartNanos() - aggregation.offsetNanos;
    }

    /** Asks for one value per series over a whole time range, or its last ten years. */
    public static LogRangeRequest.Builder over(String function, LogPipeline pipeline, TimeRange range) {
        long nanos = Math.min(LogLimits.RANGE_MAX.toNanos(), range.toNanos() - range.fromNanos());
        return LogRangeRequest.newBuilder()
                .setAggregation(function + "(" + pipeline + " | drop __error__ [" + nanos + "ns])")
                .setStartNanos(range.toNanos() - 1)
                .setSteps(1);
    }

    /** An empty tally for the same request. */
    public RangeTally emptyCopy() {
        return new RangeTally(request);
    }

    /** Whether the order of lines matters. It decides between those that have the same time. */
    public boolean needsOrder() {
        return aggregation.function.needsTimes();
    }

    public LogPipeline pipeline() {
        return aggregation.pipeline;
    }

    public WantedLabels wanted() {
        return request.getOnlyBy() ? pipeline().wanted(request.getByList()) : WantedLabels.ALL;
    }

    /** Covers all windows. A window excludes its start and includes its end. */
    public TimeRange range() {
        return new TimeRange(
                firstEndNanos - aggregation.rangeNanos + 1,
                firstEndNanos + (request.getSteps() - 1) * request.getStepNanos() + 1);
    }

    /** What a line adds to the tally. */
    public record Sample(LogLine line, long nanos, Labels labels, double value) {}

    /** Runs a line through the pipeline. Null if it is dropped, or its time is in no window. */
    public @Nullable Sample sample(LogLine line, long nanos) {
        return stepsAt(nanos - firstEndNanos) >= 0 && aggregation.pipeline.apply(line)
                ? new Sample(line, nanos, labelsOf(line), aggregation.valueOf(line))
                : null;
    }

    public void add(Sample sample) {
        add(sample, 1, valueOf(sample));
    }

    private double valueOf(Sample sample) {
        return aggregation.function.countsBytes() ? sample.line().text().getBytes(UTF_8).length : sample.value();
    }

    /** Adds lines that all have one sample. Returns false if they must be added one by one. */
    public boolean addAll(Sample sample, LogScan.Group lines) {
        RangeFunction function = aggregation.function;
        if (function.needsTimes()) {
            return false;
        }
        add(
                sample,
                lines.lines(),
                function.countsBytes() && !sample.line().isRewritten()
                        ? (double) lines.bytes()
                        : valueOf(sample) * (function.addsValues() ? lines.lines() : 1));
        return true;
    }

    private void add(Sample sample, int lines, double value) {
        RangeCell cell = cell(seriesOf(sample.labels()), stepsAt(sample.nanos() - firstEndNanos));
        cell.add(lines, value, 0, sample.nanos());
        if (aggregation.function == RangeFunction.QUANTILE_OVER_TIME) {
            countValue(cell, value, lines);
        }
    }

    /** A number that rises wherever a window begins or ends. */
    public long period(long nanos) {
        return endsBefore(nanos) + endsBefore(nanos + aggregation.rangeNanos);
    }

    private long endsBefore(long nanos) {
        return nanos <= firstEndNanos
                ? 0
                : Math.min(request.getSteps(), (nanos - firstEndNanos - 1) / Math.max(1, request.getStepNanos()) + 1);
    }

    private int stepsAt(long sinceFirstEnd) {
        if (request.getSteps() == 1) {
            return sinceFirstEnd <= 0 && sinceFirstEnd > -aggregation.rangeNanos ? 0 : -1;
        }
        long first = Math.max(0, -Math.floorDiv(-sinceFirstEnd, request.getStepNanos()));
        long last = Math.min(
                request.getSteps() - 1,
                Math.floorDiv(sinceFirstEnd + aggregation.rangeNanos - 1, request.getStepNanos()));
        return first > last ? -1 : (int) (first << 16 | last);
    }

    private Labels labelsOf(LogLine line) {
        if (!request.getOnlyBy()) {
            Labels labels = line.seriesLabels();
            for (String name : by) {
                labels = labels.with(name, line.get(name));
            }
            return without.isEmpty() ? labels : labels.filter(name -> !without.contains(name));
        }
        String[] pairs = new String[2 * by.length];
        int size = 0;
        for (String name : by) {
            String value = line.get(name);
            if (!value.isEmpty()) {
                pairs[size++] = name;
                pairs[size++] = value;
            }
        }
        return Labels.wrap(size == pairs.length ? pairs : Arrays.copyOf(pairs, size));
    }

    private Series seriesOf(Labels labels) {
        Series found = series.get(labels);
        if (found == null) {
            charge(SERIES_BYTES
                    + Stream.of(labels.toArray())
                            .mapToLong(text -> 24L + text.length())
                            .sum());
            found = new Series();
            series.put(labels, found);
        }
        return found;
    }

    private RangeCell cell(Series of, int steps) {
        RangeCell cell = of.recentSteps == steps ? of.recent : of.cells.get(steps);
        if (cell == null) {
            charge(CELL_BYTES);
            cell = new RangeCell(aggregation.function);
            of.cells.put(steps, cell);
        }
        of.recentSteps = steps;
        of.recent = cell;
        return cell;
    }

    private void countValue(RangeCell cell, double value, long times) {
        if (cell.countValue(value, times, droppedBits)) {
            charge(VALUE_BYTES);
        }
    }

    private void charge(long more) {
        bytes += more;
        while (bytes > LogLimits.TALLY_BYTES_MAX) {
            if (droppedBits >= DROPPED_BITS_MAX) {
                throw new QueryException(
                        QueryException.Kind.LIMIT,
                        "the query needs more than " + (LogLimits.TALLY_BYTES_MAX >> 20) + " MiB for over "
                                + series.size()
                                + " series; group by labels with fewer values, add a filter, or use a shorter range"
                                + (request.getSteps() == 1 ? "" : " or a longer step"));
            }
            droppedBits = Math.max(DROPPED_BITS_MIN, droppedBits + 1);
            series.values()
                    .forEach(each ->
                            each.cells.values().forEach(cell -> bytes -= (long) VALUE_BYTES * cell.round(droppedBits)));
        }
    }

    public long heapBytes() {
        return bytes;
    }

    public LogRangePart toPart() {
        LogRangePart.Builder part = LogRangePart.newBuilder().setDroppedBits(droppedBits);
        series.forEach((labels, each) -> {
            LogRangePart.Series.Builder out = LogRangePart.Series.newBuilder().addAllLabels(List.of(labels.toArray()));
            each.cells.forEach((steps, cell) -> out.addCells(cell.toMessage(steps)));
            part.addSeries(out);
        });
        return part.build();
    }

    public void merge(LogRangePart part) {
        droppedBits = Math.max(droppedBits, part.getDroppedBits());
        for (LogRangePart.Series each : part.getSeriesList()) {
            Series target = seriesOf(Labels.of(each.getLabelsList().toArray(String[]::new)));
            for (LogRangePart.Cell other : each.getCellsList()) {
                RangeCell cell = cell(target, other.getSteps());
                cell.add(other.getCount(), other.getValue(), other.getSquares(), other.getTimeNanos());
                for (int i = 0; i < other.getValuesCount(); i++) {
                    countValue(cell, other.getValues(i), other.getCounts(i));
                }
            }
        }
    }

    public Optional<String> warning() {
        return droppedBits == 0
                ? Optional.empty()
                : Optional.of(String.format(
                        Locale.ROOT,
                        "The quantile has too many distinct values to be exact. It is within %.1f%%.",
                        Math.scalb(100.0, droppedBits - 52)));
    }

    /** The result of each series, for a request from {@link #over}. */
    public Map<Labels, Long> totals() {
        Map<Labels, Long> totals = new TreeMap<>();
        series.forEach((labels, each) ->
                totals.put(labels, (long) each.cells.firstEntry().getValue().result(aggregation)));
        return totals;
    }

    public long records() {
        return series.values().stream()
                .flatMap(each -> each.cells.values().stream())
                .mapToLong(cell -> cell.count)
                .sum();
    }

    /** Gives each series a sample at every step. A stale marker stands for no value. */
    void finish(Steps steps, Runnable checkDeadline, BiConsumer<Labels, Samples> visitor) {
        if (aggregation.function != RangeFunction.ABSENT_OVER_TIME) {
            series.forEach((labels, each) -> visitor.accept(labels, samples(each, steps, checkDeadline)));
            return;
        }
        Map<String, String> labels = new HashMap<>();
        pipeline().matchers.stream()
                .filter(matcher -> matcher.type() == Matcher.Type.EQUAL)
                .forEach(matcher -> labels.put(matcher.name(), matcher.value()));
        visitor.accept(Labels.of(labels), samples(seriesOf(Labels.EMPTY), steps, checkDeadline));
    }

    private Samples samples(Series of, Steps steps, Runnable checkDeadline) {
        List<Map.Entry<Integer, RangeCell>> cells = new ArrayList<>(of.cells.entrySet());
        Samples samples = new Samples();
        int from = 0;
        for (int step = 0; step < request.getSteps(); step++) {
            checkDeadline.run();
            while (from < cells.size() && (cells.get(from).getKey() & 0xffff) < step) {
                from++;
            }
            RangeCell window = new RangeCell(aggregation.function);
            for (int i = from; i < cells.size() && cells.get(i).getKey() >> 16 <= step; i++) {
                window.add(cells.get(i).getValue());
            }
            if (aggregation.function == RangeFunction.ABSENT_OVER_TIME) {
                samples.add(steps.time(step), window.count == 0 ? 1 : Samples.STALE);
            } else {
                samples.add(steps.time(step), window.count == 0 ? Samples.STALE : window.result(aggregation));
            }
        }
        return samples;
    }
}
