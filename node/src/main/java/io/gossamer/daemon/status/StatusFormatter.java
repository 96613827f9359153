package io.gossamer.daemon.status;

import io.gossamer.alerting.AlertCounts;
import io.gossamer.control.service.RaftMapper;
import io.gossamer.control.service.VoterShortage;
import io.gossamer.core.membership.MemberMapper;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.RaftView;
import io.gossamer.model.StorageHealth;
import io.gossamer.network.links.LinkTotals;
import io.gossamer.proto.LinkCounts;
import io.gossamer.proto.MemberCounts;
import io.gossamer.proto.RaftSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Is all well, in words: the verdict line, and each problem with its next step. Pure. */
public final class StatusFormatter {
    /** Less is made good within a window or two. */
    private static final long CLOCK_SET_BACK_MILLIS = 60_000;

    private static final int ACCUSERS_NAMED_MAX = 3;
    private static final int NAMESAKES_MAX = 3;

    private StatusFormatter() {}

    /** What a verdict is made of. */
    record Facts(
            MembershipView view,
            RaftView raft,
            LinkTotals links,
            AlertCounts alerts,
            StorageHealth storage,
            List<String> standing,
            long namesAheadMillis) {}

    /**
     * Every member that should answer does, every link of this node has been measured, and somebody leads as many voters as the mesh should have.
     *
     * @param ownLinksWanted how many links this node is to measure
     */
    static boolean isComplete(MembershipView view, RaftView raft, LinkTotals links, int ownLinksWanted) {
        boolean allAlive = view.members().stream().noneMatch(member -> member.state() == MemberState.SUSPECT);
        return !view.members().isEmpty()
                && allAlive
                && raft.leader().isPresent()
                && RaftMapper.summary(view, raft).getQuorum()
                && raft.voters().size() >= VoterShortage.wanted(view)
                && links.ownMeasured() >= ownLinksWanted;
    }

    static String alertWords(AlertCounts alerts) {
        String firing = switch (alerts.present()) {
            case 0 -> "no alert firing";
            case 1 -> "1 alert firing";
            default -> alerts.present() + " alerts firing";
        };
        return firing
                + (alerts.recovering() == 0 ? "" : ", " + alerts.recovering() + " recovering")
                + (alerts.silenced() == 0 ? "" : ", " + alerts.silenced() + " silenced");
    }

    static String verdict(Facts facts) {
        MemberCounts members = MemberMapper.counts(facts.view());
        LinkCounts links = facts.links().counts();
        RaftSummary raft = RaftMapper.summary(facts.view(), facts.raft());
        List<String> parts = new ArrayList<>();
        boolean isolated = facts.view().isolatedSinceNanos().isPresent();
        parts.add((isolated ? "isolated · " : "") + members.getAlive() + "/" + members.getTotal() + " alive"
                + stopped(facts.view()));
        if (links.getTotal() > 0) {
            parts.add(linkWords(links));
        }
        parts.add(alertWords(facts.alerts()));
        parts.add(raft.hasLeader() ? "leader " + raft.getLeader().getName() : "no leader");
        if (raft.getVoters() > 0) {
            int wanted = VoterShortage.wanted(facts.view());
            parts.add("voters " + raft.getVotersAlive() + "/" + raft.getVoters()
                    + (raft.getVoters() < wanted ? " (growing to " + wanted + ")" : "")
                    + (raft.getQuorum() ? "" : ", no quorum"));
        }
        return String.join(" · ", parts);
    }

    /** Somebody stopped it, so it is no trouble; but it is why not all are alive. */
    private static String stopped(MembershipView view) {
        List<String> names = view.members().stream()
                .filter(member -> member.state() == MemberState.STOPPED)
                .map(Member::name)
                .toList();
        if (names.isEmpty()) {
            return "";
        }
        return names.size() <= ACCUSERS_NAMED_MAX
                ? " (" + String.join(", ", names) + " stopped)"
                : " (" + names.size() + " stopped)";
    }

    private static String linkWords(LinkCounts links) {
        List<String> bad = new ArrayList<>();
        if (links.getDown() > 0) {
            bad.add(links.getDown() + " down");
        }
        if (links.getDegraded() > 0) {
            bad.add(links.getDegraded() + " degraded");
        }
        if (links.getUnknown() > 0) {
            bad.add(links.getUnknown() + " unknown");
        }
        return bad.isEmpty()
                ? "all " + links.getTotal() + " links up"
                : "links: " + String.join(", ", bad) + " of " + links.getTotal();
    }

