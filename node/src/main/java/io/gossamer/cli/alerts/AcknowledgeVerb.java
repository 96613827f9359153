package io.gossamer.cli.alerts;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.proto.AcknowledgeRequest;
import io.gossamer.proto.ChangeReply;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code alerts ack}: somebody is on it. */
@Command(
        name = "ack",
        description = {
            "Acknowledge an alert, which stops its repeats and escalation.",
            "Example: gossamer alerts ack 3d57 -m investigating"
        })
public final class AcknowledgeVerb extends ChangeVerb<ChangeReply> {
    @Parameters(paramLabel = "ID", description = "Alert id from `alerts ls`; the first four digits are enough.")
    String id;

    @Option(
            names = {"-m", "--comment"},
            paramLabel = "TEXT",
            defaultValue = "",
            description = "A note for other operators.")
    String comment;

    @Option(names = "--by", paramLabel = "NAME", description = "Author (default: $USER).")
    String by;

    @Override
    protected ChangeReply change(MeshClient mesh) {
        AcknowledgeRequest request = AcknowledgeRequest.newBuilder()
                .setAlertId(ShortAlertId.whole(mesh, id))
                .setBy(author(by))
                .setComment(comment)
                .build();
        return mesh.ask(stub -> stub.acknowledge(request));
    }

    @Override
    protected String sentence(ChangeReply reply) {
        return reply.getText();
    }
}
