package io.gossamer.alerting;

import io.gossamer.alerting.mute.Maintenance;
import io.gossamer.alerting.mute.SilenceRecords;
import io.gossamer.control.service.Decisions;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Replies;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.ExpireSilenceRequest;
import io.gossamer.proto.MaintenanceRequest;
import io.gossamer.proto.MemberStatus;
import io.gossamer.proto.SilenceRecord;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Begins, extends and ends a {@link Maintenance}. */
@NullMarked
record MaintenanceService(MemberDirectory members, ReplicationModule replication, AlertCommands commands) {
    private static final long SECOND = 1_000_000_000L;

    CompletableFuture<ChangeReply> set(MaintenanceRequest request) {
        Decisions.checkSeconds(request.getForSeconds(), true);
        boolean whole = request.getNode().isEmpty();
        String scope = whole
                ? Maintenance.WHOLE_MESH
                : members.resolve(request.getNode()).getName();
        String name = nameOf(scope);
        List<SilenceRecord> earlier = replication.control().view().silences().values().stream()
                .filter(silence -> scope.equals(silence.getMatchersOrDefault(Maintenance.LABEL, ""))
                        && SilenceRecords.isActive(silence, replication.stateNanosNow()))
                .toList();
        if (request.getForSeconds() == 0) {
            boolean covered = !whole
                    && Maintenance.covers(
                            replication.control().view(), Maintenance.WHOLE_MESH, replication.stateNanosNow());
            return end(earlier)
                    .thenApply(done -> Replies.changed(
                            covered
                                    ? name
                                            + " stays in the maintenance of the whole mesh; `gossamer maintenance --end` ends that"
                                    : earlier.isEmpty()
                                            ? name + " was not in maintenance"
                                            : name + " is out of maintenance; what still fails is sent now"));
        }
        requireUpgradedVoters();
        long nanos = (long) Math.ceil(request.getForSeconds() * 1e9);
        // The new one comes first, so that nothing is sent between the two.
        return commands.addSilence(SilenceRecord.newBuilder()
                        .setId(RecordIds.random())
                        .putMatchers(Maintenance.LABEL, scope)
                        .setForNanos(nanos)
                        .setBy(request.getBy())
                        .setComment(request.getComment()))
                .thenCompose(added -> end(earlier))
                .thenApply(done -> Replies.changed(name + " is in maintenance for " + Decisions.spoken(nanos) + "; "
                        + (whole ? "no alert is sent" : "its alerts and the outages that it explains are not sent")
                        + ", and what still fails at the end pages"));
    }

    /** For {@code status}. Empty if nothing is in maintenance. */
    String line() {
        long now = replication.stateNanosNow();
        return replication.control().view().silences().values().stream()
                .filter(silence -> silence.containsMatchers(Maintenance.LABEL) && SilenceRecords.isActive(silence, now))
                .map(silence -> nameOf(silence.getMatchersOrThrow(Maintenance.LABEL)) + " for another "
                        + Decisions.spoken(Math.ceilDiv(silence.getEndsAt().getStateNanos() - now, SECOND) * SECOND))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static String nameOf(String scope) {
        return scope.equals(Maintenance.WHOLE_MESH) ? "the whole mesh" : scope;
    }

    private CompletableFuture<Void> end(List<SilenceRecord> silences) {
        return CompletableFuture.allOf(silences.stream()
                .map(silence -> commands.expireSilence(
                        ExpireSilenceRequest.newBuilder().setId(silence.getId()).build()))
                .toArray(CompletableFuture[]::new));
    }

    private void requireUpgradedVoters() {
        List<String> old = replication.members().getMembersList().stream()
                .filter(member -> member.getVersion().startsWith("0.7.") && isVoter(member))
                .map(MemberStatus::getName)
                .toList();
        if (!old.isEmpty()) {
            throw new CallFailure(
                    CallFailure.Kind.CONFLICT,
                    "release 0.7 would page during a maintenance, and runs on " + String.join(", ", old),
                    "upgrade the voters first, or use `gossamer drain` and `gossamer alerts silence`");
        }
    }

    private boolean isVoter(MemberStatus member) {
        return replication.consensus().view().voters().stream()
                .anyMatch(voter -> voter.node().toString().equals(member.getId()));
    }
}
