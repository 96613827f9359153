package io.gossamer.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The routes and alert rules of the previous release still exist. */
@Tag("extended")
class NamesCompatibilityIT {
    private final Path released = PreviousRelease.V0_7.home();

    @Test
    void routesKeepTheirMethodsAndPermissions() throws IOException {
        // A parameter that ends in three dots takes any number of segments.
        List<Pattern> current = rows(ClusterTest.checkout(), "routes").stream()
                .map(row -> Pattern.compile(Pattern.quote(row).replaceAll("\\{\\w+\\.{3}}", "\\\\E.+\\\\Q")))
                .toList();

        assertThat(rows(released, "routes"))
                .hasSizeGreaterThan(100)
                .allMatch(
                        row -> current.stream()
                                .anyMatch(route -> route.matcher(row).matches()),
                        "is still served");
    }

    @Test
    void alertRulesKeepTheirNames() throws IOException {
        assertThat(ruleNames(released)).contains("link_loss").isSubsetOf(ruleNames(ClusterTest.checkout()));
    }

    private static List<String> ruleNames(Path home) throws IOException {
        return rows(home, "rules").stream().map(row -> row.split("`")[1]).toList();
    }

    private static List<String> rows(Path home, String page) throws IOException {
        return Files.readAllLines(home.resolve("docs/reference/" + page + ".md")).stream()
                .filter(line -> line.startsWith("| `"))
                .toList();
    }
}
