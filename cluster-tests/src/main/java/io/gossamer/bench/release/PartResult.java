package io.gossamer.bench.release;

import com.google.gson.JsonObject;
import java.util.Locale;
import java.util.Optional;

/**
 * A run of a part that produced its figures. It is stored as {@code result.json}.
 *
 * @param version the version of Gossamer at that commit
 * @param startedAt an ISO 8601 instant
 * @param exitCode 1 if the benchmark itself found a miss
 * @param figures the benchmark's last line
 */
record PartResult(
        String commit,
        String version,
        String command,
        String startedAt,
        long seconds,
        String machine,
        Load load,
        int exitCode,
        JsonObject figures) {
    private static final double STOLEN_SHARE_MAX = 0.05;
    private static final double STOLEN_SHARE_IN_A_MINUTE_MAX = 0.10;

    /** What else the machine did. The stolen shares are of the time of all its CPUs. */
    record Load(double otherCoresBefore, double otherCoresAfter, double stolenShare, double stolenShareInWorstMinute) {}

    String date() {
        return startedAt.substring(0, startedAt.indexOf('T'));
    }

    /** Why its timings are doubtful, as a clause; empty if nothing disturbed it. */
    Optional<String> disturbance() {
        if (load.otherCoresBefore() > Machine.OTHER_CORES_MAX) {
            return clause("other programs used %.1f cores when it began", load.otherCoresBefore());
        }
        if (load.otherCoresAfter() > Machine.OTHER_CORES_MAX) {
            return clause("other programs used %.1f cores when it ended", load.otherCoresAfter());
        }
        if (load.stolenShare() > STOLEN_SHARE_MAX) {
            return clause("the hypervisor withheld %.1f%% of the CPU time", 100 * load.stolenShare());
        }
        if (load.stolenShareInWorstMinute() > STOLEN_SHARE_IN_A_MINUTE_MAX) {
            return clause(
                    "the hypervisor withheld %.0f%% of the CPU time in one minute",
                    100 * load.stolenShareInWorstMinute());
        }
        return Optional.empty();
    }

    private static Optional<String> clause(String format, double value) {
        return Optional.of(String.format(Locale.ROOT, format, value));
    }
}
