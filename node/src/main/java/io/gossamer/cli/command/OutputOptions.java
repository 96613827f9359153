package io.gossamer.cli.command;

import io.gossamer.cli.output.OutputFormat;
import io.gossamer.cli.output.Style;
import picocli.CommandLine.Option;

/** How a verb prints what it has to say. */
public final class OutputOptions {
    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "table",
            description = "${COMPLETION-CANDIDATES} (default: table). json matches /api/v1.")
    OutputFormat format;

    @Option(names = "--no-color", description = "Disable colour, like $NO_COLOR. Colour is used only in a terminal.")
    boolean noColour;

    public OutputFormat format() {
        return format;
    }

    public Style style(Terminal terminal) {
        return noColour || !terminal.wantsColour() ? Style.PLAIN : Style.COLOURED;
    }
}
