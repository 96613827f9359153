package io.gossamer.tracing.query;

import io.gossamer.proto.RequestStats;
import io.gossamer.storage.trace.TraceId;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Count, errors and latency of a group of spans, with example traces. Tallies merge exactly; quantiles are within about 3%. */
public final class RequestTally {
    /** A bin is a double's exponent and the top four bits of its mantissa: 16 bins per doubling. */
    private static final int BIN_SHIFT = 48;

    private final Set<String> hosts = new TreeSet<>();
    private String lastHost = "";
    private int[] bins = {};
    private int firstBin;
    private long count;
    private long errors;
    private long maxNanos = -1;
    private @Nullable TraceId slowest;
    private @Nullable TraceId failed;

    public void add(TraceId trace, String host, long nanos, boolean error) {
        int bin = (int) (Double.doubleToRawLongBits((double) Math.max(1_000, nanos)) >>> BIN_SHIFT);
        cover(bin);
        bins[bin - firstBin]++;
        count++;
        noteSlowest(trace, nanos);
        if (error) {
            errors++;
            noteFailed(trace);
        }
        if (!host.equals(lastHost)) {
            lastHost = host;
            hosts.add(host);
        }
    }

    public void add(RequestTally other) {
        if (other.slowest == null) {
            return;
        }
        noteSlowest(other.slowest, other.maxNanos);
        cover(other.firstBin);
        cover(other.firstBin + other.bins.length - 1);
        for (int i = 0; i < other.bins.length; i++) {
            bins[other.firstBin - firstBin + i] += other.bins[i];
        }
        count += other.count;
        errors += other.errors;
        hosts.addAll(other.hosts);
        if (other.failed != null) {
            noteFailed(other.failed);
        }
    }

    // Ties go to the greater id, so that every node names the same examples.
    private void noteSlowest(TraceId trace, long nanos) {
        if (slowest == null || nanos > maxNanos || (nanos == maxNanos && trace.compareTo(slowest) > 0)) {
            slowest = trace;
            maxNanos = nanos;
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
            int[] grown = new int[Math.max(firstBin + bins.length, bin + 1) - first];
            System.arraycopy(bins, 0, grown, firstBin - first, bins.length);
            bins = grown;
            firstBin = first;
        }
    }

    long estimatedBytes() {
        return 260 + 4L * bins.length + 40L * hosts.size();
    }

    private double quantileSeconds(double share) {
        long rank = (long) Math.ceil(share * count);
        long seen = 0;
        for (int i = 0; i < bins.length && rank < count; i++) {
            seen += bins[i];
            if (seen >= rank) {
                double middle = Double.longBitsToDouble((2L * (firstBin + i) + 1) << (BIN_SHIFT - 1));
                return Math.min((double) maxNanos, middle) / 1e9;
            }
        }
        return Math.max(0, maxNanos) / 1e9;
    }

    /** Describes the tally, with its rate over a period of {@code seconds}. */
    public RequestStats.Builder describe(double seconds) {
        return RequestStats.newBuilder()
                .setCount(count)
                .setErrors(errors)
                .setPerSecond(count / Math.max(1, seconds))
                .setP50Seconds(quantileSeconds(0.5))
                .setP95Seconds(quantileSeconds(0.95))
                .setP99Seconds(quantileSeconds(0.99))
                .setMaxSeconds(quantileSeconds(1))
                .setSlowestTraceId(Objects.toString(slowest, ""))
                .setErrorTraceId(Objects.toString(failed, ""))
                .addAllNodes(hosts);
    }
}
