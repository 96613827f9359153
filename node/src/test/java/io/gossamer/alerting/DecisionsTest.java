package io.gossamer.alerting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.alerting.mute.Silences;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.control.NoteTable;
import io.gossamer.control.raft.CapabilityGuard;
import io.gossamer.control.service.Decisions;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.model.Capability;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.proto.AcknowledgeAlert;
import io.gossamer.proto.AcknowledgeRequest;
import io.gossamer.proto.AddNoteRequest;
import io.gossamer.proto.AddSilenceReply;
import io.gossamer.proto.AddSilenceRequest;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertChange;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.AlertsReply;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.Command;
import io.gossamer.proto.MatcherSet;
import io.gossamer.proto.StateStamp;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A log that applies at once, or only when told to, as one does that another node leads. */
class DecisionsTest {
    private static final StateStamp NOW =
            StateStamp.newBuilder().setElapsedNanos(1_000).build();
    private static final AcknowledgeAlert NONE = AcknowledgeAlert.getDefaultInstance();
    private static final NodeId N3 = NodeId.parse("00000000000000000000000000000003");
    private static final NodeId N4 = NodeId.parse("00000000000000000000000000000004");

    private final Tally tally = new Tally("control");
    /** Room for one silence and one drain. */
    private final ControlState control =
            new ControlState(new ControlLimits(5, 3, 1_000_000_000, 1, 1, 2, 8, 4, 4, 4_096, 2), tally);

    private boolean upgraded = true;
    private final Decisions decisions = new Decisions(this::propose, control, () -> upgraded);
    private final AlertCommands commands = new AlertCommands(decisions);
    private boolean late;
    private byte[] unapplied;
    private long index;

    private CompletableFuture<Long> propose(Function<StateStamp, Command> command) {
        index++;
        unapplied = command.apply(NOW).toByteArray();
        if (!late) {
            control.apply(index, unapplied);
        }
        return CompletableFuture.completedFuture(index);
    }

    private static AddSilenceRequest.Builder silence() {
        return AddSilenceRequest.newBuilder()
                .putMatchers("node", "n1")
                .setForSeconds(7_200)
                .setBy("me");
    }

    private void alert(AlertPhase phase, int revision) {
        AlertRecord alert = AlertRecord.newBuilder()
                .setId("a1")
                .setRule("link_down")
                .setKey("k")
                .setPhase(phase)
                .build();
        AlertChange change = AlertChange.newBuilder()
                .setExpectedRevision(revision)
                .setAfter(alert)
                .build();
        propose(stamp -> Commands.alerts(stamp, List.of(change)));
    }

    private static void assertRefused(CompletableFuture<?> answer, CallFailure.Kind kind, String sentence) {
        assertThat(answer).isCompletedExceptionally();
        assertThatThrownBy(answer::join).cause().isInstanceOfSatisfying(CallFailure.class, failure -> {
            assertThat(failure.kind()).isEqualTo(kind);
            assertThat(failure.sentence()).isEqualTo(sentence);
        });
    }

    @Test
    void aSilenceIsAnsweredAsItIsInForce() {
        AddSilenceReply reply = commands.addSilence(silence().build()).join();
        assertThat(control.view().silences())
                .containsOnlyKeys(reply.getSilence().getId());
        assertThat(reply.getSilence().getCreatedBy()).isEqualTo("me");
    }

    @Test
    void aSilenceThatIsSentAgainIsAddedOnce() {
        AddSilenceRequest request = silence().setRequestId("r1").build();
        assertThat(commands.addSilence(request).join())
                .isEqualTo(commands.addSilence(request).join());
        assertThat(control.view().silences()).hasSize(1);
        assertThat(CapabilityGuard.requiredBy(unapplied)).isEmpty();
    }

