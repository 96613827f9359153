package io.gossamer.diagnosis;

import io.gossamer.model.NodeId;
import io.gossamer.proto.Change;
import io.gossamer.proto.TopologyPart;
import io.gossamer.proto.TopologyRequest;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Source;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The part of the mesh that an analysis may ask for facts. Blocking. */
public interface Neighbourhood {
    /** The node that has this address or name. */
    Optional<String> nodeAt(String address);

    /** The DNS name of an address outside the mesh, if it is known in time. */
    default Optional<String> nameAt(String address) {
        return Optional.empty();
    }

    /** Adds what this node, as the leader, knows of the workloads of the instances among the facts. */
    default void observeCluster(Inquiry inquiry, Facts facts) {}

    /** The hosts whose daemons have announced their shutdown. */
    default Source stoppedHosts() {
        return (inquiry, facts) -> {};
    }

    String nameOf(NodeId node);

    /** The names of the nodes that may answer. */
    List<String> nodes();

    /** The parts of those nodes that answer in time. */
    List<TopologyPart> ask(Set<String> nodes, TopologyRequest request);

    List<Change> changes(long fromMillis, long toMillis);

    /** By vantage point, why its latest probe of a target failed; empty text for one that succeeded. */
    Map<String, String> probeErrors(String target);
}
