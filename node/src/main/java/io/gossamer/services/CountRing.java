package io.gossamer.services;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The requests of one service in its latest periods. Age 0 is the current period. Not thread-safe. */
final class CountRing {
    /** Counts are weighted for sampling, except {@code SPANS}. */
    enum Field {
        SPANS,
        COUNT,
        UNTIMED,
        FAILED,
        SLOW,
        STALLED,

        /** How long before their period the bad requests began, at most. */
        LEAD_MILLIS;

        static Field of(Defect defect) {
            return switch (defect) {
                case FAILED -> FAILED;
                case SLOW -> SLOW;
                case STALLED -> STALLED;
            };
        }
    }

    private static final int FIELDS = Field.values().length;

    private final int length;
    private final long periodMillis;
    private final int[] values;
    private final long[] sums = new long[FIELDS];
    private long startMillis;

    CountRing(int length, long periodMillis, long nowMillis) {
        this.length = length;
        this.periodMillis = periodMillis;
        values = new int[length * FIELDS];
        startMillis = nowMillis - Math.floorMod(nowMillis, periodMillis);
    }

    /** Moves on to the present, and calls {@code expiring} each time that the oldest period is about to be dropped. */
    void advance(long nowMillis, Runnable expiring) {
        long periods = (nowMillis - startMillis) / periodMillis;
        for (int i = 0; i < Math.min(periods, length); i++) {
            expiring.run();
            for (int field = 0; field < FIELDS; field++) {
                sums[field] -= values[(length - 1) * FIELDS + field];
            }
            System.arraycopy(values, 0, values, FIELDS, values.length - FIELDS);
            Arrays.fill(values, 0, FIELDS, 0);
        }
        startMillis += periods * periodMillis;
    }

    int age(long atMillis) {
        return atMillis >= startMillis ? 0 : (int) ((startMillis - 1 - atMillis) / periodMillis) + 1;
    }

    void add(Field field, int age, int amount) {
        int added = Math.min(amount, Integer.MAX_VALUE - get(field, age));
        values[age * FIELDS + column(field)] += added;
        sums[column(field)] += added;
    }

    int get(Field field, int age) {
        return values[age * FIELDS + column(field)];
    }

    long sum(Field field) {
        return sums[column(field)];
    }

    /** The requests of a period that could have had this defect. */
    int eligible(Defect defect, int age) {
        return get(Field.COUNT, age) - (defect == Defect.FAILED ? 0 : get(Field.UNTIMED, age));
    }

    double[] bad(Defect defect) {
        Field field = Field.of(defect);
        double[] series = new double[length];
        for (int age = 0; age < length; age++) {
            series[age] = get(field, age);
        }
        return series;
    }

    double[] total(Defect defect) {
        double[] series = new double[length];
        for (int age = 0; age < length; age++) {
            series[age] = eligible(defect, age);
        }
        return series;
    }

    /** Newest first, without trailing zeros. */
    List<Integer> series(Field field) {
        List<Integer> series = new ArrayList<>();
        long left = sum(field);
        for (int age = 0; left > 0; age++) {
            series.add(get(field, age));
            left -= get(field, age);
        }
        return series;
    }

    void clear() {
        Arrays.fill(values, 0);
        Arrays.fill(sums, 0);
    }

    @SuppressWarnings("EnumOrdinal") // The layout never leaves this class.
    private static int column(Field field) {
        return field.ordinal();
    }
}
