package io.gossamer.lab.replay;

import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.lab.stock.Recording;
import io.gossamer.proto.ServiceHealthReport.Silence;
import io.gossamer.services.Processes;
import io.gossamer.storage.trace.Origin;
import io.gossamer.time.Clock;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Stands in for a look at {@code /proc}, which a recording does not hold. A process exports metrics once a minute, so it was running at
 * some time if it kept that pace across it. A frozen process therefore counts as one that has exited.
 */
final class RecordedProcesses implements Processes {
    private static final long EXPORT_MILLIS = 60_000;
    private static final long SLACK_MILLIS = 3_000;

    private final Map<String, NavigableSet<Long>> exports = new HashMap<>();
    private final Clock clock;
    private final Pauses pauses;
    private final long endMillis;

    RecordedProcesses(RecordedRun run, String node, Clock clock) throws InvalidProtocolBufferException {
        this.clock = clock;
        pauses = run.pauses();
        List<Recording.Frame> frames = run.frames();
        endMillis = pauses.toRecorded(frames.get(frames.size() - 1).atMs());
        for (Recording.Frame frame : frames) {
            if (frame.type() == Recording.Type.METRICS && frame.node().equals(node)) {
                for (ResourceMetrics each :
                        ExportMetricsServiceRequest.parseFrom(frame.body()).getResourceMetricsList()) {
                    Origin sender = new Origin(each.getResource(), "", InstrumentationScope.getDefaultInstance(), "");
                    exports.computeIfAbsent(key(sender), first -> new TreeSet<>())
                            .add(pauses.toRecorded(frame.atMs()));
                }
            }
        }
    }

    private static String key(Origin sender) {
        return sender.service() + "\n" + Processes.identity(sender);
    }

    @Override
    public Supplier<Silence.Process> watch(Origin sender, int port) {
        if (exports.isEmpty()) {
            return UNKNOWN.watch(sender, port);
        }
        NavigableSet<Long> times = exports.getOrDefault(key(sender), new TreeSet<>());
        return () -> {
            long now = pauses.toRecorded(clock.wallMillis());
            // Processes that their resource does not tell apart share these times.
            boolean running = times.floor(now) == null
                    ? !times.isEmpty()
                    : times.subSet(now - EXPORT_MILLIS - SLACK_MILLIS, now).stream()
                            .map(before -> before + EXPORT_MILLIS)
                            .anyMatch(due -> due + SLACK_MILLIS > endMillis
                                    || !times.subSet(Math.max(now, due - SLACK_MILLIS), due + SLACK_MILLIS)
                                            .isEmpty());
            return running ? Silence.Process.PROCESS_RUNNING : Silence.Process.PROCESS_EXITED;
        };
    }
}
