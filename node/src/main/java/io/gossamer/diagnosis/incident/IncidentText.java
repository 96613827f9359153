package io.gossamer.diagnosis.incident;

import com.google.protobuf.util.Timestamps;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.model.Finding;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.services.ServiceRule;
import io.gossamer.topology.ServiceId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The findings of {@code root_cause} alerts. */
final class IncidentText {
    static final String KIND_LABEL = "cause_kind";
    static final int AFFECTED_MAX = 20;

    private IncidentText() {}

    /** Receivers tell alerts apart by their labels, so an open incident keeps those that it fired with. */
    static Finding finding(
            String key, CauseSuspect suspect, Map<String, String> victim, Optional<AlertRecord> open, NodeId self) {
        Map<String, String> labels = new TreeMap<>(victim);
        labels.put(KIND_LABEL, suspect.getKind());
        labels.put("symptom", suspect.getSymptom());
        if (suspect.getKind().equals(Cause.HOST)) {
            labels.put("node", suspect.getSubject());
        }
        Stream<String> changes = suspect.getChangesList().stream()
                .limit(2)
                .map(change -> "Change" + Phrases.at(change.getAt()) + ": " + change.getSummary() + ".");
        Stream<String> examples = Stream.of(String.join(" ", suspect.getExampleTracesList()))
                .filter(ids -> !ids.isEmpty())
                .map(ids -> "Affected requests; example traces: " + ids);
        return new Finding(
                CausePlan.RULE,
                key,
                suspect.getSubject(),
                suspect.getSummary(),
                open.map(AlertRecord::getLabelsMap).orElse(labels),
                Stream.of(suspect.getEvidenceList().stream().map(CauseSuspect.Evidence::getText), changes, examples)
                        .flatMap(texts -> texts)
                        .map(text -> new Finding.Evidence(self, text, false))
                        .toList());
    }

    /** Says what is known when no cause is certain: the worst symptom, and the likeliest suspect if there is one. */
    static CauseSuspect unclear(
            AlertRecord worst, List<AlertRecord> symptoms, long onsetUnixMillis, Optional<Cause> likely) {
        ServiceId service = SymptomAlerts.service(worst);
        CauseSuspect.Builder suspect =
                likely.map(cause -> cause.suspect().toBuilder()).orElseGet(CauseSuspect::newBuilder);
        boolean absent = worst.getRule().equals(ServiceRule.ABSENT.ruleName);
        // A guess at the absent service itself would only repeat the symptom.
        Optional<Cause> other = likely.filter(cause -> !absent || !guess(cause).equals(worst.getSubject()));
        other.ifPresent(cause -> suspect.addEvidence(
                0,
                CauseSuspect.Evidence.newBuilder()
                        .setSignal("guess")
                        .setText((onlyFails(cause) ? "" : "Most likely: ")
                                + cause.suspect().getSummary())));
        List<String> affected = symptoms.stream()
                .filter(alert -> !SymptomAlerts.service(alert).equals(service)
                        && alert.getSilencedBy().isEmpty())
                .map(alert -> SymptomAlerts.service(alert).name())
                .distinct()
                .sorted()
                .limit(AFFECTED_MAX)
                .toList();
        String condition = worst.getDetails().getCondition();
        String known = condition.isEmpty() ? worst.getSummary() : condition;
        Optional<String> answers = other.filter(IncidentText::onlyFails)
                .map(cause -> "; " + cause.suspect().getDescription().split("; ", 2)[0]);
        String guess = answers.orElseGet(
                () -> other.map(cause -> "; most likely " + guess(cause)).orElse("") + hint(suspect.getEvidenceList()));
        if (absent && worst.getDetails().getJobs()) {
            suspect.setLoss(known);
        }
        suspect.setIdentity("")
                .setKind(Cause.UNKNOWN)
                .setService(service.name())
                .setEnvironment(service.environment())
                .setSubject(worst.getSubject())
                .setSymptom(
                        absent ? "absence" : worst.getRule().equals(ServiceRule.ERRORS.ruleName) ? "errors" : "latency")
                .setConfidence(Cause.LOW)
                .setOnset(Timestamps.fromMillis(onsetUnixMillis))
                .clearAffectedServices()
                .addAllAffectedServices(affected)
                .clearDependency()
                .clearChain()
                .clearMechanism()
                .setDescription(known + "; cause unclear" + guess)
                .clearAffectedSubjects()
                .addAllAffectedSubjects(affected);
        return Phrases.summarise(suspect).build();
    }

    /** Describes trouble that was over before its page was due. The analysis speaks in the present tense, so it is given as of that time. */
    static CauseSuspect past(
            CauseSuspect suspect, AlertRecord worst, long onsetMillis, long endMillis, boolean recurring) {
        String calls = SymptomAlerts.isOfCalls(worst) ? "calls to " : "requests to ";
        String trouble = worst.getRule().equals(ServiceRule.ABSENT.ruleName)
                ? worst.getSubject() + " did no work"
                : calls
                        + worst.getSubject()
                        + (worst.getRule().equals(ServiceRule.LATENCY.ruleName) ? " were slow" : " failed");
        String headline = Phrases.shorten(
                trouble + " for about " + Math.max(1, Math.round((endMillis - onsetMillis) / 1e3)) + " s"
                        + (recurring ? ", for at least the third time in 15 minutes" : "") + ", and that has ended",
                Headline.LENGTH_MAX);
        String description = headline
                + (suspect.getKind().equals(Cause.UNKNOWN) ? "" : "; at that time: " + suspect.getDescription());
        String began = "; it began" + Phrases.at(Timestamps.fromMillis(onsetMillis)) + ".";
        return suspect.toBuilder()
                .clearLoss()
                .clearLossSubject()
                .setHeadline(headline)
                .setPage(suspect.getPage().toBuilder().setTitle(headline))
                .setDescription(description)
                .setSummary(Phrases.shorten(description, Phrases.SUMMARY_MAX - began.length()) + began)
                .build();
    }

    /** A server that only answers with errors may pass on another's fault, so it is described and not suspected. */
    private static boolean onlyFails(Cause likely) {
        return Mechanism.of(likely.suspect()).equals(Optional.of(Mechanism.FAILING))
                && likely.suspect().getEvidenceList().stream()
                        .noneMatch(each -> each.getSignal().equals("host"));
    }

    /** That a program has stopped is certain, even if its part in the trouble is not. */
    private static String guess(Cause likely) {
        return likely.suspect().getSubject()
                + (Mechanism.of(likely.suspect()).equals(Optional.of(Mechanism.STOPPED)) ? ", which has stopped" : "");
    }

    /** What a host is short of, or else the last change. */
    private static String hint(List<CauseSuspect.Evidence> evidence) {
        return evidence.stream()
                .filter(each -> each.getSignal().equals("host"))
                .findFirst()
                .or(() -> evidence.stream()
                        .filter(each -> each.getSignal().equals("change"))
                        .reduce((plain, dated) -> dated))
                .map(each -> "; " + each.getText().replaceFirst("\\.$", ""))
                .orElse("");
    }
}
