package io.gossamer.host.jobs;

import io.gossamer.host.programs.TimerState;
import io.gossamer.proto.JobRecord;
import io.gossamer.proto.JobRecords;
import io.gossamer.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Keeps the jobs of this host's timers. Their past is on the voters, and is read once after a start. Thread-safe; never blocks. */
@NullMarked
final class TimerJobs {
    /** Reports are lost while all voters are of an older release, so they are repeated. */
    private static final long REPEAT_MILLIS = 600_000;

    /** After this many failures in a row, the status names them, and only one call in this many tries again. */
    private static final int FAILURES_REPORTED = 20;

    private final String node;
    private final Clock clock;
    private final JobReplica replica;
    private final Map<String, JobRecord> records = new HashMap<>();
    private final Map<String, JobRecord> unsent = new HashMap<>();
    private @Nullable List<TimerState> waiting;
    private long waitingMillis;
    private long repeatedMillis;
    private boolean loaded;
    private boolean busy;
    private int failures;
    private int skipped;
    private String failure = "";

    TimerJobs(String node, Clock clock, JobReplica replica) {
        this.node = node;
        this.clock = clock;
        this.replica = replica;
    }

    synchronized void update(List<TimerState> timers) {
        waiting = timers;
        waitingMillis = clock.wallMillis();
        flush();
    }

    /** Also repeats what has failed. */
    @SuppressWarnings("FutureReturnValueIgnored") // A failed exchange is repeated at the next call.
    synchronized void flush() {
        if (loaded && waiting != null) {
            apply(waiting, waitingMillis);
            waiting = null;
        }
        if (busy
                || (loaded && unsent.isEmpty())
                || (failures >= FAILURES_REPORTED && ++skipped % FAILURES_REPORTED != 0)) {
            return;
        }
        busy = true;
        List<JobRecord> sent = List.copyOf(unsent.values());
        replica.exchange(JobRecords.newBuilder()
                        .addAllRecords(sent)
                        .setWantTimersOf(node)
                        .build())
                .whenComplete((all, problem) -> done(
                        sent,
                        problem != null
                                ? List.of()
                                : all.replies().stream()
                                        .flatMap(reply -> reply.getRecordsList().stream())
                                        .toList(),
                        problem));
    }

    private synchronized void done(List<JobRecord> sent, List<JobRecord> stored, @Nullable Throwable problem) {
        busy = false;
        if (problem != null) {
            failures++;
            failure = String.valueOf((problem.getCause() == null ? problem : problem.getCause()).getMessage());
            return;
        }
        failures = 0;
        loaded = true;
        sent.forEach(record -> unsent.remove(record.getName(), record));
        stored.forEach(record -> records.merge(record.getName(), record, JobState::merge));
    }

    private void apply(List<TimerState> timers, long nowMillis) {
        boolean repeat = Math.abs(nowMillis - repeatedMillis) >= REPEAT_MILLIS;
        repeatedMillis = repeat ? nowMillis : repeatedMillis;
        for (TimerState timer : timers) {
            String key = TimerRecords.key(timer, node);
            JobRecord known = records.getOrDefault(key, JobRecord.getDefaultInstance());
            JobRecord record = TimerRecords.update(known, timer, node, nowMillis);
            if (repeat || !record.equals(known)) {
                records.put(key, record);
                unsent.put(key, record);
            }
        }
        Set<String> present =
                timers.stream().map(timer -> TimerRecords.key(timer, node)).collect(Collectors.toSet());
        for (JobRecord record : List.copyOf(records.values())) {
            if (!present.contains(record.getName())) {
                records.remove(record.getName());
                if (record.hasTimer()) {
                    unsent.put(record.getName(), JobState.of(record).removal(nowMillis));
                }
            }
        }
    }

    synchronized Optional<String> problem() {
        return failures < FAILURES_REPORTED
                ? Optional.empty()
                : Optional.of("The runs of this host's timers are not recorded: " + failure + ".");
    }
}
