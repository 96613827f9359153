package io.gossamer.cli.mcp;

import com.google.protobuf.util.Timestamps;
import io.gossamer.cli.alerts.ShortAlertId;
import io.gossamer.cli.analysis.ReasoningPrinter;
import io.gossamer.cli.analysis.SuspectPrinter;
import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Units;
import io.gossamer.cli.output.Words;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertsReply;
import io.gossamer.proto.AlertsRequest;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.DiagnosisGrpc;
import io.gossamer.proto.GetIncidentRequest;
import io.gossamer.proto.Incident;
import io.gossamer.proto.ListIncidentsReply;
import io.gossamer.proto.ListIncidentsRequest;
import io.gossamer.proto.Note;
import io.gossamer.text.Escape;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Incidents with their causes. No command lists them: {@code gossamer incidents} shows archived alerts. */
final class IncidentsQuery extends ReadVerb<ListIncidentsReply> {
    private static final int ALERTS_LISTED = 3;
    private static final int ALERTS_OF_ONE = 50;
    private static final int NOTE_CHARACTERS_LISTED = 1_000;
    private static final int NOTE_CHARACTERS_OF_ONE = 6_000;
    private static final int NOTE_PREFIX_LENGTH = 40;
    private static final double STALE_SECONDS = 5;

    @Parameters(arity = "0..1")
    String id = "";

    @Option(names = "--all")
    boolean all;

    @Override
    protected ListIncidentsReply fetch(MeshClient mesh) {
        warnIfNotCurrent(mesh.ask(
                stub -> stub.alerts(AlertsRequest.newBuilder().setBrief(true).build())));
        if (id.isEmpty()) {
            return mesh.call(
                    DiagnosisGrpc.getListIncidentsMethod(),
                    ListIncidentsRequest.newBuilder().setIncludeResolved(all).build());
        }
        return ListIncidentsReply.newBuilder()
                .addIncidents(mesh.call(
                        DiagnosisGrpc.getGetIncidentMethod(),
                        GetIncidentRequest.newBuilder()
                                .setId(ShortAlertId.whole(mesh, id))
                                .build()))
                .build();
    }

    /** Incidents are made of alerts, and only the reply about alerts says how current they are. */
    private void warnIfNotCurrent(AlertsReply alerts) {
        if (!alerts.hasAgeSeconds()) {
            warn("no Raft leader is reachable, so new faults raise no incident");
        } else if (alerts.getAgeSeconds() >= STALE_SECONDS) {
            warn("this node's copy of the incidents may be " + Units.age(alerts.getAgeSeconds()) + " old");
        }
        alerts.getUnreachedList()
                .forEach(node -> warn("not reached: " + Words.name(node.getNode()) + " (" + node.getReason() + ")"));
    }

    private void warn(String text) {
        terminal().err().println("gossamer: " + Escape.line(text));
    }

    @Override
    protected void page(ListIncidentsReply reply, Page page) {
        if (reply.getIncidentsCount() == 0) {
            page.line(all ? "No incidents." : "No incident is firing. Add --all for resolved ones.");
        }
        for (Incident incident : reply.getIncidentsList()) {
            page.line("Incident " + incident.getId() + ": " + incident.getState() + ", " + incident.getSeverity()
                    + ", began " + Units.time(Units.instant(incident.getOnset()), page.now())
                    + (incident.hasResolvedAt()
                            ? ", resolved " + Units.time(Units.instant(incident.getResolvedAt()), page.now())
                            : ""));
            page.line("   " + incident.getSummary());
            if (!incident.getFirstStep().isEmpty()) {
                page.line("   Suggested first step: " + incident.getFirstStep());
            }
            if (incident.hasCause()) {
                CauseSuspect cause = incident.getCause();
                page.line("   Cause: " + cause.getSubject() + " (" + cause.getKind() + ", " + cause.getConfidence()
                        + " confidence)");
                SuspectPrinter.printEvidence(cause, page);
                if (!id.isEmpty() && cause.hasReasoning()) {
                    ReasoningPrinter.print(cause, page);
                }
            }
            printNotes(incident.getAlertsList(), page);
            printAlerts(incident.getAlertsList(), page);
            page.blank();
        }
    }

    /** The newest notes that fit, in order of time. */
    private void printNotes(List<Alert> alerts, Page page) {
        List<Note> notes = alerts.stream()
                .flatMap(alert -> alert.getNotesList().stream())
                .sorted(Comparator.comparing(Note::getAt, Timestamps.comparator()))
                .toList();
        int first = notes.size();
        int room = id.isEmpty() ? NOTE_CHARACTERS_LISTED : NOTE_CHARACTERS_OF_ONE;
        while (first > 0 && room > 0) {
            room -= NOTE_PREFIX_LENGTH + notes.get(--first).getText().length();
        }
        if (first > 0) {
            page.line("   " + first + " older notes are left out; the web UI shows all.");
        }
        notes.subList(first, notes.size())
                .forEach(note -> page.line("   Note by " + (note.getBy().isEmpty() ? "someone" : note.getBy()) + ", "
                        + Units.time(Units.instant(note.getAt()), page.now()) + ": " + note.getText()));
    }

    private void printAlerts(List<Alert> alerts, Page page) {
        int shown = Math.min(alerts.size(), id.isEmpty() ? ALERTS_LISTED : ALERTS_OF_ONE);
        for (Alert alert : alerts.subList(0, shown)) {
            // The first alert leads the incident, whose summary is above.
            boolean leads = alert.equals(alerts.get(0));
            page.line("   Alert " + alert.getRule() + " on " + alert.getSubject() + ", "
                    + Words.state(alert.getState()).text()
                    + (alert.getAcknowledged() ? ", acknowledged by " + alert.getAcknowledgedBy() : "")
                    + (alert.getAcknowledgeComment().isEmpty() ? "" : " (" + alert.getAcknowledgeComment() + ")")
                    + (alert.getSilenced() ? ", silenced" : "")
                    + (leads ? "" : ": " + alert.getSummary()));
            alert.getEvidenceList()
                    .forEach(evidence -> page.line(
                            "   - " + (evidence.hasReporter() ? Words.name(evidence.getReporter()) + ": " : "")
                                    + evidence.getStatement()));
        }
        if (shown < alerts.size()) {
            page.line("   " + (alerts.size() - shown) + " more alerts belong to it"
                    + (id.isEmpty() ? "; pass its id to see them." : "."));
        }
    }
}
