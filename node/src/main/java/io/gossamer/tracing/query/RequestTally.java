package io.gossamer.tracing.query;

import com.google.protobuf.ByteString;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.SpanTotals;
import io.gossamer.services.requests.LoggedRequest;
import io.gossamer.storage.trace.SummaryCell;
import io.gossamer.storage.trace.TraceId;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Count, errors and latency of a group of spans, with example traces. Tallies merge exactly; quantiles are within about 3%. */
public final class RequestTally {
    private static final int PROGRAMS_MAX = 16;

    private final Set<String> hosts = new TreeSet<>();
    private Set<String> programs = Set.of();
    private String lastHost = "";
    private long[] bins = {};
    private int firstBin;
    private long count;
    private long untimed;
    private long errors;
    private long maxNanos = -1;
    private @Nullable TraceId slowest;
    private @Nullable TraceId failed;

    static RequestTally of(SpanTotals.Row row) {
        RequestTally tally = new RequestTally();
        tally.firstBin = row.getFirstBin();
        tally.bins = new long[row.getBinsCount()];
        for (int i = 0; i < tally.bins.length; i++) {
            tally.bins[i] = row.getBins(i);
            tally.count += row.getBins(i);
        }
        tally.untimed = row.getUntimed();
        tally.errors = row.getErrors();
        tally.maxNanos = row.getMaxNanos();
        tally.slowest = row.getSlowestTraceId().isEmpty() ? null : TraceId.of(row.getSlowestTraceId());
        tally.failed = row.getErrorTraceId().isEmpty() ? null : TraceId.of(row.getErrorTraceId());
        tally.hosts.addAll(row.getNodesList());
        row.getProgramsList().forEach(tally::addProgram);
        return tally;
    }

    SpanTotals.Row.Builder toRow() {
        SpanTotals.Row.Builder row = SpanTotals.Row.newBuilder()
                .setErrors(errors)
                .setUntimed(untimed)
                .setFirstBin(firstBin)
                .setMaxNanos(maxNanos)
                .setSlowestTraceId(slowest == null ? ByteString.EMPTY : slowest.bytes())
                .setErrorTraceId(failed == null ? ByteString.EMPTY : failed.bytes())
                .addAllNodes(hosts)
                .addAllPrograms(programs);
        for (long spans : bins) {
            row.addBins(spans);
        }
        return row;
    }

    public void add(TraceId trace, String host, long nanos, boolean error) {
        add(trace, nanos, error ? trace : null, 1);
        if (!host.equals(lastHost)) {
            lastHost = host;
            hosts.add(host);
        }
    }

    /** Adds a span that stands for {@code times} spans. If they failed, {@code failedTrace} is an example. */
    void add(TraceId trace, long nanos, @Nullable TraceId failedTrace, long times) {
        int bin = SummaryCell.binOf(nanos);
        cover(bin);
        bins[bin - firstBin] += times;
        count += times;
        noteSlowest(trace, nanos);
        if (failedTrace != null) {
            errors += times;
            noteFailed(failedTrace);
        }
    }

    private void addProgram(String program) {
        if (!program.isEmpty() && !programs.contains(program) && programs.size() < PROGRAMS_MAX) {
            programs = new TreeSet<>(programs);
            programs.add(program);
        }
    }

    void add(LoggedRequest request) {
        addProgram(request.program());
        errors += request.failed() ? 1 : 0;
        if (request.millis().isEmpty()) {
            untimed++;
            return;
        }
        long nanos = (long) Math.max(0, 1e6 * request.millis().getAsDouble());
        int bin = SummaryCell.binOf(nanos);
        cover(bin);
        bins[bin - firstBin]++;
        count++;
        maxNanos = Math.max(maxNanos, nanos);
    }

