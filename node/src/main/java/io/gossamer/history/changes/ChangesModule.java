package io.gossamer.history.changes;

import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.Caller;
import io.gossamer.history.HistoryStore;
import io.gossamer.mirror.MirrorModule;
import io.gossamer.storage.archive.HistoryArchive;
import java.util.function.Consumer;

/** Keeps the list of changes. Other modules record into it through {@link #log}. */
public final class ChangesModule implements NodeModule {
    private final ChangeLog log;
    private final Consumer<Caller> admit;

    /** @param admit throws for a caller that may not send telemetry */
    public ChangesModule(
            NodeContext context,
            HistoryStore store,
            MembershipModule membership,
            Consumer<Caller> admit,
            MirrorModule mirror) {
        this.admit = admit;
        log = new ChangeLog(context, membership, new ChangeStore(store.archive().map(HistoryArchive::events)), mirror);
    }

    @Override
    public void register(Registry registry) {
        log.register(registry, admit);
    }

    public ChangeLog log() {
        return log;
    }
}
