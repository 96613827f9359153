package io.gossamer.cli.read;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.output.Page;
import io.gossamer.proto.MembersReply;
import io.gossamer.proto.MembersRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code members}: who is in the mesh, as the node asked sees it. */
@TopLevel(TopLevel.Group.NETWORK)
@Command(
        name = "members",
        description = {"List the nodes of the mesh and their state.", "Example: gossamer members -o json"})
public final class MembersVerb extends ReadVerb<MembersReply> {
    @Option(
            names = {"-a", "--all"},
            description = "Include nodes that have left.")
    boolean all;

    @Override
    protected MembersReply fetch(MeshClient mesh) {
        MembersRequest request = MembersRequest.newBuilder().setIncludeLeft(all).build();
        return mesh.ask(stub -> stub.members(request));
    }

    @Override
    protected void page(MembersReply reply, Page page) {
        MembersPage.print(reply, page);
    }
}
