package io.gossamer.services;

import io.gossamer.proto.ServiceBaseline;
import io.gossamer.proto.ServiceHealthReport.Shortfall;
import io.gossamer.proto.ServiceHealthReport.Silence;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tests whether one service gets far fewer requests on this node than expected, or none. It learns how much the rate varies, so a steady
 * service is missed in seconds and a bursty one only after longer than its ordinary gaps. Not thread-safe.
 */
final class TrafficVolume {
    /** Five minutes: the time over which a rate is measured. */
    private static final int BLOCK = 10;

    private static final int HOUR = 12 * BLOCK;
    private static final int DAY = 24 * HOUR;

    /** A collapse is looked for in up to the last half hour, against the hour before. */
    private static final int COLLAPSE_MAX = 6 * BLOCK;

    /** Twenty minutes. Before that, nothing says that the traffic should last. */
    private static final int REFERENCE_MIN = 4 * BLOCK;

    /** Every pause is a chance for a false alarm, and a quiet service makes thousands a week. */
    private static final double NATS = 17;

    /** Fewer requests cannot show that traffic is steady. */
    private static final int REQUESTS_MIN = 100;

    private static final double VARIATION_MIN = 0.02;

    /** Traffic whose rate varies by more than half is bursty. The model understates its gaps. */
    private static final double STEADY_VARIATION = 0.25;

    static final double COLLAPSE_SHARE = 0.15;

    /** A recovery is a sequential test between these two shares of the expected rate. */
    private static final double LOW_SHARE = 0.2;

    private static final double HIGH_SHARE = 0.6;

    /** A new service that was silent for this share of its time is bursty, and had no outage. */
    private static final double IDLE_SHARE = 0.2;

    /** Traffic that stays up for longer is no burst, but the new level. */
    private static final int BURST_MAX = 6 * HOUR;

    /** A time of too few requests. Nothing is learned from it. */
    private static final class Drop {
        long startMillis;
        long excusedMillis;
        double expectedRate;
        double recoveryNats;
        long requests;
    }

    private final TrafficHabits habits = new TrafficHabits();
    private final long slotMillis;
    private final long gapMillisMin;

    /** The requests of the latest ordinary slots, and the squared coefficient of variation of the rate as known after each. Newest first. */
    private final float[] counts = new float[HOUR + COLLAPSE_MAX];

    private final float[] variations = new float[counts.length];
    private int size;
    private double variationWeight;

    /** The number of slots for which the service has been watched. */
    private long age;

    private long slotStartMillis;
    private long slotRequests;

    /** Empty slots are added only once their silence has turned out to be ordinary. */
    private int emptySlots;

    private long intervalStartMillis;
    private long intervalRequests;
    private long silentSinceMillis;
    private boolean started;
    private long droppedMillis;
    /** The requests per slot from which the latest burst rose. */
    private double idleLevel;
    /** The {@link #age} until which it counts as a burst. */
    private long burstEndAge;

    private @Nullable Drop drop;
    private boolean collapseSaved;

    TrafficVolume(long stepMillis) {
        slotMillis = stepMillis * SymptomLimits.STEPS_PER_SLOT;
        gapMillisMin = stepMillis * SymptomLimits.SILENCE_STEPS;
    }

    void restore(ServiceBaseline stored) {
        habits.restore(stored.getVolume());
        age = stored.hasVolume() ? stored.getVolume().getSlots() : habits.migrate(stored.getTraffic()) / slotMillis;
        Arrays.fill(variations, stored.getVolume().getVariation());
        variationWeight = (double) Math.min(HOUR, stored.getVolume().getSlots());
        collapseSaved = stored.getVolume().hasCollapse();
    }

    /** Continues a collapse after a restart, or the few requests that are left would pass for the usual traffic. */
    void resume(ServiceBaseline.Collapse collapse, long nowMillis) {
        drop = new Drop();
        drop.startMillis = nowMillis - collapse.getLastedMillis();
        drop.excusedMillis = collapse.getExcusedMillis();
        drop.expectedRate = collapse.getExpectedPerSecond() / 1e3;
        drop.requests = collapse.getRequests();
        started = true;
        skipTo(nowMillis);
    }

