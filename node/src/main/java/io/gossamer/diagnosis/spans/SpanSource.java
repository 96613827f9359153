package io.gossamer.diagnosis.spans;

import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Source;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Observes from a sample of traces which services there are, what they call, and which of their calls are refused.
 *
 * @param charged the places at which bad requests began
 */
record SpanSource(Entities entities, List<Hypothesis> charged) implements Source {
    @Override
    public void observe(Inquiry inquiry, Facts facts) {
        entities.addTo(facts);
        entities.services()
                .forEach(service -> facts.add(
                        Observation.of(service, Observation.Kind.TRACED, inquiry.onsetMillis(), inquiry.nowMillis())));
        charged.forEach(hypothesis -> refusals(hypothesis).ifPresent(facts::add));
    }

    private static Optional<Observation> refusals(Hypothesis hypothesis) {
        List<Charge> refused = hypothesis.charges.stream()
                .filter(charge -> isRefused(charge, hypothesis.place))
                .toList();
        return refused.stream()
                .max(Comparator.comparingLong(charge -> charge.span().endNanos()))
                .map(last -> {
                    SampledSpan call = last.span();
                    return Observation.of(
                                    call.place(),
                                    Observation.Kind.REFUSED,
                                    hypothesis.onsetNanos() / 1_000_000,
                                    call.endNanos() / 1_000_000)
                            .measuring(refused.size(), 0)
                            .quoting(last.message())
                            .pointingAt(Entity.endpoint(call.source.node, call.peer.host(), call.peer.port()));
                });
    }

    /** A proxy reports a refused connection as a prompt 502. */
    private static boolean isRefused(Charge charge, Entity callee) {
        SampledSpan call = charge.span();
        return charge.failed()
                && call.isUnanswered()
                && call.peer.port() > 0
                && (charge.message().toLowerCase(Locale.ROOT).contains("refused")
                        || (call.status == 502
                                && !callee.isService()
                                && charge.millis() < CauseThresholds.JITTER_MILLIS));
    }
}
