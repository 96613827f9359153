package io.gossamer.promql;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.waiting.OutsideData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs Prometheus' own test scripts. The data set holds files from {@code promql/promqltest/testdata} of its source. */
class PrometheusScriptsTest {
    @Test
    void everyCasePassesOrNamesTheFeatureThatItNeeds() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(OutsideData.directory("promql"))) {
            files = all.filter(file -> file.toString().endsWith(".test"))
                    .sorted()
                    .toList();
        }
        assertThat(files).isNotEmpty();

        List<String> failures = new ArrayList<>();
        for (Path file : files) {
            Script script = Script.run(Files.readString(file));
            System.out.printf(
                    "%s: %d passed, %d failed, skipped %s%n",
                    file.getFileName(), script.passed, script.failures.size(), script.skipped);
            script.failures.forEach(failure -> failures.add(file.getFileName() + ", " + failure));
        }
        failures.forEach(System.out::println);
        assertThat(failures.size()).as("failed cases, listed above").isZero();
    }
}
