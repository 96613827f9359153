package io.gossamer.bench.analysis;

import io.gossamer.alerting.analysis.NodeAnalyzer;
import io.gossamer.alerting.analysis.series.SeriesSettings;
import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.SimReport;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.model.ProbeCounts;
import io.gossamer.model.Quantiles;
import io.gossamer.network.measure.Transit;
import io.gossamer.network.probe.FlowSamples;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;

/** {@code analysis-memory [--n LINKS]}: what one node's analysis retains after six hours of noisy links that shift every ten minutes. */
public final class AnalysisMemoryBench {
    private static final int WINDOWS = 6 * 360;

    private AnalysisMemoryBench() {}

    public static boolean run(Call call) {
        SimReport report = new SimReport("analysis-memory");
        long heap = liveHeap();
        long code = ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage().getUsed();
        long cpu = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        NodeAnalyzer analyzer = new NodeAnalyzer(() -> SeriesSettings.DEFAULT, true, change -> {});
        Random random = new Random(1);
        for (int window = 0; window < WINDOWS; window++) {
            List<LinkSummary> summaries = new ArrayList<>();
            Map<NodeId, List<FlowSamples.Sample>> samples = new HashMap<>();
            for (int link = 1; link <= call.number("n", 32); link++) {
                long rtt = 40_000_000L * (1 + window / 60 % 2) + random.nextInt(2_000_000);
                NodeId peer = new NodeId(0, link);
                summaries.add(new LinkSummary(
                        new LinkId(new NodeId(0, 0), peer),
                        1,
                        new LinkSummary.Window(1_700_000_000_000L + 10_000L * window, 10_000),
                        new ProbeCounts(8, 8, 0, OptionalInt.empty(), OptionalInt.empty(), 0, 0, 0),
                        quantiles(rtt),
                        quantiles(random.nextInt(1_000_000)),
                        OptionalLong.empty(),
                        LinkState.UP,
                        0,
                        false,
                        true));
                samples.put(
                        peer,
                        IntStream.range(0, FlowSamples.FLOWS)
                                .mapToObj(flow ->
                                        new FlowSamples.Sample(flow, false, new Transit(true, rtt / 2, rtt / 2), false))
                                .toList());
            }
            analyzer.addLinks(summaries, samples, NodeId::shortText);
        }
        report.put(
                "cpu_ms_per_window",
                (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - cpu) / 1e6 / WINDOWS);
        double heapMb = (liveHeap() - heap) / 1e6;
        double codeMb =
                (ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage().getUsed() - code) / 1e6;
        report.put("heap_mb", heapMb)
                .put("classes_and_code_mb", codeMb)
                .put("saved_bytes", analyzer.save().getSerializedSize())
                .bar(heapMb + codeMb <= 30, "analysis takes more than 30 MB");
        return report.end(0);
    }

    private static Optional<Quantiles> quantiles(long nanos) {
        return Optional.of(new Quantiles(nanos, nanos, OptionalLong.empty(), OptionalLong.empty(), nanos));
    }

    private static long liveHeap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
