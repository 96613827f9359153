package io.gossamer.tracing.api;

import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.RelayedQuery;
import io.gossamer.core.rpc.Replies;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.TraceShardGrpc;
import io.gossamer.proto.Unreached;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.LogReader;
import io.gossamer.telemetry.query.Shards;
import io.gossamer.topology.HostDirectory;
import io.gossamer.tracing.query.LocalShard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads this node's shard directly and the others'  by gRPC, through relays in a large mesh. Members known to be down are reported without waiting for them. */
final class MeshShards implements Shards {
    private static final Duration BULK_TIMEOUT = Duration.ofSeconds(20);

    private final MembershipModule membership;
    private final RelayedQuery<ShardRequest, ShardReply> query;
    private final LocalShard local;
    private final CopyShards copies;
    private final Function<List<TraceId>, Map<TraceId, Set<String>>> directory;
    private HostDirectory hosts = new HostDirectory();
    private long hostsVersion = Long.MIN_VALUE;

    MeshShards(
            MembershipModule membership,
            LocalShard local,
            CopyShards copies,
            Function<List<TraceId>, Map<TraceId, Set<String>>> directory) {
        this.membership = membership;
        this.query = membership.relays().declare(TraceShardGrpc.getReadShardMethod(), LocalShard::merge);
        this.local = local;
        this.copies = copies;
        this.directory = directory;
    }

    /** By name. A reinstalled host is listed twice for a while; the live identity wins. */
    private Map<String, Member> members() {
        Map<String, Member> byName = new HashMap<>();
        for (Member member : membership.view().members()) {
            if (member.state() != MemberState.LEFT) {
                byName.merge(member.name(), member, (a, b) -> a.state().isCounted() ? a : b);
            }
        }
        return byName;
    }

    @Override
    public Set<String> departed() {
        return membership.view().members().stream()
                .filter(member -> member.state() == MemberState.LEFT)
                .map(Member::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public Set<String> nodes() {
        return members().keySet();
    }

    @Override
    public Replies ask(Set<String> nodes, ShardRequest request) {
        return ask(nodes, request, null);
    }

    @Override
    public Replies ask(Set<String> nodes, ShardRequest request, @Nullable BiConsumer<String, List<SpanRecord>> direct) {
        Map<String, Member> members = members();
        Replies replies = new Replies(new HashMap<>(), new HashMap<>());
        List<NodeRef> peers = new ArrayList<>();
        String self = null;
        for (String name : nodes) {
            Member member = members.get(name);
            if (member == null) {
                replies.failures().put(name, "no longer a member");
            } else if (member.id().equals(membership.directory().self())) {
                self = name;
            } else if (member.state().isCounted()) {
                peers.add(NodeRef.newBuilder()
                        .setId(member.id().toString())
                        .setName(name)
                        .build());
            } else {
                replies.failures().put(name, member.state().name().toLowerCase(Locale.ROOT));
            }
        }
        // Bulk reads follow a cheap round that has already ruled out silent nodes.
        boolean bulk = LocalShard.isLarge(request)
                || request.hasAggregation()
                || request.hasTotals()
                || LogReader.scansLogs(request);
        Map<String, ShardReply> answers = new HashMap<>();
        BiConsumer<List<NodeRef>, ShardReply> collect = (from, reply) -> {
            // A merged reply names its nodes itself, and stands under the first.
            from.forEach(node -> answers.put(node.getName(), ShardReply.getDefaultInstance()));
            answers.put(from.get(0).getName(), reply);
        };
        CompletableFuture<List<Unreached>> pending = peers.isEmpty()
                ? CompletableFuture.completedFuture(List.of())
                : bulk ? query.gather(peers, request, BULK_TIMEOUT, collect) : query.gather(peers, request, collect);
        if (self != null) {
            try {
                replies.answers()
                        .put(
                                self,
                                request.hasFetch() ? fetchOwn(self, request, direct) : copies.readOwn(local, request));
            } catch (CallFailure failed) {
                replies.failures().put(self, failed.sentence());
            }
        }
        pending.join().forEach(node -> replies.failures().put(node.getNode().getName(), node.getReason()));
        replies.answers().putAll(answers);
        copies.standIn(members, request, replies);
        return replies;
    }

    /** The spans must stand under the same name as the reply, also while this node is being renamed. */
    private ShardReply fetchOwn(
            String self, ShardRequest request, @Nullable BiConsumer<String, List<SpanRecord>> direct) {
        return local.read(request, direct == null ? null : (name, spans) -> direct.accept(self, spans));
    }

    @Override
    public Optional<Set<String>> holders(TraceId id) {
        return Optional.ofNullable(holders(List.of(id)).get(id));
    }

    @Override
    public Map<TraceId, Set<String>> holders(List<TraceId> ids) {
        return directory.apply(ids);
    }

    @Override
    public synchronized Optional<String> nodeAt(String address) {
        MembershipView view = membership.view();
        if (view.version() != hostsVersion) {
            hostsVersion = view.version();
            hosts = new HostDirectory();
            for (Member member : view.members()) {
                hosts.add(member.name(), member.name());
                hosts.add(member.profile().host(), member.name());
            }
        }
        return hosts.nodeAt(address);
    }
}
