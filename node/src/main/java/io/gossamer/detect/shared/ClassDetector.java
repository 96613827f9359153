package io.gossamer.detect.shared;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.link.LinkEvidence;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import io.gossamer.detect.locate.LinkScope;
import io.gossamer.detect.shared.SharedWays.State;
import io.gossamer.model.LinkId;
import io.gossamer.model.PathClass;
import io.gossamer.model.PathClass.Fate;
import io.gossamer.model.TrafficClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Packets of one class of traffic (RFC 2474) fare worse than others: they vanish, or they arrive in another class since lately. A
 * network that never kept a class is no trouble: where it begins, it does not trust its neighbours' marks. Each end says what it found
 * of the way to the other; see {@link WayFaults}. One thread.
 */
public final class ClassDetector implements Detector {
    private static final String SUFFIX = "|dscp";

    private final String rule;
    private final Fate bad;
    private final String cleared;
    private final TreeMap<Integer, WayFaults> byClass = new TreeMap<>();

    private ClassDetector(String rule, Fate bad, String cleared) {
        this.rule = rule;
        this.bad = bad;
        this.cleared = cleared;
    }

    public static ClassDetector lost() {
        return new ClassDetector(Rules.CLASS_LOST, Fate.LOST, "the class is delivered, or another alert covers it");
    }

    public static ClassDetector remarked() {
        return new ClassDetector(
                Rules.CLASS_REMARKED, Fate.REMARKED_LATELY, "the class arrives unchanged, or another alert covers it");
    }

    @Override
    public String rule() {
        return rule;
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        if (!picture.anyDetailedLink(this::hasBad)) {
            byClass.clear();
            return List.of();
        }
        List<Detection> detections = new ArrayList<>();
        LinkScope scope = LinkScope.around(picture, link -> hasBad(link) ? 1 : 0);
        TreeMap<Integer, TreeMap<LinkId, State>> ways = ways(picture, WayFaults.allOf(picture, scope), true);
        byClass.keySet().retainAll(ways.keySet());
        ways.forEach((dscp, of) -> {
            WayFaults faults = byClass.computeIfAbsent(dscp, unseen -> new WayFaults(rule, sentences(dscp)));
            detections.addAll(
                    faults.detect(picture, of, scope, SUFFIX + dscp, Map.of("class", TrafficClass.name(dscp))));
        });
        return detections;
    }

    /** Asked of every link each second: plain loops, for a stream costs more than all that is in it. */
    private boolean hasBad(LinkEvidence link) {
        if (link.latest().isPresent()) {
            for (PathClass each : link.latest().get().traits().classes()) {
                if (each.fate() == bad) {
                    return true;
                }
            }
        }
        return false;
    }

    /** @param neverKept whether to include the paths on which a class has been rewritten ever since their sender started */
    private TreeMap<Integer, TreeMap<LinkId, State>> ways(
            MeshPicture picture, List<LinkEvidence> links, boolean neverKept) {
        TreeMap<Integer, TreeMap<LinkId, State>> ways = new TreeMap<>();
        for (LinkEvidence evidence : links) {
            WayFaults.watched(picture, evidence).ifPresent(latest -> {
                for (PathClass each : latest.traits().classes()) {
                    if (each.fate() == Fate.REMARKED && !neverKept) {
                        continue;
                    }
                    ways.computeIfAbsent(each.dscp(), unseen -> new TreeMap<>())
                            .put(evidence.link(), each.fate() == bad ? WayFaults.bad(evidence) : State.FINE);
                }
            });
        }
        return ways;
    }

    private WayFaults.Words sentences(int dscp) {
        String name = TrafficClass.name(dscp);
        String what = bad == Fate.LOST
                ? "packets of class " + name + " are dropped, while other classes are delivered"
                : "packets of class " + name + " now arrive in another class and lose their queueing priority";
        return new WayFaults.Words() {
            @Override
            public String shared(String component, List<LinkId> ways) {
                return "Traffic %s: %s, on %d paths".formatted(component, what, ways.size());
            }

            @Override
            public String single(String subject, LinkId way) {
                return subject + ": " + what;
            }

            @Override
            public String evidence(LinkId way, String to) {
                return bad == Fate.LOST
                        ? "packets marked %s do not reach %s".formatted(name, to)
                        : "packets marked %s reach %s in another class".formatted(name, to);
            }
        };
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        int at = key.lastIndexOf(SUFFIX);
        if (at < 0) {
            return Verdict.cleared(cleared);
        }
        int dscp = Integer.parseInt(key.substring(at + SUFFIX.length()));
        String path = key.substring(0, at);
        Function<Boolean, Verdict> verdict = neverKept -> WayFaults.judge(
                picture,
                ways(picture, LinkScope.toJudge(picture, path), neverKept).getOrDefault(dscp, new TreeMap<>()),
                path,
                cleared);
        Verdict lenient = verdict.apply(true);
        // A sender that has restarted no longer knows that the class used to be kept.
        return bad == Fate.REMARKED_LATELY
                        && lenient instanceof Verdict.Cleared
                        && verdict.apply(false) instanceof Verdict.Blind
                ? Verdict.lapsed("the class is still rewritten, as it has been since its sender restarted")
                : lenient;
    }
}
