package io.gossamer.cli.debug;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.output.Units;
import io.gossamer.proto.DebugDumpReply;
import io.gossamer.proto.DebugDumpRequest;
import picocli.CommandLine.Command;

/** {@code debug dump}: has the node write down what its membership machine was told lately. */
@Command(
        name = "dump",
        description = {
            "Save this node's recent membership inputs to a file for replay.",
            "Only the daemon's user can read the file. It contains member names, addresses and tags, but no keys.",
            "Example: gossamer debug dump"
        })
public final class DebugDumpVerb extends ChangeVerb<DebugDumpReply> {
    @Override
    protected DebugDumpReply change(MeshClient mesh) {
        return mesh.ask(stub -> stub.debugDump(DebugDumpRequest.getDefaultInstance()));
    }

    @Override
    protected String sentence(DebugDumpReply reply) {
        return reply.getPath() + ": " + reply.getInputs() + " inputs from the last " + Units.age(reply.getSpanSeconds())
                + ", " + Units.bytes(reply.getBytes());
    }
}
