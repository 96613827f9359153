package io.gossamer.detect.node;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.model.Finding.Evidence;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import io.gossamer.model.RaftView.Role;
import io.gossamer.model.RaftView.Voter;
import io.gossamer.model.StorageHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The group that decides cannot decide. By its nature this cannot be agreed upon: only the fallback book, which asks nobody,
 * ever carries it.
 */
public final class NoQuorumDetector implements Detector {
    private static final int NAMES_MAX = 12;

    /** Who has just started does not know all others yet, nor who of them has said that it stops. */
    private static final long UNKNOWN_NANOS = 40_000_000_000L;

    /** Enough to shut down a whole mesh. With the rule's hold and the route's wait, the page still comes within a minute. */
    private static final long STOP_GRACE_NANOS_MAX = 30_000_000_000L;

    private final long stopGraceNanos;

    /** @param stopGraceNanos so long a reboot pages nobody; at most 30 s of it apply without a quorum */
    public NoQuorumDetector(long stopGraceNanos) {
        this.stopGraceNanos = Math.min(stopGraceNanos, STOP_GRACE_NANOS_MAX);
    }

    @Override
    public String rule() {
        return Rules.NO_QUORUM;
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        RaftView raft = picture.raft();
        // While a group is being recovered it has no voters to speak of: what was said before stands.
        boolean hasGroup = raft.groupId().isPresent()
                && raft.role() != Role.WAITING
                && !raft.voters().isEmpty();
        boolean neverLed = raft.role() == Role.OBSERVER
                && raft.voters().isEmpty()
                && picture.control().index() <= 0
                && picture.upNanos() >= UNKNOWN_NANOS;
        return (hasGroup || neverLed) && !raft.quorum() && !isNewHere(picture) && !isOnlyRebooting(picture)
                ? List.of(new Detection(finding(picture), !isStartingTogether(picture)))
                : List.of();
    }

    /** Hosts that boot together gossip well before their Raft servers are up. */
    private static boolean isStartingTogether(MeshPicture picture) {
        return picture.upNanos() < UNKNOWN_NANOS
                && picture.raft().voterNodes().stream()
                        .allMatch(voter -> picture.membership()
                                .member(voter)
                                .filter(member -> member.state() == MemberState.ALIVE)
                                .isPresent());
    }

    private static boolean isNewHere(MeshPicture picture) {
        return picture.upNanos() < UNKNOWN_NANOS
                && picture.raft().voters().stream()
                        .anyMatch(voter ->
                                picture.membership().member(voter.node()).isEmpty());
    }

    /**
     * Would those voters decide that said they stop and mean to come back? Where somebody else is missing nobody waits for them: that one is
     * told of by no other alert.
     */
    private boolean isOnlyRebooting(MeshPicture picture) {
        int answering = 0;
        int stopped = 0;
        for (Voter voter : picture.raft().voters()) {
            Optional<Member> member = picture.membership().member(voter.node());
            answering += member.filter(known -> known.state().isCounted()).isPresent() ? 1 : 0;
            stopped += member.filter(known -> known.state() == MemberState.STOPPED
                                    && picture.nowNanos() - known.stateSinceNanos() < stopGraceNanos)
                            .isPresent()
                    ? 1
                    : 0;
        }
        int needed = picture.raft().voters().size() / 2 + 1;
        return answering < needed && answering + stopped >= needed && isEverybodyElseThere(picture);
    }

    private static boolean isEverybodyElseThere(MeshPicture picture) {
        return picture.membership().isolatedSinceNanos().isEmpty()
                && picture.members().stream()
                        .noneMatch(member ->
                                member.state() == MemberState.UNREACHABLE || member.state() == MemberState.DEAD);
    }

    private Finding finding(MeshPicture picture) {
        List<Evidence> evidence = new ArrayList<>();
        int answering = 0;
        for (Voter voter : picture.raft().voters()) {
            Optional<MemberState> state =
                    picture.membership().member(voter.node()).map(member -> member.state());
            boolean self = voter.node().equals(picture.self());
            boolean heard = self || picture.membership().isolatedSinceNanos().isEmpty();
            boolean answers = heard && state.filter(MemberState::isCounted).isPresent();
            answering += answers ? 1 : 0;
            String how = heard
                    ? state.map(known -> known.name().toLowerCase(java.util.Locale.ROOT))
                            .orElse("not a member")
                    : "silent, like all other peers";
            evidence.add(new Evidence(
                    picture.self(), "voter %s is %s".formatted(picture.nameOf(voter.node()), how), answers));
        }
        int voters = picture.raft().voters().size();
        int needed = voters / 2 + 1;
        String self = picture.nameOf(picture.self());
        String why = voters == 0
                ? "no voter has answered %s since it started".formatted(self)
                : answering >= needed
                        ? "%d of %d voters are alive, but %s knows no leader".formatted(answering, voters, self)
                                + ownDisk(picture, self)
                        : "%d of %d voters answer %s, %d are needed".formatted(answering, voters, self, needed);
        String summary = "no quorum: " + why + unreached(picture) + "; other alerts are suspended until it is restored";
        return new Finding(rule(), Rules.MESH_KEY, "mesh", summary, new TreeMap<>(), evidence);
    }

    /** Who cannot keep its vote takes no part, and cannot tell whether the others decide without it. */
    private static String ownDisk(MeshPicture picture, String self) {
        StorageHealth own = picture.storage().get(picture.self());
        return own == null || own.isWritable()
                ? ""
                : "; %s cannot write to its own disk, which may be the only fault".formatted(self);
    }

    /** Who is called at night is to know where to look first. */
    private static String unreached(MeshPicture picture) {
        if (picture.membership().isolatedSinceNanos().isPresent()) {
            return "";
        }
        List<NodeId> voters = picture.raft().voterNodes();
        return named(
                        "not reached",
                        picture,
                        member -> member.state() == MemberState.UNREACHABLE || member.state() == MemberState.DEAD)
                + named(
                        "stopped",
                        picture,
                        member -> member.state() == MemberState.STOPPED && voters.contains(member.id()));
    }

    private static String named(String how, MeshPicture picture, Predicate<Member> isSo) {
        List<String> names = picture.members().stream()
                .filter(isSo)
                .map(member -> picture.nameOf(member.id()))
                .sorted()
                .toList();
        if (names.isEmpty()) {
            return "";
        }
        String more = names.size() > NAMES_MAX ? " and %d more".formatted(names.size() - NAMES_MAX) : "";
        return "; " + how + ": " + String.join(", ", names.subList(0, Math.min(NAMES_MAX, names.size()))) + more;
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        return picture.raft().quorum() ? Verdict.cleared("quorum is back") : Verdict.blind();
    }
}
