package io.gossamer.bench.release;

import com.google.gson.JsonObject;
import io.gossamer.bench.release.ResultStore.Stored;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Renders the stored results that hold for one commit as Markdown. */
final class FiguresPage {
    static final String FILE = "figures.md";

    private FiguresPage() {}

    static String render(List<Part> parts, ResultStore store) throws IOException {
        Map<Part, List<Stored>> measured = new LinkedHashMap<>();
        for (Part part : parts) {
            List<Stored> results = store.published(part);
            if (!results.isEmpty()) {
                measured.put(part, results);
            }
        }
        List<String> blocks = new ArrayList<>(List.of("# Figures"));
        if (store.isTrial()) {
            blocks.add("**This is a trial. The machine may have been busy and the work tree changed, so do not publish"
                    + " these figures.**");
        }
        blocks.add("`cluster-tests/bench release` generates this page from `" + WorkTree.RESULTS
                + "`, which has each result's commit and date.");
        blocks.addAll(origins(measured));
        blocks.add(totals(parts, measured));
        for (Part part : parts) {
            blocks.add("## " + part.title());
            List<Stored> results = measured.get(part);
            if (results == null) {
                blocks.add("This part was not measured."
                        + (part.needsFaults() ? " It needs labelled data that is not part of the repository." : ""));
            } else {
                blocks.addAll(section(part, results));
            }
        }
        return String.join("\n\n", blocks) + "\n";
    }

    /** It has a column of targets only if the part has any. */
    static String table(Part part, List<JsonObject> results) {
        boolean hasTargets = targets(part) > 0;
        List<String> lines = new ArrayList<>();
        lines.add(hasTargets ? "| Figure | Result | Target |\n|---|---|---|" : "| Figure | Result |\n|---|---|");
        for (Figure figure : part.figures()) {
            String text = figure.text(results);
            String target = figure.target().map(own -> " " + own.text() + " |").orElse(" |");
            lines.add("| " + figure.label() + " | " + (figure.isMissed(results) ? "**" + text + "**" : text) + " |"
                    + (hasTargets ? target : ""));
        }
        return String.join("\n", lines);
    }

    /** The anchor of a part's section, both here and in docs/benchmarks.md. */
    static String anchor(Part part) {
        return part.title().toLowerCase(Locale.ROOT).replace(' ', '-');
    }

    /** A sentence for each version and machine. */
    private static List<String> origins(Map<Part, List<Stored>> measured) {
        Map<String, Set<Part>> byOrigin = new LinkedHashMap<>();
        measured.forEach((part, results) -> {
            for (Stored stored : results) {
                PartResult result = stored.result();
                String origin = "**Gossamer " + result.version() + "**, on " + result.machine();
                byOrigin.computeIfAbsent(origin, unused -> new LinkedHashSet<>())
                        .add(part);
            }
        });
        return byOrigin.entrySet().stream()
                .map(entry -> byOrigin.size() == 1
                        ? "Every figure was measured with " + entry.getKey() + "."
                        : "Measured with " + entry.getKey() + ": " + links(entry.getValue()) + ".")
                .toList();
    }

    private static long targets(Part part) {
        return part.figures().stream()
                .filter(figure -> figure.target().isPresent())
                .count();
    }

    private static String totals(List<Part> parts, Map<Part, List<Stored>> measured) {
        List<Part> withMisses = new ArrayList<>();
        List<Part> disturbed = new ArrayList<>();
        long targets = 0;
        long misses = 0;
        for (Map.Entry<Part, List<Stored>> entry : measured.entrySet()) {
            Part part = entry.getKey();
            long own = part.misses(Stored.figuresOf(entry.getValue()));
            targets += targets(part);
            misses += own;
            if (own > 0) {
                withMisses.add(part);
            }
            if (!disturbances(entry.getValue()).isEmpty()) {
                disturbed.add(part);
            }
        }
        return "The results meet " + (targets - misses) + " of " + targets + " targets, and **bold** ones miss theirs."
                + sentence("These parts have misses", withMisses)
                + sentence("These parts were disturbed", disturbed)
                + sentence(
                        "These parts were not measured",
                        parts.stream()
                                .filter(part -> !measured.containsKey(part))
                                .toList());
    }

    private static String sentence(String lead, List<Part> parts) {
        return parts.isEmpty() ? "" : "\n" + lead + ": " + links(parts) + ".";
    }

    private static String links(Collection<Part> parts) {
        return parts.stream()
                .map(part -> "[" + part.title() + "](#" + anchor(part) + ")")
                .collect(Collectors.joining(", "));
    }

    private static List<String> disturbances(List<Stored> results) {
        return results.stream()
                .flatMap(stored -> stored.result().disturbance().stream())
                .toList();
    }

    private static List<String> section(Part part, List<Stored> results) {
        List<String> blocks = new ArrayList<>();
        blocks.add(results.stream().map(FiguresPage::command).collect(Collectors.joining("\n", "```sh\n", "\n```")));
        disturbances(results).forEach(why -> blocks.add("**A run was disturbed:** " + why + "."));
        blocks.add(table(part, Stored.figuresOf(results)));
        blocks.add("[Method and limits](../benchmarks.md#" + anchor(part) + ")");
        return blocks;
    }

    private static String command(Stored stored) {
        return stored.result().command() + (stored.runs() > 1 ? "   # the last of " + stored.runs() + " runs" : "");
    }
}
