package io.gossamer.control.security;

import io.gossamer.control.SignOutTable;
import io.gossamer.proto.BrowserSession;
import io.gossamer.proto.SignOut;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * The ended sessions that this node knows: its own and the replicated ones. They are kept on disk, so that a restart without a quorum
 * revives no session and forgets no sign-out that the other nodes have yet to hear of. Thread-safe.
 */
final class SignOuts {
    private final SecurityStore store;
    private final LongSupplier wallMillis;
    private List<SignOut> known = List.of();
    private List<SignOut> learned = List.of();
    private volatile List<SignOut> unreplicated;
    private volatile Map<Long, List<SignOut>> byOwner = Map.of();

    SignOuts(SecurityStore store, LongSupplier wallMillis) {
        this.store = store;
        this.wallMillis = wallMillis;
        unreplicated = store.get().getUnreplicatedSignOutsList();
        include(store.get().getSignOutsList());
    }

    /** Does not block. */
    boolean hasEnded(BrowserSession session) {
        return byOwner.getOrDefault(session.getOwner(), List.of()).stream()
                .anyMatch(record ->
                        SignOutTable.ends(record, session.getOwner(), session.getId(), session.getOpenedUnixMillis()));
    }

    /** Takes effect on this node at once. */
    synchronized void end(BrowserSession session) {
        List<SignOut> added = List.of(SignOut.newBuilder()
                .setSession(session.getId())
                .setOwner(session.getOwner())
                .setOpenedUnixMillis(session.getOpenedUnixMillis())
                .setExpiresUnixMillis(session.getExpiresUnixMillis())
                .build());
        include(added);
        unreplicated = SignOutTable.merge(unreplicated, added, wallMillis.getAsLong());
    }

    /** Adds the replicated sign-outs, and returns whether they differ from the last ones. */
    synchronized boolean learn(List<SignOut> replicated) {
        if (replicated.equals(learned)) {
            return false;
        }
        learned = replicated;
        include(replicated);
        return true;
    }

    List<SignOut> unreplicated() {
        return unreplicated;
    }

    synchronized void markReplicated(List<SignOut> committed) {
        Set<SignOut> done = Set.copyOf(committed);
        unreplicated =
                unreplicated.stream().filter(record -> !done.contains(record)).toList();
    }

    /** Blocks on the disk if anything has changed. */
    void save() throws IOException {
        store.commit(state -> {
            synchronized (this) {
                return state.clearSignOuts()
                        .addAllSignOuts(known)
                        .clearUnreplicatedSignOuts()
                        .addAllUnreplicatedSignOuts(unreplicated);
            }
        });
    }

    private void include(List<SignOut> added) {
        if (!added.isEmpty()) {
            known = SignOutTable.merge(known, added, wallMillis.getAsLong());
            byOwner = known.stream().collect(Collectors.groupingBy(SignOut::getOwner));
        }
    }
}
