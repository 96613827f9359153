package io.gossamer.diagnosis.spans;

import io.gossamer.services.SymptomLimits;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A span is exported when it ends, so a call that hangs leaves none. This finds it as the next call that the waiting request usually
 * makes, after those that have finished.
 */
final class UnfinishedCalls {
    private static final int DEPTH_MAX = 10;

    private final Profile profile;
    private final Baseline baseline;

    UnfinishedCalls(Profile profile, Baseline baseline) {
        this.profile = profile;
        this.baseline = baseline;
    }

    /** A deeper charge for one that rests on a long wait with nothing recorded beneath it. */
    Optional<Charge> follow(Charge charge) {
        SampledSpan span = charge.span();
        if (!charge.isWaiting() || charge.millis() < SymptomLimits.stalledMillis(0)) {
            return Optional.empty();
        }
        SampledSpan request = span.request();
        List<Baseline.Step> steps = baseline.steps.getOrDefault(SeriesKey.of(Signal.REQUESTS, request), List.of());
        if (charge.kind() == Charge.Kind.UNANSWERED) {
            SeriesKey call = SeriesKey.ofCall(span, charge.place());
            return steps.stream()
                    .filter(step -> step.call().equals(call))
                    .findFirst()
                    .flatMap(step -> within(step, charge, 0));
        }
        // A request that ended by its own error, such as a pool's timeout, was not left waiting.
        if (charge.kind() != Charge.Kind.OWN || !request.equals(span) || !isAbandoned(request)) {
            return Optional.empty();
        }
        return next(steps, profile.request(request).calls.keySet())
                .map(step -> within(step, charge, 0).orElseGet(() -> at(step, charge)));
    }

    /** Its client left, or a timeout around the whole request ended it, long after its last finished call. */
    private static boolean isAbandoned(SampledSpan request) {
        long idleNanos = request.endNanos()
                - request.children.stream()
                        .filter(child -> child.isCall() || !child.children.isEmpty())
                        .mapToLong(SampledSpan::endNanos)
                        .max()
                        .orElse(request.startNanos);
        return 2 * idleNanos > request.durationNanos
                && (!request.error || request.message.isEmpty() || ErrorText.isTimeout(request.message));
    }

    /** The first step that is missing, if all later ones are too. */
    private static Optional<Baseline.Step> next(List<Baseline.Step> steps, Set<SeriesKey> finished) {
        List<Baseline.Step> rest =
                steps.stream().dropWhile(step -> finished.contains(step.call())).toList();
        return rest.stream().anyMatch(step -> finished.contains(step.call()))
                ? Optional.empty()
                : rest.stream().findFirst();
    }

    /** Follows the call into its callee, if some finished span shows that the request arrived there. */
    private Optional<Charge> within(Baseline.Step step, Charge charge, int depth) {
        List<SampledSpan> there = profile.trace(charge.span()).stream()
                .filter(span -> span.place().equals(step.call().peer()))
                .toList();
        if (step.answer().isEmpty()
                || there.isEmpty()
                || there.stream().anyMatch(SampledSpan::isRequest)
                || depth == DEPTH_MAX) {
            return Optional.empty();
        }
        Set<SeriesKey> finished = there.stream()
                .filter(SampledSpan::isCall)
                .map(call -> SeriesKey.ofCall(call, profile.entities.callee(call)))
                .collect(Collectors.toSet());
        return next(baseline.steps.getOrDefault(step.answer().get(), List.of()), finished)
                .map(inner -> within(inner, charge, depth + 1).orElseGet(() -> at(inner, charge)));
    }

    private Charge at(Baseline.Step step, Charge charge) {
        SeriesKey call = step.call();
        if (step.poolWait()) {
            return new Charge(Charge.Kind.POOL, call.service(), charge.span(), false, charge.millis(), "");
        }
        String[] parts = call.operation().split("\n", 2);
        String name = Trouble.callName(
                parts[0],
                parts[1],
                !profile.entities.describe(call.peer()).system().isEmpty());
        return new Charge(
                Charge.Kind.HANGS,
                call.peer(),
                charge.span(),
                false,
                charge.millis(),
                name + " from " + profile.entities.name(call.service()));
    }
}
