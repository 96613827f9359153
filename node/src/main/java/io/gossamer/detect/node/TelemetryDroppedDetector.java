package io.gossamer.detect.node;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.NodeFate;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A node reports that it keeps refusing or dropping telemetry. The alert stays open while the node is silent. */
@NullMarked
public final class TelemetryDroppedDetector implements Detector {

    private static final String ALL_REFUSED = "requests are refused (storage)";

    /** Whether an alert about some senders has become one about all telemetry of its node, which is worth another message. */
    public static boolean hasWorsened(String summaryBefore, String summary) {
        return summary.contains(ALL_REFUSED) && !summaryBefore.contains(ALL_REFUSED);
    }

    @Override
    public String rule() {
        return Rules.TELEMETRY_DROPPED;
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        List<Detection> found = new ArrayList<>();
        picture.storage().forEach((node, health) -> {
            if (picture.isCounted(node) && !health.telemetryLoss().isEmpty()) {
                String name = picture.nameOf(node);
                String summary = name + " drops telemetry, and service alerts are blind to what it drops: "
                        + health.telemetryLoss();
                Finding.Evidence hint = new Finding.Evidence(
                        node,
                        "`gossamer status` and `gossamer traces status` on " + name + " list the senders and reasons",
                        false);
                found.add(new Detection(
                        new Finding(rule(), node.toString(), name, summary, picture.labelsOf(node), List.of(hint)),
                        true));
            }
        });
        return found;
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        NodeId node = NodeId.parse(key);
        if (picture.isCounted(node)) {
            return picture.storage().containsKey(node) ? Verdict.cleared("telemetry is stored again") : Verdict.blind();
        }
        Verdict fate = NodeFate.of(picture, node);
        return fate instanceof Verdict.Cleared cleared && cleared.forGood() ? fate : Verdict.blind();
    }
}
