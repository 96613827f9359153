package io.gossamer.telemetry.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.detect.node.TelemetryDroppedDetector;
import io.gossamer.time.ManualClock;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LossTrackerTest {

    private final ManualClock clock = new ManualClock();
    private final LossTracker tracker = new LossTracker(clock);

    private void everyFiveSeconds(int seconds, Runnable request) {
        for (int i = 0; i < seconds; i += 5) {
            request.run();
            clock.advance(5_000_000_000L);
        }
    }

    private void batch(int stored, int rejected, String reason) {
        BatchOutcome outcome = new BatchOutcome();
        IntStream.range(0, stored).forEach(i -> outcome.stored("shop"));
        IntStream.range(0, rejected).forEach(i -> outcome.rejected("shop", reason));
        tracker.received(Signal.SPANS, outcome);
    }

    @Test
    void aSenderThatIsRefusedForAMinuteCountsHoweverMuchOthersSend() {
        Runnable requests = () -> {
            tracker.refused(new Refusal(Refusal.Reason.UNAUTHENTICATED, "the token has expired"));
            batch(1_000, 0, "");
        };
        everyFiveSeconds(55, requests);
        assertThat(tracker.lasting()).isEmpty();
        everyFiveSeconds(10, requests);
        assertThat(tracker.lasting()).hasValue("requests are refused (unauthenticated): the token has expired");
        everyFiveSeconds(95, () -> batch(1, 0, ""));
        assertThat(tracker.lasting()).isEmpty();
    }

    @Test
    void failingStorageIsNamedBeforeAnOlderLoss() {
        Runnable stranger = () -> tracker.refused(new Refusal(Refusal.Reason.UNAUTHENTICATED, "unknown token"));
        everyFiveSeconds(70, stranger);
        everyFiveSeconds(70, () -> {
            stranger.run();
            tracker.refused(new Refusal(Refusal.Reason.STORAGE, "the disk is full"));
        });
        String loss = tracker.lasting().orElseThrow();
        assertThat(loss).endsWith("the disk is full");
        assertThat(TelemetryDroppedDetector.hasWorsened("", loss)).isTrue();
    }

    @Test
    void aFewBadRecordsAndOccasionalBackPressureDoNotCount() {
        everyFiveSeconds(600, () -> {
            tracker.refused(new Refusal(Refusal.Reason.OVERLOADED, "busy"));
            IntStream.range(0, 20).forEach(i -> batch(99, 1, "invalid_time"));
            batch(0, 5_000, BatchOutcome.DUPLICATE);
        });
        assertThat(tracker.lasting()).isEmpty();
        everyFiveSeconds(30, () -> batch(0, 2_000, "invalid_time"));
        assertThat(tracker.lasting()).hasValue("spans of shop are rejected (invalid_time)");
    }
}
