package io.gossamer.detect.node;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.link.LinkEvidence;
import io.gossamer.detect.Rules;
import io.gossamer.model.Member;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertRecord;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * The nodes that are known to be late or starved at one moment: by their newest window, by the alert that says so and has not
 * ended, and of itself the node that looks, which knows at once what others know when its window ends. Immutable.
 */
record ImpairedNodes(Set<NodeId> nodes) {
    static final ImpairedNodes NONE = new ImpairedNodes(new HashSet<>());

    ImpairedNodes {
        nodes = Collections.unmodifiableSet(nodes);
    }

    static ImpairedNodes of(MeshPicture picture) {
        Set<NodeId> nodes = new HashSet<>();
        for (LinkEvidence evidence : picture.detailedLinks()) {
            if (evidence.latest().filter(LinkEvidence.Latest::selfImpaired).isPresent()) {
                nodes.add(evidence.link().from());
            }
        }
        for (AlertRecord alert : picture.control().open().values()) {
            if (alert.getRule().equals(Rules.NODE_IMPAIRED)) {
                nodes.add(NodeId.parse(alert.getKey()));
            }
        }
        if (picture.selfImpaired()) {
            nodes.add(picture.self());
        }
        return new ImpairedNodes(nodes);
    }

    /** Is the suspicion that this member is gone as well explained by a host that is late: it, or all those who accuse it? */
    boolean explain(Member suspected) {
        return nodes.contains(suspected.id())
                || !suspected.accusers().isEmpty() && nodes.containsAll(suspected.accusers());
    }
}
