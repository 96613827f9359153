package io.gossamer.control.security;

import com.google.protobuf.ByteString;
import io.gossamer.core.tls.Sha256;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import io.gossamer.proto.SecurityState;
import io.gossamer.proto.TokenRecord;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * This node's newest copy of the tokens and evictions. It is kept on disk and never moves backwards while the log is replayed, so a node
 * that restarts without a quorum still accepts valid tokens and still refuses revoked ones. Thread-safe.
 */
final class SecurityReplica {
    private record Snapshot(
            SecurityState state,
            String group,
            long index,
            Map<ByteString, TokenRecord> tokens,
            Set<NodeId> evicted,
            Set<Long> evictedSenders) {
        static Snapshot of(SecurityState state, String group, long index) {
            Map<ByteString, TokenRecord> tokens = new HashMap<>();
            state.getTokensList().forEach(token -> tokens.put(token.getSha256(), token));
            Set<NodeId> evicted = state.getEvictionsList().stream()
                    .map(eviction -> NodeId.of(eviction.getNode().toByteArray()))
                    .collect(Collectors.toSet());
            return new Snapshot(
                    state,
                    group,
                    index,
                    tokens,
                    evicted,
                    evicted.stream().map(NodeId::high).collect(Collectors.toSet()));
        }
    }

    private volatile Snapshot current;
    private final SecurityStore store;

    SecurityReplica(SecurityStore store) {
        this.store = store;
        current = Snapshot.of(
                store.get().getReplicated(),
                store.get().getGroupId(),
                store.get().getIndex());
    }

    /** Takes the state at this log index if it is newer, or comes from a new group that has caught up. Returns whether it did. */
    synchronized boolean offer(SecurityState state, long index, RaftView raft) {
        String group = raft.groupId().map(NodeId::toString).orElse(current.group());
        boolean newer;
        if (current.state().getRevision() == 0 || group.equals(current.group())) {
            newer = !state.equals(current.state())
                    && (index >= current.index()
                            || state.getRevision() > current.state().getRevision());
        } else {
            newer = raft.quorum() && index > 0 && raft.appliedIndex() >= raft.commitIndex();
        }
        if (newer) {
            current = Snapshot.of(state, group, index);
        }
        return newer;
    }

    /** Blocks on the disk if anything has changed. */
    void save() throws IOException {
        Snapshot saved = current;
        if (saved.index() > 0) {
            store.commit(state ->
                    state.setReplicated(saved.state()).setGroupId(saved.group()).setIndex(saved.index()));
        }
    }

    SecurityState state() {
        return current.state();
    }

    /** Looks up by hash, so the time taken reveals nothing about a valid token. */
    Optional<TokenRecord> token(String token) {
        return Optional.ofNullable(current.tokens().get(ByteString.copyFrom(Sha256.of(token))));
    }

    Set<NodeId> evicted() {
        return current.evicted();
    }

    boolean isEvictedSender(long senderHash) {
        return current.evictedSenders().contains(senderHash);
    }
}
