package io.gossamer.alerting.analysis.file;

import io.gossamer.alerting.analysis.series.ChangeDetector;
import io.gossamer.alerting.analysis.series.SeriesAnalyzer;
import io.gossamer.alerting.analysis.series.SeriesSettings;
import io.gossamer.proto.FileAnalysis;
import io.gossamer.proto.LevelChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Replays a file through the daemon's {@link SeriesAnalyzer}, one row per sample. */
public final class FileAnalyzer {
    private FileAnalyzer() {}

    public static FileAnalysis analyze(List<RttFile.Point> points, ChangeDetector.Tuning tuning, boolean withForest) {
        List<LevelChange> found = new ArrayList<>();
        SeriesAnalyzer analyzer = new SeriesAnalyzer(() -> SeriesSettings.DEFAULT, tuning, withForest, found::add);
        double previous = Double.NaN;
        for (RttFile.Point point : points) {
            analyzer.add(point.millis(), point.rttSeconds(), Math.abs(point.rttSeconds() - previous), 0);
            previous = point.rttSeconds();
        }
        FileAnalysis.Builder result = FileAnalysis.newBuilder()
                .setRows(points.size())
                .setRowsWithoutReply((int) points.stream()
                        .filter(point -> Double.isNaN(point.rttSeconds()))
                        .count());
        found.sort(Comparator.comparingInt(LevelChange::getIndex)
                .thenComparing(change -> !change.getMetric().equals("rtt")));
        int previousIndex = -1;
        for (LevelChange change : found) {
            LevelChange located = change.toBuilder()
                    .setIndex(points.get(change.getIndex()).row())
                    .build();
            boolean changePoint = change.getMetric().equals("replies")
                    || (change.getMetric().equals("rtt")
                            && List.of("up", "down").contains(change.getKind()));
            // Replies that resume at another level are one change.
            if (changePoint && change.getIndex() != previousIndex) {
                previousIndex = change.getIndex();
                result.addChanges(located);
            } else {
                result.addNotices(located);
            }
        }
        analyzer.rtt().baseline().ifPresent(result::setBaselineSeconds);
        analyzer.rtt().forecast(Duration.ofHours(1)).ifPresent(result::setForecast);
        return result.build();
    }
}
