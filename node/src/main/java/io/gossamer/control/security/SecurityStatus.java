package io.gossamer.control.security;

import io.gossamer.core.module.NodeContext;
import io.gossamer.proto.EvictionRecord;
import io.gossamer.proto.SecurityReply;
import java.util.ArrayList;
import java.util.List;

/** Reports what is protected. Warnings describe a working but exposed node; problems describe a fault and affect the status verdict. */
final class SecurityStatus {
    private static final int NAMES_SHOWN = 10;

    private final NodeContext context;

    private final NodeSecurity security;

    SecurityStatus(NodeContext context, NodeSecurity security) {
        this.context = context;

        this.security = security;
    }

    SecurityReply reply() {
        return SecurityReply.newBuilder()
                .setPeerTls(peerTls())
                .setApiAuthentication(SecurityConfig.of(context.config()).authentication())
                .setProbeAuthentication(
                        context.config().probe().authentication().stage())
                .setSecretFingerprint(security.fingerprint())
                .addAllEvicted(security.replica.state().getEvictionsList().stream()
                        .map(EvictionRecord::getName)
                        .toList())
                .addAllWarnings(warnings())
                .build();
    }

    private String peerTls() {
        if (security.certificates.isEmpty()) {
            return "off";
        }
        return security.transport.isEnforced() ? "enforced" : "mixed";
    }

    List<String> warnings() {
        List<String> warnings = new ArrayList<>(SecurityConfig.exposures(context.config()));
        List<String> secrets = security.keyring.secrets();
        if (security.certificates.isEmpty()) {
            if (!context.config().network().secret().isEmpty()) {
                warnings.add("network.secret is not in use yet; restart the node");
            }
            return warnings;
        }
        if (!security.transport.isEnforced()) {
            warnings.add("plaintext peers are still accepted; tls.peer.mode is optional");
        }
        if (secrets.size() > 1) {
            warnings.add("a secret rotation is unfinished; run `gossamer secret rotate` again with the same file");
        } else if (!secrets.contains(context.config().network().secret())) {
            warnings.add(
                    "network.secret differs from the secret in use; after a rotation, put the new secret in the configuration");
        }
        security.replica.state().getEvictionsList().stream()
                .filter(eviction -> security.fingerprints().contains(eviction.getSecretFingerprint()))
                .limit(NAMES_SHOWN)
                .forEach(eviction -> warnings.add("evicted node " + eviction.getName()
                        + " still knows the secret; run `gossamer secret rotate`"));
        warnings.addAll(security.certificates.get().expiryWarnings());
        return warnings;
    }

    List<String> problems() {
        List<String> problems = new ArrayList<>(
                security.certificates.map(Certificates::problems).orElse(List.of()));
        if (security.transport.isEvicted(context.self())) {
            problems.add(
                    "this node was evicted; to rejoin, stop it, run `gossamer identity reset` and configure the current secret");
        }

        return problems;
    }
}
