package io.gossamer.diagnosis.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.CallBaselines;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.CallWindow;
import io.gossamer.services.calls.CallJudge;
import io.gossamer.topology.CallTotals;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Passes the queries of one pair through the judge to the evidence. */
@NullMarked
class WaitedEvidenceTest {
    private final CallSource source = new CallSource("h1");
    private CallJudge judge = newJudge();
    private long millis = 1_000_000;

    private static CallJudge newJudge() {
        return new CallJudge((name, p95) -> 50.0, (name, p95) -> 450.0);
    }

    private static CallParty.Builder program(String name) {
        return CallParty.newBuilder()
                .setKind(CallParty.Kind.PROGRAM)
                .setName(name)
                .setProgram(name)
                .setNode("h1")
                .setAddress("10.0.0.2")
                .setPort(5432);
    }

    /** The quick ones take 2 ms, and the slow ones a second. */
    private CallWindow window(int quick, int slow) {
        CallTotals totals = new CallTotals();
        totals.numbers().setProtocol("postgresql").setOpen(4);
        totals.addSuccesses("SELECT", quick + slow);
        totals.latency().add(2_000, quick);
        totals.latency().add(1_000_000, slow);
        totals.addWaited(2_000L * quick + 1_000_000L * slow);
        millis += 2_000;
        return CallWindow.newBuilder()
                .setAtMillis(millis)
                .setDurationMillis(2_000)
                .setWatchedShare(1)
                .addPairs(CallWindow.Pair.newBuilder()
                        .setCaller(program("shop"))
                        .setCallee(program("PostgreSQL"))
                        .setCounts(totals.build()))
                .build();
    }

    private List<String> waitsAfter(int windows, int quick, int slow) {
        for (int i = 0; i < windows; i++) {
            source.add(judge.judge(window(quick, slow)), millis);
        }
        Facts facts = new Facts();
        source.observe(new Inquiry(millis - 60_000, millis), facts);
        return facts.observations().stream()
                .filter(seen -> seen.is(Observation.Kind.WAITS))
                .map(Observation::quotation)
                .toList();
    }

    @Test
    void oneCallThatWaitsAllTheTimeCountsAsOne() {
        waitsAfter(100, 50, 0);
        waitsAfter(60, 48, 2);
        Facts facts = new Facts();
        source.observe(new Inquiry(millis - 60_000, millis), facts);

        assertThat(facts.observations())
                .filteredOn(seen -> seen.is(Observation.Kind.WAITS))
                .singleElement()
                .returns(1.0, Observation::value);
    }

    @Test
    void oneSlowQueryInFiftyIsEvidence() {
        assertThat(waitsAfter(100, 50, 0)).isEmpty();

        assertThat(waitsAfter(60, 49, 1))
                .containsExactly("keeps shop waiting for 549 ms in each second, usually 50 ms");
    }

    @Test
    void theUsualTimeOutlastsARestart() {
        waitsAfter(100, 50, 0);
        CallBaselines stored = judge.stored(millis);
        judge = newJudge();
        judge.restore(stored, window(50, 0));

        assertThat(waitsAfter(10, 49, 1)).singleElement().asString().endsWith("usually 50 ms");
    }

    @Test
    void aBaselineWithoutThatTimeIsNotTakenForZero() {
        waitsAfter(100, 500, 0);
        CallBaselines.Builder stored = judge.stored(millis).toBuilder();
        stored.getPairsBuilder(0).getUsualBuilder().clearWaitedMicros();
        judge = newJudge();
        judge.restore(stored.build(), window(500, 0));

        assertThat(waitsAfter(15, 500, 0)).isEmpty();
    }

    @Test
    void neitherOneSlowQueryNorMoreQueriesAre() {
        waitsAfter(100, 50, 0);
        waitsAfter(1, 49, 1);

        assertThat(waitsAfter(10, 50, 0)).isEmpty();
        assertThat(waitsAfter(15, 500, 0)).isEmpty();
    }
}
