package io.gossamer.cli.raft;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.RaftBootstrapRequest;
import picocli.CommandLine.Command;

/** {@code raft bootstrap}: founds the group of a mesh in which nobody did. */
@Command(
        name = "bootstrap",
        description = {
            "Create the mesh's Raft group with this node as its first voter.",
            "Use it only when `status` suggests it. It fails if a group already exists.",
            "Example: gossamer raft bootstrap"
        })
public final class RaftBootstrapVerb extends ChangeVerb<ChangeReply> {
    @Override
    protected ChangeReply change(MeshClient mesh) {
        return mesh.ask(stub -> stub.raftBootstrap(RaftBootstrapRequest.getDefaultInstance()));
    }

    @Override
    protected String sentence(ChangeReply reply) {
        return reply.getText();
    }
}
