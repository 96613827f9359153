package io.gossamer.cli.demo;

import io.gossamer.cli.command.Terminal;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Document;
import io.gossamer.cli.output.OutputFormat;
import io.gossamer.cli.output.Style;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code demo}: a real mesh on this host, with node failures, an alert and a traced request. */
@TopLevel(TopLevel.Group.SETUP)
@Command(
        name = "demo",
        description = {
            "Run a mesh on loopback: kill a node and the leader, lock a database, and slow a link.",
            "The exit code is 1 if a result is wrong or missing; a slow step is only noted. No root is needed.",
            "A failed demo keeps the daemons' logs in a file, and prints the reason last.",
            "Ctrl-C stops it at any time and removes its files.",
            "Example: gossamer demo --keep"
        })
public final class DemoVerb extends Verb {
    private static final int NODES_MIN = 5;
    private static final int NODES_MAX = 50;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "5",
            description = "Number of daemons, 5 to 50 (default: 5). Two more join for the slow link.")
    int count;

    @Option(names = "--keep", description = "Keep the mesh and the sample services running until Ctrl-C.")
    boolean keep;

    @Option(names = "--tracing-only", description = "Skip the node failures.")
    boolean tracingOnly;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "table",
            description = "table, json or yaml. The last two print progress on stderr.")
    OutputFormat format;

    @Option(names = "--no-color", description = "Disable colour.")
    boolean noColour;

    @Override
    protected ExitCode run() throws IOException {
        if (count < NODES_MIN || count > NODES_MAX) {
            throw new CommandException(
                    ExitCode.USAGE, "--nodes: must be from " + NODES_MIN + " to " + NODES_MAX + ", not " + count);
        }
        Terminal terminal = terminal();
        boolean story = format == OutputFormat.table;
        Style style = noColour || !story || !terminal.wantsColour() ? Style.PLAIN : Style.COLOURED;
        Narrator narrator = new Narrator(story ? terminal.out() : terminal.err(), style);
        DemoReport report = new DemoReport(narrator);
        Optional<String> failure = play(narrator, report);
        failure.ifPresent(reason -> report.put("failure", reason));
        if (failure.isPresent() || !keep) {
            print(narrator, report, failure.isEmpty());
        }
        failure.ifPresent(narrator::failed);
        return failure.isEmpty() ? ExitCode.OK : ExitCode.NO;
    }

    private void print(Narrator narrator, DemoReport report, boolean ok) {
        report.put("ok", ok);
        report.put("nodes", count);
        report.put("seconds", narrator.seconds());
        Document.print(report.tree(), format, terminal().out());
        terminal().out().flush();
    }

    /** Returns the reason of a failure, once everything has stopped. */
    private Optional<String> play(Narrator narrator, DemoReport report) throws IOException {
        try {
            InetAddress loopback = PortBlocks.loopback();
            try (WebhookReceiver webhook = new WebhookReceiver(loopback, narrator);
                    DemoMesh mesh = new DemoMesh(count, webhook.url(), loopback);
                    TracingDemo tracing = new TracingDemo(mesh, narrator, report)) {
                narrator.title("Gossamer demo: " + count + " real daemons on " + loopback.getHostAddress()
                        + ", default alert settings, files in " + mesh.directory());
                try {
                    DemoScript script = new DemoScript(mesh, webhook, narrator, report);
                    DemoNode leader = script.form();
                    if (!tracingOnly) {
                        script.runFailures(leader);
                    }
                    tracing.run(loopback, webhook);
                    finish(mesh, tracing, narrator, report);
                    return Optional.empty();
                } catch (StepFailure | IOException | CommandException broken) {
                    String reason = broken instanceof IOException ? broken.toString() : broken.getMessage();
                    keepLogs(mesh, reason, narrator, report);
                    return Optional.of(reason);
                }
            }
        } catch (StepFailure notSetUp) {
            return Optional.of(notSetUp.getMessage());
        }
    }

    private void finish(DemoMesh mesh, TracingDemo tracing, Narrator narrator, DemoReport report)
            throws IOException, StepFailure {
        narrator.seen("all steps gave the right result");
        if (keep) {
            tracing.restoreDefaults();
            report.put("incidentUrl", tracing.incidentUrl());
            report.running(mesh.nodes().subList(0, count));
            print(narrator, report, true); // who reads it is to use the mesh while it is there
            hold(mesh, tracing, narrator);
        }
        narrator.act("stopping the daemons and removing " + mesh.directory());
    }

    private static void keepLogs(DemoMesh mesh, String reason, Narrator narrator, DemoReport report) {
        try {
            mesh.keepLogs(reason).ifPresent(file -> {
                report.put("logFile", file.toString());
                narrator.act("a step failed; stopping the daemons, whose logs are kept in " + file);
            });
        } catch (IOException failed) {
            narrator.warn("failed to keep the daemons' logs: " + failed);
        }
    }

    /** Until Ctrl-C, whose hook ends the daemons. */
    private static void hold(DemoMesh mesh, TracingDemo tracing, Narrator narrator) {
        StringBuilder text = new StringBuilder("\nThe mesh keeps running until Ctrl-C here. In another terminal:\n\n");
        String at = mesh.nodes().get(0).grpcAddress();
        for (String verb :
                new String[] {"status", "matrix --watch", "events -f", "services", "traces --verdict network"}) {
            text.append("  ./gossamer ")
                    .append(verb)
                    .append(" --at ")
                    .append(at)
                    .append('\n');
        }
        text.append('\n');
        for (DemoNode node : mesh.nodes()) {
            text.append("  ")
                    .append(node.name())
                    .append("  gRPC ")
                    .append(node.grpcAddress())
                    .append("  HTTP http://")
                    .append(node.httpAddress())
                    .append("/  pid ")
                    .append(node.pid())
                    .append('\n');
        }
        text.append("\nThe database incident, with its cause and evidence:\n\n  ")
                .append(tracing.incidentUrl());
        narrator.block(text.toString());
        try {
            tracing.keepSending();
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }
}
