package io.gossamer.core.tls;

import io.gossamer.model.NodeId;
import java.net.InetAddress;
import java.util.Optional;

/** How the Raft server authenticates other voters. Any thread may call; nothing blocks. */
public interface RaftSecurity {
    /** Plaintext, from anywhere. */
    RaftSecurity OPEN = new RaftSecurity() {};

    /** Empty in a mesh without a secret. */
    default Optional<NodeTls> tls() {
        return Optional.empty();
    }

    /** Whether outgoing connections should use TLS. Ratis fixes this at its start, so a change restarts the Raft server. */
    default boolean dialsTls() {
        return false;
    }

    /** Reports whether the running Raft server dials with TLS; empty when none runs. */
    default void onRaftTransport(Optional<Boolean> tls) {}

    /** Whether plaintext is refused from everywhere. */
    default boolean requiresTls() {
        return false;
    }

    default boolean acceptsPlaintextRaft(InetAddress source) {
        return true;
    }

    default boolean isEvicted(NodeId node) {
        return false;
    }
}
