package io.gossamer.services;

import static io.gossamer.proto.CallFailures.Kind.ERROR;
import static io.gossamer.proto.CallFailures.Kind.KIND_UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.config.ConfigException;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What pages when the outcomes of calls, or the beginning of a hang, were not seen. */
@NullMarked
class UnseenCallsTest {
    private static final Consumer<CalledSystem> QUERIES =
            each -> each.pair("worker", "db").calls(20, 2).open(4, 0);

    private static CalledSystem after(Consumer<CalledSystem> healthy) throws ConfigException {
        return new CalledSystem(1, Map.of()).run(600, healthy);
    }

    private static double secondsSince(long millis, CalledSystem system) {
        return (system.wallMillis() - millis) / 1e3;
    }

    private static Assessment assessment(CalledSystem system, Symptom symptom) {
        return system.monitor.assessment(symptom.rule(), symptom.key());
    }

    @Test
    void unknownCallsHaveNeitherStoppedNorRecovered() throws ConfigException {
        Consumer<CalledSystem> unknown =
                each -> each.pair("worker", "db").unknown(20).open(4, 0);
        CalledSystem system = after(QUERIES).run(200, unknown);
        assertThat(system.monitor.symptoms()).isEmpty();

        system.run(60, each -> each.pair("worker", "db").fails(ERROR, 20));
        Symptom outage = system.ripe().get(0);
        system.run(
                200,
                unknown.andThen(
                        each -> assertThat(assessment(each, outage)).isNotInstanceOf(Assessment.Healthy.class)));
        assertThat(assessment(system.run(120, QUERIES), outage)).isInstanceOf(Assessment.Healthy.class);
    }

    @Test
    void repliesWithoutAStatusPageOnlyIfTheyDisplaceSuccesses() throws ConfigException {
        Consumer<CalledSystem> empty =
                each -> each.pair("worker", "db").fails(KIND_UNKNOWN, "empty gRPC replies", "", "", 20);

        assertThat(after(QUERIES).run(200, QUERIES.andThen(empty)).summaries()).isEmpty();
        assertThat(after(QUERIES).run(60, empty).summaries())
                .singleElement()
                .asString()
                .endsWith("with empty gRPC replies");
    }

    @ParameterizedTest
    @CsvSource({"20, 4, false", "180, 4, false", "180, 1, false", "20, 4, true", "180, 1, true"})
    void aHangThatBeginsWhileTheDaemonRestartsPages(int downSeconds, int calls, boolean withHelper)
            throws ConfigException {
        CalledSystem system = after(QUERIES);
        long beganMillis = system.wallMillis();

        system.restart(downSeconds).run(60, each -> {
            CalledSystem.Pair pair = each.pair("worker", "db");
            if (withHelper) {
                pair.presumedWaits(calls, secondsSince(beganMillis, each));
            } else {
                pair.open(calls, 0).waits(calls, secondsSince(beganMillis, each));
            }
        });

        assertThat(system.summaries()).singleElement().asString().contains("get no answer");
    }

    @Test
    void anOperationThatGetsStuckWhileTheDaemonRestartsPages() throws ConfigException {
        Consumer<CalledSystem> reads = each -> each.pair("worker", "db").calls("SELECT", 20, 2);
        CalledSystem system =
                after(reads.andThen(each -> each.pair("worker", "db").calls("UPDATE", 4, 2)));
        long beganMillis = system.wallMillis();

        system.restart(90)
                .run(
                        90,
                        reads.andThen(
                                each -> each.pair("worker", "db").waits("UPDATE", secondsSince(beganMillis, each))));

        assertThat(system.summaries()).singleElement().asString().contains("UPDATE");
    }

    @Test
    void presumedWaitsBesideSuccessesAreNoHang() throws ConfigException {
        CalledSystem system = after(QUERIES).restart(20);
        long beganMillis = system.wallMillis();
        Consumer<CalledSystem> idle =
                each -> each.pair("worker", "db").presumedWaits(8, secondsSince(beganMillis, each));

        assertThat(system.run(300, QUERIES.andThen(idle)).run(120, idle).summaries())
                .isEmpty();
    }

    /** The kernel does not show the waits of a container's clients. */
    @ParameterizedTest
    @CsvSource({"4", "0"})
    void aHangDoesNotEndWhenTheHelperRestarts(int presumed) throws ConfigException {
        CalledSystem system = after(QUERIES);
        long beganMillis = system.wallMillis();
        system.run(120, each -> each.pair("worker", "db").open(4, 0).waits(4, secondsSince(beganMillis, each)));
        Symptom hang = system.ripe().get(0);
        system.observing = false;
        system.run(10, each -> {});
        system.observing = true;

        system.run(900, each -> {
            if (presumed > 0) {
                each.pair("worker", "db").presumedWaits(presumed, secondsSince(beganMillis, each));
            }
            assertThat(assessment(each, hang)).as("after %d s", each.seconds).isNotInstanceOf(Assessment.Healthy.class);
        });
        assertThat(assessment(system.run(600, QUERIES), hang)).isInstanceOf(Assessment.Healthy.class);
    }

    private static void runJob(CalledSystem system, int pauseSeconds) {
        system.run(4, each -> each.pair("backup", "db").calls(3, 5).open(1, 0)).run(pauseSeconds, each -> {});
    }

    @ParameterizedTest
    @CsvSource({"56, 0, 1", "3596, 0, 1", "300, 100, 0"})
    void aJobThatHangsFromItsStartIsComparedWithItsRegularRuns(int pauseSeconds, int irregularity, int alerts)
            throws ConfigException {
        CalledSystem system = new CalledSystem(1, Map.of());
        for (int run = 0; run < 5; run++) {
            runJob(system, pauseSeconds + run % 2 * irregularity);
        }

        system.run(180, each -> each.pair("backup", "db").open(1, 0).waits(1, each.seconds));
        assertThat(system.summaries()).hasSize(alerts).allMatch(summary -> summary.contains("get no answer"));

        system.run(pauseSeconds, each -> {});
        runJob(system, 56);
        runJob(system, 56);
        runJob(system, 20);
        assertThat(system.monitor.symptoms()).isEmpty();
        assertThat(system.raised.values())
                .allMatch(symptom -> assessment(system, symptom) instanceof Assessment.Healthy);
    }

    @Test
    void aProgramThatIsKnownOnlyByItsUserAfterARestartHasNotStopped() throws ConfigException {
        CalledSystem system = after(QUERIES)
                .run(120, each -> each.pair(CalledSystem.SHARED_USER, "db").calls(20, 2));

        assertThat(system.counter.step(true).counts().get().getCallsList())
                .isNotEmpty()
                .allMatch(calls -> calls.getStoppedMillis() == 0);
    }
}
