package io.gossamer.alerting.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.state.PaperMesh;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DetectorRegistryTest {
    private final DetectorRegistry registry = new DetectorRegistry();

    private record Broken(String rule) implements Detector {
        @Override
        public List<Detection> detect(MeshPicture picture) {
            throw new NoClassDefFoundError("missing");
        }

        @Override
        public Verdict judge(MeshPicture picture, String key) {
            return Verdict.cleared("fine");
        }
    }

    @Test
    void aFailingDetectorIsReportedOnceAndResolvesNothing() {
        List<String> problems = new ArrayList<>();
        registry.onProblem(problems::add);
        registry.replace("plugin", List.of(new Broken("mine")));
        Detector detector = AlertRules.shipped(Duration.ZERO)
                .with(registry)
                .refreshContributed()
                .get(0);
        PaperMesh mesh = new PaperMesh("n1");
        MeshPicture picture = mesh.picture(mesh.id("n1"), mesh.id("n1"), ControlView.EMPTY);
        assertThat(detector.detect(picture)).isEmpty();
        assertThat(detector.detect(picture)).isEmpty();
        assertThat(detector.judge(picture, "key")).isEqualTo(Verdict.blind());
        assertThat(problems).singleElement().asString().contains("mine", "missing");
    }

    @Test
    void takenAndInvalidNamesAreRejected() {
        assertThatThrownBy(() -> registry.replace("plugin", List.of(new Broken("link_loss"))))
                .hasMessageContaining("already in use");
        assertThatThrownBy(() -> registry.replace("plugin", List.of(new Broken("a b"))))
                .hasMessageContaining("Invalid rule name");
    }
}
