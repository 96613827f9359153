package io.gossamer.services.calls;

import io.gossamer.proto.CallFailures;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A run of errors or short connections beyond the usual, as a program causes that keeps starting, or cannot get through. */
final class Retries {
    private static final int WINDOWS_MIN = 3;
    private static final long SPAN_MILLIS_MIN = 10_000;

    /** Supervisors and clients wait longer and longer between their attempts. */
    private static final long PAUSE_MILLIS_MIN = 40_000;

    /** The steps before the one that fails still succeed. A client with more successes than this for each error gets through. */
    private static final int SUCCESSES_PER_ERROR_MAX = 10;

    private long ageMillis;
    private long quietMillis;
    private int windows;
    private int failedWindows;
    private int closedWindows;
    private long failed;
    private long succeeded;
    private Optional<CallFailures> failure = Optional.empty();

    void add(List<CallFailures> errors, int closed, int successes, long millis) {
        boolean tried = !errors.isEmpty() || closed > 0;
        quietMillis = tried ? 0 : quietMillis + millis;
        if (quietMillis > Math.max(PAUSE_MILLIS_MIN, ageMillis / 2)) {
            end();
        }
        windows += tried ? 1 : 0;
        failedWindows += errors.isEmpty() ? 0 : 1;
        closedWindows += closed > 0 ? 1 : 0;
        failed += errors.stream().mapToLong(CallFailures::getCount).sum();
        succeeded = windows == 0 ? 0 : succeeded + successes;
        ageMillis = windows == 0 ? 0 : ageMillis + millis;
        failure = errors.stream()
                .max(Comparator.comparingInt(CallFailures::getCount))
                .or(() -> failure);
    }

    /** The calls are back, so a pause is no back-off. A relapse must begin a run of its own. */
    void endIfPaused() {
        if (quietMillis > 0) {
            end();
        }
    }

    private void end() {
        windows = 0;
        failedWindows = 0;
        closedWindows = 0;
        failed = 0;
        succeeded = 0;
        ageMillis = 0;
    }

    /** Whether it goes on, as one restart or reload does not, and began about this long ago. */
    boolean beganWith(long otherAgeMillis) {
        long spanMillis = ageMillis - quietMillis;
        return (failure().isPresent() ? windows : closedWindows) >= WINDOWS_MIN
                && spanMillis >= Math.max(SPAN_MILLIS_MIN, 2 * quietMillis / 3)
                && beganNear(otherAgeMillis);
    }

    boolean beganNear(long otherAgeMillis) {
        return windows > 0 && Math.abs(ageMillis - otherAgeMillis) <= CallLimits.TOGETHER_MILLIS;
    }

    /** The latest, if most of the attempts have failed. */
    Optional<CallFailures> failure() {
        return failure.filter(latest -> 2 * failedWindows > windows && SUCCESSES_PER_ERROR_MAX * failed >= succeeded);
    }
}
