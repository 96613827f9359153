package io.gossamer.cli.security;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.proto.GetSecurityRequest;
import io.gossamer.proto.SecurityGrpc;
import io.gossamer.proto.SecurityReply;
import picocli.CommandLine.Command;

/** {@code security}: what is protected on a node. */
@TopLevel(TopLevel.Group.ADMIN)
@Command(
        name = "security",
        description = {
            "Show what is protected on a node, and what is left open.",
            "",
            "Example:",
            "  gossamer security --at web-3",
            ""
        })
public final class SecurityCommand extends ReadVerb<SecurityReply> {
    @Override
    protected SecurityReply fetch(MeshClient mesh) {
        return mesh.call(SecurityGrpc.getSecurityStatusMethod(), GetSecurityRequest.getDefaultInstance());
    }

    @Override
    protected void page(SecurityReply reply, Page page) {
        Table table = new Table().left("", "");
        table.row(Cell.faint("peer TLS"), Cell.of(reply.getPeerTls()));
        table.row(Cell.faint("API authentication"), Cell.of(reply.getApiAuthentication() ? "on" : "off"));
        table.row(Cell.faint("probe authentication"), Cell.of(reply.getProbeAuthentication()));
        table.row(
                Cell.faint("secret fingerprint"),
                Cell.of(reply.getSecretFingerprint().isEmpty() ? "no secret" : reply.getSecretFingerprint()));
        table.row(
                Cell.faint("evicted"),
                Cell.of(reply.getEvictedCount() == 0 ? "none" : String.join(", ", reply.getEvictedList())));
        page.table(table);
        reply.getWarningsList().forEach(warning -> page.line(Tone.WARN, "! " + warning));
    }
}
