package io.gossamer.core.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.grpc.GrpcServer;
import io.gossamer.model.Capability;
import io.gossamer.model.Endpoint;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.Tally;
import io.gossamer.model.Zone;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.StatusReply;
import io.gossamer.proto.StatusRequest;
import io.gossamer.proto.Unreached;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every member answers 1, and relays add up. */
@Timeout(120)
@Tag("slow")
class RelayedQueryTest {
    private static final int SIZE = 25;
    private static final int DIRECT_MAX = 8;

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final WorkerPool workers = new WorkerPool(Niceness.threads("test-worker"), 3, new Tally("pool"));
    private final Map<NodeId, Endpoint> world = new ConcurrentHashMap<>();
    private final Map<NodeId, Node> nodes = new ConcurrentHashMap<>();
    private MembershipView view;
    private Node asker;
    private volatile Runnable onRequest = () -> {};

    private final class Node {
        final Tally tally = new Tally("api");
        final PeerChannels peers = new PeerChannels(id -> Optional.ofNullable(world.get(id)), loops, workers, tally);
        final Relays relays =
                new Relays(this::ownView, DIRECT_MAX, new Fanout(peers, Duration.ofSeconds(20), tally), tally);
        final RelayedQuery<StatusRequest, StatusReply> query = relays.declare(
                MeshGrpc.getStatusMethod(),
                (request, replies) -> count(
                        replies.stream().mapToInt(StatusReply::getAlertsFiring).sum()));
        final GrpcServer server;
        final NodeId id;

        Node(NodeId id) throws BindFailure {
            this.id = id;
            RpcRegistry rpcs = new RpcRegistry();
            relays.register(rpcs);
            rpcs.unary(MeshGrpc.getStatusMethod(), Permission.READ, (request, caller) -> {
                onRequest.run();
                return count(1);
            });
            server = new GrpcServer(
                    GrpcServer.Settings.of(Optional.of("127.0.0.1"), 0),
                    loops,
                    workers,
                    rpcs.all(),
                    new LocalAccessPolicy(() -> false),
                    tally);
            server.start();
            world.put(id, new Endpoint("127.0.0.1", server.port()));
        }

        private MembershipView ownView() {
            return view.member(id).isEmpty()
                    ? view
                    : new MembershipView(1, id, new NodeId(0, 1), view.members(), Optional.empty(), false, 0);
        }
    }

    private record Outcome(int sum, List<String> answered, List<String> unreached) {}

    private static StatusReply count(int value) {
        return StatusReply.newBuilder().setAlertsFiring(value).build();
    }

