package io.gossamer.bench.release;

import io.gossamer.bench.release.ResultStore.Stored;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Renders the stored results that hold for one commit as Markdown. */
final class FiguresPage {
    static final String FILE = "figures.md";

    private FiguresPage() {}

    static String render(List<Part> parts, ResultStore store) throws IOException {
        Map<Part, Stored> measured = new LinkedHashMap<>();
        for (Part part : parts) {
            store.latestOrKept(part).ifPresent(stored -> measured.put(part, stored));
        }
        List<String> machines = measured.values().stream()
                .map(stored -> stored.result().machine())
                .distinct()
                .toList();
        List<String> blocks = new ArrayList<>(List.of("# Figures"));
        if (store.isTrial()) {
            blocks.add("**This is a trial. The machine may have been busy and the work tree changed, so do not publish"
                    + " these figures.**");
        }
        blocks.add("`cluster-tests/bench release` generates this page. Every figure was measured on "
                + commits(measured.values())
                + (machines.size() == 1 ? ", on " + machines.get(0) : "") + ".\n"
                + "[Benchmarks](../benchmarks.md) describes the methods and what limits the results.");
        if (measured.values().stream()
                .anyMatch(stored -> !stored.result().commit().equals(store.commit()))) {
            blocks.add("This page was written for commit `" + store.shortCommit()
                    + "`. A part that ran on an earlier commit"
                    + " [was not repeated](../benchmarks.md#when-a-result-is-kept).");
        }
        blocks.add(totals(parts, measured));
        for (Part part : parts) {
            blocks.add("## " + part.title());
            Stored stored = measured.get(part);
            if (stored == null) {
                blocks.add("This part was not measured."
                        + (part.needsFaults() ? " It needs labelled data that is not part of the repository." : ""));
            } else {
                blocks.addAll(section(part, stored, machines.size() > 1));
            }
        }
        return String.join("\n\n", blocks) + "\n";
    }

    /** Such as "commit `24c5f824` or `9e638155`". */
    static String commits(Collection<Stored> results) {
        return results.stream()
                .map(Stored::shortCommit)
                .distinct()
                .collect(Collectors.joining("` or `", "commit `", "`"));
    }

    static String table(Part part, PartResult result) {
        return "| Figure | Result | Target | Met |\n|---|---|---|---|\n"
                + part.figures().stream().map(figure -> row(figure, result)).collect(Collectors.joining("\n"));
    }

    /** The anchor of a part's section, both here and in docs/benchmarks.md. */
    static String anchor(Part part) {
        return part.title().toLowerCase(Locale.ROOT).replace(' ', '-');
    }

    private static String totals(List<Part> parts, Map<Part, Stored> measured) {
        long targets = measured.keySet().stream()
                .flatMap(part -> part.figures().stream())
                .filter(figure -> figure.target().isPresent())
                .count();
        List<Part> withMisses = new ArrayList<>();
        List<Part> disturbed = new ArrayList<>();
        long misses = 0;
        for (Map.Entry<Part, Stored> entry : measured.entrySet()) {
            PartResult result = entry.getValue().result();
            int own = result.misses(entry.getKey()).size();
            misses += own;
            if (own > 0 || result.exitCode() != 0) {
                withMisses.add(entry.getKey());
            }
            if (result.disturbance().isPresent()) {
                disturbed.add(entry.getKey());
            }
        }
        return "The run met " + (targets - misses) + " of " + targets + " targets."
                + links("These parts have misses", withMisses)
                + links("These parts were disturbed", disturbed)
                + links(
                        "These parts were not measured",
                        parts.stream()
                                .filter(part -> !measured.containsKey(part))
                                .toList());
    }

    private static String links(String lead, List<Part> parts) {
        return parts.isEmpty()
                ? ""
                : parts.stream()
                        .map(part -> "[" + part.title() + "](#" + anchor(part) + ")")
                        .collect(Collectors.joining(", ", "\n" + lead + ": ", "."));
    }

    private static List<String> section(Part part, Stored stored, boolean namesMachine) {
        PartResult result = stored.result();
        List<String> blocks = new ArrayList<>();
        blocks.add("```\n" + result.command() + "\n```");
        blocks.add(String.format(
                Locale.ROOT,
                "This ran at commit `%s` on %s%s, and the hypervisor withheld %.1f%% of the CPU time.%s See [the method](../benchmarks.md#%s).",
                stored.shortCommit(),
                result.date(),
                namesMachine ? " on " + result.machine() : "",
                100 * result.load().stolenShare(),
                stored.runs() > 1 ? " It is the last of " + stored.runs() + " runs of these sources." : "",
                anchor(part)));
        result.disturbance().ifPresent(why -> blocks.add("**This run was disturbed:** " + why + "."));
        blocks.add(table(part, result));
        unlistedMiss(part, result).ifPresent(blocks::add);
        return blocks;
    }

    /** A benchmark checks more than its table shows. */
    static Optional<String> unlistedMiss(Part part, PartResult result) {
        return result.exitCode() != 0 && result.misses(part).isEmpty()
                ? Optional.of(
                        "**The benchmark reported a miss that this table does not show.** Its output has the details.")
                : Optional.empty();
    }

    private static String row(Figure figure, PartResult result) {
        String met = figure.isMissed(result.figures()) ? "**no**" : "yes";
        return "| " + figure.label() + " | "
                + figure.text(result.figures()) + " | "
                + figure.target()
                        .map(target -> target.text() + " | " + met)
                        .orElse("| ")
                        .stripTrailing() + " |";
    }
}