    @Test
    void aSilenceWithAlternativesMutesEachAndNeedsUpgradedVoters() {
        commands.addSilence(silence()
                        .addAlternatives(MatcherSet.newBuilder().putMatchers("target", "shop"))
                        .build())
                .join();
        assertThat(CapabilityGuard.requiredBy(unapplied)).containsExactly(Capability.SILENCE_ALTERNATIVES);
        assertThat(List.of(Map.of("node", "n1"), Map.of("target", "shop"), Map.of("target", "blog")))
                .extracting(labels -> Silences.silencedBy(
                                control.view(),
                                AlertRecord.newBuilder().putAllLabels(labels).build(),
                                Optional.empty(),
                                0)
                        .isEmpty())
                .containsExactly(false, false, true);
    }

    @Test
    void whatNoSilenceMayHaveIsRefusedBeforeItIsProposed() {
        AddSilenceRequest.Builder manyMatchers = silence();
        for (int i = 0; i < 16; i++) {
            manyMatchers.putMatchers("label" + i, "x");
        }
        assertThatThrownBy(() -> commands.addSilence(manyMatchers.build()))
                .hasMessage("a silence with 17 matchers")
                .hasFieldOrPropertyWithValue("kind", CallFailure.Kind.INVALID)
                .hasFieldOrPropertyWithValue("hint", "at most 16 are allowed");
        assertThatThrownBy(() -> commands.addSilence(
                        silence().setComment("x".repeat(513)).build()))
                .hasMessage("the comment: 513 characters")
                .hasFieldOrPropertyWithValue("kind", CallFailure.Kind.INVALID)
                .hasFieldOrPropertyWithValue("hint", "at most 512 are allowed");
        assertThatThrownBy(() -> commands.addSilence(
                        silence().putMatchers("node", "x".repeat(8_192)).build()))
                .hasMessageStartingWith("the silence takes 8")
                .hasFieldOrPropertyWithValue("kind", CallFailure.Kind.INVALID);
        assertThat(index).isZero();
    }

    @Test
    void aSilenceThatFoundNoRoomIsNotSaidToBeInForce() {
        commands.addSilence(silence().build()).join();
        assertRefused(
                commands.addSilence(silence().build()),
                CallFailure.Kind.BUSY,
                "1 silences are already active, which is the limit; `gossamer alerts unsilence ID` ends one");
        assertThat(tally.value("refused", "silences_full")).isEqualTo(1);
    }

    @Test
    void anAlertThatHasResolvedMeanwhileIsNotSaidToBeAcknowledged() {
        AcknowledgeRequest request = AcknowledgeRequest.newBuilder()
                .setAlertId("a1")
                .setBy("me")
                .setComment("on it")
                .build();
        alert(AlertPhase.PHASE_FIRING, 0);
        assertThat(commands.acknowledge(request, NONE).join()).isTrue();
        alert(AlertPhase.PHASE_RESOLVED, 2);
        assertRefused(
                commands.acknowledge(request, NONE),
                CallFailure.Kind.CONFLICT,
                "alert a1 is resolved; only pending and firing alerts can be acknowledged");
    }

    private boolean acknowledge(String by, AcknowledgeAlert seen) {
        return commands.acknowledge(
                        AcknowledgeRequest.newBuilder()
                                .setAlertId("a1")
                                .setBy(by)
                                .build(),
                        seen)
                .join();
    }

    @Test
    void anAcknowledgementReplacesOnlyTheOneThatWasSeen() {
        alert(AlertPhase.PHASE_FIRING, 0);
        assertThat(acknowledge("ann", NONE)).isTrue();
        assertThat(CapabilityGuard.requiredBy(unapplied)).containsExactly(Capability.PRECONDITIONS);
        assertThat(acknowledge("bob", NONE)).isFalse();

        AcknowledgeAlert first = control.view().alert("a1").orElseThrow().getAcknowledged();
        assertThat(first.getBy()).isEqualTo("ann");
        assertThat(acknowledge("bob", first)).isTrue();
    }

