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
import io.gossamer.history.reports.render.Figures;
import io.gossamer.proto.ArchiveGrpc;
import io.gossamer.proto.PastIncident;
import io.gossamer.proto.PastIncidentsReply;
import io.gossamer.proto.PastIncidentsRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gossamer incidents}. */
@TopLevel(TopLevel.Group.HISTORY)
@Command(
        name = "incidents",
        description = {
            "Show archived alerts and how long they lasted.",
            "Covers the last 30 days by default, newest first.",
            "",
            "Example: gossamer incidents --since 2026-03-01 --until 2026-04-01"
        })
public final class IncidentsCommand extends ReadVerb<PastIncidentsReply> {
    @Mixin
    RangeOptions range = new RangeOptions();

    @Option(
            names = {"-n", "--limit"},
            paramLabel = "N",
            description = "Number of incidents, up to 1000 (default: 100).")
    int limit = 100;

    @Override
    protected PastIncidentsReply fetch(MeshClient mesh) {
        OptionRange.check("--limit", limit, 1, 1000);
        Instant now = terminal().now().get();
        return mesh.call(
                ArchiveGrpc.getIncidentsMethod(),
                PastIncidentsRequest.newBuilder()
                        .setSince(range.since(now))
                        .setUntil(range.until(now))
                        .setLimit(limit)
                        .build(),
                atLeast(Duration.ofMinutes(1)));
    }

    @Override
    protected void page(PastIncidentsReply reply, Page page) {
        Table table = new Table().left("START", "DURATION", "SEVERITY", "RULE", "SUMMARY");
        for (PastIncident incident : reply.getIncidentsList()) {
            table.row(Stream.of(
                            Units.time(Units.instant(incident.getFiringAt()), page.now()),
                            Figures.duration(incident, Units.timestamp(page.now())),
                            incident.getSeverity(),
                            incident.getRule(),
                            incident.getSummary() + (incident.getInhibited() ? " (inhibited)" : ""))
                    .map(Cell::of)
                    .toArray(Cell[]::new));
        }
        if (table.isEmpty()) {
            page.line("No incidents in this range.");
        } else {
            page.table(table);
        }
        if (!reply.getNextPageToken().isEmpty()) {
            page.line("There may be more: raise --limit, or use `gossamer export alerts`.");
        }
        Words.unreached(reply.getUnreachedList(), page);
    }
}
