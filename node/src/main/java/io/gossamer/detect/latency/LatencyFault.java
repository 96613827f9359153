package io.gossamer.detect.latency;

import io.gossamer.detect.Pair;
import io.gossamer.detect.PathComponent;
import io.gossamer.detect.locate.Cause;
import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * One localised rise of latency or jitter.
 *
 * @param component the cause's component, narrowed to one direction where that is known
 * @param symptom that of a typical affected link
 * @param links every link that it explains
 * @param remark follows the component in the summary
 */
public record LatencyFault(Cause cause, PathComponent component, Symptom symptom, List<LinkId> links, String remark) {
    public String summary(Function<NodeId, String> names) {
        return symptom.describe(component.words(names) + (remark.isEmpty() ? "" : remark + ","));
    }

    SortedSet<String> pairs() {
        return links.stream().map(link -> Pair.of(link).key()).collect(Collectors.toCollection(TreeSet::new));
    }
}
