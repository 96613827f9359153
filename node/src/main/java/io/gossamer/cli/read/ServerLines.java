package io.gossamer.cli.read;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.proto.ServerCoverageReply;
import io.gossamer.proto.ServerCoverageReply.Gap;
import io.gossamer.proto.ServerCoverageReply.Server;
import io.gossamer.proto.ServerCoverageRequest;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.text.Escape;
import io.gossamer.text.Names;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * What {@code status} says about the servers that are measured. It never changes the exit code.
 *
 * @param summary one line
 */
@NullMarked
record ServerLines(String summary, ServerCoverageReply reply) {
    /** A node that is silent must not hold up the status for long. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final int STEPS_MAX = 3;

    /** Empty if no server was found, or if the daemon cannot say, as those of earlier releases cannot. */
    static Optional<ServerLines> fetch(MeshClient mesh) {
        try {
            ServerCoverageReply reply = mesh.call(
                    TraceQueryGrpc.getServerCoverageMethod(), ServerCoverageRequest.getDefaultInstance(), TIMEOUT);
            return reply.getTotal() == 0 ? Optional.empty() : Optional.of(new ServerLines(summarize(reply), reply));
        } catch (CommandException failed) {
            return failed.code() == ExitCode.TIMED_OUT
                    ? Optional.of(new ServerLines(
                            "not counted: the hosts were too slow to list them",
                            ServerCoverageReply.getDefaultInstance()))
                    : Optional.empty();
        }
    }

    private static String summarize(ServerCoverageReply reply) {
        return reply.getMeasured() + " of " + reply.getTotal() + " measured"
                + (reply.getWithoutLog() == 0 ? "" : ", " + reply.getWithoutLog() + " without a readable log")
                + (reply.getUnlistedCount() == 0 ? "" : "; not listed on " + Names.firstFew(reply.getUnlistedList()));
    }

    /** Goes under the verdict, which would otherwise seem to cover these servers. */
    void printGap(Page page) {
        int unmeasured = reply.getTotal() - reply.getMeasured();
        if (unmeasured > 0) {
            page.line("  " + page.paint(Tone.WARN, "○ ") + unmeasured + " of " + reply.getTotal()
                    + (reply.getTotal() == 1 ? " server" : " servers") + (unmeasured == 1 ? " is" : " are")
                    + " not measured, so failing requests may go unnoticed.");
        }
    }

    void printSteps(Page page) {
        Map<String, Set<String>> serversByFix = new LinkedHashMap<>();
        for (Server server : reply.getServersList()) {
            for (Gap gap : server.getGapsList()) {
                if (gap.getKind().equals("no_calls")) {
                    serversByFix
                            .computeIfAbsent(gap.getFix(), first -> new TreeSet<>())
                            .add(server.getName() + " on " + server.getNode());
                }
            }
        }
        if (!serversByFix.isEmpty() || reply.getWithoutLog() > 0) {
            page.blank();
        }
        serversByFix.entrySet().stream()
                .limit(STEPS_MAX)
                .forEach(step -> page.line(
                        Escape.line("Not measured: " + Names.firstFew(step.getValue()) + ". " + step.getKey())));
        if (reply.getWithoutLog() > 0) {
            page.line("`gossamer programs` gives the step for each log that is missing or unreadable.");
        }
    }
}
