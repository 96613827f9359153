package io.gossamer.diagnosis;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.config.RuleNames;
import io.gossamer.core.events.Topic;
import io.gossamer.history.changes.ChangeLog;
import io.gossamer.inventory.LocalPrograms;
import io.gossamer.proto.EvidenceFrame;
import io.gossamer.proto.HostSample;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.telemetry.TelemetryModule;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Appends the inputs of this node's sources to a file, from which the outage lab replays them. Off unless a system property names the file. */
final class EvidenceRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(EvidenceRecorder.class);
    private static final long BYTES_MAX = 1L << 30;

    private final Path file;
    private long bytes;

    /** Alert thread only. */
    private EvidenceFrame.Leader previous = EvidenceFrame.Leader.getDefaultInstance();

    private EvidenceRecorder(Path file) {
        this.file = file;
    }

    static void attach(
            LocalPrograms host,
            TelemetryModule telemetry,
            ChangeLog changes,
            Topic<HostSample> samples,
            Topic<MeshPicture> evaluations) {
        String file = System.getProperty("gossamer.evidence.file");
        if (file == null) {
            return;
        }
        EvidenceRecorder recorder = new EvidenceRecorder(Path.of(file));
        host.sockets()
                .subscribe(sample -> recorder.write(EvidenceFrame.newBuilder().setSockets(sample)));
        samples.subscribe(sample -> recorder.write(EvidenceFrame.newBuilder().setHost(sample)));
        changes.observed()
                .subscribe(change -> recorder.write(EvidenceFrame.newBuilder().setChange(change)));
        telemetry.hostLogs().subscribe(recorder::addLogs);
        evaluations.subscribe(recorder::addLeader);
    }

    private void addLogs(List<LogEntry> logs) {
        ExportLogsServiceRequest.Builder request = ExportLogsServiceRequest.newBuilder();
        logs.forEach(entry -> request.addResourceLogsBuilder()
                .setResource(entry.origin().resource())
                .addScopeLogsBuilder()
                .addLogRecords(entry.log()));
        write(EvidenceFrame.newBuilder().setLogs(request.build().toByteString()));
    }

    private void addLeader(MeshPicture picture) {
        if (!picture.raft().isLeader()) {
            return;
        }
        EvidenceFrame.Leader.Builder leader = EvidenceFrame.Leader.newBuilder();
        picture.control()
                .targets()
                .values()
                .forEach(target ->
                        leader.addTargets(target.toBuilder().clearOptions().clearFullUrl()));
        picture.targets().values().stream().flatMap(List::stream).forEach(probe -> leader.addProbesBuilder()
                .setNode(picture.nameOf(probe.reporter()))
                .setSummary(probe.summary()));
        picture.control().open().values().stream()
                .filter(alert -> RuleNames.OF_HOSTS.contains(alert.getRule()) && !alert.hasClearSince())
                .forEach(alert -> leader.addHostAlerts(
                        alert.toBuilder().clearNotifications().clearCause()));
        picture.control().open().values().stream()
                .filter(alert -> RuleNames.BUILT_IN.names().contains(alert.getRule()) && !alert.hasClearSince())
                .forEach(alert -> leader.addNetworkAlerts(
                        alert.toBuilder().clearNotifications().clearCause()));
        picture.membership()
                .members()
                .forEach(member -> leader.putNodeIds(member.name(), member.id().toString()));
        if (!leader.build().equals(previous)) {
            previous = leader.build();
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
