package io.gossamer.control;

import io.gossamer.proto.TargetRecord;

/** Size limits of the replicated target list. They are part of the state machine, so every voter must use the same values. */
public final class TargetLimits {
    /** One target without options. */
    public static final int BASIC_BYTES_MAX = 4_096;
    /** One target with its body, headers and certificates. */
    public static final int EXTENDED_BYTES_MAX = 64 << 10;
    /** All targets together. */
    public static final int TOTAL_BYTES_MAX = 3 << 20;

    /** The limits from the first command marked {@code many_targets} on. */
    public static final int MANY_TARGETS_MAX = 10_000;

    public static final int MANY_TOTAL_BYTES_MAX = 8 << 20;

    private TargetLimits() {}

    /** What a target counts towards the total, the same before and after it is applied. */
    public static int bytes(TargetRecord target) {
        return target.toBuilder().clearAt().build().getSerializedSize();
    }
}
