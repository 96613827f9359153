package io.gossamer.host.jobs;

import io.gossamer.host.programs.TimerState;
import io.gossamer.proto.JobRecord;
import io.gossamer.text.Escape;
import io.gossamer.text.Quotation;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Brings the record of a timer's job up to date with what systemd says. Pure. */
@NullMarked
final class TimerRecords {
    /** The result of a run whose end systemd no longer knows, as after a reboot. */
    static final String INTERRUPTED = "interrupted";

    /** Beyond the delays that the timer itself allows. */
    private static final long GRACE_MILLIS = 60_000;

    /** A monotonic time differs a little each time that it is converted. */
    private static final long DUE_NOISE_MILLIS = 5_000;

    /** Before this many successes, an old error cannot be told from a new one. */
    private static final int LEARNING_RUNS = 3;

    private static final int ERRORS_MAX = 32;
    private static final int QUOTATION_LENGTH_MAX = 140;

    /** An error that each run repeats is new for this long. */
    private static final long NEW_MILLIS = Duration.ofDays(7).toMillis();

    private TimerRecords() {}

    static String key(TimerState timer, String node) {
        String name = timer.name().replaceAll("[^A-Za-z0-9_.@-]", "_").replaceFirst("^[_.@-]+", "");
        return JobState.key(name.substring(0, Math.min(name.length(), 100)), node);
    }

    /** Returns {@code known} if nothing has changed. */
    static JobRecord update(JobRecord known, TimerState timer, String node, long nowMillis) {
        JobRecord.Builder record = known.toBuilder().setName(key(timer, node));
        if (!timer.isSettling(nowMillis)) {
            addRun(record, timer.run(), node);
        }
        plan(record.getTimerBuilder(), timer, nowMillis);
        long runningMillis = nowMillis - record.getStarted().getAtMillis();
        // Only the host can say that a run still lasts. A service that is no one-shot may be meant to stay.
        boolean stillRuns = JobState.isRunning(record)
                && (timer.oneshot() || record.getSuccessesCount() > 0)
                && nowMillis - known.getTimer().getAtMillis() >= Math.max(30_000, runningMillis / 10);
        if (!stillRuns && record.build().equals(known)) {
            return known;
        }
        record.getTimerBuilder()
                .setAtMillis(Math.max(
                        nowMillis,
                        1 + Math.max(known.getRemovedMillis(), known.getTimer().getAtMillis())));
        return JobState.merge(record.build(), known);
    }

    /** A time that has passed without a run stays due until there is one, although systemd goes on to the next. */
    private static void plan(JobRecord.Timer.Builder plan, TimerState timer, long nowMillis) {
        String schedule = Escape.truncate(Escape.line(timer.schedule()), 100);
        // A persistent timer remembers that it elapsed before the boot, when the daemon may have been stopping.
        long triggerMillis = timer.triggerMillis().orElse(0);
        boolean elapsed = triggerMillis > plan.getDueMillis() - DUE_NOISE_MILLIS;
        boolean attempted = timer.attemptMillis().orElse(0) > plan.getAttemptMillis()
                || (elapsed && triggerMillis < timer.activeMillis().orElse(0));
        boolean stopped = timer.activeMillis().isEmpty();
        // A timer that counts from the boot or from its last run has no fixed time that a reboot could make it miss.
        boolean owed = plan.hasDueMillis()
                && !attempted
                && plan.getSchedule().equals(schedule)
                && (stopped || (plan.getDueMillis() <= nowMillis && (timer.followsCalendar() || elapsed)));
        boolean running = timer.run().filter(run -> run.millis().isEmpty()).isPresent();
        if (running || (!owed && timer.nextMillis().isEmpty())) {
            plan.clearDueMillis();
        } else if (!owed && Math.abs(timer.nextMillis().getAsLong() - plan.getDueMillis()) > DUE_NOISE_MILLIS) {
            plan.setDueMillis(timer.nextMillis().getAsLong());
        }
        plan.setSchedule(schedule)
                .setStopped(stopped)
                .setInvalid(timer.fault() == TimerState.Fault.INVALID)
                .setElapsed(timer.fault() == TimerState.Fault.ELAPSED)
                .setGraceMillis(timer.slackMillis() + GRACE_MILLIS)
                .setAttemptMillis(
                        Math.max(plan.getAttemptMillis(), timer.attemptMillis().orElse(0)));
        timer.overrunMillis().ifPresentOrElse(plan::setOverrunMillis, plan::clearOverrunMillis);
        // A persistent timer catches up soon after it starts.
        long waitedMillis =
                nowMillis - Math.max(plan.getDueMillis(), timer.activeMillis().orElse(0));
        plan.setMissed(owed && !running && (plan.getMissed() || waitedMillis > plan.getGraceMillis()));
    }

