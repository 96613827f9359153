package io.gossamer.core.rpc;

import io.gossamer.core.tls.NodeTls;
import io.gossamer.text.Url;
import java.util.Optional;

/** Decides who may call what. Runs before the request body is read, possibly on an event loop, so it must not block. */
public interface AccessPolicy {
    /**
     * Returns the caller as the handler should see it.
     *
     * @throws CallFailure if the caller lacks the permission
     */
    Caller authorize(Caller caller, Permission permission);

    /** The certificates with which the servers offer TLS beside plaintext; empty: plaintext only. */
    default Optional<NodeTls> tls() {
        return Optional.empty();
    }

    /** The address at which users reach the nodes through a proxy. */
    default Optional<Url> externalUrl() {
        return Optional.empty();
    }

    /** Whether the caller sent a token of this mesh, even one that has expired or came without TLS. */
    default boolean hasIssuedToken(Caller caller) {
        return false;
    }
}
