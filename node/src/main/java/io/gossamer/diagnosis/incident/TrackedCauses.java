package io.gossamer.diagnosis.incident;

import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Locus;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.diagnosis.locate.Proof;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.TrackedCause;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Product;
import java.util.List;
import java.util.stream.Stream;

/** Reduces an explanation to the ids and ranks by which incidents are tracked. */
final class TrackedCauses {
    static final String DOWN = "down";

    private static final int TRAIL_MAX = 12;
    private static final int NODES_MAX = 8;

    private TrackedCauses() {}

    static TrackedCause of(Cause cause) {
        CauseSuspect suspect = cause.suspect();
        Entity place = cause.locus().entity();
        boolean ofService =
                List.of(Cause.SERVICE, Cause.INSTANCE, Cause.VERSION).contains(suspect.getKind());
        String name =
                ofService ? cause.service().name() : place.name().isEmpty() ? suspect.getSubject() : nameOf(place);
        Stream<String> trail = Stream.of(
                        cause.locus().path().stream().map(Entity::name),
                        suspect.getCallersList().stream(),
                        suspect.getAffectedServicesList().stream())
                .flatMap(names -> names);
        return of(suspect).toBuilder()
                .setName(name)
                .setStrength(strength(suspect, cause.locus().nature()))
                .clearTrail()
                .addAllTrail(trail.filter(each -> !each.equals(name))
                        .distinct()
                        .limit(TRAIL_MAX)
                        .toList())
                .build();
    }

    /** Spans know a store by its address, and sockets by its program. */
    private static String nameOf(Entity place) {
        return place.is(Entity.Kind.INSTANCE)
                ? place.name()
                : place.product().map(Product::title).orElse(place.name());
    }

    /** Of an explanation that was only stored. */
    static TrackedCause of(CauseSuspect suspect) {
        return TrackedCause.newBuilder()
                .setCulprit(suspect.getIdentity())
                .setName(suspect.getSubject())
                .setKind(kind(suspect))
                .setPath(suspect.getKind().equals(Cause.NETWORK))
                .setStrength(strength(suspect, Locus.Nature.EXPLAINED))
                .setTriggered(CausePlan.namesHolder(suspect)
                        || suspect.getKind().equals(Cause.VERSION)
                        || suspect.getAttributesMap().keySet().stream().anyMatch(key -> key.startsWith(Cause.FLAG)))
                .addAllTrail(suspect.getAffectedServicesList().stream()
                        .limit(TRAIL_MAX)
                        .toList())
                .addAllNodes(suspect.getNodesList().stream().limit(NODES_MAX).toList())
                .build();
    }

    /** Of a fault that only its own alert describes. Any explanation is stronger. */
    static TrackedCause of(AlertRecord component) {
        return TrackedCause.newBuilder()
                .setCulprit(component.getKey())
                .setName(component.getSubject())
                .setKind(component.getRule())
                .setPath(component.containsLabels("from"))
                .addAllNodes(NetworkAlerts.nodes(component))
                .build();
    }

    /** Mechanisms that are stages or views of one fault have one kind. */
    static String kind(CauseSuspect suspect) {
        return Mechanism.of(suspect)
                .map(mechanism -> switch (mechanism) {
                    case LOST, CRASHED, HALTED, STOPPED, CLOSED, RESTARTED, UNREADY -> DOWN;
                    case BLOCKED, MISDIRECTED, UNRESOLVED, CERTIFICATE, UNREACHABLE -> "unreachable";
                    case FULL_LINK, BAD_LINK -> "bad_link";
                    case LOAD, LIMIT, HOG, CROWDED -> "at_limit";
                    case FROZEN, NO_ANSWER, SATURATED, BUSY -> "slow";
                    case ERROR, CHANGED, WARNING, FAILING -> "failing";
                })
                .orElseGet(() -> switch (suspect.getKind()) {
                    case Cause.NETWORK -> "bad_link";
                    case Cause.HOST -> DOWN;
                    case Cause.LOAD -> "at_limit";
                    default -> "traced";
                });
    }

    /** A job that holds all connections is named by little proof, but says as much as the limit does. */
    private static int strength(CauseSuspect suspect, Locus.Nature nature) {
        Proof proof = Mechanism.of(suspect)
                .map(mechanism -> mechanism == Mechanism.CROWDED ? Proof.LIMIT : mechanism.proof)
                .orElse(nature == Locus.Nature.EXPLAINED ? Proof.LIMIT : Proof.ERROR);
        return (int) Stream.of(Proof.values()).filter(proof::isAtLeast).count();
    }
}
