package io.gossamer.diagnosis.cause;

import io.gossamer.diagnosis.locate.Located;
import io.gossamer.topology.Facts;
import java.util.List;
import java.util.Map;

/**
 * The result of one analysis.
 *
 * @param causes best first; none if nothing stands out
 * @param facts what its source adds to the topology
 * @param reach by the id of each symptom, as in {@link Cause#shares}
 * @param located by the same ids, what was found around each victim
 */
public record Explanation(List<Cause> causes, Facts facts, Map<String, Reach> reach, Map<String, Located> located) {
    public static final Explanation NONE = new Explanation(List.of());

    public Explanation(List<Cause> causes) {
        this(causes, new Facts());
    }

    public Explanation(List<Cause> causes, Facts facts, Map<String, Reach> reach) {
        this(causes, facts, reach, Map.of());
    }

    public Explanation(List<Cause> causes, Facts facts) {
        this(causes, facts, Map.of());
    }
}
