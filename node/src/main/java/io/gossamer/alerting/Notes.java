package io.gossamer.alerting;

import io.gossamer.control.Commands;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.control.NoteTable;
import io.gossamer.control.service.Decisions;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Replies;
import io.gossamer.proto.AddNoteRequest;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertsReply;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.NoteRecord;
import io.gossamer.text.Escape;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** Adds notes to alerts through the replicated log, and shows them with their alerts. */
@NullMarked
final class Notes {
    private final Decisions decisions;
    private final ControlState control;

    Notes(Decisions decisions, ControlState control) {
        this.decisions = decisions;
        this.control = control;
    }

    CompletableFuture<ChangeReply> add(AddNoteRequest request) {
        String text = request.getText().strip();
        int length = text.codePointCount(0, text.length());
        if (length == 0 || length > NoteTable.TEXT_MAX) {
            throw CallFailure.invalid("the note has " + length + " characters", "use 1 to " + NoteTable.TEXT_MAX);
        }
        if (control.view().alert(request.getAlertId()).isEmpty()) {
            throw unknown(request);
        }
        NoteRecord note = NoteRecord.newBuilder()
                .setId(RecordIds.of(request, request.getRequestId()))
                .setAlertId(request.getAlertId())
                .setBy(ControlLimits.shortened(request.getBy()))
                .setText(text)
                .build();
        return decisions.decide(stamp -> Commands.addNote(stamp, note)).thenApply(view -> {
            List<NoteRecord> notes = NoteTable.of(control.notes(), note.getAlertId());
            if (notes.stream().anyMatch(each -> each.getId().equals(note.getId()))) {
                return Replies.changed("note added");
            }
            if (view.alert(note.getAlertId()).isEmpty()) {
                throw unknown(request);
            }
            throw notes.size() >= NoteTable.PER_ALERT_MAX
                    ? new CallFailure(
                            CallFailure.Kind.CONFLICT,
                            "the alert has " + notes.size() + " notes, which is the limit",
                            "link to a document instead")
                    : Decisions.full("the notes of recent alerts take 2 MiB", "room is made as old alerts expire");
        });
    }

    private static CallFailure unknown(AddNoteRequest request) {
        return new CallFailure(
                CallFailure.Kind.NOT_FOUND,
                "no recent alert has the id '" + Escape.truncate(request.getAlertId(), 64) + "'",
                "an alert takes notes while `gossamer alerts ls --all` lists it, unless it was raised without a quorum");
    }

    void addTo(AlertsReply.Builder reply) {
        List<NoteRecord> notes = control.notes();
        if (notes.isEmpty()) {
            return;
        }
        for (Alert.Builder alert : reply.getAlertsBuilderList()) {
            for (NoteRecord note : NoteTable.of(notes, alert.getId())) {
                alert.addNotesBuilder()
                        .setBy(note.getBy())
                        .setText(note.getText())
                        .setAt(AlertViews.timestamp(note.getAt()));
            }
        }
    }
}
