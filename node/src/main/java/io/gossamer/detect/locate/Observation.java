package io.gossamer.detect.locate;

import io.gossamer.detect.PathComponent;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * How many packets on one path were bad: lost, or delayed.
 *
 * @param hops the routers of this flow, with an empty string for a silent one; empty if untraced
 * @param background the share of bad packets that needs no explanation
 */
public record Observation(Way way, List<String> hops, int trials, int bad, double background) {
    /** Loss that any path may have. */
    public static final double BACKGROUND_LOSS = 0.0015;

    private static final int VERDICT_TRIALS = 16;

    /** A path that is simply affected or not. One such verdict is enough to blame the path. */
    public static Observation verdict(Way way, boolean affected) {
        return new Observation(way, List.of(), VERDICT_TRIALS, affected ? VERDICT_TRIALS : 0, BACKGROUND_LOSS);
    }

    /** Everything on this path that could be at fault, each once. */
    public Collection<PathComponent> components() {
        if (hops.isEmpty()) {
            return way.components();
        }
        Set<PathComponent> all = new LinkedHashSet<>(way.components());
        String previous = "";
        for (String hop : hops) {
            if (!hop.isEmpty()) {
                all.add(PathComponent.zone(PathComponent.Kind.HOP, hop, ""));
                if (!previous.isEmpty()) {
                    all.add(PathComponent.zone(PathComponent.Kind.HOP_LINK, previous, hop));
                }
            }
            previous = hop;
        }
        return all;
    }
}
