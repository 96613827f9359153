package io.gossamer.history.hosts;

import io.gossamer.history.series.TimeRange;
import io.gossamer.proto.HostFindingsReply;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;

/** Asks the hosts of the mesh which of their resources ran short. Implementations are thread-safe and never block. */
public interface HostEvidence {
    /**
     * Compares a range with a baseline on each node. Nodes that are unknown, do not answer or have no samples are listed as unreached.
     *
     * @param nodes names; empty for all members
     */
    CompletableFuture<HostFindingsReply> findings(Collection<String> nodes, TimeRange range, TimeRange baseline);
}
