package io.gossamer.services;

import com.google.protobuf.ByteString;
import io.gossamer.proto.ServiceBaseline;
import java.util.stream.IntStream;

/** One small value for each hour of the last week. Zero means unknown. Not thread-safe. */
final class WeekHistory {
    static final int DAY = 24;
    static final int WEEK = 7 * DAY;

    static final int CODE_MAX = 255;
    static final long HOUR_MILLIS = 3_600_000;

    /** Values are kept on a logarithmic scale with this many values per doubling. */
    private static final double CODES_PER_DOUBLING = 8;

    private final byte[] values = new byte[WEEK + 1];
    private long newestHour;

    static WeekHistory of(ServiceBaseline.Hours stored) {
        WeekHistory history = new WeekHistory();
        if (stored.getValues().size() == history.values.length) {
            stored.getValues().copyTo(history.values, 0);
            history.newestHour = stored.getNewestHour();
        }
        return history;
    }

    ServiceBaseline.Hours stored() {
        return ServiceBaseline.Hours.newBuilder()
                .setNewestHour(newestHour)
                .setValues(ByteString.copyFrom(values))
                .build();
    }

    /** Raises the value of the current hour to at least {@code value}, from 1 to 255. */
    void raise(long unixMillis, int value) {
        long hour = unixMillis / HOUR_MILLIS;
        for (long skipped = Math.max(newestHour, hour - values.length) + 1; skipped <= hour; skipped++) {
            values[index(skipped)] = 0;
        }
        newestHour = hour;
        values[index(hour)] = (byte) Math.max(value, get(unixMillis, 0));
    }

    /** The same for an hour that has passed. */
    void raiseEarlier(long unixMillis, long earlierUnixMillis, int value) {
        raise(unixMillis, 0);
        long hour = hour(earlierUnixMillis);
        if (hour <= newestHour && hour > newestHour - values.length) {
            values[index(hour)] = (byte) Math.max(value, get(earlierUnixMillis, 0));
        }
    }

    static long hour(long unixMillis) {
        return unixMillis / HOUR_MILLIS;
    }

    /** The largest value from {@code newest} to {@code oldest} hours ago. */
    int largest(long unixMillis, int newest, int oldest) {
        int largest = 0;
        for (int hoursAgo = newest; hoursAgo <= oldest; hoursAgo++) {
            largest = Math.max(largest, get(unixMillis, hoursAgo));
        }
        return largest;
    }

    /** The largest value up to {@code valueMax} that two hours have reached, at least {@code newest} hours ago. */
    int secondLargest(long unixMillis, int newest, int valueMax) {
        int largest = 0;
        int second = 0;
        for (int hoursAgo = newest; hoursAgo <= WEEK; hoursAgo++) {
            int value = get(unixMillis, hoursAgo);
            if (value <= valueMax) {
                second = Math.max(second, Math.min(largest, value));
                largest = Math.max(largest, value);
            }
        }
        return second;
    }

    /** The largest value within an hour of this time of day, some days ago. */
    int around(long unixMillis, int daysAgo) {
        return largest(unixMillis, daysAgo * DAY - 1, daysAgo * DAY + 1);
    }

    /** The known values of earlier hours, oldest first. */
    IntStream known(long unixMillis) {
        return IntStream.range(0, WEEK)
                .map(hour -> get(unixMillis, WEEK - hour))
                .filter(value -> value > 0);
    }

    int get(long unixMillis, int hoursAgo) {
        long hour = unixMillis / HOUR_MILLIS - hoursAgo;
        return hour > newestHour || hour <= newestHour - values.length ? 0 : Byte.toUnsignedInt(values[index(hour)]);
    }

    /** The value of this hour on the earliest day that has one, or else the oldest value. */
    int oldest(long unixMillis) {
        for (int stride : new int[] {DAY, 1}) {
            for (int hoursAgo = WEEK; hoursAgo > 0; hoursAgo -= stride) {
                if (get(unixMillis, hoursAgo) > 0) {
                    return get(unixMillis, hoursAgo);
                }
            }
        }
        return 0;
    }

    private int index(long hour) {
        return Math.floorMod(hour, values.length);
    }

    /** Covers values from a thousandth to almost four million. */
    static int encode(double value) {
        return (int) Math.max(
                1, Math.min(CODE_MAX, Math.round(CODES_PER_DOUBLING * Math.log(1e3 * value) / Math.log(2))));
    }

    static double decode(int code) {
        return code == 0 ? 0 : Math.pow(2, code / CODES_PER_DOUBLING) / 1e3;
    }
}
