package io.gossamer.core.membership;

import io.gossamer.config.EdgeConfig;
import io.gossamer.config.GossamerConfig;
import io.gossamer.config.ScaleConfig;
import io.gossamer.core.environment.NodeEnvironment;
import io.gossamer.core.environment.StartupException;
import io.gossamer.core.environment.Version;
import io.gossamer.core.events.Topic;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.PeerChannels;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.Relays;
import io.gossamer.core.scheduler.Scheduler;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.Zone;
import io.gossamer.proto.DepartureRecord;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.swim.MembershipEvent;
import io.gossamer.swim.Swim;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Gossip membership, this node's advertised profile, and the channels to other members. */
public final class MembershipModule implements NodeModule {

    /** A new address must be gossiped before suspicion of this node turns into a verdict. */
    private static final Duration ADDRESS_CHECK_PERIOD = Duration.ofSeconds(2);

    /** Peers are saved early so that a node that crashes just after joining can rejoin. */
    private static final Duration SAVE_PERIOD = Duration.ofSeconds(2);

    private final NodeContext context;
    private final Topic<MembershipEvent> changes = new Topic<>("membership changes");
    private final MembershipNode node;
    private final MemberDirectory directory;
    private final PeerChannels channels;
    private final Fanout fanout;
    private final Relays relays;
    private final ChangeOrders orders;
    private final AddressKeeper address;
    private final SeedDiscovery seeds;
    private final PeerPersistence persistence;
    private final RefusedNodes refused;
    private volatile @Nullable OwnProfile profile;

    public MembershipModule(NodeContext context) {
        this.context = context;
        Scheduler scheduler = context.scheduler();
        this.node = MembershipNode.of(
                context.config(),
                context.environment(),
                new ProtocolLoop(scheduler.loops().next(), context.clock()),
                changes::publish);
        this.directory = new MemberDirectory(node::view);
        this.channels =
                new PeerChannels(node::grpcEndpoint, scheduler.apiLoop(), scheduler.workers(), context.apiTally());
        this.fanout = new Fanout(channels, context.config().api().fanoutTimeout(), context.apiTally());
        this.relays = new Relays(
                node::view, context.config().section(ScaleConfig.SECTION).directMax(), fanout, context.apiTally());
        this.orders = new ChangeOrders(
                directory, ChangeOrders.seal(context.environment().keys()), context.apiTally());
        this.refused = new RefusedNodes(node::view, context.clock());
        this.persistence = new PeerPersistence(context, node);
        this.address =
                new AddressKeeper(context.configs(), this::ownProfile, persistence, context.events(), this::publish);
        this.seeds = new SeedDiscovery(context, node, address);
    }

    @Override
    public void register(Registry registry) {
        MembershipEvents events = new MembershipEvents(context, node.view());
        changes.subscribe(event -> events.record(event, node.view()));
        changes.subscribe(this::reconnectOnReturn);
        registry.addProblems(() -> events.problems(directory.view()));
        changes.subscribe(event -> {
            if (event instanceof MembershipEvent.ReleaseRefused old) {
                refused.add(old.node(), old.profile());
            }
        });
        registry.addProblems(refused::problems);
        relays.register(registry.rpcs());
        registry.limits()
                .watch(
                        "timeouts in one query",
                        "members not asked",
                        "the reply names them; check why so many members are silent, or raise api.fanout_timeout",
                        () -> context.apiTally().value("peer_calls_skipped", ""));
        registry.metrics().addAll(node::tallies);
        registry.metrics().add(seeds.tally());

        FlightRecorder recorder = new FlightRecorder(
                context.dataDirectory().resolve("debug"),
                context.clock(),
                context.scheduler().background());
        registry.rpcs().async(MeshGrpc.getJoinMethod(), Permission.ADMIN, (request, caller) -> seeds.join(request));
        registry.rpcs()
                .async(MeshGrpc.getDebugDumpMethod(), Permission.ADMIN, (request, caller) -> recorder.dump(node));
    }

