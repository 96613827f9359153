package io.gossamer.diagnosis.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogNoticesTest {
    private static long changesAfter(String line, int times, long apartMillis) {
        LogNotices notices = new LogNotices("h1", UnaryOperator.identity());
        notices.addProgram("broker");
        for (int i = 0; i < times; i++) {
            notices.addLine("broker", line, i * apartMillis);
        }
        Facts facts = new Facts();
        notices.observe(new Inquiry(times * apartMillis, times * apartMillis), facts);
        return facts.observations().stream()
                .filter(seen -> seen.is(Observation.Kind.CHANGED))
                .count();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | 1798986479: Reloading config.
            1 | Re-reading configuration files
            1 | Configuration file successfully reloaded
            1 | got SIGHUP, re-reading config
            1 | [17] Handling signal: hup
            1 | signal 1 (SIGHUP) received from 12, reconfiguring
            1 | Reloading in progress ...
            1 | AH00493: SIGUSR1 received.  Doing graceful restart
            1 | received SIGHUP, reloading configuration files
            1 | [5] - Starting phased worker restart, phase: 1
            1 | ...gracefully killing workers...
            1 | reloading config_file=/etc/unicorn.rb
            0 | GET /search?q=Reloading config 200
            0 | Reloading 12 products
            0 | not reloading config: nothing has changed
            """)
    void aReloadIsAChange(int changes, String line) {
        assertThat(changesAfter(line, 1, 1_000)).isEqualTo(changes);
    }

    @Test
    void reloadsEveryMinuteAreARoutine() {
        assertThat(changesAfter("Reloading config.", 20, 60_000)).isZero();
        assertThat(changesAfter("Reloading config.", 20, 600_000)).isPositive();
    }
}
