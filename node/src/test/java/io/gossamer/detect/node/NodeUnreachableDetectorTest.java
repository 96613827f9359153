package io.gossamer.detect.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.state.PaperMesh;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Rules;
import io.gossamer.model.MemberState;
import io.gossamer.proto.AlertRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A suspicion is worth what its witnesses are: who is late itself accuses others for it, and is accused for it. */
class NodeUnreachableDetectorTest {
    private final PaperMesh mesh = new PaperMesh("a", "b", "c", "d");
    private final NodeUnreachableDetector detector = new NodeUnreachableDetector();

    private List<Detection> detect(ControlView control) {
        MeshPicture picture = mesh.picture(mesh.id("d"), mesh.id("d"), control);
        return detector.detect(picture);
    }

    private List<Detection> detect() {
        return detect(ControlView.EMPTY);
    }

    /** What is decided of a host that was late until a moment ago: the alert ends later than the windows do. */
    private ControlView openAlert(String rule, String node) {
        AlertRecord alert = AlertRecord.newBuilder()
                .setId("x")
                .setRule(rule)
                .setKey(mesh.id(node).toString())
                .build();
        ControlView none = ControlView.EMPTY;
        return new ControlView(
                0,
                0,
                0,
                0,
                new TreeMap<>(Map.of("x", alert)),
                none.resolved(),
                none.silences(),
                none.drains(),
                none.departures(),
                none.rules(),
                none.receivers(),
                none.counts(),
                none.targets());
    }

    @Test
    void aSuspicionByTwoWhoAreInTimeIsPending() {
        mesh.state("a", MemberState.SUSPECT, "b", "c");
        assertThat(detect()).singleElement().satisfies(detection -> {
            assertThat(detection.ripe()).isFalse();
            assertThat(detection.finding().key()).isEqualTo(mesh.id("a").toString());
        });
    }

    @Test
    void aSuspicionByASingleOneIsNothingYet() {
        mesh.state("a", MemberState.SUSPECT, "b");
        assertThat(detect()).isEmpty();
    }

    @Test
    void aSuspicionByThoseWhoAreLateThemselvesIsNothing() {
        mesh.state("a", MemberState.SUSPECT, "b", "c");
        mesh.impaired("b", "c");
        assertThat(detect()).hasSize(1);
        mesh.impaired("c", "b");
        assertThat(detect()).isEmpty();
    }

    @Test
    void aSuspicionByWhoWasLateUntilAMomentAgoIsNothing() {
        mesh.state("a", MemberState.SUSPECT, "b", "c");
        mesh.impaired("c", "b");
        assertThat(detect(openAlert(Rules.NODE_IMPAIRED, "b"))).isEmpty();
        assertThat(detect(openAlert(Rules.LINK_RTT, "b")))
                .as("other alerts say nothing of it")
                .hasSize(1);
    }

    @Test
    void oneAccuserInTimeIsEnough() {
        mesh.state("a", MemberState.SUSPECT, "b", "c");
        mesh.impaired("b", "c");
        assertThat(detect()).hasSize(1);
    }

    @Test
    void whoIsLateIsSuspectedForIt() {
        mesh.state("a", MemberState.SUSPECT, "b", "c");
        mesh.impaired("a", "c");
        assertThat(detect()).isEmpty();
    }

    @Test
    void itsOwnAccusationWhileItIsLateIsNothing() {
        mesh.state("a", MemberState.SUSPECT, "c", "d");
        mesh.impaired("c", "b");
        assertThat(detect()).hasSize(1);
        mesh.selfImpaired = true;
        assertThat(detect()).isEmpty();
    }

    @Test
    void aSuspicionWithoutNamedAccusersIsPending() {
        mesh.state("a", MemberState.SUSPECT);
        mesh.impaired("b", "c");
        assertThat(detect()).hasSize(1);
    }

    @Test
    void aVerdictIsFoundWhoeverIsLate() {
        mesh.state("a", MemberState.UNREACHABLE, "b", "c");
        mesh.impaired("a", "b");
        mesh.impaired("b", "a");
        mesh.impaired("c", "a");
        assertThat(detect())
                .singleElement()
                .satisfies(detection -> assertThat(detection.ripe()).isTrue());
    }
}
