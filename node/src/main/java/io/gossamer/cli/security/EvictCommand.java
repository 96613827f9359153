package io.gossamer.cli.security;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.proto.EvictReply;
import io.gossamer.proto.EvictRequest;
import io.gossamer.proto.SecurityGrpc;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code evict}: bans a node. */
@TopLevel(TopLevel.Group.ADMIN)
@Command(
        name = "evict",
        description = {
            "Ban a lost or compromised node from the mesh.",
            "Rotate the secret afterwards, or its host can return under a new identity.",
            "",
            "Example:",
            "  gossamer evict web-3 --yes",
            ""
        })
public final class EvictCommand extends ChangeVerb<EvictReply> {
    @Parameters(paramLabel = "NODE", description = "A name or ID.")
    String node = "";

    @Option(names = "--yes", description = "Confirm the eviction, which cannot be undone.")
    boolean confirmed;

    @Override
    protected EvictReply change(MeshClient mesh) {
        if (!confirmed) {
            throw new CommandException(ExitCode.USAGE, "an eviction cannot be undone; pass --yes to confirm");
        }
        return mesh.call(
                SecurityGrpc.getEvictMethod(),
                EvictRequest.newBuilder().setNode(node).build());
    }

    @Override
    protected String sentence(EvictReply reply) {
        return "Evicted " + reply.getName()
                + ". It still knows the secret: check `gossamer members`, then run `gossamer secret rotate FILE`.";
    }
}
