package io.gossamer.logs.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.inventory.Pods;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class DockerJournalTest {
    @ParameterizedTest
    @CsvSource({
        "DOCKER, dockerd, 0, true",
        "DOCKER, conmon, 0, false",
        "PODMAN, conmon, 0, true",
        "PODMAN, conmon, 1000, false",
        "PODMAN, dockerd, 0, false",
        "PODMAN, logger, 0, false"
    })
    void onlyWhatTheHelperPassesOnIsARepeat(Pods.Engine watched, String command, String user, boolean repeat) {
        Pods pods = new Pods() {
            @Override
            public Optional<Identity> find(String uid) {
                return Optional.empty();
            }

            @Override
            public boolean hasLogFile(Engine engine, String container) {
                return engine == watched;
            }
        };

        assertThat(DockerJournal.isRepeat(Map.of("CONTAINER_ID", "338afc632768", "_COMM", command, "_UID", user), pods))
                .isEqualTo(repeat);
    }
}
