package io.gossamer.diagnosis;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.core.events.Topic;
import io.gossamer.diagnosis.evidence.EvidenceFrames;
import io.gossamer.diagnosis.evidence.WorkloadFrames;
import io.gossamer.history.changes.ChangeLog;
import io.gossamer.inventory.LocalPrograms;
import io.gossamer.inventory.Platform;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.EvidenceFrame;
import io.gossamer.proto.HostSample;
import io.gossamer.proto.ProbeWindow;
import io.gossamer.telemetry.TelemetryModule;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Appends the inputs of this node's sources to a file, from which the outage lab replays them. Off unless a system property names the file. */
final class EvidenceRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(EvidenceRecorder.class);
    private static final long BYTES_MAX = 1L << 30;

    private final Path file;
    private long bytes;
    /** The start of the last recorded window, by peer. */
    private final Map<String, Long> linkNanos = new HashMap<>();

    /** Alert thread only. */
    private EvidenceFrame.Leader previous = EvidenceFrame.Leader.getDefaultInstance();

    private EvidenceRecorder(Path file) {
        this.file = file;
    }

    static void attach(
            LocalPrograms host,
            Topic<CallWindow> calls,
            Platform platform,
            TelemetryModule telemetry,
            ChangeLog changes,
            Topic<HostSample> samples,
            Supplier<List<ProbeWindow>> recentLinks,
            Topic<MeshPicture> evaluations,
            Supplier<Map<String, String>> targetHosts) {
        String file = System.getProperty("gossamer.evidence.file");
        if (file == null) {
            return;
        }
        EvidenceRecorder recorder = new EvidenceRecorder(Path.of(file));
        host.sockets()
                .subscribe(sample -> recorder.write(EvidenceFrame.newBuilder().setSockets(sample)));
        calls.subscribe(window -> recorder.write(EvidenceFrame.newBuilder().setCalls(window)));
        samples.subscribe(sample -> recorder.write(EvidenceFrame.newBuilder().setHost(sample)));
        samples.subscribe(sample -> recorder.addLinks(recentLinks.get()));
        changes.observed()
                .subscribe(change -> recorder.write(EvidenceFrame.newBuilder().setChange(change)));
        telemetry
                .hostLogs()
                .subscribe(logs -> recorder.write(EvidenceFrame.newBuilder().setLogs(EvidenceFrames.logs(logs))));
        evaluations.subscribe(picture -> recorder.addLeader(picture, targetHosts.get()));
        WorkloadFrames workloads = new WorkloadFrames(platform, text -> text);
        evaluations.subscribe(
                picture -> workloads.next(picture.wallUnixMillis()).forEach(recorder::write));
    }

    private synchronized void addLinks(List<ProbeWindow> windows) {
        for (ProbeWindow window : windows) {
            if (window.getStartNanos() > linkNanos.getOrDefault(window.getTo(), 0L)) {
                linkNanos.put(window.getTo(), window.getStartNanos());
                write(EvidenceFrame.newBuilder().setLink(window));
            }
        }
    }

    private void addLeader(MeshPicture picture, Map<String, String> targetHosts) {
        if (!picture.raft().isLeader()) {
            return;
        }
        EvidenceFrame.Leader leader = EvidenceFrames.leader(picture, target -> true, targetHosts);
        if (!leader.equals(previous)) {
            previous = leader;
            write(EvidenceFrame.newBuilder().setLeader(previous));
        }
    }

    private synchronized void write(EvidenceFrame.Builder frame) {
        if (bytes >= BYTES_MAX) {
            return;
        }
        byte[] body = frame.build().toByteArray();
        bytes += body.length;
        try {
            Files.write(
                    file,
                    ByteBuffer.allocate(Integer.BYTES + body.length)
                            .putInt(body.length)
                            .put(body)
                            .array(),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            bytes = BYTES_MAX;
            LOG.warn("Failed to write {}; no more evidence is recorded", file, e);
        }
    }
}
