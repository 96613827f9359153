package io.gossamer.history;

import io.gossamer.api.WorkerPool;
import io.gossamer.blackbox.TargetsModule;
import io.gossamer.links.LinksModule;
import io.gossamer.membership.MembershipModule;
import io.gossamer.module.NodeContext;
import io.gossamer.module.NodeModule;
import io.gossamer.module.Registry;
import io.gossamer.replication.ReplicationModule;
import java.util.function.LongSupplier;

/** Stores closed windows and answers queries about the past. */
public final class HistoryModule implements NodeModule {
    private final HistoryStore store;
    private final LinksModule links;
    private final TargetsModule targets;
    private final HistoryService service;
    private final PastMatrix pastMatrix;

    public HistoryModule(
            NodeContext context,
            HistoryStore store,
            MembershipModule membership,
            ReplicationModule replication,
            LinksModule links,
            TargetsModule targets) {
        this.store = store;
        this.links = links;
        this.targets = targets;
        WorkerPool readers = context.scheduler().readers();
        LongSupplier aheadMillis = links.meter()::windowNamesAheadMillis;
        this.service = new HistoryService(
                membership.directory(),
                membership.fanout(),
                readers,
                new LocalHistory(store.reader(), context.clock(), aheadMillis),
                replication.control()::view,
                targets::historyId);
        this.pastMatrix = new PastMatrix(
                membership.directory(),
                membership.fanout(),
                readers,
                new LocalPastMatrix(context.self(), store.reader(), context.clock(), aheadMillis),
                context.apiTally());
    }

    @Override
    public void register(Registry registry) {
        service.register(registry.rpcs());
        registry.metrics().addAll(store::tallies);
        links.service().setPastMatrix(pastMatrix::gather);
        links.windows().subscribe(store::keep);
        targets.windows().subscribe(store::keep);
    }

    public HistoryService service() {
        return service;
    }

    public HistoryStore store() {
        return store;
    }
}
