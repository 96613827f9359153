package io.gossamer.telemetry.query;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.storage.trace.SpanRecord;
import io.grpc.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of one query across its rounds of requests. A node that fails is not asked again, so it costs one timeout per query, and it
 * is named in the reply. Confined to one thread.
 */
public final class QueryRun {
    /** After this long, a query returns what it has, with a warning. */
    static final Duration BUDGET = Duration.ofSeconds(15);

    private static final int WARNINGS_MAX = 100;

    private final Shards shards;
    private final ReadBudget memory;
    private final LongSupplier nanoTime;
    private final long startedNanos;
    private final Set<String> stores;
    private final Set<String> asked = new HashSet<>();
    private final Map<String, String> missing = new TreeMap<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final List<QueryCoverage.Widened> widened = new ArrayList<>();
    private long roundBytes;

    public QueryRun(Shards shards, ReadBudget memory, LongSupplier nanoTime) {
        this.shards = shards;
        this.memory = memory;
        this.nanoTime = nanoTime;
        startedNanos = nanoTime.getAsLong();
        stores = new HashSet<>(shards.nodes());
    }

    public Shards shards() {
        return shards;
    }

    /** The nodes that may have telemetry and have not failed. */
    public Set<String> stores() {
        return Set.copyOf(stores);
    }

    /** Those of {@link #stores} that this query has asked already. */
    public Set<String> askedStores() {
        Set<String> both = new HashSet<>(stores);
        both.retainAll(asked);
        return both;
    }

    public void restrictTo(Set<String> nodes) {
        stores.retainAll(nodes);
    }

    /** One node's share of a budget for all replies together. */
    public int share(int total, int least) {
        return Math.max(least, total / Math.max(1, stores.size()));
    }

    public Map<String, ShardReply> askAll(ShardRequest.Builder request) {
        return ask(stores, request);
    }

    /** Returns the answers in order of node name. They are charged to the budget until the next round. */
    public Map<String, ShardReply> ask(Collection<String> nodes, ShardRequest.Builder request) {
        return ask(nodes, request, null);
    }

    /** The caller charges the spans that {@code direct} receives. */
    public Map<String, ShardReply> ask(
            Collection<String> nodes,
            ShardRequest.Builder request,
            @Nullable BiConsumer<String, List<SpanRecord>> direct) {
        requireCaller();
        Set<String> targets = new HashSet<>(nodes);
        targets.removeAll(missing.keySet());
        if (targets.isEmpty()) {
            return Map.of();
        }
        asked.addAll(targets);
        Shards.Replies replies = shards.ask(targets, request.build(), direct);
        memory.release(roundBytes);
        roundBytes = 0;
        long bytes = 0;
        for (ShardReply reply : replies.answers().values()) {
            bytes += HeapSize.of(reply);
        }
        memory.charge(bytes);
        roundBytes = bytes;
        missing.putAll(replies.failures());
        stores.removeAll(replies.failures().keySet());
        replies.answers().forEach((node, reply) -> {
            if (!reply.getCopyNote().isEmpty()) {
                warn(reply.getCopyNote());
            }
            if (reply.getNoStore()) {
                stores.remove(node);
            }
        });
        return new TreeMap<>(replies.answers());
    }

    /** Asks for something that the query can do without. A node that fails does not become missing. */
    public Collection<ShardReply> askOptional(Collection<String> nodes, ShardRequest.Builder request) {
        Set<String> targets = new HashSet<>(nodes);
        targets.removeAll(missing.keySet());
        return shards.ask(targets, request.build()).answers().values();
    }

    public boolean hasMissingNodes() {
        return !missing.isEmpty();
    }

    /** The budget to charge for everything that this query keeps. */
    public ReadBudget memory() {
        return memory;
    }

    /** Waits for the right to use tens of megabytes, which one query has at a time, and holds it until the query ends. */
    public void reserveMemory() {
        memory.reserveLarge();
    }

    /** Ends a scan whose client has left, by throwing {@link CallFailure}. Any thread that works for a query may call it. */
    public static void requireCaller() {
        if (Context.current().isCancelled()) {
            throw new CallFailure(CallFailure.Kind.TIMEOUT, "the query was cancelled", "");
        }
    }

    public boolean isOverdue() {
        return nanoTime.getAsLong() - startedNanos > BUDGET.toNanos();
    }

    public void warn(String warning) {
        if (warnings.size() < WARNINGS_MAX) {
            warnings.add(warning);
        }
    }

    public void addWidened(QueryCoverage.Widened period) {
        widened.add(period);
    }

    public Set<String> missingNodes() {
        return Set.copyOf(missing.keySet());
    }

    public QueryCoverage coverage() {
        QueryCoverage.Builder coverage = QueryCoverage.newBuilder()
                .setAsked(asked.size())
                .addAllWarnings(warnings)
                .addAllWidened(widened);
        missing.forEach(
                (node, reason) -> coverage.addMissingBuilder().setNode(node).setReason(reason));
        return coverage.build();
    }
}
