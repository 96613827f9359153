package io.gossamer.metrics.rules;

import io.gossamer.control.ControlView;
import io.gossamer.control.security.SignInConfig;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.rpc.RelayedQuery;
import io.gossamer.metrics.query.LostCalls;
import io.gossamer.metrics.query.MeshQueries;
import io.gossamer.mirror.Presence;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.CopyCoverage;
import io.gossamer.proto.DepartureRecord;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.RuleBatch;
import io.gossamer.proto.RuleBatchReply;
import io.gossamer.proto.RuleShardGrpc;
import io.gossamer.proto.Unreached;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reaches the real members. Thread-safe. */
final class RuleNodes implements Nodes {
    private final NodeContext context;
    private final MembershipModule membership;
    private final Supplier<ControlView> control;
    private final MeshQueries queries;
    private final Presence presence;
    private final Function<RuleBatch, CompletableFuture<RuleBatchReply>> local;
    private final RelayedQuery<RuleBatch, RuleBatchReply> others;

    /** By node id. A daemon that was frozen has a gap in its samples, like one that was restarted. */
    private final Map<String, Long> lastSilentNanos = new ConcurrentHashMap<>();

    /** By group, and without their tasks. */
    private final Map<String, RuleBatch> lastBatches = new ConcurrentHashMap<>();

    RuleNodes(
            NodeContext context,
            MembershipModule membership,
            Supplier<ControlView> control,
            MeshQueries queries,
            Function<RuleBatch, CompletableFuture<RuleBatchReply>> local) {
        this.context = context;
        this.membership = membership;
        this.control = control;
        this.queries = queries;
        presence = queries.localSeries().presence();
        this.local = local;
        others = membership.relays().declare(RuleShardGrpc.getEvaluateRulesMethod());
    }

    @Override
    public String self() {
        return context.config().node().name();
    }

    @Override
    public String externalUrl() {
        return SignInConfig.of(context.config()).linkBase().orElse("");
    }

    @Override
    public boolean isSettled() {
        long now = context.clock().monotonicNanos();
        return membership.view().members().stream()
                .allMatch(member -> member.id().equals(context.self())
                        || ((member.state() == MemberState.ALIVE || member.state() == MemberState.LEFT)
                                && now - member.stateSinceNanos() > Evaluation.WARM_UP_MAX.toNanos()));
    }

    /** Takes note of a batch that this node was sent. */
    void received(RuleBatch batch) {
        if (batch.getRuleIdsCount() > 0) {
            lastBatches.put(
                    batch.getGroup(),
                    batch.toBuilder().clearTasks().clearRuleIds().build());
        }
    }

    void retainGroups(Set<String> groups) {
        lastBatches.keySet().retainAll(groups);
    }

    @Override
    public Optional<RuleBatch> lastBatch(String group) {
        return Optional.ofNullable(lastBatches.get(group));
    }

    @Override
    public CompletableFuture<Round> ask(RuleBatch tasks) {
        Round round = new Round(
                new ConcurrentHashMap<>(),
                new CopyOnWriteArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new HashMap<>());
        List<NodeRef> up = sortMembers(round, Set.copyOf(tasks.getMissingList()));
        RuleBatch batch = tasks.toBuilder()
                .clearMissing()
                .addAllMissing(presence.justDeparted())
                .addAllMissing(Stream.concat(
                                round.down().stream(),
                                round.gone().stream()
                                        .filter(node -> membership
                                                .view()
                                                .member(NodeId.parse(node.getId()))
                                                .isPresent()))
                        .map(NodeRef::getId)
                        .toList())
                .build();
        NodeRef self = membership.directory().ref(context.self());
        Duration timeout = Duration.ofMillis(batch.getTimeoutMillis() * 9L / 8);
        return CompletableFuture.allOf(
                        local.apply(batch)
                                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                                .handle((reply, failure) -> failure == null
                                        ? round.replies().put(self, reply)
                                        : round.failed().add(membership.fanout().unreached(self, failure))),
                        askOthers(up, batch, timeout, round))
                .thenApply(done -> withSilences(round));
    }

