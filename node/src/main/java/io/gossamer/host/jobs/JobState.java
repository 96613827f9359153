package io.gossamer.host.jobs;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.util.Timestamps;
import io.gossamer.inventory.Phrases;
import io.gossamer.proto.Job;
import io.gossamer.proto.JobRecord;
import io.gossamer.proto.JobRecordOrBuilder;
import io.gossamer.proto.JobReport;
import io.gossamer.text.Durations;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The record of a job on one host, or on any host, and the times that follow from it. Pure.
 *
 * @param dueMillis when its next run should begin; absent without a schedule
 * @param deadlineMillis when it counts as missed
 */
record JobState(JobRecord record, OptionalLong dueMillis, OptionalLong deadlineMillis) {
    static final String ANY_HOST = "any";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.@-]{0,99}");
    private static final int CRON_MAX = 200;
    /** A run may report a little before its scheduled time, because the job's clock and the node's differ. */
    private static final long EARLY_MILLIS = 20_000;

    static JobState of(JobRecord record) {
        JobRecord.Timer timer = record.getTimer();
        if (timer.hasDueMillis()) {
            return new JobState(
                    record,
                    OptionalLong.of(timer.getDueMillis()),
                    OptionalLong.of(timer.getDueMillis() + timer.getGraceMillis()));
        }
        if (!record.hasSchedule()) {
            return new JobState(record, OptionalLong.empty(), OptionalLong.empty());
        }
        JobRecord.Schedule schedule = record.getSchedule();
        LongUnaryOperator next = millis -> millis + schedule.getEverySeconds() * 1000;
        if (!schedule.getCron().isEmpty()) {
            Cron cron = new Cron(schedule.getCron());
            next = millis -> cron.next(millis + EARLY_MILLIS, ZoneId.of(schedule.getTimezone()));
        }
        long due =
                next.applyAsLong(record.hasFinished() ? record.getFinished().getAtMillis() : record.getCreatedMillis());
        long period = next.applyAsLong(due) - due;
        long grace = schedule.hasGraceSeconds()
                ? schedule.getGraceSeconds() * 1000
                : Math.max(60_000, Math.min(3_600_000, period / 10));
        long deadline = due + grace;
        if (isRunning(record)) {
            // A run that has begun has until the following one is due. The first run began at the job's creation.
            deadline = Math.max(
                    record.hasFinished() ? deadline + period : deadline,
                    record.getStarted().getAtMillis() + Math.min(grace, period / 2));
        }
        return new JobState(record, OptionalLong.of(due), OptionalLong.of(deadline));
    }

    /** @param host empty for any host */
    static String key(String name, String host) {
        return host.isEmpty() ? name : name + "/" + host;
    }

    static void requireName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "a job's name has 1 to 100 letters, digits, '_', '.', '@' or '-', and starts with a letter or digit");
        }
    }

    /** Checks a report and turns it into a record. Throws IllegalArgumentException with a sentence for the user. */
    static JobRecord recordOf(JobReport report, String node, long nowMillis) {
        requireName(report.getName());
        String event =
                !report.getEvent().isEmpty() ? report.getEvent() : report.getExitCode() == 0 ? "success" : "failure";
        JobRecord.Run.Builder run =
                JobRecord.Run.newBuilder().setAtMillis(nowMillis).setNode(node).setFailed(event.equals("failure"));
        if (report.hasExitCode()) {
            if (Integer.toUnsignedLong(report.getExitCode()) > 255) {
                throw new IllegalArgumentException("an exit code is from 0 to 255; report any other as failure");
            }
            run.setExitCode(report.getExitCode());
        }
        if (!report.getHosts().matches("|each|any")) {
            throw new IllegalArgumentException("hosts is each or any");
        }
        JobRecord.Builder record = JobRecord.newBuilder()
                .setName(key(report.getName(), report.getHosts().equals(ANY_HOST) ? "" : node))
                .setCreatedMillis(nowMillis);
        switch (event) {
            case "start" -> record.setStarted(run);
            case "success", "failure" -> record.setFinished(run);
            default -> throw new IllegalArgumentException("a job reports start, success, failure or an exit code");
        }
        boolean atBoot = report.getCron().strip().equalsIgnoreCase("@reboot")
                && report.getEvery().isEmpty();
        if (!atBoot && !(report.getEvery() + report.getCron() + report.getGrace() + report.getTimezone()).isEmpty()) {
            record.setSchedule(schedule(report).setAtMillis(nowMillis));
        }
        return of(record.build()).record();
    }

    private static JobRecord.Schedule.Builder schedule(JobReport report) {
        if (report.getEvery().isEmpty() == report.getCron().isEmpty()
                || report.getCron().length() > CRON_MAX) {
            throw new IllegalArgumentException(
                    "a schedule needs either every, such as 1h, or cron, of at most " + CRON_MAX + " characters");
        }
        JobRecord.Schedule.Builder schedule =
                JobRecord.Schedule.newBuilder().setCron(report.getCron().strip());
        if (report.getCron().isEmpty()) {
            schedule.setEverySeconds(seconds("every", report.getEvery()));
        } else {
            try {
                schedule.setTimezone(ZoneId.of(report.getTimezone().isEmpty() ? "UTC" : report.getTimezone())
                        .getId());
            } catch (DateTimeException e) {
                throw new IllegalArgumentException("unknown time zone; use a name such as Europe/Berlin", e);
            }
            if (schedule.getCron().isEmpty()) {
                throw new IllegalArgumentException("cron is blank");
            }
        }
        return report.getGrace().isEmpty() ? schedule : schedule.setGraceSeconds(seconds("grace", report.getGrace()));
    }

    private static long seconds(String field, String text) {
        Duration duration = Durations.parse(text);
        if (duration.toSeconds() < 1 || duration.toDays() > 400) {
            throw new IllegalArgumentException(field + " must be from 1s to 400d");
        }
        return duration.toSeconds();
    }

    /** The same in any order and however often it is repeated, so voters agree whatever each of them missed. */
    static JobRecord merge(JobRecord a, JobRecord b) {
        long removed = Math.max(a.getRemovedMillis(), b.getRemovedMillis());
        JobRecord.Builder merged = JobRecord.newBuilder().setName(a.getName()).setRemovedMillis(removed);
        latest(a.getSchedule(), b.getSchedule(), JobRecord.Schedule::getAtMillis, removed)
                .ifPresent(merged::setSchedule);
        latest(a.getStarted(), b.getStarted(), JobRecord.Run::getAtMillis, removed)
                .ifPresent(merged::setStarted);
        latest(a.getFinished(), b.getFinished(), JobRecord.Run::getAtMillis, removed)
                .ifPresent(merged::setFinished);
        latest(a.getTimer(), b.getTimer(), JobRecord.Timer::getAtMillis, removed)
                .ifPresent(merged::setTimer);
        merged.addAllSuccesses(JobDurations.merge(a.getSuccessesList(), b.getSuccessesList(), removed));
        LongStream.of(
                        a.getCreatedMillis(),
                        b.getCreatedMillis(),
                        merged.getStarted().getAtMillis(),
                        merged.getFinished().getAtMillis())
                .filter(millis -> millis > removed)
                .min()
                .ifPresent(merged::setCreatedMillis);
        return merged.build();
    }

    private static <T extends Message> Optional<T> latest(T a, T b, ToLongFunction<T> millis, long removed) {
        return Stream.of(a, b)
                .filter(part -> millis.applyAsLong(part) > removed)
                .max(Comparator.comparingLong(millis)
                        .thenComparing(Message::toByteString, ByteString.unsignedLexicographicalComparator()));
    }

    /** Adds the duration to a report of the success that ends this job's present run. */
    JobRecord timed(JobRecord report) {
        JobRecord.Run end = report.getFinished();
        long millis = end.getAtMillis() - record.getStarted().getAtMillis();
        return isRunning(record)
                        && !report.hasStarted()
                        && !end.getFailed()
                        && millis >= 0
                        && end.getNode().equals(record.getStarted().getNode())
                ? report.toBuilder()
                        .addSuccesses(JobRecord.Success.newBuilder()
                                .setAtMillis(end.getAtMillis())
                                .setMillis(millis))
                        .build()
                : report;
    }

    static boolean isRunning(JobRecordOrBuilder record) {
        return record.getStarted().getAtMillis() > record.getFinished().getAtMillis();
    }

    boolean exists() {
        return record.hasStarted() || record.hasFinished() || record.hasTimer();
    }

    String key() {
        return record.getName();
    }

    String name() {
        return key().split("/", 2)[0];
    }

    /** The host whose runs it counts; empty for any host. */
    String host() {
        return key().substring(Math.min(key().length(), name().length() + 1));
    }

    long latestMillis() {
        return Math.max(
                record.getTimer().getAtMillis(),
                Math.max(record.getStarted().getAtMillis(), record.getFinished().getAtMillis()));
    }

    /** Merged with this record, it removes the job. The node that took the latest report may have a clock that is ahead. */
    JobRecord removal(long atMillis) {
        return JobRecord.newBuilder()
                .setName(key())
                .setRemovedMillis(Math.max(atMillis, latestMillis()))
                .build();
    }

    /** Where its latest run reported, if that was its own host. */
    String node() {
        return record.hasTimer() ? host() : (isRunning(record) ? record.getStarted() : record.getFinished()).getNode();
    }

    /** The summary of {@code job_failed}, if that holds. */
    Optional<String> failure(long nowMillis) {
        return record.getFinished().getFailed() ? anyFailure(nowMillis) : Optional.empty();
    }

    /** Also that of a timer, for which its unit alerts. */
    private Optional<String> anyFailure(long nowMillis) {
        JobRecord.Run run = record.getFinished();
        return run.getFailed() || !run.getResult().isEmpty()
                ? Optional.of("Job " + name() + " failed"
                        + (run.getNode().isEmpty() ? "" : " on " + run.getNode()) + " "
                        + Phrases.at(run.getAtMillis(), nowMillis)
                        + (!run.getResult().matches("|exit-code")
                                ? " (" + run.getResult() + ")"
                                : run.hasExitCode()
                                        ? " (exit code " + Integer.toUnsignedString(run.getExitCode()) + ")"
                                        : ""))
                : Optional.empty();
    }

    /** The summary of {@code job_missed}, if that holds. */
    Optional<String> miss(long nowMillis) {
        if (record.hasTimer()
                ? !record.getTimer().getMissed() || dueMillis.isEmpty()
                : nowMillis <= deadlineMillis.orElse(Long.MAX_VALUE)) {
            return Optional.empty();
        }
        String where = host().isEmpty() ? "" : " on " + host();
        return Optional.of("Job " + name()
                + (isRunning(record)
                        ? " started " + Phrases.at(record.getStarted().getAtMillis(), nowMillis) + where
                                + " and has not finished"
                        : " did not run " + Phrases.at(dueMillis.orElseThrow(), nowMillis) + where + " (" + schedule()
                                + ")" + (record.getTimer().getStopped() ? "; its timer is stopped" : "")));
    }

    /** The summary of {@code job_unusual}, if that holds. What the last run showed holds until the next one has ended. */
    Optional<String> anomaly(JobDurations limits, long nowMillis) {
        String job = "Job " + name() + (node().isEmpty() ? "" : " on " + node());
        List<JobRecord.Success> all = record.getSuccessesList();
        // A job that reports by itself may have been killed, which makes it missed.
        long runningMillis =
                record.getTimer().getAtMillis() - record.getStarted().getAtMillis();
        boolean overruns = record.getTimer().hasOverrunMillis()
                && record.getTimer().getAtMillis() > record.getTimer().getOverrunMillis();
        if (record.hasTimer() && isRunning(record) && limits.hangs(runningMillis, overruns, all)) {
            return Optional.of(
                    job + " started " + Phrases.at(record.getStarted().getAtMillis(), nowMillis)
                            + " and is still running" + usually(all));
        }
        JobRecord.Run run = record.getFinished();
        String at = " " + Phrases.at(run.getAtMillis(), nowMillis);
        if (run.hasError()) {
            return Optional.of(job + " succeeded" + at + ", but logged a new error: \""
                    + run.getError().getLine() + "\"");
        }
        if (all.isEmpty() || all.getLast().getAtMillis() != run.getAtMillis()) {
            return Optional.empty();
        }
        long millis = all.getLast().getMillis();
        List<JobRecord.Success> earlier = all.subList(0, all.size() - 1);
        boolean tooShort = limits.isTooShort(millis, earlier);
        return tooShort || limits.isTooLong(millis, earlier)
                ? Optional.of(job + " ended" + at + " after " + (tooShort && millis >= 1000 ? "only " : "")
                        + length(millis) + usually(earlier))
                : Optional.empty();
    }

    private static String usually(List<JobRecord.Success> runs) {
        OptionalLong usual = JobDurations.usual(runs);
        return usual.isEmpty() ? "" : "; it usually takes " + length(usual.getAsLong());
    }

    private static String length(long millis) {
        return millis < 1000 ? "less than a second" : Phrases.duration(millis / 1e3);
    }

    private String schedule() {
        if (record.hasTimer()) {
            return record.getTimer().getSchedule();
        }
        JobRecord.Schedule schedule = record.getSchedule();
        if (schedule.getCron().isEmpty()) {
            return record.hasSchedule()
                    ? "every " + Durations.format(Duration.ofSeconds(schedule.getEverySeconds()))
                    : "";
        }
        return schedule.getCron() + " " + schedule.getTimezone();
    }

    /** Why its timer will start no run. Completes "The timer …". */
    private Optional<String> timerFault() {
        JobRecord.Timer timer = record.getTimer();
        if (timer.getInvalid()) {
            return Optional.of("cannot run, because it or its service is invalid or missing");
        }
        if (timer.getElapsed()) {
            return Optional.of("is active, but has no next run (" + schedule() + ")");
        }
        return timer.getStopped() ? Optional.of("is enabled, but stopped") : Optional.empty();
    }

    private String schedulerStep() {
        JobRecord.Timer timer = record.getTimer();
        if (!record.hasTimer()) {
            return "Check its scheduler, or retire it with `gossamer jobs rm " + name() + "`.";
        }
        if (timer.getInvalid()) {
            return "Fix what `systemd-analyze verify " + name()
                    + "` reports, run `systemctl daemon-reload`, and start the timer.";
        }
        if (timer.getElapsed()) {
            return timer.getSchedule().contains("OnUnit")
                    ? "Its interval counts from an earlier run. Add `OnActiveSec=` for the first one, run `systemctl daemon-reload`, and restart the timer."
                    : "Correct its schedule, or disable and stop the timer.";
        }
        return "See `systemctl status " + name() + "`."
                + (timer.getStopped()
                        ? " Start the timer, or disable it."
                        : " If the run is still needed, start its service.");
    }

    Job toJob(JobDurations limits, long nowMillis) {
        Job.Builder job = Job.newBuilder()
                .setName(name())
                .setNode(node())
                .setSchedule(schedule())
                .setState(isRunning(record) ? "running" : record.hasFinished() ? "ok" : "waiting");
        // The worst comes last.
        timerFault()
                .ifPresent(text -> job.setState("stopped")
                        .setProblem("The timer of job " + name() + " on " + host() + " " + text));
        anomaly(limits, nowMillis).ifPresent(text -> job.setState("unusual").setProblem(text));
        anyFailure(nowMillis).ifPresent(text -> job.setState("failed").setProblem(text));
        miss(nowMillis).ifPresent(text -> job.setState("missed").setProblem(text));
        if (!job.getProblem().isEmpty()) {
            job.setStep(
                    job.getState().matches("failed|unusual")
                            ? "Read its output, and check its result."
                            : schedulerStep());
        }
        List<JobRecord.Success> successes = JobDurations.latest(record.getSuccessesList());
        for (JobRecord.Success run : successes) {
            job.addSuccessesBuilder()
                    .setFinished(Timestamps.fromMillis(run.getAtMillis()))
                    .setDurationSeconds(run.getMillis() / 1e3);
        }
        JobDurations.usual(successes).ifPresent(millis -> job.setUsualSeconds(millis / 1e3));
        JobRecord.Run end = record.getFinished();
        if (!successes.isEmpty() && successes.getLast().getAtMillis() == end.getAtMillis()) {
            job.setDurationSeconds(successes.getLast().getMillis() / 1e3);
        }
        if (record.hasStarted()) {
            job.setStarted(Timestamps.fromMillis(record.getStarted().getAtMillis()));
        }
        if (record.hasFinished()) {
            job.setFinished(Timestamps.fromMillis(record.getFinished().getAtMillis()));
        }
        if (record.getFinished().hasExitCode()) {
            job.setExitCode(record.getFinished().getExitCode());
        }
        deadlineMillis.ifPresent(millis -> job.setDeadline(Timestamps.fromMillis(millis)));
        return job.build();
    }
}
