package io.gossamer.diagnosis;

import io.gossamer.diagnosis.rank.Ranked;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The result of one background analysis.
 *
 * @param examined ids of the service alerts that were open when it began
 * @param causes the confident suspects, best first
 * @param confirmed the {@link #identity identities} of those that the previous analysis found too
 * @param atNanos when it ended, by the monotonic clock
 */
record Findings(Set<String> examined, List<Ranked> causes, Set<String> confirmed, long atNanos) {
    static final Findings NONE = new Findings(Set.of(), List.of(), Set.of(), 0);

    /** The findings that follow these. */
    Findings next(Set<String> alerts, List<Ranked> suspects, long nowNanos) {
        List<Ranked> confident = suspects.stream().filter(Ranked::isConfident).toList();
        Set<String> both = new HashSet<>(identities(confident));
        both.retainAll(identities(causes));
        return new Findings(alerts, confident, both, nowNanos);
    }

    boolean isConfirmed(Ranked cause) {
        return confirmed.contains(identity(cause));
    }

    private static List<String> identities(List<Ranked> causes) {
        return causes.stream().map(Findings::identity).toList();
    }

    private static String identity(Ranked cause) {
        return cause.suspect().getSubject() + "\n" + cause.suspect().getSymptom();
    }
}
