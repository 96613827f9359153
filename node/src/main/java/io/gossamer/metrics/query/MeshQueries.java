package io.gossamer.metrics.query;

import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.metrics.copy.CopiedSeries;
import io.gossamer.metrics.copy.SeriesView;
import io.gossamer.metrics.scrape.TargetStatus;
import io.gossamer.metrics.series.LocalSeries;
import io.gossamer.model.Member;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.promql.Engine;
import io.gossamer.promql.Overlaps;
import io.gossamer.promql.QueryLimits;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.Shard;
import io.gossamer.promql.ShardEvaluator;
import io.gossamer.promql.syntax.Parser;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.CopyCoverage;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.PromQlFailure;
import io.gossamer.proto.PromQlListReply;
import io.gossamer.proto.PromQlListRequest;
import io.gossamer.proto.PromQlShardGrpc;
import io.gossamer.proto.PromQlShardReply;
import io.gossamer.proto.PromQlShardRequest;
import io.micrometer.core.instrument.FunctionCounter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs queries over the series of all nodes, and answers this node's part of the queries of others. A query waits for its parts, so the
 * two have separate threads.
 */
public final class MeshQueries implements AutoCloseable {
    private static final int THREADS = 2;

    /** Below the limit of a message between nodes. */
    private static final int REPLY_BYTES_MAX = 15 << 20;

    private final NodeContext context;
    private final MembershipModule membership;
    private final LocalSeries series;
    private final CopiedSeries source;
    private final AtomicLong peerBytes = new AtomicLong();
    private final Overlaps overlaps = new Overlaps();
    private final Supplier<List<TargetStatus>> targets;
    private final WorkerPool queries;
    private final WorkerPool parts;

    /** Sorted entries, and the nodes that did not answer, each with the reason. */
    record Listing(List<List<String>> entries, boolean truncated, Map<String, String> unreached) {}

    private record NamedShard(String name, Function<PromQlShardRequest, CompletableFuture<PromQlShardReply>> send)
            implements Shard {
        @Override
        public CompletableFuture<PromQlShardReply> call(PromQlShardRequest request) {
            return send.apply(request).thenApply(reply -> {
                if (reply.hasFailure()) {
                    QueryException.Kind kind = Stream.of(QueryException.Kind.values())
                            .filter(each ->
                                    each.name().equals(reply.getFailure().getKind()))
                            .findAny()
                            .orElse(QueryException.Kind.EXECUTION);
                    boolean resources = kind == QueryException.Kind.LIMIT || kind == QueryException.Kind.TIMEOUT;
                    throw new QueryException(
                            kind,
                            (resources ? "on node " + name + ", " : "")
                                    + reply.getFailure().getMessage());
                }
                return reply;
            });
        }
    }

    public MeshQueries(
            NodeContext context,
            MembershipModule membership,
            LocalSeries series,
            CopiedSeries source,
            Supplier<List<TargetStatus>> targets) {
        this.targets = targets;
        this.context = context;
        this.membership = membership;
        this.series = series;
        this.source = source;
        queries = new WorkerPool(Niceness.threads("gossamer-promql"), THREADS, context.apiTally());
        parts = new WorkerPool(Niceness.threads("gossamer-promql-part"), THREADS, context.apiTally());
    }

    public void register(Registry registry) {
        FunctionCounter.builder("gossamer.promql.peer.bytes", peerBytes, AtomicLong::get)
                .description("Size of the messages that queries at this node exchanged with other nodes")
                .register(registry.metrics().meters());
        RpcRegistry rpcs = registry.rpcs();
        rpcs.async(
                PromQlShardGrpc.getEvaluateFragmentMethod(),
                Permission.PEER,
                (request, caller) -> evaluateHere(request));
        rpcs.async(PromQlShardGrpc.getListLabelsMethod(), Permission.PEER, (request, caller) -> listHere(request));
    }

    /** The nanoseconds that remain of a timeout that starts now, and is no longer than the configured one. */
    LongSupplier countDown(long millis) {
        long end = context.clock().monotonicNanos()
                + Math.min(millis, series.config().queryTimeout().toMillis()) * 1_000_000;
        return () -> end - context.clock().monotonicNanos();
    }

    /** Runs work that may call {@link #query} and {@link #list}. */
    <T> CompletableFuture<T> submit(Supplier<T> work) {
        return queries.submit(work);
    }

