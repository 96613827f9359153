package io.gossamer.topology;

import io.gossamer.proto.CallCounts;

/**
 * The measured calls from one entity to another, beside the usual ones.
 *
 * @param seconds that {@code now} covers
 * @param usualSeconds that {@code usual} covers; 0 if it is unknown
 * @param estimated whether only a part of the present time was watched
 */
public record PairCalls(
        Entity caller,
        Entity callee,
        CallCounts now,
        double seconds,
        CallCounts usual,
        double usualSeconds,
        boolean estimated) {}
