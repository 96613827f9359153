package io.gossamer.telemetry.keep;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.mirror.Parcel;
import io.gossamer.model.Member;
import io.gossamer.model.NodeId;
import io.gossamer.proto.TraceCopies;
import io.gossamer.proto.TraceExchangeAck;
import io.gossamer.proto.TraceExchangeGrpc;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.Telemetry;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.codec.OtlpProto;
import io.gossamer.telemetry.ingest.IngestGate;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Encodes spans, logs and pins for another node, and stores those that others send. */
public final class CopyService {
    private final TracePeers peers;
    private final IngestGate gate;
    final CopySources sources = new CopySources();

    /** The nodes that have sent copies since this one started. A forgotten node's name is known nowhere else. */
    final Map<NodeId, String> senders = new ConcurrentHashMap<>();

    public CopyService(TracePeers peers, IngestGate gate) {
        this.peers = peers;
        this.gate = gate;
    }

    public void register(RpcRegistry rpcs) {
        rpcs.async(TraceExchangeGrpc.getStoreTraceCopiesMethod(), Permission.PEER, (copies, caller) -> receive(copies));
    }

    static Parcel<TraceCopies, TraceExchangeAck> parcel(TraceCopies copies) {
        return new Parcel<>(TraceExchangeGrpc.getStoreTraceCopiesMethod(), copies);
    }

    TraceCopies encode(List<Telemetry> records, Set<TraceId> pinned) {
        return TraceCopies.newBuilder()
                .setNode(peers.self().name())
                .setSpans(TracesData.newBuilder()
                        .addAllResourceSpans(Otlp.resourceSpans(Otlp.only(SpanRecord.class, records)))
                        .build()
                        .toByteString())
                .setLogs(LogsData.newBuilder()
                        .addAllResourceLogs(Otlp.resourceLogs(Otlp.only(LogEntry.class, records)))
                        .build()
                        .toByteString())
                .addAllPinnedTraceIds(records.stream()
                        .map(Telemetry::traceId)
                        .filter(pinned::contains)
                        .distinct()
                        .map(TraceId::toString)
                        .toList())
                .build();
    }

    private CompletableFuture<TraceExchangeAck> receive(TraceCopies copies) {
        if (!gate.config().get().enabled()) {
            throw new CallFailure(CallFailure.Kind.CONFLICT, "tracing.enabled is false", "");
        }
        Member sender = peers.others().stream()
                .filter(member -> member.name().equals(copies.getNode()))
                .max(Comparator.comparing(member -> member.state().isCounted()))
                .orElseThrow(() -> CallFailure.noMember(copies.getNode()));
        senders.put(sender.id(), sender.name());
        return gate.queue()
                .admitAndSubmit("copies from " + copies.getNode(), copies.getSerializedSize(), () -> store(copies))
                .exceptionally(failure -> {
                    throw new CallFailure(
                            CallFailure.Kind.UNAVAILABLE,
                            String.valueOf(CallFailure.of(failure).getMessage()),
                            "",
                            failure);
                });
    }

    /** Adopted records already name the node that first received them. */
    private static Origin attributed(Origin origin, TraceCopies copies, String self) {
        String node = origin.node().isEmpty() ? copies.getNode() : origin.node();
        return origin.withNode(node.equals(self) ? "" : node);
    }

    TraceExchangeAck store(TraceCopies copies) throws IOException, StorageException {
        String self = peers.self().name();
        TracesData.Builder spans = TracesData.newBuilder();
        LogsData.Builder logs = LogsData.newBuilder();
        OtlpProto.read(copies.getSpans().toByteArray(), spans);
        OtlpProto.read(copies.getLogs().toByteArray(), logs);
        List<Telemetry> records = new ArrayList<>();
        Otlp.spans(spans.getResourceSpansList())
                .forEach(span -> records.add(new SpanRecord(attributed(span.origin(), copies, self), span.span())));
        Otlp.logs(logs.getResourceLogsList())
                .forEach(log -> records.add(new LogEntry(attributed(log.origin(), copies, self), log.log())));
        TraceStore store = gate.store().get();
        for (String origin :
                records.stream().map(record -> record.origin().node()).collect(Collectors.toSet())) {
            if (!copies.getRecent() && !origin.isEmpty()) {
                sources.received(store, origin, copies.getNode());
            }
        }
        store.append(copies.getRecent() ? Tier.RECENT : Tier.KEPT, records, duplicate -> {});
        for (String trace : copies.getPinnedTraceIdsList()) {
            store.setPinned(TraceId.parse(trace), true);
        }
        return TraceExchangeAck.getDefaultInstance();
    }
}
