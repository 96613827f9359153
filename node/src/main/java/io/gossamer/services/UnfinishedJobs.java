package io.gossamer.services;

import io.gossamer.proto.ServiceHealthReport;
import io.gossamer.services.requests.JobEvent;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** The jobs that a worker has received and not finished. Not thread-safe. */
final class UnfinishedJobs {
    private static final int JOBS_MAX = 1_000;

    /** While others finish, a job that has waited this long is scheduled for later, or was lost in a restart. */
    private static final long OVERTAKEN_MILLIS = 60_000;

    private static final int TASKS_MAX = 200;

    /** A worker is blocked if it holds this many jobs that have waited this long, and this many times as long as their task ever took. */
    private static final int OVERDUE_JOBS_MIN = 3;

    private static final long OVERDUE_MILLIS_MIN = 300_000;
    private static final int OVERDUE_FACTOR = 10;

    /** Fewer jobs do not show how long a task takes. */
    private static final int FINISHED_MIN = 5;

    /** The time from the receipt of a task's jobs to their end. */
    private record Pace(int finished, long longestMillis) {}

    private record Job(String task, long receivedMillis) {}

    /** By id, the oldest first. */
    private final Map<String, Job> jobs = new LinkedHashMap<>(0);

    private final Map<String, Pace> paces = new HashMap<>(0);

    void add(JobEvent event, long nowMillis) {
        String key = event.id().isEmpty() ? event.task() : event.id();
        Job ended = jobs.remove(key);
        if (event.stage() == JobEvent.Stage.RECEIVED) {
            if (jobs.size() < JOBS_MAX) {
                jobs.put(key, new Job(event.task(), nowMillis));
            }
            return;
        }
        if (ended != null) {
            learn(ended.task(), nowMillis - ended.receivedMillis());
        }
        for (Iterator<Job> oldest = jobs.values().iterator(); oldest.hasNext(); oldest.remove()) {
            Job job = oldest.next();
            if (nowMillis - job.receivedMillis() <= OVERTAKEN_MILLIS) {
                break;
            }
            if (ended != null && ended.receivedMillis() - job.receivedMillis() > OVERTAKEN_MILLIS / 2) {
                learn(job.task(), Long.MAX_VALUE);
            }
        }
    }

    private void learn(String task, long millis) {
        if (paces.size() < TASKS_MAX || paces.containsKey(task)) {
            paces.merge(
                    task,
                    new Pace(1, millis),
                    (known, one) -> new Pace(
                            Math.min(FINISHED_MIN, known.finished() + 1), Math.max(known.longestMillis(), millis)));
        }
    }

    /** Whether jobs that are always quick have piled up. That shows a stall however little work there usually is. */
    boolean areOverdue(long nowMillis) {
        return jobs.size() >= OVERDUE_JOBS_MIN
                && jobs.values().stream()
                                .filter(job -> isOverdue(job, nowMillis - job.receivedMillis()))
                                .count()
                        >= OVERDUE_JOBS_MIN;
    }

    private boolean isOverdue(Job job, long waitedMillis) {
        Pace pace = paces.get(job.task());
        return pace != null
                && pace.finished() == FINISHED_MIN
                && waitedMillis >= OVERDUE_MILLIS_MIN
                && waitedMillis / OVERDUE_FACTOR > pace.longestMillis();
    }

    ServiceHealthReport.Jobs describe() {
        return ServiceHealthReport.Jobs.newBuilder()
                .setUnfinished(jobs.size())
                .setOldestTask(jobs.values().stream().map(Job::task).findFirst().orElse(""))
                .build();
    }
}
