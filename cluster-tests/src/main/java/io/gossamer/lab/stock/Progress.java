package io.gossamer.lab.stock;

import java.io.PrintStream;
import java.time.LocalTime;
import java.time.ZoneOffset;

/** Prints what happens to one application, with the time in UTC. */
record Progress(PrintStream out, String application) {
    void say(String text) {
        out.printf("%tT %-9s %s%n", LocalTime.now(ZoneOffset.UTC), application, text);
    }
}
