package io.gossamer.diagnosis.group;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.diagnosis.explain.Cause;
import io.gossamer.diagnosis.explain.rules.Mechanism;
import io.gossamer.proto.AlertRecord;
import java.util.List;

/** A daemon that starts after a server has gone never learns of it. An analysis then finds only its callers' failures. */
final class DaemonRestarts {
    private static final List<Mechanism> GONE = List.of(Mechanism.STOPPED, Mechanism.CRASHED, Mechanism.CLOSED);
    private static final List<Mechanism> SEEN_BY_CALLERS =
            List.of(Mechanism.MISDIRECTED, Mechanism.UNREACHABLE, Mechanism.ERROR, Mechanism.FAILING);

    private DaemonRestarts() {}

    static long startedMillis(MeshPicture picture, String node) {
        return picture.members().stream()
                .filter(member -> member.name().equals(node))
                .mapToLong(member -> member.profile().startedUnixMillis())
                .max()
                .orElse(0);
    }

    /** Whether all of these symptoms already have an incident whose culprit the analysis can no longer see. */
    static boolean hideTheCauseOf(Cause found, List<AlertRecord> symptoms, Mesh mesh) {
        return Mechanism.of(found.suspect()).filter(SEEN_BY_CALLERS::contains).isPresent()
                && symptoms.stream().allMatch(symptom -> mesh.leadOf(symptom)
                        .filter(lead -> isForgotten(lead, mesh)
                                && !lead.getCause()
                                        .getIdentity()
                                        .equals(found.suspect().getIdentity()))
                        .isPresent());
    }

    private static boolean isForgotten(AlertRecord lead, Mesh mesh) {
        return !lead.hasClearSince()
                && !lead.hasResolvedAt()
                && Mechanism.of(lead.getCause()).filter(GONE::contains).isPresent()
                && lead.getCause().getNodesList().stream()
                        .anyMatch(node -> mesh.startedMillis().applyAsLong(node)
                                > lead.getFiringAt().getWallUnixMillis());
    }
}
