package io.gossamer.cli.alerts;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.CloseAlertRequest;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code alerts close}. */
@NullMarked
@Command(
        name = "close",
        description = {
            "End an alert, with its incident, although no recovery was measured.",
            "One whose trouble is still measured stays open, but its level may then become the usual one.",
            "Example: gossamer alerts close 3d57"
        })
public final class CloseCommand extends ChangeVerb<ChangeReply> {
    @Parameters(paramLabel = "ID", description = "Alert id from `alerts ls`; the first four digits are enough.")
    String id = "";

    @Option(names = "--by", paramLabel = "NAME", description = "Author (default: $USER).")
    @Nullable
    String by;

    @Override
    protected ChangeReply change(MeshClient mesh) {
        CloseAlertRequest request = CloseAlertRequest.newBuilder()
                .setAlertId(ShortAlertId.whole(mesh, id))
                .setBy(author(by))
                .build();
        return mesh.ask(stub -> stub.closeAlert(request));
    }

    @Override
    protected String sentence(ChangeReply reply) {
        return reply.getText();
    }
}
