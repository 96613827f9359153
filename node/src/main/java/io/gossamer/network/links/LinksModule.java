package io.gossamer.network.links;

import io.gossamer.aggregate.AnalysisReports;
import io.gossamer.aggregate.CheckReports;
import io.gossamer.aggregate.StorageReports;
import io.gossamer.aggregate.TargetReports;
import io.gossamer.aggregate.link.LinkMatrix;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.environment.NodeEnvironment;
import io.gossamer.core.events.Topic;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.membership.MembershipNode;
import io.gossamer.core.membership.transport.Addresses;
import io.gossamer.core.metrics.MetricsRegistry;
import io.gossamer.core.module.Limits;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.scheduler.Scheduler;
import io.gossamer.model.Arrivals;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.network.links.relay.PeerService;
import io.gossamer.network.links.relay.SummaryIntake;
import io.gossamer.network.links.relay.SummaryShipper;
import io.gossamer.network.links.relay.SummarySpool;
import io.gossamer.network.measure.HeardPeer;
import io.gossamer.network.measure.LinkRows;
import io.gossamer.network.probe.LinkMeter;
import io.gossamer.network.probe.Neighbours;
import io.gossamer.network.probe.reflector.ReflectorConfig;
import io.gossamer.proto.LinksRequest;
import io.gossamer.proto.PeerCheckRecord;
import io.gossamer.time.Clock;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Probes this node's neighbours, gossips the state of its links and sends their summaries to the voters. */
public final class LinksModule implements NodeModule {
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration EXPIRY_PERIOD = Duration.ofMinutes(1);

    /** A protocol or probe thread that is this late measures itself and not the network. */
    private static final long LATE_NANOS = 500_000_000L;

    /** In a large mesh the spool is replayed once in so many ticks, or a returning voter would get every member's spool at once. */
    private static final int LARGE_MESH_REPLAY_TICKS = 60;

    private static final long UNPROBED_NANOS = Duration.ofSeconds(15).toNanos();

    private final NodeContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final Topic<List<LinkSummary>> windows = new Topic<>("closed link windows");
    private final Topic<SummaryIntake.Delivery> deliveries = new Topic<>("summary deliveries");
    private final Tally aggregateTally = new Tally("aggregate");
    private final Intake intake = Intake.of(new LinkMatrix(aggregateTally), aggregateTally);
    private final CoordinateDesk coordinates;
    private final LinkMeter meter;
    private final Neighbours neighbours;
    private final LinkRows rows;
    private final SummaryShipper shipper;
    private final WindowReporter reporter;
    private final LinkView known;
    private final PictureTaker pictures;
    private final LinkService service;
    private long ticks;
    private volatile Supplier<List<PeerCheckRecord>> peerChecks = List::of;

    public LinksModule(
            NodeContext context,
            MembershipModule membership,
            ReplicationModule replication,
            SummarySpool spool,
            Executor spoolThread) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        GossamerConfig config = context.config();
        Clock clock = context.clock();
        NodeId self = context.self();
        long epoch = context.environment().epoch();
        MembershipNode node = membership.node();
        this.coordinates = new CoordinateDesk(self, node::rows, new Random(new SecureRandom().nextLong()));
        this.meter = new LinkMeter(
                self,
                epoch,
                config.probe(),
                clock,
                Addresses.bind(config.network().bind(), config.network().ports().stamp()),
                new MeterEvents(node::view, context.events(), this::onWindow, this::publishRowSoon));

