package io.gossamer.metrics.rules;

import io.gossamer.promql.model.Labels;
import io.gossamer.promql.template.Template;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A pending or firing alert of a rule. Its states are those of Prometheus, except that it is kept while its end is in doubt.
 *
 * @param match what the last evaluation that found it gave; empty if it was taken over from an earlier leader and not found since
 * @param sources the nodes whose data it rests on, if they are known
 * @param clearAt since when it has been over, while {@code keep_firing_for} runs
 * @param doubt why it is kept although it was not found, or empty
 */
record ActiveAlert(
        Optional<Match> match,
        Optional<Set<Long>> sources,
        long activeAt,
        long seenAt,
        boolean firing,
        OptionalLong clearAt,
        String doubt) {

    /** A pending alert that stays in doubt for this long starts again, like one of Prometheus after an outage. */
    private static final long DOUBT_MILLIS_MAX = Duration.ofHours(1).toMillis();

    /** A series of a rule's result, with the alert's labels and annotations. */
    record Match(Template.Sample sample, Labels labels, Map<String, String> annotations, Set<Long> sources) {
        String id() {
            return Long.toHexString(labels.fingerprint());
        }
    }

    /** A rule's alerts after an evaluation, by {@link Match#id}. */
    static Map<String, ActiveAlert> next(
            Rule rule,
            Map<String, ActiveAlert> before,
            Collection<Match> found,
            long time,
            Function<ActiveAlert, String> doubts) {
        Map<String, ActiveAlert> after = new TreeMap<>();
        found.forEach(match -> after.put(match.id(), found(rule, before.get(match.id()), match, time)));
        before.forEach((id, alert) -> {
            if (!after.containsKey(id)) {
                alert.missed(rule, time, doubts.apply(alert)).ifPresent(kept -> after.put(id, kept));
            }
        });
        return after;
    }

    private static ActiveAlert found(Rule rule, @Nullable ActiveAlert before, Match match, long time) {
        Set<Long> sources = match.sources();
        // A sum that others keep high may still need the node that fell silent. An instance has moved.
        if (before != null
                && rule.partition().isEmpty()
                && !before.sources.orElse(sources).equals(sources)) {
            sources = new HashSet<>(sources);
            sources.addAll(before.sources.orElseThrow());
        }
        long activeAt = before == null ? time : before.activeAt;
        boolean firing = (before != null && before.firing)
                || time - activeAt >= rule.holdFor().toMillis();
        return new ActiveAlert(
                Optional.of(match), Optional.of(sources), activeAt, time, firing, OptionalLong.empty(), "");
    }

    private Optional<ActiveAlert> missed(Rule rule, long time, String why) {
        long since = clearAt.orElse(time);
        boolean kept = why.isEmpty()
                ? firing && time - since < rule.keepFiringFor().toMillis()
                : firing || time - seenAt < DOUBT_MILLIS_MAX;
        return Optional.of(new ActiveAlert(
                        match,
                        sources,
                        activeAt,
                        seenAt,
                        firing,
                        why.isEmpty() ? OptionalLong.of(since) : clearAt,
                        why))
                .filter(alert -> kept);
    }

    String state() {
        return firing ? "firing" : "pending";
    }
}
