package io.gossamer.diagnosis.rank;

import io.gossamer.proto.CauseSuspect;
import java.util.List;
import java.util.Map;

/** Services that send no spans although their callers do. A stopped consumer and a broken exporter look alike, so this never pages. */
final class SilentServices {
    private static final double EXPECTED_REQUESTS_MIN = 30;
    private static final double SCORE = 0.9;

    private SilentServices() {}

    /** @param only unless empty, the service whose requests are of interest */
    static void addTo(List<Ranked> ranked, Sample sample, Baseline baseline, String only) {
        Map<String, Double> before = baseline.totals.requests();
        baseline.callers.forEach((service, callers) -> {
            if (sample.requests().containsKey(service)
                    || ranked.stream()
                            .anyMatch(each -> each.suspect().getService().equals(service))) {
                return;
            }
            callers.stream()
                    .filter(caller -> only.isEmpty() || only.equalsIgnoreCase(caller) || only.equalsIgnoreCase(service))
                    .filter(caller -> before.getOrDefault(service, 0.0)
                                    / Math.max(1, before.getOrDefault(caller, 0.0))
                                    * sample.requests().getOrDefault(caller, 0.0)
                            >= EXPECTED_REQUESTS_MIN)
                    .findFirst()
                    .ifPresent(caller -> ranked.add(suspect(service, caller)));
        });
    }

    private static Ranked suspect(String service, String caller) {
        CauseSuspect.Builder suspect = CauseSuspect.newBuilder()
                .setKind("service")
                .setService(service)
                .setSubject(service)
                .setSummary(service + " has sent no spans: it has stopped, gets no requests, or cannot export them.")
                .setScore(SCORE)
                .setConfidence(Ranked.LOW);
        suspect.addEvidenceBuilder()
                .setSignal("silence")
                .setText(caller + ", which sent it requests or messages during the baseline, is still active.");
        return new Ranked(suspect.build(), Map.of(), Map.of(), false, false);
    }
}
