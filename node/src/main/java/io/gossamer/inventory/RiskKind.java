package io.gossamer.inventory;

import io.gossamer.proto.Risk;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** What a {@link Risk} is about. Among risks without a date, this is their order. */
@NullMarked
public enum RiskKind {
    ARRAY,
    DATABASE,
    DISK,
    PROGRAM,
    CERTIFICATE,
    UNIT,
    JOB,
    REBOOT,
    UNWATCHED;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Starts a risk of this kind. */
    public Risk.Builder of(String node, String subject, String step) {
        return Risk.newBuilder()
                .setKind(label())
                .setNode(node)
                .setSubject(subject)
                .setStep(step);
    }
}
