package io.gossamer.lab.weeks;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The needless pages and caught outages of Gossamer and of the plain rules, in that order. */
final class WeeksScore {
    private static final List<String> METHODS = List.of("Gossamer", "Thresholds", "Burn rates");

    /** By their least requests a minute. */
    private static final NavigableMap<Double, String> LEVELS =
            new TreeMap<>(Map.of(0.0, "under 2", 2.0, "2 to 20", 20.0, "20 to 120", 120.0, "over 120"));

    private record Trial(Outage.Kind kind, String level, List<OptionalInt> caughtAfter) {}

    private final int[] needless = new int[METHODS.size()];
    private final int[] mostInWindow = new int[METHODS.size()];
    private final List<Trial> trials = new ArrayList<>();
    private double weeks;

    private static List<List<Integer>> pages(ServiceReplay replay) {
        return List.of(
                replay.pages().stream().map(Pager.Sent::second).toList(),
                replay.plain.thresholds(),
                replay.plain.burnRates());
    }

    void addUndisturbed(TrafficSeries series, int seconds, ServiceReplay replay) {
        weeks += seconds / (7.0 * TrafficSeries.DAY);
        List<List<Integer>> pages = pages(replay);
        for (int method = 0; method < METHODS.size(); method++) {
            Map<Integer, Integer> byWindow = new HashMap<>();
            for (int second : pages.get(method)) {
                Optional<Integer> window = series.window(second);
                if (window.isEmpty()) {
                    needless[method]++;
                } else {
                    mostInWindow[method] =
                            Math.max(mostInWindow[method], byWindow.merge(window.get(), 1, Integer::sum));
                }
            }
        }
    }

    void addOutages(TrafficSeries series, List<Outage> outages, ServiceReplay replay) {
        List<List<Integer>> pages = pages(replay);
        for (Outage outage : outages) {
            double perMinute = 60.0 * series.requests(outage.start(), Outage.SECONDS) / Outage.SECONDS;
            trials.add(new Trial(
                    outage.kind(),
                    Objects.requireNonNull(LEVELS.floorEntry(perMinute)).getValue(),
                    pages.stream().map(outage::caughtAfter).toList()));
        }
    }

    /** Markdown tables. */
    void print(PrintWriter out, boolean detailed) {
        if (weeks > 0) {
            header(out, String.format(Locale.ROOT, "Pages in %.1f service-weeks", weeks));
            row(
                    out,
                    "Outside labelled windows, per service-week",
                    method -> String.format(Locale.ROOT, "%.2f (%d)", needless[method] / weeks, needless[method]));
            row(out, "Most in one window", method -> String.valueOf(mostInWindow[method]));
        }
        if (!trials.isEmpty()) {
            header(out, "Outages caught, and the median time to the page");
            LEVELS.values()
                    .forEach(level -> caught(
                            out,
                            level + " requests a minute",
                            trial -> trial.level().equals(level)));
            for (Outage.Kind kind : Outage.Kind.values()) {
                String name = kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
                caught(out, name, trial -> trial.kind() == kind);
                if (detailed) {
                    LEVELS.values()
                            .forEach(level -> caught(
                                    out,
                                    name + ", " + level,
                                    trial -> trial.kind() == kind
                                            && trial.level().equals(level)));
                }
            }
        }
    }

    private void caught(PrintWriter out, String name, Predicate<Trial> filter) {
        List<Trial> chosen = trials.stream().filter(filter).toList();
        row(out, name + " (" + chosen.size() + ")", method -> {
            int[] seconds = chosen.stream()
                    .flatMapToInt(trial -> trial.caughtAfter().get(method).stream())
                    .sorted()
                    .toArray();
            return seconds.length == 0 ? "0" : seconds.length + ", " + seconds[seconds.length / 2] + " s";
        });
    }

    private static void header(PrintWriter out, String title) {
        out.println();
        row(out, title, METHODS::get);
        out.println("|---|---|---|---|");
    }

    private static void row(PrintWriter out, String name, IntFunction<String> cell) {
        out.println(IntStream.range(0, METHODS.size())
                .mapToObj(cell)
                .collect(Collectors.joining(" | ", "| " + name + " | ", " |")));
    }
}
