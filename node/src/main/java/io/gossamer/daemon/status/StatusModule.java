package io.gossamer.daemon.status;

import io.gossamer.alerting.AlertingModule;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.environment.Version;
import io.gossamer.core.http.HttpRoutes;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.metrics.MetricsRegistry;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.network.links.LinkTotals;
import io.gossamer.network.links.LinksModule;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.StatusReply;
import io.gossamer.proto.StatusRequest;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reports how this node and the mesh are: status, health checks and metrics. */
public final class StatusModule implements NodeModule {
    private static final Duration LIMIT_CHECK_PERIOD = Duration.ofSeconds(30);

    private final NodeContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final LinksModule links;
    private final AlertingModule alerting;
    private final NodeStatus node;

    public StatusModule(
            NodeContext context,
            MembershipModule membership,
            ReplicationModule replication,
            LinksModule links,
            AlertingModule alerting) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        this.links = links;
        this.alerting = alerting;
        GossamerConfig config = context.config();
        this.node = new NodeStatus(
                context.clock(),
                new NodeStatus.Sources(
                        context.self(),
                        config.node().name(),
                        config.node().zone().path(),
                        config.network().cluster(),
                        Version.get(),
                        context.dataDirectory(),
                        membership.node(),
                        replication.consensus(),
                        links.meter(),
                        context.disk(),
                        links::linksWanted,
                        () -> replication.storedMesh().meshId()));
    }

    @Override
    public void register(Registry registry) {
        registry.rpcs()
                .async(MeshGrpc.getStatusMethod(), Permission.READ, (request, caller) -> status(registry, request));

        registry.addProblems(() -> registry.limits().reached(context.clock().monotonicNanos()));
        context.scheduler()
                .every(
                        LIMIT_CHECK_PERIOD,
                        "limit check",
                        () -> registry.limits().reached(context.clock().monotonicNanos()));
        CountedLimits.watch(registry.limits(), registry.metrics());
        MetricsRegistry metrics = registry.metrics();
        NodeMetrics gauges = new NodeMetrics(metrics.meters(), node);
        metrics.beforeScrape(() -> gauges.refresh(localStatus(registry), replication.raft()));

        // Monitoring systems know a node by any name, and take a refusal for a dead node.
        HttpRoutes http = registry.http();
        http.get("/livez", Permission.PUBLIC, call -> HttpReply.text("ok\n"))
                .anyHost()
                .onEventLoop();
        http.get("/readyz", Permission.PUBLIC, call -> readiness(node.notReady(), node.undecided()))
                .anyHost();
        http.get("/metrics", Permission.READ, call -> scrape(metrics, call.caller()))
                .anyHost();
    }

    private CompletableFuture<StatusReply> status(Registry registry, StatusRequest request) {
        NodeRef wanted = membership.directory().resolveOrSelf(request.getNode());
        if (membership.directory().isSelf(wanted)) {
            StatusReply status = localStatus(registry);
            return request.getCheckStop()
                    ? replication
                            .consensus()
                            .stopRisk()
                            .thenApply(risk -> status.toBuilder()
                                    .setStopRisk(risk.orElse(""))
                                    .build())
                    : CompletableFuture.completedFuture(status);
        }
        Fanout fanout = membership.fanout();
        return fanout.one(
                        wanted,
                        Fanout.call(
                                MeshGrpc.getStatusMethod(),
                                request.toBuilder().clearNode().build()))
                .exceptionally(failure -> {
                    throw fanout.refused(wanted, failure);
                });
    }

    StatusReply localStatus(Registry registry) {
        return localStatus(registry, links.known().totals());
    }

    StatusReply localStatus(Registry registry, LinkTotals totals) {
        StatusReply.Builder status = node.status(totals, alerting.service().counts(), registry.problems()).toBuilder();
        registry.fillStatus(status);
        return status.build();
    }

    /** A Raft problem is shown, but does not make the node unready. */
    static HttpReply readiness(Optional<String> notReady, Optional<String> raftProblem) {
        if (notReady.isPresent()) {
            return HttpReply.error(503, notReady.get(), "GET /api/v1/status has details", Map.of("retry-after", "1"));
        }
        return HttpReply.text(
                "ok\n" + raftProblem.map(problem -> problem + "\n").orElse(""));
    }

    private static HttpReply scrape(MetricsRegistry metrics, Caller caller) {
        String text = caller.header("x-prometheus-scrape-timeout-seconds").isPresent()
                        && caller.remote() instanceof InetSocketAddress scraper
                ? metrics.scrape(scraper.getHostString())
                : metrics.scrape();
        return new HttpReply(
                200, "text/plain; version=0.0.4; charset=utf-8", text.getBytes(StandardCharsets.UTF_8), Map.of());
    }
}
