package io.gossamer.daemon;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.http.RawHttp;
import io.gossamer.core.membership.ChangeOrders;
import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.rpc.MeshJson;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.Rpc;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.rpc.TestSeal;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.Member;
import io.gossamer.model.MembershipView;
import io.gossamer.model.ProbeCounts;
import io.gossamer.model.Tally;
import io.gossamer.network.links.LinksModule;
import io.gossamer.proto.AlertsRequest;
import io.gossamer.proto.ForgetRequest;
import io.gossamer.proto.HistoryReply;
import io.gossamer.proto.HistoryRequest;
import io.gossamer.proto.LeaveRequest;
import io.gossamer.proto.LinkStatus;
import io.gossamer.proto.LinksRequest;
import io.gossamer.proto.MatrixCell;
import io.gossamer.proto.MatrixReply;
import io.gossamer.proto.MatrixRequest;
import io.gossamer.proto.MeasureOrder;
import io.gossamer.proto.MemberStatus;
import io.gossamer.proto.MembersRequest;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.RaftReply;
import io.gossamer.proto.SignedChange;
import io.gossamer.proto.StatusRequest;
import io.gossamer.proto.Tier;
import io.gossamer.proto.Unreached;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Queries and forwarded changes between two real nodes: n1 is the only voter, n2 has no vote. */
@Tag("daemons")
@Timeout(300)
final class MeshApiTest {
    private static final long THEN_MILLIS = (System.currentTimeMillis() - 600_000) / 10_000 * 10_000;
    private static final HistoryRequest N1_TO_N2 = HistoryRequest.newBuilder()
            .setFrom("n1")
            .setTo("n2")
            .setStart(Timestamps.fromMillis(THEN_MILLIS))
            .setEnd(Timestamps.fromMillis(THEN_MILLIS + 10_000))
            .setStepSeconds(10)
            .build();
    private static final MatrixRequest MATRIX_THEN = MatrixRequest.newBuilder()
            .setAtTime(Timestamps.fromMillis(THEN_MILLIS))
            .build();

    @TempDir
    static Path directory;

    private static EmbeddedNode n1;
    private static EmbeddedNode n2;

    @BeforeAll
    static void start() throws Exception {
        n1 = EmbeddedNode.start(directory, "n1", Map.of());
        n2 = n1.add(directory, "n2");
        measure(n1, n2, LinkState.DOWN);
        measure(n2, n1, LinkState.UP);
    }

    @AfterAll
    static void stop() {
        n2.close();
        n1.close();
    }

    private static void measure(EmbeddedNode from, EmbeddedNode to, LinkState state) {
        from.module(LinksModule.class)
                .windows()
                .publish(List.of(new LinkSummary(
                        new LinkId(from.id(), to.id()),
                        7,
                        new LinkSummary.Window(THEN_MILLIS, 10_000),
                        new ProbeCounts(10, 9, 1, OptionalInt.of(1), OptionalInt.of(0), 0, 0, 0),
                        Optional.empty(),
                        Optional.empty(),
                        OptionalLong.empty(),
                        state,
                        THEN_MILLIS,
                        false,
                        true)));
        await().until(() -> from.mesh()
                        .matrix(MATRIX_THEN.toBuilder().setLocalOnly(true).build())
                        .getCellsCount()
                == 1);
    }

    private static ChangeOrders orders(EmbeddedNode node) {
        return node.module(MembershipModule.class).orders();
    }

    @Test
    void everyMeshMethodIsRegisteredOnce() {
        RpcRegistry rpcs = n1.registry().rpcs();
        assertThat(rpcs.all())
                .<MethodDescriptor<?, ?>>extracting(Rpc::method)
                .containsAll(MeshGrpc.getServiceDescriptor().getMethods());
        assertThatThrownBy(() -> rpcs.unary(
                        MeshGrpc.getRaftMethod(), Permission.READ, (request, caller) -> RaftReply.getDefaultInstance()))
                .hasMessage("RPC gossamer.v1.Mesh/Raft is registered twice");
    }

    @Test
    void everyReadAnswersAnEmptyRequestOrSaysWhatIsMissing() {
        for (EmbeddedNode node : List.of(n1, n2)) {
            for (Rpc<?, ?> rpc : node.registry().rpcs().all()) {
                if (rpc instanceof Rpc.Unary && rpc.permission() == Permission.READ) {
                    assertThat(callEmpty(node, rpc))
                            .as(rpc.path())
                            .isIn(Status.Code.OK, Status.Code.INVALID_ARGUMENT, Status.Code.NOT_FOUND);
                }
            }
        }
    }

