package io.gossamer.diagnosis.incident;

import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.cause.Reach;
import io.gossamer.diagnosis.locate.Located;
import io.gossamer.proto.AlertRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The result of one background analysis.
 *
 * @param seen the episodes that it was about
 * @param examined those of them that were firing when it began, or that may fire at any moment
 * @param foundNanos by the culprit and kind of each confident cause, since when every analysis has found it
 * @param atNanos when it ended, by the monotonic clock
 */
public record Findings(
        Set<String> seen,
        Set<String> examined,
        Explanation explanation,
        Map<List<String>, Long> foundNanos,
        long atNanos) {
    public static final Findings NONE = new Findings(Set.of(), Set.of(), Explanation.NONE, Map.of(), 0);

    /** The findings that follow these. */
    public Findings next(Analyst.Request request, Explanation found, long nowNanos) {
        Map<List<String>, Long> since = new HashMap<>();
        found.causes().stream()
                .filter(Cause::isConfident)
                .forEach(cause -> since.put(key(cause), foundNanos.getOrDefault(key(cause), nowNanos)));
        return new Findings(
                request.all().map(SymptomAlerts::episodeId).collect(Collectors.toSet()),
                request.urgent(),
                found,
                since,
                nowNanos);
    }

    private static List<String> key(Cause cause) {
        return List.of(cause.suspect().getIdentity(), TrackedCauses.kind(cause.suspect()));
    }

    /** Whether it has a confident cause that the analysis before it did not. */
    public boolean hasNewCause() {
        return foundNanos.containsValue(atNanos);
    }

    long foundForNanos(Cause cause) {
        return atNanos - foundNanos.getOrDefault(key(cause), atNanos);
    }

    boolean hasExamined(AlertRecord alert) {
        return examined.contains(SymptomAlerts.episodeId(alert));
    }

    /** The causes with at least this share in the alert's present episode, the best first. */
    List<Cause> of(AlertRecord alert, double shareMin) {
        return !seen.contains(SymptomAlerts.episodeId(alert))
                ? List.of()
                : explanation.causes().stream()
                        .filter(cause -> cause.share(SymptomAlerts.id(alert)) >= shareMin)
                        .toList();
    }

    /** What was found around the victim of the alert's present episode. */
    Optional<Located> located(AlertRecord alert) {
        return Optional.ofNullable(explanation.located().get(SymptomAlerts.id(alert)))
                .filter(any -> seen.contains(SymptomAlerts.episodeId(alert)));
    }

    Reach reach(AlertRecord alert) {
        return explanation.reach().getOrDefault(SymptomAlerts.id(alert), Reach.UNKNOWN);
    }
}