    ServiceBaseline.Volume stored(long nowMillis) {
        ServiceBaseline.Volume.Builder stored = habits.stored().setSlots(age).setVariation(variations[0]);
        collapseSaved = hasCollapsed();
        if (drop != null && collapseSaved) {
            stored.getCollapseBuilder()
                    .setLastedMillis(nowMillis - drop.startMillis)
                    .setExcusedMillis(drop.excusedMillis)
                    .setExpectedPerSecond((float) (1e3 * drop.expectedRate))
                    .setRequests(drop.requests);
        }
        return stored.build();
    }

    /** Whether a collapse has begun or ended since {@link #stored} was called. */
    boolean hasUnsavedCollapse() {
        return hasCollapsed() != collapseSaved;
    }

    /** Whether it gets far too few requests, but some. */
    private boolean hasCollapsed() {
        return drop != null && drop.requests > 0;
    }

    boolean hasRunForAnHour() {
        return age >= HOUR;
    }

    /** @param broken whether the silence that it ends was that of a dead process */
    void addRequest(long nowMillis, long unixMillis, boolean broken) {
        long gapMillis = nowMillis - silentSinceMillis;
        if (!started || broken) {
            started = true;
            drop = null;
            skipTo(nowMillis);
        } else if (gapMillis >= gapMillisMin) {
            endGap(gapMillis, nowMillis, unixMillis);
        }
        silentSinceMillis = nowMillis;
        slotRequests++;
        intervalRequests++;
    }

    private void endGap(long gapMillis, long nowMillis, long unixMillis) {
        if (drop != null && drop.requests == 0) {
            droppedMillis += gapMillis;
            if (age < HOUR && droppedMillis >= IDLE_SHARE * age * slotMillis) {
                drop = null;
            } else if (drop.expectedRate * slotMillis < 2) {
                // A sequential test would take too long at this rate.
                endDrop(drop, nowMillis, unixMillis);
                return;
            }
        }
        if (drop == null) {
            habits.addGap(unixMillis, gapMillis, missed(gapMillis));
            for (; emptySlots > 0; emptySlots--) {
                addSlot(0);
            }
        }
    }

    /** Leaves out the time up to now, in which requests could not be seen or were not ordinary. */
    void skipTo(long nowMillis) {
        silentSinceMillis = nowMillis;
        slotStartMillis = nowMillis;
        intervalStartMillis = nowMillis;
        slotRequests = 0;
        intervalRequests = 0;
        emptySlots = 0;
    }

    /** Returns true if a collapse has lasted so long that it is now the usual level. */
    boolean endInterval(boolean mayAdopt, long nowMillis, long unixMillis) {
        if (!started) {
            return false;
        }
        long millis = nowMillis - intervalStartMillis;
        long requests = intervalRequests;
        intervalStartMillis = nowMillis;
        intervalRequests = 0;
        habits.addRequests(unixMillis, requests, millis);
        if (drop == null) {
            return false;
        }
        drop.requests += requests;
        if (requests > 0 || drop.recoveryNats > 0) {
            double expected = Math.min(drop.expectedRate, habits.rate(unixMillis)) * millis;
            drop.recoveryNats = Math.max(
                    0,
                    drop.recoveryNats
                            + requests * Math.log(HIGH_SHARE / LOW_SHARE)
                            - (HIGH_SHARE - LOW_SHARE) * expected);
        }
        boolean adopted = mayAdopt && requests > 0 && nowMillis - drop.startMillis >= SymptomLimits.ADOPTION_MILLIS;
        if (drop.recoveryNats >= NATS / 2) {
            endDrop(drop, nowMillis, unixMillis);
            return false;
        }
        if (adopted) {
            endDrop(drop, nowMillis, unixMillis);
        }
        return adopted;
    }

    private void endDrop(Drop ended, long nowMillis, long unixMillis) {
        long millis = nowMillis - ended.startMillis;
        habits.addStop(unixMillis, unixMillis - millis, millis);
        if (age < DAY && ended.requests > 0 && millis >= Math.max(REFERENCE_MIN, IDLE_SHARE * age) * slotMillis) {
            // A new service that spent so much of its time at this level was first seen during a burst.
            beginBurst((double) ended.requests * slotMillis / millis);
        }
        // The rate of hours ago says nothing about the present.
        size = millis > HOUR * slotMillis ? 0 : size;
        drop = null;
        skipTo(nowMillis);
    }

