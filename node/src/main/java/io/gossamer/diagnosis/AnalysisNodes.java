package io.gossamer.diagnosis;

import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.RelayedQuery;
import io.gossamer.diagnosis.sample.Sampler;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.proto.CauseSampleReply;
import io.gossamer.proto.CauseSampleRequest;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.Unreached;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.telemetry.spans.Placement;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The nodes as one analysis sees them. A node that fails or has no store is not asked again. Confined to one thread. */
final class AnalysisNodes implements Sampler.Nodes {
    /** A silent node must leave time to name the cause of a page. */
    static final Duration ALERT_TIMEOUT = Duration.ofSeconds(5);

    /** A user is better served by waiting for a busy node. */
    static final Duration QUERY_TIMEOUT = Duration.ofSeconds(25);

    /** How to reach the nodes. Thread-safe. */
    record Access(
            MembershipModule membership,
            RelayedQuery<CauseSampleRequest, CauseSampleReply> query,
            Function<CauseSampleRequest, CauseSampleReply> local,
            Function<String, Optional<String>> nodeAt) {}

    private final Access access;
    private final Duration timeout;
    private final Map<String, NodeRef> stores = new TreeMap<>();
    private final Map<String, String> missing = new TreeMap<>();
    private final Map<String, Optional<String>> places = new HashMap<>();
    private final Set<String> silent = new HashSet<>();
    private final int asked;

    AnalysisNodes(Access access, Duration timeout) {
        this.timeout = timeout;
        this.access = access;
        for (Member member : access.membership().view().members()) {
            if (member.state() == MemberState.LEFT) {
                continue;
            }
            if (!member.state().isCounted()) {
                missing.put(member.name(), member.state().name().toLowerCase(Locale.ROOT));
            } else {
                stores.put(member.name(), access.membership().directory().ref(member.id()));
            }
        }
        missing.keySet().removeAll(stores.keySet());
        asked = stores.size() + missing.size();
    }

    @Override
    public int count() {
        return stores.size();
    }

    /** Replies are decoded on this thread as they arrive, so that they neither pile up nor hold up the network's threads. */
    @Override
    public void ask(CauseSampleRequest plain, BiConsumer<String, CauseSampleReply> onReply) {
        CauseSampleRequest request =
                plain.toBuilder().setUrgent(timeout.equals(ALERT_TIMEOUT)).build();
        BiConsumer<String, CauseSampleReply> take = (node, reply) -> {
            if (reply.getNoStore()) {
                stores.remove(node);
            } else {
                onReply.accept(node, reply);
            }
        };
        Map<Boolean, List<NodeRef>> bySelf = stores.values().stream()
                .collect(Collectors.partitioningBy(access.membership().directory()::isSelf));
        BlockingQueue<Runnable> arrived = new LinkedBlockingQueue<>();
        CompletableFuture<List<Unreached>> pending = access.query()
                .gather(
                        bySelf.getOrDefault(false, List.of()),
                        request,
                        timeout,
                        (from, reply) ->
                                arrived.add(() -> take.accept(from.get(0).getName(), reply)));
        Runnable end = () -> {};
        CompletableFuture<List<Unreached>> done = pending.whenComplete((unreached, failure) -> arrived.add(end));
        for (NodeRef self : bySelf.getOrDefault(true, List.of())) {
            try {
                take.accept(self.getName(), access.local().apply(request));
            } catch (CallFailure failed) {
                fail(self.getName(), failed.sentence());
            }
        }
        try {
            for (Runnable next = arrived.take(); !next.equals(end); next = arrived.take()) {
                next.run();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new CallFailure(CallFailure.Kind.UNAVAILABLE, "this node is stopping", "ask another node");
        }
        done.join().forEach(node -> fail(node.getNode().getName(), node.getReason()));
    }

    private void fail(String node, String reason) {
        stores.remove(node);
        missing.put(node, reason);
        silent.add(node);
    }

    @Override
    public String place(Map<String, String> resource, String receiver) {
        List<KeyValue> attributes = resource.entrySet().stream()
                .map(each -> Attributes.of(each.getKey(), each.getValue()))
                .toList();
        return new Placement(this::nodeAt).named(attributes).orElse(receiver);
    }

    @Override
    public Optional<String> nodeAt(String address) {
        return address.isEmpty() ? Optional.empty() : places.computeIfAbsent(address, access.nodeAt());
    }

    /** The missing nodes that are alive, and were asked in vain. */
    Set<String> silent() {
        return Set.copyOf(silent);
    }

    Set<String> missing() {
        return Set.copyOf(missing.keySet());
    }

    QueryCoverage.Builder coverage() {
        QueryCoverage.Builder coverage = QueryCoverage.newBuilder().setAsked(asked);
        missing.forEach(
                (node, reason) -> coverage.addMissingBuilder().setNode(node).setReason(reason));
        return coverage;
    }
}
