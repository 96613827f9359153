package io.gossamer.cli.history;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.proto.ArchiveGrpc;
import io.gossamer.proto.HistoryUsageReply;
import io.gossamer.proto.HistoryUsageRequest;
import picocli.CommandLine.Command;

/** {@code gossamer storage}. */
@TopLevel(TopLevel.Group.HISTORY)
@Command(
        name = "storage",
        description = {"Show the size and age of a node's history.", "", "Example: gossamer storage --at n2"})
public final class StorageCommand extends ReadVerb<HistoryUsageReply> {
    @Override
    protected HistoryUsageReply fetch(MeshClient mesh) {
        return mesh.call(ArchiveGrpc.getHistoryUsageMethod(), HistoryUsageRequest.getDefaultInstance());
    }

    @Override
    protected void page(HistoryUsageReply reply, Page page) {
        Table table = new Table().left("TABLE").right("SIZE", "OLDEST BUCKET");
        reply.getTablesList()
                .forEach(each -> table.row(
                        Cell.of(each.getName()),
                        Cell.of(Units.bytes((double) each.getBytes())),
                        each.hasOldest()
                                ? Cell.of(Units.time(Units.instant(each.getOldest()), page.now()))
                                : Cell.unknown()));
        page.table(table);
        page.line(Units.bytes((double) reply.getBytes()) + " of " + Units.bytes((double) reply.getBudgetBytes())
                + " used, not counting recent rows in the write-ahead log");
        page.line("Rolled up until " + Units.time(Units.instant(reply.getRolledUpUntil()), page.now()));
    }
}
