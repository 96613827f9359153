package io.gossamer.host.programs;

import io.gossamer.text.Escape;
import java.util.List;
import java.util.Set;

/**
 * How a process ended.
 *
 * @param detail such as "signal 11" or "status 1"; may be empty
 */
record Exit(Kind kind, String detail) {
    static final Exit UNKNOWN = new Exit(Kind.UNKNOWN, "");
    static final String UNIT_FAILED = "its unit failed";
    static final Exit PLANNED = new Exit(Kind.PLANNED, "");
    static final Exit KILLED = new Exit(Kind.CRASH, "signal 9");
    static final Exit OUT_OF_MEMORY = new Exit(Kind.CRASH, "out of memory");

    /** SIGHUP, SIGINT, SIGQUIT and SIGTERM, with which people and supervisors ask a server to stop. */
    private static final Set<Integer> STOP_SIGNALS = Set.of(1, 2, 3, 15);

    enum Kind {
        PLANNED,
        CRASH,
        UNKNOWN
    }

    /** Learns how processes end. */
    interface Source {
        /** Must be called while the process runs. */
        void watch(ProcessEntry process);

        /** May be unknown at first and known a little later. */
        Exit of(ProcessEntry process);

        void release(ProcessEntry process);

        /** Whether this host's API server has stopped answering. */
        default boolean isKubernetesDown() {
            return false;
        }

        /** Whether the alert of its workload says more than that it is stuck. */
        default boolean isInTroubleOnPlatform(Scope scope) {
            return false;
        }

        /** Whether it is a container that its platform replaces, or whose engine is watched. */
        default boolean isKnownToPlatform(Scope scope) {
            return !scope.pod().isEmpty();
        }

        /** Whether its pod has been deleted, or the alerts about workloads speak for it. */
        default boolean isLeftToPlatform(Scope scope) {
            return false;
        }
    }

    /** From a status as wait(2) returns it. Runtimes and shells pass on a signal as 128 plus its number. */
    static Exit ofStatus(int status) {
        int signal = status & 0x7f;
        int code = (status >> 8) & 0xff;
        if (signal != 0) {
            return STOP_SIGNALS.contains(signal) ? PLANNED : new Exit(Kind.CRASH, "signal " + signal);
        }
        return code == 0 || STOP_SIGNALS.contains(code - 128) ? PLANNED : new Exit(Kind.CRASH, "status " + code);
    }

    /** A unit that is active says nothing about an earlier process. */
    static Exit ofUnit(UnitState unit) {
        String result = unit.get("Result");
        String status = unit.get("ExecMainStatus");
        return switch (result) {
            case "" -> UNKNOWN;
            case "success" ->
                List.of("inactive", "deactivating", "activating").contains(unit.get("ActiveState")) ? PLANNED : UNKNOWN;
            case "oom-kill" -> OUT_OF_MEMORY;
            case "signal", "core-dump" -> new Exit(Kind.CRASH, "signal " + status);
            case "exit-code" ->
                status.matches("\\d{1,3}") && !status.equals("0")
                        ? ofStatus(Integer.parseInt(status) << 8)
                        : new Exit(Kind.CRASH, UNIT_FAILED);
            default -> new Exit(Kind.CRASH, UNIT_FAILED + ": " + Escape.truncate(result, 40));
        };
    }
}
