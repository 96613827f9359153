package io.gossamer.bench.analysis;

import io.gossamer.alerting.analysis.file.FileAnalyzer;
import io.gossamer.alerting.analysis.file.RttFile;
import io.gossamer.alerting.analysis.series.ChangeDetector;
import io.gossamer.alerting.analysis.series.SeriesAnalyzer;
import io.gossamer.alerting.analysis.series.SeriesSettings;
import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.SimReport;
import io.gossamer.network.measure.delay.MedianBaseline;
import io.gossamer.proto.ForecastPoint;
import io.gossamer.proto.LevelChange;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code rtt-series --file DIR}: change points and forecasts on CSV files of time, RTT and a column {@code cp} that is 1 where a change begins. */
public final class RttSeriesBench {
    private static final int FOLDS = 5;
    private static final int TOLERANCE = 2;
    private static final long DAY_MILLIS = 86_400_000;

    private RttSeriesBench() {}

    private record Labelled(List<RttFile.Point> points, List<Integer> labels) {
        /** A detection matches a label within two samples, one to one. */
        Score score(List<Integer> detections) {
            TreeSet<Integer> open = new TreeSet<>(labels);
            detections.forEach(index -> open.subSet(index - TOLERANCE, true, index + TOLERANCE, true)
                    .pollFirst());
            return new Score(labels.size() - open.size(), detections.size(), labels.size());
        }

        Score score(ChangeDetector.Tuning tuning) {
            return score(FileAnalyzer.analyze(points, tuning, false).getChangesList().stream()
                    .map(LevelChange::getIndex)
                    .toList());
        }
    }

    public static boolean run(Call call) throws IOException {
        String directory = call.options().get("file");
        if (directory == null) {
            throw new IllegalArgumentException("--file must name the directory of labelled series");
        }
        List<Labelled> all = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of(directory))) {
            for (Path file : files.filter(path -> path.toString().endsWith(".csv"))
                    .sorted()
                    .toList()) {
                all.add(new Labelled(
                        read(file, ""),
                        read(file, "cp").stream()
                                .filter(point -> point.rttSeconds() > 0)
                                .map(RttFile.Point::row)
                                .toList()));
            }
        }
        SimReport report = new SimReport("rtt-series");
        SimReport.say(
                "thresholds      %s",
                sum(all.stream().map(series -> series.score(thresholdCrossings(series.points())))));
        SimReport.say(
                "forest          %s",
                sum(all.stream()
                        .map(series -> series.score(
                                FileAnalyzer.analyze(series.points(), ChangeDetector.Tuning.RTT, true)
                                        .getNoticesList()
                                        .stream()
                                        .filter(notice -> notice.getKind().equals("anomaly"))
                                        .map(LevelChange::getIndex)
                                        .toList()))));
        SimReport.say("statistics      %s", sum(all.stream().map(series -> series.score(ChangeDetector.Tuning.RTT))));
        Score validated = crossValidated(all);
        SimReport.say("cross-validated %s", validated);
        report.put("f1", validated.f1()).bar(validated.f1() >= 0.65, "change-point F1 is below 0.65");
        Stream.of(Duration.ofMinutes(30), Duration.ofHours(6)).forEach(horizon -> forecasts(all, horizon, report));
        return report.end(0);
    }

    private static List<RttFile.Point> read(Path file, String column) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return RttFile.read(in, new RttFile.Options("", column, "", "")).points();
        }
    }

    private static Score sum(Stream<Score> scores) {
        return scores.reduce(Score.ZERO, Score::plus);
    }

    /** Each fold of files is scored with the tuning that is best on the other folds. */
    private static Score crossValidated(List<Labelled> all) {
        List<Double> factors = List.of(0.5, 1.0, 2.0);
        List<List<Score>> grid = factors.stream()
                .flatMap(share -> factors.stream()
                        .map(noises -> all.stream()
                                .map(series -> series.score(new ChangeDetector.Tuning(share, noises)))
                                .toList()))
                .toList();
        return sum(IntStream.range(0, FOLDS)
                .mapToObj(fold -> part(
                        Collections.max(
                                grid,
                                Comparator.comparingDouble(
                                        scores -> part(scores, fold, false).f1())),
                        fold,
                        true)));
    }

    private static Score part(List<Score> scores, int fold, boolean inside) {
        return sum(IntStream.range(0, scores.size())
                .filter(file -> (file % FOLDS == fold) == inside)
                .mapToObj(scores::get));
    }

    /** Where three samples in a row begin or cease to be unanswered or over the limits of {@code link_rtt}. */
    private static List<Integer> thresholdCrossings(List<RttFile.Point> points) {
        MedianBaseline baseline = new MedianBaseline();
        List<Integer> crossings = new ArrayList<>();
        boolean firing = false;
        int run = 0;
        for (RttFile.Point point : points) {
            double usual = baseline.nanos().orElse(Long.MAX_VALUE) / 1e9;
            boolean over = Double.isNaN(point.rttSeconds()) || point.rttSeconds() > Math.max(2 * usual, usual + 0.005);
            if (!over) {
                baseline.learn(Math.round(point.rttSeconds() * 1e9));
            }
            run = over == firing ? 0 : run + 1;
            if (run == 3) {
                crossings.add(point.row() - 2);
                firing = over;
                run = 0;
            }
        }
        return crossings;
    }

    private static void forecasts(List<Labelled> all, Duration horizon, SimReport report) {
        double error = 0;
        double seasonalError = 0;
        double lastValueError = 0;
        int covered = 0;
        int count = 0;
        for (Labelled series : all) {
            TreeMap<Long, Double> byTime = new TreeMap<>();
            series.points().stream()
                    .filter(point -> point.rttSeconds() > 0)
                    .forEach(point -> byTime.put(point.millis(), point.rttSeconds()));
            SeriesAnalyzer analyzer =
                    new SeriesAnalyzer(() -> SeriesSettings.DEFAULT, ChangeDetector.Tuning.RTT, false, change -> {});
            for (RttFile.Point point : series.points()) {
                analyzer.add(point.millis(), point.rttSeconds(), Double.NaN, 0);
                Map.Entry<Long, Double> actual = byTime.ceilingEntry(point.millis() + horizon.toMillis());
                Map.Entry<Long, Double> dayBefore = byTime.floorEntry(point.millis() + horizon.toMillis() - DAY_MILLIS);
                if (point.row() % 15 == 0 && point.rttSeconds() > 0 && actual != null && dayBefore != null) {
                    List<ForecastPoint> points =
                            analyzer.rtt().forecast(horizon).orElseThrow().getPointsList();
                    ForecastPoint forecast = points.get(points.size() - 1);
                    error += Math.abs(actual.getValue() - forecast.getRttSeconds());
                    seasonalError += Math.abs(actual.getValue() - dayBefore.getValue());
                    lastValueError += Math.abs(actual.getValue() - point.rttSeconds());
                    covered += forecast.getLowSeconds() <= actual.getValue()
                                    && actual.getValue() <= forecast.getHighSeconds()
                            ? 1
                            : 0;
                    count++;
                }
            }
        }
        SimReport.say(
                "%d min ahead: mean error %.2f of seasonal-naive, %.2f of last-value; band covers %.0f%% of %d",
                horizon.toMinutes(), error / seasonalError, error / lastValueError, 100.0 * covered / count, count);
        report.bar(error < seasonalError, "forecasts do not beat seasonal-naive");
    }
}
