package io.gossamer.control.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.config.GossamerConfig;
import io.gossamer.core.environment.StartupException;
import io.gossamer.core.identity.NodeKeys;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.tls.RaftSecurity;
import io.gossamer.time.Clock;
import io.gossamer.wire.gossip.ClusterKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The keys and trust of this node, loaded before any port opens and installed in gossip and the peer channels. */
public final class NodeSecurity {
    private static final String LABEL_KEY = "redacted labels";

    private final NodeKeys keys;
    final DowngradeGuard guard;
    final SecurityStore store;
    final Keyring keyring;
    final SecurityReplica replica;
    final MemberAddresses addresses;
    final PeerTransport transport;

    /** Empty in a mesh without a secret. */
    final Optional<Certificates> certificates;

    public NodeSecurity(NodeContext context, MembershipModule membership) throws StartupException {
        String secret = context.config().network().secret();
        keys = context.environment().keys();
        guard = new DowngradeGuard(context.dataDirectory());
        try {
            guard.checkStart(context.config());
            store = new SecurityStore(context.dataDirectory());
            keyring = new Keyring(store, secret, context.clock());
            replica = new SecurityReplica(store);
            certificates = secret.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Certificates(
                            context, keyring, node -> replica.evicted().contains(node)));
        } catch (IOException unusable) {
            throw new StartupException(unusable);
        }
        addresses = new MemberAddresses(
                membership::view, () -> SecurityConfig.of(context.config()).peerSources(), context.clock());
        transport = new PeerTransport(
                context,
                membership::view,
                membership.refused()::contains,
                replica,
                addresses,
                certificates.map(Certificates::tls));
        membership.channels().use(transport);
        membership.node().envelope().filter((sender, source) -> {
            addresses.onGossip(sender, source.host());
            return !replica.isEvictedSender(sender);
        });
    }

    /** The key of gossip, also after a rotation. Changes no file. */
    public static ClusterKey clusterKey(GossamerConfig config, Path dataDirectory, Clock clock)
            throws StartupException {
        try {
            Keyring keyring = new Keyring(
                    new SecurityStore(dataDirectory), config.network().secret(), clock);
            return ClusterKey.of(config.network().cluster(), keyring.secrets().get(0));
        } catch (IOException unusable) {
            throw new StartupException(unusable);
        }
    }

    public RaftSecurity raft() {
        return transport;
    }

    /** Of the accepted secrets, the active one first. */
    List<String> fingerprints() {
        return certificates.map(Certificates::fingerprints).orElse(List.of());
    }

    /** One key for each accepted secret, the active one first. */
    List<byte[]> sharedKeys(String purpose) {
        return certificates.map(own -> own.sharedKeys(purpose)).orElse(List.of());
    }

    /** The key of the digests of redacted labels. It is the same on every node, unless the mesh has no secret. */
    public byte[] labelKey() {
        return sharedKeys(LABEL_KEY).stream().findFirst().orElseGet(() -> keys.sign(LABEL_KEY.getBytes(UTF_8)));
    }

    String fingerprint() {
        return fingerprints().stream().findFirst().orElse("");
    }

    /** Throws unless every member is known to authenticate with TLS. */
    void requireEnforcedTls() {
        if (!transport.isEnforced()) {
            throw new CallFailure(
                    CallFailure.Kind.CONFLICT,
                    "peer TLS is not enforced",
                    "set network.secret, and do not set tls.peer.mode to optional");
        }
    }
}
