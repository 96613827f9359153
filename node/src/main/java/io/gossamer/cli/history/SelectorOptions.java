package io.gossamer.cli.history;

import picocli.CommandLine.Option;

/** {@code --from} and {@code --to}. */
final class SelectorOptions {
    @Option(
            names = "--from",
            paramLabel = "SELECTOR",
            description = "Measuring nodes: NAME, PREFIX*, zone=ZONE or tag=KEY=VALUE. Join conditions with commas.")
    String from = "";

    @Option(names = "--to", paramLabel = "SELECTOR", description = "Measured nodes or targets, selected like --from.")
    String to = "";
}
