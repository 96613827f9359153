package io.gossamer.diagnosis.locate;

/** Why a reason is not enough to call it the likely cause. */
public enum Doubt {
    NONE,
    /** It would explain the symptom only by holding up a caller, and none is seen to wait for it. */
    NOT_AWAITED,
    /** It is a wait or a change behind a call that shows nothing. */
    OFF_TRAIL,
    /** The culprit may itself be waiting, or may have stopped, until its sockets show otherwise. */
    NOT_SAMPLED,
    /** A change alone explains only failures that outlast it. */
    ONLY_TIMING,
    /** Its message is far rarer than the failures. */
    RARE,
    /** The bad requests have traces, and those do not lead there. */
    NOT_TRACED
}
