package io.gossamer.tracing.keep;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.mirror.MirrorModule;
import io.gossamer.model.Capability;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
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
import io.gossamer.time.Clock;
import io.gossamer.tracing.codec.OtlpProto;
import io.gossamer.tracing.ingest.IngestGate;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives this node's kept records a second copy on the node that {@link MirrorModule} names, and stores the copies of others. While
 * the partner is away, new records go to a substitute. After an hour, or once it is gone for good, it is replaced and everything is copied again. Likewise, the
 * copies of a node that stays away are passed on to the partner.
 */
public final class CopyService {
    private static final String POSITION = "copies";
    private static final String PARTNER = "copy-partner";
    private static final long REPLACE_NANOS = Duration.ofHours(1).toNanos();
    private static final int PAGES_PER_RUN_MAX = 8;

    private final TracePeers peers;
    private final IngestGate gate;
    private final Clock clock;
    private final MirrorModule mirror;
    private final Queue<String> newlyAdopted = new ConcurrentLinkedQueue<>();
    private final CopySources sources = new CopySources();

    /** The nodes that have sent copies since this one started. A forgotten node's name is known nowhere else. */
    private final Map<NodeId, String> senders = new ConcurrentHashMap<>();

    private long partnerSeenNanos;
    private int failedRuns;
    private volatile @Nullable String problem;

    public CopyService(TracePeers peers, IngestGate gate, Clock clock, MirrorModule mirror) {
        this.mirror = mirror;
        this.peers = peers;
        this.gate = gate;
        this.clock = clock;
        this.partnerSeenNanos = clock.monotonicNanos();
    }

    public void register(RpcRegistry rpcs) {
        rpcs.async(TraceExchangeGrpc.getStoreTraceCopiesMethod(), Permission.PEER, (copies, caller) -> receive(copies));
    }

    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    /** Says that the kept tier has records of a node that is gone, which no other node holds. */
    public void noteAdopted(String origin) {
        newlyAdopted.add(origin);
    }

    void markHandedOver() {
        mirror.markHandedOver();
    }

    /** Sends what was kept since the last run. One thread only; blocks on the network. */
    public void run(TraceStore store) throws StorageException {
        for (String origin = newlyAdopted.peek(); origin != null; origin = newlyAdopted.peek()) {
            sources.adoptNow(store, origin);
            newlyAdopted.remove();
        }
        for (Map.Entry<NodeId, String> sender : Map.copyOf(senders).entrySet()) {
            if (mirror.presence().isGone(sender.getKey(), sender.getValue())) {
                sources.adoptFrom(store, sender.getValue());
                senders.remove(sender.getKey());
            }
        }
        List<String> targets = targets(store);
        if (targets.isEmpty()) {
            return;
        }
        copy(store, targets, POSITION, Set.of(""));
        Set<String> alive = peers.others().stream()
                .filter(member -> member.state() == MemberState.ALIVE)
                .map(Member::name)
                .collect(Collectors.toSet());
        Set<String> adopted = sources.adopt(store, alive, clock.monotonicNanos(), absenceNanosMax());
        if (!adopted.isEmpty() && copy(store, targets, CopySources.POSITION, adopted)) {
            sources.markCopied(store);
        }
    }

    /** Sends the next records that the given nodes first received, and returns whether none is left. This node's name is empty. */
    private boolean copy(TraceStore store, List<String> targets, String position, Set<String> origins)
            throws StorageException {
        for (int i = 0; i < PAGES_PER_RUN_MAX; i++) {
            TraceStore.Page page = Positions.read(store, Tier.KEPT, Positions.load(store, position), 2048);
            if (page.records().isEmpty()) {
                return store.remaining(Tier.KEPT, page.next()) == 0;
            }
            List<Telemetry> records = page.records().stream()
                    .filter(record -> origins.contains(record.origin().node()))
                    .toList();
            if (!records.isEmpty() && !send(targets, encode(records, store.pinned()))) {
                return false;
            }
            Positions.save(store, position, page.next());
        }
        return false;
    }

    /** With a short retention, an hour would leave records without a second copy for much of their life. */
    private long absenceNanosMax() {
        return Math.min(
                REPLACE_NANOS, gate.config().get().limits().keptRetention().toNanos() / 100);
    }

    /** The live nodes in order of preference. The order differs between nodes, which spreads the copies. */
    private synchronized List<String> targets(TraceStore store) throws StorageException {
        String partner = store.state(PARTNER).getOrDefault("", "");
        List<String> targets = mirror.recipients().stream()
                .filter(member -> member.profile().supports(Capability.TRACE_INGEST))
                .sorted(Comparator.comparing(
                        (Member member) -> !member.id().toString().equals(partner)))
                .map(member -> member.id().toString())
                .toList();
        if (targets.contains(partner)) {
            partnerSeenNanos = clock.monotonicNanos();
        } else if (!targets.isEmpty()
                && (partner.isEmpty()
                        || mirror.presence().isGone(NodeId.parse(partner), "")
                        || clock.monotonicNanos() - partnerSeenNanos > absenceNanosMax())) {
            Positions.save(store, POSITION, 0);
            sources.copyAgain(store);
            store.putState(PARTNER, targets.get(0));
            partnerSeenNanos = clock.monotonicNanos();
        }
        return targets;
    }

    /** Sends records to the partner, or to another node if that fails. Blocks, and throws {@link CallFailure}. */
    void handOver(TraceStore store, TraceCopies copies) throws StorageException {
        String reason = "no other node is alive";
        for (String target : targets(store).stream().limit(3).toList()) {
            try {
                peers.call(target, TraceExchangeGrpc.getStoreTraceCopiesMethod(), copies)
                        .join();
                return;
            } catch (CompletionException e) {
                reason = CallFailure.of(e).getMessage();
            }
        }
        throw new CallFailure(
                CallFailure.Kind.CONFLICT,
                "the traces could not be handed over: " + reason,
                "try again, or save them with `gossamer backup --traces`");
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

    /** Tries the preferred node and one other, a different one after each failed run. */
    private boolean send(List<String> targets, TraceCopies copies) {
        String reason = "";
        for (String target :
                new LinkedHashSet<>(List.of(targets.get(0), targets.get((failedRuns + 1) % targets.size())))) {
            try {
                peers.call(target, TraceExchangeGrpc.getStoreTraceCopiesMethod(), copies)
                        .join();
                failedRuns = 0;
                problem = null;
                return true;
            } catch (CompletionException e) {
                reason = CallFailure.of(e).getMessage();
            }
        }
        if (++failedRuns >= 30) {
            problem = "Kept traces have no second copy: " + reason
                    + "; check `gossamer traces status` on the other nodes";
        }
        return false;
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
