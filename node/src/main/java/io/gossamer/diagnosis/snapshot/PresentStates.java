package io.gossamer.diagnosis.snapshot;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.Database;
import io.gossamer.proto.DatabaseWatchGrpc;
import io.gossamer.proto.DatabasesReply;
import io.gossamer.proto.DatabasesRequest;
import io.gossamer.proto.HostWatchGrpc;
import io.gossamer.proto.LinkState;
import io.gossamer.proto.LinksReply;
import io.gossamer.proto.LinksRequest;
import io.gossamer.proto.MemberState;
import io.gossamer.proto.MemberStatus;
import io.gossamer.proto.MembersReply;
import io.gossamer.proto.MembersRequest;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.MeshSnapshot;
import io.gossamer.proto.MeshSnapshot.Gap;
import io.gossamer.proto.MeshSnapshot.State;
import io.gossamer.proto.Program;
import io.gossamer.proto.ProgramsReply;
import io.gossamer.proto.ProgramsRequest;
import io.gossamer.proto.TargetStatus;
import io.gossamer.proto.TargetVantage;
import io.gossamer.proto.TargetVerdict;
import io.gossamer.proto.TargetsReply;
import io.gossamer.proto.TargetsRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The hosts, programs, targets and links that are not well now, and the connected databases. */
final class PresentStates {
    private static final Set<String> WELL = Set.of("running", "listening", "established");
    private static final int TARGETS_MAX = 100;

    private final Readings readings;
    private final Supplier<Optional<MembersReply>> members;
    private final Supplier<Optional<ProgramsReply>> programs;
    private final Supplier<Optional<TargetsReply>> targets;
    private final Supplier<Optional<LinksReply>> links;
    private final Supplier<Optional<DatabasesReply>> databases;

    PresentStates(Readings readings) {
        this.readings = readings;
        members = readings.ask("hosts", MeshGrpc.getMembersMethod(), MembersRequest.getDefaultInstance());
        programs = readings.ask("programs", HostWatchGrpc.getProgramsMethod(), ProgramsRequest.getDefaultInstance());
        targets = readings.ask(
                "targets",
                MeshGrpc.getTargetsMethod(),
                TargetsRequest.newBuilder().setLimit(TARGETS_MAX).build());
        links = readings.ask(
                "links",
                MeshGrpc.getLinksMethod(),
                LinksRequest.newBuilder().setBadOnly(true).build());
        databases = readings.ask(
                "databases", DatabaseWatchGrpc.getDatabasesMethod(), DatabasesRequest.getDefaultInstance());
    }

    void addTo(MeshSnapshot.Builder snapshot) {
        Set<String> lost = new HashSet<>();
        for (MemberStatus member :
                members.get().map(MembersReply::getMembersList).orElse(List.of())) {
            if (member.getState() != MemberState.ALIVE && member.getState() != MemberState.LEFT) {
                lost.add(member.getName());
                state(snapshot, State.Kind.HOST, member.getName(), "")
                        .setState(member.getState().name().toLowerCase(Locale.ROOT))
                        .setSinceMillis(Timestamps.toMillis(member.getStateSince()));
            }
        }
        programs.get().ifPresent(reply -> {
            readings.lack(reply.getUnreachedList());
            reply.getHostsList().stream()
                    .filter(host -> !lost.contains(host.getNode()))
                    .forEach(host -> host.getProgramsList().forEach(program -> add(program, snapshot)));
        });
        targets.get().ifPresent(reply -> reply.getTargetsList().forEach(target -> add(target, snapshot)));
        links.get().stream()
                .flatMap(reply -> reply.getLinksList().stream())
                .filter(link -> link.getState() == LinkState.LINK_DEGRADED || link.getState() == LinkState.LINK_DOWN)
                .filter(link -> !lost.contains(link.getFrom().getName())
                        && !lost.contains(link.getTo().getName()))
                .forEach(link -> snapshot.addLinksBuilder()
                        .setFrom(link.getFrom().getName())
                        .setTo(link.getTo().getName())
                        .setReason(link.getReason()));
        databases.get().ifPresent(reply -> reply.getDatabasesList().forEach(database -> add(database, snapshot)));
    }

    private void add(Database database, MeshSnapshot.Builder snapshot) {
        if (database.getProblem().isEmpty()) {
            snapshot.addDatabases(database);
        } else {
            readings.lack(
                    Gap.Kind.FAILED_SOURCE, "the sessions of " + database.getName() + " on " + database.getNode());
        }
    }

    private void add(Program program, MeshSnapshot.Builder snapshot) {
        if (!WELL.contains(program.getState()) && !program.getWatch().equals("ignored")) {
            state(snapshot, State.Kind.PROGRAM, program.getName(), program.getNode())
                    .setState(program.getState());
        }
        if (program.getBlindSpotsList().stream().anyMatch(spot -> spot.getKind().equals("unreadable"))) {
            readings.lack(Gap.Kind.UNREADABLE_LOG, program.getName() + " on " + program.getNode());
        }
    }

    private static void add(TargetStatus target, MeshSnapshot.Builder snapshot) {
        if (target.getVerdict() == TargetVerdict.TARGET_DOWN || target.getVerdict() == TargetVerdict.TARGET_PARTLY) {
            TargetVantage failing = target.getVantagesList().stream()
                    .filter(vantage -> vantage.getReach().equals("fails"))
                    .findFirst()
                    .orElse(TargetVantage.getDefaultInstance());
            state(snapshot, State.Kind.TARGET, target.getName(), "")
                    .setState(target.getVerdict() == TargetVerdict.TARGET_DOWN ? "down" : "partly")
                    .setSinceMillis(Timestamps.toMillis(failing.getSince()))
                    .setError(failing.getError());
        }
    }

    private static State.Builder state(MeshSnapshot.Builder snapshot, State.Kind kind, String name, String node) {
        State.Builder state = snapshot.addStatesBuilder().setKind(kind);
        state.getComponentBuilder().setName(name).setNode(node);
        return state;
    }
}
