package io.gossamer.cli.change;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.ForgetRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code forget}: a node that will not come back is taken off the list. */
@TopLevel(TopLevel.Group.ADMIN)
@Command(
        name = "forget",
        description = {
            "Permanently remove an unreachable or dead node. Its alert resolves.",
            "Example: gossamer forget db1"
        })
public final class ForgetVerb extends ChangeVerb<ChangeReply> {
    @Parameters(paramLabel = "NODE", description = "Node name or id prefix.")
    String node;

    @Option(
            names = "--yes",
            description = "Confirm that the node is permanently gone. Required if this daemon can reach no other node.")
    boolean confirmed;

    @Override
    protected ChangeReply change(MeshClient mesh) {
        ForgetRequest request =
                ForgetRequest.newBuilder().setNode(node).setConfirmed(confirmed).build();
        return mesh.ask(stub -> stub.forget(request));
    }

    @Override
    protected String sentence(ChangeReply reply) {
        return reply.getText();
    }
}
