package io.gossamer.host.programs;

import io.gossamer.inventory.FailedUnit;
import io.gossamer.inventory.HostRule;
import io.gossamer.inventory.HostWatchConfig;
import io.gossamer.inventory.LastLines;
import io.gossamer.inventory.Phrases;
import io.gossamer.proto.HostCondition;
import io.gossamer.proto.Program;
import io.gossamer.text.Escape;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows the systemd units that have failed, and joins them with the problems of servers so that one failure is one alert. For one thread. */
final class UnitTracker {
    static final String LABEL = "unit";
    static final String ID_PREFIX = "unit:";

    private static final String STOPPED_BY_LABEL = "stopped_by";
    private static final int UNITS_MAX = 256;

    /** Longer than a server's grace, because a server's own alert also knows its ports and clients. */
    private static final long GRACE_NANOS = Duration.ofSeconds(13).toNanos();

    private static final long RECOVERY_NANOS = Duration.ofSeconds(20).toNanos();

    /** Starts and stops are noticed at once. This finds the rest, such as {@code reset-failed}. */
    private static final long POLL_NANOS = Duration.ofSeconds(30).toNanos();

    private static final long LOOP_WINDOW_MILLIS = Duration.ofMinutes(5).toMillis();
    private static final long LOOP_QUIET_MILLIS = Duration.ofMinutes(2).toMillis();
    private static final int LOOP_FAILURES = 3;

    /** A stop and a failure this close together belong together, also if the failed unit has restarted meanwhile. */
    private static final Duration TOGETHER = Duration.ofSeconds(7);

    /** The service manager. */
    interface Manager {
        /** The services whose run has ended since the last call, or nothing if no unit has started or stopped. */
        Optional<Set<String>> ended();

        List<UnitState> failed() throws IOException;

        List<UnitState> show(Collection<String> units) throws IOException;
    }

    private static final class Unit {
        final String name;
        String program;
        UnitState state = new UnitState(Map.of());
        Exit exit = Exit.UNKNOWN;

        /** What is wrong, or was until just now; empty if nothing has been. */
        String trouble = "";

        boolean troubled;
        boolean looping;
        long sinceNanos;
        long sinceMillis;
        long unsettledNanos;

        /** When this daemon took over its alert, if that is about a crash loop. */
        OptionalLong loopResumedNanos = OptionalLong.empty();

        /** Whether its server's alert has reported this trouble. */
        boolean spokenFor;

        /** Whether it was seen to stop. */
        boolean ended;

        /** The unit whose failure stopped it, or empty. */
        String stoppedBy = "";

        /** It keeps its rule and labels until the unit is well again. */
        @Nullable
        HostCondition raised;

        Unit(String name, long nowNanos) {
            this.name = name;
            String stem = name.replaceFirst("\\.service$", "");
            program = KnownPrograms.ofPackage(stem.replaceFirst("@.*", "")).orElse(stem);
            unsettledNanos = nowNanos;
        }

        boolean matches(String pattern) {
            return Stream.of(name, program, name.replaceFirst("\\.service$", ""))
                    .anyMatch(text -> HostWatchConfig.matches(pattern, text));
        }
    }

    private final String node;
    private final Manager manager;
    private final UnitJournal journal;
    private final OldFailures old;
    private final Map<String, Unit> units = new TreeMap<>();

    /** The programs that each server's alert first named as stopped with it, by the alert's id. Labels must not change. */
    private final Map<String, String> firstNamed = new HashMap<>();

    /** The services that require a failed unit, and do not run. */
    private Set<String> unstarted = Set.of();

    private OptionalLong polledNanos = OptionalLong.empty();
    private int failedPolls;
    private volatile String failure = "";

    UnitTracker(String node, Manager manager, UnitJournal journal, OldFailures old) {
        this.node = node;
        this.manager = manager;
        this.journal = journal;
        this.old = old;
    }

