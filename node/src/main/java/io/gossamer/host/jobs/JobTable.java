package io.gossamer.host.jobs;

import io.gossamer.proto.JobRecord;
import io.gossamer.proto.JobRecords;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The jobs that one node knows, including removed ones, so that a stale copy cannot bring those back. Thread-safe. */
final class JobTable {
    /** A job counts once for each host. All records must fit {@link #BYTES_MAX}. */
    static final int JOBS_MAX = 4_000;

    static final int BYTES_MAX = 4 << 20;

    /** Timers are found without anybody asking, so they leave room for the jobs that report. */
    private static final int JOBS_MAX_FOR_TIMERS = 3_000;

    private static final int RECORDS_MAX = 4_500;
    private static final long REMOVED_KEPT_MILLIS = Duration.ofDays(30).toMillis();

    private final Map<String, JobState> states = new TreeMap<>();
    private long version;

    /** Returns false if a new job found no room. */
    synchronized boolean merge(List<JobRecord> records, long nowMillis) {
        boolean room = true;
        for (JobRecord record : records) {
            JobState known = states.get(record.getName());
            JobRecord merged = known == null
                    ? JobState.merge(record, record)
                    : JobState.merge(known.timed(record), known.record());
            if (known != null && merged.equals(known.record())) {
                continue;
            }
            JobState state = JobState.of(merged);
            int max = merged.hasTimer() ? JOBS_MAX_FOR_TIMERS : JOBS_MAX;
            if (state.exists() && (known == null || !known.exists()) && states.size() >= max && jobs().size() >= max) {
                room = false;
            } else {
                states.put(record.getName(), state);
                version++;
                joinForms(state);
            }
        }
        states.values().stream()
                .filter(state -> !state.exists())
                .sorted(Comparator.comparingLong(state -> state.record().getRemovedMillis()))
                .toList()
                .forEach(removed -> {
                    if (states.size() > RECORDS_MAX
                            || nowMillis - removed.record().getRemovedMillis() > REMOVED_KEPT_MILLIS) {
                        states.remove(removed.record().getName());
                    }
                });
        return room;
    }

    /** A host that has changed between reporting for itself and for any host continues its job, and leaves none behind that would be missed. */
    private void joinForms(JobState changed) {
        JobState shared = states.get(changed.name());
        JobState own = states.get(JobState.key(changed.name(), changed.node()));
        if (changed.node().isEmpty()
                || shared == null
                || own == null
                || !own.exists()
                || !shared.node().equals(own.host())) {
            return;
        }
        boolean ownIsNewer = own.latestMillis() >= shared.latestMillis();
        JobState newer = ownIsNewer ? own : shared;
        JobState older = ownIsNewer ? shared : own;
        JobRecord inherited = older.record().toBuilder().clearRemovedMillis().build();
        states.put(newer.key(), JobState.of(JobState.merge(newer.record(), inherited)));
        states.put(older.key(), JobState.of(older.removal(0)));
    }

    /** Removes the jobs of hosts that are gone, once another host has run them. Until then they can be missed, as nobody runs them. Timers go with their host. */
    synchronized void retireHosts(Predicate<String> isGone, long nowMillis) {
        Map<String, Long> latest =
                jobs().stream().collect(Collectors.toMap(JobState::name, JobState::latestMillis, Math::max));
        merge(
                jobs().stream()
                        .filter(job -> !job.host().isEmpty()
                                && isGone.test(job.host())
                                && (job.record().hasTimer()
                                        || job.latestMillis() < latest.getOrDefault(job.name(), 0L)))
                        .map(job -> job.removal(nowMillis))
                        .toList(),
                nowMillis);
    }

    synchronized List<JobState> jobs() {
        return states.values().stream().filter(JobState::exists).toList();
    }

    synchronized Optional<JobState> job(String key) {
        return Optional.ofNullable(states.get(key)).filter(JobState::exists);
    }

    synchronized JobRecords records() {
        return JobRecords.newBuilder()
                .addAllRecords(states.values().stream().map(JobState::record).toList())
                .build();
    }

    /** With those that were removed. None for an empty name. */
    synchronized JobRecords timersOf(String host) {
        return host.isEmpty()
                ? JobRecords.getDefaultInstance()
                : JobRecords.newBuilder()
                        .addAllRecords(states.values().stream()
                                .filter(state -> state.key().endsWith("/" + host)
                                        && (state.record().hasTimer()
                                                || state.name().endsWith(".timer")))
                                .map(JobState::record)
                                .toList())
                        .build();
    }

    /** Rises with every change; 0 while no job was ever known. */
    synchronized long version() {
        return version;
    }
}
