package io.gossamer.cli.alerts;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.proto.NotificationsGrpc;
import io.gossamer.proto.TestReceiverReply;
import io.gossamer.proto.TestReceiverRequest;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code receivers test}: sends one message and reports the result. */
@Command(
        name = "test",
        description = {
            "Send a test message to a receiver. Exit code 1: it was not delivered.",
            "Example: gossamer receivers test ops"
        })
public final class ReceiverTestVerb extends ChangeVerb<TestReceiverReply> {
    /** The receiver's own timeout should end the test, because its error names the cause. */
    private static final Duration DEADLINE = Duration.ofMinutes(3);

    @Parameters(paramLabel = "NAME", description = "The receiver, as listed by `gossamer receivers`.")
    String name;

    @Override
    protected TestReceiverReply change(MeshClient mesh) {
        return mesh.call(
                NotificationsGrpc.getTestReceiverMethod(),
                TestReceiverRequest.newBuilder().setName(name).build(),
                DEADLINE);
    }

    @Override
    protected String sentence(TestReceiverReply reply) {
        return "Test message from " + reply.getSender() + " to " + name
                + (reply.getDelivered() ? " was delivered" : " failed: " + reply.getError());
    }

    @Override
    protected ExitCode verdict(TestReceiverReply reply) {
        return reply.getDelivered() ? ExitCode.OK : ExitCode.NO;
    }
}
