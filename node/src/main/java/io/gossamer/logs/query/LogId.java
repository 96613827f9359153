package io.gossamer.logs.query;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.internal.FirstLogs;
import io.gossamer.storage.trace.internal.FollowedLines;
import java.util.stream.Stream;

/** Says where a record is stored, and which stream it belongs to. */
record LogId(FirstLogs.Rank rank, int originHash, String holder) {
    private static final int RADIX = 36;

    /** A file's lines are one stream, whether or not their fields are confirmed. */
    static int hashOf(Origin origin) {
        return FollowedLines.source(origin).hashCode();
    }

    static LogId parse(String text) {
        String[] parts = text.split("_", 5);
        try {
            long[] numbers = Stream.of(parts)
                    .limit(4)
                    .mapToLong(part -> Long.parseLong(part, RADIX))
                    .toArray();
            if (parts.length < 5 || !TimeRange.ALL.contains(numbers[0])) {
                throw invalid();
            }
            return new LogId(new FirstLogs.Rank(numbers[0], numbers[1], numbers[2]), (int) numbers[3], parts[4]);
        } catch (NumberFormatException malformed) {
            throw invalid();
        }
    }

    private static CallFailure invalid() {
        return CallFailure.invalid("this is not the id of a log record", "pass the id of a search result unchanged");
    }

    @Override
    public String toString() {
        return String.join(
                "_",
                Long.toString(rank.timeNanos(), RADIX),
                Long.toString(rank.observedNanos(), RADIX),
                Long.toString(rank.position(), RADIX),
                Integer.toString(originHash, RADIX),
                holder);
    }
}
