package io.gossamer.detect.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.state.PaperMesh;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Verdict;
import io.gossamer.model.MemberState;
import io.gossamer.model.StorageHealth;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a node says of its own data directory becomes a finding that names the cause, and ends by its own word only. */
class NodeStorageDetectorTest {
    private static final long MIB = 1L << 20;
    private static final StorageHealth WELL = new StorageHealth(900 * MIB, 64 * MIB, true, true);
    private static final StorageHealth FULL = new StorageHealth(12 * MIB, 64 * MIB, true, true);
    private static final StorageHealth UNWRITABLE = new StorageHealth(900 * MIB, 64 * MIB, false, true);
    /** Neither space nor permission can be asked of a directory that is gone. */
    private static final StorageHealth EMPTIED = new StorageHealth(0, 64 * MIB, false, false);

    private final PaperMesh mesh = new PaperMesh("a", "b", "c");
    private final NodeStorageDetector detector = new NodeStorageDetector();

    private MeshPicture picture() {
        return mesh.picture(mesh.id("c"), mesh.id("c"), ControlView.EMPTY);
    }

    private void says(String name, StorageHealth health) {
        mesh.storage(name, Optional.of(health));
    }

    private String summaryOf(StorageHealth health) {
        says("a", health);
        assertThat(detector.detect(picture())).hasSize(1);
        return detector.detect(picture()).get(0).finding().summary();
    }

    private Verdict verdictOnA() {
        return detector.judge(picture(), mesh.id("a").toString());
    }

    @Test
    void whoIsWellOrSaysNothingIsNoFinding() {
        says("a", WELL);
        assertThat(detector.detect(picture())).isEmpty();
    }

    @Test
    void eachCauseIsNamedWithWhatToDo() {
        assertThat(summaryOf(FULL))
                .isEqualTo("a has 12 MiB free for its data directory and keeps no history below 64 MiB: free space");
        assertThat(summaryOf(UNWRITABLE)).startsWith("a cannot write to its data directory");
        assertThat(summaryOf(EMPTIED))
                .startsWith("a's data directory was emptied while running")
                .contains("restore the directory", "`gossamer leave`")
                .hasSizeLessThan(220); // alerts cut what is longer than 240, and a has a short name
    }

    @Test
    void everyNodeIsAFindingOfItsOwnAndTheOneThatLooksToo() {
        says("c", FULL);
        says("a", EMPTIED);
        assertThat(detector.detect(picture()))
                .allMatch(Detection::ripe)
                .extracting(detection -> detection.finding().labels().get("node"))
                .containsExactly("a", "c");
    }

    @Test
    void itIsOverWhenTheNodeSaysSo() {
        says("a", WELL);
        assertThat(verdictOnA()).isEqualTo(Verdict.cleared("storage has recovered"));
    }

    @Test
    void silenceClearsNothing() {
        assertThat(verdictOnA()).isEqualTo(Verdict.blind());
    }

    @Test
    void stoppingTheDaemonCuresNoDisk() {
        says("a", FULL);
        mesh.state("a", MemberState.STOPPED);
        assertThat(detector.detect(picture())).isEmpty();
        assertThat(verdictOnA()).isEqualTo(Verdict.blind());
    }

    @Test
    void aNodeThatLeftHasNoTroubleAnyMore() {
        mesh.state("a", MemberState.LEFT);
        assertThat(verdictOnA()).isEqualTo(Verdict.over("left"));
    }
}
