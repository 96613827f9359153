package io.gossamer.network.paths;

import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.scheduler.Scheduler;
import io.gossamer.network.links.LinksModule;
import java.time.Duration;

/** Traces the routes of this node's links, and checks suspected members by TCP and ICMP. */
public final class PathsModule implements NodeModule {
    private static final Duration TICK = Duration.ofSeconds(1);

    private final NodeContext context;
    private final LinksModule links;
    private final PathTracker paths;
    private final PeerCheckTracker checks;
    private final PathService service;

    public PathsModule(NodeContext context, MembershipModule membership, LinksModule links) {
        this.context = context;
        this.links = links;
        Scheduler scheduler = context.scheduler();
        this.paths = new PathTracker(
                context.clock(),
                context.self(),
                links.meter(),
                membership::view,
                context.events(),
                scheduler.background());
        this.checks = new PeerCheckTracker(new PeerCheckTracker.Parts(
                context.clock(),
                scheduler.apiLoop().next(),
                links.meter(),
                membership::view,
                links::isSelfImpaired,
                paths,
                links.shipper(),
                links.intake(),
                context.events(),
                scheduler.background()));
        this.service = new PathService(membership.directory(), membership.fanout(), paths);
    }

    @Override
    public void register(Registry registry) {
        service.register(registry.rpcs());
        registry.metrics().add(checks.tally());
        paths.onTraced(checks::onNews);
        links.setPeerChecks(checks::records);
        links.service().decorate(reply -> checks.addTo(reply, context.self()));
    }

    @Override
    public void start() {
        context.scheduler().every(TICK, "path tracing", paths::beat);
        context.scheduler().every(TICK, "peer checks", checks::beat);
    }

    @Override
    public void close() {
        checks.close();
    }
}
