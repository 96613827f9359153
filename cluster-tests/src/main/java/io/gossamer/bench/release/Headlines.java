package io.gossamer.bench.release;

import io.gossamer.bench.release.ResultStore.Stored;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The README's table of headline figures, which stands between two comments. */
final class Headlines {
    static final String FILE = "README.md";
    static final String BEGIN = "<!-- cluster-tests/bench release writes these figures. -->\n";
    static final String END = "<!-- End of the figures. -->\n";

    /** A first try cannot be repeated, so its rows are written by hand. They lead the table. */
    private static final String FIRST_TRY = "(docs/benchmarks.md#first-try";

    private Headlines() {}

    /** The README with the stored results in place of its table. A part without a result has no rows. */
    static String replaceIn(String readme, List<Part> parts, ResultStore store) throws IOException {
        int begin = readme.indexOf(BEGIN);
        int end = readme.indexOf(END);
        if (begin < 0 || end < begin) {
            throw new Refusal(FILE + " lacks the lines that enclose its figures. Restore them, and use --publish:\n"
                    + BEGIN + END);
        }
        StringBuilder rows = new StringBuilder();
        readme.substring(begin, end)
                .lines()
                .filter(line -> line.contains(FIRST_TRY))
                .forEach(line -> rows.append(line).append('\n'));
        List<Stored> shown = new ArrayList<>();
        for (Part part : parts) {
            Optional<Stored> stored = store.latest(part);
            for (Figure figure : part.figures()) {
                if (stored.isPresent() && figure.headline().isPresent()) {
                    shown.add(stored.get());
                    rows.append(row(part, figure, stored.get().result()));
                }
            }
        }
        String origin =
                shown.isEmpty() ? "" : " All but the first tries were measured on " + FiguresPage.commits(shown) + ".";
        String block = "\n**Bold** figures miss their target." + origin
                + "\n\n| Measure | Result | Target |\n|---|---|---|\n" + rows;
        return readme.substring(0, begin) + BEGIN + block + "\n" + readme.substring(end);
    }

    private static String row(Part part, Figure figure, PartResult result) {
        String text = figure.text(result.figures());
        return "| [" + figure.headline().orElseThrow() + "](" + WorkTree.PAGES + FiguresPage.FILE + "#"
                + FiguresPage.anchor(part) + ") | " + (figure.isMissed(result.figures()) ? "**" + text + "**" : text)
                + " |"
                + figure.target().map(target -> " " + target.text()).orElse("") + " |\n";
    }
}
