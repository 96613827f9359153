package io.gossamer.diagnosis.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.CallWindow;
import io.gossamer.services.calls.JudgedCalls;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Topology;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CallSourceTest {
    private static final CallWindow.Pair ROW = CallWindow.Pair.newBuilder()
            .setCaller(CallParty.newBuilder()
                    .setKind(CallParty.Kind.HOST)
                    .setNode("h1")
                    .setUser("shop"))
            .setCallee(CallParty.newBuilder()
                    .setName("broker")
                    .setNode("h1")
                    .setProgram("broker")
                    .setAddress("10.0.0.2")
                    .setPort(1883))
            .setCounts(CallCounts.newBuilder().setOpen(1).setPolling(1))
            .build();

    private final CallSource source = new CallSource("h1");

    private Facts after(int slower, Optional<JudgedCalls.Stop> stop) {
        return after(new JudgedCalls(
                ROW.getCaller(),
                ROW.getCallee(),
                List.of(ROW),
                1,
                new JudgedCalls.Habit(true, "", 4, 4, true, 100_000, Optional.empty(), Optional.empty()),
                8,
                new JudgedCalls.Failures(0, Optional.empty(), "", 0),
                new JudgedCalls.Delays(8, 0, slower, 0, 0, false, 5_000, 1, false),
                stop,
                Optional.empty()));
    }

    private Facts after(JudgedCalls window) {
        for (long millis = 100_000; millis <= 110_000; millis += 2_000) {
            source.add(List.of(window), millis);
        }
        Facts facts = new Facts();
        source.observe(new Inquiry(100_000, 110_000), facts);
        return facts;
    }

    @Test
    void theLongWaitOfOneSubscriberIsNoEvidenceAgainstItsServer() {
        assertThat(after(1, Optional.empty()).observations()).noneMatch(seen -> seen.is(Observation.Kind.WAITS));
        assertThat(after(4, Optional.empty()).observations()).anyMatch(seen -> seen.is(Observation.Kind.WAITS));
    }

    @ParameterizedTest
    @CsvSource({"0, true", "4, true", "20, false"})
    void aCalleeHasNamedCallersUnlessManyCallsHaveOnlyTheirHost(int unnamed, boolean named) {
        List<CallWindow.Pair> rows = List.of(
                ROW.toBuilder()
                        .setCaller(CallParty.newBuilder()
                                .setKind(CallParty.Kind.PROGRAM)
                                .setNode("h1")
                                .setProgram("shop"))
                        .setCounts(CallCounts.newBuilder().setSucceeded(100))
                        .build(),
                ROW.toBuilder()
                        .setCaller(CallParty.newBuilder()
                                .setKind(CallParty.Kind.HOST)
                                .setNode("h1"))
                        .setCounts(CallCounts.newBuilder().setSucceeded(unnamed))
                        .build());
        Facts facts = after(new JudgedCalls(
                ROW.getCaller(),
                ROW.getCallee(),
                rows,
                1,
                new JudgedCalls.Habit(true, "", 4, 4, false, 100_000, Optional.empty(), Optional.empty()),
                100,
                new JudgedCalls.Failures(0, Optional.empty(), "", 0),
                new JudgedCalls.Delays(100, 0, 0, 0, 0, false, 1, 1, false),
                Optional.empty(),
                Optional.empty()));

        assertThat(new Topology(facts)
                        .isCalledOnlyByOthers(Entity.endpoint("", "10.0.0.2", 1883), Entity.instance("h1", "idle")))
                .isEqualTo(named);
    }

    private Facts afterWindowsOf(JudgedCalls.Habit habit, JudgedCalls.Delays delays) {
        return after(new JudgedCalls(
                ROW.getCaller(),
                ROW.getCallee(),
                List.of(ROW),
                1,
                habit,
                1,
                new JudgedCalls.Failures(0, Optional.empty(), "", 0),
                delays,
                Optional.empty(),
                Optional.empty()));
    }

    @Test
    void theLifeOfAConnectionIsNotCalledTheTimeToAnswer() {
        Facts facts = afterWindowsOf(
                new JudgedCalls.Habit(true, "", 4, 4, false, 100_000, Optional.empty(), Optional.empty()),
                new JudgedCalls.Delays(4, 4, 4, 0, 0, false, 1_900, 5, true));

        assertThat(facts.observations())
                .filteredOn(seen -> seen.is(Observation.Kind.WAITS))
                .singleElement()
                .extracting(Observation::quotation)
                .asString()
                .startsWith("has connections from user shop on h1 that last 1.9 s, usually 5");
    }

    @Test
    void aSlowErrorIsNotGivenAsASlowAnswer() {
        CallCounts.Builder counts = CallCounts.newBuilder();
        counts.addFailuresBuilder()
                .setKind(CallFailures.Kind.ERROR)
                .setCode("504")
                .setCount(4);
        Facts facts = after(new JudgedCalls(
                ROW.getCaller(),
                ROW.getCallee(),
                List.of(ROW.toBuilder().setCounts(counts).build()),
                1,
                new JudgedCalls.Habit(true, "http", 4, 0, false, 100_000, Optional.empty(), Optional.empty()),
                0,
                new JudgedCalls.Failures(4, Optional.of(counts.getFailures(0)), "", 0),
                new JudgedCalls.Delays(4, 4, 4, 0, 0, false, 3_200, 5, false),
                Optional.empty(),
                Optional.empty()));

        assertThat(facts.observations())
                .extracting(Observation::quotation)
                .anyMatch(text -> text.startsWith("takes 3.2 s to answer user shop on h1 with an error, usually 5"));
    }

    @Test
    void aMeasuredServerIsNotGuessedToOweReplies() {
        after(0, Optional.empty());

        assertThat(Stream.of("broker", "other")
                        .filter(program -> source.supersedes(
                                Observation.of(Entity.instance("h1", program), Observation.Kind.OWES, 0, 110_000),
                                110_000)))
                .containsExactly("broker");
    }

    @Test
    void callsThatStopWithACrashLeadToThatProgram() {
        Facts facts = after(0, Optional.of(new JudgedCalls.Stop(10_000, "", false, Optional.of("notifier"))));

        assertThat(new Topology(facts).starts(Entity.service("user shop on h1")))
                .contains(Entity.instance("h1", "notifier"));
    }

    @Test
    void errorsThatTakeAMomentLongerAreNoWait() {
        assertThat(afterErrorsOf(100).observations())
                .anyMatch(seen -> seen.is(Observation.Kind.REJECTED, Observation.Kind.BAD_STATUS))
                .noneMatch(seen -> seen.is(Observation.Kind.WAITS));
        assertThat(afterErrorsOf(5_000).observations()).anyMatch(seen -> seen.is(Observation.Kind.WAITS));
    }

    private Facts afterErrorsOf(double callMillis) {
        CallFailures errors = CallFailures.newBuilder()
                .setKind(CallFailures.Kind.REJECTED)
                .setCode("401")
                .setCount(4)
                .build();
        return after(new JudgedCalls(
                ROW.getCaller(),
                ROW.getCallee(),
                List.of(ROW.toBuilder()
                        .setCounts(CallCounts.newBuilder().addFailures(errors))
                        .build()),
                1,
                new JudgedCalls.Habit(true, "http", 2, 0, false, 100_000, Optional.empty(), Optional.empty()),
                0,
                new JudgedCalls.Failures(4, Optional.of(errors), "", 0),
                new JudgedCalls.Delays(4, 0, 4, 0, 0, false, callMillis, 1, false),
                Optional.empty(),
                Optional.empty()));
    }
}