    void add(SummaryCell cell) {
        cover(cell.bin(0));
        cover(cell.bin(cell.size() - 1));
        for (int i = 0; i < cell.size(); i++) {
            bins[cell.bin(i) - firstBin] += cell.count(i);
            count += cell.count(i);
        }
        errors += cell.errors();
        noteSlowest(cell.slowest(), cell.maxNanos());
        TraceId failedTrace = cell.failed();
        if (failedTrace != null) {
            noteFailed(failedTrace);
        }
    }

    public void add(RequestTally other) {
        if (other.slowest != null) {
            noteSlowest(other.slowest, other.maxNanos);
        }
        maxNanos = Math.max(maxNanos, other.maxNanos);
        untimed += other.untimed;
        if (other.bins.length > 0) {
            cover(other.firstBin);
            cover(other.firstBin + other.bins.length - 1);
        }
        for (int i = 0; i < other.bins.length; i++) {
            bins[other.firstBin - firstBin + i] += other.bins[i];
        }
        count += other.count;
        errors += other.errors;
        hosts.addAll(other.hosts);
        other.programs.forEach(this::addProgram);
        if (other.failed != null) {
            noteFailed(other.failed);
        }
    }

    /** Multiplies the counts by a fraction of at most one, rounding up, so that no error or row vanishes. */
    void scale(long numerator, long denominator) {
        long before = 0;
        count = 0;
        for (int i = 0; i < bins.length; i++) {
            before += bins[i];
            bins[i] = (before * numerator + denominator - 1) / denominator - count;
            count += bins[i];
        }
        errors = (errors * numerator + denominator - 1) / denominator;
    }

    // Ties go to the greater id, so that every node names the same examples.
    private void noteSlowest(TraceId trace, long nanos) {
        if (slowest == null || nanos > maxNanos || (nanos == maxNanos && trace.compareTo(slowest) > 0)) {
            slowest = trace;
            maxNanos = Math.max(maxNanos, nanos);
        }
    }

    private void noteFailed(TraceId trace) {
        if (failed == null || trace.compareTo(failed) > 0) {
            failed = trace;
        }
    }

    private void cover(int bin) {
        if (bins.length == 0) {
            firstBin = bin;
        }
        if (bin < firstBin || bin >= firstBin + bins.length) {
            int first = Math.min(firstBin, bin);
            long[] grown = new long[Math.max(firstBin + bins.length, bin + 1) - first];
            System.arraycopy(bins, 0, grown, firstBin - first, bins.length);
            bins = grown;
            firstBin = first;
        }
    }

    long count() {
        return count;
    }

    long errors() {
        return errors;
    }

    @Nullable
    TraceId slowest() {
        return slowest;
    }

    @Nullable
    TraceId failed() {
        return failed;
    }

    Set<String> hosts() {
        return hosts;
    }

    /** Those that logged its requests. */
    Set<String> programs() {
        return programs;
    }

    private double quantileSeconds(double share) {
        long rank = (long) Math.ceil(share * count);
        long seen = 0;
        for (int i = 0; i < bins.length && rank < count; i++) {
            seen += bins[i];
            if (seen >= rank) {
                return Math.min((double) maxNanos, SummaryCell.middleOf(firstBin + i)) / 1e9;
            }
        }
        return Math.max(0, maxNanos) / 1e9;
    }

    /** Describes the tally, with its rate over a period of {@code seconds}. */
    public RequestStats.Builder describe(double seconds) {
        RequestStats.Builder stats = RequestStats.newBuilder();
        if (count > 0 || untimed == 0) {
            stats.setP50Seconds(quantileSeconds(0.5))
                    .setP95Seconds(quantileSeconds(0.95))
                    .setP99Seconds(quantileSeconds(0.99))
                    .setMaxSeconds(quantileSeconds(1));
        } else {
            stats.setUntimed(true);
        }
        return stats.setCount(count + untimed)
                .setErrors(errors)
                .setPerSecond((count + untimed) / Math.max(1, seconds))
                .setSlowestTraceId(Objects.toString(slowest, ""))
                .setErrorTraceId(Objects.toString(failed, ""))
                .addAllNodes(hosts);
    }
}
