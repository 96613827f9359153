package io.gossamer.calls.query;

import io.gossamer.proto.CallFailures;
import java.util.List;
import java.util.Locale;

/** How a call ended. */
enum Outcome {
    SUCCESS(false),
    REFUSED(true),
    UNREACHABLE(true),
    HANDSHAKE(true),
    DROPPED(true),
    ERROR(true),
    REJECTED(false),
    ABANDONED(false),
    /** It was not seen, or is of a kind that only a later release knows. */
    UNKNOWN(false);

    static final List<Outcome> ALL = List.of(values());

    /** Whether it counts against the server. */
    final boolean failed;

    /** In series and in the API. */
    final String label = name().toLowerCase(Locale.ROOT);

    Outcome(boolean failed) {
        this.failed = failed;
    }

    static Outcome of(CallFailures.Kind kind) {
        return switch (kind) {
            case REFUSED -> REFUSED;
            case UNREACHABLE -> UNREACHABLE;
            case HANDSHAKE -> HANDSHAKE;
            case DROPPED -> DROPPED;
            case ERROR -> ERROR;
            case REJECTED -> REJECTED;
            case ABANDONED -> ABANDONED;
            default -> UNKNOWN;
        };
    }

    static Outcome of(String label) {
        return ALL.stream().filter(each -> each.label.equals(label)).findAny().orElse(UNKNOWN);
    }
}
