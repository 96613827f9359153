package io.gossamer.diagnosis.evidence;

import com.google.protobuf.ByteString;
import io.gossamer.aggregate.MeshPicture;
import io.gossamer.config.RuleNames;
import io.gossamer.detect.target.TargetJudgement;
import io.gossamer.diagnosis.source.TargetSource;
import io.gossamer.proto.EvidenceFrame;
import io.gossamer.proto.RecordedFrame;
import io.gossamer.storage.trace.LogEntry;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Makes the frames of a recording. */
public final class EvidenceFrames {
    private EvidenceFrames() {}

    /**
     * What the leader knows of hosts, links and the chosen targets.
     *
     * @param targetHosts by the host name of a target, its node
     */
    public static EvidenceFrame.Leader leader(
            MeshPicture picture, Predicate<String> targets, Map<String, String> targetHosts) {
        EvidenceFrame.Leader.Builder leader = EvidenceFrame.Leader.newBuilder();
        picture.control().targets().values().stream()
                .filter(target -> targets.test(target.getName()))
                .forEach(target ->
                        leader.addTargets(target.toBuilder().clearOptions().clearFullUrl()));
        leader.getTargetsList().stream()
                .flatMap(target -> TargetSource.host(target).stream())
                .filter(targetHosts::containsKey)
                .forEach(name -> leader.putTargetHosts(name, targetHosts.get(name)));
        picture.control().targets().values().stream()
                .filter(target -> targets.test(target.getName()))
                .flatMap(target -> TargetJudgement.current(picture, target).stream())
                .forEach(probe -> leader.addProbesBuilder()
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
        picture.control().open().values().stream()
                .filter(alert -> alert.getRule().equals("service_absent")
                        && !alert.getInhibitedBy().isEmpty()
                        && !picture.control().open().containsKey(alert.getInhibitedBy()))
                .forEach(alert -> leader.putExcusedAbsences(alert.getKey(), alert.getInhibitedBy()));
        picture.membership()
                .members()
                .forEach(member -> leader.putNodeIds(member.name(), member.id().toString()));
        return leader.build();
    }

    /** Cuts a text at its first quotation, which may be a log line. */
    public static String withoutQuotation(String text) {
        return text.replaceFirst("(?s)\".*", "\"…\"");
    }

    /** Keeps the order of the lines. */
    public static ByteString logs(List<LogEntry> logs) {
        ExportLogsServiceRequest.Builder request = ExportLogsServiceRequest.newBuilder();
        logs.forEach(entry -> request.addResourceLogsBuilder()
                .setResource(entry.origin().resource())
                .addScopeLogsBuilder()
                .addLogRecords(entry.log()));
        return request.build().toByteString();
    }

    public static RecordedFrame at(long millis, EvidenceFrame.Builder evidence) {
        return RecordedFrame.newBuilder()
                .setAtMillis(millis)
                .setEvidence(evidence)
                .build();
    }
}
