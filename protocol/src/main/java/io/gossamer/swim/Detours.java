package io.gossamer.swim;

import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Who is asked to call a subject that does not answer this node. SWIM (§4.1) picks anybody. Guard: where two of three sites do not reach
 * each other, hardly anybody that is picked so reaches both, and each site takes the other for gone. So who got through last time comes
 * first, then one whose links to both worked by the rows that the subject and this node have spread, one that reached the subject by its own
 * row, and anybody: in a large mesh rows are old when a cut is new. Who was asked in vain is not asked again before the others.
 *
 * <p>Who got through last time counts only while the subject shows by its signature that it lives: see {@link Prober}.
 */
final class Detours {
    private static final int TRIED_MAX = 64;

    private final SwimState state;
    private final Disseminator disseminator;

    Detours(SwimState state, Disseminator disseminator) {
        this.state = state;
        this.disseminator = disseminator;
    }

    /**
     * Up to {@code count} members that nothing stands against.
     *
     * @param last who got through to it for the last probe
     * @param tried who was asked since anybody got through; those that are asked now join them
     */
    List<MemberEntry> to(MemberEntry subject, Optional<NodeId> last, Set<NodeId> tried, int count) {
        if (!state.config.has(Guard.DETOURS)) {
            return disseminator.randomCounted(count, Optional.of(subject));
        }
        List<NodeId> reaching = new ArrayList<>(state.links.answering(subject.id(), state.table::byReference));
        Collections.shuffle(reaching, state.random);
        Set<NodeId> own = new HashSet<>(state.links.answering(state.self, state.table::byReference));
        Set<MemberEntry> picked = new LinkedHashSet<>();
        last.ifPresent(id -> pick(id, Set.of(), count, picked));
        pickOne(reaching.stream().filter(own::contains).toList(), tried, count, picked);
        pickOne(reaching, tried, count, picked);
        List<NodeId> any = disseminator.randomCounted(2 * count, Optional.of(subject)).stream()
                .map(MemberEntry::id)
                .toList();
        any.forEach(id -> pick(id, tried, count, picked));
        any.forEach(id -> pick(id, Set.of(), count, picked));
        if (tried.size() >= TRIED_MAX) {
            tried.clear();
        }
        picked.forEach(helper -> tried.add(helper.id()));
        return List.copyOf(picked);
    }

    private void pickOne(List<NodeId> candidates, Set<NodeId> tried, int count, Set<MemberEntry> picked) {
        int more = Math.min(count, picked.size() + 1);
        candidates.forEach(id -> pick(id, tried, more, picked));
    }

    private void pick(NodeId id, Set<NodeId> tried, int count, Set<MemberEntry> picked) {
        if (picked.size() < count && !state.isSelf(id) && !tried.contains(id)) {
            state.entry(id).filter(entry -> entry.state == MemberState.ALIVE).ifPresent(picked::add);
        }
    }
}
