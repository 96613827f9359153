package io.gossamer.cli.alerts;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.cli.output.Words;
import io.gossamer.proto.NotificationsGrpc;
import io.gossamer.proto.ReceiverStatus;
import io.gossamer.proto.ReceiversReply;
import io.gossamer.proto.ReceiversRequest;
import picocli.CommandLine.Command;

/** {@code receivers}: where alerts go, and whether they arrive. */
@TopLevel(TopLevel.Group.ALERTING)
@Command(
        name = "receivers",
        subcommands = ReceiverTestVerb.class,
        description = {
            "Show notification receivers and their delivery status.",
            "Exit code 1: a receiver is failing, or the voters' settings differ.",
            "Example: gossamer receivers -o json"
        })
public final class ReceiversVerb extends ReadVerb<ReceiversReply> {
    @Override
    protected ReceiversReply fetch(MeshClient mesh) {
        return mesh.call(NotificationsGrpc.getReceiversMethod(), ReceiversRequest.getDefaultInstance());
    }

    @Override
    protected void page(ReceiversReply reply, Page page) {
        Table table = new Table()
                .left("NAME", "TYPE", "STATE")
                .right("QUEUED", "SENT", "FAILED")
                .left("LAST SENT", "ERROR");
        for (ReceiverStatus receiver : reply.getReceiversList()) {
            table.row(
                    Cell.of(receiver.getName(), Tone.HEAD),
                    Cell.of(receiver.getType()),
                    Cell.of(receiver.getState(), receiver.getError().isEmpty() ? Tone.NONE : Tone.BAD),
                    Cell.of(Integer.toString(receiver.getQueued())),
                    Cell.of(Long.toString(receiver.getSent())),
                    Cell.of(Long.toString(receiver.getFailed())),
                    receiver.hasLastSentAt()
                            ? Cell.of(Units.time(Units.instant(receiver.getLastSentAt()), page.now()))
                            : Cell.unknown(),
                    Cell.of(receiver.getError(), Tone.WARN));
        }
        if (table.isEmpty()) {
            page.line(
                    "No receivers: alerts go only to the log. Add one with `gossamer config apply FILE` (see docs/notifications.md).");
        } else {
            page.table(table);
            page.line("Counted on " + reply.getSource() + " since it started.");
        }
        reply.getWarningsList().forEach(warning -> page.line(Tone.WARN, warning));
        Words.unreached(reply.getUnreachedList(), page);
    }

    @Override
    protected ExitCode verdict(ReceiversReply reply) {
        return reply.getWarningsCount() == 0
                        && reply.getReceiversList().stream()
                                .allMatch(receiver -> receiver.getError().isEmpty())
                ? ExitCode.OK
                : ExitCode.NO;
    }
}
