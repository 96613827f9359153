package io.gossamer.alerting;

import io.gossamer.alerting.mute.SilenceRecords;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlView;
import io.gossamer.control.service.Decisions;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Replies;
import io.gossamer.detect.Lapses;
import io.gossamer.proto.AcknowledgeAlert;
import io.gossamer.proto.AcknowledgeRequest;
import io.gossamer.proto.AddSilenceReply;
import io.gossamer.proto.AddSilenceRequest;
import io.gossamer.proto.AlertChange;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.CloseAlertRequest;
import io.gossamer.proto.ExpireSilenceRequest;
import io.gossamer.proto.Precondition;
import io.gossamer.proto.SilenceRecord;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Acknowledgements, closings and silences, as replicated commands. Each reply reflects the state after the command was applied. */
final class AlertCommands {
    private static final int CLOSE_ATTEMPTS = 5;
    private static final int NAME_MAX = 100;

    private final Decisions decisions;

    AlertCommands(Decisions decisions) {
        this.decisions = decisions;
    }

    /** Completes with false if the alert's acknowledgement is no longer {@code seen}, so that the caller can decide again. */
    CompletableFuture<Boolean> acknowledge(AcknowledgeRequest request, AcknowledgeAlert seen) {
        int length = request.getBy().length() + request.getComment().length();
        if (length > ControlLimits.ACKNOWLEDGEMENT_MAX) {
            throw tooLong("comment and name together", length, ControlLimits.ACKNOWLEDGEMENT_MAX);
        }
        Precondition unchanged = Precondition.newBuilder()
                .setAcknowledgement(seen.toBuilder().setAlertId(request.getAlertId()))
                .build();
        return decisions
                .decideIf(
                        unchanged,
                        stamp -> Commands.acknowledge(
                                stamp, request.getAlertId(), request.getBy(), request.getComment()))
                .thenApply(view -> {
                    if (!view.open().containsKey(request.getAlertId()) && !isAcknowledged(view, request)) {
                        throw new CallFailure(
                                CallFailure.Kind.CONFLICT,
                                "alert " + request.getAlertId() + " is resolved",
                                "only pending and firing alerts can be acknowledged");
                    }
                    return isAcknowledged(view, request);
                });
    }

    /** It may have resolved right after. */
    private static boolean isAcknowledged(ControlView view, AcknowledgeRequest request) {
        AcknowledgeAlert said = view.alert(request.getAlertId())
                .map(alert -> alert.getAcknowledged())
                .orElse(AcknowledgeAlert.getDefaultInstance());
        return said.hasAt()
                && said.getBy().equals(request.getBy())
                && said.getComment().equals(request.getComment());
    }

    /** Marks the alert that leads the incident. The leader's next evaluation ends those of its alerts whose trouble it does not see. */
    CompletableFuture<ChangeReply> close(ControlView view, CloseAlertRequest request) {
        if (request.getBy().length() > NAME_MAX) {
            throw tooLong("the name", request.getBy().length(), NAME_MAX);
        }
        AlertRecord alert = view.open().get(request.getAlertId());
        if (alert == null || !alert.hasFiringAt()) {
            throw new CallFailure(
                    CallFailure.Kind.CONFLICT,
                    "alert " + request.getAlertId() + " is not firing",
                    "only firing alerts can be closed");
        }
        String person = request.getBy().isBlank() ? "an operator" : request.getBy();
        AlertRecord lead = Lapses.lead(view, alert);
        boolean unseen = Lapses.measuredParts(view, lead).stream()
                .allMatch(part -> part.hasUnjudgedSince() || part.hasClearSince());
        return markClosed(lead, person, CLOSE_ATTEMPTS)
                .thenApply(
                        marked -> Replies.changed(
                                unseen
                                        ? "closed"
                                        : "its trouble is still measured, so it stays open until that ends or becomes usual; to stop its messages, acknowledge or silence it"));
    }

    /** The leader may change the alert meanwhile, which voids this change. */
    private CompletableFuture<ControlView> markClosed(AlertRecord alert, String person, int attempts) {
        AlertChange change = AlertChange.newBuilder()
                .setExpectedRevision(alert.getRevision())
                .setAfter(alert.toBuilder().setClosedBy(person))
                .build();
        return decisions
                .decide(stamp -> Commands.alerts(stamp, List.of(change)))
                .thenCompose(view -> {
                    AlertRecord after = view.open().get(alert.getId());
                    if (after == null || after.hasClosedBy()) {
                        return CompletableFuture.completedFuture(view);
                    }
                    if (attempts == 1) {
                        throw new CallFailure(
                                CallFailure.Kind.CONFLICT, "alert " + alert.getId() + " keeps changing", "try again");
                    }
                    return markClosed(after, person, attempts - 1);
                });
    }

    CompletableFuture<AddSilenceReply> addSilence(AddSilenceRequest request) {
        long delayNanos = (long) (request.getDelaySeconds() * 1e9);
        return addSilence(SilenceRecords.of(SilenceMatchers.of(request), delayNanos)
                .setForNanos(delayNanos + (long) Math.ceil(request.getForSeconds() * 1e9))
                .setId(RecordIds.of(request, request.getRequestId()))
                .addAllAlternatives(request.getAlternativesList())
                .setBy(request.getBy())
                .setComment(request.getComment()));
    }

    CompletableFuture<AddSilenceReply> addSilence(SilenceRecord.Builder record) {
        SilenceRecord proposed = record.build();
        check(proposed);
        return decisions
                .decide(stamp -> Commands.addSilence(stamp, proposed).toBuilder()
                        .setSilenceAlternatives(proposed.getAlternativesCount() > 0)
                        .build())
                .thenApply(view -> {
                    SilenceRecord silence = view.silences().get(proposed.getId());
                    if (silence == null) {
                        throw Decisions.full(
                                view.silences().size() + " silences are already active",
                                "`gossamer alerts unsilence ID` ends one");
                    }
                    return AddSilenceReply.newBuilder()
                            .setSilence(AlertViews.silence(silence))
                            .build();
                });
    }

    private static void check(SilenceRecord silence) {

        if (silence.getComment().length() > ControlLimits.SILENCE_COMMENT_MAX) {
            throw tooLong("the comment", silence.getComment().length(), ControlLimits.SILENCE_COMMENT_MAX);
        }
        if (silence.getSerializedSize() > ControlLimits.WORD_BYTES_MAX) {
            throw CallFailure.invalid(
                    "the silence takes " + silence.getSerializedSize() + " bytes",
                    "matchers, name and comment are limited to " + ControlLimits.WORD_BYTES_MAX + " bytes in total");
        }
    }

    CompletableFuture<ChangeReply> expireSilence(ExpireSilenceRequest request) {
        return decisions
                .decide(stamp -> Commands.expireSilence(stamp, request.getId()))
                .thenApply(view -> Replies.changed("silence " + request.getId() + " has ended"));
    }

    private static CallFailure tooLong(String what, int length, int max) {
        return CallFailure.invalid(what + ": " + length + " characters", "at most " + max + " are allowed");
    }
}
