package io.gossamer.detect.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.aggregate.AnalysisReports;
import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.TargetEvidence;
import io.gossamer.alerting.state.PaperMesh;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Tally;
import io.gossamer.proto.Excursion;
import io.gossamer.proto.FindingRecord;
import io.gossamer.proto.SeriesReport;
import io.gossamer.proto.StateStamp;
import io.gossamer.proto.TargetReach;
import io.gossamer.proto.TargetRecord;
import io.gossamer.proto.TargetSummaryRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class TargetLatencyDetectorTest {
    private final PaperMesh mesh = new PaperMesh("n1", "n2");
    private final Tally tally = new Tally("test");
    private final ControlState control = new ControlState(ControlLimits.SHIPPED, tally);
    private final AnalysisReports reports = new AnalysisReports(tally);
    private final Detector detector = new TargetLatencyDetector(LatencyLimits.TARGETS);

    private MeshPicture after(double rttSeconds, double sustainedSeconds) {
        SeriesReport.Builder report = SeriesReport.newBuilder()
                .setTarget("web")
                .setRtt(Excursion.newBuilder()
                        .setBeforeSeconds(0.04)
                        .setNowSeconds(rttSeconds)
                        .setSustainedSeconds(sustainedSeconds));
        reports.accept(
                mesh.id("n2"),
                List.of(FindingRecord.newBuilder().setReport(report).build()),
                mesh.nowNanos);
        List<TargetEvidence> answers = mesh.ids.values().stream()
                .map(node -> new TargetEvidence(
                        node,
                        TargetSummaryRecord.newBuilder()
                                .setReach(TargetReach.REACH_ANSWERS)
                                .build(),
                        0))
                .toList();
        MeshPicture paper = mesh.picture(mesh.id("n1"), mesh.id("n1"), control.view());
        return new MeshPicture(
                paper.nowNanos(),
                paper.wallUnixMillis(),
                paper.startedNanos(),
                paper.membership(),
                paper.raft(),
                paper.links(),
                paper.rows(),
                paper.control(),
                false,
                new TreeMap<>(Map.of("web", answers)),
                paper.checks(),
                paper.storage(),
                reports.evidence(mesh.nowNanos));
    }

    @Test
    void onlyALargeSustainedRiseFiresAndItNamesTheVantagePoint() {
        control.apply(
                1,
                Commands.addTarget(
                                StateStamp.getDefaultInstance(),
                                TargetRecord.newBuilder()
                                        .setName("web")
                                        .setUrl("http://web")
                                        .setEveryNanos(1)
                                        .setTimeoutNanos(1)
                                        .build())
                        .toByteArray());
        assertThat(detector.detect(after(0.05, 600))).isEmpty();
        assertThat(detector.detect(after(0.2, 60))).extracting(Detection::ripe).containsExactly(false);
        assertThat(detector.detect(after(0.2, 120)))
                .filteredOn(Detection::ripe)
                .extracting(found -> found.finding().summary())
                .containsExactly("RTT to web rose from 40.0 ms to 200.0 ms, seen from 1 of 2 vantage points {n2}");
        assertThat(detector.judge(after(0.04, 0), "web")).isInstanceOf(Verdict.Cleared.class);
    }
}
