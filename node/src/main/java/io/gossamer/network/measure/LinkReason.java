package io.gossamer.network.measure;

import io.gossamer.aggregate.link.WilsonInterval;
import java.util.Locale;

/**
 * Why a link is in its state. A link that is not well is judged at each tick, and its reason is seldom read: what was seen is kept,
 * and put into words for who asks.
 */
interface LinkReason {
    long TENTH_NANOS = 100_000_000;

    String text();

    /** Said once and for all. */
    record Said(String text) implements LinkReason {}

    /** @param probes settled lately, {@code lost} of them lost */
    record Loss(int lost, int probes) implements LinkReason {
        @Override
        public String text() {
            double low = WilsonInterval.of(lost, probes).low();
            return String.format(
                    Locale.ROOT, "%d of the last %d probes lost (%.1f %% or more)", lost, probes, 100 * low);
        }
    }

    /** @param lost in a row */
    record Silence(int lost, long nanos) implements LinkReason {
        @Override
        public String text() {
            // by hand: all members say it of a dead one at the same moment, and to format their first number takes each
            // of them 15 ms
            long tenths = (nanos + TENTH_NANOS / 2) / TENTH_NANOS;
            return lost + " consecutive probes lost, no reply for " + tenths / 10 + "." + tenths % 10 + " s";
        }
    }

    /** Nothing has come of any probe for so long. */
    record Nothing(long nanos) implements LinkReason {
        @Override
        public String text() {
            return "no probe completed for " + nanos / 1_000_000_000 + " s";
        }
    }
}
