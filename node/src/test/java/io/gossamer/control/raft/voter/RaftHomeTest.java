package io.gossamer.control.raft.voter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.control.raft.GroupKey;
import io.gossamer.control.raft.ratis.RatisDivision;
import io.gossamer.core.environment.SystemClock;
import io.gossamer.model.NodeId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RaftHomeTest {
    @TempDir
    Path dir;

    @Test
    void aRetiredLogIsDeleted() throws Exception {
        RaftHome home = new RaftHome(new NodeId(1, 1), dir);
        home.open();
        Files.writeString(dir.resolve("raft/marker"), "");
        home.retire();
        assertThat(dir.resolve("raft/marker")).doesNotExist();
        assertThat(dir.resolve("raft-archive")).isEmptyDirectory();
    }

    @Test
    void archivesExpireAWeekAfterTheyWereSetAside() throws Exception {
        RaftHome home = new RaftHome(new NodeId(1, 1), dir);
        home.open();
        FileTime longAgo = FileTime.from(Instant.now().minus(RaftArchives.KEPT).minusSeconds(60));
        Files.setLastModifiedTime(dir.resolve("raft"), longAgo);
        home.archive("epoch-1");
        Path unreadable = Files.setLastModifiedTime(home.quarantine(), longAgo);
        Path reset = Files.setLastModifiedTime(Files.createDirectories(dir.resolve("identity.old-1/raft")), longAgo);

        new RaftArchives(dir, new SystemClock()).expire();

        assertThat(dir.resolve("raft-archive/epoch-1-00001")).isNotEmptyDirectory();
        assertThat(unreadable).doesNotExist();
        assertThat(reset).doesNotExist();
    }

    @Test
    void aFileInThePlaceOfTheDirectoryIsNamedAndLeftAlone() throws Exception {
        Path file = Files.writeString(dir.resolve("raft"), "x");
        assertThatThrownBy(() -> new RaftHome(new NodeId(1, 1), dir).open())
                .hasMessageStartingWith(file + " is a file, not a directory: move it away");
        assertThat(file).hasContent("x");
    }

    @Test
    void whoGaveItsGroupUpForANewerOneKnowsThatAfterARestart() throws Exception {
        RaftHome home = new RaftHome(new NodeId(1, 1), dir);
        home.open();
        home.storeGroup(new RaftHome.StoredGroup(new GroupKey(new NodeId(3, 3), 4), List.of(), true));
        home.renounceBefore(new GroupKey(new NodeId(3, 3), 6));
        home.archive("epoch-4");
        RaftHome again = new RaftHome(new NodeId(1, 1), dir);
        again.open();
        assertThat(again.epochMax()).isEqualTo(6);
    }

    @Test
    void epochsOfAMeshThatWasLeftBarNobodyFromTheNext() throws Exception {
        NodeId left = new NodeId(3, 3);
        NodeId next = new NodeId(4, 4);
        RaftHome home = new RaftHome(new NodeId(1, 1), dir);
        home.open();
        home.storeGroup(new RaftHome.StoredGroup(new GroupKey(left, 4), List.of(), true));
        home.archive("left");
        RaftHome again = new RaftHome(new NodeId(1, 1), dir);
        again.open();
        assertThat(again.epochMax(left)).isEqualTo(4);
        assertThat(again.epochMax(next)).isZero();
        again.storeGroup(new RaftHome.StoredGroup(new GroupKey(next, 1), List.of(), false));
        assertThat(again.epochMax(next)).isEqualTo(1);
    }

    @Test
    void aGroupThatIsGivenUpLeavesTheEpochAndANewPeer() throws Exception {
        RaftHome home = new RaftHome(new NodeId(1, 1), dir);
        home.open();
        String peer = home.peerId();
        home.storeGroup(new RaftHome.StoredGroup(new GroupKey(new NodeId(3, 3), 4), List.of(), true));
        home.archive("mesh-x");
        RaftHome again = new RaftHome(new NodeId(1, 1), dir);
        again.open();
        assertThat(again.group()).isEmpty();
        assertThat(again.epochMax()).isEqualTo(4);
        assertThat(again.peerId()).isEqualTo(home.peerId()).isNotEqualTo(peer);
    }

    /** The state that a recovery saves must be there whenever the old group is not. */
    @Test
    void whatFollowsAGroupIsReadyBeforeThatGoes() throws Exception {
        GroupKey old = new GroupKey(new NodeId(3, 3), 4);
        GroupKey newer = new GroupKey(new NodeId(3, 3), 5);
        RaftHome home = new RaftHome(new NodeId(1, 1), dir);
        home.open();
        home.storeGroup(new RaftHome.StoredGroup(old, List.of(), true));
        Path obstacle = Files.createDirectories(dir.resolve("raft.new").resolve("x"));
        Files.writeString(dir.resolve("raft.new").resolve("seed-5"), "of an attempt that failed");
        home.succeed("epoch-4", newer, "10.0.0.1:7403", new byte[] {7});

        assertThat(obstacle).doesNotExist();
        assertThat(home.seed(old)).isEmpty();
        RaftHome again = new RaftHome(new NodeId(1, 1), dir);
        again.open();
        assertThat(again.seed(newer)).hasValue(new byte[] {7});
        assertThat(again.group().orElseThrow().key()).isEqualTo(newer);
        assertThat(again.group().orElseThrow().firstVoters())
                .containsExactly(new RatisDivision.Peer(again.peerId(), "10.0.0.1:7403"));
        assertThat(again.epochMax()).isEqualTo(5);
    }

    @Test
    void aTermIsNotedInPlace() throws Exception {
        RaftHome home = new RaftHome(new NodeId(1, 1), dir);
        home.open();
        assertThat(home.notedTerm()).isZero();
        home.noteTerm(12_345);
        home.noteTerm(12_346);
        assertThat(home.notedTerm()).isEqualTo(12_346);
    }

    @Test
    void aCrashBetweenTheTwoRenamesForgetsNoEpoch() throws Exception {
        RaftHome home = new RaftHome(new NodeId(1, 1), dir);
        home.open();
        home.storeGroup(new RaftHome.StoredGroup(new GroupKey(new NodeId(3, 3), 4), List.of(), true));
        home.archive("mesh-x");
        Files.move(dir.resolve("raft"), dir.resolve("raft.new"));
        RaftHome again = new RaftHome(new NodeId(1, 1), dir);
        again.open();
        assertThat(again.epochMax()).isEqualTo(4);
        assertThat(again.peerId()).isEqualTo(home.peerId());
        assertThat(dir.resolve("raft.new")).doesNotExist();
    }

    @Test
    void aCrashBeforeTheFirstRenameLeavesAllAsItWas() throws Exception {
        RaftHome home = new RaftHome(new NodeId(1, 1), dir);
        home.open();
        home.storeGroup(new RaftHome.StoredGroup(new GroupKey(new NodeId(3, 3), 4), List.of(), false));
        Files.createDirectories(dir.resolve("raft.new"));
        Files.writeString(dir.resolve("raft.new").resolve("peer"), "incarnation=0badcafe\nepoch_max=4\n");
        RaftHome again = new RaftHome(new NodeId(1, 1), dir);
        again.open();
        assertThat(again.group()).isPresent();
        assertThat(again.peerId()).isEqualTo(home.peerId());
    }
}
