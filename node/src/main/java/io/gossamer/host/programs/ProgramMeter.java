package io.gossamer.host.programs;

import io.gossamer.core.os.Cgroups;
import io.gossamer.core.os.ProcFiles;
import io.gossamer.history.hosts.ProgramSamples;
import io.gossamer.proto.ProgramSample;
import io.gossamer.text.Escape;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Adds up what each program uses in a period. Scans miss most short-lived processes, so whatever the control group of a unit, container
 * or login has used beyond its known processes is charged to that group's main program. For one thread.
 */
@NullMarked
final class ProgramMeter {
    static final Duration PERIOD = Duration.ofMinutes(1);

    private static final String LOGINS = "(logins)";
    private static final int GROUPS_MAX = 2_048;
    private static final int NAME_LENGTH_MAX = 100;

    /** A younger process counts under its group. A younger group is read at every scan, because its counters vanish with it. */
    private static final long YOUNG_MILLIS = 60_000;

    /** A group that is back within this time has restarted. */
    private static final long REMEMBERED_MILLIS = 120_000;

    interface Names {
        String of(Family family);

        /** Whether a timer starts this service. */
        boolean isJob(String unit);
    }

    /** What a scan found. {@code restarts} has each server's count since the daemon started, by its name. */
    record Scan(List<Family> families, Set<ProcessEntry> serving, Map<String, Integer> restarts) {}

    private static final class Group {
        final String path;
        final Scope scope;
        String owner;
        long createdMillis;
        long seenMillis;

        /** Whether a group below it is counted too. Its own counters include that one's. */
        boolean nested;

        Cgroups.@Nullable Totals last;

        /** Whether its counters began at zero since the last reading. */
        boolean fresh;

        // Of the open period.
        double cpuSeconds;
        long readBytes;
        long writtenBytes;
        int restarts;

        Group(String path, long nowMillis) {
            this.path = path;
            scope = Scope.of(path, 0);
            String unit = InstanceNames.withoutConnection(scope.unit());
            owner = !scope.container().isEmpty()
                    ? "container " + scope.shortContainer()
                    : unit.isEmpty()
                            ? LOGINS
                            : unit.matches("run-[upr][\\da-fi-]+\\.service")
                                    ? "systemd-run"
                                    : KnownPrograms.ofUnit(unit);
            createdMillis = nowMillis - YOUNG_MILLIS;
            seenMillis = nowMillis;
        }

        boolean countsIo() {
            return last != null && last.io().isPresent() && !nested;
        }
    }

    /** The counters of a process at the last full scan. */
    private static final class Counted {
        long cpuTicks;
        boolean ioForbidden;
        String ioFile = "";
        long readBytes;
        long writtenBytes;
    }

    private final ProcFiles proc;
    private final Cgroups cgroups;
    private final ProcessTable table;
    private final Names names;
    private final Map<String, Group> groups = new HashMap<>();
    private final Map<ProcessEntry, Counted> counted = new HashMap<>();
    private final Map<String, ProgramSample.Builder> open = new HashMap<>();
    private final Map<String, LongSummaryStatistics> memory = new HashMap<>();
    private Map<String, Integer> restarts = Map.of();
    private boolean started;
    private long openedMillis;
    private long fullScanMillis;

    ProgramMeter(ProcFiles proc, Cgroups cgroups, ProcessTable table, Names names) {
        this.proc = proc;
        this.cgroups = cgroups;
        this.table = table;
        this.names = names;
    }

    /**
     * Call it at every scan. Times are monotonic.
     *
     * @param created the groups of services that have started since the last call
     */
    void readShortRuns(Collection<String> created, long nowMillis) {
        for (String path : created) {
            group(path, nowMillis).ifPresent(group -> {
                group.createdMillis = nowMillis;
                group.fresh = group.last == null;
            });
        }
        for (Group group : groups.values()) {
            if (nowMillis - group.createdMillis < YOUNG_MILLIS) {
                read(group, nowMillis);
            }
        }
    }

