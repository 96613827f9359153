package io.gossamer.lab.weeks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@Tag("slow")
class WeeksTest {
    private final StringWriter output = new StringWriter();

    static Stream<String> patterns() {
        return TrafficPattern.all(1).stream().map(TrafficPattern::name);
    }

    private int run(String... arguments) {
        output.getBuffer().setLength(0);
        return new CommandLine(new WeeksCommand())
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(arguments);
    }

    @ParameterizedTest
    @MethodSource("patterns")
    void eachPatternGetsItsPages(String name) {
        assertThat(run("--part=patterns", "--days=2", "--verbose", "--only=^" + name + "$"))
                .as("%s", output)
                .isZero();
    }

    /** With these draws, the trouble returns just as its alert is about to resolve. */
    @ParameterizedTest
    @ValueSource(ints = {6, 12, 18, 4171})
    void flappingIsThreePagesWhateverIsDrawn(int seed) {
        run("--part=patterns", "--only=^flapping$", "--seed=" + seed);

        assertThat(output.toString()).contains("pages: 3,");
    }

    @Test
    void skippingIdleEvaluationsChangesNoPage() {
        run("--part=patterns", "--verbose", "--only=quiet-service-fails");
        String quick = output.toString();
        run("--part=patterns", "--verbose", "--only=quiet-service-fails", "--exact");
        assertThat(output.toString()).contains("critical").isEqualTo(quick);
    }

    @Test
    void anExplicitLimitIsObeyedWhateverIsUsual() {
        run("--part=patterns", "--days=1", "--only=cold-starts", "--set=tracing.alerts.latency=400ms");
        assertThat(output.toString()).contains("pages: 2,");
        run("--part=patterns", "--only=quiet-service-fails", "--set=tracing.alerts.requests_min=30");
        assertThat(output.toString()).contains("pages: 0,");
    }

    @Test
    void aSteadySeriesPagesOnceForEachOutage(@TempDir Path directory) throws Exception {
        Path file = Files.createDirectory(directory.resolve("count")).resolve("steady.csv");
        Files.write(
                file,
                IntStream.range(-1, 24)
                        .mapToObj(hour -> hour < 0 ? "seconds,value,label" : 3600 * hour + ",900,0")
                        .toList());
        assertThat(run(directory.toString(), "--part=noise,outages", "--verbose"))
                .isZero();
        assertThat(output.toString()).contains("pages: 0", "caught: 7 of 7 outages, with 7 pages");

        Files.writeString(file, "seconds,value,label\n0,many,0\n");
        assertThat(run(directory.toString(), "--part=noise")).isNotZero();
        assertThat(output.toString()).contains("steady.csv, line 2: expected three numbers");
    }

    @Test
    @EnabledIfEnvironmentVariable(named = "TEST_DATA_DIR", matches = ".+")
    void realTrafficWithGapsIsNotAbsentOnItsFirstDay() {
        assertThat(run("--part=noise", "--days=1", "--verbose", "--only=^(log|function|count)/"))
                .isZero();
        assertThat(output.toString()).contains("log/").doesNotContain("no requests", "fewer requests");
    }
}
