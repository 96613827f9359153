package io.gossamer.aggregate;

import io.gossamer.model.NodeId;
import org.jspecify.annotations.NullMarked;

/**
 * The nodes whose links stand for the whole mesh when a fault is localised: all of a small mesh, and about {@value #COUNT} of a large one.
 * The choice depends on ids alone, so the sample is not biased towards faults, and every node knows whether it is a witness.
 */
@NullMarked
public final class Witnesses {
    public static final int COUNT = 128;

    private static final int SCALE = 1 << 24;

    private Witnesses() {}

    public static boolean include(NodeId node, int members) {
        return (node.low() & (SCALE - 1)) * members < (long) COUNT * SCALE;
    }
}
