package io.gossamer.alerting.analysis;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.state.PaperMesh;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

final class TimeLimitedDetectorTest {
    private record Blocking(String rule, Semaphore gate) implements Detector {
        @Override
        public List<Detection> detect(MeshPicture picture) {
            gate.acquireUninterruptibly();
            return List.of();
        }

        @Override
        public Verdict judge(MeshPicture picture, String key) {
            return Verdict.cleared(key);
        }
    }

    @Test
    void aBlockedPluginIsSkippedUntilItReturns() {
        Semaphore gate = new Semaphore(0);
        Detector detector = new TimeLimitedDetector(new Blocking("mine", gate), Duration.ofMillis(100));
        PaperMesh mesh = new PaperMesh("n1");
        MeshPicture picture = mesh.picture(mesh.id("n1"), mesh.id("n1"), ControlView.EMPTY);
        assertThatThrownBy(() -> detector.detect(picture)).hasMessage("no result within 100 ms");
        assertThatThrownBy(() -> detector.judge(picture, "key")).hasMessageContaining("still blocked");
        gate.release();
        Awaitility.await()
                .ignoreExceptions()
                .until(() -> detector.judge(picture, "key").equals(Verdict.cleared("key")));
    }
}
