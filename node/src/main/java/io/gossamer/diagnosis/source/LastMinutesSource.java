package io.gossamer.diagnosis.source;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.history.changes.ChangeFeed;
import io.gossamer.history.hosts.HostSampleFeed;
import io.gossamer.inventory.ProgramCopies;
import io.gossamer.mirror.Copy;
import io.gossamer.proto.Change;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.HostSample;
import io.gossamer.proto.MountSample;
import io.gossamer.proto.Program;
import io.gossamer.services.requests.AccessLogs;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.internal.LogText;
import io.gossamer.telemetry.keep.CopiedTelemetry;
import io.gossamer.text.StackTraces;
import io.gossamer.text.VisitorText;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Source;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Observes what a lost host was doing, from its copy. A resource that was nearly used up is a step of the host that quotes the resource, and
 * points at the program that used most of it.
 *
 * @param samples oldest first
 */
public record LastMinutesSource(
        String node,
        long heardMillis,
        List<HostSample> samples,
        List<Program> programs,
        Optional<LogEntry> lastError,
        List<Change> changes)
        implements Source {
    private static final double NEARLY_FULL = 0.9;

    /** Disks are often fuller than other resources without harm. */
    private static final double DISK_NEARLY_FULL = 0.97;

    public static LastMinutesSource of(Copy copy) throws StorageException {
        String node = copy.origin().getName();
        long end = HostSampleFeed.span(copy).map(TimeRange::endMillis).orElse(copy.receivedMillis());
        TimeRange range = TimeRange.ofMillis(end - Inquiry.HISTORY_MILLIS, end + Inquiry.HISTORY_MILLIS);
        return new LastMinutesSource(
                node,
                copy.receivedMillis(),
                HostSampleFeed.samples(copy, range, 0),
                ProgramCopies.last(copy).map(HostPrograms::getProgramsList).orElse(List.of()),
                CopiedTelemetry.lastError(copy, LastMinutesSource::isOwnError),
                ChangeFeed.changes(copy, range, change -> change.getHost().equals(node), 1)
                        .getChangesList());
    }

    /** Any visitor can make a server log a request, or an error such as a missing file. Those say nothing about the host. */
    static boolean isOwnError(LogEntry log) {
        return !AccessLogs.isRequest(log)
                && new ErrorMessage(LogText.line(log.log()), UnaryOperator.identity())
                        .kind(log.severity())
                        .filter(kind -> kind == Observation.Kind.WARNING || kind == Observation.Kind.DOUBTFUL)
                        .isEmpty();
    }

    @Override
    public void observe(Inquiry inquiry, Facts facts) {
        facts.add(at(Entity.host(node), Observation.Kind.LOST, heardMillis));
        if (!samples.isEmpty()) {
            usage("memory", NEARLY_FULL, HostSample::getMemoryUsed)
                    .map(seen -> withUser(seen, program -> (double) program.getMemoryBytes()))
                    .ifPresent(facts::add);
            usage("CPU", NEARLY_FULL, HostSample::getCpuBusy)
                    .map(seen -> withUser(seen, Program::getCpuCores))
                    .ifPresent(facts::add);
            usage("I/O wait", NEARLY_FULL / 2, HostSample::getIoPressure).ifPresent(facts::add);
            usage("the connection table", NEARLY_FULL, HostSample::getConntrackUsed)
                    .ifPresent(facts::add);
            last().getMountsList().stream()
                    .max(Comparator.comparingDouble(MountSample::getSpaceUsed))
                    .flatMap(fullest -> usage(
                            "disk " + fullest.getPath(),
                            DISK_NEARLY_FULL,
                            sample -> sample.getMountsList().stream()
                                    .filter(mount -> mount.getPath().equals(fullest.getPath()))
                                    .findAny()
                                    .orElse(fullest)
                                    .getSpaceUsed()))
                    .ifPresent(facts::add);
        }
        lastError.ifPresent(log ->
                facts.add(at(Entity.instance(node, log.service()), Observation.Kind.ERROR, log.timeNanos() / 1_000_000)
                        .quoting(VisitorText.removeSentencesFrom(StackTraces.summary(LogText.line(log.log()))))));
        changes.forEach(
                change -> facts.add(at(Entity.host(node), Observation.Kind.CHANGED, Timestamps.toMillis(change.getAt()))
                        .quoting(change.getSummary())));
    }

    private static Observation at(Entity entity, Observation.Kind kind, long millis) {
        return Observation.of(entity, kind, millis, millis);
    }

    private HostSample last() {
        return samples.get(samples.size() - 1);
    }

    private Optional<Observation> usage(String resource, double reported, ToDoubleFunction<HostSample> share) {
        double lowest = samples.stream().mapToDouble(share).min().orElseThrow();
        return Optional.of(at(Entity.host(node), Observation.Kind.STEP, heardMillis)
                        .measuring(share.applyAsDouble(last()), lowest)
                        .quoting(resource))
                .filter(seen -> seen.value() >= reported);
    }

    private Observation withUser(Observation seen, ToDoubleFunction<Program> use) {
        double total = programs.stream().mapToDouble(use).sum();
        return programs.stream()
                .collect(Collectors.groupingBy(Program::getName, Collectors.summingDouble(use)))
                .entrySet()
                .stream()
                .filter(program -> program.getValue() > total / 2)
                .findAny()
                .map(program -> seen.pointingAt(Entity.instance(node, program.getKey())))
                .orElse(seen);
    }
}
