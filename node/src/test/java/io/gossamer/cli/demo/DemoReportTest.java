package io.gossamer.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cli.output.Style;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

class DemoReportTest {
    @Test
    void aSlowStepIsNotedAndCounted() {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        DemoReport report = new DemoReport(new Narrator(new PrintStream(printed, true, UTF_8), Style.PLAIN));

        report.step("detection", 3.1, 5);
        report.step("leader failover", 5.8, 5);

        assertThat(printed.toString(UTF_8))
                .hasLineCount(1)
                .contains("leader failover took 5.8 s, over its target of 5 s");
        assertThat(report.tree().getFieldsOrThrow("slowSteps").getNumberValue()).isEqualTo(1);
    }
}