    /** Returns the servers' problems with what their units add, and then those of other units. */
    List<ProgramProblem> update(Collection<Server> servers, List<ProgramProblem> ofServers, ServerTracker.Scan scan) {
        poll(scan.nanos());
        for (Server server : servers) {
            Unit unit = units.get(server.scope.unit());
            if (unit != null && server.listening == null && unit.raised == null) {
                unit.program = server.name;
            }
        }
        if (failedPolls == 0) {
            List.copyOf(units.values()).forEach(unit -> judge(unit, scan));
        }
        Map<String, HostCondition> speakers = new HashMap<>();
        ofServers.forEach(problem ->
                speakers.putIfAbsent(problem.condition().getLabelsOrDefault(LABEL, ""), problem.condition()));
        for (Unit unit : units.values()) {
            if (unit.raised == null && speakers.containsKey(unit.name)) {
                unit.spokenFor = true;
            }
            if (isIgnored(unit, servers, scan.config())) {
                unit.raised = null;
            } else if (unit.troubled
                    && (unit.raised != null
                            || (!speakers.containsKey(unit.name)
                                    && !(unit.spokenFor && unit.state.is("active"))
                                    && scan.nanos() - unit.sinceNanos >= GRACE_NANOS))) {
                unit.raised = condition(unit);
            }
            if (unit.raised != null) {
                speakers.put(unit.name, unit.raised);
            }
        }
        firstNamed
                .keySet()
                .retainAll(ofServers.stream()
                        .map(problem -> problem.condition().getId())
                        .toList());
        List<ProgramProblem> all =
                new ArrayList<>(ofServers.stream().map(this::withUnit).toList());
        for (Unit unit : units.values()) {
            if (unit.raised != null) {
                all.add(new ProgramProblem(
                        causedBy(unit.raised, speakers.get(unit.stoppedBy)),
                        unit.sinceNanos,
                        unit.exit.equals(Exit.OUT_OF_MEMORY),
                        true,
                        -1));
            }
        }
        return all;
    }

    private void poll(long now) {
        Optional<Set<String>> ended = manager.ended();
        ended.orElse(Set.of()).forEach(name -> follow(name, now).ended = true);
        boolean changing = units.values().stream()
                .anyMatch(unit -> unit.state.is("deactivating")
                        || (unit.troubled && unit.raised == null && now - unit.sinceNanos < GRACE_NANOS));
        boolean due = polledNanos.isEmpty() || now - polledNanos.getAsLong() >= POLL_NANOS;
        if (!due && (failedPolls > 1 || (failedPolls == 0 && ended.isEmpty() && !changing))) {
            return;
        }
        polledNanos = OptionalLong.of(now);
        try {
            List<UnitState> failed = manager.failed().stream()
                    .filter(state -> !state.isShortLived())
                    .toList();
            old.beginWith(failed);
            old.units().forEach(name -> follow(name, now));
            Set<String> others = new TreeSet<>(units.keySet());
            failed.forEach(state -> others.remove(state.name()));
            List<UnitState> all = Stream.concat(failed.stream(), manager.show(others).stream())
                    .toList();
            units.keySet().retainAll(all.stream().map(UnitState::name).collect(Collectors.toSet()));
            all.forEach(state -> follow(state.name(), now).state = state);
            unstarted = manager
                    .show(failed.stream()
                            .flatMap(state -> state.words("RequiredBy").stream())
                            .filter(name -> name.endsWith(".service"))
                            .distinct()
                            .limit(UNITS_MAX)
                            .toList())
                    .stream()
                    .filter(state -> state.isDaemon() && state.is("inactive"))
                    .map(UnitState::name)
                    .collect(Collectors.toSet());
            failedPolls = 0;
            failure = failed.size() > UNITS_MAX
                    ? "Only " + UNITS_MAX + " failed units are watched. See `systemctl --failed`."
                    : "";
        } catch (IOException e) {
            if (++failedPolls > 2) {
                failure = "Failed units are not noticed: " + Escape.line(String.valueOf(e.getMessage()))
                        + ". Check that D-Bus runs and knows the daemon's user.";
            }
        }
    }

