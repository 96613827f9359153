package io.gossamer.detect.locate;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.detect.Pair;
import io.gossamer.detect.PathComponent;
import io.gossamer.detect.PathComponent.Kind;
import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** One direction between two nodes, and the components that zones imply on it. A zone is empty when the node has none. */
public record Way(NodeId from, NodeId to, String fromZone, String toZone) {
    private static final int PEERS_MIN = 2;
    private static final int WAYS_MIN = 3;

    public static Way of(MeshPicture picture, LinkId link) {
        return of(picture::zoneOf, link);
    }

    public static Way of(Function<NodeId, String> zones, LinkId link) {
        return new Way(link.from(), link.to(), zones.apply(link.from()), zones.apply(link.to()));
    }

    public LinkId link() {
        return new LinkId(from, to);
    }

    /** Its nodes, and the zone components at every level of the hierarchy. */
    public List<PathComponent> components() {
        Pair pair = Pair.of(link());
        List<PathComponent> all = new ArrayList<>(List.of(
                PathComponent.of(Kind.SENDING, from),
                PathComponent.of(Kind.RECEIVING, to),
                PathComponent.of(Kind.NODE, from),
                PathComponent.of(Kind.NODE, to),
                PathComponent.path(from, to),
                PathComponent.zone(Kind.PAIR, pair.low().toString(), pair.high().toString())));
        if (fromZone.isEmpty() || toZone.isEmpty()) {
            return all;
        }
        List<String> left = levels(fromZone);
        List<String> entered = levels(toZone);
        int common = 0;
        while (common < Math.min(left.size(), entered.size())
                && left.get(common).equals(entered.get(common))) {
            common++;
        }
        if (common > 0) {
            all.add(PathComponent.zone(Kind.ZONE_INSIDE, left.get(common - 1), ""));
        }
        all.add(PathComponent.zone(Kind.ZONE, fromZone, ""));
        if (!fromZone.equals(toZone)) {
            all.add(PathComponent.zone(Kind.ZONE, toZone, ""));
        }
        for (int level = common; level < Math.max(left.size(), entered.size()); level++) {
            String source = left.get(Math.min(level, left.size() - 1));
            String sink = entered.get(Math.min(level, entered.size() - 1));
            all.add(PathComponent.zone(Kind.ZONE_PAIR, source, sink));
            all.add(
                    source.compareTo(sink) < 0
                            ? PathComponent.zone(Kind.ZONE_LINK, source, sink)
                            : PathComponent.zone(Kind.ZONE_LINK, sink, source));
            if (level < left.size()) {
                all.add(PathComponent.zone(Kind.ZONE_OUT, source, ""));
                all.add(PathComponent.zone(Kind.ZONE_BORDER, source, ""));
            }
            if (level < entered.size()) {
                all.add(PathComponent.zone(Kind.ZONE_IN, "", sink));
                all.add(PathComponent.zone(Kind.ZONE_BORDER, sink, ""));
            }
        }
        return all;
    }

    private static List<String> levels(String zone) {
        List<String> levels = new ArrayList<>();
        for (int slash = zone.indexOf('/'); slash >= 0; slash = zone.indexOf('/', slash + 1)) {
            levels.add(zone.substring(0, slash));
        }
        levels.add(zone);
        return levels;
    }

    /** Whether enough different nodes use the component to tell it from one node or pair. */
    public static boolean isWide(PathComponent component, List<Way> through) {
        long senders =
                through.stream().map(Way::from).distinct().limit(WAYS_MIN).count();
        long receivers =
                through.stream().map(Way::to).distinct().limit(WAYS_MIN).count();
        boolean wide = switch (component.kind()) {
            case SENDING -> receivers > PEERS_MIN;
            case RECEIVING -> senders > PEERS_MIN;
            default -> senders >= PEERS_MIN && receivers >= PEERS_MIN;
        };
        return wide && through.stream().distinct().limit(WAYS_MIN).count() == WAYS_MIN;
    }
}
