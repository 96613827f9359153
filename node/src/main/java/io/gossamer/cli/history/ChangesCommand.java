package io.gossamer.cli.history;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.cli.output.Words;
import io.gossamer.proto.Change;
import io.gossamer.proto.ChangeListGrpc;
import io.gossamer.proto.ListChangesReply;
import io.gossamer.proto.ListChangesRequest;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossamer changes}. */
@NullMarked
@TopLevel(TopLevel.Group.HISTORY)
@Command(
        name = "changes",
        description = {
            "List deploys, restarts, reboots and package upgrades.",
            "Covers the last 24 hours by default, newest first.",
            "",
            "Example: gossamer changes --service payments --since 7d"
        },
        subcommands = ChangesCommand.Add.class)
public final class ChangesCommand extends ReadVerb<ListChangesReply> {
    @Mixin
    RangeOptions range = new RangeOptions();

    @Option(names = "--service", paramLabel = "NAME", description = "Only changes to this service.")
    String service = "";

    @Option(names = "--host", paramLabel = "NODE", description = "Only changes on this host.")
    String host = "";

    @Option(names = "--kind", paramLabel = "KIND", description = "Only this kind, such as deploy or reboot.")
    String kind = "";

    @Option(
            names = {"-n", "--limit"},
            paramLabel = "N",
            description = "Show at most this many (default: 100).")
    int limit = 100;

    @Override
    protected ListChangesReply fetch(MeshClient mesh) {
        Instant now = terminal().now().get();
        return mesh.call(
                ChangeListGrpc.getChangesMethod(),
                ListChangesRequest.newBuilder()
                        .setSince(range.since(now))
                        .setUntil(range.hasUntil() ? range.until(now) : "")
                        .setService(service)
                        .setHost(host)
                        .setKind(kind)
                        .setLimit(limit)
                        .build());
    }

    @Override
    protected Csv csv(ListChangesReply reply) {
        return Csv.of(Change.getDescriptor(), reply.getChangesList());
    }

    @Override
    protected void page(ListChangesReply reply, Page page) {
        Table table = new Table().left("TIME", "KIND", "SOURCE", "CHANGE");
        for (Change change : reply.getChangesList()) {
            table.row(
                    Cell.of(Units.time(Units.instant(change.getAt()), page.now())),
                    Cell.of(change.getKind()),
                    Cell.of(change.getSource()),
                    Cell.of(change.getSummary()));
        }
        if (table.isEmpty()) {
            page.line("No changes were recorded in this range.");
        } else {
            page.table(table);
        }
        if (reply.getTruncated()) {
            page.line("Older changes are left out; use --limit or --until.");
        }
        Words.unreached(reply.getUnreachedList(), page);
    }

    /** {@code gossamer changes add}. */
    @Command(
            name = "add",
            description = {
                "Record a change, such as a deploy from a pipeline.",
                "With authentication, this needs a token with the role ingest or admin.",
                "",
                "Example: gossamer changes add --service payments --to 1.1.0"
            })
    public static final class Add extends ChangeVerb<Change> {
        @Parameters(
                arity = "0..1",
                paramLabel = "SUMMARY",
                description = "One sentence. Optional for a deploy with --service and --to.")
        String summary = "";

        @Option(
                names = "--kind",
                paramLabel = "KIND",
                description = "deploy (default), restart, scale, flag, config, reboot, package or other.")
        String kind = "";

        @Option(names = "--service", paramLabel = "NAME", description = "The service that changed.")
        String service = "";

        @Option(names = "--environment", paramLabel = "NAME", description = "Its environment.")
        String environment = "";

        @Option(names = "--host", paramLabel = "NODE", description = "The host that changed.")
        String host = "";

        @Option(names = "--program", paramLabel = "NAME", description = "The program that changed.")
        String program = "";

        @Option(names = "--from", paramLabel = "VALUE", description = "The earlier version or value.")
        String from = "";

        @Option(names = "--to", paramLabel = "VALUE", description = "The new version or value.")
        String to = "";

        @Option(names = "--time", paramLabel = "TIME", description = "When it happened (default: now).")
        String at = "";

        @Option(names = "--id", paramLabel = "ID", description = "Makes a retry harmless: one id is one change.")
        String id = "";

        @Option(
                names = "--label",
                paramLabel = "NAME=VALUE",
                description = "Extra detail, such as a commit. Repeatable.")
        Map<String, String> labels = new LinkedHashMap<>();

        @Override
        protected Change change(MeshClient mesh) {
            Change.Builder change = Change.newBuilder()
                    .setId(id)
                    .setKind(kind)
                    .setService(service)
                    .setEnvironment(environment)
                    .setHost(host)
                    .setProgram(program)
                    .setSummary(summary)
                    .setFrom(from)
                    .setTo(to)
                    .putAllLabels(labels);
            if (!at.isEmpty()) {
                change.setAt(
                        RangeOptions.timestamp("--time", at, terminal().now().get()));
            }
            return mesh.call(ChangeListGrpc.getAddChangeMethod(), change.build());
        }

        @Override
        protected String sentence(Change change) {
            return "Recorded: " + change.getSummary();
        }
    }
}
