package io.gossamer.services;

/** What the nodes' counts say about one condition of one service. */
sealed interface Assessment {
    Assessment UNKNOWN = new Unknown();

    /** @param forMillis how long it has been healthy, as far as the window shows */
    record Healthy(long forMillis) implements Assessment {}

    /** Its trouble lasted so long that it became the usual level. */
    record Adopted() implements Assessment {}

    /** It is under its limit, but not by enough to call that a recovery. */
    record Borderline() implements Assessment {}

    /** It looks better, but its trouble may only be wavering. */
    record Recovering() implements Assessment {}

    /** Its callers are measured and run, but no longer try it. */
    record Abandoned() implements Assessment {}

    /** A user has said that it was removed. */
    record Retired() implements Assessment {}

    /** There are too few requests to tell. */
    record Unknown() implements Assessment {}

    record Troubled(Symptom symptom) implements Assessment {}
}