    /** Not after a brief absence: TCP has not backed off far, and a wave of new connections would overload a starved host again. */
    private void reconnectOnReturn(MembershipEvent event) {
        if (event instanceof MembershipEvent.Returned returned && !returned.brief()) {
            channels.renew(returned.member());
        }
    }

    /** Starts gossiping. Called once all ports are bound, because the profile advertises them. */
    public void announce(NodePorts ports, MembershipNode.StoredMesh mesh) throws StartupException {
        NodeEnvironment environment = context.environment();
        profile = OwnProfile.of(
                context.config().node(),
                chooseAddress(),
                ports,
                Version.get(),
                context.clock().wallMillis(),
                context.config().section(EdgeConfig.SECTION).traits());
        node.start(
                new Swim.Self(environment.signer(), environment.epoch(), profile()), mesh, persistence.peersToCall());
    }

    private String chooseAddress() throws StartupException {
        try {
            return address.choose().address();
        } catch (IOException unknown) {
            throw new StartupException(
                    "cannot determine the address to advertise: " + unknown.getMessage() + "; set network.advertise",
                    unknown);
        }
    }

    @Override
    public void start() {
        Scheduler scheduler = context.scheduler();
        scheduler.every(scheduler.files(), SAVE_PERIOD, "peer list save", persistence::save);
        scheduler.every(ADDRESS_CHECK_PERIOD, "address check", () -> {
            if (!address.isStillHere()) {
                scheduler.after(scheduler.names(), Duration.ZERO, "address lookup", address::find);
            }
        });
        seeds.start();
    }

    @Override
    public Runnable prepareReload(GossamerConfig config) {
        return () -> {
            publish(ownProfile().described(config.node()));
            seeds.resolveSoon();
        };
    }

    /** What this node advertises. Available once modules start. */
    public NodeProfile profile() {
        return ownProfile().get();
    }

    private OwnProfile ownProfile() {
        OwnProfile own = profile;
        if (own == null) {
            throw new IllegalStateException("this node is still starting");
        }
        return own;
    }

    /** Advertises a zone and tags that were discovered, unless the configuration has its own. Returns whether they fit. */
    public boolean describeHost(String zone, Map<String, String> tags) {
        try {
            if (ownProfile().setDefaults(new Zone(zone), tags)) {
                publish(ownProfile().described(context.config().node()));
            }
            return profile().tags().keySet().containsAll(tags.keySet());
        } catch (IllegalArgumentException overlongZone) {
            return false;
        }
    }

    public void advertiseRaftRole(Optional<NodeProfile.RaftSeat> role) {
        publish(ownProfile().seated(role));
    }

    private void publish(NodeProfile changed) {
        node.change((machine, now) -> machine.updateProfile(now, changed));
    }

    /** Sets the members that left or were forgotten; they are not expected back after a restart. */
    public void setDepartures(Map<NodeId, DepartureRecord> departures) {
        persistence.setDepartures(departures);
    }

    /** Erases the mesh id after this node has left. The peers of a mesh that goes on are kept, for the next start. Blocks on the disk. */
    public void forgetMesh(boolean meshEnds) {
        persistence.leave(meshEnds);
    }

    /** The latest membership snapshot. */
    public MembershipView view() {
        return node.view();
    }

    /** Published on the protocol thread, after {@link #view} shows the change. */
    public Topic<MembershipEvent> changes() {
        return changes;
    }

    public RefusedNodes refused() {
        return refused;
    }

    public MembershipNode node() {
        return node;
    }

    public MemberDirectory directory() {
        return directory;
    }

    public PeerChannels channels() {
        return channels;
    }

    public Fanout fanout() {
        return fanout;
    }

    public Relays relays() {
        return relays;
    }

    public ChangeOrders orders() {
        return orders;
    }

    @Override
    public void close() {
        node.close();
        channels.close();
    }
}