    @Test
    void anAcknowledgementNeedsNoCapabilityDuringAnUpgrade() {
        upgraded = false;
        alert(AlertPhase.PHASE_FIRING, 0);
        assertThat(acknowledge("ann", NONE)).isTrue();
        assertThat(CapabilityGuard.requiredBy(unapplied)).isEmpty();
    }

    private CompletableFuture<?> note(String alertId, String text) {
        return new Notes(decisions, control)
                .add(AddNoteRequest.newBuilder()
                        .setAlertId(alertId)
                        .setBy("me")
                        .setText(text)
                        .build());
    }

    @Test
    void notesOutlastTheResolutionAndASnapshotAndGoWithTheirAlert() {
        alert(AlertPhase.PHASE_FIRING, 0);
        note("a1", " rolling back\n").join();
        control.apply(++index, unapplied);
        alert(AlertPhase.PHASE_RESOLVED, 1);
        note("a1", "done").join();
        control.restore(index, control.snapshot());

        AlertsReply.Builder reply =
                AlertsReply.newBuilder().addAlerts(Alert.newBuilder().setId("a1"));
        new Notes(decisions, control).addTo(reply);
        assertThat(reply.getAlerts(0).getNotesList())
                .map(note -> note.getBy() + ": " + note.getText())
                .containsExactly("me: rolling back", "me: done");

        control.apply(
                ++index,
                Commands.tick(StateStamp.newBuilder()
                                .setElapsedNanos(2_000_000_000)
                                .build())
                        .toByteArray());
        assertThat(control.notes()).isEmpty();
        assertThatThrownBy(() -> note("a1", "late")).hasFieldOrPropertyWithValue("kind", CallFailure.Kind.NOT_FOUND);
    }

    @Test
    void aNoteBeyondALimitIsRefused() {
        alert(AlertPhase.PHASE_FIRING, 0);
        assertThatThrownBy(() -> note("a1", " ")).hasMessage("the note has 0 characters");
        assertThatThrownBy(() -> note("a1", "x".repeat(2_001))).hasMessage("the note has 2001 characters");
        for (int i = 0; i < NoteTable.PER_ALERT_MAX; i++) {
            note("a1", "😀".repeat(2_000)).join();
        }
        assertRefused(
                note("a1", "one more"),
                CallFailure.Kind.CONFLICT,
                "the alert has 100 notes, which is the limit; link to a document instead");
    }

    @Test
    void anAcknowledgementThatIsTooLongIsRefusedBeforeItIsProposed() {
        AcknowledgeRequest request = AcknowledgeRequest.newBuilder()
                .setBy("me")
                .setComment("x".repeat(1_023))
                .build();
        assertThatThrownBy(() -> commands.acknowledge(request, NONE))
                .hasMessage("comment and name together: 1025 characters")
                .hasFieldOrPropertyWithValue("kind", CallFailure.Kind.INVALID);
        assertThat(index).isZero();
    }

    @Test
    void aDrainThatFoundNoRoomIsNotSaidToBeInForce() {
        assertThat(decisions.drain(N3, "n3", 60_000_000_000L, "n1").join().getText())
                .isEqualTo("n3 is in maintenance; its alerts are suppressed for 1m");
        assertRefused(
                decisions.drain(N4, "n4", 60_000_000_000L, "n1"),
                CallFailure.Kind.BUSY,
                "1 nodes are in maintenance, which is the limit; `gossamer drain NODE --end` ends a node's maintenance");
        assertThat(decisions.drain(N3, "n3", 0, "n1").join().getText())
                .isEqualTo("n3 is out of maintenance; its alerts are enabled");
    }

    @Test
    void aNodeThatFollowsAnswersOnceItHasHeardWhatCameOfIt() {
        late = true;
        CompletableFuture<ChangeReply> answer = decisions.drain(N3, "n3", 60_000_000_000L, "n1");
        assertThat(answer).isNotDone();
        control.apply(index, unapplied);
        assertThat(answer).isCompleted();
    }
}