    private Unit follow(String name, long now) {
        return units.size() < UNITS_MAX || units.containsKey(name)
                ? units.computeIfAbsent(name, absent -> new Unit(name, now))
                : new Unit(name, now);
    }

    private void judge(Unit unit, ServerTracker.Scan scan) {
        UnitState state = unit.state;
        // A timer may start its unit again within the grace, which must not begin again with each failed run.
        boolean retrying = state.isTimed() && !unit.trouble.isEmpty();
        if ((!unit.troubled && unit.raised == null && !retrying) || unit.sinceMillis == 0) {
            unit.sinceNanos = scan.nanos();
            unit.sinceMillis = scan.millis();
        }
        if (state.is("active")) {
            unit.stoppedBy = "";
        } else if (unit.ended
                && unit.stoppedBy.isEmpty()
                && state.isDaemon()
                && scan.nanos() - unit.unsettledNanos < TOGETHER.toNanos()) {
            unit.stoppedBy = state.words("BindsTo").stream()
                    .flatMap(other -> failureBehind(other, scan).stream())
                    .findFirst()
                    .orElse("");
        }
        String trouble = trouble(unit, scan);
        unit.troubled = !trouble.isEmpty();
        unit.trouble = unit.troubled ? trouble : unit.trouble;
        // A new run ends an alert only if it succeeds. After a reboot, a unit that has yet to run has proved nothing
        // either.
        boolean undecided = state.is("activating")
                || state.is("deactivating")
                || (state.isTimed() && state.is("active"))
                || (state.is("inactive")
                        && unit.trouble.isEmpty()
                        && !state.hasRun()
                        && old.units().contains(unit.name));
        if (unit.troubled || undecided || mayStillLoop(unit, scan)) {
            unit.unsettledNanos = scan.nanos();
        } else if (scan.nanos() - unit.unsettledNanos >= RECOVERY_NANOS
                || (!state.isDaemon() && !state.properties().isEmpty())) {
            units.remove(unit.name);
            old.set(unit.name, false);
        }
    }

    /** The failures from before this daemon started are unknown, so a resumed loop ends only with a long enough run. */
    private boolean mayStillLoop(Unit unit, ServerTracker.Scan scan) {
        return unit.loopResumedNanos.isPresent()
                && unit.state.is("active")
                && ((scan.nanos() - unit.loopResumedNanos.getAsLong()) / 1_000_000 < LOOP_QUIET_MILLIS
                        || journal.failuresSince(unit.name, scan.millis() - LOOP_QUIET_MILLIS) > 0);
    }

    /** The first unit to fail in a chain of {@code BindsTo=}. */
    private Optional<String> failureBehind(String name, ServerTracker.Scan scan) {
        Unit other = units.get(name);
        if (other != null && !other.stoppedBy.isEmpty()) {
            return Optional.of(other.stoppedBy);
        }
        return (other != null && hasCrashed(other))
                        || journal.failuresSince(name, scan.millis() - TOGETHER.toMillis()) > 0
                ? Optional.of(name)
                : Optional.empty();
    }

    private boolean hasCrashed(Unit unit) {
        return unit.state.hasFailed()
                && !journal.wasStopped(unit.name)
                && (unit.state.isDaemon() || !journal.wasCancelled(unit.name))
                && !(unit.state.isDaemon() && Exit.ofUnit(unit.state).kind() == Exit.Kind.PLANNED);
    }

