package io.gossamer.detect;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import java.util.Map;
import java.util.TreeMap;

/**
 * Two nodes and what lies between them, whichever way: the key of every link alert. A probe needs both directions, so one cut
 * direction shows at both ends, and two alerts for it would be one too many.
 */
public record Pair(NodeId low, NodeId high) implements Comparable<Pair> {
    /** Which way the trouble lies, as far as both ends together can tell. */
    public enum Direction {
        FORWARD,
        REVERSE,
        BOTH,
        UNKNOWN;

        /** As the other end sees it. */
        public Direction reversed() {
            return this == FORWARD ? REVERSE : this == REVERSE ? FORWARD : this;
        }

        /** Two names, and which way as an arrow. */
        public String subject(String low, String high) {
            return switch (this) {
                case FORWARD -> low + " → " + high;
                case REVERSE -> high + " → " + low;
                case BOTH -> low + " ↔ " + high;
                case UNKNOWN -> low + " – " + high;
            };
        }

        /** That nothing gets through, as a sentence without its end. */
        public String words(String low, String high) {
            return switch (this) {
                case FORWARD -> "no packets get from %s to %s; the reverse direction works".formatted(low, high);
                case REVERSE -> "no packets get from %s to %s; the reverse direction works".formatted(high, low);
                case BOTH -> "no connectivity between %s and %s in either direction".formatted(low, high);
                case UNKNOWN ->
                    "no probe between %s and %s is answered; the failing direction is unknown".formatted(low, high);
            };
        }

        /** What an alert about two ends is found by, and grouped by. */
        public Map<String, String> labels(String low, String high) {
            TreeMap<String, String> labels = new TreeMap<>();
            labels.put("from", this == REVERSE ? high : low);
            labels.put("to", this == REVERSE ? low : high);
            labels.put(
                    "direction",
                    switch (this) {
                        case FORWARD, REVERSE -> "one_way";
                        case BOTH -> "both";
                        case UNKNOWN -> "unknown";
                    });
            return labels;
        }
    }

    /** Of a link in either direction. */
    public static Pair of(LinkId link) {
        return link.from().compareTo(link.to()) < 0
                ? new Pair(link.from(), link.to())
                : new Pair(link.to(), link.from());
    }

    /** Of a {@link #key}; throws a RuntimeException on anything else, which is a bug. */
    public static Pair parse(String key) {
        int bar = key.indexOf('|');
        return new Pair(NodeId.parse(key.substring(0, bar)), NodeId.parse(key.substring(bar + 1)));
    }

    /** What an alert about it is kept by: both ids and a bar. */
    public String key() {
        return low + "|" + high;
    }

    /** low → high: FORWARD is along it. */
    public LinkId forward() {
        return new LinkId(low, high);
    }

    /** high → low: REVERSE is along it. */
    public LinkId reverse() {
        return new LinkId(high, low);
    }

    /** Both names, and which way as an arrow. */
    public String subject(MeshPicture picture, Direction direction) {
        return direction.subject(picture.nameOf(low), picture.nameOf(high));
    }

    /** What an alert about it is found by, and grouped by. */
    public Map<String, String> labels(MeshPicture picture, Direction direction) {
        return direction.labels(picture.nameOf(low), picture.nameOf(high));
    }

    @Override
    public int compareTo(Pair other) {
        int byLow = low.compareTo(other.low);
        return byLow != 0 ? byLow : high.compareTo(other.high);
    }
}
