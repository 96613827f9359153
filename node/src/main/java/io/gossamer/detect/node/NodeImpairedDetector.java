package io.gossamer.detect.node;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.link.LinkEvidence;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.NodeFate;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A node that was itself too late or too busy to measure: a finding about the host, not about the network. It says so of itself in its
 * summaries, all of a window alike, and those are no evidence for any other rule.
 */
public final class NodeImpairedDetector implements Detector {
    @Override
    public String rule() {
        return Rules.NODE_IMPAIRED;
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        List<Detection> found = new ArrayList<>();
        NodeId last = null;
        for (LinkEvidence evidence : picture.detailedLinks()) {
            NodeId node = evidence.link().from();
            boolean impaired =
                    evidence.latest().filter(LinkEvidence.Latest::selfImpaired).isPresent();
            if (impaired && !node.equals(last) && picture.isCounted(node)) {
                last = node; // links are in order, so a node's lie together
                found.add(new Detection(finding(picture, node), true));
            }
        }
        return found;
    }

    private Finding finding(MeshPicture picture, NodeId node) {
        String name = picture.nameOf(node);
        return new Finding(
                rule(),
                node.toString(),
                name,
                name + " is stalled or overloaded: its measurements are not used as network evidence",
                picture.labelsOf(node),
                List.of(new Finding.Evidence(
                        node,
                        name + " reported this itself, for its latest window; see its status for the cause",
                        false)));
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        NodeId node = NodeId.parse(key);
        if (!picture.isCounted(node)) {
            return NodeFate.of(picture, node);
        }
        Optional<LinkEvidence.Latest> newest =
                picture.selectLinks((from, to) -> from.equals(node), Integer.MAX_VALUE).stream()
                        .flatMap(evidence -> evidence.latest().stream())
                        .findFirst();
        return newest.isPresent() ? Verdict.cleared("measuring on schedule again") : Verdict.blind();
    }
}
