package io.gossamer.calls.protocol;

import io.gossamer.proto.CallFailures;
import java.util.Set;

/** Reads PostgreSQL's ErrorResponse. Of its fields, only the SQLSTATE and the primary message are used, because the detail holds rows. */
final class PostgresError {
    /** Connections, resources, an operator's action, the system, the configuration file and internal errors. */
    private static final Set<String> SERVER_CLASSES = Set.of("08", "53", "57", "58", "F0", "XX");

    /** A read-only transaction, and a lock that was not granted in time. */
    private static final Set<String> SERVER_STATES = Set.of("25006", "55P03");

    private static final String CANCELED = "57014";
    private static final String IDLE_SESSION = "57P05";
    private static final String PROTOCOL_VIOLATION = "08P01";
    private static final int STATE_LENGTH = 5;
    private static final int READY_LENGTH = 6;

    private PostgresError() {}

    /** The server sends this in the format of version 2, whatever the client speaks. */
    static boolean isFailureToFork(Segment data) {
        return data.has(0, "Ecould not fork new process");
    }

    static void failToFork(Segment data, Turn turn) {
        turn.fail(CallFailures.Kind.ERROR, "fork", () -> ErrorText.of(data, 1, data.find('\n', 1)));
    }

    /** Where the messages' boundaries are not known, the offset of an error with which the segment ends, or -1. */
    static int findAtEnd(Segment data) {
        for (int at = 0; at < data.captured(); at = data.find('E', at + 1)) {
            long rest = data.length() - (at + 1 + data.u32(at + 1));
            if (data.u8(at) == 'E'
                    && (rest == 0 || rest == READY_LENGTH)
                    && (data.has(at + Postgres.HEADER, "SERROR\0") || data.has(at + Postgres.HEADER, "SFATAL\0"))) {
                return at;
            }
        }
        return -1;
    }

    /** Returns whether it was a failure. */
    static boolean fail(Segment data, int at, Turn turn) {
        int code = field(data, at, 'C');
        if (data.u8(at + Postgres.HEADER) != 'S' || !isState(data, code) || data.u8(code + STATE_LENGTH) != 0) {
            boolean cut = Postgres.end(data, at) > data.captured() && data.has(at + Postgres.HEADER, "SERROR");
            if (cut) {
                turn.fail(CallFailures.Kind.REJECTED, "");
            }
            return cut;
        }
        String state = data.text(code, code + STATE_LENGTH);
        if (state.equals(IDLE_SESSION)) {
            return false;
        }
        CallFailures.Kind kind = isServers(data, at, state) ? CallFailures.Kind.ERROR : CallFailures.Kind.REJECTED;
        turn.fail(kind, state, () -> text(data, at, state));
        return true;
    }

    private static boolean isState(Segment data, int at) {
        for (int i = at; i < at + STATE_LENGTH; i++) {
            if (!data.isDigit(i) && (data.u8(i) < 'A' || data.u8(i) > 'Z')) {
                return false;
            }
        }
        return true;
    }

    /** The offset of a field's value, or -1. */
    private static int field(Segment data, int message, char type) {
        int end = Postgres.end(data, message);
        for (int at = message + Postgres.HEADER; at < end && data.u8(at) > 0; at = data.find('\0', at) + 1) {
            if (data.u8(at) == type) {
                return at + 1;
            }
        }
        return -1;
    }

    private static boolean isServers(Segment data, int at, String state) {
        return switch (state) {
            case CANCELED -> says(data, at, "timeout");
            // PgBouncer gives this state to all of its errors, and names no routine.
            case PROTOCOL_VIOLATION ->
                field(data, at, 'R') < 0 && !says(data, at, "auth") && !says(data, at, "no such");
            default -> SERVER_STATES.contains(state) || SERVER_CLASSES.contains(state.substring(0, 2));
        };
    }

    private static boolean says(Segment data, int at, String word) {
        int message = field(data, at, 'M');
        return message >= 0 && data.contains(word, message, data.find('\0', message));
    }

    /** An application's own messages can hold values in any form, so they are left out. */
    private static String text(Segment data, int at, String state) {
        int message = field(data, at, 'M');
        int routine = field(data, at, 'R');
        int context = field(data, at, 'W');
        // A long detail can hide the fields that show where the message comes from.
        boolean raised = state.startsWith("P0")
                || state.startsWith("38")
                || (routine >= 0 ? data.has(routine, "exec_stmt_raise") : context >= 0);
        boolean mayBeRaised = routine < 0 && Postgres.end(data, at) > data.captured() && !isServers(data, at, state);
        if (message < 0 || raised || mayBeRaised) {
            return "";
        }
        int end = data.find('\0', message);
        // After a colon, the messages about data repeat it.
        return ErrorText.of(data, message, state.startsWith("22") ? Math.min(end, data.find(':', message)) : end);
    }
}
