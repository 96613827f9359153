package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Proof;
import java.util.List;

/**
 * How well a fault is established.
 *
 * @param assumptions what must hold besides the evidence, as clauses
 * @param doubts why it cannot be named as the cause, as clauses
 */
public record Support(Proof proof, List<String> assumptions, List<String> doubts) {
    static Support of(Proof proof) {
        return new Support(proof, List.of(), List.of());
    }

    /** Whether it is enough to name the cause in a page. A stronger proof bears more assumptions. */
    public boolean convinces() {
        return doubts.isEmpty()
                && switch (proof) {
                    case SYMPTOM, WARNING, STRAIN -> false;
                    case TIMING -> assumptions.isEmpty();
                    case ERROR -> assumptions.size() <= 1;
                    case WAIT, LIMIT -> assumptions.size() <= 2;
                    case CONNECTION, STATE, REQUESTS -> true;
                };
    }
}
