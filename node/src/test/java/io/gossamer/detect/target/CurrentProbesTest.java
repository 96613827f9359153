package io.gossamer.detect.target;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.TargetEvidence;
import io.gossamer.alerting.state.PaperMesh;
import io.gossamer.control.ControlView;
import io.gossamer.model.NodeId;
import io.gossamer.proto.TargetRecord;
import io.gossamer.proto.TargetSummaryRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CurrentProbesTest {
    private static TargetEvidence probe(NodeId node, String error, Duration age) {
        return new TargetEvidence(
                node, TargetSummaryRecord.newBuilder().setLastError(error).build(), age.toNanos());
    }

    @Test
    void theErrorOfARemovedNodeOrOfMinutesAgoExplainsNothing() {
        PaperMesh mesh = new PaperMesh("n1", "n2");
        MeshPicture paper = mesh.picture(mesh.id("n1"), mesh.id("n1"), ControlView.EMPTY);
        List<TargetEvidence> reports = List.of(
                probe(mesh.id("n1"), "HTTP status 502", Duration.ofSeconds(5)),
                probe(mesh.id("n2"), "the certificate is not trusted", Duration.ofMinutes(4)),
                probe(new NodeId(7, 7), "the certificate is not trusted", Duration.ofSeconds(5)));
        MeshPicture picture = new MeshPicture(
                paper.nowNanos(),
                paper.wallUnixMillis(),
                paper.startedNanos(),
                paper.membership(),
                paper.raft(),
                paper.links(),
                paper.rows(),
                paper.control(),
                false,
                new TreeMap<>(Map.of("web", reports)),
                paper.checks(),
                paper.storage());

        assertThat(TargetJudgement.current(
                        picture, TargetRecord.newBuilder().setName("web").build()))
                .extracting(report -> report.summary().getLastError())
                .containsExactly("HTTP status 502");
    }
}
