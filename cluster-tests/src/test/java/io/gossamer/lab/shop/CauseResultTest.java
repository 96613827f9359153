package io.gossamer.lab.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.lab.shop.CauseResult.Received;
import io.gossamer.proto.AlertNotification;
import java.util.List;
import org.junit.jupiter.api.Test;

class CauseResultTest {
    private static Received page(double seconds, String id, String subject, String summary) {
        return new Received(
                seconds,
                AlertNotification.newBuilder()
                        .setAlertId(id)
                        .setSubject(subject)
                        .setSummary(summary)
                        .build());
    }

    private static List<String> problems(CauseScenario scenario, Received... received) {
        return new CauseResult(scenario, List.of(received)).problems();
    }

    @Test
    void aScenarioNeedsOneTimelyPagePerCause() {
        Received symptom = page(30, "a", "frontend", "frontend is slow");
        Received database = page(40, "a", "payments", "UPDATE payments takes 400 ms");
        Received link = page(95, "b", "n2 → n3", "RTT is 40 ms");
        assertThat(problems(CauseScenario.SLOW_DATABASE, symptom, database))
                .as("an update")
                .isEmpty();
        assertThat(problems(CauseScenario.SLOW_DATABASE, symptom)).containsExactly("a cause was not named");
        assertThat(problems(CauseScenario.SLOW_DATABASE, database, link)).containsExactly("expected 1 pages");
        assertThat(problems(CauseScenario.TWO_FAULTS, database, link)).containsExactly("named too late");
        assertThat(problems(CauseScenario.HEALTHY)).isEmpty();
        assertThat(problems(CauseScenario.HEALTHY, symptom)).containsExactly("expected 0 pages");
    }

    @Test
    void aPageBeforeTheOnsetNamesNothing() {
        assertThat(problems(CauseScenario.SLOW_DATABASE, page(-5, "a", "payments", "UPDATE payments is slow")))
                .containsExactly("a cause was not named");
    }
}
