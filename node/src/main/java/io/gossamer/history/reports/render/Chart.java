package io.gossamer.history.reports.render;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.NetworkReport;
import io.gossamer.proto.PeriodFigures;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** A column chart as rectangles and labels, in points from the top left. Steps without data are shaded, so they never read as zero. */
final class Chart {
    static final int WIDTH = 255;
    static final int HEIGHT = 118;
    static final float FONT_SIZE = 6.5f;
    private static final double LEFT = 34;
    private static final double RIGHT = WIDTH - 12;
    private static final double TOP = 7;
    private static final double BOTTOM = HEIGHT - 16;

    final String title;
    final List<Box> boxes = new ArrayList<>();
    final List<Label> labels = new ArrayList<>();

    record Box(double x, double y, double width, double height, Ink ink) {}

    /** Centred on x, or else ending there. */
    record Label(double x, double y, String text, boolean centred) {}

    /** Later series are drawn over earlier ones. */
    record Series(Ink ink, ToDoubleFunction<PeriodFigures> value) {}

    Chart(String title, NetworkReport report, Series... series) {
        this.title = title;
        List<PeriodFigures> steps = report.hasSites() ? report.getSites().getStepsList() : report.getStepsList();
        double top = roundUp(Stream.of(series)
                .flatMapToDouble(each -> steps.stream().mapToDouble(each.value))
                .max()
                .orElse(0));
        for (int tick = 0; tick <= 4; tick++) {
            double y = BOTTOM - (BOTTOM - TOP) * tick / 4;
            boxes.add(new Box(LEFT, y, RIGHT - LEFT, 0.4, tick == 0 ? Ink.MUTED : Ink.RULE));
            labels.add(new Label(
                    LEFT - 4,
                    y + 2.4,
                    new BigDecimal(top * tick / 4, new MathContext(3))
                            .stripTrailingZeros()
                            .toPlainString(),
                    false));
        }
        double width = (RIGHT - LEFT) / Math.max(1, steps.size());
        for (int i = 0; i < steps.size(); i++) {
            PeriodFigures step = steps.get(i);
            double x = LEFT + i * width;
            if (!step.hasAvailabilityRatio()) {
                boxes.add(new Box(x, TOP, width + 0.2, BOTTOM - TOP, Ink.RULE));
            }
            for (Series each : series) {
                double value = each.value.applyAsDouble(step);
                if (value > 0) {
                    double height = Math.max(0.7, value / top * (BOTTOM - TOP));
                    boxes.add(new Box(x + width * 0.14, BOTTOM - height, width * 0.72, height, each.ink));
                }
            }
            if (Timestamps.toMillis(step.getStart()) / report.getStepMillis() % stepsPerLabel(report) == 0) {
                boxes.add(new Box(x + width / 2, BOTTOM, 0.4, 2.5, Ink.MUTED));
                labels.add(new Label(
                        x + width / 2, BOTTOM + 10, Figures.time(step.getStart(), timePattern(report)), true));
            }
        }
    }

    /** About five labels. Those that show only a date fall on midnight. */
    private static long stepsPerLabel(NetworkReport report) {
        long unit = report.getStepMillis() > 3_600_000 ? Math.max(1, 86_400_000 / report.getStepMillis()) : 1;
        return ((report.getStepsCount() - 1) / (5 * unit) + 1) * unit;
    }

    private static String timePattern(NetworkReport report) {
        if (report.getStepMillis() < 60_000) {
            return "HH:mm:ss";
        }
        return report.getStepMillis() <= 3_600_000
                ? "HH:mm"
                : report.getStepMillis() <= 86_400_000 ? "d MMM" : "MMM yyyy";
    }

    /** The next value that divides into four round ticks. */
    private static double roundUp(double max) {
        if (max <= 0) {
            return 1;
        }
        double unit = Math.pow(10, Math.floor(Math.log10(max)));
        return unit
                * Stream.of(1.0, 1.2, 1.6, 2.0, 4.0, 6.0, 8.0)
                        .filter(factor -> factor * unit >= max)
                        .findFirst()
                        .orElse(10.0);
    }
}
