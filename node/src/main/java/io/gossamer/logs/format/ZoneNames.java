package io.gossamer.logs.format;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The abbreviations of the time zone database. The JDK gives each only one meaning, and loads locale data to do so. */
final class ZoneNames {
    private static final String TABLE = """
            -11:00 SST
            -10:00 HST
            -09:00 AKST HDT
            -08:00 PST AKDT
            -07:00 MST PDT
            -06:00 CST MDT
            -05:00 EST CDT CST
            -04:00 AST EDT CDT
            -03:30 NST
            -03:00 ADT BRT ART
            -02:30 NDT
            +00:00 UTC GMT WET
            +01:00 CET MET BST IST WEST WAT
            +02:00 EET CEST MEST IST SAST CAT
            +03:00 EEST MSK IDT EAT
            +03:30 IRST
            +04:30 AFT
            +05:00 PKT
            +05:30 IST
            +05:45 NPT
            +06:30 MMT
            +07:00 WIB ICT
            +08:00 CST HKT AWST PST WITA SGT
            +09:00 JST KST WIT
            +09:30 ACST
            +10:00 AEST ChST
            +10:30 ACDT
            +11:00 AEDT
            +12:00 NZST
            +13:00 NZDT
            """;
    private static final Map<String, List<ZoneId>> ABBREVIATIONS = new HashMap<>();
    private static final Set<Long> OFFSET_SECONDS = new HashSet<>();
    private static final Set<String> REGIONS = ZoneId.getAvailableZoneIds();

    static {
        TABLE.lines().map(line -> new Cursor(line, 0)).forEach(row -> {
            ZoneOffset offset = ZoneOffset.of(row.word());
            OFFSET_SECONDS.add((long) offset.getTotalSeconds());
            while (row.hasMore()) {
                ABBREVIATIONS
                        .computeIfAbsent(row.word(), name -> new ArrayList<>())
                        .add(offset);
            }
        });
    }

    private ZoneNames() {}

    /** What a word such as EST or Europe/Berlin may mean. */
    static List<ZoneId> meanings(String word) {
        return word.contains("/") && REGIONS.contains(word)
                ? List.of(ZoneId.of(word))
                : ABBREVIATIONS.getOrDefault(word, List.of());
    }

    static boolean isInUse(long offsetSeconds) {
        return (offsetSeconds % 3600 == 0 && Math.abs(offsetSeconds) <= 14 * 3600)
                || OFFSET_SECONDS.contains(offsetSeconds);
    }
}
