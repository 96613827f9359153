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
        description = "Take a node that is unreachable or dead off the list for good; its alert resolves.")
public final class ForgetVerb extends ChangeVerb<ChangeReply> {
    @Parameters(paramLabel = "NODE", description = "A name, or the start of an id.")
    String node;

    @Option(
            names = "--yes",
            description = "It is gone for good, and I have looked: for a daemon that hears nobody, and so cannot tell.")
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
