package io.gossamer.cli.databases;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.cli.output.Words;
import io.gossamer.inventory.Phrases;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.Database;
import io.gossamer.proto.DatabaseSocket;
import io.gossamer.proto.DatabaseWatchGrpc;
import io.gossamer.proto.DatabasesReply;
import io.gossamer.proto.DatabasesRequest;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code gossamer databases}. */
@TopLevel(TopLevel.Group.HISTORY)
@Command(
        name = "databases",
        description = {
            "List the connected databases, with their connections, replication and locks.",
            "SLOT is the most WAL that a replication slot retains, and IDS the share of the transaction ids in use.",
            "Exit code 1: a database cannot be read.",
            "",
            "Example: gossamer databases"
        },
        subcommands = {ConnectDatabaseCommand.class, DatabasesCommand.Disconnect.class})
public final class DatabasesCommand extends ReadVerb<DatabasesReply> {
    @Override
    protected DatabasesReply fetch(MeshClient mesh) {
        return mesh.call(DatabaseWatchGrpc.getDatabasesMethod(), DatabasesRequest.getDefaultInstance());
    }

    @Override
    protected Csv csv(DatabasesReply reply) {
        return Csv.of(Database.getDescriptor(), reply.getDatabasesList());
    }

    @Override
    protected ExitCode verdict(DatabasesReply reply) {
        return reply.getDatabasesList().stream()
                        .allMatch(each -> each.getProblem().isEmpty())
                ? ExitCode.OK
                : ExitCode.NO;
    }

    @Override
    protected void page(DatabasesReply reply, Page page) {
        Table table = new Table().left("NODE", "DATABASE", "SOCKET", "ROLE").right("CONNECTIONS", "LAG", "SLOT", "IDS");
        for (Database each : reply.getDatabasesList()) {
            Database.Replica replica = each.getReplica();
            table.row(Stream.of(
                            each.getNode(),
                            each.getName(),
                            each.getSocket(),
                            each.hasReplica()
                                    ? "replica, " + replica.getState()
                                    : each.hasConnections() ? "primary" : "-",
                            each.hasConnections() ? each.getConnections() + "/" + each.getConnectionsLimit() : "-",
                            replica.hasLagSeconds() ? Units.age(replica.getLagSeconds()) : "-",
                            each.hasSlot() ? Units.bytes((double) each.getSlot().getRetainedBytes()) : "-",
                            each.hasTransactionIdsUsed() ? Phrases.percent(each.getTransactionIdsUsed()) : "-")
                    .map(Cell::of)
                    .toArray(Cell[]::new));
        }
        if (!table.isEmpty()) {
            page.table(table);
        }
        reply.getDatabasesList().forEach(each -> printTrouble(each, page));
        printMissing(reply, page);
    }

    static void printTrouble(Database database, Page page) {
        if (!database.getProblem().isEmpty()) {
            page.line(Tone.WARN, database.getProblem() + ".");
        }
        if (!database.hasLock()) {
            return;
        }
        Database.Lock lock = database.getLock();
        Database.Session holder = lock.getHolder();
        page.line(
                Tone.WARN,
                "%s on %s has %s waiting for a lock."
                        .formatted(
                                database.getName(), database.getNode(), Phrases.count(lock.getWaiting(), "session")));
        page.line(
                !lock.hasHolder()
                        ? "  The server does not say who holds it."
                        : "  %s: session %d of %s from %s, %s for %s%s"
                                .formatted(
                                        lock.getGuessed() ? "Likely holder" : "Holder",
                                        holder.getId(),
                                        holder.getUser(),
                                        holder.getAddress(),
                                        holder.getState(),
                                        Units.age(Units.instant(holder.getSince()), page.now()),
                                        holder.getStatement().isEmpty() ? "" : ": " + holder.getStatement()));
    }

    static void printMissing(DatabasesReply reply, Page page) {
        if (reply.getDatabasesCount() == 0) {
            page.line("No database is connected. Run `sudo gossamer databases connect` on its host.");
        }
        Words.unreached(reply.getUnreachedList(), page);
    }

    /** {@code gossamer databases disconnect}. */
    @Command(
            name = "disconnect",
            description = {
                "Stop reading a database of this host, and resolve its alerts.",
                "Example: gossamer databases disconnect /run/mysqld/mysqld.sock"
            })
    public static final class Disconnect extends ChangeVerb<ChangeReply> {
        @Parameters(paramLabel = "SOCKET", description = "Its socket, as `gossamer databases` lists it.")
        String socket = "";

        @Override
        protected ChangeReply change(MeshClient mesh) {
            return mesh.call(
                    DatabaseWatchGrpc.getDisconnectDatabaseMethod(),
                    DatabaseSocket.newBuilder().setPath(socket).build());
        }

        @Override
        protected String sentence(ChangeReply reply) {
            return reply.getText();
        }
    }
}
