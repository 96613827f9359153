package io.gossamer.alerting.threshold;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.link.LinkEvidence;
import io.gossamer.alerting.match.Matchers;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.LatelyGone;
import io.gossamer.detect.RuleDefinition;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.model.LinkId;
import io.gossamer.model.Member;
import io.gossamer.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Raises one alert per selected link above the limit. Outages are left to the rules about nodes and links that are down. */
final class LinkThresholdDetector implements Detector {
    /** Fewer probes make one lost packet look like heavy loss. */
    private static final int PROBES_MIN = 20;

    private static final int POOLED_WINDOWS = 8;

    /** Loss is pooled this long, so a node's absence shows in it afterwards. */
    private static final Duration POOLED = Duration.ofSeconds(90);

    private final Threshold threshold;
    private final LatelyGone latelyGone = new LatelyGone(POOLED);

    LinkThresholdDetector(Threshold threshold) {
        this.threshold = threshold;
    }

    @Override
    public String rule() {
        return threshold.name();
    }

    @Override
    public RuleDefinition definition() {
        return threshold.definition();
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        latelyGone.look(picture);
        Set<NodeId> sources = selected(picture, threshold.from());
        Set<NodeId> destinations = selected(picture, threshold.to());
        List<Detection> found = new ArrayList<>();
        // Links that their node reports as healthy have no loss, and reading them all is costly in a large mesh.
        for (LinkEvidence evidence : threshold.metric() == Threshold.Metric.LOSS
                ? picture.detailedLinks()
                : picture.selectLinks(
                        (from, to) -> sources.contains(from) && destinations.contains(to), Integer.MAX_VALUE)) {
            if (sources.contains(evidence.link().from())
                    && destinations.contains(evidence.link().to())) {
                double value = value(picture, evidence).orElse(0);
                if (value > threshold.limit()) {
                    found.add(detection(picture, evidence, value));
                }
            }
        }
        return found;
    }

    private static Set<NodeId> selected(MeshPicture picture, Matchers selector) {
        return picture.members().stream()
                .map(Member::id)
                .filter(node -> Threshold.selects(selector, picture, node))
                .collect(Collectors.toSet());
    }

    private OptionalDouble value(MeshPicture picture, LinkEvidence evidence) {
        List<NodeId> ends = List.of(evidence.link().from(), evidence.link().to());
        if (evidence.latest()
                        .filter(latest -> latest.received() > 0 && !latest.selfImpaired())
                        .isEmpty()
                || !ends.stream().allMatch(picture::isCounted)) {
            return OptionalDouble.empty();
        }
        if (threshold.metric() == Threshold.Metric.RTT) {
            return evidence.recentRtt().size() == 0
                    ? OptionalDouble.empty()
                    : OptionalDouble.of(evidence.recentRtt().nanos(0) / 1e9);
        }
        // A link that is probed seldom never has more, so there only a single loss is left unjudged.
        boolean seldom = evidence.pooled().windows() >= POOLED_WINDOWS
                && evidence.pooled().sent() > 0
                && evidence.pooled().lost() != 1;
        boolean unreliable = (evidence.pooled().sent() < PROBES_MIN && !seldom)
                || ends.stream().anyMatch(node -> latelyGone.has(node, picture.nowNanos(), POOLED.toNanos()));
        return unreliable
                ? OptionalDouble.empty()
                : OptionalDouble.of(
                        (double) evidence.pooled().lost() / evidence.pooled().sent());
    }

    private Detection detection(MeshPicture picture, LinkEvidence evidence, double value) {
        LinkId link = evidence.link();
        String from = picture.nameOf(link.from());
        String to = picture.nameOf(link.to());
        String statement = threshold.metric() == Threshold.Metric.RTT
                ? from + " measured a median of " + threshold.metric().format(value) + " in its last window"
                : from + " lost " + evidence.pooled().lost() + " of "
                        + evidence.pooled().sent() + " probes";
        Map<String, String> labels = new TreeMap<>();
        labels.put("from", from);
        labels.put("to", to);
        labels.put("from_zone", picture.zoneOf(link.from()));
        labels.put("to_zone", picture.zoneOf(link.to()));
        return threshold.detection(
                link.from() + "|" + link.to(),
                from + " → " + to,
                value,
                labels,
                List.of(new Finding.Evidence(link.from(), statement, false)));
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        String[] ends = key.split("\\|", -1);
        if (ends.length != 2) {
            return Verdict.over("the rule was changed");
        }
        LinkId link = new LinkId(NodeId.parse(ends[0]), NodeId.parse(ends[1]));
        if (!picture.isYoung()
                && !(Threshold.selects(threshold.from(), picture, link.from())
                        && Threshold.selects(threshold.to(), picture, link.to()))) {
            return Verdict.over("the link is no longer selected");
        }
        return threshold.judge(
                picture,
                key,
                picture.evidence(link).map(evidence -> value(picture, evidence)).orElse(OptionalDouble.empty()));
    }
}
