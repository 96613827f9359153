package io.gossamer.host.programs;

import io.gossamer.inventory.HostWatchConfig;
import io.gossamer.text.Escape;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Reads the timers that an administrator has added: each minute, and soon after the journal says that one ran. For one thread. */
@NullMarked
final class Timers {
    static final int TIMERS_MAX = 64;

    private static final long PERIOD_MILLIS = Duration.ofMinutes(1).toMillis();

    /** Each reading starts a process. On average they are this far apart at least, after a burst. */
    private static final long SPACING_MILLIS = 10_000;

    private static final int BURST = 12;

    /** The first reports its runs itself, and the others leave no time to see theirs. */
    private static final Pattern LEFT_OUT = Pattern.compile("\\bgossamer run |[/ ](reboot|poweroff|shutdown) ");

    private record CalendarQuery(String expression, long afterMillis) {}

    private final UnitJournal journal;
    private final Map<CalendarQuery, List<Long>> dueTimes = new HashMap<>();
    private Set<String> files = Set.of();
    private Set<String> services = Set.of();
    private long dueMillis;
    private long allowedMillis;
    private long activeMillis;
    private boolean active;
    private int failures;
    private volatile String problem = "";

    Timers(UnitJournal journal, long monotonicMillis) {
        this.journal = journal;
        dueMillis = monotonicMillis;
        allowedMillis = monotonicMillis - BURST * SPACING_MILLIS;
    }

    /**
     * All timers, if they were due to be read and systemd has answered.
     *
     * @param added the names of their files, without {@code .timer}
     */
    Optional<List<TimerState>> read(Set<String> added, HostWatchConfig config, long monotonicMillis, long wallMillis) {
        if (journal.takeJobActivity()) {
            active = true;
            activeMillis = monotonicMillis;
        }
        boolean wanted = !added.equals(files) || (active && monotonicMillis - activeMillis >= TimerState.SETTLE_MILLIS);
        if (monotonicMillis < dueMillis && !(wanted && failures == 0 && monotonicMillis >= allowedMillis)) {
            return Optional.empty();
        }
        dueMillis = monotonicMillis + PERIOD_MILLIS;
        allowedMillis = Math.max(allowedMillis, monotonicMillis - BURST * SPACING_MILLIS) + SPACING_MILLIS;
        files = added;
        active = false;
        try {
            List<TimerState> all = ask(config);
            failures = 0;
            active = all.stream().anyMatch(timer -> timer.isSettling(wallMillis));
            activeMillis = monotonicMillis;
            return Optional.of(all);
        } catch (IOException e) {
            if (++failures > 2) {
                problem = "Timers are not watched: " + Escape.line(String.valueOf(e.getMessage())) + ".";
            }
            return Optional.empty();
        }
    }

    private List<TimerState> ask(HostWatchConfig config) throws IOException {
        Map<String, UnitState> units = new HashMap<>();
        show(
                Stream.concat(
                                files.stream().map(name -> name + (name.endsWith("@") ? "*.timer" : ".timer")),
                                services.stream())
                        .toList(),
                units);
        List<UnitState> timers = units.values().stream()
                .filter(unit ->
                        unit.name().endsWith(".timer") && unit.get("Unit").endsWith(".service"))
                // One that is stopped but still enabled may have been forgotten. Disabling it is deliberate.
                .filter(timer ->
                        timer.is("active") || timer.get("UnitFileState").equals("enabled"))
                .filter(timer -> Stream.of(timer.name(), timer.get("Unit"), KnownPrograms.ofUnit(timer.get("Unit")))
                        .noneMatch(name ->
                                config.ignored().stream().anyMatch(pattern -> HostWatchConfig.matches(pattern, name))))
                .sorted(Comparator.comparing(UnitState::name))
                .toList();
        problem = timers.size() > TIMERS_MAX
                ? "Only " + TIMERS_MAX + " timers are watched as jobs. Leave some out with host.programs.ignored."
                : "";
        timers = timers.subList(0, Math.min(TIMERS_MAX, timers.size()));
        services = timers.stream().map(timer -> timer.get("Unit")).collect(Collectors.toCollection(TreeSet::new));
        journal.watchJobs(services);
        show(services.stream().filter(name -> !units.containsKey(name)).toList(), units);
        long bootMillis = System.currentTimeMillis() - System.nanoTime() / 1_000_000;
        return timers.stream()
                .flatMap(timer -> Stream.ofNullable(units.get(timer.get("Unit")))
                        .filter(service -> !service.get("RemainAfterExit").equals("yes")
                                && !LEFT_OUT.matcher(service.get("ExecStart")).find())
                        .map(service ->
                                TimerState.of(timer, service, bootMillis, journal::errors, this::twoTimesAfter)))
                .toList();
    }

    /** Starts a process, so it asks once for each run, and not for a short one. */
    private List<Long> twoTimesAfter(String expression, long millis) {
        if (System.currentTimeMillis() - millis < PERIOD_MILLIS) {
            return List.of();
        }
        if (dueTimes.size() > 4 * TIMERS_MAX) {
            dueTimes.clear();
        }
        return dueTimes.computeIfAbsent(
                new CalendarQuery(expression, millis), _ -> Systemd.twoTimesAfter(expression, millis));
    }

    private static void show(Collection<String> names, Map<String, UnitState> into) throws IOException {
        if (!names.isEmpty()) {
            Systemd.show(TimerState.PROPERTIES, names).forEach(unit -> into.put(unit.name(), unit));
        }
    }

    /** Any thread. */
    Optional<String> problem() {
        return Optional.of(problem).filter(text -> !text.isEmpty());
    }
}
