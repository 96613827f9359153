package io.gossamer.detect.locate;

import io.gossamer.detect.Pair;
import io.gossamer.detect.PathComponent;
import io.gossamer.model.LinkId;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A component that could explain bad paths.
 *
 * @param indistinguishable other components on exactly the same measured paths
 * @param ratio the share of packets that it would affect
 * @param weight its share of the evidence among the suspects of one cause
 * @param paths all observations through it
 */
public record Suspect(
        PathComponent component,
        List<PathComponent> indistinguishable,
        double ratio,
        double weight,
        List<Observation> paths) {
    public int trials() {
        return paths.stream().mapToInt(Observation::trials).sum();
    }

    public int bad() {
        return paths.stream().mapToInt(Observation::bad).sum();
    }

    public List<LinkId> links() {
        return paths.stream().map(path -> path.way().link()).distinct().toList();
    }

    /** The keys of the node pairs whose traffic passes it. */
    public SortedSet<String> pairs() {
        return links().stream().map(link -> Pair.of(link).key()).collect(Collectors.toCollection(TreeSet::new));
    }

    /** For example "8 of 8 paths affected". */
    public String evidence() {
        return "%d of %d paths affected"
                .formatted(paths.stream().filter(path -> path.bad() > 0).count(), paths.size());
    }
}
