package io.gossamer.control.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.core.environment.SystemClock;
import io.gossamer.proto.RotationStep;
import io.gossamer.proto.RotationStep.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyringTest {
    private static final String OLD = "the first secret of the mesh";
    private static final String NEW = "the second secret of the mesh";
    private static final String OTHER = "a competing secret";

    @TempDir
    Path directory;

    private Keyring restarted(String configured) throws IOException {
        return new Keyring(new SecurityStore(directory), configured, new SystemClock());
    }

    private List<String> step(Phase phase, String secret) throws IOException {
        restarted(OLD)
                .apply(RotationStep.newBuilder()
                        .setPhase(phase)
                        .setSecret(secret)
                        .build());
        return restarted(OLD).secrets();
    }

    @Test
    void everyStepSurvivesARestartAndARepeatedRotation() throws IOException {
        assertThat(step(Phase.INSTALL, NEW)).containsExactly(OLD, NEW);
        assertThat(restarted(NEW).secrets()).containsExactly(OLD, NEW);
        assertThat(step(Phase.USE, NEW)).containsExactly(NEW, OLD);
        assertThat(step(Phase.INSTALL, NEW)).containsExactly(NEW, OLD);
        assertThat(step(Phase.RETIRE, NEW)).containsExactly(NEW);
        assertThat(step(Phase.USE, NEW)).containsExactly(NEW);
        assertThat(restarted(OTHER).secrets()).containsExactly(OTHER);
        assertThat(restarted(OLD).secrets()).containsExactly(NEW);
        assertThatThrownBy(() -> step(Phase.INSTALL, OLD)).hasMessageContaining("retired");
    }

    @Test
    void stepsThatCouldSplitTheMeshAreRefused() throws IOException {
        assertThatThrownBy(() -> step(Phase.USE, NEW)).hasMessageContaining("not installed");
        step(Phase.INSTALL, NEW);
        assertThatThrownBy(() -> step(Phase.RETIRE, NEW)).hasMessageContaining("out of order");
        assertThatThrownBy(() -> step(Phase.INSTALL, OTHER)).hasMessageContaining("another rotation");
        assertThat(restarted(OLD).secrets()).containsExactly(OLD, NEW);
    }

    @Test
    void aTruncatedFileStopsTheStart() throws IOException {
        step(Phase.INSTALL, NEW);
        Path file = directory.resolve("security/state");
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 10));
        assertThatThrownBy(() -> restarted(OLD)).hasMessageContaining("is damaged");
    }
}
