package io.gossamer.detect.node;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.NodeFate;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.model.NodeId;
import io.gossamer.model.StorageHealth;
import java.util.ArrayList;
import java.util.List;

/**
 * A node that keeps no history, or will have lost its identity at its next start: it says so of itself, and nothing else in the mesh
 * shows it. Over only by its own word, for a disk does not get well because its node fell silent or was stopped.
 */
public final class NodeStorageDetector implements Detector {
    @Override
    public String rule() {
        return Rules.NODE_STORAGE;
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        List<Detection> found = new ArrayList<>();
        picture.storage().forEach((node, health) -> {
            if (picture.isCounted(node)) {
                health.trouble(picture.nameOf(node))
                        .ifPresent(words -> found.add(new Detection(finding(picture, node, words), true)));
            }
        });
        return found;
    }

    private Finding finding(MeshPicture picture, NodeId node, String words) {
        String name = picture.nameOf(node);
        Finding.Evidence said = new Finding.Evidence(node, name + " reports a data directory fault", false);
        return new Finding(rule(), node.toString(), name, words, picture.labelsOf(node), List.of(said));
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        NodeId node = NodeId.parse(key);
        if (picture.isCounted(node)) {
            StorageHealth said = picture.storage().get(node);
            boolean isWell = said != null && said.trouble("").isEmpty();
            return isWell ? Verdict.cleared("storage has recovered") : Verdict.blind();
        }
        Verdict fate = NodeFate.of(picture, node);
        return fate instanceof Verdict.Cleared cleared && cleared.forGood() ? fate : Verdict.blind();
    }
}
