package io.gossamer.diagnosis.spans;

import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.topology.Entity;
import io.gossamer.topology.ServiceId;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A span in a {@link Sample}. The creator fills in the fields; the analysis only reads them. */
public final class SampledSpan {
    /** Begins the key of an attribute that holds the variant of a feature flag. */
    public static final String FLAG = Cause.FLAG;

    /** A process: its service, the mesh node that it runs on, and its resource attributes. */
    public static final class Source {
        public final ServiceId service;
        public final String node;
        final Map<String, String> attributes;
        final Entity place;

        public Source(ServiceId service, String node, Map<String, String> attributes) {
            this.service = service;
            this.node = node;
            this.attributes = attributes;
            place = Entity.service(service);
        }

        /** Tells it from earlier and other processes of its service, if its resource does. */
        String instance() {
            return Stream.of("service.instance.id", "k8s.pod.name", "container.id", "process.pid")
                    .map(key -> attributes.getOrDefault(key, ""))
                    .collect(Collectors.joining(" ", node + " ", ""));
        }

        String version() {
            return attributes.getOrDefault(Contrast.VERSION, "");
        }
    }

    /**
     * A log line written during the span.
     *
     * @param example the text of some line with the same template
     * @param exception the innermost one that it reports, or empty
     */
    public record Log(long timeNanos, int severity, String template, String example, String exception) {}

    /**
     * What an outgoing call says about its other end. Any part may be missing.
     *
     * @param name such as "postgresql orders"
     * @param host the mesh node that has the address, or else the address
     * @param alias the same of the socket's address
     * @param node the mesh node that has either address
     * @param detail its statement, or the first part of its path
     */
    public record Peer(
            String name,
            String system,
            String address,
            String host,
            String alias,
            String node,
            int port,
            String detail) {
        public static final Peer NONE = new Peer("", "", "", "", "", "", 0, "");
    }

    /** Traces of the spans, spread over the time since the onset. */
    static List<TraceId> examples(Stream<SampledSpan> spans, long onsetNanos, int count) {
        List<TraceId> all = spans.filter(span -> span.endNanos() >= onsetNanos)
                .sorted(Comparator.comparingLong(span -> span.startNanos))
                .map(span -> span.trace)
                .distinct()
                .toList();
        int wanted = Math.min(count, all.size());
        return IntStream.range(0, wanted)
                .mapToObj(i -> all.get((2 * i + 1) * all.size() / (2 * wanted)))
                .toList();
    }

    public final TraceId trace;
    public final Source source;
    public String operation = "";
    public SpanKind kind = SpanKind.SPAN_KIND_UNSPECIFIED;
    public long startNanos;
    public long durationNanos;
    public boolean error;
    public String message = "";

    /** HTTP, or the equivalent of a gRPC code; 0 if unknown. */
    public int status;

    /** The number of spans that it stands for at its sender. */
    public int weight = 1;

    /** Of a server span, only the port at which it was called. */
    public Peer peer = Peer.NONE;

    /** Keys and values in turn. */
    public List<String> attributes = List.of();

    /** Whether it names a parent, even one that is not in the sample. */
    public boolean hasParent;

    /** Whether it lies in the sampled period. A trace is read whole, so it may bring spans from other times. */
    public boolean inPeriod = true;

    /**
     * Whether the trace was drawn at random for this span's service. Other spans came along with a trace of another service, or were
     * drawn because they failed; counting them would bias the shares.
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

    Entity place() {
        return source.place;
    }

    long endNanos() {
        return startNanos + durationNanos;
    }

    double millis() {
        return durationNanos / 1e6;
    }

    /** Whether a request of its service begins here, also one whose first span is an outgoing call. */
    boolean isRequest() {
        return parent == null ? !hasParent || isServed() : isRemoteChildOf(parent);
    }

    boolean isServed() {
        return kind == SpanKind.SPAN_KIND_SERVER || kind == SpanKind.SPAN_KIND_CONSUMER;
    }

    boolean isRemoteChildOf(SampledSpan caller) {
        return !caller.place().equals(place())
                || kind == SpanKind.SPAN_KIND_CONSUMER
                || (kind == SpanKind.SPAN_KIND_SERVER && caller.kind != SpanKind.SPAN_KIND_SERVER);
    }

    /** The span at which its service began the work that it belongs to. */
    SampledSpan request() {
        SampledSpan span = this;
        while (span.parent != null && !span.isRemoteChildOf(span.parent)) {
            span = span.parent;
        }
        return span;
    }

    /** This span and those that wait for it, the nearest first. */
    Stream<SampledSpan> waiting() {
        return Stream.iterate(this, Objects::nonNull, span -> span.isAsynchronous() ? null : span.parent);
    }

    /** Some SDKs record opening a connection as an internal span. */
    boolean isCall() {
        return kind == SpanKind.SPAN_KIND_CLIENT
                || kind == SpanKind.SPAN_KIND_PRODUCER
                || (!isServed() && !peer.host().isEmpty());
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

    /** Whether it is an outgoing call with nothing recorded on the other side. Its children may be steps such as connecting. */
    boolean isUnanswered() {
        return isCall()
                && children.stream()
                        .allMatch(child ->
                                child.isAsynchronous() || (!child.isRemoteChildOf(this) && child.isUnanswered()));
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

    void forEachAttribute(BiConsumer<String, String> action) {
        for (int i = 0; i + 1 < attributes.size(); i += 2) {
            action.accept(attributes.get(i), attributes.get(i + 1));
        }
    }
}
