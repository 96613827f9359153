package io.gossamer.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** NullAway checks only code that is {@code @NullMarked}, so no package may gain a file that is not. */
class NullCheckTest {
    private static final SourceTree TREE = SourceTree.ofCheckout();
    private static final String SOURCES = "/src/main/java/io/gossamer/";
    private static final String PACKAGE_INFO = "package-info.java";

    @Test
    void newFilesAreNullMarked() throws IOException {
        Properties allowed = new Properties();
        try (InputStream in = getClass().getResourceAsStream("without-null-check.properties")) {
            allowed.load(in);
        }
        Map<String, List<String>> unmarked = unmarkedFilesByPackage();

        unmarked.entrySet()
                .removeIf(
                        files -> files.getValue().size() <= Integer.parseInt(allowed.getProperty(files.getKey(), "0")));

        assertThat(unmarked)
                .as("packages with a new file that needs @NullMarked on its class or in its package-info.java")
                .isEmpty();
    }

    private static Map<String, List<String>> unmarkedFilesByPackage() {
        Map<String, List<String>> unmarked = new TreeMap<>();
        for (Path file : TREE.endingIn(".java")) {
            String[] parts = (TREE.name(file.getParent()) + "/").split(SOURCES);
            if (parts.length == 2
                    && SourceTree.MODULES.contains(parts[0])
                    && !file.endsWith(PACKAGE_INFO)
                    && !isMarked(file.resolveSibling(PACKAGE_INFO))
                    && !isMarked(file)) {
                unmarked.computeIfAbsent(String.join(".", parts[1].split("/")), name -> new ArrayList<>())
                        .add(file.getFileName().toString());
            }
        }
        return unmarked;
    }

    private static boolean isMarked(Path file) {
        return Files.exists(file) && SourceTree.lines(file).contains("@NullMarked");
    }
}
