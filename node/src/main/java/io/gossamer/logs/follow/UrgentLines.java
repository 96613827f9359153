package io.gossamer.logs.follow;

import io.gossamer.telemetry.attributes.LogAttributes;
import io.gossamer.telemetry.query.Templates;
import io.opentelemetry.proto.logs.v1.LogRecordOrBuilder;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Recognises the lines that alerts wait for: errors and requests. A test of their bytes spares nearly all other lines the parser. Pure. */
final class UrgentLines {
    /** Parts of the names of levels, of a request line and of a status field, and the levels of pino and MongoDB. Case is ignored. */
    static final List<String> MARKERS = List.of(
            "erro", "eror", "ail:", " err", "=err", "\"err", "[err", "fata", "crit", "emer", "aler", "pani", "vere",
            "xcep", "ttp/", "tus\"", "tus\\", "\":50", "\":60", ":\"e\"", ":\"f\"");

    private static final int CASE = 0x20202020;
    private static final int SLOT_BITS = 14;

    /** A bit for each marker's slot. */
    private static final long[] SLOTS = new long[(1 << SLOT_BITS) / Long.SIZE];

    private static final Set<Integer> GRAMS = new HashSet<>();

    static {
        for (String marker : MARKERS) {
            int gram = marker.chars().reduce(0, (before, next) -> before << Byte.SIZE | next) | CASE;
            GRAMS.add(gram);
            SLOTS[slot(gram) >>> 6] |= 1L << slot(gram);
        }
    }

    private UrgentLines() {}

    private static int slot(int gram) {
        return (gram * 0x9E3779B1) >>> (Integer.SIZE - SLOT_BITS);
    }

    /** Whether a line is worth parsing. */
    static boolean hasMarker(byte[] bytes, int from, int to) {
        int window = 0;
        for (int at = from; at < to; at++) {
            window = window << Byte.SIZE | (bytes[at] & 0xff);
            int slot = slot(window | CASE);
            if ((SLOTS[slot >>> 6] & (1L << slot)) != 0 && GRAMS.contains(window | CASE)) {
                return true;
            }
        }
        return false;
    }

    static boolean isUrgent(LogRecordOrBuilder log) {
        return log.getSeverityNumberValue() >= Templates.ERROR || isRequest(log);
    }

    static boolean isRequest(LogRecordOrBuilder log) {
        return LogAttributes.isRequest(log.getAttributesList());
    }
}
