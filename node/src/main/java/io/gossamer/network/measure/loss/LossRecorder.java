package io.gossamer.network.measure.loss;

import io.gossamer.model.LossDetail;
import org.jspecify.annotations.NullMarked;

/** Builds the {@link LossDetail} of one link's open window. Pure; one thread. */
@NullMarked
public final class LossRecorder {
    private static final long SECOND = 1_000_000_000L;

    private long startNanos;
    private boolean hasLost;
    private int lastLostSequence;
    private int extraSent;
    private int extraLostForward;
    private int extraLostReverse;
    private int lossySeconds;

    public LossRecorder(long nowNanos) {
        startNanos = nowNanos;
    }

    /** A regular probe was lost. */
    public void lost(int sequence, long nowNanos) {
        if (!hasLost || sequence != lastLostSequence + 1) {
            mark(nowNanos);
        }
        hasLost = true;
        lastLostSequence = sequence;
    }

    /** An extra probe was answered, after a run of so many lost ones. */
    public void extraAnswered(long nowNanos, int lostForward, int lostReverse) {
        extraSent += 1 + lostForward + lostReverse;
        extraLostForward += lostForward;
        extraLostReverse += lostReverse;
        if (lostForward + lostReverse > 0) {
            mark(nowNanos);
        }
    }

    private void mark(long nowNanos) {
        lossySeconds |= 1 << (int) Math.max(0, Math.min(LossDetail.SECONDS - 1, (nowNanos - startNanos) / SECOND));
    }

    /** Closes the window and opens the next. */
    public LossDetail takeWindow(long nowNanos) {
        LossDetail detail = extraSent == 0 && lossySeconds == 0
                ? LossDetail.NONE
                : new LossDetail(extraSent, extraLostForward, extraLostReverse, lossySeconds);
        startNanos = nowNanos;
        extraSent = 0;
        extraLostForward = 0;
        extraLostReverse = 0;
        lossySeconds = 0;
        return detail;
    }
}
