package io.gossamer.detect.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.state.PaperMesh;
import io.gossamer.control.ControlView;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AloneDetectorTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a b|a is isolated: either b is down or a is cut off",
                "a b c d|a is isolated: either b, c, d are down or a is cut off",
                "a b c d e f g|a is isolated: either b, c, d, e, f … are down or a is cut off"
            })
    void allThatAreMissedAreNamedOrItIsSaidThatThereAreMore(String names, String summary) {
        PaperMesh mesh = new PaperMesh(names.split(" "));
        mesh.isolatedSince = Optional.of(mesh.nowNanos);
        assertThat(new AloneDetector(0).detect(mesh.picture(mesh.id("a"), mesh.id("a"), ControlView.EMPTY)))
                .singleElement()
                .satisfies(
                        detection -> assertThat(detection.finding().summary()).isEqualTo(summary));
    }
}
