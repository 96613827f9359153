package io.gossamer.detect;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.model.NodeId;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What many paths have in common, and in which packets may be lost, held up or found too large: a node, what it sends or receives, or what joins zones.
 *
 * @param node of the first three kinds
 * @param from zone that is left; empty where it does not matter
 * @param to zone that is entered
 */
public record PathComponent(Kind kind, Optional<NodeId> node, String from, String to)
        implements Comparable<PathComponent> {
    /** In the order in which one is preferred to another that explains as much. */
    public enum Kind {
        SENDING,
        RECEIVING,
        NODE,
        ZONE_PAIR,
        ZONE_OUT,
        ZONE_IN,
        /** Both directions between two zones. */
        ZONE_LINK,
        /** Everything that enters or leaves a zone. */
        ZONE_BORDER,
        /** Traffic whose smallest common zone is this one. */
        ZONE_INSIDE,
        /** All traffic of a zone, inside and across its border. */
        ZONE,
        /** From one router to the next. */
        HOP_LINK,
        /** A router, by the address that traceroute shows. */
        HOP,

        /** Both directions between two nodes. */
        PAIR,
        /** One directed path, which a rule of its own tells of: here so that no larger thing is blamed for it. */
        PATH
    }

    /** Of a kind that is about one node. */
    public static PathComponent of(Kind kind, NodeId node) {
        return new PathComponent(kind, Optional.of(node), "", "");
    }

    /** Of a kind that is about zones; the end that does not matter is empty. */
    public static PathComponent zone(Kind kind, String from, String to) {
        return new PathComponent(kind, Optional.empty(), from, to);
    }

    /** One directed path. */
    public static PathComponent path(NodeId from, NodeId to) {
        return new PathComponent(Kind.PATH, Optional.empty(), from.toString(), to.toString());
    }

    /** Parts of a key are apart by bars, so that whoever looks for a node in it finds it. */
    public String key() {
        return node.map(id -> id + "|" + kind.name().toLowerCase(java.util.Locale.ROOT))
                .orElse(kind.name().toLowerCase(java.util.Locale.ROOT) + "|" + from + "|" + to);
    }

    /** As the paths of a pair are written: an arrow says which way. */
    public String name(MeshPicture picture) {
        return name(picture::nameOf);
    }

    /** The same, with node names from elsewhere. */
    public String name(Function<NodeId, String> names) {
        String who = node.map(names).orElse("");
        return switch (kind) {
            case NODE -> who;
            case SENDING -> who + " → *";
            case RECEIVING -> "* → " + who;
            case ZONE_PAIR -> from + " → " + to;
            case ZONE_OUT -> from + " → *";
            case ZONE_IN -> "* → " + to;
            case ZONE_LINK -> from + " ↔ " + to;
            case ZONE_BORDER -> from + " ↔ *";
            case ZONE_INSIDE -> "inside " + from;
            case ZONE -> from;
            case HOP -> "hop " + from;
            case HOP_LINK -> "hop " + from + " → " + to;
            case PAIR ->
                Stream.of(from, to).map(NodeId::parse).map(names).sorted().collect(Collectors.joining(" ↔ "));
            case PATH -> names.apply(NodeId.parse(from)) + " → " + names.apply(NodeId.parse(to));
        };
    }

    /** What an alert about it is found by, and grouped by. */
    public TreeMap<String, String> labels(MeshPicture picture) {
        TreeMap<String, String> labels = node.map(picture::labelsOf).orElseGet(TreeMap::new);
        labels.put("component", name(picture));
        return labels;
    }

    /** The affected traffic, as a phrase that follows "packet loss" or "latency". */
    public String words(MeshPicture picture) {
        return words(picture::nameOf);
    }

    /** The same, with node names from elsewhere. */
    public String words(Function<NodeId, String> names) {
        String who = node.map(names).orElse("");
        return switch (kind) {
            case NODE -> "to and from " + who;
            case SENDING -> "from " + who;
            case RECEIVING -> "to " + who;
            case ZONE_PAIR -> "from zone %s to zone %s".formatted(from, to);
            case ZONE_OUT -> "out of zone " + from;
            case ZONE_IN -> "into zone " + to;
            case ZONE_LINK -> "between zones %s and %s".formatted(from, to);
            case ZONE_BORDER -> "into and out of zone " + from;
            case ZONE_INSIDE -> "inside zone " + from;
            case ZONE -> "on all links of zone " + from;
            case HOP, HOP_LINK -> "through " + name(names);
            case PAIR, PATH -> "on " + name(names);
        };
    }

    /** Whether it concerns just two nodes. */
    public boolean isSingle() {
        return kind == Kind.PATH || kind == Kind.PAIR;
    }

    public boolean isHop() {
        return kind == Kind.HOP || kind == Kind.HOP_LINK;
    }

    /** Whether it covers both directions of its paths, so that round trips can implicate it. */
    public boolean isSymmetric() {
        return switch (kind) {
            case NODE, ZONE_LINK, ZONE_BORDER, ZONE_INSIDE, ZONE, PAIR -> true;
            default -> false;
        };
    }

    /** Of a component's {@link #key}; empty for those that lie between zones. */
    public static Optional<NodeId> nodeOf(String key) {
        String first = key.substring(0, Math.max(0, key.indexOf('|')));
        return first.matches("[0-9a-f]{" + 2 * NodeId.BYTES + "}")
                ? Optional.of(NodeId.parse(first))
                : Optional.empty();
    }

    /** The verdict on whatever was said of it, where a node that it names is gone for good; else empty. */
    public static Optional<Verdict> fateOf(MeshPicture picture, String key) {
        return Stream.of(key.split("\\|", -1))
                .flatMap(part -> nodeOf(part + "|").stream())
                .map(node -> NodeFate.of(picture, node))
                .filter(fate -> fate instanceof Verdict.Cleared cleared && cleared.forGood())
                .map(fate -> Verdict.over(((Verdict.Cleared) fate).reason()))
                .findFirst();
    }

    @Override
    public int compareTo(PathComponent other) {
        int byKind = kind.compareTo(other.kind);
        if (byKind != 0) {
            return byKind;
        }
        // The more specific zone first.
        int byLength = Integer.compare(other.from.length() + other.to.length(), from.length() + to.length());
        return byLength != 0 ? byLength : key().compareTo(other.key());
    }
}
