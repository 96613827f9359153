package io.gossamer.cli.security;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.proto.AuditEntry;
import io.gossamer.proto.AuditReply;
import io.gossamer.proto.AuditRequest;
import io.gossamer.proto.SecurityGrpc;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code audit}: the changes made through any node. */
@TopLevel(TopLevel.Group.ADMIN)
@Command(
        name = "audit",
        description = {
            "Show who changed what, and from where, across the mesh.",
            "",
            "Example:",
            "  gossamer audit --since 24h --contains silence",
            ""
        })
public final class AuditCommand extends ReadVerb<AuditReply> {
    @Mixin
    RangeOptions range = new RangeOptions();

    @Option(names = "--contains", paramLabel = "TEXT", description = "Only entries that contain this text.")
    String contains = "";

    @Option(
            names = {"-n", "--limit"},
            paramLabel = "N",
            description = "Show the newest N entries (default: 100, at most 1000).")
    int limit;

    @Override
    protected AuditReply fetch(MeshClient mesh) {
        AuditRequest.Builder request = AuditRequest.newBuilder().setLimit(limit).setContains(contains);
        range.apply(terminal(), request::setSince, request::setUntil);
        return mesh.call(SecurityGrpc.getAuditMethod(), request.build(), atLeast(Duration.ofSeconds(35)));
    }

    @Override
    protected void page(AuditReply reply, Page page) {
        Table table = new Table().left("TIME", "NODE", "WHO", "FROM", "ACTION", "OUTCOME", "DETAIL");
        for (AuditEntry entry : reply.getEntriesList()) {
            table.row(
                    Cell.faint(Units.time(Units.instant(entry.getAt()), page.now())),
                    Cell.of(entry.getNode()),
                    Cell.of(entry.getPrincipal()),
                    Cell.of(entry.getAddress()),
                    Cell.of(entry.getAction()),
                    Cell.of(entry.getOutcome()),
                    Cell.of(entry.getDetail()));
        }
        if (table.isEmpty()) {
            page.line("No matching changes.");
        } else {
            page.table(table);
        }
        if (reply.getTruncated()) {
            page.line(Tone.FAINT, "Older entries exist; use --limit or --until.");
        }
        if (reply.getUnansweredCount() > 0) {
            page.line(
                    Tone.WARN,
                    "No answer from " + String.join(", ", reply.getUnansweredList())
                            + "; their entries appear only if a voter has a copy.");
        }
    }
}