    private static void addRun(JobRecord.Builder record, Optional<TimerState.Run> latest, String node) {
        if (latest.isEmpty()) {
            if (JobState.isRunning(record)) {
                record.setFinished(record.getStarted().toBuilder().setResult(INTERRUPTED));
            }
            return;
        }
        TimerState.Run run = latest.get();
        if (run.startedMillis() <= record.getRemovedMillis()
                || run.startedMillis() < record.getStarted().getAtMillis()) {
            return;
        }
        JobRecord.Run started = JobRecord.Run.newBuilder()
                .setAtMillis(run.startedMillis())
                .setNode(node)
                .build();
        record.setStarted(started);
        long endMillis = run.startedMillis() + run.millis().orElse(0);
        if (run.millis().isEmpty() || endMillis <= record.getFinished().getAtMillis()) {
            return;
        }
        JobRecord.Run.Builder finished = started.toBuilder().setAtMillis(endMillis);
        run.exitCode().ifPresent(finished::setExitCode);
        if (run.result().equals("success")) {
            findNewError(record, finished, run.errors());
            record.addSuccessesBuilder()
                    .setAtMillis(endMillis)
                    .setMillis(run.millis().getAsLong());
        } else {
            finished.setResult(Escape.truncate(run.result(), 40));
        }
        record.setFinished(finished);
    }

    private static void findNewError(JobRecord.Builder record, JobRecord.Run.Builder run, List<String> lines) {
        Map<Integer, String> errors = new LinkedHashMap<>();
        lines.forEach(line -> errors.putIfAbsent(pattern(line).hashCode(), line));
        Set<Integer> known = new LinkedHashSet<>(record.getTimer().getErrorsList());
        JobRecord.Run before = record.getFinished();
        errors.forEach((id, line) -> {
            boolean repeated = before.hasError()
                    && before.getError().getId() == id
                    && run.getAtMillis() - before.getError().getSinceMillis() < NEW_MILLIS;
            if (!run.hasError() && (repeated || (!known.contains(id) && record.getSuccessesCount() >= LEARNING_RUNS))) {
                run.getErrorBuilder()
                        .setId(id)
                        .setLine(Quotation.shorten(Quotation.withoutHeader(line), QUOTATION_LENGTH_MAX))
                        .setSinceMillis(repeated ? before.getError().getSinceMillis() : run.getAtMillis());
            }
        });
        known.removeAll(errors.keySet());
        known.addAll(errors.keySet());
        record.getTimerBuilder()
                .clearErrors()
                .addAllErrors(known.stream()
                        .skip(Math.max(0, known.size() - ERRORS_MAX))
                        .toList());
    }

    /** A line's plain words, without its times, numbers, paths and quotations. */
    private static String pattern(String line) {
        return Stream.of(Quotation.withoutHeader(line)
                        .replaceAll("\"[^\"]*\"|(?<!\\w)'[^']*'|‘[^’]*’", " ")
                        .toLowerCase(Locale.ROOT)
                        .split("\\s+"))
                .filter(word -> word.matches("[(\\[]?\\p{L}{4,}[)\\]]?[:,.!]?"))
                .collect(Collectors.joining(" "));
    }
}
