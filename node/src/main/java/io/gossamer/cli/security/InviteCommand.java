package io.gossamer.cli.security;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.proto.InviteReply;
import io.gossamer.proto.InviteRequest;
import io.gossamer.proto.OnboardingGrpc;
import io.gossamer.text.Escape;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code invite}: prints only the line, so that it can be piped to a remote shell. */
@TopLevel(TopLevel.Group.SETUP)
@Command(
        name = "invite",
        description = {
            "Print the line that joins another host.",
            "It contains the mesh secret.",
            "",
            "Example:",
            "  gossamer invite --service | ssh web-2 sh",
            ""
        })
public final class InviteCommand extends ChangeVerb<InviteReply> {
    @Option(names = "--service", description = "Set up and start the systemd service instead of a foreground daemon.")
    boolean service;

    @Override
    protected InviteReply change(MeshClient mesh) {
        return mesh.call(OnboardingGrpc.getInviteMethod(), InviteRequest.getDefaultInstance());
    }

    @Override
    protected String sentence(InviteReply reply) {
        reply.getNotesList().forEach(note -> terminal().err().println(Escape.line(note)));
        if (service && reply.getServiceCommand().isEmpty()) {
            throw new CommandException(ExitCode.REFUSED, "--service needs a mesh with a secret");
        }
        return service ? reply.getServiceCommand() : reply.getCommand();
    }
}
