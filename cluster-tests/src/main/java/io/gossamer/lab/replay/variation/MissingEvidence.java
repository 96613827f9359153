package io.gossamer.lab.replay.variation;

import io.gossamer.detect.Rules;
import io.gossamer.lab.replay.RecordedRun;
import io.gossamer.lab.stock.OutageJudge;
import io.gossamer.lab.stock.Recording;
import io.gossamer.lab.stock.Recording.Frame;
import io.gossamer.lab.stock.Truth;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.EvidenceFrame;
import io.gossamer.services.requests.AccessLogs;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Otlp;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Takes a daemon or one source of evidence out of a recording. A recording without that source gives no trial. */
final class MissingEvidence {
    private MissingEvidence() {}

    /** One trial for each host, which scores the faults whose culprit runs there. The host's name and address are then right answers too. */
    static List<Trial> daemon(RecordedRun run) {
        List<Trial> trials = new ArrayList<>();
        Inventory.byHost(run).forEach((host, inventory) -> {
            Map<String, String> hosts = new TreeMap<>(run.truth().hosts());
            String address = Objects.requireNonNull(hosts.remove(host));
            List<Truth.Scenario> scenarios = run.truth().scenarios().stream()
                    .map(each -> inventory.hasCulprit(each) || each.guilty().contains(host)
                            ? each.withAnswer(
                                    Stream.concat(each.guilty().stream(), Stream.of(host, address))
                                            .distinct()
                                            .toList(),
                                    each.trigger(),
                                    List.of(),
                                    each.never())
                            : each)
                    .toList();
            List<Frame> frames = run.frames().stream()
                    .filter(frame ->
                            !frame.node().equals(host) || Frames.evidence(frame).hasLeader())
                    .map(frame -> Frames.withLeader(frame, leader -> withoutHost(leader.build(), host)))
                    .toList();
            if (!hosts.isEmpty()) {
                trials.add(new Trial(
                        "without " + host,
                        run.with(hosts, scenarios, frames),
                        each -> each.guilty().contains(address)));
            }
        });
        return trials;
    }

    private static EvidenceFrame.Leader.Builder withoutHost(EvidenceFrame.Leader leader, String host) {
        Predicate<AlertRecord> isElsewhere =
                alert -> !alert.getLabelsMap().containsValue(host) && !OutageJudge.mentions(alert.getSubject(), host);
        return leader.toBuilder()
                .removeNodeIds(host)
                .clearProbes()
                .addAllProbes(leader.getProbesList().stream()
                        .filter(probe -> !probe.getNode().equals(host))
                        .toList())
                .clearHostAlerts()
                .addAllHostAlerts(
                        leader.getHostAlertsList().stream().filter(isElsewhere).toList())
                .clearNetworkAlerts()
                .addAllNetworkAlerts(leader.getNetworkAlertsList().stream()
                        .filter(isElsewhere)
                        .toList());
    }

    static List<Trial> frames(RecordedRun run, Predicate<EvidenceFrame> removed) {
        return ifChanged(run, run.frames().stream().filter(frame -> !removed.test(Frames.evidence(frame))));
    }

    /** Access logs stay, since they are the symptom. */
    static List<Trial> logs(RecordedRun run) {
        return ifChanged(
                run,
                run.frames().stream()
                        .filter(frame -> frame.type() != Recording.Type.LOGS)
                        .map(frame -> Frames.evidence(frame).hasLogs()
                                ? Frames.like(
                                        frame,
                                        frame.atMs(),
                                        Otlp.only(LogEntry.class, Frames.records(frame)).stream()
                                                .filter(AccessLogs::isRequest)
                                                .toList())
                                : frame));
    }

    static List<Trial> targets(RecordedRun run) {
        return ifChanged(
                run,
                run.frames().stream()
                        .map(frame -> Frames.withLeader(frame, leader -> {
                            List<AlertRecord> others = leader.getNetworkAlertsList().stream()
                                    .filter(alert -> !alert.getRule().equals(Rules.TARGET_LATENCY))
                                    .toList();
                            return leader.clearTargets()
                                    .clearProbes()
                                    .clearNetworkAlerts()
                                    .addAllNetworkAlerts(others);
                        })));
    }

    private static List<Trial> ifChanged(RecordedRun run, Stream<Frame> kept) {
        RecordedRun varied = run.with(run.truth().hosts(), run.truth().scenarios(), kept.toList());
        return varied.equals(run) ? List.of() : List.of(Trial.of(varied));
    }
}
