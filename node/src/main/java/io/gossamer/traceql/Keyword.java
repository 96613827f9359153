package io.gossamer.traceql;

import java.util.Locale;

/** The values of the status and kind intrinsics. */
enum Keyword {
    UNSET(Type.STATUS),
    OK(Type.STATUS),
    ERROR(Type.STATUS),
    UNSPECIFIED(Type.KIND),
    INTERNAL(Type.KIND),
    SERVER(Type.KIND),
    CLIENT(Type.KIND),
    PRODUCER(Type.KIND),
    CONSUMER(Type.KIND);

    final Type type;

    Keyword(Type type) {
        this.type = type;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
