package io.gossamer.core.rpc;

import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodeTrait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Divides a large mesh into groups of about the square root of its size, by zone, and names each group's relays. Every node derives
 * the plan from its own view. Nodes need not agree, since any member relays when asked. Immutable.
 *
 * <p>A crash does not move group boundaries, and a join moves each by one member at most, so connections are reused.
 */
@NullMarked
public final class RelayPlan {
    /** The plan of a small mesh. */
    public static final RelayPlan DIRECT = new RelayPlan(List.of(), Map.of());

    private static final int RELAYS_PER_GROUP = 2;
    private static final int GROUP_SIZE_MIN = 32;

    private final List<Group> groups;
    private final Map<NodeId, Group> byMember;

    /** @param relays the first is used while it answers; empty if no member of the group can relay */
    public record Group(int number, List<NodeId> relays) {}

    private RelayPlan(List<Group> groups, Map<NodeId, Group> byMember) {
        this.groups = groups;
        this.byMember = byMember;
    }

    /** {@link #DIRECT} for up to {@code directMax} members. */
    public static RelayPlan of(MembershipView view, int directMax) {
        if (view.members().size() <= directMax) {
            return DIRECT;
        }
        Map<String, List<Member>> zones = new TreeMap<>();
        int size = 0;
        for (Member member : view.members()) {
            if (member.state() != MemberState.LEFT) {
                zones.computeIfAbsent(member.profile().zone().path(), zone -> new ArrayList<>())
                        .add(member);
                size++;
            }
        }
        if (size <= directMax) {
            return DIRECT;
        }
        int groupSize = Math.max(Math.min(GROUP_SIZE_MIN, directMax), (int) Math.ceil(Math.sqrt(size)));
        List<Group> groups = new ArrayList<>();
        Map<NodeId, Group> byMember = new HashMap<>();
        for (List<Member> members : divide(List.copyOf(zones.values()), groupSize)) {
            Group group = new Group(groups.size(), relays(members));
            groups.add(group);
            members.forEach(member -> byMember.put(member.id(), group));
        }
        return new RelayPlan(List.copyOf(groups), byMember);
    }

    /** Splits large zones evenly. Small zones share a group with their neighbours in the zone hierarchy. */
    private static List<List<Member>> divide(List<List<Member>> zones, int groupSize) {
        List<List<Member>> groups = new ArrayList<>();
        List<Member> shared = new ArrayList<>();
        for (List<Member> zone : zones) {
            if (2 * zone.size() >= groupSize) {
                int parts = (zone.size() + groupSize - 1) / groupSize;
                for (int part = 0; part < parts; part++) {
                    groups.add(zone.subList(part * zone.size() / parts, (part + 1) * zone.size() / parts));
                }
                continue;
            }
            if (shared.size() + zone.size() > groupSize) {
                groups.add(shared);
                shared = new ArrayList<>();
            }
            shared.addAll(zone);
        }
        if (!shared.isEmpty()) {
            groups.add(shared);
        }
        return groups;
    }

    /** The low half of an id does not decide a member's group, so ranking by it rarely picks a member at a boundary. */
    private static List<NodeId> relays(List<Member> members) {
        return members.stream()
                .filter(RelayPlan::canRelay)
                .sorted(Comparator.<Member, Boolean>comparing(NodeTrait.NON_VOTER::isOn)
                        .thenComparingLong(member -> member.id().low()))
                .limit(RELAYS_PER_GROUP)
                .map(Member::id)
                .toList();
    }

    private static boolean canRelay(Member member) {
        return member.state() == MemberState.ALIVE
                && member.profile().raftSeat().isEmpty()
                && member.profile().ports().grpc() != 0;
    }

    public boolean isDirect() {
        return groups.isEmpty();
    }

    public List<Group> groups() {
        return groups;
    }

    public Optional<Group> groupOf(NodeId member) {
        return Optional.ofNullable(byMember.get(member));
    }

    /** The relays of a member's own group, best first. */
    public List<NodeId> relaysOf(NodeId member) {
        return groupOf(member).map(Group::relays).orElse(List.of());
    }

    /**
     * The relays through which a member calls a voter: those of its group, then one of another group. Empty, for the direct path, in a
     * small mesh, on voters and on a group's first relay.
     */
    public List<NodeId> uplinks(Member member, NodeId voter) {
        List<NodeId> relays = new ArrayList<>(relaysOf(member.id()));
        if (relays.indexOf(member.id()) == 0 || member.profile().raftSeat().isPresent()) {
            return List.of();
        }
        foreignRelaysOf(member.id()).stream().findFirst().ifPresent(relays::add);
        relays.removeAll(List.of(member.id(), voter));
        return relays;
    }

    /** The first relay of each other group, in an order that all members of a group share and that starts far from them. */
    public List<NodeId> foreignRelaysOf(NodeId member) {
        int own = groupOf(member).map(Group::number).orElse(0);
        List<NodeId> relays = new ArrayList<>();
        for (int step = 0; step < groups.size(); step++) {
            Group group = groups.get((own + groups.size() / 2 + step) % groups.size());
            if (group.number() != own && !group.relays().isEmpty()) {
                relays.add(group.relays().get(0));
            }
        }
        return relays;
    }
}
