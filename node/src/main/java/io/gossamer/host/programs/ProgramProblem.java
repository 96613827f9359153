package io.gossamer.host.programs;

import io.gossamer.inventory.HostRule;
import io.gossamer.proto.HostCondition;

/**
 * What is wrong with a program.
 *
 * @param onsetNanos when it began, on the monotonic clock
 * @param outOfMemory whether the kernel killed it
 * @param killed whether something else killed it, so that a full disk is not the cause
 * @param uid the user that it runs as; -1 if unknown
 */
public record ProgramProblem(HostCondition condition, long onsetNanos, boolean outOfMemory, boolean killed, int uid) {
    /** Whether it may be a planned stop. */
    boolean isWarning() {
        return condition.getRule().equals(HostRule.PROGRAM_EXITED.label());
    }
}
