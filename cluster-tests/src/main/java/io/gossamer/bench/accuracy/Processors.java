package io.gossamer.bench.accuracy;

import io.gossamer.cluster.Command;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Which of the first two processors runs what: taskset(1) of util-linux. */
final class Processors {
    static final int NETWORK = 0;

    private static final int DAEMONS = 1;

    private Processors() {}

    /** This process with all its threads, and what it starts from now on, leaves the first one; throws IOException where it cannot. */
    static void leaveFirst() throws IOException {
        if (Runtime.getRuntime().availableProcessors() < 2) {
            throw new IOException("two CPUs are required: one for the network, one for the daemons");
        }
        Command.Outcome outcome = Command.run(
                Map.of("PATH", System.getenv().getOrDefault("PATH", "")),
                10,
                List.of(
                        "taskset",
                        "-a",
                        "-p",
                        "-c",
                        String.valueOf(DAEMONS),
                        String.valueOf(ProcessHandle.current().pid())));
        if (outcome.code() != 0) {
            throw new IOException("taskset: " + outcome.text());
        }
    }

    /** Words before a command that is to run on the second one. */
    static List<String> second() {
        return List.of("taskset", "-c", String.valueOf(DAEMONS));
    }
}
