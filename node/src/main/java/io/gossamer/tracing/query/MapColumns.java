package io.gossamer.tracing.query;

import io.gossamer.proto.SpanDeployment;
import io.gossamer.proto.SpanMapColumns;
import io.gossamer.storage.trace.Deployment;
import io.gossamer.storage.trace.GroupedSpan;
import io.gossamer.storage.trace.Peer;
import io.gossamer.storage.trace.SpanGroup;
import io.gossamer.storage.trace.SpanLink;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.spans.SpanNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** Carries the deployment, peer and links of spans from a shard to the {@link SpanNode}s of the queried node. */
final class MapColumns {
    private static final int LINKS_MAX = 200_000;
    private static final int GROUP_BYTES_MAX = 1 << 20;

    private record Group(Deployment deployment, Peer peer) {}

    /** The shard's side. */
    static final class Writer {
        final SpanMapColumns.Builder columns = SpanMapColumns.newBuilder();
        private final IdentityHashMap<SpanGroup, Integer> seen = new IdentityHashMap<>();
        private final Map<Group, Integer> indexes = new HashMap<>();
        private int groupBytes;

        void add(GroupedSpan span) {
            for (SpanLink link : span.links()) {
                columns.addLinkRow(columns.getGroupCount())
                        .addLinkTraceHigh(link.traceId().high())
                        .addLinkTraceLow(link.traceId().low())
                        .addLinkSpanId(link.spanId());
            }
            Integer index = seen.get(span.group());
            if (index == null) {
                index = indexes.computeIfAbsent(
                        new Group(span.group().deployment(), span.group().peer()), this::append);
                seen.put(span.group(), index);
            }
            columns.addGroup(index);
        }

        private int append(Group group) {
            SpanMapColumns.Group message = SpanMapColumns.Group.newBuilder()
                    .setDeployment(message(group.deployment()))
                    .setPeer(group.peer().name())
                    .setPeerType(group.peer().type().code())
                    .build();
            groupBytes += message.getSerializedSize();
            return columns.addGroups(message).getGroupsCount() - 1;
        }

        boolean isFull() {
            return columns.getLinkRowCount() >= LINKS_MAX || groupBytes >= GROUP_BYTES_MAX;
        }
    }

    private final SpanMapColumns columns;
    private final List<Group> groups = new ArrayList<>();
    private final Map<Integer, List<SpanLink>> links = new HashMap<>();

    MapColumns(SpanMapColumns columns) {
        this.columns = columns;
        for (SpanMapColumns.Group group : columns.getGroupsList()) {
            groups.add(new Group(
                    deployment(group.getDeployment()), new Peer(Peer.Type.of(group.getPeerType()), group.getPeer())));
        }
        for (int i = 0; i < columns.getLinkRowCount(); i++) {
            links.computeIfAbsent(columns.getLinkRow(i), row -> new ArrayList<>(1))
                    .add(new SpanLink(
                            new TraceId(columns.getLinkTraceHigh(i), columns.getLinkTraceLow(i)),
                            columns.getLinkSpanId(i)));
        }
    }

    /** Does nothing if the shard sent no such columns. */
    SpanNode fill(SpanNode span, int row) {
        if (row < columns.getGroupCount()) {
            Group group = groups.get(columns.getGroup(row));
            span.deployment = group.deployment();
            span.peer = group.peer();
            span.links = links.isEmpty() ? List.of() : links.getOrDefault(row, List.of());
        }
        return span;
    }

    /** Fills in the same from a span's records, and drops those. */
    static void replaceRecords(SpanNode span) {
        for (SpanRecord record : span.records) {
            span.deployment = Deployment.of(record.origin());
            span.peer = span.peer.name().isEmpty() ? Peer.of(record) : span.peer;
            if (record.span().getLinksCount() > 0) {
                span.links =
                        record.span().getLinksList().stream().map(SpanLink::of).toList();
            }
        }
        span.records = List.of();
    }

    static SpanDeployment message(Deployment deployment) {
        return SpanDeployment.newBuilder()
                .setEnvironment(deployment.environment())
                .setNamespace(deployment.namespace())
                .setVersion(deployment.version())
                .setZone(deployment.zone())
                .build();
    }

    static Deployment deployment(SpanDeployment message) {
        return new Deployment(
                message.getEnvironment(), message.getNamespace(), message.getVersion(), message.getZone());
    }
}
