package io.gossamer.host.programs;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A systemd timer and the latest run of its service. Times are Unix milliseconds, in whole seconds where systemd prints no more.
 *
 * @param schedule such as {@code OnCalendar=*-*-* 02:00:00}
 * @param activeMillis since when the timer runs; absent if it is stopped
 * @param slackMillis how much later than planned systemd may start a run
 * @param triggerMillis when the timer last elapsed
 * @param attemptMillis when the service last started, or was skipped because of its conditions
 * @param overrunMillis the second due time after the present run began; systemd makes up for only one
 */
@NullMarked
public record TimerState(
        String name,
        String schedule,
        OptionalLong activeMillis,
        OptionalLong nextMillis,
        long slackMillis,
        OptionalLong triggerMillis,
        OptionalLong attemptMillis,
        boolean oneshot,
        Optional<Run> run,
        OptionalLong overrunMillis,
        Fault fault) {
    static final String PROPERTIES =
            "Id,LoadState,ActiveState,SubState,UnitFileState,Unit,TimersCalendar,TimersMonotonic,NextElapseUSecRealtime,"
                    + "NextElapseUSecMonotonic,LastTriggerUSec,AccuracyUSec,RandomizedDelayUSec,ActiveEnterTimestamp,Type,RemainAfterExit,"
                    + "ExecStart,ConditionTimestamp,InactiveExitTimestamp,InactiveExitTimestampMonotonic,InactiveEnterTimestampMonotonic,"
                    + "Result,ExecMainCode,ExecMainStatus";

    /** A run's last lines arrive within this time. */
    static final long SETTLE_MILLIS = 1_500;

    private static final Pattern TRIGGER = Pattern.compile("\\{ (\\w+?)(U?Sec)?=(.*?) ;");
    private static final Pattern TIME = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d) (\\d\\d:\\d\\d:\\d\\d) UTC");
    private static final Pattern SPAN = Pattern.compile("([\\d.]{1,20})([a-z]+)");
    private static final Map<String, Double> UNIT_MILLIS = Map.of(
            "us",
            1e-3,
            "ms",
            1.0,
            "s",
            1e3,
            "min",
            6e4,
            "h",
            3.6e6,
            "d",
            8.64e7,
            "w",
            6.048e8,
            "month",
            2.6298e9,
            "y",
            3.15576e10);

    /**
     * @param millis how long it took; absent while it runs
     * @param result systemd's word for how it ended, such as {@code success} or {@code timeout}
     * @param errors the lines in which it reported an error, already redacted
     */
    public record Run(
            long startedMillis, OptionalLong millis, String result, OptionalInt exitCode, List<String> errors) {}

    /** Why a timer will not fire, apart from being stopped. */
    public enum Fault {
        NONE,
        /** systemd cannot load it or its service. */
        INVALID,
        /** It has no next time, although it should repeat or has never fired. */
        ELAPSED
    }

    /** Finds the first two times of a calendar expression after a time. */
    interface Calendar {
        List<Long> twoAfter(String expression, long millis);
    }

    /** Finds what a service logged between two times. */
    interface Errors {
        List<String> of(String service, long fromMillis, long toMillis);
    }

    /** @param bootMillis the time at which the monotonic clock was zero */
    static TimerState of(UnitState timer, UnitState service, long bootMillis, Errors errors, Calendar calendar) {
        long monotonic = span(timer.get("NextElapseUSecMonotonic"));
        OptionalLong started = time(service.get("InactiveExitTimestamp"));
        List<MatchResult> triggers = TRIGGER.matcher(timer.get("TimersCalendar") + timer.get("TimersMonotonic"))
                .results()
                .toList();
        return new TimerState(
                timer.name(),
                triggers.stream()
                        .map(each -> each.group(1) + (each.group(2) == null ? "=" : "Sec=") + each.group(3))
                        .collect(Collectors.joining(", ")),
                timer.is("active") ? time(timer.get("ActiveEnterTimestamp")) : OptionalLong.empty(),
                Stream.of(
                                time(timer.get("NextElapseUSecRealtime")),
                                monotonic > 0 ? OptionalLong.of(bootMillis + monotonic) : OptionalLong.empty())
                        .flatMapToLong(OptionalLong::stream)
                        .filter(any -> timer.is("active"))
                        .min(),
                span(timer.get("AccuracyUSec")) + span(timer.get("RandomizedDelayUSec")),
                time(timer.get("LastTriggerUSec")),
                Stream.of(started, time(service.get("ConditionTimestamp")))
                        .flatMapToLong(OptionalLong::stream)
                        .max(),
                service.get("Type").equals("oneshot"),
                started.stream()
                        .mapToObj(millis -> run(service, millis, errors))
                        .findFirst(),
                started.isPresent() && isRunning(service) && timer.is("active")
                        ? overrun(triggers, started.getAsLong(), calendar)
                        : OptionalLong.empty(),
                fault(timer, service, triggers));
    }

    /** systemd names no next time while the service runs. */
    private static OptionalLong overrun(List<MatchResult> triggers, long startedMillis, Calendar calendar) {
        return triggers.stream()
                .flatMap(trigger -> trigger.group(1).equals("OnCalendar")
                        ? calendar.twoAfter(trigger.group(3), startedMillis).stream()
                        : Stream.of(1, 2)
                                .filter(_ -> isInterval(trigger))
                                .map(times -> startedMillis + times * span(trigger.group(3))))
                .mapToLong(Long::longValue)
                .distinct()
                .sorted()
                .skip(1)
                .findFirst();
    }

    private static Fault fault(UnitState timer, UnitState service, List<MatchResult> triggers) {
        if (Stream.of(timer, service).anyMatch(unit -> unit.get("LoadState").matches("bad-setting|error|not-found"))) {
            return Fault.INVALID;
        }
        boolean owesRun = triggers.stream().anyMatch(TimerState::isInterval)
                || time(timer.get("LastTriggerUSec")).isEmpty();
        return timer.get("SubState").equals("elapsed") && !isRunning(service) && owesRun ? Fault.ELAPSED : Fault.NONE;
    }

    private static boolean isInterval(MatchResult trigger) {
        return trigger.group(1).startsWith("OnUnit");
    }

    private static boolean isRunning(UnitState service) {
        return !service.is("inactive") && !service.is("failed");
    }

    private static Run run(UnitState service, long startedMillis, Errors errors) {
        if (isRunning(service)) {
            return new Run(startedMillis, OptionalLong.empty(), "", OptionalInt.empty(), List.of());
        }
        long millis = Math.max(
                0,
                (number(service.get("InactiveEnterTimestampMonotonic"))
                                - number(service.get("InactiveExitTimestampMonotonic")))
                        / 1000);
        boolean exited = service.get("ExecMainCode").equals("1");
        int status = (int) number(service.get("ExecMainStatus"));
        return new Run(
                startedMillis,
                OptionalLong.of(millis),
                service.get("Result"),
                exited ? OptionalInt.of(status) : OptionalInt.empty(),
                errors.of(service.name(), startedMillis, startedMillis + millis + 2_000));
    }

    /** Whether its run has only just ended, so that its errors may not be known yet. */
    public boolean isSettling(long nowMillis) {
        return run.filter(each -> each.millis().isPresent()
                        && Math.abs(nowMillis
                                        - each.startedMillis()
                                        - each.millis().getAsLong())
                                < SETTLE_MILLIS)
                .isPresent();
    }

    public boolean followsCalendar() {
        return schedule.contains("OnCalendar=");
    }

    private static long number(String text) {
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }

    private static OptionalLong time(String text) {
        return times(text).findFirst();
    }

    /** Those in UTC. */
    static LongStream times(String text) {
        return TIME.matcher(text)
                .results()
                .mapToLong(found -> Instant.parse(found.group(1) + "T" + found.group(2) + "Z")
                        .toEpochMilli());
    }

    /** Such as {@code 1h 30min 2.5s}. Zero for {@code infinity}. */
    private static long span(String text) {
        return Math.round(SPAN.matcher(text)
                .results()
                .mapToDouble(part -> Double.parseDouble(part.group(1)) * UNIT_MILLIS.getOrDefault(part.group(2), 0.0))
                .sum());
    }
}
