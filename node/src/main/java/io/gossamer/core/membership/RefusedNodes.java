package io.gossamer.core.membership;

import io.gossamer.core.environment.Version;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.Releases;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The running nodes that gossip refuses because their release is too old. Thread-safe. */
@NullMarked
public final class RefusedNodes {
    /** Longer than a node waits between calls to its seeds. */
    private static final long SILENT_NANOS = Duration.ofSeconds(90).toNanos();

    private static final int NAMED_MAX = 10;

    private record Heard(NodeProfile profile, long nanos) {}

    private final Map<NodeId, Heard> heard = new ConcurrentHashMap<>();
    private final Supplier<MembershipView> views;
    private final Clock clock;

    RefusedNodes(Supplier<MembershipView> views, Clock clock) {
        this.views = views;
        this.clock = clock;
    }

    void add(NodeId node, NodeProfile profile) {
        heard.keySet().removeIf(other -> !contains(other));
        heard.put(node, new Heard(profile, clock.monotonicNanos()));
    }

    /** Until the node falls silent, or runs another release. */
    public boolean contains(NodeId node) {
        Heard last = heard.get(node);
        return last != null
                && clock.monotonicNanos() - last.nanos() < SILENT_NANOS
                && views.get()
                        .member(node)
                        .filter(member -> member.state().isCounted()
                                && !Releases.isTooOld(member.profile().version(), Version.get()))
                        .isEmpty();
    }

    List<String> problems() {
        List<NodeProfile> profiles = heard.entrySet().stream()
                .filter(entry -> contains(entry.getKey()))
                .map(entry -> entry.getValue().profile())
                .toList();
        return profiles.isEmpty() ? List.of() : List.of(describe(profiles));
    }

    static String describe(Collection<NodeProfile> profiles) {
        String names = profiles.stream()
                .map(profile -> profile.name() + " (" + profile.version() + " at " + profile.gossip() + ")")
                .sorted()
                .limit(NAMED_MAX)
                .collect(Collectors.joining(", "));
        String more = profiles.size() > NAMED_MAX ? " and " + (profiles.size() - NAMED_MAX) + " more" : "";
        return names + more + " " + Releases.waysOut(Version.get());
    }
}
