package io.gossamer.workloads.docker;

import io.gossamer.inventory.LastLines;
import io.gossamer.inventory.Pods;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.internal.LogSelection;
import io.gossamer.telemetry.attributes.LogAttributes;
import io.gossamer.workloads.docker.helper.HelperFiles;
import io.gossamer.workloads.local.Conventions;
import io.gossamer.workloads.model.Container;
import io.gossamer.workloads.model.Pod;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** The helper keeps the log of all runs of a container in one directory, so runs are told apart by time. */
final class DockerConventions implements Conventions {
    /** Room for what a restarted container writes before the page about its crash. */
    private static final int LINES_KEPT = 50;

    private static final int ID_LENGTH = 64;

    private final String prefix;
    private final boolean followed;
    private final BiPredicate<Pods.Engine, String> relayed;
    private final LastLines lines = new LastLines(LINES_KEPT);

    /** @param relayed whether the helper passes on the log for a short id */
    DockerConventions(HelperFiles files, boolean followed, BiPredicate<Pods.Engine, String> relayed) {
        prefix = files.logs() + "/";
        this.followed = followed;
        this.relayed = relayed;
    }

    @Override
    public List<KeyValue> attributes(Pod pod) {
        return List.of(
                Attributes.of("docker.workload", pod.workload().path()),
                Attributes.of("container.name", pod.name()),
                Attributes.of("container.id", pod.uid()),
                Attributes.of("container.image.name", pod.containers().get(0).image()));
    }

    @Override
    public Optional<String> logPattern() {
        return followed ? Optional.of(prefix + "*/*.log") : Optional.empty();
    }

    private Optional<String> idIn(String path) {
        return path.startsWith(prefix) && path.startsWith("/", prefix.length() + ID_LENGTH)
                ? Optional.of(path.substring(prefix.length(), prefix.length() + ID_LENGTH))
                : Optional.empty();
    }

    @Override
    public Optional<LogFile> logFile(String path) {
        return idIn(path).map(id -> {
            // One name for all segments, which would otherwise each be a stream.
            KeyValue file = Attributes.of(LogAttributes.FILE, prefix + id + "/*.log");
            return new LogFile(
                    id,
                    new Pods.LogWriter(id.substring(0, 12), "", List.of(file, Attributes.of("container.id", id))),
                    List.of(file));
        });
    }

    @Override
    public boolean relaysJournal(Pods.Engine engine, String container) {
        return relayed.test(engine, container);
    }

    @Override
    public void addLine(String path, LogEntry entry) {
        idIn(path).ifPresent(id -> lines.add(id, entry));
    }

    @Override
    public void forgetLines(LogSelection deleted) {
        lines.forget(deleted);
    }

    @Override
    public List<String> linesOfRun(Pod pod, Container container, int run) {
        if (run == container.restarts()) {
            return lines.of(pod.uid());
        }
        return container
                .lastRun()
                .filter(last -> run == container.exits() - 1)
                .map(last -> lines.until(pod.uid(), last.endedMillis()))
                .orElse(List.of());
    }

    @Override
    public boolean hasOnlyNewLogs() {
        return true;
    }
}
