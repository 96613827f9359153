package io.gossamer.storage.trace;

import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.List;

/** A span without its attributes, but with what the service map needs from them. */
public record GroupedSpan(
        long traceHigh,
        long traceLow,
        long spanId,
        long parentId,
        long startNanos,
        long durationNanos,
        boolean timed,
        boolean shared,
        boolean error,
        int instance,
        SpanGroup group,
        List<SpanLink> links)
        implements SpanSummary {

    /** Divides traces evenly by the low half of their ids. Partition 0 of a power of two contains partition 0 of every higher one. */
    public static int partition(long traceLow, int partitions) {
        return (int) ((((traceLow * 0x9E3779B97F4A7C15L) >>> 32) * partitions) >>> 32);
    }

    @Override
    public SpanKind kind() {
        return group.kind();
    }

    @Override
    public String service() {
        return group.name().service();
    }

    @Override
    public String operation() {
        return group.name().operation();
    }

    @Override
    public String remoteService() {
        return group.name().remoteService();
    }
}
