package io.gossamer.telemetry.ingest;

import io.gossamer.core.rpc.AccessPolicy;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.tls.NodeTls;
import io.gossamer.text.Url;
import java.util.Optional;

/** Records the senders that access control turns away before a receiver sees them, and tells them the fix. */
public record IngestAccess(AccessPolicy policy, IngestCounters counters) implements AccessPolicy {
    private static final String FIX =
            "run `gossamer connect SERVICE` on this node, and give the application the settings that it prints";

    @Override
    public Caller authorize(Caller caller, Permission permission) {
        try {
            return policy.authorize(caller, permission);
        } catch (CallFailure denied) {
            if (permission != Permission.INGEST) {
                throw denied;
            }
            CallFailure explained = new CallFailure(denied.kind(), denied.getMessage(), FIX, denied);
            boolean unauthenticated = denied.kind() == CallFailure.Kind.UNAUTHENTICATED;
            counters.refuse(
                    caller,
                    new Refusal(
                            unauthenticated ? Refusal.Reason.UNAUTHENTICATED : Refusal.Reason.FORBIDDEN,
                            explained.sentence()),
                    policy.hasIssuedToken(caller));
            throw explained;
        }
    }

    @Override
    public Optional<NodeTls> tls() {
        return policy.tls();
    }

    @Override
    public Optional<Url> externalUrl() {
        return policy.externalUrl();
    }
}
