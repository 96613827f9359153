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

    /** Whether plaintext is refused from everywhere. */
    default boolean requiresTls() {
        return false;
    }

    default boolean acceptsPlaintextRaft(InetAddress source) {
        return true;
    }

    /** Whether the node runs a release that is too old. */
    default boolean isRefused(NodeId node) {
        return false;
    }

    default boolean isEvicted(NodeId node) {
        return false;
    }
}
