package io.gossamer.control;

import io.gossamer.proto.DrainRecord;
import io.gossamer.proto.RetimeMutes;
import io.gossamer.proto.SilenceRecord;
import io.gossamer.proto.StateMoment;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps silences and drains to their stated times. They run on state time, which stands still while the mesh has no leader, so after an
 * outage they are moved forward by what was missed. None is ever extended.
 */
@NullMarked
public final class MuteTimes {

    /** A smaller difference is not worth a command. */
    private static final long TOLERANCE_MILLIS = 2_000;
    /** Clocks without NTP drift this far apart in weeks. */
    private static final long AGREEMENT_MILLIS = 60_000;

    private MuteTimes() {}

    /** Whether the command would change anything. */
    public static boolean isNeeded(ControlView view, RetimeMutes retime, long stateNanos) {
        return view.silences().values().stream()
                        .anyMatch(
                                silence -> !retimed(silence, retime, stateNanos).equals(silence))
                || view.drains().values().stream()
                        .anyMatch(drain -> !retimed(drain, retime, stateNanos).equals(drain));
    }

    static SilenceRecord retimed(SilenceRecord silence, RetimeMutes retime, long stateNanos) {
        long late = lateMillis(silence.getEndsAt(), retime, stateNanos);
        long created = silence.getStartsAt().getStateNanos();
        return late == 0
                ? silence
                : silence.toBuilder()
                        .setStartsAt(moved(silence.getStartsAt(), created, late, retime))
                        .setEndsAt(moved(silence.getEndsAt(), created, late, retime))
                        .build();
    }

    static DrainRecord retimed(DrainRecord drain, RetimeMutes retime, long stateNanos) {
        long late = lateMillis(drain.getUntil(), retime, stateNanos);
        return late == 0
                ? drain
                : drain.toBuilder()
                        .setUntil(moved(
                                drain.getUntil(), drain.getUntil().getStateNanos() - drain.getForNanos(), late, retime))
                        .build();
    }

    /** How much later than stated it would end by state time; 0 if the two agree or it has ended. */
    private static long lateMillis(StateMoment end, RetimeMutes retime, long stateNanos) {
        long late = (end.getStateNanos() - stateNanos) / 1_000_000
                - (end.getWallUnixMillis() - retime.getAgreedUnixMillis());
        return end.getStateNanos() > stateNanos && Math.abs(late) > TOLERANCE_MILLIS ? late : 0;
    }

    private static StateMoment moved(StateMoment moment, long createdNanos, long lateMillis, RetimeMutes retime) {
        if (createdNanos > retime.getRunningSinceStateNanos()) {
            return retime.getSoleClock()
                    ? moment
                    : moment.toBuilder()
                            .setWallUnixMillis(moment.getWallUnixMillis() + lateMillis)
                            .build();
        }
        return moment.toBuilder()
                .setStateNanos(moment.getStateNanos() - TimeUnit.MILLISECONDS.toNanos(Math.max(0, lateMillis)))
                .build();
    }

    /** The earliest of the readings that a majority of {@code voters} shares; empty if no majority agrees. */
    public static OptionalLong agreed(List<Long> unixMillis, int voters) {
        List<Long> sorted = unixMillis.stream().sorted().toList();
        for (int first = 0; first + voters / 2 < sorted.size(); first++) {
            if (sorted.get(first + voters / 2) - sorted.get(first) <= AGREEMENT_MILLIS) {
                return OptionalLong.of(sorted.get(first));
            }
        }
        return OptionalLong.empty();
    }
}
