package io.gossamer.network.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.Capability;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.Zone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProbePlanTest {
    private static final int FULL_MESH_MAX = 64;
    private static final int DEGREE_MAX = 32;

    /** With an even seed the members support the sampled plan. */
    static List<Member> mesh(long seed, int count, int zones) {
        Random random = new Random(seed);
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Zone zone = zones == 0 ? Zone.NONE : new Zone("r/z" + i % zones);
            members.add(member(
                    new NodeId(random.nextLong(), random.nextLong()),
                    zone,
                    MemberState.ALIVE,
                    seed % 2 == 0 ? Capability.all() : 0));
        }
        members.sort(Comparator.comparing(Member::id));
        return members;
    }

    private static Member member(NodeId id, Zone zone, MemberState state) {
        return member(id, zone, state, 0);
    }

    private static Member member(NodeId id, Zone zone, MemberState state, long capabilities) {
        NodeProfile profile = new NodeProfile(
                "n",
                zone,
                "10.0.0.1",
                new NodePorts(1, 2, 3, 4, 5),
                Map.of(),
                "0.1",
                0,
                Optional.empty(),
                capabilities);
        return new Member(id, profile, state, 1, 0, List.of(), 1);
    }

    private static ProbePlan plan(List<Member> members) {
        return ProbePlan.of(members, FULL_MESH_MAX, DEGREE_MAX);
    }

    @Property(tries = 12, seed = "7503103838271067830")
    void smallMeshesAreFull(@ForAll long seed, @ForAll @IntRange(min = 1, max = FULL_MESH_MAX) int count) {
        List<Member> members = mesh(seed, count, 3);
        ProbePlan plan = plan(members);

        for (Member member : members) {
            assertThat(plan.targetsOf(member.id())).hasSize(count - 1).doesNotContain(member.id());
            assertThat(plan.observersOf(member.id())).isEqualTo(plan.targetsOf(member.id()));
        }
    }

    @Property(tries = 25, seed = "7503103838271067830")
    void largeMeshesKeepTheirInvariants(
            @ForAll long seed,
            @ForAll @IntRange(min = 65, max = 1000) int count,
            @ForAll @IntRange(min = 0, max = 20) int zones) {
        List<Member> members = mesh(seed, count, zones);
        ProbePlan plan = plan(members);
        Map<NodeId, Zone> zoneOf = new HashMap<>();
        Map<Zone, Integer> sizes = new HashMap<>();
        members.forEach(member -> {
            zoneOf.put(member.id(), member.profile().zone());
            sizes.merge(member.profile().zone(), 1, Integer::sum);
        });

        for (Member member : members) {
            NodeId node = member.id();
            List<NodeId> observers = plan.observersOf(node);
            assertThat(plan.targetsOf(node))
                    .hasSizeLessThanOrEqualTo(DEGREE_MAX)
                    .doesNotContain(node);
            assertThat(observers).hasSizeLessThanOrEqualTo(48).doesNotContain(node);
            observers.forEach(observer -> assertThat(plan.targetsOf(observer)).contains(node));
            Zone own = member.profile().zone();
            long near = observers.stream()
                    .filter(seen -> zoneOf.get(seen).equals(own))
                    .count();
            assertThat(near)
                    .as("%d nodes, %d zones: observers near", count, zones)
                    .isGreaterThanOrEqualTo(Math.min(3, sizes.get(own) - 1));
            if (zones > 1) {
                assertThat(observers.size() - near)
                        .as("%d nodes, %d zones: observers far", count, zones)
                        .isGreaterThanOrEqualTo(3);
            }
        }
        assertZonePairs(plan, members, zoneOf, sizes);
    }

    private static void assertZonePairs(
            ProbePlan plan, List<Member> members, Map<NodeId, Zone> zoneOf, Map<Zone, Integer> sizes) {
        Map<String, Set<NodeId>> sources = new HashMap<>();
        Map<String, Set<NodeId>> destinations = new HashMap<>();
        for (Member member : members) {
            for (NodeId target : plan.targetsOf(member.id())) {
                String pair = zoneOf.get(member.id()) + ">" + zoneOf.get(target);
                sources.computeIfAbsent(pair, unseen -> new HashSet<>()).add(member.id());
                destinations.computeIfAbsent(pair, unseen -> new HashSet<>()).add(target);
            }
        }
        for (Zone from : sizes.keySet()) {
            for (Zone to : sizes.keySet()) {
                int wanted = Math.min(3, Math.min(sizes.get(from), sizes.get(to)));
                String pair = from + ">" + to;
                Set<NodeId> seenSources = sources.getOrDefault(pair, Set.of());
                Set<NodeId> seenDestinations = destinations.getOrDefault(pair, Set.of());
                if (seenSources.size() >= wanted && seenDestinations.size() >= wanted) {
                    continue;
                }
                List<NodeId> ofFrom = of(from, zoneOf);
                List<NodeId> ofTo = of(to, zoneOf);
                if (seenSources.size() < wanted) {
                    // Of 66 nodes in 20 zones four meshes in a hundred have no place left for the last of 1140
                    // witnesses.
                    assertThat(ofFrom)
                            .as(pair)
                            .allMatch(node -> seenSources.contains(node)
                                    || plan.targetsOf(node).size() >= DEGREE_MAX);
                }
                if (seenDestinations.size() < wanted) {
                    assertThat(ofTo)
                            .as(pair)
                            .allMatch(node -> seenDestinations.contains(node)
                                    || plan.observersOf(node).size() >= DEGREE_MAX
                                    || ofFrom.stream()
                                            .allMatch(source ->
                                                    plan.targetsOf(source).size() >= DEGREE_MAX));
                }
            }
        }
    }

    /** Else a bad host could not be told from a bad zone: where a zone has one host they are the same, and only there. */
    @Property(tries = 10, seed = "7503103838271067830")
    void noTwoThingsThatCanBreakAreSeenByTheSameLinks(
            @ForAll long seed,
            @ForAll @IntRange(min = 65, max = 400) int count,
            @ForAll @IntRange(min = 1, max = 12) int zones) {
        List<Member> members = mesh(seed, count, zones);
        ProbePlan plan = plan(members);
        Map<NodeId, Zone> zoneOf = new HashMap<>();
        members.forEach(member -> zoneOf.put(member.id(), member.profile().zone()));
        Map<String, Set<List<NodeId>>> seenBy = new HashMap<>();
        for (Member member : members) {
            for (NodeId target : plan.targetsOf(member.id())) {
                List<NodeId> link = List.of(member.id(), target);
                String from = zoneOf.get(member.id()).path();
                String to = zoneOf.get(target).path();
                List<String> breakable = new ArrayList<>(List.of(
                        "host sends " + member.id(),
                        "host receives " + target,
                        "host " + member.id(),
                        "host " + target));
                if (!from.equals(to)) {
                    breakable.addAll(List.of("zone sends " + from, "zone receives " + to, from + " to " + to));
                }
                breakable.forEach(what ->
                        seenBy.computeIfAbsent(what, unseen -> new HashSet<>()).add(link));
            }
        }
        // Of two zones what one sends is what the other receives, and so is the way between them.
        seenBy.keySet().removeIf(what -> zones == 2 && what.startsWith("zone "));
        assertThat(new HashSet<>(seenBy.values())).hasSameSizeAs(seenBy.keySet());
    }

    private static List<NodeId> of(Zone zone, Map<NodeId, Zone> zoneOf) {
        return zoneOf.keySet().stream()
                .filter(node -> zoneOf.get(node).equals(zone))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"2000, 20", "5000, 100", "10000, 200", "10000, 1"})
    @Tag("soak")
    void theLargestMeshesKeepTheInvariantsToo(int count, int zones) {
        largeMeshesKeepTheirInvariants(count + zones, count, zones);
    }

    /** A sample that once had a pair of zones with two sources: every other one has as many links as it may. */
    @Example
    void whereNoPlaceIsLeftAPairOfZonesHasFewerWitnesses() {
        largeMeshesKeepTheirInvariants(-4181, 65, 20);
    }

    @Property(tries = 12, seed = "7503103838271067830")
    void oneNodeThatGoesTouchesFewOthers(
            @ForAll long seed,
            @ForAll @IntRange(min = 70, max = 1000) int count,
            @ForAll @IntRange(min = 0, max = 20) int zones) {
        List<Member> members = mesh(seed, count, zones);
        Member gone = members.get(Math.floorMod((int) seed, count));
        List<Member> rest =
                members.stream().filter(member -> !member.equals(gone)).toList();
        ProbePlan before = plan(members);
        ProbePlan after = plan(rest);

        long changesMax = (ProbePlan.isSampled(members) ? 3L : 2L) * DEGREE_MAX;
        long added = 0;
        long removed = 0;
        for (Member member : rest) {
            Set<NodeId> was = new HashSet<>(before.targetsOf(member.id()));
            Set<NodeId> is = new HashSet<>(after.targetsOf(member.id()));
            added += is.stream().filter(target -> !was.contains(target)).count();
            removed += was.stream()
                    .filter(target -> !is.contains(target) && !target.equals(gone.id()))
                    .count();
        }
        assertThat(added).as("%d nodes, %d zones: new links", count, zones).isLessThanOrEqualTo(changesMax);
        assertThat(removed).as("%d nodes, %d zones: lost links", count, zones).isLessThanOrEqualTo(changesMax);
    }

    @Test
    void theOrderOfTheMembersDoesNotMatter() {
        List<Member> members = mesh(5, 300, 7);
        List<Member> reversed = new ArrayList<>(members);
        reversed.sort(Comparator.comparing(Member::id).reversed());

        ProbePlan one = plan(members);
        ProbePlan other = plan(reversed);
        members.forEach(member -> assertThat(one.targetsOf(member.id())).isEqualTo(other.targetsOf(member.id())));
    }

    @Test
    void whoIsGoneOnPurposeOrForGoodIsNotProbedAndTheUnreachableIs() {
        Map<MemberState, NodeId> ids = new EnumMap<>(MemberState.class);
        List<Member> members = new ArrayList<>();
        for (MemberState state : MemberState.values()) {
            NodeId id = new NodeId(1, members.size());
            ids.put(state, id);
            members.add(member(id, Zone.NONE, state));
        }
        assertThat(plan(members).targetsOf(ids.get(MemberState.ALIVE)))
                .containsExactly(ids.get(MemberState.SUSPECT), ids.get(MemberState.UNREACHABLE));
        assertThat(plan(members).targetsOf(new NodeId(9, 9))).isEmpty();
    }
}
