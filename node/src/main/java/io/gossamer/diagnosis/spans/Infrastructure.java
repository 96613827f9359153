package io.gossamer.diagnosis.spans;

import io.gossamer.proto.HostFinding;
import io.gossamer.storage.trace.TraceId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the mesh knows about the hosts and links under the services. */
public interface Infrastructure {
    /** For data that the mesh did not witness. */
    Infrastructure UNKNOWN = new Infrastructure() {};

    /** The kind of a shortage that is known only by the stalls of the host's daemon. */
    String OVERLOAD = "overload";

    /**
     * Calls that became slow or failed outside their server.
     *
     * @param failed whether they stand out by their errors rather than their time
     * @param unanswered whether most of them failed without a server span
     * @param calleeNodes the nodes that they were addressed to, and those where the callee has run
     * @param addedSeconds by a typical slow call
     * @param onsetNanos when they began to suffer
     */
    record Calls(
            String caller,
            String callee,
            List<TraceId> examples,
            boolean failed,
            boolean unanswered,
            double addedSeconds,
            long onsetNanos,
            Set<String> calleeNodes) {}

    /**
     * A link or host that is at fault.
     *
     * @param kind network or host
     * @param condition completes "SUBJECT: …"
     */
    record Component(String kind, String subject, List<String> nodes, String condition, String evidence) {}

    /** The faulty link or unreachable host that accounts for these calls. */
    default Optional<Component> explain(Calls calls) {
        return Optional.empty();
    }

    /** The resources that ran short on these nodes. */
    default List<HostFinding> shortages(Set<String> nodes) {
        return List.of();
    }
}
