package io.gossamer.control.security;

import io.gossamer.control.ControlState;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.model.RaftView;
import io.gossamer.proto.Command;
import io.gossamer.proto.SecurityChange;
import io.gossamer.proto.SecurityState;
import java.util.concurrent.CompletableFuture;

/** Proposes security changes to Raft and keeps the local replica up to date. */
final class SecurityLog {
    private final ReplicationModule replication;
    private final SecurityReplica replica;
    private final Runnable onChange;

    SecurityLog(ReplicationModule replication, SecurityReplica replica, Runnable onChange) {
        this.replication = replication;
        this.replica = replica;
        this.onChange = onChange;
    }

    /** Completes with the state after the change, which may have refused it. */
    CompletableFuture<SecurityState> decide(SecurityChange.Builder change) {
        return replication
                .decisions()
                .decide(stamp -> Command.newBuilder()
                        .setVersion(ControlState.VERSION)
                        .setStamp(stamp)
                        .setSecurity(change)
                        .build())
                .thenApply(applied -> {
                    sync();
                    return replication.control().security();
                });
    }

    void sync() {
        ControlState control = replication.control();
        RaftView raft = replication.consensus().view();
        boolean changed;
        synchronized (control) { // The state and its index must belong together.
            changed = replica.offer(control.security(), control.view().index(), raft);
        }
        if (changed) {
            onChange.run();
        }
    }
}
