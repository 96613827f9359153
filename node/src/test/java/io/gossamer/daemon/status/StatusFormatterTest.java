package io.gossamer.daemon.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.AlertCounts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusFormatterTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | 0 | no alert firing
            1 | 0 | 1 alert firing
            3 | 0 | 3 alerts firing
            0 | 1 | no alert firing, 1 silenced
            2 | 4 | 2 alerts firing, 4 silenced
            """)
    void whatIsSilencedIsNotFiringAndIsSaidAllTheSame(int firing, int silenced, String words) {
        assertThat(StatusFormatter.alertWords(new AlertCounts(firing, 0, silenced, 0)))
                .isEqualTo(words);
    }

    @Test
    void poorLocalHealthPointsToLinksThatAreDownBeforeLoad() {
        assertThat(StatusFormatter.poorLocalHealth(3, 1))
                .contains("gossamer links")
                .doesNotContain("overloaded");
        assertThat(StatusFormatter.poorLocalHealth(3, 0)).contains("overloaded");
    }
}
