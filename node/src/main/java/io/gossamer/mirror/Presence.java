package io.gossamer.mirror;

import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.proto.CopyCoverage;
import io.gossamer.proto.DepartureRecord;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Which nodes are missing, since when, and which are gone for good, as this node sees it. Thread-safe. */
public final class Presence {
    /** A node that hears nobody accuses nobody. After this long, it goes on without the others. */
    private static final Duration ALONE_AFTER = Duration.ofSeconds(10);

    /** By then, every node has heard of a departure. */
    private static final Duration DEPARTURE_KNOWN_AFTER = Duration.ofSeconds(30);

    private final Supplier<MembershipView> views;
    private final Supplier<Map<NodeId, DepartureRecord>> departures;
    private final Clock clock;

    /** Of the members that this node has seen running. Unlike a member's own time, it outlasts the step from unreachable to dead. */
    private final Map<NodeId, Long> missingSinceNanos = new HashMap<>();

    /** By id or name, when {@link #staysAway} first missed a node. */
    private final Map<String, Long> awaitedSinceNanos = new HashMap<>();

    private final Map<NodeId, Long> departedNanos = new HashMap<>();

    private MembershipView previous;

    public Presence(Supplier<MembershipView> views, Supplier<Map<NodeId, DepartureRecord>> departures, Clock clock) {
        this.views = views;
        this.departures = departures;
        this.clock = clock;
        previous = views.get();
    }

    public MembershipView view() {
        return views.get();
    }

    /** Call it every few seconds. */
    public synchronized void update() {
        MembershipView view = view();
        if (view.version() != previous.version()) {
            missingSinceNanos.keySet().removeIf(id -> view.member(id).isEmpty() || isCounted(view, id));
            view.members().stream()
                    .filter(member -> !member.state().isCounted() && isCounted(previous, member.id()))
                    .forEach(member -> missingSinceNanos.put(member.id(), member.stateSinceNanos()));
            previous.members().stream()
                    .map(Member::id)
                    .filter(id -> hasDeparted(view, id) && !hasDeparted(previous, id))
                    .forEach(id -> departedNanos.put(id, clock.monotonicNanos()));
            previous = view;
        }
        departedNanos
                .entrySet()
                .removeIf(each -> !hasDeparted(view, each.getKey())
                        || clock.monotonicNanos() - each.getValue() > DEPARTURE_KNOWN_AFTER.toNanos());
    }

    /** The ids of the nodes that have just left or been forgotten. A query must name them, because their partners may not know yet. */
    public synchronized List<String> justDeparted() {
        update();
        return departedNanos.keySet().stream().map(NodeId::toString).toList();
    }

    private static boolean hasDeparted(MembershipView view, NodeId node) {
        return view.member(node)
                .filter(member -> member.state() != MemberState.LEFT)
                .isEmpty();
    }

    private static boolean isCounted(MembershipView view, NodeId node) {
        return view.member(node).filter(member -> member.state().isCounted()).isPresent();
    }

    public boolean isAlone() {
        return view().isolatedSinceNanos()
                .filter(since -> clock.monotonicNanos() - since >= ALONE_AFTER.toNanos())
                .isPresent();
    }

    public boolean isMissing(NodeId node) {
        return !node.equals(view().self()) && (!isCounted(view(), node) || isAlone());
    }

    /** Whether it has just returned and sent nothing yet, so that it may have lost what its copy has. */
    public boolean isReturning(Copy copy) {
        long silentMillis = Math.min(clock.wallMillis() - copy.receivedMillis(), ALONE_AFTER.toMillis());
        return view().member(copy.id())
                .filter(member -> member.state() == MemberState.ALIVE
                        && (clock.monotonicNanos() - member.stateSinceNanos()) / 1_000_000 < silentMillis)
                .isPresent();
    }

    /** Whether it failed, and neither stopped on purpose nor is gone. With only one peer, nobody can confirm that. */
    public boolean isLost(Copy copy) {
        return !isGone(copy.id(), copy.origin().getName())
                && view().member(copy.id())
                        .filter(member -> member.state().isCounted()
                                ? isAlone() && view().members().size() == 2
                                : member.state() != MemberState.STOPPED)
                        .isPresent();
    }

    /** Whether it left, was forgotten, or has a successor with its name. */
    public boolean isGone(NodeId node, String name) {
        MembershipView view = view();
        if (isCounted(view, node)) {
            return false;
        }
        Member member = view.member(node).orElse(null);
        DepartureRecord departure = departures.get().get(node);
        return (member != null && member.state() == MemberState.LEFT)
                || (departure != null
                        && (member == null
                                || Long.compareUnsigned(departure.getIncarnation(), member.incarnation()) >= 0))
                || view.members().stream()
                        .anyMatch(other ->
                                other.name().equals(name) && other.state().isCounted());
    }

    /** Whether a node, given by id or name, was away at every call for this long. It need not be a member. After a yes, the time starts again. */
    public synchronized boolean staysAway(String node, Duration limit) {
        long now = clock.monotonicNanos();
        boolean present = view().members().stream()
                .anyMatch(member -> member.state().isCounted()
                        && (member.name().equals(node) || member.id().toString().equals(node)));
        boolean overdue = !present && now - awaitedSinceNanos.computeIfAbsent(node, first -> now) > limit.toNanos();
        if (present || overdue) {
            awaitedSinceNanos.remove(node);
        }
        return overdue;
    }

    /** For how long a node has been missing: zero if it is not, and empty if this node has never seen it running. */
    public synchronized Optional<Duration> absence(NodeId node) {
        update();
        long now = clock.monotonicNanos();
        return (isCounted(previous, node)
                        ? Optional.of(view().isolatedSinceNanos().orElse(now))
                        : Optional.ofNullable(missingSinceNanos.get(node)))
                .map(since -> Duration.ofNanos(now - since));
    }

    /** Whether a copy was up to date when its origin went missing. */
    public boolean isCoveredBy(CopyCoverage copy) {
        return absence(NodeId.parse(copy.getId()))
                .map(absence -> copy.getAgeMillis()
                        <= absence.plus(MirrorLimits.COVERING_LAG_MAX).toMillis())
                .orElse(true);
    }

    /** False for the copy of an earlier partner, which ended while its origin was still running. */
    public boolean wasInUse(Copy copy) {
        return isCoveredBy(CopyCoverage.newBuilder()
                .setId(copy.origin().getId())
                .setAgeMillis(clock.wallMillis() - copy.receivedMillis())
                .build());
    }
}
