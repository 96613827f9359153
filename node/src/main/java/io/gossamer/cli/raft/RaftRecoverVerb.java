package io.gossamer.cli.raft;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.RaftRecoverRequest;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code raft recover}: the way back when most voters are gone for good. */
@Command(
        name = "recover",
        description = {
            "Rebuild the Raft group after a permanent loss of quorum.",
            "State held only by the lost voters is discarded. Stop any that still run first, or the mesh could end up with two groups.",
            "Example: gossamer raft recover --gone n2 --gone n3 --yes"
        })
public final class RaftRecoverVerb extends ChangeVerb<ChangeReply> {
    @Option(
            names = "--gone",
            paramLabel = "NODE",
            required = true,
            split = ",",
            description = "A voter that is permanently gone; repeatable.")
    List<String> gone;

    @Option(names = "--yes", description = "Confirm that these voters are stopped and permanently gone.")
    boolean confirmed;

    @Override
    protected ChangeReply change(MeshClient mesh) {
        if (!confirmed) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "this permanently discards state held only by " + String.join(", ", gone)
                            + ". If they are stopped and will never return, confirm with --yes");
        }
        RaftRecoverRequest request = RaftRecoverRequest.newBuilder()
                .addAllGone(gone)
                .setConfirmed(true)
                .build();
        return mesh.ask(stub -> stub.raftRecover(request));
    }

    @Override
    protected String sentence(ChangeReply reply) {
        return reply.getText();
    }
}
