package io.gossamer.control.security;

import io.gossamer.control.ControlState;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.model.RaftView;
import io.gossamer.proto.Command;
import io.gossamer.proto.SecurityChange;
import io.gossamer.proto.SecurityState;
import io.gossamer.proto.SignOut;
import io.gossamer.proto.SignOutList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Proposes security changes to Raft and keeps the local replica up to date. */
final class SecurityLog {
    private final ReplicationModule replication;
    private final SecurityReplica replica;
    private final SignOuts signOuts;
    private final Runnable onChange;
    private final AtomicBoolean replicatingSignOuts = new AtomicBoolean();

    SecurityLog(ReplicationModule replication, SecurityReplica replica, SignOuts signOuts, Runnable onChange) {
        this.signOuts = signOuts;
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

    /** Proposes this node's sign-outs. Without a quorum, or while a voter is too old, they wait for a later call. */
    void replicateSignOuts() {
        List<SignOut> waiting = signOuts.unreplicated();
        if (waiting.isEmpty() || !replicatingSignOuts.compareAndSet(false, true)) {
            return;
        }
        replication
                .decisions()
                .decide(stamp -> Command.newBuilder()
                        .setVersion(ControlState.VERSION)
                        .setStamp(stamp)
                        .setSignOuts(SignOutList.newBuilder().addAllSignOuts(waiting))
                        .build())
                .thenRun(() -> signOuts.markReplicated(waiting))
                .whenComplete((done, failure) -> replicatingSignOuts.set(false));
    }

    void sync() {
        ControlState control = replication.control();
        RaftView raft = replication.consensus().view();
        boolean changed;
        synchronized (control) { // The state and its index must belong together.
            changed = replica.offer(control.security(), control.view().index(), raft);
        }
        changed |= signOuts.learn(control.signOuts());
        if (changed) {
            onChange.run();
        }
    }
}
