package io.gossamer.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.model.NodeId;
import io.gossamer.network.links.LinksModule;
import io.gossamer.proto.AddTargetRequest;
import io.gossamer.proto.ApplyTargetsRequest;
import io.gossamer.proto.SearchTracesReply;
import io.gossamer.proto.SearchTracesRequest;
import io.gossamer.proto.TargetAdminGrpc;
import io.gossamer.proto.TraceQueryGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real daemons with TLS, in a mesh that uses relays from five members on: one voter, and a group of five in another zone. */
@Tag("extended")
class RelayedMeshIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int MEMBERS = 6;

    private final List<EmbeddedNode> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(EmbeddedNode::close);
    }

    @Test
    void summariesStateAndQueriesPassThroughRelaysAndSurviveOne(@TempDir Path directory) throws Exception {
        Map<String, String> settings = new HashMap<>(Map.of(
                "scale.direct_max", "5", "probe.window", "2s", "network.secret", "a secret of sixteen characters"));
        EmbeddedNode leader = EmbeddedNode.start(directory, "leader", settings);
        nodes.add(leader);
        settings.putAll(Map.of(
                "network.join", "127.0.0.1:" + leader.ports().gossip(), "raft.never_vote", "true", "node.zone", "far"));
        for (int i = 1; i < MEMBERS; i++) {
            nodes.add(EmbeddedNode.start(directory, "n" + i, settings));
        }
        await().atMost(PATIENCE).until(() -> relays(leader).size() == 2);
        EmbeddedNode relay = node(relays(leader).get(0));
        EmbeddedNode member = nodes.stream()
                .filter(node -> node != leader && !relays(leader).contains(node.id()))
                .findFirst()
                .orElseThrow();

        await().atMost(PATIENCE).until(() -> count(member, "pushed", "relayed") > 0);
        await().atMost(PATIENCE).until(() -> streamsRelayed(relay) > 0);
        SearchTracesReply search =
                TraceQueryGrpc.newBlockingStub(leader.channel()).searchTraces(SearchTracesRequest.getDefaultInstance());
        assertThat(search.getCoverage().getAsked()).isEqualTo(MEMBERS);
        assertThat(search.getCoverage().getMissingList()).isEmpty();

        applyTargets(leader, 10_000);
        await().atMost(PATIENCE).until(() -> targets(member) == 10_000);

        nodes.remove(relay);
        relay.close();
        long pushed = count(member, "pushed", "relayed");
        applyTargets(leader, 1);

        await().atMost(PATIENCE).until(() -> targets(member) == 1);
        await().atMost(PATIENCE).until(() -> count(member, "pushed", "relayed") > pushed + 1);
        assertThat(leader.module(LinksModule.class).intake().matrix().origins()).contains(member.id());
    }

    private static void applyTargets(EmbeddedNode node, int count) {
        List<AddTargetRequest> targets = IntStream.range(0, count)
                .mapToObj(i -> AddTargetRequest.newBuilder()
                        .setName("t" + i)
                        .setUrl("tcp://127.0.0.1:" + node.ports().http())
                        .setFrom("zone=nowhere")
                        .build())
                .toList();
        TargetAdminGrpc.newBlockingStub(node.channel())
                .withDeadlineAfter(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .applyTargets(ApplyTargetsRequest.newBuilder()
                        .addAllTargets(targets)
                        .setPrune(true)
                        .build());
    }

    private static List<NodeId> relays(EmbeddedNode viewer) {
        return viewer.module(MembershipModule.class).relays().plan().groups().stream()
                .flatMap(group -> group.relays().stream())
                .toList();
    }

    private EmbeddedNode node(NodeId id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst().orElseThrow();
    }

    private static long count(EmbeddedNode node, String name, String reason) {
        return node.context().apiTally().value(name, reason);
    }

    /** Streams of the replicated state that it has accepted as a relay. */
    private static long streamsRelayed(EmbeddedNode node) {
        return node.module(ReplicationModule.class).consensus().tally().value("control_streams_served", "relay");
    }

    private static int targets(EmbeddedNode node) {
        return node.module(ReplicationModule.class).control().view().targets().size();
    }
}
