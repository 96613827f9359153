package io.gossamer.core.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.Endpoint;
import io.gossamer.model.NodeId;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.Unreached;
import io.gossamer.waiting.Eventually;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class FanoutTest {
    private static final Fanout.Call<HealthCheckResponse> CHECK =
            Fanout.call(HealthGrpc.getCheckMethod(), HealthCheckRequest.getDefaultInstance());

    private final Map<NodeId, Endpoint> world = new ConcurrentHashMap<>();

    private static NodeRef ref(NodeId id) {
        return NodeRef.newBuilder().setId(id.toString()).build();
    }

    @Test
    void silentMemberTimesOutAndIsReachedAtItsNewAddress() throws Exception {
        try (TestNode node = new TestNode(world);
                ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Fanout fanout = new Fanout(node.peers, Eventually.LIMIT, node.tally);
            List<NodeRef> members = List.of(ref(node.id()));
            Endpoint real = world.put(node.id(), new Endpoint("127.0.0.1", silent.getLocalPort()));
            assertThat(fanout.withTimeout(Duration.ofMillis(200))
                            .all(members, CHECK)
                            .join()
                            .unreached())
                    .extracting(Unreached::getReason)
                    .containsExactly("no answer within 200 ms");
            world.put(node.id(), real);
            assertThat(fanout.all(members, CHECK).join().replies()).containsOnlyKeys(members);
        }
    }

    @Test
    void thousandsOfUnknownMembersAreAllReported() throws Exception {
        try (TestNode node = new TestNode(world)) {
            List<NodeRef> members = new ArrayList<>();
            for (int i = 1; i <= 10_000; i++) {
                members.add(ref(new NodeId(0, i)));
            }
            members.add(ref(node.id()));
            Fanout.Gathered<HealthCheckResponse> gathered = new Fanout(node.peers, Eventually.LIMIT, node.tally)
                    .all(members, CHECK)
                    .join();
            assertThat(gathered.unreached()).hasSize(10_000);
            assertThat(gathered.replies()).containsOnlyKeys(ref(node.id()));
        }
    }
}
