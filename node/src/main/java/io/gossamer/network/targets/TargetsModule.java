package io.gossamer.network.targets;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.events.Topic;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.network.links.LinksModule;
import io.gossamer.proto.TargetsReply;
import io.gossamer.proto.TargetsRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Probes targets outside the mesh, and manages their replicated list. */
public final class TargetsModule implements NodeModule {
    private final Topic<MeshPicture> evaluations;
    private final Topic<List<LinkSummary>> windows = new Topic<>("closed target windows");
    private final Topic<List<LinkSummary>> history = new Topic<>("target history");
    private final TargetScheduler scheduler;
    private final TargetCatalog catalog;
    private final Supplier<MeshPicture> picture;
    private final TargetService service;

    public TargetsModule(
            NodeContext context,
            MembershipModule membership,
            ReplicationModule replication,
            LinksModule links,
            Topic<MeshPicture> evaluations,
            Predicate<String> onStatusPage) {
        this.evaluations = evaluations;
        this.scheduler = new TargetScheduler(
                context.self(),
                context.environment().epoch(),
                context.scheduler().apiLoop().next(),
                context.scheduler().lookups(),
                context.clock(),
                links::isSelfImpaired,
                windows::publish,
                history::publish,
                links.shipper()::shipTargets);
        this.picture = links.pictures()::takeOfTargets;
        this.catalog = new TargetCatalog(picture, replication.control()::view, replication.decisions(), onStatusPage);
        this.service = new TargetService(catalog, scheduler, membership.fanout(), replication::votersToAsk);
    }

    @Override
    public void register(Registry registry) {
        service.register(registry.rpcs());
        registry.metrics().add(scheduler.tally());
        registry.limits()
                .watch(
                        "512 target probes in flight",
                        "probes skipped",
                        "spread the targets over more nodes (--from), or probe them less often (--every)",
                        () -> scheduler.tally().value("probes_skipped", "in_flight"));
        evaluations.subscribe(scheduler::onLook);
        registry.addProblems(() -> UnmeasuredTargets.problems(picture.get(), scheduler.lastWindow()));
    }

    /** The id under which a target's windows are stored. Throws if there is no such target. */
    public NodeId historyId(String name) {
        return catalog.historyId(name);
    }

    /** Targets, with the results that a voter knows. Throws if the request names one that does not exist. */
    public CompletableFuture<TargetsReply> targets(TargetsRequest request) {
        return service.targets(request);
    }

    /** Closed windows of the targets that this node probes, as links to their {@link #historyId}. Published on the API loop. */
    public Topic<List<LinkSummary>> windows() {
        return windows;
    }

    /** The same windows as they are to be stored: see {@link CutOffFilter}. Published on any thread. */
    public Topic<List<LinkSummary>> history() {
        return history;
    }

    @Override
    public void close() {
        scheduler.close();
    }
}
