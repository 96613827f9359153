package io.gossamer.cli.change;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.LeaveRequest;
import picocli.CommandLine.Command;

/** {@code leave}: a node goes for good. */
@TopLevel(TopLevel.Group.ADMIN)
@Command(
        name = "leave",
        description = {
            "Permanently remove this node from the mesh and stop it. No alert is raised.",
            "For a temporary shutdown, stop the process instead.",
            "Example: gossamer leave"
        })
public final class LeaveVerb extends ChangeVerb<ChangeReply> {
    @Override
    protected ChangeReply change(MeshClient mesh) {
        return mesh.ask(stub -> stub.leave(LeaveRequest.getDefaultInstance()));
    }

    @Override
    protected String sentence(ChangeReply reply) {
        return reply.getText();
    }
}
