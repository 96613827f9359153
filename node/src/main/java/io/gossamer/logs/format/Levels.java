package io.gossamer.logs.format;

import io.gossamer.telemetry.attributes.LogAttributes;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Maps the names of levels to OTLP's severity numbers. */
public final class Levels {
    static final int WARN = 13;
    static final int ERROR = 17;

    private static final Map<String, Integer> NUMBERS = new HashMap<>();
    private static final List<String> SYSLOG =
            List.of("emerg", "alert", "crit", "error", "warning", "notice", "info", "debug");

    static {
        add(1, "trace", "trc", "trce", "verbose", "finest", "finer");
        add(5, "debug", "dbg", "dbug", "fine");
        add(9, "info", "inf", "information", "log", "note");
        add(10, "notice");
        add(WARN, "warn", "wrn", "warning");
        add(ERROR, "error", "err", "eror", "severe");
        add(21, "fatal", "ftl", "crit", "critical");
        add(22, "alert");
        add(23, "emerg", "emergency", "panic", "pnc");
    }

    private Levels() {}

    private static void add(int number, String... words) {
        for (String word : words) {
            NUMBERS.put(word, number);
        }
    }

    public static boolean isLevel(String word) {
        return NUMBERS.containsKey(word.strip().toLowerCase(Locale.ROOT));
    }

    /** Layouts often pad a level to a fixed width. */
    public static boolean set(LogRecord.Builder log, String padded) {
        String word = padded.strip();
        Integer number = NUMBERS.get(word.toLowerCase(Locale.ROOT));
        if (number != null) {
            log.setSeverityNumberValue(number).setSeverityText(word);
        }
        return number != null;
    }

    /** Sets syslog's severity, unless that is only the default for a program's output and the message has its own. A request keeps its level. */
    public static void setFromSyslog(LogRecord.Builder log, int severity) {
        if (log.getSeverityNumberValue() == 0
                || (severity != 5 && severity != 6 && !LogAttributes.isRequest(log.getAttributesList()))) {
            set(log, SYSLOG.get(severity));
        }
    }
}
