package io.gossamer.host.jobs;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.RuleDefinition;
import io.gossamer.detect.Verdict;
import io.gossamer.inventory.HostRule;
import io.gossamer.model.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Raises {@code job_missed}, {@code job_failed} or {@code job_unusual}. An alert's key is that of the job's record. */
record JobDetector(HostRule kind, RuleDefinition definition, JobDurations limits, JobReplica replica)
        implements Detector {
    @Override
    public String rule() {
        return kind.label();
    }

    private Optional<String> summary(JobState job, long nowMillis) {
        return switch (kind) {
            case JOB_FAILED -> job.failure(nowMillis);
            case JOB_UNUSUAL -> job.anomaly(limits, nowMillis);
            default -> job.miss(nowMillis);
        };
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        List<Detection> found = new ArrayList<>();
        Optional<JobTable> table = replica.current(picture.raft().term());
        for (JobState job : table.map(JobTable::jobs).orElse(List.of())) {
            String name = job.name();
            String key = jobOf(name, table.orElseThrow(), picture)
                            .filter(job::equals)
                            .isPresent()
                    ? name
                    : job.key();
            // Labels identify an alert to its receivers, so the node stays as it was when the alert opened.
            String node = nodeOfAlert(key, picture).orElse(job.node());
            summary(job, picture.wallUnixMillis())
                    .ifPresent(summary -> found.add(new Detection(
                            new Finding(
                                    rule(),
                                    key,
                                    name,
                                    summary,
                                    node.isEmpty() ? Map.of("job", name) : Map.of("job", name, "node", node),
                                    List.of()),
                            true)));
        }
        return found;
    }

    /** An open alert about a job of any host stays with it when it becomes the job of the alert's host. */
    private Optional<JobState> jobOf(String key, JobTable table, MeshPicture picture) {
        return table.job(key).or(() -> nodeOfAlert(key, picture).flatMap(node -> table.job(JobState.key(key, node))));
    }

    private Optional<String> nodeOfAlert(String key, MeshPicture picture) {
        return picture.control().open(rule(), key).map(alert -> alert.getLabelsOrDefault("node", ""));
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        Optional<JobTable> table = replica.current(picture.raft().term());
        if (table.isEmpty()) {
            return Verdict.blind();
        }
        return jobOf(key, table.get(), picture)
                .map(job -> summary(job, picture.wallUnixMillis()).isPresent()
                        ? Verdict.blind()
                        : Verdict.cleared(
                                switch (kind) {
                                    case JOB_FAILED -> "the job succeeded";
                                    case JOB_UNUSUAL -> "another run has ended";
                                    default -> "the job ran";
                                }))
                .orElse(Verdict.over("the job was removed, or its host has left"));
    }
}
