package io.gossamer.cli.read;

import io.gossamer.cli.alerts.NagiosCheck;
import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.DurationConverter;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Page;
import io.gossamer.proto.AlertsRequest;
import io.gossamer.proto.StatusReply;
import io.gossamer.proto.StatusRequest;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code status}: is all well here, and if not, what to do. */
@TopLevel(TopLevel.Group.NETWORK)
@Command(
        name = "status",
        description = {
            "Show mesh health and how to fix any problems.",
            "Exit code 0: no problem; 1: there are problems, or the mesh is not complete.",
            "Example: gossamer status --wait"
        })
public final class StatusVerb extends ReadVerb<StatusReply> {
    private static final long POLL_MILLIS = 250;
    private static final Duration WAIT_DEFAULT = Duration.ofSeconds(60);

    @Option(
            names = "--wait",
            description = "Wait until a daemon answers, its mesh is complete and a host can safely be stopped.")
    boolean wait;

    @Option(
            names = "--wait-for",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Like --wait, but exit with code 5 after this time (default: 60s).")
    Duration waitMax;

    @Option(
            names = "--nagios",
            description =
                    "Act as a Nagios plug-in: print one line and exit with 0 (OK), 1 (WARNING), 2 (CRITICAL) or 3 (UNKNOWN).")
    boolean nagios;

    /** Read for the table only, because it takes a question to every node. */
    private Optional<ServerLines> servers = Optional.empty();

    @Override
    public Integer call() throws Exception {
        if (!nagios) {
            return super.call();
        }
        NagiosCheck check;
        try (MeshClient mesh = connect()) {
            check = NagiosCheck.of(
                    fetch(mesh),
                    mesh.ask(stub -> stub.alerts(AlertsRequest.newBuilder()
                            .setBrief(true)
                            .setLocalOnly(true)
                            .build())));
        } catch (CommandException failed) {
            check = NagiosCheck.unknown(failed.getMessage());
        }
        terminal().out().println(check.line());
        terminal().out().flush();
        return check.exitCode();
    }

    @Override
    protected StatusReply fetch(MeshClient mesh) {
        StatusReply reply = wait || waitMax != null
                ? awaited(mesh)
                : mesh.ask(stub -> stub.status(StatusRequest.getDefaultInstance()));
        if (!nagios && printsTable()) {
            servers = ServerLines.fetch(mesh);
        }
        return reply;
    }

    private StatusReply awaited(MeshClient mesh) {
        Duration most = waitMax == null ? WAIT_DEFAULT : waitMax;
        long end = System.nanoTime() + most.toNanos();
        String last;
        do {
            try {
                StatusReply reply = mesh.ask(stub -> stub.status(
                        StatusRequest.newBuilder().setCheckStop(true).build()));
                if (reply.getComplete() && reply.getStopRisk().isEmpty()) {
                    return reply;
                }
                last = reply.getComplete()
                        ? "no host can safely be stopped: " + reply.getStopRisk()
                        : reply.getVerdict();
            } catch (CommandException notYet) {
                if (notYet.code() != ExitCode.NO_DAEMON && notYet.code() != ExitCode.TIMED_OUT) {
                    throw notYet;
                }
                last = notYet.getMessage();
            }
            pause();
        } while (System.nanoTime() < end);
        throw new CommandException(ExitCode.TIMED_OUT, "not complete after " + most.toSeconds() + " s: " + last);
    }

    private static void pause() {
        try {
            Thread.sleep(POLL_MILLIS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new CommandException(ExitCode.FAILED, "interrupted", stopped);
        }
    }

    @Override
    protected void page(StatusReply reply, Page page) {
        StatusPage.print(reply, servers, page);
    }

    @Override
    protected ExitCode verdict(StatusReply reply) {
        return reply.getProblemsCount() == 0 && reply.getComplete() ? ExitCode.OK : ExitCode.NO;
    }
}
