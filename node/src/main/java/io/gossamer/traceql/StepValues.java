package io.gossamer.traceql;

import io.gossamer.proto.SpanAggregate;
import io.gossamer.storage.trace.SpanView;
import io.gossamer.storage.trace.TraceId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The values of one group in one step: count, sum, extremes, the span with the greatest value, and optionally a quantile sketch. */
final class StepValues {
    static final int BYTES = 128;

    /** A bin is a value rounded to five bits of mantissa, so it is within 1.6% of its values. */
    private static final int BIN_SHIFT = 47;
    /** A slot holds a bin, offset to be positive, above its count. Zero is a free slot. */
    private static final int COUNT_BITS = 44;

    private static final long COUNT_MASK = (1L << COUNT_BITS) - 1;
    private static final int BIN_OFFSET = 1 << 17;
    private static final long[] NO_SLOTS = {};

    private static final int EXAMPLE_BYTES = 80;
    /** Of two values within this ratio, one is enough as an example. */
    private static final double EXAMPLE_RATIO = 1.15;

    /** A span with a certain value. */
    record Example(double value, TraceId trace, long nanos) {
        static Example of(double value, SpanView span) {
            return new Example(value, span.traceId(), span.startNanos());
        }

        static Example decode(SpanAggregate.Example sent) {
            return new Example(sent.getValue(), TraceId.of(sent.getTraceId()), sent.getNanos());
        }
    }

    long spans;
    double sum;
    double min = Double.POSITIVE_INFINITY;
    double max = Double.NEGATIVE_INFINITY;

    @Nullable
    TraceId exemplar;

    long exemplarNanos;

    private long[] slots = NO_SLOTS;
    private int bins;
    /** Spans from across the range of values, for quantiles and minimums. */
    private List<Example> examples = List.of();

    int bins() {
        return bins;
    }

    /** Keeps an example unless a similar one is known, and returns the bytes that this took. */
    int offer(Example example) {
        for (Example known : examples) {
            if (Math.abs(known.value - example.value)
                    <= (EXAMPLE_RATIO - 1) * Math.min(Math.abs(known.value), Math.abs(example.value))) {
                return 0;
            }
        }
        if (examples.isEmpty()) {
            examples = new ArrayList<>(2);
        }
        examples.add(example);
        return EXAMPLE_BYTES;
    }

    void keepOnly(Example example) {
        examples = new ArrayList<>(List.of(example));
    }

    /** The known span whose value is closest to this one. */
    @Nullable
    Example nearest(double value) {
        Example best = exemplar == null ? null : new Example(max, exemplar, exemplarNanos);
        for (Example example : examples) {
            if (best == null || Math.abs(example.value - value) < Math.abs(best.value - value)) {
                best = example;
            }
        }
        return best;
    }

    void add(double value, SpanView span) {
        spans++;
        sum += value;
        if (value < min) {
            min = value;
        }
        if (value > max) {
            max = value;
            exemplar = span.traceId();
            exemplarNanos = span.startNanos();
        }
    }

    /** Adds a finite value to the sketch and returns by how many bytes that grew. */
    int sketch(double value) {
        int bin = (int) ((Double.doubleToRawLongBits(Math.abs(value)) + (1L << (BIN_SHIFT - 1))) >>> BIN_SHIFT);
        return count(value < 0 ? -bin : bin, 1);
    }

    private int count(int bin, long count) {
        int grown = 4 * bins >= 3 * slots.length ? grow() : 0;
        long key = (long) bin + BIN_OFFSET;
        int slot = find(key);
        if (slots[slot] == 0) {
            slots[slot] = key << COUNT_BITS;
            bins++;
        }
        slots[slot] += count;
        return grown;
    }

    private int find(long key) {
        int mask = slots.length - 1;
        int slot = ((int) key * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(mask);
        while (slots[slot] != 0 && slots[slot] >>> COUNT_BITS != key) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private int grow() {
        long[] old = slots;
        slots = new long[Math.max(4, 2 * old.length)];
        for (long entry : old) {
            if (entry != 0) {
                slots[find(entry >>> COUNT_BITS)] = entry;
            }
        }
        return Long.BYTES * (slots.length - old.length);
    }

    private long[] sortedBins() {
        long[] sorted = slots.clone();
        Arrays.sort(sorted);
        return Arrays.copyOfRange(sorted, sorted.length - bins, sorted.length);
    }

    private static int binOf(long entry) {
        return (int) (entry >>> COUNT_BITS) - BIN_OFFSET;
    }

    /** By nearest rank. */
    double quantile(double share) {
        long rank = (long) Math.ceil(share * spans);
        if (rank <= 1 || rank >= spans) {
            return rank <= 1 ? min : max;
        }
        for (long entry : sortedBins()) {
            rank -= entry & COUNT_MASK;
            if (rank <= 0) {
                int bin = binOf(entry);
                double value = Math.copySign(Double.longBitsToDouble((long) Math.abs(bin) << BIN_SHIFT), bin);
                return Math.max(min, Math.min(max, value));
            }
        }
        return max;
    }

    SpanAggregate.Step.Builder encode(boolean withExemplar) {
        SpanAggregate.Step.Builder step = SpanAggregate.Step.newBuilder()
                .setSpans(spans)
                .setSum(sum)
                .setMin(min)
                .setMax(max);
        int previous = 0;
        for (long entry : sortedBins()) {
            step.addBins(binOf(entry) - previous).addBinCounts(entry & COUNT_MASK);
            previous = binOf(entry);
        }
        for (Example example : withExemplar ? examples : List.<Example>of()) {
            step.addExamplesBuilder()
                    .setValue(example.value)
                    .setTraceId(example.trace.bytes())
                    .setNanos(example.nanos);
        }
        return withExemplar && exemplar != null
                ? step.setExemplarTraceId(exemplar.bytes()).setExemplarNanos(exemplarNanos)
                : step;
    }

    /** Returns by how many bytes the sketch grew. */
    int merge(SpanAggregate.Step step) {
        spans += step.getSpans();
        sum += step.getSum();
        min = Math.min(min, step.getMin());
        if (step.getMax() > max) {
            max = step.getMax();
            exemplar = step.getExemplarTraceId().isEmpty() ? null : TraceId.of(step.getExemplarTraceId());
            exemplarNanos = step.getExemplarNanos();
        }
        int grown = 0;
        int bin = 0;
        for (int i = 0; i < step.getBinsCount(); i++) {
            bin += step.getBins(i);
            grown += count(bin, step.getBinCounts(i));
        }
        return grown;
    }
}
