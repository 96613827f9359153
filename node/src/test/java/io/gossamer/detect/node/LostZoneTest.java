package io.gossamer.detect.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.state.PaperMesh;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Detection;
import io.gossamer.model.MemberState;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Zone a has n0 to n19, and zone b has n20 to n39. */
class LostZoneTest {
    private final PaperMesh mesh =
            new PaperMesh(IntStream.range(0, 40).mapToObj(i -> "n" + i).toArray(String[]::new));
    private final PartitionDetector detector = new PartitionDetector();

    private List<Detection> lookAfter(int seconds) {
        mesh.advance(Duration.ofSeconds(seconds).toNanos());
        return detector.detect(mesh.picture(mesh.id("n0"), mesh.id("n0"), ControlView.EMPTY));
    }

    @ParameterizedTest
    @CsvSource({"19, n39, 15, true", "19, n39, 90, false", "19, n5, 15, false", "10, n39, 15, false"})
    void aLateNodeJoinsTheSideThatTookItsZone(int lost, String late, int seconds, boolean joins) {
        for (int i = 0; i < 40; i++) {
            mesh.zone("n" + i, i < 20 ? "a" : "b");
            mesh.state("n" + i, MemberState.ALIVE);
        }
        lookAfter(60);
        for (int i = 20; i < 20 + lost; i++) {
            mesh.state("n" + i, MemberState.UNREACHABLE, "n0", "n1", "n2");
        }
        assertThat(lookAfter(1).get(0).lostNodes()).hasSize(lost);

        mesh.state(late, MemberState.UNREACHABLE, "n0", "n1", "n2");

        assertThat(lookAfter(seconds).get(0).lostNodes().contains(mesh.id(late)))
                .isEqualTo(joins);
    }
}
