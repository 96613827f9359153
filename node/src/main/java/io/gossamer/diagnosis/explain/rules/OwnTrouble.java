package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.explain.CauseThresholds;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.Product;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the errors, limits and queues that involve no callee. */
final class OwnTrouble implements EntityRule {
    /** Replicas and the variants of one message share the failures between them. */
    private static final int FAILURES_PER_LINE_MAX = 20;

    @Override
    public String statement() {
        return "New errors, limits and queues that name no other component are taken to be this one's.";
    }

    @Override
    public Stream<? extends Finding> find(Entity entity, Scene scene) {

        return scene.signs(entity, Kind.values())
                .filter(sign -> sign.seen().is(Kind.WARNING, Kind.DOUBTFUL, Kind.SATURATED)
                        || scene.callees(entity, sign.seen()).isEmpty())
                .filter(sign -> !repeatsSymptom(entity, sign.seen(), scene))
                .flatMap(sign ->
                        fault(entity, sign.seen(), scene).map(fault -> fault.assuming(sign.assumptions())).stream());
    }

    /** A caller that logs the failure of the measured calls only says what the symptom does. */
    private static boolean repeatsSymptom(Entity entity, Observation seen, Scene scene) {
        return scene.site.onlyMeasures(entity)
                && scene.isOfUnnamedCall(seen)
                && scene.trigger(entity).isEmpty();
    }

    static Optional<Fault> fault(Entity entity, Observation seen, Scene scene) {
        Optional<Mechanism> mechanism = switch (seen.kind()) {
            case LIMIT, SHORTAGE -> Optional.of(Mechanism.LIMIT);
            case ERROR, REFUSED, CERTIFICATE -> Optional.of(Mechanism.ERROR);
            case SATURATED, QUEUED, TIMEOUT -> Optional.of(Mechanism.SATURATED);
            case CLOSED ->
                Optional.of(Mechanism.CLOSED)
                        .filter(closed ->
                                entity.role() == Product.Role.STORE && !isOfNewContainer(entity, seen, scene));
            case BUSY -> Optional.of(Mechanism.BUSY);
            case WARNING, DOUBTFUL -> Optional.of(Mechanism.WARNING);
            case FAILING -> Optional.of(Mechanism.FAILING);
            default -> Optional.empty();
        };
        boolean rare =
                seen.value() < Math.min(scene.failures() / FAILURES_PER_LINE_MAX, CauseThresholds.MATCHING_LINES_MAX);
        return mechanism
                .map(each -> Fault.of(entity, each, seen))
                .map(fault -> fault.is(Mechanism.ERROR) && rare
                        ? fault.doubted("its message is far rarer than the failures")
                        : fault);
    }

    /** A new container may get another address, and another published port. */
    private static boolean isOfNewContainer(Entity entity, Observation closed, Scene scene) {
        return scene.all(entity, Kind.MOVED).anyMatch(moved -> moved.pointsAt().equals(closed.pointsAt()))
                || (scene.has(entity, Kind.REPLACED)
                        && closed.pointsAt()
                                .filter(port -> port.name().equals("0.0.0.0")
                                        || port.name().equals("::"))
                                .isPresent());
    }
}
