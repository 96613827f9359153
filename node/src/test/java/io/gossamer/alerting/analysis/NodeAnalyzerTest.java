package io.gossamer.alerting.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossamer.alerting.analysis.series.SeriesSettings;
import io.gossamer.detect.latency.LatencyLimits;
import io.gossamer.detect.locate.StatisticalLocaliser;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.model.ProbeCounts;
import io.gossamer.model.Quantiles;
import io.gossamer.proto.LikelyCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeAnalyzerTest {
    private static final NodeId SELF = new NodeId(0, 1);
    private static final NodeId TARGET = new NodeId(0, 2);
    private static final long START = 1_700_000_000_000L;

    @TempDir
    Path directory;

    private NodeAnalyzer analyzer = create();
    private long millis = START;

    private static NodeAnalyzer create() {
        return new NodeAnalyzer(() -> SeriesSettings.DEFAULT, false, change -> {});
    }

    private void feed(int windows, long rttMillis, boolean impaired) {
        long nanos = rttMillis * 1_000_000;
        for (int i = 0; i < windows; i++) {
            analyzer.addTargets(
                    List.of(new LinkSummary(
                            new LinkId(SELF, TARGET),
                            1,
                            new LinkSummary.Window(millis, 10_000),
                            new ProbeCounts(1, 1, 0, OptionalInt.empty(), OptionalInt.empty(), 0, 0, 0),
                            Optional.of(new Quantiles(nanos, nanos, OptionalLong.empty(), OptionalLong.empty(), nanos)),
                            Optional.empty(),
                            OptionalLong.empty(),
                            LinkState.UP,
                            0,
                            impaired,
                            false)),
                    Map.of(TARGET, "db"));
            millis += 10_000;
        }
    }

    private List<String> causesAt(long at) {
        Diagnosis diagnosis = new Diagnosis(node -> "n1", node -> "", List.of("db"));
        diagnosis.add(SELF, analyzer.findings(at, false, name -> true));
        return diagnosis
                .conclude(new StatisticalLocaliser(), LatencyLimits.LINKS, LatencyLimits.TARGETS)
                .getCausesList()
                .stream()
                .map(LikelyCause::getSummary)
                .toList();
    }

    @Test
    void baselinesAndPastFaultsSurviveARestart() {
        feed(20, 40, false);
        feed(20, 200, false);
        feed(20, 40, false);
        new AnalysisFile(directory).write(analyzer.save());
        analyzer = create();
        analyzer.restore(new AnalysisFile(directory).read());
        assertThat(causesAt(START + 300_000))
                .singleElement()
                .asString()
                .matches("RTT to db rose from 40.\\d ms to 200.0 ms");
        assertThat(causesAt(START + 100_000)).isEmpty();
        feed(1, 90, false);
        assertThat(analyzer.outlook(TARGET).getBaselineSeconds()).isCloseTo(0.040, within(0.001));
    }

    @Test
    void windowsOfAnOverloadedNodeAreIgnored() {
        feed(20, 40, false);
        feed(180, 200, true);
        assertThat(analyzer.targetFindings(millis)).isEmpty();
        feed(6, 200, false);
        assertThat(analyzer.targetFindings(millis)).hasSize(1);
    }

    @Test
    void aDamagedFileStartsEmpty() throws IOException {
        Files.writeString(directory.resolve("analysis.pb.gz"), "damaged");
        assertThat(new AnalysisFile(directory).read().getSeriesList()).isEmpty();
    }
}