    private CompletableFuture<Void> askOthers(List<NodeRef> up, RuleBatch batch, Duration timeout, Round round) {
        // A reply that arrives after its node was given up must not change the round.
        Map<String, RuleBatchReply> arrived = new ConcurrentHashMap<>();
        CompletableFuture<List<Unreached>> call = others.gather(
                        up,
                        batch,
                        timeout,
                        (from, reply) -> arrived.put(from.get(0).getId(), reply))
                .copy();
        LostCalls.watch(
                membership,
                call,
                () -> up.stream().filter(node -> !arrived.containsKey(node.getId())),
                () -> call.complete(List.of()));
        return call.thenAccept(unreached -> {
            Map<String, String> reasons = new HashMap<>();
            unreached.forEach(each -> reasons.put(each.getNode().getId(), each.getReason()));
            for (NodeRef node : up) {
                RuleBatchReply reply = arrived.get(node.getId());
                if (reply == null) {
                    round.failed()
                            .add(Unreached.newBuilder()
                                    .setNode(node)
                                    .setReason(reasons.getOrDefault(node.getId(), "it went down"))
                                    .build());
                } else {
                    round.replies().put(node, reply);
                }
            }
        });
    }

    /** Returns the other members that can be asked. */
    private List<NodeRef> sortMembers(Round round, Set<String> missing) {
        Map<NodeId, DepartureRecord> departures = new HashMap<>(control.get().departures());
        List<NodeRef> up = new ArrayList<>();
        for (Member member : membership.view().members()) {
            NodeRef node = membership.directory().ref(member.id());
            DepartureRecord departure = departures.remove(member.id());
            if (member.id().equals(context.self())) {
                // It answers even while it is stopping.
                continue;
            }
            if (member.state().isCounted() && !missing.contains(node.getId())) {
                up.add(node);
            } else if (member.state() == MemberState.LEFT
                    || (departure != null
                            && !member.state().isCounted()
                            && Long.compareUnsigned(departure.getIncarnation(), member.incarnation()) >= 0)) {
                round.gone().add(node);
            } else {
                round.down().add(node);
                round.absences()
                        .put(
                                node,
                                presence.absence(member.id())
                                        .orElse(Duration.ofNanos(
                                                context.clock().monotonicNanos() - member.stateSinceNanos())));
            }
        }
        departures
                .keySet()
                .forEach(id -> round.gone().add(membership.directory().ref(id)));
        return up;
    }

    /** A copy that lagged is read, but is complete for no range. */
    private CopyCoverage withoutLagging(CopyCoverage copy) {
        return presence.isCoveredBy(copy)
                ? copy
                : copy.toBuilder().setSinceMillis(Long.MAX_VALUE).build();
    }

    private Round withSilences(Round round) {
        long now = context.clock().monotonicNanos();
        round.down().forEach(node -> lastSilentNanos.put(node.getId(), now));
        round.failed().forEach(failed -> lastSilentNanos.put(failed.getNode().getId(), now));
        lastSilentNanos.values().removeIf(at -> now - at > Evaluation.WARM_UP_MAX.toNanos());
        round.replies()
                .replaceAll((node, reply) -> reply.getCopiesCount() == 0
                        ? reply
                        : reply.toBuilder()
                                .clearCopies()
                                .addAllCopies(reply.getCopiesList().stream()
                                        .map(this::withoutLagging)
                                        .toList())
                                .build());
        round.replies().replaceAll((node, reply) -> {
            Long silent = lastSilentNanos.get(node.getId());
            return silent == null
                    ? reply
                    : reply.toBuilder()
                            .setUpMillis(Math.min(reply.getUpMillis(), Math.max(0, now - silent) / 1_000_000))
                            .build();
        });
        return round;
    }

    @Override
    public QueryResult query(String text, Steps steps, Duration timeout, Predicate<String> names) {
        return queries.query(text, steps, timeout, names);
    }

    @Override
    public QueryResult query(String text, Steps steps, Duration timeout, Set<NodeRef> members, List<String> missing) {
        return queries.query(text, steps, timeout, members, missing);
    }
}
