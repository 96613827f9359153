package io.gossamer.cli.history;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.OptionRange;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.cli.output.Words;
import io.gossamer.proto.ArchiveGrpc;
import io.gossamer.proto.Event;
import io.gossamer.proto.TimelineEntry;
import io.gossamer.proto.TimelineReply;
import io.gossamer.proto.TimelineRequest;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gossamer timeline}. */
@TopLevel(TopLevel.Group.HISTORY)
@Command(
        name = "timeline",
        description = {
            "Show the archived events of all nodes.",
            "Covers the last 24 hours by default, newest first.",
            "",
            "Example: gossamer timeline --since 7d --kind link."
        })
public final class TimelineCommand extends ReadVerb<TimelineReply> {
    @Mixin
    RangeOptions range = new RangeOptions();

    @Option(
            names = "--kind",
            paramLabel = "PREFIX",
            description = "Only kinds that start with this, such as link. or member.")
    String kind = "";

    @Option(
            names = {"-n", "--limit"},
            paramLabel = "N",
            description = "Number of events, up to 1000 (default: 100).")
    int limit = 100;

    @Override
    protected TimelineReply fetch(MeshClient mesh) {
        OptionRange.check("--limit", limit, 1, 1000);
        Instant now = terminal().now().get();
        return mesh.call(
                ArchiveGrpc.getTimelineMethod(),
                TimelineRequest.newBuilder()
                        .setSince(range.since(now))
                        .setUntil(range.until(now))
                        .setKindPrefix(kind)
                        .setLimit(limit)
                        .build(),
                atLeast(Duration.ofMinutes(1)));
    }

    @Override
    protected void page(TimelineReply reply, Page page) {
        Table table = new Table().left("TIME", "KIND", "SUBJECT", "SEEN BY", "EVENT");
        for (TimelineEntry entry : reply.getEntriesList()) {
            Event event = entry.getEvent();
            table.row(
                    Cell.of(Units.time(Units.instant(event.getAt()), page.now())),
                    Cell.of(event.getKind()),
                    Cell.of(event.getSubject()),
                    Cell.faint(
                            entry.getReportersCount() == 1
                                    ? entry.getReporters(0)
                                    : entry.getReportersCount() + " nodes"),
                    Cell.of(event.getText()));
        }
        if (table.isEmpty()) {
            page.line("No events in this range.");
        } else {
            page.table(table);
        }
        if (!reply.getNextUntil().isEmpty()) {
            page.line("For older events, add --until " + reply.getNextUntil());
        }
        Words.unreached(reply.getUnreachedList(), page);
    }
}
