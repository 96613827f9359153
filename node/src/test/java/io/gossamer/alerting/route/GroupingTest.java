package io.gossamer.alerting.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class GroupingTest {
    /** Otherwise voters with the same routes warn during an upgrade that their settings differ. */
    @Test
    void theTextOfTheRoutingFingerprintIsThatOfRelease03() {
        assertThat(Grouping.defaults(Duration.ofHours(4)))
                .hasToString("Grouping[by=[rule], groupWait=PT5S, groupInterval=PT30S, repeatInterval=PT4H]");
    }
}
