package io.gossamer.detect.link;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.link.LinkEvidence;
import io.gossamer.aggregate.link.LossOdds;
import io.gossamer.detect.locate.LinkScope;
import io.gossamer.detect.locate.Tomography;
import io.gossamer.model.LinkId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Tells whether a lossy path is alone with its loss. A path that gets extra probes shows a shared fault before the others do, and must
 * not page in place of the alert about the node or zone. For one evaluation.
 */
@NullMarked
final class NeighbourPaths {
    /** Odds of 150 to 1 that a group is healthy, which takes 100 packets without a loss to rule out 5%, and 260 for 2%. */
    private static final double HEALTHY_NATS = -5;

    /** A node's one other path in a {@link Tomography#SMALL_MESH} has few packets, so 50 without a loss must do. */
    private static final double HEALTHY_SIBLING_NATS = -2.5;

    /** In a larger mesh, a node or zone is only blamed for three paths or more. */
    private static final int OTHERS_MIN = 2;

    private final MeshPicture picture;
    private final Predicate<LinkId> usable;
    private final WayLosses ways = new WayLosses();
    private final Map<List<Object>, List<LinkId>> groups = new HashMap<>();
    private boolean smallMesh;
    private boolean built;

    NeighbourPaths(MeshPicture picture, Predicate<LinkId> usable) {
        this.picture = picture;
        this.usable = usable;
    }

    /**
     * Whether the other paths from its sender, those to its receiver and those between its zones were each healthy in the period.
     *
     * @param ratio the least that the path itself loses, and so the least that a shared fault would take from the others
     */
    boolean areHealthy(LinkId path, LossTimeline.Period period, double ratio) {
        build();
        if (!ways.all().containsKey(path)) {
            return false; // outside the sample of a large mesh
        }
        for (List<Object> group : groupsOf(path)) {
            List<WayLosses.Count> others = groups.getOrDefault(group, List.of()).stream()
                    .filter(other -> !other.equals(path) && !other.equals(path.reversed()))
                    .map(ways.all()::get)
                    .toList();
            LossTimeline.Totals totals = LossTimeline.of(others).in(period);
            double nats = LossOdds.nats(ratio, totals.lost(), totals.sent() - totals.lost());
            if (others.size() >= OTHERS_MIN
                    ? nats > HEALTHY_NATS
                    : smallMesh && others.size() == 1 && nats > HEALTHY_SIBLING_NATS) {
                return false;
            }
        }
        return true;
    }

    private void build() {
        if (built) {
            return;
        }
        built = true;
        for (LinkEvidence link : LinkScope.around(picture, WayLosses::badness).links()) {
            if (usable.test(link.link())) {
                ways.add(link);
            }
        }
        for (LinkId path : ways.all().keySet()) {
            groupsOf(path)
                    .forEach(group -> groups.computeIfAbsent(group, unseen -> new ArrayList<>())
                            .add(path));
        }
        smallMesh = ways.all().keySet().stream().map(LinkId::from).distinct().count() == Tomography.SMALL_MESH;
    }

    /** Nodes without a zone share the empty one. */
    private List<List<Object>> groupsOf(LinkId path) {
        return List.of(
                List.of("from", path.from()),
                List.of("to", path.to()),
                List.of("zones", picture.zoneOf(path.from()), picture.zoneOf(path.to())));
    }
}
