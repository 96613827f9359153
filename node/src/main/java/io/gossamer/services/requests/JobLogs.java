package io.gossamer.services.requests;

import io.gossamer.storage.trace.FairCache;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;

/** Finds the jobs in workers' log records, as requests whose route is their task. For the ingest thread. */
final class JobLogs {
    private static final int JOBS_MAX = 5_000;
    private static final int WORKERS_MAX = 500;

    private static final class Job {
        String task = "job";
        boolean hasFailed;
    }

    private final FairCache<String, Job> jobs = new FairCache<>(JOBS_MAX);

    private final FairCache<String, UnnumberedJobs> unnumbered = new FairCache<>(WORKERS_MAX);

    /** Those that log more than their failures. At Celery's default level, every logged job would be a failed one. */
    private final Set<String> workers = new HashSet<>();

    void addTo(List<LoggedRequest> requests, List<JobEvent> events, String service, String program) {
        for (JobEvent logged : events) {
            JobEvent event = logged.framework().equals("laravel") && logged.id().isEmpty()
                    ? unnumbered
                            .computeIfAbsent(service, service, UnnumberedJobs::new)
                            .interpret(logged)
                    : logged;
            if (event.stage() != JobEvent.Stage.FAILED && workers.size() < WORKERS_MAX) {
                workers.add(service);
            }
            Job job = event.id().isEmpty()
                    ? new Job()
                    : jobs.computeIfAbsent(service, service + " " + event.id(), Job::new);
            job.task = event.task().isEmpty() ? job.task : event.task();
            // Sidekiq and RQ log a failure for each attempt.
            JobEvent.Stage stage =
                    event.stage() == JobEvent.Stage.FAILED && job.hasFailed ? JobEvent.Stage.DEFERRED : event.stage();
            job.hasFailed |= stage == JobEvent.Stage.FAILED;
            if (workers.contains(service)) {
                requests.add(new LoggedRequest(
                        service,
                        program,
                        job.task,
                        stage == JobEvent.Stage.FAILED ? 500 : 200,
                        OptionalDouble.empty(),
                        "",
                        "",
                        Optional.of(new JobEvent(event.framework(), stage, event.id(), job.task))));
            }
        }
    }
}
