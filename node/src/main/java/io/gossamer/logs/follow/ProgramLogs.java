package io.gossamer.logs.follow;

import io.gossamer.inventory.Pods;
import io.gossamer.logs.helper.LogHelperClient;
import io.gossamer.proto.Program;
import io.gossamer.proto.ProgramLogPaths;
import io.gossamer.time.Clock;
import io.gossamer.topology.WorkloadName;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Which logs belong to which local program. One that has ended is remembered, because its last lines matter most. One thread writes; any reads. */
final class ProgramLogs {
    private static final int PROGRAMS_MAX = 256;
    private static final int PATTERNS_PER_PROGRAM_MAX = 64;
    /** The journal and the file that rsyslog fills from it are read within this time of each other. */
    private static final long JOURNAL_LEAD_NANOS = Duration.ofMinutes(1).toNanos();

    private final StandardLogs standard;
    private final Clock clock;
    private final Map<String, Long> journalRequestNanos = new ConcurrentHashMap<>();
    /** Servers, then other running programs, then those that have ended. */
    private volatile List<ProgramLogPaths> programs = List.of();

    private volatile List<FileSource> sources = List.of();
    private volatile Map<String, String> byPid = Map.of();

    /** The pods whose containers write logs here. */
    volatile Pods pods = Pods.NONE;

    /** For the thread that writes. */
    final ClosedLogs closed;

    ProgramLogs(StandardLogs standard, Clock clock) {
        closed = new ClosedLogs(LogHelperClient.OF_SERVICE, clock);
        this.standard = standard;
        this.clock = clock;
    }

    /** @param running servers first */
    void update(List<Program> running) {
        FileSearch search = new FileSearch(closed);
        Map<String, ProgramLogPaths> next = new LinkedHashMap<>();
        Map<String, String> pids = new HashMap<>();
        for (Program found : running) {
            Program program = ownsUnit(found, running)
                    ? found
                    : found.toBuilder().clearUnit().build();
            pids.putIfAbsent(String.valueOf(program.getPid()), program.getName());
            // A container's paths are not the host's.
            List<String> patterns = program.getContainer().isEmpty() ? standard.patternsOf(program, search) : List.of();
            if (!patterns.isEmpty() || !program.getUnit().isEmpty()) {
                next.merge(
                        program.getName() + "/" + program.getUnit(),
                        ProgramLogPaths.newBuilder()
                                .setName(program.getName())
                                .setCommand(program.getCommand())
                                .setUnit(program.getUnit())
                                .addAllPatterns(patterns)
                                .build(),
                        ProgramLogs::merged);
            }
        }
        programs.forEach(
                earlier -> next.merge(earlier.getName() + "/" + earlier.getUnit(), earlier, ProgramLogs::merged));
        byPid = pids;
        journalRequestNanos.keySet().removeIf(program -> !journalHasRequestsOf(program));
        restore(next.values().stream().limit(PROGRAMS_MAX).toList());
    }

    /** What cron or a supervisor starts runs in that one's unit, and must not be taken for the author of the unit's logs. */
    private boolean ownsUnit(Program program, List<Program> running) {
        String unit = program.getUnit();
        if (unit.isEmpty()
                || program.getName().equals("journalctl")
                || unit.matches("(?:crond?|anacron|atd|rc-local)\\.service")) {
            return false;
        }
        return unit.startsWith(WorkloadName.labelOf(program.getName()).toLowerCase(Locale.ROOT))
                || standard.isChildOfInit(program.getPid())
                || running.stream()
                        .noneMatch(other ->
                                other.getUnit().equals(unit) && !other.getName().equals(program.getName()));
    }

    private static ProgramLogPaths merged(ProgramLogPaths first, ProgramLogPaths second) {
        return first.toBuilder()
                .clearPatterns()
                .addAllPatterns(Stream.concat(first.getPatternsList().stream(), second.getPatternsList().stream())
                        .distinct()
                        .limit(PATTERNS_PER_PROGRAM_MAX)
                        .toList())
                .build();
    }

    void restore(List<ProgramLogPaths> saved) {
        programs = saved;
        // The most exact pattern wins, so that shop-worker.log is not taken for a log of shop. Of equal ones, that of
        // the plain name does.
        sources = saved.stream()
                .flatMap(program -> program.getPatternsList().stream()
                        .map(pattern -> FileSource.ofProgram(pattern, program.getName())))
                .sorted(Comparator.comparingInt((FileSource source) -> -(source.pattern() + "*").indexOf('*'))
                        .thenComparing(source ->
                                WorkloadName.instanceOf(source.service()).isPresent()))
                .toList();
    }

    List<ProgramLogPaths> toSave() {
        return programs;
    }

    List<FileSource> sources() {
        return sources;
    }

    /** The program that writes a file, or an empty string. */
    String ofFile(String path, String service) {
        return sources.stream()
                .filter(source -> FileSearch.matches(source.pattern(), path))
                .map(FileSource::service)
                .findFirst()
                .orElseGet(() -> named(service));
    }

    /** The program that a journal entry is from or about, or an empty string. */
    String ofJournalEntry(String pid, String unit, String identifier) {
        String ofProcess = byPid.get(pid);
        if (ofProcess != null) {
            return ofProcess;
        }
        return programs.stream()
                .filter(program -> !unit.isEmpty() && program.getUnit().equals(unit))
                .min(Comparator.comparing(program -> !program.getCommand().equals(identifier)))
                .map(ProgramLogPaths::getName)
                .orElseGet(() -> named(identifier));
    }

    /** The only program with this name, command or unit, or an empty string. */
    String named(String name) {
        String unit = name + ".service";
        List<String> found = programs.stream()
                .filter(program -> program.getName().equalsIgnoreCase(name)
                        || program.getCommand().equals(name)
                        || program.getUnit().equals(unit))
                .map(ProgramLogPaths::getName)
                .distinct()
                .toList();
        return found.size() == 1 && !name.isEmpty() ? found.get(0) : "";
    }

    void noteJournalRequest(String program) {
        journalRequestNanos.put(program, clock.monotonicNanos());
    }

    boolean journalHasRequestsOf(String program) {
        Long latest = journalRequestNanos.get(program);
        return latest != null && clock.monotonicNanos() - latest < JOURNAL_LEAD_NANOS;
    }
}
