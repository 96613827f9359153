package io.gossamer.daemon.exporters;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.events.Topic;
import io.gossamer.core.http.HttpRoutes;
import io.gossamer.core.http.JsonApi;
import io.gossamer.core.http.Operation;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.http.stream.Downloads;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.Permission;
import io.gossamer.model.RaftView;
import io.gossamer.network.links.LinksModule;
import io.gossamer.network.targets.TargetsModule;
import io.gossamer.proto.MatrixRequest;
import io.gossamer.services.requests.LoggedMinute;
import io.gossamer.telemetry.TelemetryModule;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;

/** Exports measurements to Prometheus and the topology to SDN controllers. */
public final class MonitoringModule implements NodeModule {
    private static final String HOST_META =
            "<XRD xmlns='http://docs.oasis-open.org/ns/xri/xrd-1.0'><Link rel='restconf' href='/restconf'/></XRD>\n";
    private static final int TOPOLOGY_READERS_MAX = 2;

    private final NodeContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final LinksModule links;
    private final TargetsModule targets;
    private final TelemetryModule telemetry;
    private final Topic<LoggedMinute> loggedRequests;

    public MonitoringModule(
            NodeContext context,
            MembershipModule membership,
            ReplicationModule replication,
            LinksModule links,
            TargetsModule targets,
            TelemetryModule telemetry,
            Topic<LoggedMinute> loggedRequests) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        this.links = links;
        this.targets = targets;
        this.telemetry = telemetry;
        this.loggedRequests = loggedRequests;
    }

    @Override
    public void register(Registry registry) {
        MeshSeries series = new MeshSeries(context, registry.metrics(), membership::view, replication.control()::view);
        // Off the probing thread, which must never wait for a scrape.
        links.windows()
                .subscribe(window -> context.scheduler().soon("link metrics", () -> series.onLinkWindow(window)));
        targets.windows()
                .subscribe(window -> context.scheduler().soon("target metrics", () -> series.onTargetWindow(window)));
        telemetry.spans().subscribe(series::onSpans);
        loggedRequests.subscribe(minute -> series.onLoggedRequests(minute.requests()));
        registry.metrics()
                .beforeScrape(
                        () -> series.refresh(replication.consensus().view().role() == RaftView.Role.LEADER));

        HttpRoutes http = registry.http();
        http.get(
                        JsonApi.PREFIX + "/prometheus-targets",
                        Permission.READ,
                        call -> HttpReply.json(
                                ServiceDiscovery.targets(membership.directory().view())))
                .serves(Operation.other("The members, for Prometheus' HTTP service discovery.", Operation.Reply.ARRAY));
        http.get(
                "/.well-known/host-meta",
                Permission.READ,
                call -> new HttpReply(200, "application/xrd+xml", HOST_META.getBytes(UTF_8), Map.of()));
        http.stream(
                "/restconf/data/ietf-network:networks",
                Permission.READ,
                new Downloads(
                        TOPOLOGY_READERS_MAX,
                        context.apiTally(),
                        call -> new Downloads.Download("application/yang-data+json", Map.of(), this::writeTopology)));
    }

    private void writeTopology(OutputStream out) throws IOException {
        TopologyWriter.write(
                context.config().network().cluster(),
                links.service()
                        .matrix(MatrixRequest.newBuilder().setMeasuredOnly(true).build())
                        .join(),
                out);
    }
}
