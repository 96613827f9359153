package io.gossamer.alerting;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alert.rule.DetectorRegistry;
import io.gossamer.config.GossamerConfig;
import io.gossamer.events.Topic;
import io.gossamer.links.LinksModule;
import io.gossamer.membership.MembershipModule;
import io.gossamer.model.Tally;
import io.gossamer.module.NodeContext;
import io.gossamer.module.NodeModule;
import io.gossamer.module.Registry;
import io.gossamer.replication.ReplicationModule;

/** Evaluates alert rules once a second and sends notifications. */
public final class AlertingModule implements NodeModule {
    private final NodeContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final Tally tally = new Tally("alert");
    private final Topic<MeshPicture> evaluations = new Topic<>("alert evaluations");
    private final DetectorRegistry detectors = new DetectorRegistry();
    private final AlertLoop loop;
    private final AlertService service;

    public AlertingModule(
            NodeContext context, MembershipModule membership, ReplicationModule replication, LinksModule links) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        this.loop = new AlertLoop(new AlertLoop.Setup(
                context.clock(),
                replication.consensus(),
                links.pictures()::take,
                configure(context.config()),
                new LocalAlertKeeper(
                        context.environment().localAlertsFile(),
                        context.scheduler().files()),
                evaluations::publish));
        this.service =
                new AlertService(context.clock(), membership.directory(), membership.fanout(), replication, loop);
    }

    private AlertParts configure(GossamerConfig config) {
        return AlertParts.of(
                config,
                detectors,
                replication.control(),
                replication.stateTime(),
                replication.consensus()::propose,
                context.clock(),
                tally);
    }

    @Override
    public void register(Registry registry) {
        service.register(registry.rpcs());
        registry.metrics().add(tally);
        registry.metrics().addAll(loop::tallies);
        registry.addProblems(
                () -> loop.parts().differenceTo(replication.control().view().receivers()).stream()
                        .toList());
        membership.changes().subscribe(event -> loop.lookSoon());
    }

    @Override
    public void start() {
        replication.stateChanges().subscribe(new AlertEvents(context.events())::onControl);
        loop.start();
    }

    @Override
    public Runnable prepareReload(GossamerConfig config) {
        AlertParts parts = configure(config);
        return () -> loop.use(parts);
    }

    /** The snapshot of each evaluation. Published on every node, on the alert thread. */
    public Topic<MeshPicture> evaluations() {
        return evaluations;
    }

    /** Where other modules and plug-ins add their rules. */
    public DetectorRegistry detectors() {
        return detectors;
    }

    public AlertService service() {
        return service;
    }

    @Override
    public void close() {
        loop.close();
    }
}
