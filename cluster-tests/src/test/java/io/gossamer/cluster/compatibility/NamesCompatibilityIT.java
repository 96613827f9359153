package io.gossamer.cluster.compatibility;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.PreviousRelease;
import io.gossamer.core.logging.MovedLoggers;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The routes, alert rules and loggers of the last release, which has all those of earlier releases, still exist. */
@Tag("extended")
class NamesCompatibilityIT {
    private final Path released = PreviousRelease.V0_6.home();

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

    /** A logger is named after its class. If that class must move, list it in {@code MovedLoggers}. */
    @ParameterizedTest
    @EnumSource(names = {"V0_4", "V0_5", "V0_6"})
    void loggersKeepTheirNames(PreviousRelease release) throws IOException {
        var current = Jars.current().classNames("node");
        assertThat(classesThatLog(Jars.released(release)))
                .contains("io.gossamer.daemon.config.MeshConfigModule")
                .map(name -> MovedLoggers.covered(name).stream()
                        .filter(current::contains)
                        .findFirst()
                        .orElse(name))
                .isSubsetOf(current);
    }

    private static List<String> ruleNames(Path home) throws IOException {
        return rows(home, "rules").stream().map(row -> row.split("`")[1]).toList();
    }

    private static List<String> rows(Path home, String page) throws IOException {
        return Files.readAllLines(home.resolve("docs/reference/" + page + ".md")).stream()
                .filter(line -> line.startsWith("| `"))
                .toList();
    }

    private static List<String> classesThatLog(Jars jars) throws IOException {
        List<String> names = new ArrayList<>();
        try (URLClassLoader loader = jars.newLoader()) {
            for (String name : jars.classNames("node")) {
                try (InputStream code = loader.getResourceAsStream(name.replace('.', '/') + ".class")) {
                    if (new String(code.readAllBytes(), ISO_8859_1).contains("org/slf4j/LoggerFactory")) {
                        names.add(name);
                    }
                }
            }
        }
        return names;
    }
}
