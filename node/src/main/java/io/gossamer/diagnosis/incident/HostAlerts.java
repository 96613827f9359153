package io.gossamer.diagnosis.incident;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.inventory.HostRule;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Product;
import io.gossamer.topology.WorkloadName;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** Relates the alerts about a host's resources and programs to causes. */
final class HostAlerts {
    /** These stop a program at once. The others, such as a clock or a disk that is filling, seldom explain an outage. */
    private static final List<String> BREAKING =
            List.of("host_disk_full", "host_read_only", "host_memory", "host_oom_kill", "host_table_full");

    /** A shortage that began this long before or after the trouble is about something else. */
    private static final long APART_MILLIS_MAX = Duration.ofMinutes(2).toMillis();

    /** The same for a program that only the time ties to the trouble. Its alert begins within seconds of its fault. */
    private static final long PROGRAM_APART_MILLIS_MAX = Duration.ofSeconds(20).toMillis();

    /** A shortage that set the trouble off shows in the host's next sample. */
    private static final long SAMPLE_LAG_MILLIS_MAX = Duration.ofSeconds(30).toMillis();

    /** A shortage that begins later than this, even by a slow sample, has not set the trouble off. */
    private static final long LATER_MILLIS_MAX = Duration.ofSeconds(45).toMillis();

    /** A kill is seen after it has happened, but its first failed request may be a little later still. */
    private static final long KILL_LEAD_MILLIS_MAX = Duration.ofSeconds(10).toMillis();

    private HostAlerts() {}

    /**
     * Whether the alert reports the fault of the cause, or what led to it.
     *
     * @param services names of the services that send spans
     */
    static boolean reports(AlertRecord alert, Cause cause, Predicate<String> services) {
        CauseSuspect suspect = cause.suspect();
        if (List.of(Cause.LOAD, Cause.NETWORK).contains(suspect.getKind())) {
            return false;
        }
        if (alert.containsLabels("workload_kind")) {
            return WorkloadAlerts.reports(alert, cause);
        }
        boolean there = suspect.getNodesList().contains(alert.getLabelsOrDefault("node", ""));
        long apartMillis = Math.abs(alert.getPendingAt().getWallUnixMillis() - Timestamps.toMillis(suspect.getOnset()));
        String program = alert.getLabelsOrDefault("program", "");
        boolean named = there
                && !suspect.getKind().equals(Cause.DEPENDENCY)
                && program.equals(
                        suspect.getKind().equals(Cause.PROGRAM)
                                ? cause.locus().entity().name()
                                : cause.service().name());
        if (BREAKING.contains(alert.getRule()) || (named && alert.getRule().equals("host_cpu"))) {
            // A release or a flag that is known to have set the trouble off is not the host's doing.
            boolean triggered = suspect.getKind().equals(Cause.VERSION)
                    || suspect.getAttributesMap().keySet().stream().anyMatch(key -> key.startsWith(Cause.FLAG));
            long laterMillis = alert.getPendingAt().getWallUnixMillis() - cause.sinceMillis();
            return there
                    && laterMillis <= LATER_MILLIS_MAX
                    && ((apartMillis <= APART_MILLIS_MAX && (named || (!triggered && fitsShortage(alert, cause))))
                            || (apartMillis <= Inquiry.HISTORY_MILLIS && isOwnDisk(alert, cause)));
        }
        if (!alert.getRule().startsWith("program_")
                || WorkloadName.areOfTwoNamespaces(
                        program, cause.locus().entity().name())) {
            return false;
        }
        // A program that ends long after it began to fail in another way has a second fault.
        if (SymptomAlerts.isFailedProgram(alert)
                && !cause.mayHaveBeenKilled()
                && !TrackedCauses.kind(suspect).equals(TrackedCauses.DOWN)
                && alert.getPendingAt().getWallUnixMillis() - cause.sinceMillis() > LATER_MILLIS_MAX) {
            return false;
        }
        if (there
                && alert.containsLabels(HostRule.PROGRAMS_LABEL)
                && List.of(alert.getLabelsOrThrow(HostRule.PROGRAMS_LABEL).split(", "))
                        .contains(cause.locus().entity().name())) {
            return true; // it was stopped with the unit that failed
        }
        List<String> ports = List.of(alert.getLabelsOrDefault("ports", "").split(","));
        boolean called = cause.ports().stream().map(String::valueOf).anyMatch(ports::contains);
        // A dependency that is called by name may not be known to run on any node.
        if (named || (called && (there || (suspect.getNodesCount() == 0 && apartMillis <= APART_MILLIS_MAX)))) {
            return true;
        }
        // A service behind a proxy is called at another port than its own, and its program may have no better name than
        // its runtime.
        boolean gone = suspect.getMechanism().isEmpty()
                && (cause.silent() || suspect.getSymptom().equals("absence"));
        boolean otherKind = suspect.getKind().equals(Cause.DEPENDENCY)
                ? !cause.ports().isEmpty()
                : Entity.instance("", program).role() == Product.Role.STORE;
        return there && gone && apartMillis <= PROGRAM_APART_MILLIS_MAX && !otherKind && !services.test(program);
    }

