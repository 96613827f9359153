package io.gossamer.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ReadmeTest {
    /** {@code TutorialIT} runs these on a systemd host. */
    @Test
    void theReadmeInstallsAsTheTutorialDoes() throws IOException {
        assertThat(QuickStart.commands("docs/tutorial.md", "## On a host"))
                .containsSequence(QuickStart.commands("README.md", "## Run it on your hosts"));
    }
}
