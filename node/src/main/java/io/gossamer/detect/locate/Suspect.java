package io.gossamer.detect.locate;

import io.gossamer.detect.PathComponent;
import io.gossamer.model.LinkId;
import java.util.List;
import java.util.Set;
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

    /** The same suspect with other counts of its paths, and its ratio scaled to match. It is unchanged if those have no bad packet. */
    public Suspect recounted(List<Observation> others) {
        Set<List<Object>> own = paths.stream().map(Suspect::route).collect(Collectors.toSet());
        Suspect counted = new Suspect(
                component,
                indistinguishable,
                ratio,
                weight,
                others.stream().filter(path -> own.contains(route(path))).toList());
        if (bad() == 0 || counted.bad() == 0) {
            return this;
        }
        double scale = ((double) counted.bad() / counted.trials()) / ((double) bad() / trials());
        return new Suspect(component, indistinguishable, Math.min(1, ratio * scale), weight, counted.paths());
    }

    private static List<Object> route(Observation path) {
        return List.of(path.way(), path.hops());
    }

    /** For example "8 of 8 paths affected". */
    public String evidence() {
        return "%d of %d paths affected"
                .formatted(paths.stream().filter(path -> path.bad() > 0).count(), paths.size());
    }
}