    /** Whichever pages first hides the other, so the same host and about the same time are not enough. */
    private static boolean fitsShortage(AlertRecord alert, Cause cause) {
        CauseSuspect suspect = cause.suspect();
        if (isEarlierKill(alert, Timestamps.toMillis(suspect.getOnset()))) {
            return false;
        }
        // A program that says that it is full has not been killed. Only its platform can report both.
        boolean fitsLimit = !alert.getRule().equals("host_oom_kill")
                || suspect.getEvidenceList().stream()
                        .anyMatch(each -> each.getSignal().equals("platform"));
        if (suspect.getKind().equals(Cause.HOST) || (cause.isAtLimit() && fitsLimit)) {
            return true;
        }
        if (cause.isFrozen()
                || ((cause.mayHaveBeenKilled()
                                || WorkloadName.hasNamespace(
                                        cause.locus().entity().name()))
                        && isDiskOfOthers(alert, cause))) {
            return false;
        }
        boolean guess = !cause.isConfident() && !suspect.getMechanism().isEmpty();
        long laterMillis = alert.getPendingAt().getWallUnixMillis() - Timestamps.toMillis(suspect.getOnset());
        return !guess
                && laterMillis <= SAMPLE_LAG_MILLIS_MAX
                && (!alert.getRule().equals("host_oom_kill") || cause.mayHaveBeenKilled());
    }

    /** The alert of an OOM kill stays open for minutes, but the kill took effect at once. A further kill renews its text. */
    static boolean isEarlierKill(AlertRecord alert, long onsetMillis) {
        long killMillis = Math.max(
                alert.getPendingAt().getWallUnixMillis(), alert.getDescribedAt().getWallUnixMillis());
        return alert.getRule().equals("host_oom_kill") && onsetMillis - killMillis > KILL_LEAD_MILLIS_MAX;
    }

    /** Whether a file system is known to hold the files of other programs than the guilty one. */
    private static boolean isDiskOfOthers(AlertRecord alert, Cause cause) {
        return cause.suspect().getKind().equals(Cause.PROGRAM)
                && !holders(alert).isEmpty()
                && !holders(alert).contains(cause.locus().entity().name());
    }

    /** A program runs into its full disk only with its next write, which can be much later. */
    private static boolean isOwnDisk(AlertRecord alert, Cause cause) {
        return !alert.hasClearSince()
                && Mechanism.of(cause.suspect())
                        .filter(List.of(Mechanism.LIMIT, Mechanism.ERROR)::contains)
                        .isPresent()
                && holders(alert).contains(cause.locus().entity().name());
    }

    private static List<String> holders(AlertRecord alert) {
        String names = alert.getLabelsOrDefault(HostRule.PROGRAMS_LABEL, alert.getLabelsOrDefault("program", ""));
        return alert.containsLabels("mount") && !names.isEmpty() ? List.of(names.split(", ")) : List.of();
    }
}
