package io.gossamer.detect.locate;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.detect.PathComponent;
import io.gossamer.model.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** One fault, with the components that could be behind it. The first is the one to blame. */
public record Cause(List<Suspect> suspects) {
    /** Begins each line of the ranking in an alert's evidence. */
    public static final String RANK_PREFIX = "Suspect ";

    public Suspect best() {
        return suspects.get(0);
    }

    public PathComponent component() {
        return best().component();
    }

    /** The ranking as alert evidence, stated by the evaluating node. */
    public List<Finding.Evidence> evidence(MeshPicture picture) {
        List<Finding.Evidence> evidence = new ArrayList<>();
        for (Suspect suspect : suspects) {
            String alike = suspect.indistinguishable().stream()
                    .map(other -> other.name(picture))
                    .collect(Collectors.joining(", "));
            evidence.add(new Finding.Evidence(
                    picture.self(),
                    RANK_PREFIX
                            + "%d: %s (weight %d%%), %s%s"
                                    .formatted(
                                            evidence.size() + 1,
                                            suspect.component().name(picture),
                                            Math.round(100 * suspect.weight()),
                                            suspect.evidence(),
                                            alike.isEmpty() ? "" : "; cannot be told apart from " + alike),
                    false));
        }
        return evidence;
    }
}
