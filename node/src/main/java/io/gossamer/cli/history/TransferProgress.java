package io.gossamer.cli.history;

import io.gossamer.cli.command.Terminal;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** A row count on standard error: redrawn in place on a terminal, else one line every five seconds. */
final class TransferProgress {
    private final Terminal terminal;
    private long rows;
    private long shownNanos = System.nanoTime();

    TransferProgress(Terminal terminal) {
        this.terminal = terminal;
    }

    long rows() {
        return rows;
    }

    void add(long more) {
        rows += more;
        if (more > 0
                && System.nanoTime() - shownNanos
                        > TimeUnit.MILLISECONDS.toNanos(terminal.interactive() ? 200 : 5000)) {
            shownNanos = System.nanoTime();
            terminal.err().print(this + (terminal.interactive() ? "\r" : "\n"));
        }
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%,d %s", rows, rows == 1 ? "row" : "rows");
    }
}
