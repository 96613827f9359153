package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Proof;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Topology;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Orders rival faults. The first criterion by which two differ decides. */
@SuppressWarnings("ImmutableEnumChecker") // the comparators have no state
public enum Criterion {
    CONVINCING(Comparator.comparing(Fault::convinces)),
    FACT(Comparator.comparing(fault -> fault.support().proof().isAtLeast(Proof.CONNECTION))),
    MORE_THAN_TIMING(
            Comparator.comparing(fault -> fault.convinces() && fault.support().proof() != Proof.TIMING)),
    FEWER_ASSUMPTIONS(
            Comparator.comparingInt(fault -> -fault.support().assumptions().size())),
    KIND_OF_PROOF(Comparator.comparing(fault -> fault.support().proof())),
    OWN_CHANGE(Comparator.comparing(fault -> fault.proof().is(Observation.Kind.CHANGED)
            && (fault.proof().entity().isService()
                    || Topology.isNamed(fault.culprit(), fault.proof().entity())))),
    DEPTH(Comparator.comparingInt(fault -> fault.path().size())),
    SPECIFIC(Comparator.comparing(Fault::mechanism).reversed()),
    OWN_REPLY(Comparator.comparing(fault -> fault.proof().describesCallee())),
    COUNT(Comparator.comparingDouble(fault -> fault.proof().value()));

    static final Comparator<Fault> BEST_FIRST = (one, other) ->
            deciding(one, other).map(each -> each.order.compare(other, one)).orElse(0);

    private final Comparator<Fault> order;

    Criterion(Comparator<Fault> order) {
        this.order = order;
    }

    private static Optional<Criterion> deciding(Fault one, Fault other) {
        return Stream.of(values())
                .filter(each -> each.order.compare(one, other) != 0)
                .findFirst();
    }

    /** Why one fault ranks below another, as a clause. */
    public static String whyLost(Fault loser, Fault winner) {
        Support support = loser.support();
        String weaker = "its evidence is " + support.proof().phrase + ", against "
                + winner.support().proof().phrase;
        String assumed = "it assumes that " + String.join(", and that ", support.assumptions());
        return deciding(loser, winner)
                .map(criterion -> switch (criterion) {
                    case CONVINCING ->
                        support.doubts().stream()
                                .findFirst()
                                .orElse(support.proof().isAtLeast(Proof.TIMING) ? assumed : weaker);
                    case FACT, MORE_THAN_TIMING, KIND_OF_PROOF -> weaker;
                    case FEWER_ASSUMPTIONS ->
                        support.doubts().stream().findFirst().orElse(assumed);
                    case OWN_CHANGE -> "no change is known to be its own";
                    case DEPTH -> "it is closer to the symptom, so it may be an effect";
                    case SPECIFIC -> "it says less about what is wrong";
                    case OWN_REPLY -> "it was not measured at the server";
                    case COUNT -> "it was seen less often";
                })
                .orElse("the evidence is equal, and it was found later");
    }
}
