package io.gossamer.diagnosis;

import com.google.protobuf.util.Timestamps;
import io.gossamer.detect.Rules;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.diagnosis.incident.NetworkAlerts;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.DiagnoseReply;
import io.gossamer.proto.HostFinding;
import io.gossamer.proto.LikelyCause;
import io.gossamer.proto.RankedSuspect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Suspects that only probes, alerts or host samples show. They rank below a cause that is seen to hurt requests badly. */
final class NetworkSuspects {
    private static final double OUTAGE_SCORE = 2;
    private static final double DEGRADATION_SCORE = 1;
    private static final double ENDED_SCORE = 0.9;
    private static final int ADDED_MAX = 10;

    /** A shortage that lasts has a host sample at least this recent. */
    private static final long SAMPLE_AGE_MILLIS_MAX = 60_000;

    private NetworkSuspects() {}

    /**
     * Returns all suspects, best first, leaving out new ones that the traces have already named.
     *
     * @param endMillis the end of the range; an alert that was resolved by then ranks below the faults that last
     */
    static List<CauseSuspect> merge(
            List<CauseSuspect> fromTraces,
            List<AlertRecord> alerts,
            DiagnoseReply probes,
            List<HostFinding> shortages,
            long endMillis) {
        Stream<CauseSuspect> outages = alerts.stream()
                .filter(alert -> alert.getInhibitedBy().isEmpty()
                        && (NetworkAlerts.isOutage(alert) || alert.getRule().equals(Rules.NODE_IMPAIRED)))
                .map(alert -> of(alert, endMillis))
                .sorted(Comparator.comparingDouble(CauseSuspect::getScore).reversed());
        // Retransmissions are then its effect, also in the directions that lose only acknowledgements.
        boolean lossIsLocated = probes.getCausesList().stream()
                .anyMatch(cause -> cause.getMetric().equals("loss") && cause.getSuspectsCount() > 0);
        List<CauseSuspect> all = new ArrayList<>(fromTraces);
        Stream.of(
                        outages,
                        probes.getCausesList().stream()
                                .filter(cause -> cause.getSuspectsCount() > 0)
                                .map(NetworkSuspects::of),
                        shortages.stream()
                                .filter(each -> each.getSeverity() >= 0.5)
                                .filter(each ->
                                        !(lossIsLocated && each.getKind().equals("retransmits")))
                                .map(each -> of(each, endMillis)))
                .flatMap(each -> each)
                .limit(ADDED_MAX)
                .forEach(suspect -> {
                    if (all.stream().noneMatch(known -> isSame(known, suspect))) {
                        all.add(suspect);
                    }
                });
        all.sort(Comparator.comparingDouble(CauseSuspect::getScore).reversed());
        return all;
    }

    private static boolean isSame(CauseSuspect known, CauseSuspect suspect) {
        List<String> words = List.of(suspect.getSubject().split("[\\s,{}|]+"));
        return known.getKind().equals(suspect.getKind())
                && (known.getSubject().equals(suspect.getSubject())
                        || (known.getNodesCount() > 0 && words.containsAll(known.getNodesList())));
    }

    private static CauseSuspect of(AlertRecord alert, long endMillis) {
        String kind = alert.containsLabels("node") ? Cause.HOST : Cause.NETWORK;
        CauseSuspect.Builder suspect = suspect(kind, alert.getSubject(), alert.getSummary())
                .setScore(NetworkAlerts.isOutage(alert) ? OUTAGE_SCORE : DEGRADATION_SCORE)
                .setConfidence(NetworkAlerts.isOutage(alert) ? Cause.HIGH : Cause.MEDIUM)
                .setOnset(Timestamps.fromMillis(alert.getPendingAt().getWallUnixMillis()))
                .addAllNodes(NetworkAlerts.nodes(alert));
        if (alert.hasResolvedAt() && alert.getResolvedAt().getWallUnixMillis() < endMillis) {
            String when = Phrases.at(Timestamps.fromMillis(alert.getResolvedAt().getWallUnixMillis()));
            suspect.setScore(ENDED_SCORE).setSummary(Phrases.sentence("Resolved" + when + ": " + alert.getSummary()));
        }
        alert.getEvidenceList().stream()
                .filter(each -> !each.getClears())
                .limit(3)
                .forEach(each ->
                        suspect.addEvidenceBuilder().setSignal(kind).setText(Phrases.sentence(each.getStatement())));
        return suspect.build();
    }

    private static CauseSuspect of(LikelyCause cause) {
        RankedSuspect best = cause.getSuspects(0);
        CauseSuspect.Builder suspect = suspect(Cause.NETWORK, best.getComponent(), cause.getSummary());
        suspect.addEvidenceBuilder().setSignal(Cause.NETWORK).setText(Phrases.sentence(best.getEvidence()));
        return (cause.hasOnset() ? suspect.setOnset(cause.getOnset()) : suspect).build();
    }

    private static CauseSuspect of(HostFinding shortage, long endMillis) {
        boolean ended = shortage.hasEnd() && Timestamps.toMillis(shortage.getEnd()) < endMillis - SAMPLE_AGE_MILLIS_MAX;
        String prefix = ended ? "Ended" + Phrases.at(shortage.getEnd()) + ": " : "";
        return suspect(Cause.HOST, shortage.getNode(), prefix + shortage.getSummary())
                .setScore(shortage.getSeverity() * (ended ? ENDED_SCORE : 1))
                .setConfidence(Cause.LOW)
                .setOnset(shortage.getOnset())
                .addNodes(shortage.getNode())
                .build();
    }

    private static CauseSuspect.Builder suspect(String kind, String subject, String summary) {
        return CauseSuspect.newBuilder()
                .setKind(kind)
                .setSubject(subject)
                .setSummary(Phrases.sentence(summary))
                .setScore(DEGRADATION_SCORE)
                .setConfidence(Cause.MEDIUM);
    }
}
