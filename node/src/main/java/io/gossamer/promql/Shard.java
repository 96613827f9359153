package io.gossamer.promql;

import io.gossamer.proto.PromQlShardReply;
import io.gossamer.proto.PromQlShardRequest;
import java.util.concurrent.CompletableFuture;

/** One node's series, as the node that runs a query sees them. */
public interface Shard {
    String name();

    /**
     * Asks the node's {@link ShardEvaluator}. The future fails with a {@link QueryException} if the query is at fault, and with anything
     * else if the node did not answer. It must complete by the query's deadline.
     */
    CompletableFuture<PromQlShardReply> call(PromQlShardRequest request);
}