    /** Call it after each full scan. Returns the samples of a period that has ended, or none. */
    List<ProgramSample> add(Scan scan, Duration period, long nowMillis) {
        // Scans come a little late or early.
        boolean closing = started && nowMillis - openedMillis >= period.toMillis() * 9 / 10;
        Map<String, List<Family>> byGroup =
                scan.families().stream().collect(Collectors.groupingBy(family -> groupPath(family.scope())));
        Set<String> parents = new HashSet<>();
        for (String path : byGroup.keySet()) {
            for (int slash = path.lastIndexOf('/'); slash > 0; slash = path.lastIndexOf('/', slash - 1)) {
                parents.add(path.substring(0, slash));
            }
        }
        Map<String, Long> resident = new HashMap<>();
        byGroup.forEach((path, families) -> {
            Group group = path.isEmpty() ? null : group(path, nowMillis).orElse(null);
            if (group != null) {
                group.nested = parents.contains(path);
                nameOwner(group, families);
                group.fresh |= group.last == null && families.stream().allMatch(each -> isNew(each.root(), nowMillis));
                read(group, nowMillis);
            }
            for (Family family : families) {
                boolean passing =
                        KnownPrograms.isWrapper(family.command()) || table.ageMillis(family.root()) < YOUNG_MILLIS;
                String name = group != null && passing && !scan.serving().contains(family.root())
                        ? group.owner
                        : names.of(family);
                ProgramSample.Builder row = row(name);
                family.members().forEach(member -> count(member, row, group, nowMillis));
                resident.merge(name, table.memoryBytes(family), Long::sum);
                if (closing) {
                    table.descriptors(family)
                            .filter(found -> found.open() > row.getDescriptors())
                            .ifPresent(found -> row.setDescriptors((int) found.open())
                                    .setDescriptorsLimit((int) Math.min(Integer.MAX_VALUE, found.limit())));
                }
            }
        });
        resident.forEach((name, bytes) -> memory.computeIfAbsent(name, first -> new LongSummaryStatistics())
                .accept(bytes));
        counted.keySet().removeIf(process -> process.gone);
        fullScanMillis = nowMillis;
        if (!started) {
            started = true;
            openedMillis = nowMillis;
            restarts = scan.restarts();
        }
        return closing ? close(scan.restarts(), nowMillis) : List.of();
    }

    /** The group of a process's container, service or login, without the groups below that; empty if it has none. */
    static String groupPath(Scope scope) {
        String path = scope.path();
        String part = scope.container().isEmpty() ? scope.unit() : scope.container();
        if (part.isEmpty()) {
            return scope.isSession() && path.endsWith(".scope") ? path : "";
        }
        int end = path.indexOf('/', path.lastIndexOf(part));
        return end < 0 ? path : path.substring(0, end);
    }

    private Optional<Group> group(String path, long nowMillis) {
        return groups.size() < GROUPS_MAX
                ? Optional.of(groups.computeIfAbsent(path, absent -> new Group(path, nowMillis)))
                : Optional.ofNullable(groups.get(path));
    }

    /** A unit that a shell or cron leads keeps its own name. A container has no better one than that of its first real program. */
    private void nameOwner(Group group, List<Family> families) {
        boolean container = !group.scope.container().isEmpty();
        if (container || !group.scope.unit().isEmpty()) {
            Comparator<Family> wrappersLast =
                    Comparator.comparing(family -> container && KnownPrograms.isWrapper(family.command()));
            families.stream()
                    .min(wrappersLast
                            .thenComparingLong(family -> family.root().startTicks)
                            .thenComparingInt(family -> family.root().pid))
                    .filter(family -> container || !KnownPrograms.isWrapper(family.command()))
                    .ifPresent(family -> group.owner = names.of(family));
        }
    }

    private boolean isNew(ProcessEntry process, long nowMillis) {
        return started && table.ageMillis(process) <= nowMillis - fullScanMillis + 1_000;
    }

    private void read(Group group, long nowMillis) {
        Cgroups.Totals now = cgroups.totals(group.path).orElse(null);
        if (now == null) {
            group.createdMillis = nowMillis - YOUNG_MILLIS;
            return;
        }
        Cgroups.Totals before = group.last;
        boolean replaced = before != null && (before.id() != now.id() || now.cpuNanos() < before.cpuNanos());
        if (replaced && !names.isJob(group.scope.unit())) {
            group.restarts++;
        }
        if (replaced || group.fresh) {
            before = new Cgroups.Totals(now.id(), 0, Optional.of(new Cgroups.Io(0, 0)));
        }
        if (before != null) {
            group.cpuSeconds += (now.cpuNanos() - before.cpuNanos()) / 1e9;
            if (before.io().isPresent() && now.io().isPresent()) {
                group.readBytes +=
                        Math.max(0, now.io().get().read() - before.io().get().read());
                group.writtenBytes +=
                        Math.max(0, now.io().get().written() - before.io().get().written());
            }
        }
        group.last = now;
        group.fresh = false;
        group.seenMillis = nowMillis;
    }

