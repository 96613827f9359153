package io.gossamer.inventory;

import io.gossamer.proto.DependencyHistoryReply;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.ServiceDependency;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The calls that packets show in a time range. The service map decides which pairs make one edge. */
@NullMarked
public interface MeasuredCalls {
    /** Outside the mesh, the node is empty. An unknown program has its node's name, and as a callee also its port. */
    record Pair(String caller, String callerNode, String callee, String calleeNode) {}

    /** Those with the most failures first, and then the busiest. */
    List<Pair> pairs();

    /** Whether a node measured calls in the range. */
    boolean wasObserved(String node);

    /** The figures and links of these pairs together, without names. */
    ServiceDependency.Builder sum(Collection<Pair> pairs);

    /** Asks the nodes for these pairs' calls over time. Blocks. */
    DependencyHistoryReply.Builder history(Collection<Pair> pairs);

    /** The period that the figures cover, if it is wider than the range. */
    Optional<QueryCoverage.Widened> widened();

    /** Sentences about what the figures lack, except that these nodes did not answer. */
    List<String> warnings(Collection<String> knownMissing);
}
