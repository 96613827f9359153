package io.gossamer.bench.release;

import io.gossamer.bench.release.ResultStore.Stored;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The README's list of results, which stands between two comments and names no targets. A first try cannot be repeated, so its result
 * is written by hand, before them.
 */
final class Headlines {
    static final String FILE = "README.md";
    static final String BEGIN = "<!-- cluster-tests/bench release writes these figures. -->\n";
    static final String END = "<!-- End of the figures. -->\n";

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
        for (Part part : parts) {
            List<Stored> results = store.published(part);
            if (!results.isEmpty()) {
                part.headline().ifPresent(headline -> items.append(item(part, headline, results)));
            }
        }
        return readme.substring(0, begin) + BEGIN + "\n" + items + "\n" + readme.substring(end);
    }

    private static String item(Part part, Part.Headline headline, List<Stored> results) {
        String versions = results.stream()
                .map(stored -> stored.result().version())
                .distinct()
                .collect(Collectors.joining(" and "));
        return "- " + headline.text(Stored.figuresOf(results)) + " ([measured with " + versions + "](" + WorkTree.PAGES
                + FiguresPage.FILE + "#" + FiguresPage.anchor(part) + ")).\n";
    }
}
