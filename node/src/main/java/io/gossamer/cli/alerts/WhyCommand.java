package io.gossamer.cli.alerts;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style;
import io.gossamer.cli.output.Units;
import io.gossamer.proto.ExplainPagingReply;
import io.gossamer.proto.ExplainPagingRequest;
import io.gossamer.proto.ServiceAlertsGrpc;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code alerts why}. */
@NullMarked
@Command(
        name = "why",
        description = {"Show why a service did or did not page.", "Example: gossamer alerts why checkout"})
public final class WhyCommand extends ReadVerb<ExplainPagingReply> {
    @Parameters(paramLabel = "SERVICE", description = "The service's name.")
    String service = "";

    @Override
    protected ExplainPagingReply fetch(MeshClient mesh) {
        return mesh.call(
                ServiceAlertsGrpc.getExplainPagingMethod(),
                ExplainPagingRequest.newBuilder().setService(service).build());
    }

    @Override
    protected Csv csv(ExplainPagingReply reply) {
        return Csv.of(ExplainPagingReply.Condition.getDescriptor(), reply.getConditionsList());
    }

    @Override
    protected void page(ExplainPagingReply reply, Page page) {
        reply.getNotesList().forEach(note -> page.line(Style.Tone.WARN, note));
        for (ExplainPagingReply.Condition condition : reply.getConditionsList()) {
            page.line(Style.Tone.HEAD, condition.getRule() + " of " + condition.getService());
            page.line("   " + condition.getCounts());
            page.line("   " + condition.getVerdict());
        }
        page.blank();
        if (reply.getAlertsCount() == 0) {
            page.line("It has no open or recent alert.");
        }
        for (ExplainPagingReply.Outcome alert : reply.getAlertsList()) {
            page.line(
                    Style.Tone.HEAD,
                    alert.getRule() + " " + alert.getAlertId() + ", began "
                            + Units.time(Units.instant(alert.getPendingAt()), page.now())
                            + (alert.getResolved() ? ", resolved" : ""));
            page.line("   " + alert.getSummary());
            alert.getReasonsList().forEach(reason -> page.line("   " + reason));
        }
    }
}
