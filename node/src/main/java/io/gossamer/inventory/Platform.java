package io.gossamer.inventory;

import io.gossamer.topology.Source;
import io.gossamer.topology.WorkloadStates;
import java.util.Optional;

/** What a container platform adds to the search for causes. Thread-safe; never blocks. */
public interface Platform {
    /** This node's containers. */
    WorkloadStates localStates(long nowMillis);

    /** What only the leader knows. It adds to the facts that the nodes have given. */
    WorkloadStates clusterStates(long nowMillis);

    default Source source() {
        return (inquiry, facts) -> localStates(inquiry.nowMillis()).observe(inquiry, facts);
    }

    default Source clusterSource() {
        return (inquiry, facts) -> clusterStates(inquiry.nowMillis()).observe(inquiry, facts);
    }

    Optional<String> nodeAt(String address);
}
