package io.gossamer.diagnosis.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.rpc.LocalReads;
import io.gossamer.diagnosis.render.Briefing;
import io.gossamer.proto.BriefingReply;
import io.gossamer.proto.BriefingRequest;
import io.gossamer.proto.CallQueryGrpc;
import io.gossamer.proto.CallsReply;
import io.gossamer.proto.DatabaseWatchGrpc;
import io.gossamer.proto.DatabasesReply;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SnapshotsTest {
    private static final long NOW_SECONDS = 1_900_000_020;

    private static CallsReply.Builder calls(Map<String, Integer> perSecondByCaller) {
        CallsReply.Builder reply = CallsReply.newBuilder();
        perSecondByCaller.forEach((caller, perSecond) -> reply.addPairsBuilder()
                .setCaller(caller)
                .addCallerNodes("web")
                .setCallee("db")
                .setCalls(60L * perSecond)
                .setPerSecond(perSecond));
        return reply;
    }

    /** Every other source fails. */
    private static BriefingReply brief(CallsReply.Builder usual, CallsReply.Builder now) {
        LocalReads reads = new LocalReads();
        reads.add(
                CallQueryGrpc.getCallsMethod(),
                request -> CompletableFuture.completedFuture(
                        (request.getUntil().getSeconds() == NOW_SECONDS ? now : usual).build()));
        return Briefing.of(Snapshots.take(BriefingRequest.getDefaultInstance(), List.of(), reads, 1_000 * NOW_SECONDS))
                .build();
    }

    @Test
    void aCallerThatIsGoneIsSilentAlsoIfOtherSourcesFail() {
        BriefingReply briefing = brief(calls(Map.of("shop", 10)), calls(Map.of()));

        assertThat(briefing.getLinesList())
                .map(BriefingReply.Line::getText)
                .containsExactly("shop on web → db: no calls, usually 10 a second");
        assertThat(briefing.getUnseenList()).singleElement().asString().contains("logs", "the query failed");
    }

    @Test
    void aCallerWhoseHostIsNotMeasuredIsNotSilent() {
        BriefingReply briefing =
                brief(calls(Map.of("shop", 10)), calls(Map.of()).addUnobserved("web"));

        assertThat(briefing.getLinesList()).isEmpty();
        assertThat(briefing.getUnseenList()).contains("the calls on web, which are not measured");
    }

    @Test
    void aDatabaseThatCannotBeReadIsNotTakenForHealthy() {
        DatabasesReply.Builder reply = DatabasesReply.newBuilder();
        reply.addDatabasesBuilder().setNode("db1").setName("MariaDB").setProblem("It does not answer");
        LocalReads reads = new LocalReads();
        reads.add(DatabaseWatchGrpc.getDatabasesMethod(), request -> CompletableFuture.completedFuture(reply.build()));

        assertThat(Snapshots.take(BriefingRequest.getDefaultInstance(), List.of(), reads, 1_000 * NOW_SECONDS)
                        .getGapsList())
                .anyMatch(gap -> gap.getSubject().equals("the sessions of MariaDB on db1"));
    }

    @Test
    void aCallerWhoseNameBecomesKnownOrUnknownHasNotChanged() {
        assertThat(brief(calls(Map.of("web", 10)), calls(Map.of("shop", 10))).getLinesList())
                .isEmpty();
        assertThat(brief(calls(Map.of("shop", 10, "web", 1)), calls(Map.of("web", 2)))
                        .getLinesList())
                .isEmpty();
    }
}