    private static BooleanSupplier expired(LongSupplier remainingNanos) {
        return () -> remainingNanos.getAsLong() <= 0 || Thread.currentThread().isInterrupted();
    }

    private QueryLimits limits(LongSupplier remainingNanos) {
        return new QueryLimits(series.config().querySamplesMax(), expired(remainingNanos));
    }

    private MeshCalls calls(LongSupplier remainingNanos) {
        return new MeshCalls(
                membership, remainingNanos, Long.BYTES * series.config().querySamplesMax());
    }

    /** Evaluates over this node and the others that have such a name, on the caller's thread. Blocks, and throws {@link QueryException}. */
    public QueryResult query(String text, Steps steps, Duration timeout, Predicate<String> names) {
        return query(text, steps, countDown(timeout.toMillis()), names);
    }

    /**
     * The same over this node, these members, and the copies that they hold of the missing ids. It ignores who is up now, so it reads what
     * an earlier call to them found, or names who did not answer.
     */
    public QueryResult query(
            String text, Steps steps, Duration timeout, Collection<NodeRef> nodes, List<String> missing) {
        MembershipView view = membership.view();
        List<Member> members = nodes.stream()
                .filter(node -> !membership.directory().isSelf(node))
                .map(node ->
                        view.member(NodeId.parse(node.getId())).orElseThrow(() -> CallFailure.noMember(node.getName())))
                .toList();
        return ask(text, steps, countDown(timeout.toMillis()), members, missing, (holder, copies) -> {});
    }

    /** This node's series, including the built-in ones and the copies that it holds. */
    public CopiedSeries localSeries() {
        return source;
    }

    QueryResult query(String text, Steps steps, LongSupplier remainingNanos) {
        return query(text, steps, remainingNanos, name -> true);
    }

    private QueryResult query(String text, Steps steps, LongSupplier remainingNanos, Predicate<String> names) {
        MeshCalls calls = calls(remainingNanos);
        MissingNodes missing = new MissingNodes(source.presence(), calls.others());
        QueryResult result = ask(text, steps, remainingNanos, names, missing);
        boolean again = missing.addFailures(result.unreached());
        QueryResult partial = missing.annotate(result, names);
        if (!again) {
            return partial;
        }
        try {
            QueryResult second = ask(text, steps, remainingNanos, names, missing);
            missing.addFailures(second.unreached());
            return second.unreached().isEmpty() ? missing.annotate(second, names) : partial;
        } catch (QueryException | CallFailure noTimeOrRoom) {
            return partial;
        }
    }

    private QueryResult ask(
            String text, Steps steps, LongSupplier remainingNanos, Predicate<String> names, MissingNodes missing) {
        List<Member> members = missing.toAsk().stream()
                .filter(member ->
                        names.test(membership.directory().ref(member.id()).getName()))
                .toList();
        return ask(text, steps, remainingNanos, members, missing.ids(), missing::noteCopies);
    }

    private QueryResult ask(
            String text,
            Steps steps,
            LongSupplier remainingNanos,
            List<Member> members,
            List<String> ids,
            BiConsumer<String, List<CopyCoverage>> copiesRead) {
        MeshCalls calls = calls(remainingNanos);
        String self = context.config().node().name();
        List<Shard> shards = new ArrayList<>();
        for (Member member : members) {
            shards.add(new NamedShard(
                    calls.ref(member).getName(),
                    request -> calls.call(
                                    member,
                                    PromQlShardGrpc.getEvaluateFragmentMethod(),
                                    millis -> request.toBuilder()
                                            .addAllMissing(ids)
                                            .setTimeoutMillis(millis)
                                            .build())
                            .thenApply(reply -> {
                                copiesRead.accept(member.name(), reply.getCopiesList());
                                peerBytes.addAndGet(request.getSerializedSize() + (long) reply.getSerializedSize());
                                return reply;
                            })));
        }
        if (shards.isEmpty()) {
            SeriesView view = source.view(ids);
            copiesRead.accept(self, view.copies());
            return Engine.query(text, steps, limits(remainingNanos), view.all());
        }
        shards.add(new NamedShard(
                self,
                request -> withinDeadline(
                                evaluateHere(request.toBuilder()
                                        .addAllMissing(ids)
                                        .setTimeoutMillis(calls.workMillis())
                                        .build()),
                                calls)
                        .thenApply(reply -> {
                            copiesRead.accept(self, reply.getCopiesList());
                            return reply;
                        })));
        // Nodes that hold the same sample must be merged in the same order, whichever is asked.
        shards.sort(Comparator.comparing(Shard::name));
        return Engine.query(text, steps, limits(remainingNanos), shards, overlaps);
    }

