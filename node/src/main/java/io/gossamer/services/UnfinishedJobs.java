package io.gossamer.services;

import io.gossamer.proto.ServiceHealthReport;
import io.gossamer.services.requests.JobEvent;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** The jobs that a worker has received and not finished. Not thread-safe. */
final class UnfinishedJobs {
    private static final int JOBS_MAX = 1_000;

    /** While others finish, a job that has waited this long is scheduled for later, or was lost in a restart. */
    private static final long OVERTAKEN_MILLIS = 60_000;

    private record Job(String task, long receivedMillis) {}

    /** By id, the oldest first. */
    private final Map<String, Job> jobs = new LinkedHashMap<>(0);

    void add(JobEvent event, long nowMillis) {
        String key = event.id().isEmpty() ? event.task() : event.id();
        jobs.remove(key);
        if (event.stage() == JobEvent.Stage.RECEIVED) {
            if (jobs.size() < JOBS_MAX) {
                jobs.put(key, new Job(event.task(), nowMillis));
            }
            return;
        }
        Iterator<Job> oldest = jobs.values().iterator();
        while (oldest.hasNext() && nowMillis - oldest.next().receivedMillis() > OVERTAKEN_MILLIS) {
            oldest.remove();
        }
    }

    ServiceHealthReport.Jobs describe() {
        return ServiceHealthReport.Jobs.newBuilder()
                .setUnfinished(jobs.size())
                .setOldestTask(jobs.values().stream().map(Job::task).findFirst().orElse(""))
                .build();
    }
}
