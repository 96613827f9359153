package io.gossamer.history.reports.render;

import java.util.List;

/** A part of a report, independent of the file format. All text is unescaped. */
sealed interface Block {
    record Title(String text, String subtitle) implements Block {}

    record Notice(String text, Ink ink) implements Block {}

    record Tiles(List<Tile> tiles) implements Block {}

    record Tile(String label, Cell value, String comparison) {}

    /** A table under a heading; without rows, only heading and caption are shown. */
    record Section(String heading, String caption, List<Header> headers, List<List<Cell>> rows) implements Block {}

    record Header(String text, float width, boolean numeric) {}

    record Cell(String text, Ink ink) {}

    /** Charts, two to a row. */
    record Charts(String heading, String caption, List<Chart> charts) implements Block {}
}