    private String trouble(Unit unit, ServerTracker.Scan scan) {
        UnitState state = unit.state;
        String at = Phrases.at(unit.sinceMillis, scan.millis());
        boolean crashed = hasCrashed(unit);
        unit.exit = crashed ? Exit.ofUnit(state) : unit.exit;
        String detail = unit.exit.detail().startsWith(Exit.UNIT_FAILED)
                ? unit.exit.detail().replaceFirst("^[^:]*(: )?", "")
                : unit.exit.detail();
        String how = detail.isEmpty() ? "" : " (" + detail + ")";
        long failures = journal.failuresSince(unit.name, scan.millis() - LOOP_WINDOW_MILLIS);
        // A burst of failed starts is over once the unit runs. It is a loop only if it fails again later.
        unit.looping = state.isDaemon()
                && !state.is("failed")
                && !state.is("inactive")
                && failures >= LOOP_FAILURES
                && (crashed || journal.failedAgainSince(unit.name, scan.millis() - LOOP_QUIET_MILLIS));
        if (!unit.stoppedBy.isEmpty()) {
            return "was stopped " + at + " because " + unit.stoppedBy + " failed";
        }
        if (unit.looping) {
            return "keeps exiting: " + (unit.loopResumedNanos.isPresent() ? "at least " : "") + failures
                    + " times in 5 minutes" + how;
        }
        return crashed ? "failed " + at + how : "";
    }

    private boolean isIgnored(Unit unit, Collection<Server> servers, HostWatchConfig config) {
        return unit.state.isShortLived()
                || unit.name.equals("gossamer-calls.service") // host_blind warns of it, and no user is affected
                || unit.name.startsWith("gossamer-logs.") // the list of programs names the logs that are missed
                || old.units().contains(unit.name)
                || config.ignored().stream().anyMatch(unit::matches)
                || servers.stream()
                        .anyMatch(server -> server.scope.unit().equals(unit.name)
                                && (server.matches(config.ignored()) || server.name.equals("gossamer")));
    }

    private HostCondition condition(Unit unit) {
        String subject = unit.name + " on " + node;
        HostRule rule = !unit.state.isDaemon()
                ? HostRule.UNIT_FAILED
                : unit.looping ? HostRule.PROGRAM_CRASH_LOOP : HostRule.PROGRAM_DOWN;
        HostCondition raised = unit.raised;
        // After a restart of the daemon, the alert has lines that will not be read again.
        if (raised != null && journal.lastLines(unit.name).isEmpty()) {
            return raised;
        }
        HostCondition.Builder condition = raised != null
                ? raised.toBuilder()
                : naming(
                        rule.condition(ID_PREFIX + unit.name, subject, "")
                                .putLabels("program", unit.program)
                                .putLabels(LABEL, unit.name),
                        stoppedWith(unit.name));
        if (raised == null && !unit.stoppedBy.isEmpty()) {
            condition.putLabels(STOPPED_BY_LABEL, unit.stoppedBy);
        }
        return explained(condition.setSummary(subject + " " + unit.trouble), unit);
    }

    private ProgramProblem withUnit(ProgramProblem problem) {
        HostCondition own = problem.condition();
        String name = own.getLabelsOrDefault(LABEL, "");
        HostCondition.Builder labelled =
                naming(own.toBuilder(), firstNamed.computeIfAbsent(own.getId(), id -> stoppedWith(name)));
        HostCondition condition = units.values().stream()
                .filter(unit -> !unit.trouble.isEmpty()
                        && (unit.name.equals(name)
                                || (own.getId().startsWith("expected:")
                                        && unit.matches(own.getLabelsOrDefault("program", "")))))
                .findFirst()
                .map(unit -> causedBy(
                        own.getEvidenceCount() > 0 ? labelled.build() : explained(labelled, unit), unit.raised))
                .orElseGet(labelled::build);
        return new ProgramProblem(
                condition, problem.onsetNanos(), problem.outOfMemory(), problem.killed(), problem.uid());
    }

    private String stoppedWith(String name) {
        return stoppedWith(name, unit -> unit.program);
    }

