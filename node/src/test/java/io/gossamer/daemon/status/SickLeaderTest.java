package io.gossamer.daemon.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.state.PaperMesh;
import io.gossamer.control.ControlView;
import io.gossamer.model.MemberState;
import io.gossamer.model.StorageHealth;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Leader n1 of three voters looks after itself. */
class SickLeaderTest {
    private static final StorageHealth WELL = new StorageHealth(2 << 20, 1 << 20, true, true);
    private static final StorageHealth FULL = new StorageHealth(1, 1 << 20, true, true);

    private final PaperMesh mesh = new PaperMesh("n1", "n2", "n3");
    private final SickLeader leader = new SickLeader(mesh.nowNanos);

    private Optional<SickLeader.HandingOver> look(StorageHealth own, boolean isLate) {
        MeshPicture picture = mesh.picture(mesh.id("n1"), mesh.id("n1"), ControlView.EMPTY);
        return leader.look(picture, own, isLate);
    }

    @Test
    void whoseDiskIsFullHandsOverToOneWithSpace() {
        mesh.storage("n2", Optional.of(FULL));
        SickLeader.HandingOver due = look(FULL, false).orElseThrow();
        assertThat(due.isFit()).rejects(mesh.id("n2")).accepts(mesh.id("n3"));
        assertThat(look(FULL, false)).as("once a minute").isEmpty();
    }

    @Test
    void whereAllDisksAreFullTheLeadStaysWhereItIs() {
        mesh.storage("n2", Optional.of(FULL));
        mesh.storage("n3", Optional.of(FULL));
        assertThat(look(FULL, false)).isEmpty();
    }

    @Test
    void whoIsGoneIsNobodyToHandOverTo() {
        mesh.storage("n2", Optional.of(FULL));
        mesh.state("n3", MemberState.UNREACHABLE, "n1", "n2");
        assertThat(look(FULL, false)).isEmpty();
    }

    /** It suspects everybody then, and they lead as well as before. */
    @Test
    void whoHearsNobodyHandsOverSoonAfterItsStartToo() {
        mesh.isolatedSince = Optional.of(mesh.nowNanos);
        mesh.state("n2", MemberState.SUSPECT, "n1");
        mesh.state("n3", MemberState.SUSPECT, "n1");
        assertThat(look(WELL, false)).as("it may last for a moment only").isEmpty();
        mesh.advance(SickLeader.DEAF_NANOS);
        assertThat(look(WELL, false)).isPresent();
    }

    @Test
    void latenessCountsOnceTheProcessHasSettled() {
        assertThat(look(WELL, true)).isEmpty();
        mesh.advance(SickLeader.SETTLED_NANOS + 1);
        assertThat(look(WELL, false)).isEmpty();
        assertThat(look(WELL, true)).isPresent();
    }
}