    private static <Q> Status.Code callEmpty(EmbeddedNode node, Rpc<Q, ?> rpc) {
        try {
            ClientCalls.blockingUnaryCall(node.channel(), rpc.method(), CallOptions.DEFAULT, rpc.emptyRequest());
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }

    @Test
    void historyComesFromTheNodeThatMeasured() throws Exception {
        HistoryReply reply = n2.mesh().history(N1_TO_N2);
        assertThat(reply).isEqualTo(n1.mesh().history(N1_TO_N2));
        assertThat(reply.getPointsList())
                .extracting(point -> point.getMeasures().getLost())
                .containsExactly(1);
        assertThat(n2.mesh()
                        .history(N1_TO_N2.toBuilder().setLocalOnly(true).build())
                        .getPointsList())
                .isEmpty();
        String path = "/api/v1/history?from=n1&to=n2&end=" + N1_TO_N2.getEnd().getSeconds();
        for (String query : List.of(
                "&step_seconds=10&start=" + THEN_MILLIS / 1000,
                "&stepSeconds=10&start=" + Instant.ofEpochMilli(THEN_MILLIS))) {
            assertThat(RawHttp.body(RawHttp.get(n2.ports().http(), path + query)))
                    .isEqualTo(MeshJson.print(reply) + "\n");
        }
    }

    @Test
    void pastMatrixIsGatheredFromAllNodes() {
        for (EmbeddedNode node : List.of(n1, n2)) {
            assertThat(links(node.mesh().matrix(MATRIX_THEN)))
                    .containsExactlyInAnyOrder("n1 > n2 LINK_DOWN", "n2 > n1 LINK_UP");
        }
    }

    @Test
    void statusOfAnotherNodeComesFromThatNode() {
        assertThat(n1.mesh()
                        .status(StatusRequest.newBuilder().setNode("n2").build())
                        .getDataDir())
                .endsWith("n2");
    }

    @Test
    void nonVoterPrefersTheVotersValuesToGossip() {
        LinksRequest.Builder request = LinksRequest.newBuilder().setFrom("n1");
        await().untilAsserted(() -> {
            assertThat(n2.mesh().links(request.setLocalOnly(true).build()).getLinksList())
                    .extracting(LinkStatus::getTier)
                    .containsExactly(Tier.TIER_BAND);
            assertThat(n2.mesh().links(request.setLocalOnly(false).build()).getLinksList())
                    .extracting(LinkStatus::getTier)
                    .containsExactly(Tier.TIER_RAW);
            assertThat(n2.mesh().matrix(MatrixRequest.getDefaultInstance()).getCellsList())
                    .extracting(MatrixCell::getTier)
                    .containsExactly(Tier.TIER_RAW, Tier.TIER_RAW);
        });
    }

    @Test
    void hungDiskDelaysOnlyHistory() throws Exception {
        CompletableFuture<Void> disk = new CompletableFuture<>();
        List<Future<HistoryReply>> reads = new ArrayList<>();
        try {
            for (int i = 0; i < 10; i++) {
                n1.context().scheduler().readers().execute(disk::join);
            }
            for (int i = 0; i < 10; i++) {
                reads.add(MeshGrpc.newFutureStub(n1.channel()).history(N1_TO_N2));
            }
            assertThat(n1.mesh()
                            .status(StatusRequest.getDefaultInstance())
                            .getNode()
                            .getName())
                    .isEqualTo("n1");
            assertThat(reads).noneMatch(Future::isDone);
        } finally {
            disk.complete(null);
        }
        assertThat(reads.get(9).get().getPointsCount()).isEqualTo(1);
    }

    @Test
    void repliesNameTheNodeThatCrashed(@TempDir Path other) throws Exception {
        EmbeddedNode voter = EmbeddedNode.start(other, "n1", Map.of());
        try (EmbeddedNode survivor = voter.add(other, "n2")) {
            measure(survivor, voter, LinkState.UP);
            voter.close();
            MatrixReply past = survivor.mesh().matrix(MATRIX_THEN);
            assertThat(links(past)).containsExactly("n2 > n1 LINK_UP");
            assertNamesN1(past.getUnreachedList());
            assertNamesN1(survivor.mesh().history(N1_TO_N2).getUnreachedList());
            assertNamesN1(
                    survivor.mesh().matrix(MatrixRequest.getDefaultInstance()).getUnreachedList());
            assertNamesN1(survivor.mesh()
                    .links(LinksRequest.newBuilder().setFrom("n1").build())
                    .getUnreachedList());
            assertThat(refusal(() -> survivor.mesh()
                            .status(StatusRequest.newBuilder().setNode("n1").build())))
                    .hasMessageContaining("n1 could not be queried");
            assertThat(refusal(() -> survivor.mesh()
                            .leave(LeaveRequest.newBuilder().setNode("n1").build())))
                    .hasMessageContainingAll("n1 did not answer", "gossamer forget n1");
            // The voter is asked for alerts only once the local copy is stale.
            await().untilAsserted(() -> assertNamesN1(
                    survivor.mesh().alerts(AlertsRequest.getDefaultInstance()).getUnreachedList()));
        }
    }

    private static void assertNamesN1(List<Unreached> unreached) {
        assertThat(unreached).singleElement().satisfies(node -> {
            assertThat(node.getNode().getName()).isEqualTo("n1");
            assertThat(node.getReason()).isNotBlank();
        });
    }

    @Test
    void leaveIsForwardedToTheNodeThatLeaves(@TempDir Path other) throws Exception {
        try (EmbeddedNode staying = EmbeddedNode.start(other, "n1", Map.of());
                EmbeddedNode leaving = staying.add(other, "n2")) {
            staying.mesh().leave(LeaveRequest.newBuilder().setNode("n2").build());
            leaving.awaitStopped();
            await().untilAsserted(() -> assertThat(staying.mesh()
                            .members(MembersRequest.getDefaultInstance())
                            .getMembersList())
                    .extracting(MemberStatus::getName)
                    .containsExactly("n1"));
        }
    }

    @Test
    void orderForAnotherBootIsRejected() {
        MembershipView view = n2.module(MembershipModule.class).view();
        List<Member> restarted = view.members().stream()
                .map(member -> new Member(
                        member.id(),
                        member.profile(),
                        member.state(),
                        member.incarnation() + (1L << 32),
                        0,
                        List.of(),
                        1))
                .toList();
        MemberDirectory later = new MemberDirectory(
                () -> new MembershipView(1, n2.id(), n2.id(), restarted, Optional.empty(), false, 0));
        assertThatThrownBy(() -> new ChangeOrders(later, new TestSeal(), new Tally("test"))
                        .measure(orders(n1).leave(n2.id())))
                .hasMessageContaining("earlier start");
    }

    @Test
    void anOrderToMeasureIsTakenOnceFromAMemberAndIsNoOrderOfAnotherKind() throws Exception {
        ChangeOrders here = orders(n1);
        ChangeOrders there = orders(n2);
        MeasureOrder wanted =
                MeasureOrder.newBuilder().setStep(MeasureOrder.Step.RECEIVE).build();
        SignedChange order = here.measure(n2.id(), wanted);
        ChangeOrders.Measure taken = there.measure(order);
        assertThat(taken.signer()).isEqualTo(n1.id());
        assertThat(taken.order()).isEqualTo(wanted);
        assertThatThrownBy(() -> there.measure(order)).hasMessageContaining("already executed");
        assertThatThrownBy(() -> here.measure(here.measure(n2.id(), wanted))).hasMessageContaining("another node");
        assertThatThrownBy(() -> there.measure(here.leave(n2.id()))).hasMessageContaining("not a measurement request");
        assertThatThrownBy(() -> n2.module(ReplicationModule.class)
                        .applyForwarded(here.measure(n2.id(), wanted))
                        .join())
                .hasMessageContaining("does not support");
        SignedChange forged = here.measure(n2.id(), wanted).toBuilder()
                .setSignature(com.google.protobuf.ByteString.copyFrom(new byte[64]))
                .build();
        assertThatThrownBy(() -> there.measure(forged)).hasMessageContaining("signature");
    }

    @Test
    void nonsenseIsRefusedWithCauseAndNextStep() {
        assertInvalid(HistoryRequest.newBuilder().setFrom("n1").setTo("n2").setLimit(30_000), "invalid limit: 30000");
        assertInvalid(HistoryRequest.newBuilder().setFrom("n1").setTo("n2").setLimit(-1), "invalid limit: 4294967295");
        assertInvalid(HistoryRequest.newBuilder().setFrom("n1").setTo("n2").setStepSeconds(1), "step_seconds");
        assertInvalid(HistoryRequest.newBuilder().setFrom("n1").setTo("n2").setStepSeconds(Double.NaN), "step_seconds");
        assertInvalid(HistoryRequest.newBuilder().setFrom("n1"), "one link");
        HistoryRequest link =
                HistoryRequest.newBuilder().setFrom("n1").setTo("n2").build();
        Timestamp start = Timestamps.fromSeconds(9);
        Timestamp late = Timestamps.fromSeconds(99_999_999_999L);
        assertInvalid(link.toBuilder().setStart(start).setEnd(start), "ends before it starts");
        assertInvalid(link.toBuilder().setStart(start).setEnd(late).setStepSeconds(1e8), "the range is too long");
        StatusRuntimeException unknown = refusal(
                () -> n1.mesh().links(LinksRequest.newBuilder().setFrom("n9").build()));
        assertThat(unknown.getStatus().getCode()).isEqualTo(Status.Code.NOT_FOUND);
        assertThat(unknown.getStatus().getDescription()).contains("'n9'", "gossamer members");
        StatusRuntimeException own = refusal(
                () -> n1.mesh().forget(ForgetRequest.newBuilder().setNode("n1").build()));
        assertThat(own.getStatus().getDescription()).contains("gossamer leave");
    }

    private void assertInvalid(HistoryRequest.Builder request, String words) {
        StatusRuntimeException refused = refusal(() -> n2.mesh().history(request.build()));
        assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(refused.getStatus().getDescription()).contains(words);
    }

    private static StatusRuntimeException refusal(org.assertj.core.api.ThrowableAssert.ThrowingCallable call) {
        return catchThrowableOfType(StatusRuntimeException.class, call);
    }

    private static List<String> links(MatrixReply reply) {
        return reply.getCellsList().stream()
                .map(cell -> reply.getNodes(cell.getFrom()).getName() + " > "
                        + reply.getNodes(cell.getTo()).getName() + " " + cell.getState())
                .toList();
    }
}
