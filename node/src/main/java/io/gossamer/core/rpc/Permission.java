package io.gossamer.core.rpc;

/** What a caller must be allowed to do. Every RPC and HTTP route declares one. */
public enum Permission {
    /** Open to anyone: health checks and the web UI's static files. */
    PUBLIC,
    /** Query measurements, traces and state. */
    READ,
    /** Send spans, logs and metrics. */
    INGEST,
    /** Day-to-day changes: silences, drains, targets and on-demand measurements. */
    OPERATE,
    /** Changes to membership, consensus and the daemon itself. */
    ADMIN,
    /** Calls between mesh members. These have no JSON route. */
    PEER;

    /** Whether calls with this permission change the mesh on a user's behalf. */
    public boolean isChange() {
        return this == OPERATE || this == ADMIN;
    }
}
