package io.gossamer.telemetry.spans;

import io.gossamer.storage.trace.Deployment;
import io.gossamer.storage.trace.Peer;
import io.gossamer.storage.trace.SpanLink;
import io.gossamer.storage.trace.SpanRecord;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One span in a {@link SpanTree}. The creator fills in the span's fields and the tree sets the relations. Confined to one thread. */
public final class SpanNode {
    public long id;
    /** 0 for a root. */
    public long parentId;

    public long startNanos;
    public long durationNanos;
    /** False if the sender gave no start time. */
    public boolean timed;

    public SpanKind kind = SpanKind.SPAN_KIND_UNSPECIFIED;
    /** The server half of a Zipkin span whose id the client also uses. */
    public boolean shared;

    public boolean error;
    public String service = "";
    public String operation = "";
    public String remoteService = "";
    /** Tells apart processes of one service that report the same span id. */
    public int instance;
    /** The host that the span ran on. Where only statistics are computed, the node that received it. */
    public String host = "";
    /** How often the span is stored, as when its sender exports to two nodes. Differing parts are no copies. */
    public int copies = 1;
    /** The stored parts of the span; empty where only statistics are computed. */
    public List<SpanRecord> records = List.of();
    /** This and the next two are filled in only for service statistics and the map. */
    public Deployment deployment = Deployment.NONE;

    public Peer peer = Peer.NONE;
    public List<SpanLink> links = List.of();

    @Nullable
    SpanNode parent;

    @Nullable
    SpanNode remoteAncestor;

    final List<SpanNode> children = new ArrayList<>(0);
    int depth = -1;

    public static SpanNode of(SpanRecord record, String host) {
        SpanNode node = new SpanNode();
        node.id = record.spanId();
        node.parentId = record.parentId();
        node.startNanos = record.startNanos();
        node.durationNanos = record.durationNanos();
        node.timed = record.startNanos() != 0;
        node.kind = record.span().getKind();
        node.shared = record.shared();
        node.error = record.error();
        node.service = record.service();
        node.operation = record.span().getName();
        node.remoteService = record.remoteService();
        node.instance = record.origin().hashCode();
        node.host = host;
        node.records = new ArrayList<>(List.of(record));
        return node;
    }

    public @Nullable SpanNode parent() {
        return parent;
    }

    /** In order of start time. */
    public List<SpanNode> children() {
        return children;
    }

    public int depth() {
        return depth;
    }

    public boolean isParentMissing() {
        return parent == null && parentId != 0;
    }

    public boolean isClient() {
        return kind == SpanKind.SPAN_KIND_CLIENT;
    }

    public boolean isServer() {
        return kind == SpanKind.SPAN_KIND_SERVER;
    }

    public boolean isLocal() {
        return kind == SpanKind.SPAN_KIND_UNSPECIFIED || kind == SpanKind.SPAN_KIND_INTERNAL;
    }

    /** Whether a request enters its service through this span. */
    public boolean isEntry() {
        return isServer()
                || kind == SpanKind.SPAN_KIND_CONSUMER
                || parentId == 0
                || (parent != null && !parent.service.equals(service));
    }

    boolean mayShareProcessWith(SpanNode other) {
        return service.isEmpty()
                || other.service.isEmpty()
                || (service.equals(other.service) && instance == other.instance);
    }

    /** Fills in what this span lacks from another part of it. */
    void absorb(SpanNode part) {
        if (startNanos == part.startNanos
                && durationNanos == part.durationNanos
                && kind == part.kind
                && operation.equals(part.operation)) {
            copies += part.copies;
        }
        if (!timed && part.timed) {
            timed = true;
            startNanos = part.startNanos;
        }
        parentId = parentId == 0 ? part.parentId : parentId;
        durationNanos = Math.max(durationNanos, part.durationNanos);
        kind = isLocal() ? part.kind : kind;
        error |= part.error;
        instance = service.isEmpty() ? part.instance : instance;
        service = service.isEmpty() ? part.service : service;
        operation = operation.isEmpty() ? part.operation : operation;
        remoteService = remoteService.isEmpty() ? part.remoteService : remoteService;
        peer = peer.name().isEmpty() ? part.peer : peer;
        if (!records.isEmpty()) {
            records.addAll(part.records);
        }
    }
}
