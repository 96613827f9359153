package io.gossamer.diagnosis.checks;

import io.gossamer.diagnosis.checks.Finding.Measure;
import io.gossamer.diagnosis.checks.Finding.Outcome;
import io.gossamer.proto.CallPairStats;
import io.gossamer.proto.MeshSnapshot.Call;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** Compares the calls between two components with their usual ones. */
final class CallChecks {
    private final Call call;
    private final CallPairStats now;
    private final CallPairStats usual;
    private final double seconds;

    private CallChecks(Call call, double seconds) {
        this.call = call;
        this.seconds = seconds;
        now = call.getNow();
        usual = call.getUsual();
    }

    /** @param seconds the length of the range */
    static List<Finding> of(Call call, double seconds) {
        CallChecks checks = new CallChecks(call, seconds);
        return !call.hasNow()
                ? List.of()
                : Stream.concat(
                                Stream.of(Outcome.values()).map(checks::failing),
                                Stream.of(checks.slow(), checks.silent(), checks.busier()))
                        .flatMap(Optional::stream)
                        .toList();
    }

    /** Whether calls without a finding are close to the usual ones. Between the two, nothing is said of them. */
    static boolean isAsUsual(Call call) {
        CallPairStats now = call.getNow();
        long bad = now.getFailed() + now.getAbandoned() + now.getUnknown();
        return call.getUsual().getCalls() > 0
                && bad < CheckLimits.SHARE_HIGH * now.getCalls()
                && 2 * now.getPerSecond() >= Math.min(call.getUsual().getPerSecond(), call.getLastPerSecond());
    }

    private Optional<Finding> failing(Outcome outcome) {
        long count = count(now, outcome);
        if (count < CheckLimits.CALLS_MIN) {
            return Optional.empty();
        }
        double share = (double) count / now.getCalls();
        OptionalDouble usualShare = usual.getCalls() == 0
                ? OptionalDouble.empty()
                : OptionalDouble.of((double) count(usual, outcome) / usual.getCalls());
        boolean risen = share > 2 * usualShare.orElse(0) + CheckLimits.SHARE_RISE
                || share > usualShare.orElse(0) + 2 * CheckLimits.SHARE_HIGH;
        return risen || (outcome == Outcome.FAILED && share >= CheckLimits.SHARE_HIGH)
                ? Optional.of(new Finding.Failing(call, outcome, count, usualShare, share - usualShare.orElse(0)))
                : Optional.empty();
    }

    private static long count(CallPairStats figures, Outcome outcome) {
        return switch (outcome) {
            case FAILED -> figures.getFailed();
            case REJECTED -> figures.getRejected();
            case ABANDONED -> figures.getAbandoned();
        };
    }

    private Optional<Finding> slow() {
        boolean timed = now.hasP50Seconds() && usual.hasP50Seconds() && now.getCalls() >= CheckLimits.CALLS_MIN;
        // More calls wait for longer together, though none is slower.
        double load = usual.getPerSecond() > 0 ? Math.max(1, now.getPerSecond() / usual.getPerSecond()) : 1;
        if (timed && hasRisen(now.getP50Seconds(), usual.getP50Seconds(), CheckLimits.MEDIAN_RISE_SECONDS)) {
            return slow(Measure.MEDIAN, now.getP50Seconds(), usual.getP50Seconds());
        }
        if (usual.hasWaitedPerSecond()
                && hasRisen(
                        now.getWaitedPerSecond(), load * usual.getWaitedPerSecond(), CheckLimits.WAITED_RISE_SECONDS)) {
            return slow(Measure.WAITED, now.getWaitedPerSecond(), usual.getWaitedPerSecond());
        }
        return timed
                        && now.getCalls() >= CheckLimits.P95_CALLS_MIN
                        && hasRisen(now.getP95Seconds(), usual.getP95Seconds(), CheckLimits.P95_RISE_SECONDS)
                ? slow(Measure.P95, now.getP95Seconds(), usual.getP95Seconds())
                : Optional.empty();
    }

    private Optional<Finding> slow(Measure measure, double figure, double usualFigure) {
        double weight = Math.max(figure - usualFigure, now.getWaitedPerSecond() - usual.getWaitedPerSecond());
        return Optional.of(new Finding.Slow(call, measure, figure, usualFigure, weight));
    }

    static boolean hasRisen(double figure, double usualFigure, double riseMin) {
        return figure >= CheckLimits.FACTOR * usualFigure && figure - usualFigure >= riseMin;
    }

    private Optional<Finding> silent() {
        double steady = Math.min(usual.getPerSecond(), call.getLastPerSecond());
        return steady * seconds >= CheckLimits.RATE_CALLS_MIN && now.getPerSecond() <= CheckLimits.FALLEN_SHARE * steady
                ? Optional.of(new Finding.Silent(call, 1 - now.getPerSecond() / steady))
                : Optional.empty();
    }

    private Optional<Finding> busier() {
        double most = Math.max(usual.getPerSecond(), call.getLastPerSecond());
        return call.hasUsual()
                        && now.getCalls() >= (most > 0 ? CheckLimits.RATE_CALLS_MIN : CheckLimits.CALLS_MIN)
                        && now.getPerSecond() > CheckLimits.FACTOR * most
                ? Optional.of(new Finding.Busier(call, now.getPerSecond() - most))
                : Optional.empty();
    }
}
