package io.gossamer.diagnosis.snapshot;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.BriefingRequest;
import io.gossamer.proto.Incident;
import java.util.Comparator;
import java.util.List;

/**
 * The two ranges that a snapshot compares. They never overlap.
 *
 * @param present whether the range reaches the present
 */
record Periods(TimeRange range, TimeRange usual, boolean present) {
    private static final long MINUTE = 60_000;

    /** Calls are kept in steps of ten seconds for a little longer than this, and then in minutes. */
    private static final long FINE_MILLIS = 5 * MINUTE + 30_000;

    private static final long FINE_STEP_MILLIS = 10_000;

    /** Memory holds the calls of an hour. */
    private static final long USUAL_MILLIS = 45 * MINUTE;

    /** A shorter pause between incidents shows little of the usual. */
    private static final long PAUSE_MILLIS = 5 * MINUTE;

    /** Trouble that is older than this has become the usual. */
    private static final long TROUBLE_MILLIS = 6 * 60 * MINUTE;

    /** An onset is an estimate. */
    private static final long ONSET_MARGIN_MILLIS = 20_000;

    static Periods of(BriefingRequest request, List<Incident> incidents, long nowMillis) {
        TimeRange asked = TimeRange.of(request.getStart(), request.getEnd(), MINUTE / 1e3, nowMillis);
        if (asked.startMillis() >= nowMillis) {
            throw CallFailure.invalid("the range lies in the future", "");
        }
        long step = nowMillis - asked.startMillis() <= FINE_MILLIS ? FINE_STEP_MILLIS : MINUTE;
        long end = Math.min(nowMillis, Math.ceilDiv(asked.endMillis(), step) * step);
        long start = floor(Math.max(asked.startMillis(), end - TimeRange.DAY_MILLIS), step);
        TimeRange usual = request.hasBaselineStart() || request.hasBaselineEnd()
                ? chosen(request, start)
                : before(start, incidents);
        if (usual.overlapMillis(start, end) > 0) {
            throw CallFailure.invalid("the usual time overlaps the range", "let it end before the range begins");
        }
        return new Periods(TimeRange.ofMillis(start, end), usual, nowMillis - end < FINE_STEP_MILLIS);
    }

    private static TimeRange chosen(BriefingRequest request, long start) {
        Timestamp end = request.hasBaselineEnd() ? request.getBaselineEnd() : Timestamps.fromMillis(start);
        TimeRange asked = TimeRange.of(request.getBaselineStart(), end, USUAL_MILLIS / 1e3, start);
        long from = Math.ceilDiv(asked.startMillis(), MINUTE) * MINUTE;
        long to = floor(asked.endMillis(), MINUTE);
        if (to <= from || to - from > TimeRange.DAY_MILLIS) {
            throw CallFailure.invalid(
                    "the usual time must include a whole minute of the clock, and last at most a day", "");
        }
        return TimeRange.ofMillis(from, to);
    }

    /** The latest time without an incident. */
    private static TimeRange before(long start, List<Incident> incidents) {
        List<Incident> newestFirst = incidents.stream()
                .filter(incident -> start - onset(incident) < TROUBLE_MILLIS)
                .sorted(Comparator.comparingLong(incident -> -ended(incident)))
                .toList();
        long end = floor(start - MINUTE, MINUTE);
        long earliest = 0;
        for (Incident incident : newestFirst) {
            if (ended(incident) > end - PAUSE_MILLIS) {
                end = Math.min(end, floor(onset(incident) - ONSET_MARGIN_MILLIS, MINUTE));
            } else {
                earliest = Math.max(earliest, Math.ceilDiv(ended(incident), MINUTE) * MINUTE);
            }
        }
        return TimeRange.ofMillis(Math.max(earliest, end - USUAL_MILLIS), Math.max(1, end));
    }

    private static long onset(Incident incident) {
        return Timestamps.toMillis(incident.getOnset());
    }

    private static long ended(Incident incident) {
        return incident.hasResolvedAt() ? Timestamps.toMillis(incident.getResolvedAt()) : Long.MAX_VALUE;
    }

    private static long floor(long millis, long step) {
        return Math.floorDiv(millis, step) * step;
    }

    /** The end of the usual time, in which a caller that works in bursts is mostly idle. */
    TimeRange last() {
        return TimeRange.ofMillis(usual.endMillis() - MINUTE, usual.endMillis());
    }
}