    /** @param abrupt whether the traffic ran at its full rate until the present silence */
    void advance(long nowMillis, long unixMillis, boolean abrupt) {
        if (!started) {
            return;
        }
        while (nowMillis - slotStartMillis >= slotMillis) {
            slotStartMillis += slotMillis;
            age++;
            if (slotRequests == 0) {
                emptySlots = Math.min(counts.length, emptySlots + 1);
            } else if (drop == null) {
                addSlot(slotRequests);
                findBurst(unixMillis);
                findCollapse(nowMillis, unixMillis);
            }
            slotRequests = 0;
        }
        long silentMillis = nowMillis - silentSinceMillis;
        if (drop == null && (abrupt || silentMillis >= 2 * BLOCK * slotMillis) && isUnusual(silentMillis, unixMillis)) {
            beginDrop(silentMillis, rate(), 0, nowMillis, unixMillis);
        }
    }

    private void addSlot(long requests) {
        double variation = variations[0];
        double expected = mean(0, BLOCK);
        if (expected > 0) {
            // A surge says little about gaps, so it is clipped. Slots with few requests say little at all.
            double difference = Math.min((double) requests - expected, 2 * expected + 3);
            double chance = expected * (1 + 1.0 / Math.min(size, BLOCK));
            double weight = Math.pow(expected / (expected + 10), 2);
            variationWeight = variationWeight * (1 - 1.0 / DAY) + weight;
            variation +=
                    weight / variationWeight * ((difference * difference - chance) / (expected * expected) - variation);
        }
        System.arraycopy(counts, 0, counts, 1, counts.length - 1);
        System.arraycopy(variations, 0, variations, 1, counts.length - 1);
        counts[0] = (float) requests;
        variations[0] = (float) variation;
        size = Math.min(counts.length, size + 1);
    }

    /** Traffic that jumps up from a lasting level may fall back to it, unless most days are as busy at this hour. */
    private void findBurst(long unixMillis) {
        double now = mean(0, 2);
        double before = mean(2, REFERENCE_MIN);
        if (size > BLOCK
                && before <= COLLAPSE_SHARE * now
                && Surprise.natsUnder(2 * before, 2 * now, VARIATION_MIN) >= NATS
                && (age < 3 * DAY
                        || habits.rate(unixMillis + WeekHistory.HOUR_MILLIS) * slotMillis < HIGH_SHARE * now)) {
            beginBurst(lasting(before));
        }
    }

    private void beginBurst(double level) {
        idleLevel = level;
        burstEndAge = age + BURST_MAX;
    }

    /** The part of a level, in requests per slot, that is expected to last. */
    private double lasting(double level) {
        return age < burstEndAge ? Math.min(level, idleLevel) : level;
    }

    private boolean isUnusual(long silentMillis, long unixMillis) {
        if (size < 3 || (size < HOUR && size * mean(0, size) < REQUESTS_MIN)) {
            return false;
        }
        // The newest slot may hold the beginning of this silence.
        double variation = Math.max(VARIATION_MIN, variations[1]);
        boolean steady = variation < STEADY_VARIATION;
        boolean lasting = silentMillis >= 2 * BLOCK * slotMillis;
        double missed = missed(silentMillis);
        double factor = SymptomLimits.RECORD_FACTOR * (steady ? 1 : 2);
        boolean improbable = steady
                ? Surprise.natsUnder(0, missed, variation) >= NATS
                : lasting && age >= DAY && missed >= SymptomLimits.EXPECTED_MIN;
        if (improbable && missed > factor * habits.missedRequests(unixMillis)) {
            return true;
        }
        // Timers and sparse traffic are judged by their longest gap alone.
        return lasting
                && age - emptySlots >= (steady ? 3 * HOUR : DAY)
                && silentMillis > (age < DAY ? 2 : 1) * SymptomLimits.RECORD_FACTOR * habits.gapMillis(unixMillis);
    }

