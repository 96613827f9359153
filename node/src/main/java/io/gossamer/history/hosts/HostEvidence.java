package io.gossamer.history.hosts;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.HostFinding;
import io.gossamer.proto.HostFindingsReply;
import io.gossamer.proto.HostSample;
import io.gossamer.storage.database.StorageException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Asks the hosts of the mesh which of their resources ran short. Implementations are thread-safe. */
public interface HostEvidence {
    /**
     * Compares a range with a baseline on each node. Nodes that are unknown, do not answer or have no samples are listed as unreached.
     * Does not block.
     *
     * @param nodes names; empty for all members
     */
    CompletableFuture<HostFindingsReply> findings(Collection<String> nodes, TimeRange range, TimeRange baseline);

    /** This node's findings, most severe first. Waits for the disk if a range is older than an hour. */
    List<HostFinding> localFindings(TimeRange range, TimeRange baseline) throws StorageException;

    /** This node's samples that overlap a short range, oldest first. Waits for the disk if it is older than an hour. */
    List<HostSample> localSamples(TimeRange range) throws StorageException;
}
