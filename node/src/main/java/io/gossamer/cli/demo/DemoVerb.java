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
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code demo}: a real mesh on this host, with node failures, an alert and a traced request. */
@TopLevel(TopLevel.Group.SETUP)
@Command(
        name = "demo",
        description = {
            "Run a mesh on loopback: kill a node and the leader, lock a database, and slow a link.",
            "The exit code is 1 if a result is wrong or missing; a slow step is only noted. No root is needed.",
            "Ctrl-C stops it at any time and removes its files.",
            "Example: gossamer demo --keep"
        })
public final class DemoVerb extends Verb {
    private static final int NODES_MIN = 5;
    private static final int NODES_MAX = 50;
    private static final int LOGS_MAX = 3;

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
        boolean ok = played(narrator, report);
        if (!ok || !keep) {
            print(narrator, report, ok);
        }
        return ok ? ExitCode.OK : ExitCode.NO;
    }

    private void print(Narrator narrator, DemoReport report, boolean ok) {
        report.put("ok", ok);
        report.put("nodes", count);
        report.put("seconds", narrator.seconds());
        Document.print(report.tree(), format, terminal().out());
        terminal().out().flush();
    }

    private boolean played(Narrator narrator, DemoReport report) throws IOException {
        InetAddress loopback;
        try {
            loopback = PortBlocks.loopback();
        } catch (StepFailure impossible) {
            return failed(narrator, report, impossible);
        }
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
            } catch (StepFailure broken) {
                failed(narrator, report, broken);
                tellLogs(mesh, broken.getMessage(), narrator);
                return false;
            }
            narrator.seen("all steps gave the right result");
            if (keep) {
                tracing.restoreDefaults();
                report.put("incidentUrl", tracing.incidentUrl());
                report.running(mesh.nodes().subList(0, count));
                print(narrator, report, true); // who reads it is to use the mesh while it is there
                hold(mesh, tracing, narrator);
            }
            narrator.act("stopping the daemons and removing " + mesh.directory());
        } catch (StepFailure notSetUp) {
            return failed(narrator, report, notSetUp);
        }
        return true;
    }

    /** Those of the nodes that the failure names, or else of the first ones: twenty logs would bury it. */
    private static void tellLogs(DemoMesh mesh, String failure, Narrator narrator) {
        List<String> words = List.of(failure.split("[^\\w]+"));
        List<DemoNode> named = mesh.nodes().stream()
                .filter(node -> words.contains(node.name()))
                .toList();
        List<DemoNode> told = named.isEmpty() ? mesh.nodes() : named;
        told.stream()
                .limit(LOGS_MAX)
                .forEach(node -> narrator.block("--- the end of " + node.name() + "'s log\n" + node.logTail() + "\n"));
    }

    private static boolean failed(Narrator narrator, DemoReport report, StepFailure broken) {
        narrator.failed(broken.getMessage());
        report.put("failure", broken.getMessage());
        return false;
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
