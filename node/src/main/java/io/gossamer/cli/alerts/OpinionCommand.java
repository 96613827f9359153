package io.gossamer.cli.alerts;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.output.Page;
import io.gossamer.proto.DiagnosisGrpc;
import io.gossamer.proto.GetIncidentRequest;
import io.gossamer.proto.Incident;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code alerts opinion}. */
@NullMarked
@Command(
        name = "opinion",
        description = {
            "Print the request that would be sent for a second opinion on an incident. It sends nothing.",
            "Example: gossamer alerts opinion 3f2a"
        })
public final class OpinionCommand extends ReadVerb<Incident> {
    @Parameters(paramLabel = "ID", description = "Of any alert of the incident.")
    String id = "";

    @Override
    protected Incident fetch(MeshClient mesh) {
        return mesh.call(
                DiagnosisGrpc.getGetIncidentMethod(),
                GetIncidentRequest.newBuilder()
                        .setId(ShortAlertId.whole(mesh, id))
                        .setOpinionRequest(true)
                        .build());
    }

    @Override
    protected void page(Incident incident, Page page) {
        page.line(
                incident.getOpinionRequest().isEmpty()
                        ? "Nothing would be sent, because this incident has no measured lines."
                        : incident.getOpinionRequest());
    }
}