    private void findCollapse(long nowMillis, long unixMillis) {
        for (int length = BLOCK; length <= COLLAPSE_MAX && size - length >= REFERENCE_MIN; length += BLOCK) {
            double now = mean(0, length);
            if (now > 2 * COLLAPSE_SHARE * mean(length, HOUR)) {
                continue;
            }
            double expected = Math.min(lasting(lowerQuartile(length)), habits.rate(unixMillis) * slotMillis);
            // Neighbouring blocks are not independent, so a longer time averages out only part of the variation.
            double variation = Math.max(VARIATION_MIN, variations[length + BLOCK]) / Math.sqrt((double) length / BLOCK);
            if (now <= COLLAPSE_SHARE * expected
                    && counts[length - 1] <= HIGH_SHARE * expected
                    && Surprise.natsUnder(now * length, expected * length, variation) >= NATS) {
                size -= length;
                System.arraycopy(counts, length, counts, 0, size);
                System.arraycopy(variations, length, variations, 0, size);
                beginDrop(length * slotMillis, expected / slotMillis, Math.round(now * length), nowMillis, unixMillis);
                return;
            }
        }
    }

    /** Of the blocks in an hour, so that the end of a surge is no collapse. */
    private double lowerQuartile(int from) {
        double[] blocks = new double[Math.min(HOUR, size - from) / BLOCK];
        Arrays.setAll(blocks, block -> mean(from + block * BLOCK, BLOCK));
        Arrays.sort(blocks);
        return blocks[blocks.length / 4];
    }

    private void beginDrop(long lastedMillis, double expectedRate, long requests, long nowMillis, long unixMillis) {
        drop = new Drop();
        drop.startMillis = nowMillis - lastedMillis;
        drop.excusedMillis = habits.stopMillis(unixMillis - lastedMillis);
        drop.expectedRate = expectedRate;
        drop.requests = requests;
    }

    /** Requests per millisecond before the present silence. */
    double rate() {
        return lasting(Math.min(mean(0, BLOCK), mean(0, COLLAPSE_MAX))) / slotMillis;
    }

    /** The requests that were expected in a silence. A rate predicts no more than a quarter of an hour. */
    private double missed(long silentMillis) {
        return rate() * Math.min(silentMillis, 3 * BLOCK * slotMillis);
    }

    private double mean(int from, int length) {
        int to = Math.min(size, from + length);
        double sum = 0;
        for (int slot = from; slot < to; slot++) {
            sum += counts[slot];
        }
        return to <= from ? 0 : sum / (to - from);
    }

    /** Whether the present silence is part of a drop. */
    boolean isMissed(long nowMillis) {
        return drop != null
                && nowMillis - silentSinceMillis >= (drop.requests == 0 ? gapMillisMin : 2 * BLOCK * slotMillis);
    }

    /** Whether the present silence is ordinary. That of a dead process is so only if earlier days had one like it. */
    Silence.Habit habit(boolean broken, long nowMillis, long unixMillis) {
        long silentMillis = nowMillis - silentSinceMillis;
        if (drop == null) {
            return broken && silentMillis > habits.gapMillisYesterday(unixMillis - silentMillis)
                    ? Silence.Habit.HABIT_UNKNOWN
                    : Silence.Habit.HABIT_QUIET;
        }
        if (nowMillis - drop.startMillis < drop.excusedMillis && (!broken || age >= DAY)) {
            return Silence.Habit.HABIT_QUIET;
        }
        return age - silentMillis / slotMillis >= DAY || isRipe(drop, nowMillis)
                ? Silence.Habit.HABIT_BUSY
                : Silence.Habit.HABIT_UNKNOWN;
    }

    private boolean isRipe(Drop current, long nowMillis) {
        long millis = nowMillis - current.startMillis;
        return millis >= Math.max(BLOCK * slotMillis, current.excusedMillis)
                && age - millis / slotMillis >= REFERENCE_MIN;
    }

    Optional<Shortfall> shortfall(long nowMillis) {
        return Optional.ofNullable(drop)
                .map(current -> Shortfall.newBuilder()
                        .setExpectedPerSecond((float) (1e3 * current.expectedRate))
                        .setRequestsPerSecond(
                                (float) (1e3 * current.requests / Math.max(1, nowMillis - current.startMillis)))
                        .setLastedMillis((int) Math.min(Integer.MAX_VALUE, nowMillis - current.startMillis))
                        .setRipe(isRipe(current, nowMillis))
                        .build());
    }
}