    private void count(ProcessEntry process, ProgramSample.Builder row, @Nullable Group group, long nowMillis) {
        boolean first = !counted.containsKey(process);
        boolean fromZero = first && isNew(process, nowMillis);
        Counted before = counted.computeIfAbsent(process, absent -> new Counted());
        if (!first || fromZero) {
            double seconds = (double) (process.cpuTicks - before.cpuTicks) / ProcessTable.TICKS_PER_SECOND;
            row.setCpuSeconds(row.getCpuSeconds() + (float) seconds);
            if (group != null) {
                group.cpuSeconds -= seconds;
            }
        }
        before.cpuTicks = process.cpuTicks;
        if (before.ioForbidden || (group != null && group.countsIo())) {
            before.ioFile = "";
            return;
        }
        // The file of a whole process includes its ended children, which have been counted. That of a thread does not.
        String file = process.pid + (process.threads == 1 ? "/task/" + process.pid : "") + "/io";
        String text = proc.text(file);
        before.ioForbidden = text.isEmpty();
        if (!before.ioForbidden) {
            long read = ProcFiles.numberAfter(text, "read_bytes:").orElse(0);
            long written = ProcFiles.numberAfter(text, "write_bytes:").orElse(0);
            if (fromZero || file.equals(before.ioFile)) {
                addIo(row, Math.max(0, read - before.readBytes), Math.max(0, written - before.writtenBytes));
            }
            before.ioFile = file;
            before.readBytes = read;
            before.writtenBytes = written;
        }
    }

    private static void addIo(ProgramSample.Builder row, long read, long written) {
        row.setReadBytes(row.getReadBytes() + read).setWrittenBytes(row.getWrittenBytes() + written);
    }

    private ProgramSample.Builder row(String name) {
        return open.computeIfAbsent(
                name,
                absent -> ProgramSample.newBuilder().setName(Escape.truncate(Escape.line(name), NAME_LENGTH_MAX)));
    }

    private List<ProgramSample> close(Map<String, Integer> serverRestarts, long nowMillis) {
        for (Group group : groups.values()) {
            if (group.seenMillis - openedMillis > 0 && group.last != null && !group.nested) {
                // Processes count in ticks, so a little is always left over.
                boolean used = group.cpuSeconds > 0.05 || group.readBytes + group.writtenBytes > 0;
                if (used || group.restarts > 0 || open.containsKey(group.owner)) {
                    ProgramSample.Builder row = row(group.owner);
                    row.setCpuSeconds(row.getCpuSeconds() + (float) (used ? Math.max(0, group.cpuSeconds) : 0));
                    if (group.countsIo()) {
                        addIo(row, group.readBytes, group.writtenBytes);
                    }
                    if (!serverRestarts.containsKey(group.owner)) {
                        row.setRestarts(row.getRestarts() + group.restarts);
                    }
                }
            }
            group.cpuSeconds = 0;
            group.readBytes = 0;
            group.writtenBytes = 0;
            group.restarts = 0;
        }
        groups.values().removeIf(group -> nowMillis - group.seenMillis > REMEMBERED_MILLIS);
        serverRestarts.forEach((name, count) -> {
            int more = count - restarts.getOrDefault(name, 0);
            if (more > 0) {
                row(name).setRestarts(more);
            }
        });
        memory.forEach((name, bytes) ->
                row(name).setMemoryBytes(Math.round(bytes.getAverage())).setMemoryMaxBytes(bytes.getMax()));
        float seconds = (nowMillis - openedMillis) / 1000f;
        List<ProgramSample> samples = ProgramSamples.bounded(
                open.values().stream()
                        .map(row -> row.setSeconds(seconds).build())
                        .toList(),
                ProgramSamples.STORED_MAX);
        open.clear();
        memory.clear();
        restarts = serverRestarts;
        openedMillis = nowMillis;
        return samples;
    }
}
