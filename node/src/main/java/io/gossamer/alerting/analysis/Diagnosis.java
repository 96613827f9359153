package io.gossamer.alerting.analysis;

import com.google.protobuf.util.Timestamps;
import io.gossamer.detect.latency.LatencyFault;
import io.gossamer.detect.latency.LatencyLimits;
import io.gossamer.detect.latency.LatencyLocator;
import io.gossamer.detect.latency.Symptom;
import io.gossamer.detect.locate.Cause;
import io.gossamer.detect.locate.FlowEvidence;
import io.gossamer.detect.locate.Localiser;
import io.gossamer.detect.locate.Observation;
import io.gossamer.detect.locate.Suspect;
import io.gossamer.detect.locate.Tomography;
import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import io.gossamer.proto.DiagnoseReply;
import io.gossamer.proto.FlowReport;
import io.gossamer.proto.LevelChange;
import io.gossamer.proto.LikelyCause;
import io.gossamer.proto.LocalFindingsReply;
import io.gossamer.proto.RankedSuspect;
import io.gossamer.proto.SeriesReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Merges the findings of the measuring nodes into likely causes. Not thread-safe. */
public final class Diagnosis {
    /** Bounds the memory of one request in a large mesh. Beyond it, healthy links count without their flows. */
    private static final int DETAILED_LINKS_MAX = 2_000;

    /** Fewer lost extra probes give no ratio worth stating. */
    private static final int EXTRA_LOST_MIN = 5;

    private final Function<NodeId, String> names;
    private final Function<NodeId, String> zones;
    private final List<String> scope;
    private final Map<LinkId, SeriesReport> reports = new TreeMap<>();
    private final Map<LinkId, Double> rises = new TreeMap<>();
    private final Map<String, Map<String, SeriesReport>> targets = new TreeMap<>();
    private final DiagnoseReply.Builder reply = DiagnoseReply.newBuilder();

    /** Only what concerns every name in {@code scope} is reported, but all links serve as evidence. */
    public Diagnosis(Function<NodeId, String> names, Function<NodeId, String> zones, List<String> scope) {
        this.names = names;
        this.zones = zones;
        this.scope = scope;
    }

    public void add(NodeId origin, LocalFindingsReply findings) {
        String from = names.apply(origin);
        for (SeriesReport report : findings.getSeriesList()) {
            String to = report.getTarget();
            if (to.isEmpty()) {
                LinkId link = new LinkId(origin, NodeId.of(report.getTo().toByteArray()));
                to = names.apply(link.to());
                addLink(link, report);
            } else if (inScope(from, to)) {
                targets.computeIfAbsent(to, unseen -> new TreeMap<>()).put(from, report);
            }
            if (inScope(from, to)) {
                reply.setSeries(reply.getSeries() + 1)
                        .setSeriesLearning(reply.getSeriesLearning() + (report.getLearning() ? 1 : 0));
            }
        }
        List<LevelChange> changes = new ArrayList<>(reply.getChangesList());
        findings.getChangesList()
                .forEach(change -> changes.add(change.toBuilder().setFrom(from).build()));
        reply.clearChanges().addAllChanges(NodeAnalyzer.newest(changes));
        reply.setChangesOmitted(
                reply.getChangesOmitted() + findings.getChangesOmitted() + changes.size() - reply.getChangesCount());
    }

    private void addLink(LinkId link, SeriesReport report) {
        if (!report.getLearning()) {
            rises.put(
                    link,
                    report.getFlowsList().stream()
                            .mapToDouble(FlowReport::getExcessSeconds)
                            .min()
                            .orElse(0));
        }
        if (reports.size() < DETAILED_LINKS_MAX || report.getSinceUnixMillis() > 0) {
            reports.put(
                    link,
                    reports.size() < 2 * DETAILED_LINKS_MAX
                            ? report
                            : report.toBuilder().clearFlows().build());
        }
    }

    /** Localises the faults. Call it once, after the last {@link #add}. */
    public DiagnoseReply.Builder conclude(Localiser localiser, LatencyLimits linkLimits, LatencyLimits targetLimits) {
        List<Observation> flows = FlowEvidence.loss(reports, zones);
        for (Cause cause : localiser.locate(new Tomography(flows))) {
            Suspect best = cause.best();
            // The pool understates a new fault, whereas extra probes are all sent after its onset.
            Suspect extra = best.recounted(FlowEvidence.extraLoss(reports, zones));
            String summary = String.format(
                    Locale.ROOT,
                    "%.1f%% packet loss %s%s",
                    100 * (extra.bad() >= EXTRA_LOST_MIN ? extra : best).ratio(),
                    best.component().words(names),
                    FlowEvidence.ecmpRemark(best, flows));
            long onset = best.links().stream()
                    .mapToLong(link -> reports.getOrDefault(link, SeriesReport.getDefaultInstance())
                            .getSinceUnixMillis())
                    .filter(since -> since > 0)
                    .min()
                    .orElse(0);
            addCause("loss", summary, onset, cause, best.links());
        }
        for (LatencyFault fault :
                new LatencyLocator(linkLimits, localiser, zones, component -> false).locate(reports, rises)) {
            addCause(
                    fault.symptom().label(),
                    fault.summary(names),
                    fault.symptom().excursion().getOnsetUnixMillis(),
                    fault.cause(),
                    fault.links());
        }
        targets.forEach((target, byNode) -> addTarget(target, byNode, targetLimits));
        return reply;
    }

    private void addTarget(String target, Map<String, SeriesReport> byNode, LatencyLimits limits) {
        TreeMap<String, Symptom> symptoms = new TreeMap<>();
        byNode.forEach((node, report) -> limits.symptom(report).ifPresent(symptom -> symptoms.put(node, symptom)));
        if (!symptoms.isEmpty()) {
            Symptom typical = Symptom.typical(symptoms.values());
            String path = "the path from " + String.join(", ", symptoms.keySet());
            RankedSuspect.Builder suspect = cause(
                            typical.label(),
                            typical.describe("to " + target),
                            typical.excursion().getOnsetUnixMillis())
                    .addSuspectsBuilder()
                    .setComponent(symptoms.size() == byNode.size() ? target : path)
                    .setWeight(1)
                    .setEvidence("%d of %d vantage points affected".formatted(symptoms.size(), byNode.size()));
            if (byNode.size() == 1) {
                suspect.addIndistinguishable(path);
            }
        }
    }

    private void addCause(String metric, String summary, long onsetMillis, Cause cause, List<LinkId> links) {
        if (links.stream().anyMatch(link -> inScope(names.apply(link.from()), names.apply(link.to())))) {
            LikelyCause.Builder likely = cause(metric, summary, onsetMillis);
            for (Suspect suspect : cause.suspects()) {
                likely.addSuspectsBuilder()
                        .setComponent(suspect.component().name(names))
                        .setWeight(suspect.weight())
                        .setEvidence(suspect.evidence())
                        .addAllIndistinguishable(suspect.indistinguishable().stream()
                                .map(other -> other.name(names))
                                .toList());
            }
        }
    }

    private LikelyCause.Builder cause(String metric, String summary, long onsetMillis) {
        LikelyCause.Builder cause = reply.addCausesBuilder().setMetric(metric).setSummary(summary);
        return onsetMillis > 0 ? cause.setOnset(Timestamps.fromMillis(onsetMillis)) : cause;
    }

    private boolean inScope(String from, String to) {
        return List.of(from, to).containsAll(scope);
    }
}
