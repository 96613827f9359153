package io.gossamer.workloads.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.workloads.model.Fields;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class LostLogsTest {
    private static final long HOUR = 3_600_000;

    @Test
    void aLossIsShownForADay() {
        LostLogs logs = new LostLogs();
        logs.update(
                Fields.NONE,
                Fields.parse("{containers: {a: {name: web, lostBytes: 6291456, lostMillis: 1}, b: {name: db}},"
                        + " forgotten: {name: others, lostBytes: 9, lostMillis: 1}}"));

        assertThat(logs.problem(23 * HOUR).orElseThrow())
                .contains("up to 6 MiB of the log of web", "up to 1 MiB of the log of others")
                .doesNotContain("db");
        assertThat(logs.problem(25 * HOUR)).isEmpty();
    }
}
