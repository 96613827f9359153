package io.gossamer.calls.query;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Decides which pairs are counted under their own names. Not thread-safe. */
final class PairTable {
    /** When each was last seen. */
    private final Map<CallPair, Long> pairs = new HashMap<>();

    private long outside;

    /** The pair itself, or {@link CallPair#OTHER} if there is no room for it. */
    CallPair admit(CallPair pair, long nowMillis) {
        boolean known = pairs.containsKey(pair);
        int named = pairs.size() - (pairs.containsKey(CallPair.OTHER) ? 1 : 0);
        boolean fits = known
                || (named < CallLimits.PAIRS_MAX && (!pair.leavesMesh() || outside < CallLimits.OUTSIDE_PAIRS_MAX));
        outside += fits && !known && pair.leavesMesh() ? 1 : 0;
        CallPair admitted = fits ? pair : CallPair.OTHER;
        pairs.put(admitted, nowMillis);
        return admitted;
    }

    /** Removes the idle pairs, and returns the others. */
    Set<CallPair> expire(long nowMillis) {
        if (pairs.values().removeIf(seen -> Math.abs(nowMillis - seen) > CallLimits.IDLE_MILLIS)) {
            outside = pairs.keySet().stream().filter(CallPair::leavesMesh).count();
        }
        return pairs.keySet();
    }
}
