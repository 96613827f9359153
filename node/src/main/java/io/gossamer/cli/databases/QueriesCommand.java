package io.gossamer.cli.databases;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.proto.Database;
import io.gossamer.proto.DatabaseWatchGrpc;
import io.gossamer.proto.DatabasesReply;
import io.gossamer.proto.DatabasesRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code gossamer queries}. */
@TopLevel(TopLevel.Group.HISTORY)
@Command(
        name = "queries",
        description = {
            "List the SQL statements that took the connected databases' time.",
            "SESSIONS is the mean number that ran a statement, and USUAL the same in the 24 hours before the range.",
            "The default range is the last 15 minutes.",
            "",
            "Example: gossamer queries db-1 --since 1h"
        })
public final class QueriesCommand extends ReadVerb<DatabasesReply> {
    @Parameters(arity = "0..1", paramLabel = "NODE", description = "Default: all nodes.")
    String node = "";

    @Mixin
    RangeOptions range = new RangeOptions();

    @Override
    protected DatabasesReply fetch(MeshClient mesh) {
        Instant now = terminal().now().get();
        return mesh.call(
                DatabaseWatchGrpc.getDatabasesMethod(),
                DatabasesRequest.newBuilder()
                        .setNode(node)
                        .setStatements(true)
                        .setSince(range.since(now))
                        .setUntil(range.until(now))
                        .build(),
                atLeast(Duration.ofSeconds(15)));
    }

    @Override
    protected Csv csv(DatabasesReply reply) {
        List<Database.Statement> statements = new ArrayList<>();
        List<List<String>> servers = new ArrayList<>();
        for (Database database : reply.getDatabasesList()) {
            for (Database.Statement statement : database.getStatementsList()) {
                statements.add(statement);
                servers.add(List.of(database.getNode(), database.getName()));
            }
        }
        return Csv.of(Database.Statement.getDescriptor(), statements).prepend(List.of("node", "database"), servers);
    }

    @Override
    protected void page(DatabasesReply reply, Page page) {
        for (Database database : reply.getDatabasesList()) {
            page.line(
                    Tone.HEAD,
                    database.getName() + " on " + database.getNode() + ", sampled for "
                            + Units.age(database.getSampledSeconds()));
            DatabasesCommand.printTrouble(database, page);
            Table table = new Table().right("TIME", "SESSIONS", "USUAL").left("STATEMENT");
            for (Database.Statement statement : database.getStatementsList()) {
                table.row(
                        Cell.of(Units.age(statement.getSeconds())),
                        sessions(statement.getSessions()),
                        statement.hasUsualSessions() ? sessions(statement.getUsualSessions()) : Cell.of("-"),
                        Cell.of(statement.getText()));
            }
            if (!table.isEmpty()) {
                page.table(table);
            } else if (database.getSampledSeconds() > 0) {
                page.line("No sample found a statement running.");
            } else {
                page.line("No samples were recorded in this range. They are recorded every metrics.own_interval.");
            }
            page.blank();
        }
        DatabasesCommand.printMissing(reply, page);
    }

    private static Cell sessions(double mean) {
        return Cell.of(mean > 0 && mean < 0.01 ? "<0.01" : String.format(Locale.ROOT, "%.2f", mean));
    }
}
