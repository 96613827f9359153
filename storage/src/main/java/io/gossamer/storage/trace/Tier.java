package io.gossamer.storage.trace;

/** The two retention classes of a trace store. */
public enum Tier {
    /** Everything this node received. */
    RECENT,
    /** Traces selected to outlive normal retention, including second copies from other nodes. */
    KEPT
}
