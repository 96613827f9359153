package io.gossamer.workloads.local;

import io.gossamer.inventory.Pods;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.internal.LogSelection;
import io.gossamer.workloads.model.Container;
import io.gossamer.workloads.model.Pod;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.List;
import java.util.Optional;

/** How a platform labels telemetry, and where it keeps logs. Thread-safe. */
public interface Conventions {
    /**
     * A container's log file.
     *
     * @param unknown what its path alone says of its writer
     * @param attributes that it adds to those of its pod
     */
    record LogFile(String uid, Pods.LogWriter unknown, List<KeyValue> attributes) {}

    List<KeyValue> attributes(Pod pod);

    /** Empty if no logs are to be followed. */
    Optional<String> logPattern();

    Optional<LogFile> logFile(String path);

    /** See {@link Pods#hasLogFile}. */
    default boolean relaysJournal(Pods.Engine engine, String container) {
        return false;
    }

    /** Takes a record of any of the host's files, once it is redacted. */
    void addLine(String path, LogEntry entry);

    void forgetLines(LogSelection deleted);

    /** The last lines of a run, counted from 0. */
    List<String> linesOfRun(Pod pod, Container container, int run);

    /** See {@link Pods#hasOnlyNewLogs}. */
    default boolean hasOnlyNewLogs() {
        return false;
    }
}
