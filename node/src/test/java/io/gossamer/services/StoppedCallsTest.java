package io.gossamer.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.NodeId;
import io.gossamer.proto.ServiceHealthReport.Calls;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A consumer had two replicas, of which one was retired two minutes ago. */
class StoppedCallsTest {
    private static final long NOW = 1_000_000;
    private static final Calls RETIRED = calls(5, 0).setStoppedMillis(120_000).build();

    @Test
    void theOutageBeginsWhenTheLastReplicaStops() {
        assertThat(assess(calls(10, 0).setStoppedMillis(45_000)))
                .isInstanceOfSatisfying(
                        Assessment.Troubled.class,
                        troubled ->
                                assertThat(troubled.symptom().onsetUnixMillis()).isEqualTo(NOW - 45_000));
    }

    @Test
    void theLastReplicaMayRestart() {
        assertThat(assess(calls(10, 0).setStoppedMillis(10_000))).isInstanceOf(Assessment.Healthy.class);
    }

    @Test
    void aReplicaThatGetsWorkShowsThatTheQueueHandsItOut() {
        assertThat(assess(calls(10, 7))).isInstanceOf(Assessment.Healthy.class);
        assertThat(assess(calls(10, 3))).isInstanceOf(Assessment.Healthy.class);
    }

    @Test
    void theCrashOfAReplicaThatWasReplacedLongAgoDoesNotExplainALull() {
        Calls crashed = calls(10, 0)
                .setStoppedMillis(7_200_000)
                .setStopReason("has ended after an error")
                .build();
        for (Calls.Builder successor : List.of(calls(10, 5), calls(10, 0).setStoppedMillis(45_000))) {
            CallPair work = pair("worker", "store", crashed, successor.build());

            assertThat(StoppedCalls.assess(work, List.of(work), false, NOW)).isInstanceOf(Assessment.Healthy.class);
        }
    }

    @Test
    void anOldCrashKeepsItsAlertWhenTheLastReplicaStopsButRaisesNoNewOne() {
        Calls crashed = calls(10, 0)
                .setStoppedMillis(7_200_000)
                .setStopReason("has ended after an error")
                .build();
        for (Calls.Builder other : List.of(calls(0, 0), calls(10, 0).setStoppedMillis(45_000))) {
            CallPair work = pair("worker", "store", crashed, other.build());

            assertThat(StoppedCalls.assess(work, List.of(work), true, NOW)).isInstanceOf(Assessment.Troubled.class);
            assertThat(StoppedCalls.assess(work, List.of(work), false, NOW)).isNotInstanceOf(Assessment.Troubled.class);
        }
    }

    private static Assessment assess(Calls.Builder remaining) {
        CallPair work = pair("worker", "store", RETIRED, remaining.build());
        CallPair polls = pair("worker", "broker", calls(10, 4).setPolls(true).build());
        CallPair producer = pair("api", "broker", calls(10, 10).build());
        return StoppedCalls.assess(work, List.of(work, polls, producer), false, NOW);
    }

    private static Calls.Builder calls(float usual, float recent) {
        return Calls.newBuilder()
                .setUsualPerSecond(usual)
                .setRecentPerSecond(recent)
                .setRunningMillis(600_000);
    }

    private static CallPair pair(String caller, String callee, Calls... reports) {
        return new CallPair(
                caller,
                callee,
                List.of(reports),
                Stream.of(reports)
                        .map(calls -> new NodeRequests(new NodeId(1, 2), calls.getCounts(), 0, 0))
                        .toList());
    }
}
