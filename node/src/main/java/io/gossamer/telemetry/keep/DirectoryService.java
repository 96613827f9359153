package io.gossamer.telemetry.keep;

import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.proto.LocateTraceReply;
import io.gossamer.proto.LocateTraceRequest;
import io.gossamer.proto.TraceExchangeAck;
import io.gossamer.proto.TraceExchangeGrpc;
import io.gossamer.proto.TraceNotice;
import io.gossamer.proto.TraceNotices;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.config.TracingConfig;
import io.gossamer.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Connects the {@link TraceRouter} to the network: delivers its notices and looks up the holders of traces. Thread-safe. */
public final class DirectoryService {
    /** No notices are routed through a peer for this long after a call to it failed. */
    private static final long AVOID_MILLIS = 30_000;

    private final String self;
    private final TraceRouter router;
    private final TracePeers peers;
    private final Supplier<TracingConfig> config;
    private final Clock clock;
    private final Set<String> inFlight = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> failedMillis = new ConcurrentHashMap<>();
    private volatile Set<String> members = Set.of();
    private volatile boolean active;

    public DirectoryService(
            String self, TraceRouter router, TracePeers peers, Supplier<TracingConfig> config, Clock clock) {
        this.self = self;
        this.router = router;
        this.peers = peers;
        this.config = config;
        this.clock = clock;
    }

    public void register(RpcRegistry rpcs) {
        rpcs.unary(TraceExchangeGrpc.getDeliverTraceNoticesMethod(), Permission.PEER, (batch, caller) -> {
            if (!active) {
                refresh();
            }
            batch.getNoticesList().forEach(notice -> router.receive(notice, nowMillis()));
            return TraceExchangeAck.getDefaultInstance();
        });
        rpcs.unary(
                TraceExchangeGrpc.getLocateTraceMethod(),
                Permission.PEER,
                (request, caller) -> LocateTraceReply.newBuilder()
                        .addAllHolders(router.holders(TraceId.parse(request.getTraceId()), nowMillis()))
                        .build());
    }

    /** Gives the router the current members. Until the first call, this service does no periodic work. */
    public synchronized void refresh() {
        active = true;
        Set<String> current = new HashSet<>(Set.of(self));
        peers.others().forEach(member -> current.add(member.id().toString()));
        boolean large = current.size() >= config.get().directoryFromNodes();
        if (!current.equals(members) || large != router.usesDirectory()) {
            members = current;
            router.setMembers(new Placement(current), large);
        }
    }

    /** Sends the queued notices, one batch per peer at a time. Does not block. */
    public void deliver() {
        if (!active) {
            return;
        }
        refresh();
        Set<String> alive = peers.others().stream()
                .filter(member -> member.state() == MemberState.ALIVE)
                .map(member -> member.id().toString())
                .collect(Collectors.toSet());
        failedMillis.values().removeIf(at -> nowMillis() - at > AVOID_MILLIS);
        router.avoid(members.stream()
                .filter(peer -> !alive.contains(peer) || failedMillis.containsKey(peer))
                .collect(Collectors.toSet()));
        router.take(peer -> !alive.contains(peer)).values().forEach(router::retry);
        Map<String, List<TraceNotice>> batches = router.take(peer -> alive.contains(peer) && inFlight.add(peer));
        Function<String, List<TraceNotice>> batchOf = peer -> batches.getOrDefault(peer, List.of());
        peers.callEach(
                        batches.keySet(),
                        TraceExchangeGrpc.getDeliverTraceNoticesMethod(),
                        peer -> TraceNotices.newBuilder()
                                .addAllNotices(batchOf.apply(peer))
                                .build(),
                        (peer, ack) -> inFlight.remove(peer))
                .thenAccept(failed -> failed.forEach(each -> {
                    failedMillis.put(each.getNode().getId(), nowMillis());
                    router.retry(batchOf.apply(each.getNode().getId()));
                    inFlight.remove(each.getNode().getId());
                }));
    }

    /** The nodes to ask for each trace, except those for which all must be asked. Blocks for up to a second. */
    public Map<TraceId, Set<String>> holders(List<TraceId> traces) {
        refresh();
        Map<TraceId, List<CompletableFuture<List<String>>>> answers = new HashMap<>();
        traces.forEach(trace -> answers.put(
                trace,
                router.owners(trace).stream().map(owner -> ask(owner, trace)).toList()));
        Map<TraceId, Set<String>> holders = new HashMap<>();
        answers.forEach((trace, ofOwners) -> TraceRouter.agreed(
                        ofOwners.stream().map(CompletableFuture::join).toList())
                .flatMap(this::names)
                .ifPresent(names -> holders.put(trace, names)));
        return holders;
    }

    private CompletableFuture<List<String>> ask(String owner, TraceId trace) {
        if (owner.equals(self)) {
            return CompletableFuture.completedFuture(router.holders(trace, nowMillis()));
        }
        return peers.call(
                        owner,
                        TraceExchangeGrpc.getLocateTraceMethod(),
                        LocateTraceRequest.newBuilder()
                                .setTraceId(trace.toString())
                                .build())
                .<List<String>>thenApply(reply -> List.copyOf(reply.getHoldersList()))
                .orTimeout(1, TimeUnit.SECONDS)
                .exceptionally(failure -> List.of());
    }

    /** A holder that is gone may have left a second copy anywhere, and a node that is cut off may be a holder that could not report. */
    private Optional<Set<String>> names(List<String> holders) {
        List<Member> all = new ArrayList<>(peers.others());
        all.add(peers.self());
        Set<String> names = new TreeSet<>();
        for (Member member : all) {
            if (member.state() == MemberState.UNREACHABLE) {
                return Optional.empty();
            }
            if (member.state() == MemberState.ALIVE
                    && holders.contains(member.id().toString())) {
                names.add(member.name());
            }
        }
        return names.size() == holders.size() ? Optional.of(names) : Optional.empty();
    }

    private long nowMillis() {
        return clock.monotonicNanos() / 1_000_000;
    }
}