        meter.configureReflector(config.section(ReflectorConfig.SECTION));
        this.neighbours = new Neighbours(self, config.probe(), meter, new SplittableRandom());
        this.rows = new LinkRows(self, epoch, meter::periodNanos);
        this.shipper = new SummaryShipper(
                self,
                context.environment().signer(),
                epoch,
                () -> replication.consensus().view().voterNodes(),
                node::alive,
                membership.channels(),
                this::onDelivery,
                spool,
                spoolThread,
                clock,
                context.scheduler().workers(),
                context.apiTally());
        shipper.useRelays(voter -> node.view()
                .member(self)
                .map(member -> membership.relays().plan().uplinks(member, voter))
                .orElse(List.of()));
        // Without a quorum the live member with the lowest id notifies, or this node if it is alone. Neither need be a
        // voter.
        shipper.useStandIns(() -> replication.consensus().view().quorum()
                ? List.of()
                : Stream.concat(Stream.of(self), node.alive().stream().limit(2)).toList());
        shipper.useZones(id -> node.view()
                .member(id)
                .map(member -> member.profile().zone().path())
                .orElse(""));
        this.reporter = new WindowReporter(self);
        this.known = new LinkView(
                clock,
                new LinkPicture(clock, intake.matrix(), config.probe().fullMeshMax()),
                () -> new LinkPicture.Heard(node.view(), meter.ownLinks(), node.rows()));
        this.pictures = new PictureTaker(
                clock,
                new PictureTaker.Sources(
                        node::view,
                        node::rows,
                        replication.consensus()::view,
                        replication.control()::view,
                        intake,
                        this::isSelfImpaired));
        this.service = new LinkService(
                clock,
                membership.directory(),
                membership.fanout(),
                replication::votersToAsk,
                known,
                coordinates::estimates);
    }

    @Override
    public void register(Registry registry) {
        service.register(registry.rpcs(), registry.http());
        registry.rpcs()
                .grpcOnly(
                        new PeerService(
                                context.self(),
                                membership.node()::isMember,
                                NodeEnvironment.verifier(),
                                this::onDelivery,
                                membership.channels(),
                                replication::applyForwarded,
                                context.clock(),
                                context.apiTally()),
                        Permission.PEER);
        membership.changes().subscribe(event -> context.scheduler().soon("probe planning", this::planProbes));

        watchLimits(registry.limits());
        registry.addProblems(this::addressProblems);
        MetricsRegistry metrics = registry.metrics();
        metrics.add(meter.tally(), coordinates.tally(), aggregateTally);
        LinkSeries series =
                new LinkSeries(metrics.meters(), context.config().api().linkMetrics(), metrics.tally());
        LinksRequest own =
                LinksRequest.newBuilder().setFrom(context.self().toString()).build();
        metrics.beforeScrape(() -> series.refresh(() -> service.localLinks(own).getLinksList()));
    }

    @Override
    public void start() {
        Scheduler scheduler = context.scheduler();
        scheduler.every(TICK, "probe planning", this::planProbes);
        scheduler.every(TICK, "link state gossip", this::publishRow);
        scheduler.every(TICK, "summary delivery", this::replaySpool);
        scheduler.every(
                EXPIRY_PERIOD,
                "link expiry",
                () -> intake.matrix().expire(context.clock().monotonicNanos()));
    }

    @Override
    public Runnable prepareReload(GossamerConfig config) {
        return () -> meter.configureReflector(config.section(ReflectorConfig.SECTION));
    }

    private void onWindow(List<LinkSummary> window, Optional<Arrivals> arrivals) {
        if (window.isEmpty()) {
            return;
        }
        windows.publish(window);
        MembershipView view = membership.view();
        boolean compact = membership.relays().isLargeMesh();
        WindowReporter.Report report = reporter.report(
                LinkSummary.withoutDetail(window),
                compact,
                view.members().size(),
                replication.control().view());
        Runnable ship = () -> shipper.ship(
                report.detailed(),
                report.healthy(),
                List.of(),
                peerChecks.get(),
                arrivals,
                Optional.of(context.disk().latest()));
        if (report.delay().isZero()) {
            ship.run();
        } else {
            context.scheduler().after(context.scheduler().background(), report.delay(), "summary delivery", ship);
        }
        context.scheduler().soon("coordinate update", () -> coordinates.onWindow(window));
    }

    /** A node behind NAT, or with several networks, may advertise an address that only it can reach. */
    private List<String> addressProblems() {
        long now = context.clock().monotonicNanos();
        List<HeardPeer> peers = meter.heardFrom();
        boolean neverProbed = peers.stream().allMatch(peer -> peer.heardNanos().isEmpty())
                && peers.stream()
                        .anyMatch(peer -> now - peer.expectedSinceNanos() > UNPROBED_NANOS + 3 * meter.periodNanos());
        return neverProbed && meter.ownLinks().stream().anyMatch(link -> link.state() == LinkState.UP)
                ? List.of("this node reaches its peers, but none has reached it at "
                        + membership.profile().stamp()
                        + ": set network.advertise to an address that they can reach, or open its ports")
                : List.of();
    }

    private void replaySpool() {
        if (!membership.relays().isLargeMesh()
                || Math.floorMod(ticks++ + context.self().high(), LARGE_MESH_REPLAY_TICKS) == 0) {
            shipper.tick();
        }
    }

    private void watchLimits(Limits limits) {
        String split = "the limit is fixed: split the mesh (docs/scale.md)";
        limits.watch(
                LinkMatrix.ORIGINS_MAX + " reporting nodes",
                "reports dropped",
                split,
                () -> aggregateTally.value("origins_refused", ""));
        limits.watch(
                LinkMatrix.LINKS_PER_ORIGIN_MAX + " links per node",
                "link summaries dropped",
                "lower probe.degree_max",
                () -> aggregateTally.value("summaries_refused", "links_per_origin"));
        limits.watch(
                TargetReports.REPORTS_MAX + " pairs of target and vantage point",
                "target results dropped",
                "probe targets from fewer nodes (--from)",
                () -> aggregateTally.value("target_reports_dropped", "full"));
        limits.watch(
                CheckReports.REPORTS_MAX + " checks of suspected nodes",
                "checks dropped",
                "alerts still fire, with less detail; " + split,
                () -> aggregateTally.value("check_reports_dropped", "full"));
        limits.watch(
                StorageReports.REPORTS_MAX + " storage reports",
                "reports dropped",
                split,
                () -> aggregateTally.value("storage_reports_dropped", "full"));
        limits.watch(
                (AnalysisReports.BYTES_MAX >> 20) + " MB of latency findings",
                "findings dropped",
                "latency_change may miss links; lower probe.degree_max",
                () -> aggregateTally.value("analysis_reports_dropped", "full"));
        limits.watch(
                SummaryShipper.SPOOLED_MAX + " spooled windows",
                "windows not sent to a voter",
                "`gossamer raft` shows which voter is unreachable",
                () -> context.apiTally().value("spool_dropped", "full"));
    }

    private void onDelivery(SummaryIntake.Delivery delivery, long receivedNanos, boolean replay) {
        intake.accept(delivery, receivedNanos, replay);
        deliveries.publish(delivery);
    }

    private void planProbes() {
        neighbours.follow(context.clock().monotonicNanos(), membership.view());
    }

    private void publishRowSoon() {
        context.scheduler().soon("link state gossip", this::publishRow);
    }

    private void publishRow() {
        MembershipView view = membership.node().view();
        rows.next(
                        context.clock().monotonicNanos(),
                        neighbours.told(),
                        meter.heardFrom(),
                        coordinates.own(),
                        LinkRows.Mesh.of(view))
                .ifPresent(due -> membership.node().publishRow(due.row(), due.urgent()));
    }

    public boolean isSelfImpaired() {
        return meter.loopLagP99Nanos() > LATE_NANOS;
    }

    /** How many links this node is to measure. Any thread. */
    public int linksWanted(MembershipView view) {
        return neighbours.planned(context.clock().monotonicNanos(), view);
    }

    /** Sets the source of the peer check results that are sent with each window. */
    public void setPeerChecks(Supplier<List<PeerCheckRecord>> source) {
        peerChecks = source;
    }

    /** Each closed window of this node's links. Published on the probe thread. */
    public Topic<List<LinkSummary>> windows() {
        return windows;
    }

    /** Summaries that this node receives as a voter, including its own and late replays. */
    public Topic<SummaryIntake.Delivery> deliveries() {
        return deliveries;
    }

    public LinkMeter meter() {
        return meter;
    }

    public SummaryShipper shipper() {
        return shipper;
    }

    public Intake intake() {
        return intake;
    }

    public LinkView known() {
        return known;
    }

    public PictureTaker pictures() {
        return pictures;
    }

    public LinkService service() {
        return service;
    }

    @Override
    public void close() {
        shipper.close();
        meter.close();
    }
}
