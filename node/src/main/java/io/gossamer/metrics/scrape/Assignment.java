package io.gossamer.metrics.scrape;

import io.gossamer.model.Capability;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.network.targets.spec.VantageRule;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Sorts the targets of one planning round by who scrapes them. */
final class Assignment {
    private static final VantageRule ONE_NODE = VantageRule.parse("1 any");

    final Map<String, ScrapeTarget> mine = new LinkedHashMap<>();

    /** The targets of other nodes, while this one hears none of them. */
    final Map<String, ScrapeTarget> unattended = new LinkedHashMap<>();

    final Set<String> elsewhere = new HashSet<>();

    /** The keys of the targets that no other node can scrape. */
    final Set<String> local = new TreeSet<>();

    /** The labels {@code instance} and {@code node} of the targets that a missing member would scrape. */
    final Set<String> takenOver = new HashSet<>();

    private final NodeId self;
    private final boolean alone;
    private final List<Member> able;
    private final List<Member> ifAllRan;

    Assignment(MembershipView view, boolean alone) {
        this.self = view.self();
        this.alone = alone;
        able = view.members().stream()
                .filter(member ->
                        member.state() != MemberState.LEFT && member.profile().supports(Capability.SCRAPING))
                .toList();
        ifAllRan = able.stream()
                .map(member -> member.state().isCounted()
                        ? member
                        : new Member(member.id(), member.profile(), MemberState.ALIVE, 0, 0, List.of(), 0))
                .toList();
    }

    /** The running nodes that take part in a job. */
    List<Member> nodes(ScrapeJob job) {
        return choose(job, able);
    }

    private static List<Member> choose(ScrapeJob job, List<Member> members) {
        Set<NodeId> ids = job.nodes().choose(members, job.name());
        return members.stream().filter(member -> ids.contains(member.id())).toList();
    }

    void add(ScrapeJob job, Map<String, ScrapeTarget> targets, boolean perNode) {
        if (targets.isEmpty()) {
            return;
        }
        List<Member> nodes = nodes(job);
        List<Member> usual = choose(job, ifAllRan);
        Member own = nodes.stream()
                .filter(member -> member.id().equals(self))
                .findAny()
                .orElse(null);
        targets.forEach((key, target) -> {
            if (perNode || target.isLocal()) {
                if (own != null) {
                    mine.put(key, target);
                    local.add(key);
                }
            } else if (own != null && ONE_NODE.chooses(own, nodes, key)) {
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
