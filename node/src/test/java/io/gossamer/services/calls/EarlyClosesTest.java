package io.gossamer.services.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Inside TLS, five connections close after two turns each. */
class EarlyClosesTest {
    private static CallCounts counts(int calls, int closed) {
        return CallCounts.newBuilder()
                .setSucceeded(calls)
                .addAllClosedAfterTurns(List.of(0, 0, closed))
                .build();
    }

    private static List<CallFailures> failuresAfter(CallCounts usual) {
        UsualFailures failures = new UsualFailures();
        failures.learn(usual, 60_000);
        return failures.add(counts(10, 5), 2_000, 1, true);
    }

    @Test
    void thatIsEarlyForAPairWhoseConnectionsUsedToLast() {
        assertThat(failuresAfter(counts(600, 1))).singleElement().matches(FailureText::isShutOut);
    }

    @Test
    void itIsUsualForAYoungPairWhoseFewConnectionsWereAsShort() {
        assertThat(failuresAfter(counts(4, 2))).isEmpty();
    }
}
