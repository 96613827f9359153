package io.gossamer.metrics.query;

import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.promql.api.QueryMessages;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.proto.PromQlGrpc;
import io.gossamer.time.Clock;
import java.util.function.LongSupplier;

/** The RPC behind {@code gossamer query}. */
public final class QueryService {

    private final MeshQueries queries;
    private final MembershipModule membership;
    private final Clock clock;

    public QueryService(MeshQueries queries, MembershipModule membership, Clock clock) {
        this.queries = queries;
        this.membership = membership;
        this.clock = clock;
    }

    public void register(RpcRegistry rpcs) {
        rpcs.async(PromQlGrpc.getRunPromQlMethod(), Permission.READ, (request, caller) -> {
            LongSupplier remainingNanos = queries.countDown(Long.MAX_VALUE);
            return queries.submit(() -> {
                try {
                    return QueryMessages.toReply(
                            queries.query(request.getQuery(), QueryMessages.steps(request, clock), remainingNanos),
                            membership);
                } catch (QueryException refused) {
                    throw QueryMessages.failure(refused);
                }
            });
        });
    }
}
