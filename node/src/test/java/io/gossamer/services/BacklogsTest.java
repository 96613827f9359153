package io.gossamer.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.config.ConfigException;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class BacklogsTest {
    private static Consumer<CalledSystem> queue(double in, double out) {
        return system -> {
            system.pair("shop", "broker").publishes(in);
            system.pair("worker", "broker").consumes(out);
        };
    }

    private static CalledSystem after(Consumer<CalledSystem> healthy) throws ConfigException {
        return new CalledSystem(1, Map.of()).run(600, healthy);
    }

    @Test
    void aSlowConsumerWarnsUntilItKeepsUp() throws ConfigException {
        CalledSystem system = after(queue(50, 50)).run(130, queue(50, 18));

        assertThat(system.summaries())
                .singleElement()
                .asString()
                .matches("worker falls behind: broker takes in \\d\\d messages a second and gives out \\d\\d,"
                        + " usually [45]\\d and [45]\\d");
        assertThat(Impact.loss(system.ripe().get(0))).isZero();
        assertThat(system.run(1_800, queue(50, 18)).ripe()).hasSize(1);
        assertThat(system.run(30, queue(50, 80)).ripe()).isEmpty();
        assertThat(system.monitor.assessment(ServiceRule.LATENCY, "service:worker"))
                .isInstanceOf(Assessment.Healthy.class);
    }

    @Test
    void soDoesANewProducerThatFloodsTheQueueAfterARestart() throws ConfigException {
        CalledSystem system = after(queue(20, 20))
                .restart(10)
                .run(
                        130,
                        queue(20, 30)
                                .andThen(flooded ->
                                        flooded.pair("importer", "broker").publishes(200)));

        assertThat(system.summaries()).singleElement().asString().startsWith("worker falls behind");
    }

    @Test
    void aConsumerThatTakesNothingIsAbsentAndNothingElse() throws ConfigException {
        assertThat(after(queue(20, 20)).run(300, queue(20, 0)).summaries())
                .containsExactly("worker has stopped its usual calls to broker, whose other clients go on");
    }

    @Test
    void ordinaryChangesRaiseNothing() throws ConfigException {
        assertThat(after(queue(20, 20))
                        .run(10, queue(500, 40))
                        .run(200, queue(20, 40))
                        .run(60, queue(20, 2_000))
                        .run(600, queue(20, 20))
                        .run(600, queue(8, 8))
                        .run(600, queue(100, 100))
                        .summaries())
                .isEmpty();
    }

    @Test
    void topicsWithoutAConsumerOrWithABatchJobRaiseNothing() throws ConfigException {
        assertThat(after(queue(100, 10)).run(600, queue(100, 10)).summaries()).isEmpty();
        Consumer<CalledSystem> batches =
                system -> queue(20, system.seconds % 300 < 10 ? 600 : 0).accept(system);
        assertThat(after(batches).run(1_800, batches).raised.values())
                .noneMatch(symptom -> symptom.rule() == ServiceRule.LATENCY);
    }

    @Test
    void theTurnsThatAnEarlierReleaseCountedAreNotMissed() throws ConfigException {
        CalledSystem system = after(opaque -> {
            opaque.pair("shop", "broker").calls(10, 1).open(1, 0);
            opaque.pair("worker", "broker").calls(20, 45).open(1, 1);
        });

        assertThat(system.restart(10).run(600, queue(10, 2)).summaries()).isEmpty();
    }
}
