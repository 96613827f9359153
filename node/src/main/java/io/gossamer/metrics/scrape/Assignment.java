package io.gossamer.metrics.scrape;

import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.network.targets.spec.VantageRule;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Sorts the targets of one planning round by who scrapes them. */
final class Assignment {
    private static final VantageRule ONE_NODE = VantageRule.parse("1 any");

    /** Who finds a target. */
    enum Scope {
        /** All of the job's nodes, which divide the remote ones. */
        JOB,
        NODE,
        LEADER
    }

    final Map<String, ScrapeTarget> mine = new LinkedHashMap<>();

    /** The targets of other nodes, while this one hears none of them. */
    final Map<String, ScrapeTarget> unattended = new LinkedHashMap<>();

    final Set<String> elsewhere = new HashSet<>();

    /** The keys of the targets that no other node can scrape. */
    final Set<String> local = new TreeSet<>();

    /** The labels {@code instance} and {@code node} of the targets that a missing member would scrape. */
    final Set<String> takenOver = new HashSet<>();

    /** The remote targets of this node, and of others. */
    final Map<String, ScrapeTarget> remote = new HashMap<>();

    /** The keys of this node's remote targets whose job has no other running node. */
    final Set<String> sole = new TreeSet<>();

    /** The keys of the targets that another node scrapes if this one is cut off. */
    final Set<String> movable = new HashSet<>();

    final Set<String> ofLeader = new HashSet<>();

    /** The names of the jobs that no node runs, as far as this one can tell. */
    final Set<String> orphaned = new HashSet<>();

    /** The names of the jobs whose targets only other nodes discover. */
    final Set<String> discoveredElsewhere = new HashSet<>();

    private final NodeId self;
    private final boolean alone;
    private final List<Member> able;
    private final List<Member> ifAllRan;

    Assignment(MembershipView view, boolean alone) {
        this.self = view.self();
        this.alone = alone;
        able = view.members().stream()
                .filter(member -> member.state() != MemberState.LEFT)
                // A node that is stopping keeps its targets, or their series would end with each restart.
                .map(member -> member.id().equals(view.self()) ? running(member) : member)
                .toList();
        ifAllRan = able.stream().map(Assignment::running).toList();
    }

    private static Member running(Member member) {
        return member.state().isCounted()
                ? member
                : new Member(member.id(), member.profile(), MemberState.ALIVE, 0, 0, List.of(), 0);
    }

    /** Whether the rest of the mesh may be going on without this node. It cannot if this is the only voter. */
    static boolean isCutOff(MembershipView view, List<NodeId> voters, boolean hasLeader) {
        if (view.isolatedSinceNanos().isPresent()) {
            return !voters.equals(List.of(view.self()));
        }
        return !hasLeader
                && !voters.isEmpty()
                && 2
                                * voters.stream()
                                        .flatMap(id -> view.member(id).stream())
                                        .filter(voter -> voter.state() == MemberState.ALIVE)
                                        .count()
                        <= voters.size();
    }

    /** Notes a job in which this node takes no part. */
    void skip(ScrapeJob job, List<Member> nodes) {
        if (nodes.isEmpty() || alone) {
            orphaned.add(job.name());
        } else if (!job.discoveries().isEmpty()) {
            discoveredElsewhere.add(job.name());
        }
    }

    /** The running nodes that take part in a job. */
    List<Member> nodes(ScrapeJob job) {
        return choose(job, able);
    }

    private static List<Member> choose(ScrapeJob job, List<Member> members) {
        Set<NodeId> ids = job.nodes().choose(members, job.name());
        return members.stream().filter(member -> ids.contains(member.id())).toList();
    }

    void add(ScrapeJob job, Map<String, ScrapeTarget> targets, Scope scope) {
        if (targets.isEmpty()) {
            return;
        }
        List<Member> nodes = nodes(job);
        List<Member> usual = choose(job, ifAllRan);
        Member own = nodes.stream()
                .filter(member -> member.id().equals(self))
                .findAny()
                .orElse(null);
        // A node that has just started may not know the others yet.
        boolean replaceable =
                able.size() == 1 || usual.size() > 1 || job.nodes().kind() == VantageRule.Kind.ANY;
        targets.forEach((key, target) -> {
            if (scope != Scope.JOB || target.isLocal()) {
                if (own != null) {
                    mine.put(key, target);
                    (scope == Scope.LEADER ? ofLeader : local).add(key);
                }
                return;
            }
            remote.put(key, target);
            if (replaceable) {
                movable.add(key);
            }
            if (own != null && ONE_NODE.chooses(own, nodes, key)) {
                if (nodes.size() == 1) {
                    sole.add(key);
                }
                mine.put(key, target);
                if (!usual.contains(own) || !ONE_NODE.chooses(own, usual, key)) {
                    takenOver.addAll(List.of(
                            target.labels().get("instance"), target.labels().get("node")));
                }
            } else if (!nodes.isEmpty()) {
                elsewhere.add(key);
                if (own != null && alone) {
                    unattended.put(key, target);
                }
            }
        });
    }
}