    /** Each with what to do about it. */
    static List<String> problems(Facts facts) {
        List<String> problems = new ArrayList<>(facts.standing());
        if (!facts.raft().problem().isEmpty()) {
            problems.add(facts.raft().problem());
        }
        for (Member member : facts.view().members()) {
            if (member.state() == MemberState.UNREACHABLE || member.state() == MemberState.DEAD) {
                problems.add(member.name() + " is " + member.state().name().toLowerCase(Locale.ROOT)
                        + ": check its daemon and its host" + forgetHint(facts.raft(), member));
            } else if (member.state() == MemberState.SUSPECT) {
                problems.add(member.name() + " is not responding to " + accusers(facts.view(), member)
                        + ": it will recover or be declared unreachable within seconds");
            }
        }
        if (facts.alerts().present() > 0) {
            problems.add((facts.alerts().present() == 1
                            ? "1 alert is firing"
                            : facts.alerts().present() + " alerts are firing")
                    + ": see `gossamer alerts` for details");
        }
        blockedUdp(facts).ifPresent(problems::add);
        problems.addAll(namesakes(facts.view()));
        isolated(facts.view()).ifPresent(problems::add);
        setBack(facts.namesAheadMillis()).ifPresent(problems::add);
        facts.storage().trouble("this node").ifPresent(problems::add);
        if (facts.view().localHealth() > 2) {
            problems.add(poorLocalHealth(
                    facts.view().localHealth(), facts.links().counts().getDown()));
        }
        return problems;
    }

    /** Cloud firewalls often admit only TCP between nodes. Members can then join, but neither answer gossip nor be probed. */
    private static Optional<String> blockedUdp(Facts facts) {
        List<Member> silent = facts.view().members().stream()
                .filter(member -> member.state() == MemberState.UNREACHABLE || member.state() == MemberState.DEAD)
                .toList();
        if (facts.view().isolatedSinceNanos().isEmpty()
                && silent.size() < 2
                && (!silent.isEmpty() || facts.links().counts().getDown() == 0)) {
            return Optional.empty();
        }
        List<String> ports = facts.view().members().stream()
                .flatMap(member -> Stream.of(
                        member.profile().ports().gossip(),
                        member.profile().ports().stamp()))
                .distinct()
                .sorted()
                .map(String::valueOf)
                .toList();
        return Optional.of("a firewall may block UDP: open "
                + (ports.size() == 2
                        ? "UDP ports " + String.join(" and ", ports)
                        : "each member's network.ports.gossip and network.ports.stamp")
                + " between all members");
    }

    /** Unanswered probes raise the score, whether the network loses them or this node is slow. */
    static String poorLocalHealth(int score, long linksDown) {
        String health = "(local health " + score + " of 7)";
        return linksDown > 0
                ? "this node is missing replies " + health
                        + ": check the links that are down (`gossamer links`), then its host's load"
                : "this node is responding slowly " + health + ": its host may be overloaded";
    }

    /** An alert about one of them would not say which; clones of one machine often share their host name. */
    static List<String> namesakes(MembershipView view) {
        Map<String, List<String>> byName = new TreeMap<>();
        for (Member member : view.members()) {
            if (member.state() == MemberState.ALIVE) {
                byName.computeIfAbsent(member.name(), name -> new ArrayList<>())
                        .add(member.id().shortText());
            }
        }
        return byName.entrySet().stream()
                .filter(named -> named.getValue().size() > 1)
                .map(named -> named.getValue().size() + " live nodes are named " + named.getKey() + " ("
                        + String.join(", ", named.getValue()) + "): give each its own node.name")
                .limit(NAMESAKES_MAX)
                .toList();
    }

    private static String accusers(MembershipView view, Member suspect) {
        List<String> names = suspect.accusers().stream()
                .limit(ACCUSERS_NAMED_MAX)
                .map(accuser -> view.member(accuser).map(Member::name).orElseGet(accuser::shortText))
                .toList();
        int more = suspect.accusers().size() - names.size();
        return names.isEmpty() ? "some" : String.join(", ", names) + (more > 0 ? " and " + more + " more" : "");
    }

    /** Without a quorum a lost voter is no case for forgetting: that decides nothing, and it would only lose its name. */
    public static String forgetHint(RaftView raft, Member member) {
        boolean isMissed = !raft.quorum()
                && raft.voters().stream().anyMatch(voter -> voter.node().equals(member.id()));
        return isMissed ? "" : ", or `gossamer forget " + member.name() + "` if it is gone permanently";
    }

    private static Optional<String> setBack(long namesAheadMillis) {
        return namesAheadMillis < CLOCK_SET_BACK_MILLIS
                ? Optional.empty()
                : Optional.of("this host's wall clock was set back by " + namesAheadMillis / 1_000
                        + " s: history keeps using the previous clock until the daemon restarts");
    }

    private static Optional<String> isolated(MembershipView view) {
        return view.isolatedSinceNanos()
                .map(since -> "this node is isolated: either all peers are down or it is cut off; check its network");
    }
}