    private String stoppedWith(String name, Function<Unit, String> naming) {
        return units.values().stream()
                .filter(unit -> !name.isEmpty() && unit.stoppedBy.equals(name))
                .map(naming)
                .distinct()
                .limit(5)
                .collect(Collectors.joining(", "));
    }

    private static HostCondition.Builder naming(HostCondition.Builder condition, String programs) {
        return programs.isEmpty() ? condition : condition.putLabels(HostRule.PROGRAMS_LABEL, programs);
    }

    private HostCondition explained(HostCondition.Builder condition, Unit unit) {
        List<String> lines = unit.stoppedBy.isEmpty() ? journal.lastLines(unit.name) : List.of();
        String others = stoppedWith(unit.name, other -> other.name);
        String waiting = unit.state.words("RequiredBy").stream()
                .filter(name ->
                        unstarted.contains(name) && !List.of(others.split(", ")).contains(name))
                .sorted()
                .limit(5)
                .collect(Collectors.joining(", "));
        return condition
                .setSummary(condition.getSummary()
                        + (others.isEmpty() ? "" : "; " + others + " stopped with it")
                        + (waiting.isEmpty() ? "" : "; " + waiting + " cannot start without it")
                        + LastLines.endingWithError(lines))
                .clearEvidence()
                .addAllEvidence(LastLines.notQuotedIn(condition.getSummary(), lines))
                .build();
    }

    private static HostCondition causedBy(HostCondition effect, @Nullable HostCondition cause) {
        return cause == null
                ? effect
                : effect.toBuilder()
                        .setCauseRule(cause.getRule())
                        .setCauseId(cause.getId())
                        .build();
    }

    /** Takes over an alert that was raised before this daemon started, be it a unit's or a server's. */
    void resume(HostCondition alert, long nowNanos) {
        if (!alert.getId().startsWith(ID_PREFIX)) {
            firstNamed.put(alert.getId(), alert.getLabelsOrDefault(HostRule.PROGRAMS_LABEL, ""));
            return;
        }
        Unit unit = follow(alert.getId().substring(ID_PREFIX.length()), nowNanos);
        unit.stoppedBy = alert.getLabelsOrDefault(STOPPED_BY_LABEL, "");
        unit.raised = alert.toBuilder().clearCauseRule().clearCauseId().build();
        unit.loopResumedNanos = ServerTracker.isCrashLoop(alert) ? OptionalLong.of(nowNanos) : OptionalLong.empty();
        polledNanos = OptionalLong.empty();
    }

    /** Ends the alerts of the matching units until they have worked again, and returns how many there were. */
    int forget(String pattern) {
        List<Unit> matching = units.values().stream()
                .filter(unit -> unit.troubled && unit.matches(pattern))
                .toList();
        for (Unit unit : matching) {
            old.set(unit.name, true);
            units.remove(unit.name);
        }
        return matching.size();
    }

    /** The units in trouble, including those that raise no alert. */
    List<Program> list() {
        return units.values().stream()
                .filter(unit -> unit.troubled)
                .map(unit -> Program.newBuilder()
                        .setNode(node)
                        .setName(unit.name)
                        .setUnit(unit.name)
                        .setType("service")
                        .setState(unit.looping ? "crash_loop" : "failed")
                        .setWatch(old.units().contains(unit.name) ? "ignored" : "")
                        .setProblem(unit.raised == null ? "" : unit.raised.getSummary())
                        .build())
                .toList();
    }

    List<FailedUnit> failedDaemons() {
        return units.values().stream()
                .filter(unit ->
                        unit.troubled && unit.state.isDaemon() && !old.units().contains(unit.name))
                .map(unit -> new FailedUnit(unit.program, unit.sinceMillis, KnownPrograms.usualPorts(unit.program)))
                .toList();
    }

    /** Why units are not watched, if so. Any thread. */
    Optional<String> failure() {
        return Optional.of(failure).filter(text -> !text.isEmpty());
    }
}
