package io.gossamer.core.tls;

/** Reserved names in certificates and SNI. None is ever resolved. */
public final class TlsNames {
    /** In every automatic certificate. A client that asks for this name always gets the automatic certificate. */
    public static final String ANY_NODE = "node.gossamer.internal";

    /** Asks for the certificate that a node presents to its peers. */
    public static final String PEER = "peer.gossamer.internal";

    /** Prefix of the URI that carries an {@link IdentityProof} in an automatic certificate. */
    static final String PROOF_URI = "urn:gossamer:proof:";

    /** Prefix of the URI that carries the node ID in an operator's certificate. */
    public static final String NODE_URI = "urn:gossamer:node:";

    /** Prefix of the subject of a CA that is derived from a secret. */
    public static final String CA_SUBJECT = "CN=Gossamer mesh CA ";

    private TlsNames() {}
}
