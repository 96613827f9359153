package io.gossamer.cli.output;

import io.gossamer.text.Escape;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a verb shows a person: lines and tables in order, at one moment, for one width and style. */
public final class Page {
    private static final Pattern COLOURED = Pattern.compile("\\e\\[[0-9;]+m[^\\e]*\\e\\[0m");

    private final Set<String> painted = new HashSet<>();
    private final StringBuilder text = new StringBuilder();
    private final Style style;
    private final Instant now;
    private final IntSupplier columns;
    private final boolean wraps;
    private int columnsKnown;
    private boolean compact;

    /**
     * @param columns how wide it may be; asked only by what can make use of the width
     * @param wraps whether tables that are wider are broken: for a person's eye, and not for a program behind a pipe
     */
    public Page(Style style, Instant now, IntSupplier columns, boolean wraps) {
        this.style = style;
        this.now = now;
        this.columns = columns;
        this.wraps = wraps;
    }

    /** A page for a language model: no colour, no padding, and a tab between the cells of a table. */
    public static Page compact(Instant now) {
        Page page = new Page(Style.PLAIN, now, () -> Integer.MAX_VALUE, false);
        page.compact = true;
        return page;
    }

    public boolean isCompact() {
        return compact;
    }

    public Instant now() {
        return now;
    }

    public int columns() {
        if (columnsKnown == 0) {
            columnsKnown = columns.getAsInt();
        }
        return columnsKnown;
    }

    /** Adds one line. Control characters are escaped, except for the colours that {@link #paint} produced. */
    public Page line(String line) {
        int done = 0;
        Matcher piece = COLOURED.matcher(line);
        while (piece.find()) {
            if (painted.contains(piece.group())) {
                text.append(Escape.line(line.substring(done, piece.start()))).append(piece.group());
                done = piece.end();
            }
        }
        text.append(Escape.line(line.substring(done))).append('\n');
        return this;
    }

    public Page line(Style.Tone tone, String line) {
        return line(paint(tone, line));
    }

    /** Adds a text that a terminal breaks between words, with each line indented. */
    public Page paragraph(String indent, String words) {
        List<String> lines = wraps ? WordWrap.lines(Escape.line(words), columns() - indent.length()) : List.of(words);
        lines.forEach(each -> line(indent + each));
        return this;
    }

    public Page blank() {
        return line("");
    }

    public Page table(Table table) {
        if (compact) {
            table.printCompact(text);
        } else {
            table.print(text, style, () -> wraps ? columns() : Integer.MAX_VALUE);
        }
        return this;
    }

    /** @param lean the same with less in it, for a terminal that is too narrow for the whole */
    public Page table(Table whole, Supplier<Table> lean) {
        return table(wraps && !whole.fits(columns()) ? lean.get() : whole);
    }

    public String paint(Style.Tone tone, String piece) {
        String coloured = style.paint(tone, piece);
        painted.add(coloured);
        return coloured;
    }

    public String text() {
        return text.toString();
    }
}
