package io.gossamer.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;

/** Public data sets that are not part of the repository. The variable {@code TEST_DATA_DIR} names the directory that holds them. */
public final class OutsideData {
    private OutsideData() {}

    /** Skips the test if the variable is not set, and fails it if the data set is missing. */
    public static Path directory(String name) {
        String root = System.getenv().getOrDefault("TEST_DATA_DIR", "");
        assumeTrue(!root.isEmpty(), "TEST_DATA_DIR is not set");
        Path directory = Path.of(root, name).toAbsolutePath();
        assertThat(directory).as("the data set %s under TEST_DATA_DIR", name).isNotEmptyDirectory();
        return directory;
    }
}
