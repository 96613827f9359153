package io.gossamer.bench.release;

import io.gossamer.bench.release.ResultStore.Stored;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The README's list of results, which stands between two comments and names no targets. A first try cannot be repeated, so its result
 * is written by hand, before them.
 */
final class Headlines {
    static final String FILE = "README.md";
    static final String BEGIN = "<!-- cluster-tests/bench release writes these figures. -->\n";
    static final String END = "<!-- End of the figures. -->\n";

    /** Stands for the value in a figure's sentence. */
    static final String VALUE = "{}";

    private Headlines() {}

    /** The README with the stored results in place of its list. A part without a result is left out. */
    static String replaceIn(String readme, List<Part> parts, ResultStore store) throws IOException {
        int begin = readme.indexOf(BEGIN);
        int end = readme.indexOf(END);
        if (begin < 0 || end < begin) {
            throw new Refusal(FILE + " lacks the lines that enclose its figures. Restore them, and use --publish:\n"
                    + BEGIN + END);
        }
        StringBuilder items = new StringBuilder();
        List<Stored> shown = new ArrayList<>();
        for (Part part : parts) {
            Optional<Stored> stored = store.latestOrKept(part);
            for (Figure figure : part.figures()) {
                if (stored.isPresent() && figure.headline().isPresent()) {
                    shown.add(stored.get());
                    items.append(item(part, figure, stored.get().result()));
                }
            }
        }
        String origin = shown.isEmpty() ? "" : "\nThese were measured on " + FiguresPage.commits(shown) + ".\n";
        return readme.substring(0, begin) + BEGIN + "\n" + items + origin + "\n" + readme.substring(end);
    }

    private static String item(Part part, Figure figure, PartResult result) {
        String link = "[" + figure.text(result.figures()) + "](" + WorkTree.PAGES + FiguresPage.FILE + "#"
                + FiguresPage.anchor(part) + ")";
        return "- " + figure.headline().orElseThrow().replace(VALUE, link) + "\n";
    }
}
