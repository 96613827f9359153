package io.gossamer.metrics.discovery;

import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.inventory.targets.Polling;
import io.gossamer.model.Member;
import io.gossamer.promql.model.Labels;
import io.gossamer.proto.DiscoveredTargets;
import io.gossamer.proto.DiscoveredTargetsRequest;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.PromQlShardGrpc;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Fetches targets from a job's other nodes while a discovery fails here. They count on this node to scrape its share, even if it has just
 * restarted without a list. Confined to the scraper's thread, except for its RPC.
 */
public final class PeerTargets {
    /** They pass on what they have borrowed, so a few are enough. */
    private static final int ASKED_MAX = 3;

    private final MembershipModule membership;
    private volatile Map<Long, Polling> offered = Map.of();
    private Map<Long, Polling> planned = new HashMap<>();

    public PeerTargets(MembershipModule membership) {
        this.membership = membership;
    }

    public void register(RpcRegistry rpcs) {
        rpcs.unary(
                PromQlShardGrpc.getShareTargetsMethod(),
                Permission.PEER,
                (request, caller) -> Optional.ofNullable(offered.get(request.getSource()))
                        .map(polling -> polling.share(request.getAgeMillisMax()))
                        .orElse(DiscoveredTargets.getDefaultInstance()));
    }

    /** Call it for each job of a planning round. Does not block. */
    public void exchange(String job, List<Polling> pollings, List<Member> nodes) {
        for (int i = 0; i < pollings.size(); i++) {
            Polling polling = pollings.get(i);
            long source = Labels.fingerprint(job, Integer.toString(i), polling.question);
            planned.put(source, polling);
            polling.nextRequest()
                    .ifPresent(request -> ask(polling, request.setSource(source).build(), nodes));
        }
    }

    private void ask(Polling polling, DiscoveredTargetsRequest request, List<Member> nodes) {
        List<Member> shuffled = new ArrayList<>(nodes);
        Collections.shuffle(shuffled);
        List<NodeRef> asked = shuffled.stream()
                .map(Member::id)
                .filter(id -> !id.equals(membership.directory().self()))
                .limit(ASKED_MAX)
                .map(membership.directory()::ref)
                .toList();
        Fanout.Call<DiscoveredTargets> call = Fanout.call(PromQlShardGrpc.getShareTargetsMethod(), request);
        var unused = membership
                .fanout()
                .<DiscoveredTargets>each(asked, node -> call, (node, reply) -> polling.borrow(reply));
    }

    /** Ends a planning round, and offers the lists of its jobs. */
    public void publish() {
        offered = planned;
        planned = new HashMap<>();
    }
}
