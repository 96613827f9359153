package io.gossamer.diagnosis.rank;

import io.gossamer.storage.trace.TraceId;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A span in a {@link Sample}. The creator fills in the fields; the analysis only reads them. */
public final class SampledSpan {
    /** A process: its service, the mesh node that it runs on, and its resource attributes. */
    public record Source(String service, String node, Map<String, String> attributes) {}

    /** A log line written during the span. {@code example} is the text of some line with the same template. */
    public record Log(long timeNanos, int severity, String template, String example) {}

    public final TraceId trace;
    public final Source source;
    public String operation = "";
    public SpanKind kind = SpanKind.SPAN_KIND_UNSPECIFIED;
    public long startNanos;
    public long durationNanos;
    public boolean error;
    public String message = "";

    /** Of an outgoing call: the name of what it calls, and its host. */
    public String peer = "";

    public String address = "";

    /** Keys and values in turn. */
    public List<String> attributes = List.of();

    /**
     * Whether the trace was drawn for this span's service. Other spans came along with a trace of another service; counting them would
     * bias the statistics towards requests that reach rare services.
     */
    public boolean counted = true;

    @Nullable
    SampledSpan parent;

    List<SampledSpan> children = List.of();
    List<Log> logs = List.of();

    public SampledSpan(TraceId trace, Source source) {
        this.trace = trace;
        this.source = source;
    }

    /** Children must be added in order of their start. */
    public void addChild(SampledSpan child) {
        children = children.isEmpty() ? new ArrayList<>(2) : children;
        children.add(child);
        child.parent = this;
    }

    public void addLog(Log log) {
        logs = logs.isEmpty() ? new ArrayList<>(2) : logs;
        logs.add(log);
    }

    String service() {
        return source.service();
    }

    long endNanos() {
        return startNanos + durationNanos;
    }

    /** Whether a request of its service begins here, also one whose first span is an outgoing call. */
    boolean isRequest() {
        return parent == null || isRemoteChildOf(parent);
    }

    boolean isRemoteChildOf(SampledSpan caller) {
        return !caller.service().equals(service())
                || kind == SpanKind.SPAN_KIND_CONSUMER
                || (kind == SpanKind.SPAN_KIND_SERVER && caller.kind != SpanKind.SPAN_KIND_SERVER);
    }

    boolean isCall() {
        return kind == SpanKind.SPAN_KIND_CLIENT || kind == SpanKind.SPAN_KIND_PRODUCER;
    }

    /** Whether its parent goes on without waiting for it. */
    boolean isAsynchronous() {
        return kind == SpanKind.SPAN_KIND_CONSUMER || (parent != null && parent.kind == SpanKind.SPAN_KIND_PRODUCER);
    }

    /** Of a client span: the longest server span that answered it. */
    @Nullable
    SampledSpan answer() {
        SampledSpan longest = null;
        for (SampledSpan child : children) {
            if (kind == SpanKind.SPAN_KIND_CLIENT
                    && child.isRemoteChildOf(this)
                    && !child.isAsynchronous()
                    && (longest == null || child.durationNanos > longest.durationNanos)) {
                longest = child;
            }
        }
        return longest;
    }

    /** Whether it is an outgoing call with nothing recorded on the other side. */
    boolean isUnanswered() {
        return isCall() && children.stream().allMatch(SampledSpan::isAsynchronous);
    }

    /** The duration without the time in which a child ran. */
    long selfNanos() {
        long covered = 0;
        long reached = startNanos;
        for (SampledSpan child : children) {
            if (!child.isAsynchronous()) {
                // Another process has another clock, so its span is moved to fit.
                long start = child.isRemoteChildOf(this)
                        ? Math.max(startNanos, Math.min(child.startNanos, endNanos() - child.durationNanos))
                        : child.startNanos;
                long end = Math.min(endNanos(), start + child.durationNanos);
                covered += Math.max(0, end - Math.max(start, reached));
                reached = Math.max(reached, end);
            }
        }
        return durationNanos - covered;
    }
}
