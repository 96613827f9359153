package io.gossamer.history;

import com.google.common.base.Throwables;
import io.gossamer.alerting.AlertingModule;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.Quotations;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.events.Topic;
import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.model.LinkSummary;
import io.gossamer.network.links.LinksModule;
import io.gossamer.network.targets.TargetsModule;
import io.gossamer.proto.AlertsRequest;
import io.gossamer.proto.Event;
import io.gossamer.proto.LogDeletionRecord;
import io.gossamer.proto.PastIncidentsReply;
import io.gossamer.storage.database.StorageException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** Stores closed windows, events and incidents, and answers queries about the past. */
public final class HistoryModule implements NodeModule {
    private final NodeContext context;
    private final HistoryStore store;
    private final ReplicationModule replication;
    private final LinksModule links;
    private final TargetsModule targets;
    private final HistoryService service;
    private final PastMatrix pastMatrix;
    private final MembershipModule membership;
    private final DeadLinks deadLinks;
    private final MeshNodes nodes;
    private final ArchiveService archiveService;
    private final Optional<Archiver> archiver;
    private final Topic<HistoryStore> restored = new Topic<>("restored history");

    public HistoryModule(
            NodeContext context,
            HistoryStore store,
            MembershipModule membership,
            ReplicationModule replication,
            LinksModule links,
            TargetsModule targets,
            AlertingModule alerting) {
        this.context = context;
        this.store = store;
        this.replication = replication;
        this.links = links;
        this.membership = membership;
        this.deadLinks = new DeadLinks(
                context.environment().epoch(), context.config().probe().fullMeshMax());
        this.targets = targets;
        WorkerPool readers = context.scheduler().readers();
        MemberDirectory members = membership.directory();
        LongSupplier aheadMillis = links.meter()::windowNamesAheadMillis;
        this.service = new HistoryService(
                members,
                membership.fanout(),
                readers,
                new LocalHistory(store, context.clock(), aheadMillis),
                replication.control()::view,
                targets::historyId,
                () -> replication.consensus().view().voters().stream()
                        .map(voter -> members.ref(voter.node()))
                        .toList());
        this.pastMatrix = new PastMatrix(
                members,
                membership.relays(),
                readers,
                new LocalPastMatrix(context.self(), store.reader(), context.clock(), aheadMillis),
                context.apiTally());
        AlertsRequest all = AlertsRequest.newBuilder().setIncludeResolved(true).build();
        this.archiver = store.archive()
                .map(archive -> new Archiver(
                        context,
                        archive,
                        membership::view,
                        replication.control()::view,
                        () -> alerting.service().localAlerts(all).getAlertsList()));
        this.nodes = new MeshNodes(
                members,
                membership.fanout(),
                membership.relays(),
                context.config().api().fanoutTimeout(),
                readers);
        this.archiveService = new ArchiveService(context, store, nodes, () -> {
            archiver.ifPresent(Archiver::onRestore);
            restored.publish(store);
        });
    }

    @Override
    public void register(Registry registry) {
        service.register(registry.rpcs());
        archiveService.register(registry.rpcs());
        registry.metrics().addAll(store::tallies);
        registry.addProblems(store::problems);
        links.service().setPastMatrix(pastMatrix::gather);
        links.windows().subscribe(window -> store.keep(deadLinks.onMeasured(window)));
        targets.history().subscribe(store::keep);
        archiver.ifPresent(feed -> {
            registry.addProblems(feed::problems);
            links.deliveries().subscribe(feed::onDelivery);
            replication.stateChanges().subscribe(view -> feed.onChange());
            context.events().listen(event -> feed.onChange());
        });
    }

    @Override
    public void start() {
        archiver.ifPresent(Archiver::start);
        context.scheduler().every(Duration.ofSeconds(5), "history of dead links", this::keepDeadLinks);
    }

    private void keepDeadLinks() {
        long nowMillis =
                context.clock().wallMillis() + Math.max(0, links.meter().windowNamesAheadMillis());
        List<LinkSummary> rows =
                deadLinks.due(membership.view(), context.clock().monotonicNanos(), nowMillis);
        if (!rows.isEmpty()) {
            store.keep(rows);
        }
    }

    @Override
    public Runnable prepareReload(GossamerConfig config) {
        return () -> archiver.ifPresent(Archiver::maintainSoon);
    }

    /** The archived alert with this id, and those that share its cause. */
    public CompletableFuture<PastIncidentsReply> relatedAlerts(String alertId) {
        return archiveService.relatedAlerts(alertId);
    }

    /** Erases what this node's events and archived incidents quote of deleted logs. Blocks. */
    public void eraseQuotations(List<LogDeletionRecord> deletions) throws StorageException, InterruptedException {
        UnaryOperator<Event> erase = event -> Quotations.erase(event, deletions);
        context.events().rewrite(erase);
        store.rewriteEvents(erase);
        try {
            if (archiver.isPresent()) {
                archiver.get().eraseQuotations(deletions).get();
            }
        } catch (ExecutionException e) {
            throw new StorageException(String.valueOf(Throwables.getRootCause(e).getMessage()), e);
        }
    }

    /** The store, each time that a backup has been merged into it. */
    public Topic<HistoryStore> restored() {
        return restored;
    }

    public HistoryStore store() {
        return store;
    }

    public MeshNodes nodes() {
        return nodes;
    }

    @Override
    public void close() {
        archiveService.close();
        archiver.ifPresent(Archiver::close);
    }
}
