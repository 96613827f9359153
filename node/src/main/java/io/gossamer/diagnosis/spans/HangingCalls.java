package io.gossamer.diagnosis.spans;

import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.topology.Entity;
import java.util.List;
import java.util.Optional;

/**
 * Calls that never return keep their connections, so later requests wait for the pool or get no answer. Only the first few requests, which
 * got a connection, show where they hang.
 */
final class HangingCalls {
    private final Hypotheses hypotheses;
    private final Entities entities;

    HangingCalls(Hypotheses hypotheses) {
        this.hypotheses = hypotheses;
        entities = hypotheses.entities;
    }

    /** Moves a service's waits to the place where its calls hang. */
    void passOn(Hypothesis service) {
        Optional<Entity> stuck = stuckPool(service);
        for (Entity callee : entities.calledBy(service.place)) {
            Hypothesis cause = hypotheses.at(callee);
            List<Charge> hanging = cause.charges.stream()
                    .filter(charge -> charge.kind() == Charge.Kind.HANGS)
                    .toList();
            boolean few = hanging.size() < CauseThresholds.CHARGES_MIN;
            // Where waits for the pool have spans, even one call is known to hang with a connection in hand.
            if ((!few || (!hanging.isEmpty() && stuck.equals(Optional.of(callee))))
                    && cause.onsetNanos() <= service.onsetNanos() + CauseThresholds.SPREAD_NANOS_MIN) {
                List<Charge> taken = cause.absorb(
                        service,
                        charge -> charge.isWaiting()
                                && (charge.kind() == Charge.Kind.POOL || charge.kind() == Charge.Kind.UNANSWERED));
                taken.stream()
                        .filter(charge -> few)
                        .map(charge -> new Charge(
                                Charge.Kind.HANGS,
                                callee,
                                charge.span(),
                                false,
                                charge.millis(),
                                hanging.get(0).message()))
                        .forEach(cause.charges::add);
            }
        }
        stuckPool(service).ifPresent(callee -> {
            service.condition = "it gets no connection from its pool, and none of its calls to " + entities.name(callee)
                    + " has returned";
            service.note(
                    Cause.STUCK_POOL_SIGNAL,
                    "Either its calls hang at " + entities.name(callee)
                            + ", as behind a lock, or it leaks connections.");
        });
    }

    /** The dependency whose pool the service waits for, if no call to it has ended since. */
    private Optional<Entity> stuckPool(Hypothesis service) {
        List<SampledSpan> waits = service.charges.stream()
                .filter(charge ->
                        charge.kind() == Charge.Kind.POOL && charge.span().isCall())
                .map(Charge::span)
                .toList();
        if (waits.size() < Math.max(CauseThresholds.TRACES_MIN, service.charges.size() / 2)) {
            return Optional.empty();
        }
        Entity callee = Series.mostCommon(waits.stream().map(entities::callee));
        long first = waits.stream().mapToLong(SampledSpan::endNanos).min().orElseThrow();
        long last = waits.stream().mapToLong(span -> span.startNanos).max().orElseThrow();
        return Optional.of(callee)
                .filter(place -> last > first && !place.equals(service.place))
                .filter(place -> hypotheses.profile.requestsOf(service.place).stream()
                        .flatMap(request -> hypotheses.profile.calls(request, place))
                        .noneMatch(call ->
                                !Charger.isPoolWait(call) && call.endNanos() > first && call.endNanos() < last));
    }
}