    private static MembershipView view(int size, int zones, long capabilities) {
        Random random = new Random(1);
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            NodeProfile profile = new NodeProfile(
                    "n" + i,
                    new Zone("z" + i % zones),
                    "127.0.0.1",
                    new NodePorts(1, 1, 1, 1, 1),
                    Map.of(),
                    "0.3.0",
                    0,
                    Optional.empty(),
                    capabilities);
            members.add(new Member(
                    new NodeId(random.nextLong(), random.nextLong()), profile, MemberState.ALIVE, 1, 0, List.of(), 0));
        }
        return new MembershipView(1, members.get(0).id(), new NodeId(0, 1), members, Optional.empty(), false, 0);
    }

    @BeforeEach
    void start() throws BindFailure {
        view = view(SIZE, 2, Capability.all());
        for (Member member : view.members()) {
            nodes.put(member.id(), new Node(member.id()));
        }
        asker = new Node(new NodeId(0, 2));
    }

    @AfterEach
    void stop() {
        asker.peers.close();
        asker.server.close();
        nodes.values().forEach(node -> node.peers.close());
        nodes.values().forEach(node -> node.server.close());
        workers.close();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    private CompletableFuture<Outcome> ask(int members, Duration timeout) {
        List<NodeRef> refs = view.members().stream()
                .limit(members)
                .map(member ->
                        NodeRef.newBuilder().setId(member.id().toString()).build())
                .toList();
        AtomicInteger sum = new AtomicInteger();
        List<String> answered = new ArrayList<>();
        return asker.query
                .gather(refs, StatusRequest.getDefaultInstance(), timeout, (from, reply) -> {
                    sum.addAndGet(reply.getAlertsFiring());
                    from.forEach(member -> answered.add(member.getId()));
                })
                .thenApply(unreached -> new Outcome(
                        sum.get(),
                        answered,
                        unreached.stream()
                                .map(Unreached::getNode)
                                .map(NodeRef::getId)
                                .toList()));
    }

    private Outcome askAll() {
        return ask(SIZE, Duration.ofSeconds(20)).join();
    }

    private NodeId firstRelay() {
        return asker.relays.plan().groups().get(0).relays().get(0);
    }

    @Test
    void relaysMergeAndBoundTheConnections() {
        Outcome outcome = askAll();

        assertThat(outcome.sum()).isEqualTo(SIZE);
        assertThat(outcome.answered()).hasSize(SIZE).doesNotHaveDuplicates();
        assertThat(asker.peers.open()).isLessThan(SIZE / 2);
    }

    @Test
    void fewMembersAreCalledDirectly() {
        assertThat(ask(DIRECT_MAX, Duration.ofSeconds(20)).join().sum()).isEqualTo(DIRECT_MAX);
        assertThat(nodes.values()).allMatch(node -> node.tally.value("queries_relayed", "") == 0);
    }

    @Test
    void aMemberBehindARelayIsNamedWhenItDoesNotAnswer() {
        NodeId gone = view.members().stream()
                .map(Member::id)
                .filter(id -> !asker.relays.plan().relaysOf(id).contains(id))
                .findFirst()
                .orElseThrow();
        nodes.get(gone).server.close();

        Outcome outcome = askAll();

        assertThat(outcome.unreached()).containsExactly(gone.toString());
        assertThat(outcome.sum()).isEqualTo(SIZE - 1);
    }

    @Test
    void aRelayThatLosesItsConnectionMidQueryIsBypassed() {
        NodeId relay = firstRelay();
        AtomicInteger cuts = new AtomicInteger();
        onRequest = () -> {
            if (nodes.get(relay).tally.value("queries_relayed", "") > 0 && cuts.getAndIncrement() == 0) {
                asker.peers.abort(relay);
            }
        };

        Outcome outcome = askAll();

        assertThat(asker.tally.value("relays_bypassed", "query")).isPositive();
        assertThat(outcome.unreached()).isSubsetOf(relay.toString());
        assertThat(outcome.answered()).doesNotHaveDuplicates().hasSize(outcome.sum());
        assertThat(outcome.sum() + outcome.unreached().size()).isEqualTo(SIZE);
    }

    @Test
    void aHungRelayIsBypassedAndNamed() throws Exception {
        askAll();
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            world.put(firstRelay(), new Endpoint("127.0.0.1", silent.getLocalPort()));

            Outcome outcome = ask(SIZE, Duration.ofSeconds(3)).join();

            assertThat(outcome.unreached()).containsExactly(firstRelay().toString());
            assertThat(outcome.sum()).isEqualTo(SIZE - 1);
        }
    }

    private List<Unreached> sendToAsker(Node from) {
        NodeRef voter = NodeRef.newBuilder().setId(asker.id.toString()).build();
        return from.query.sendToVoter(voter, StatusRequest.getDefaultInstance()).join();
    }

    @Test
    void aVoterThatEveryMemberCallsHasOneConnectionPerGroup() {
        AtomicInteger calls = new AtomicInteger();
        onRequest = calls::incrementAndGet;

        nodes.values().forEach(node -> assertThat(sendToAsker(node)).isEmpty());

        assertThat(calls).hasValue(SIZE);
        assertThat(asker.tally.value("connections", ""))
                .isEqualTo(asker.relays.plan().groups().size());
    }

    @Test
    void aCallToAVoterArrivesWhenAllRelaysAreDead() {
        RelayPlan plan = asker.relays.plan();
        plan.groups()
                .forEach(group ->
                        group.relays().forEach(relay -> nodes.get(relay).server.close()));
        AtomicInteger calls = new AtomicInteger();
        onRequest = calls::incrementAndGet;

        nodes.values().forEach(node -> assertThat(sendToAsker(node)).isEmpty());

        assertThat(calls).hasValue(SIZE);
    }

    @Test
    void groupsStayNearTheSquareRootWhateverTheZones() {
        for (int zones : List.of(1, 5, 140, 2_500)) {
            MembershipView large = view(5_000, zones, Capability.all());
            RelayPlan plan = RelayPlan.of(large, 128);

            assertThat(plan.groups())
                    .hasSizeBetween(70, 142)
                    .allMatch(group -> group.relays().size() == 2);
            assertThat(large.members())
                    .allMatch(member -> plan.groupOf(member.id()).isPresent());
            NodeId voter = new NodeId(0, 2);
            assertThat(large.members().stream()
                            .map(member -> plan.uplinks(member, voter).stream()
                                    .findFirst()
                                    .orElse(member.id()))
                            .distinct())
                    .as("the members that call a voter")
                    .hasSameSizeAs(plan.groups());
        }
    }
}
