package io.gossamer.host.databases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StatementTimesTest {
    private final StatementTimes times = new StatementTimes();

    private Map<String, Double> totals() {
        Map<String, Double> totals = new HashMap<>();
        times.read(totals::put);
        return totals;
    }

    @Test
    void statementsBeyondTheLimitAreSummedUntilOthersHaveBeenIdle() {
        times.add(IntStream.range(0, 103).mapToObj(i -> "s" + i).toList(), 2);
        times.add(List.of("s0", "s0"), 2);
        assertThat(totals()).hasSize(101).containsEntry("s0", 6.0).containsEntry("(other)", 6.0);

        times.add(List.of("new"), 599);

        assertThat(totals()).containsOnlyKeys("s0", "new");
    }
}
