package io.gossamer.core.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.core.identity.NodeKeys;
import io.gossamer.model.NodeId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/** A node's public key and its signature over a subject, in URL-safe Base64. A proof is valid only for the purpose it was made for. */
public enum IdentityProof {
    /** The subject is a TLS public key: it keeps a holder of the secret from posing as another node. */
    TLS_KEY("gossamer tls key"),
    /** The subject is the ID of the node called, in a mesh without a secret. */
    PEER_CALL("gossamer peer call"),
    /** The subject is the fingerprint of the secret, so the credential ends with a rotation. */
    LOCAL_CREDENTIAL("gossamer local credential");

    private static final Pattern ENCODED = Pattern.compile("[A-Za-z0-9_-]{128}");

    private final String purpose;

    IdentityProof(String purpose) {
        this.purpose = purpose;
    }

    public String sign(NodeKeys node, byte[] subject) {
        return Base64.getUrlEncoder().encodeToString(concat(node.publicKey(), node.sign(message(subject))));
    }

    /** The node that made the proof; empty if it is malformed or invalid. */
    public Optional<NodeId> verify(String proof, byte[] subject) {
        if (!ENCODED.matcher(proof).matches()) {
            return Optional.empty();
        }
        byte[] bytes = Base64.getUrlDecoder().decode(proof);
        byte[] publicKey = Arrays.copyOf(bytes, NodeKeys.PUBLIC_KEY_BYTES);
        byte[] signature = Arrays.copyOfRange(bytes, publicKey.length, bytes.length);
        return NodeKeys.verify(publicKey, message(subject), signature)
                ? Optional.of(NodeKeys.idOf(publicKey))
                : Optional.empty();
    }

    private byte[] message(byte[] subject) {
        return concat((purpose + "\0").getBytes(UTF_8), subject);
    }

    private static byte[] concat(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }
}