    /** This node's disk may hang like any other. */
    private static <T> CompletableFuture<T> withinDeadline(CompletableFuture<T> local, MeshCalls calls) {
        return local.orTimeout(calls.workMillis() * 9L / 8, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    throw CallFailure.of(failure);
                });
    }

    private CompletableFuture<PromQlShardReply> evaluateHere(PromQlShardRequest request) {
        LongSupplier remainingNanos = countDown(request.getTimeoutMillis());
        return parts.submit(() -> {
            try {
                SeriesView view = source.view(request.getMissingList());
                PromQlShardReply reply = ShardEvaluator.answer(request, limits(remainingNanos), view.all()).toBuilder()
                        .addAllCopies(view.copies())
                        .build();
                if (reply.getSerializedSize() > REPLY_BYTES_MAX) {
                    throw new QueryException(
                            QueryException.Kind.LIMIT,
                            "the result has more than " + (REPLY_BYTES_MAX >> 20)
                                    + " MiB; aggregate it, select fewer series or use a longer step");
                }
                return reply;
            } catch (QueryException refused) {
                return PromQlShardReply.newBuilder()
                        .setFailure(PromQlFailure.newBuilder()
                                .setKind(refused.kind().name())
                                .setMessage(refused.getMessage()))
                        .build();
            }
        });
    }

    private CompletableFuture<PromQlListReply> listHere(PromQlListRequest request) {
        BooleanSupplier expired = expired(countDown(request.getTimeoutMillis()));
        return parts.submit(() -> {
            try {
                if (request.getKind() == PromQlListRequest.Kind.KIND_TARGETS) {
                    return LabelLister.list(
                            targets.get(), context.config().node().name());
                }
                SeriesView view = source.view(request.getMissingList());
                return LabelLister.list(request, series, view.all(), expired).toBuilder()
                        .addAllCopies(
                                request.getKind() == PromQlListRequest.Kind.KIND_METADATA ? List.of() : view.copies())
                        .build();
            } catch (QueryException refused) {
                throw CallFailure.invalid(refused.getMessage(), "");
            }
        });
    }

    /** Blocks, and throws {@link QueryException}. */
    Listing list(PromQlListRequest.Builder builder, LongSupplier remainingNanos) {
        MeshCalls calls = calls(remainingNanos);
        MissingNodes missing = new MissingNodes(source.presence(), calls.others());
        PromQlListRequest request = builder.addAllMissing(missing.ids()).build();
        request.getSelectorsList().forEach(Parser::parseMatchers);
        IntFunction<PromQlListRequest> timed =
                millis -> request.toBuilder().setTimeoutMillis(millis).build();
        List<Map.Entry<String, CompletableFuture<PromQlListReply>>> replies = new ArrayList<>();
        replies.add(Map.entry(
                context.config().node().name(), withinDeadline(listHere(timed.apply(calls.workMillis())), calls)));
        missing.toAsk()
                .forEach(member -> replies.add(Map.entry(
                        calls.ref(member).getName(),
                        calls.call(member, PromQlShardGrpc.getListLabelsMethod(), timed))));
        LabelLister merged = new LabelLister();
        Map<String, String> unreached = new TreeMap<>();
        for (Map.Entry<String, CompletableFuture<PromQlListReply>> reply : replies) {
            try {
                merged.add(reply.getValue().join());
                missing.noteCopies(reply.getKey(), reply.getValue().join().getCopiesList());
            } catch (CompletionException failure) {
                unreached.put(reply.getKey(), CallFailure.of(failure).getMessage());
            }
        }
        PromQlListReply all = merged.result();
        List<List<String>> entries = all.getEntriesList().stream()
                .map(entry -> entry.getTextsList().toArray(String[]::new))
                .sorted(Arrays::compare)
                .map(List::of)
                .toList();
        return new Listing(entries, all.getTruncated(), missing.unreached(unreached, name -> true));
    }

    @Override
    public void close() {
        queries.close(Duration.ZERO);
        parts.close(Duration.ZERO);
    }
}
