package io.gossamer.network.links;

import com.google.protobuf.Message;
import io.gossamer.core.http.HttpRoutes;
import io.gossamer.core.http.JsonApi;
import io.gossamer.core.http.Operation;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.http.message.QueryParameters;
import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.model.Arrivals;
import io.gossamer.model.NodeId;
import io.gossamer.proto.LinksReply;
import io.gossamer.proto.LinksRequest;
import io.gossamer.proto.MatrixReply;
import io.gossamer.proto.MatrixRequest;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.NearReply;
import io.gossamer.proto.NearRequest;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.Tier;
import io.gossamer.time.Clock;
import io.netty.handler.codec.http.HttpMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** RPCs about current links. A node that only has gossiped values asks a voter, and names it in the reply if it does not answer. */
public final class LinkService {
    static final int NEAR_NODES_DEFAULT = 100;

    static final int NEAR_NODES_MAX = 12_000;

    static final double NEAR_SECONDS_MAX = 10;

    /** Each link of an answer names two nodes, by 32 digits and a name, with their tags and lengths. */
    private static final int LINK_BYTES_MIN = 2 * (32 + 2 + 2);

    private final Clock clock;
    private final MemberDirectory members;
    private final Fanout fanout;
    private final Supplier<List<NodeRef>> votersToAsk;
    private final LinkView known;
    private final Supplier<Estimates> estimates;
    private final List<UnaryOperator<LinksReply>> decorators = new CopyOnWriteArrayList<>();
    private volatile Function<MatrixRequest, CompletableFuture<MatrixReply>> pastMatrix = request -> {
        throw new CallFailure(CallFailure.Kind.UNAVAILABLE, "this node keeps no history", "ask another node");
    };

    LinkService(
            Clock clock,
            MemberDirectory members,
            Fanout fanout,
            Supplier<List<NodeRef>> votersToAsk,
            LinkView known,
            Supplier<Estimates> estimates) {
        this.clock = clock;
        this.members = members;
        this.fanout = fanout;
        this.votersToAsk = votersToAsk;
        this.known = known;
        this.estimates = estimates;
    }

    void register(RpcRegistry rpcs, HttpRoutes http) {
        rpcs.async(MeshGrpc.getLinksMethod(), Permission.READ, (request, caller) -> links(request));
        rpcs.async(MeshGrpc.getMatrixMethod(), Permission.READ, (request, caller) -> matrix(request));
        rpcs.unary(MeshGrpc.getNearMethod(), Permission.READ, (request, caller) -> near(request));
        rpcs.estimateReplyBytes(this::replyBytesMin);
        http.add(HttpMethod.GET, JsonApi.PREFIX + "/matrix-columns", Permission.READ, this::matrixColumns)
                .serves(Operation.other(
                                "The matrix with one array per column, for large meshes.", Operation.Reply.OBJECT)
                        .withParametersOf(MeshGrpc.getMatrixMethod()));
    }

    /** Lets another module add its own fields to the links that this node reports. */
    public void decorate(UnaryOperator<LinksReply> decorator) {
        decorators.add(decorator);
    }

    /** Sets the handler of matrix requests that name a time. */
    public void setPastMatrix(Function<MatrixRequest, CompletableFuture<MatrixReply>> handler) {
        pastMatrix = handler;
    }

    /** The worst few of the links that were down or degraded when links were last counted, worst first. */
    public LinksReply worstLinks() {
        return LinkAnswers.links(
                members.view(), known.worst()::forEach, estimates.get(), LinksRequest.getDefaultInstance());
    }

    /** The links that this node knows without asking another. Nodes in the request are given by id. */
    public LinksReply localLinks(LinksRequest request) {
        LinksReply reply = LinkAnswers.links(members.view(), known::forEach, estimates.get(), request);
        for (UnaryOperator<LinksReply> decorator : decorators) {
            reply = decorator.apply(reply);
        }
        return reply;
    }

    private CompletableFuture<HttpReply> matrixColumns(HttpCall call) {
        return matrix(QueryParameters.read(MatrixRequest.getDefaultInstance(), call.parameters()))
                .thenApply(matrix -> HttpReply.json(MatrixColumns.print(matrix)))
                .thenApply(reply -> call.acceptsGzip() ? reply.packed() : reply);
    }

    public CompletableFuture<LinksReply> links(LinksRequest request) {
        LinksRequest.Builder named = request.toBuilder();
        if (!request.getFrom().isEmpty()) {
            named.setFrom(members.resolve(request.getFrom()).getId());
        }
        if (!request.getTo().isEmpty()) {
            named.setTo(members.resolve(request.getTo()).getId());
        }
        if (!request.getNode().isEmpty()) {
            named.setNode(members.resolve(request.getNode()).getId());
        }
        if (request.getLocalOnly()) {
            return CompletableFuture.completedFuture(localLinks(named.build()));
        }
        // filtered after merging: two nodes may differ on what is bad, and the better informed one decides
        LinksRequest whole = named.setBadOnly(false).setLocalOnly(true).build();
        List<NodeRef> others = ownerAndVoters(request);
        if (others.isEmpty()) {
            // Nobody knows better. Of a leader's 32,000 links few are bad, and the rest need not be put into words.
            return CompletableFuture.completedFuture(localLinks(
                    whole.toBuilder().setBadOnly(request.getBadOnly()).build()));
        }
        LinksReply local = localLinks(whole);
        List<NodeRef> asked = isFirstHand(named.getFrom(), local) ? List.of() : others;
        return fanout.anyOf(asked, Fanout.call(MeshGrpc.getLinksMethod(), whole))
                .thenApply(came -> TierMerge.links(local, came.answer(), request.getBadOnly()).toBuilder()
                        .addAllUnreached(came.unreached())
                        .build());
    }

    /** True when nobody else knows more: also not which way something was lost. */
    private boolean isFirstHand(String from, LinksReply local) {
        boolean isMine = from.equals(members.self().toString())
                || (local.getLinksCount() > 0
                        && local.getLinksList().stream().allMatch(link -> link.getTier() == Tier.TIER_RAW));
        return isMine
                && local.getLinksList().stream()
                        .allMatch(link -> TierMerge.untold(link.getMeasures()) < Arrivals.UNTOLD_MIN);
    }

    /** Detail is kept by the node that measures, and by nobody else; where it does not answer the voters have the rest. */
    private List<NodeRef> ownerAndVoters(LinksRequest request) {
        List<NodeRef> all = new ArrayList<>();
        String measuring = request.getFrom().isEmpty() ? request.getNode() : request.getFrom();
        if (request.getDetail() && !measuring.isEmpty()) {
            NodeRef owner = members.resolve(measuring);
            if (!owner.getId().equals(members.self().toString())) {
                all.add(owner);
            }
        }
        votersToAsk.get().stream().filter(voter -> !all.contains(voter)).forEach(all::add);
        return all;
    }

    public CompletableFuture<MatrixReply> matrix(MatrixRequest request) {
        if (request.hasAtTime()) {
            return pastMatrix.apply(request);
        }
        if (request.hasStepSeconds()) {
            throw CallFailure.invalid("step_seconds applies only to a past time", "give at_time too");
        }
        MatrixReply local = LinkAnswers.matrix(members.view(), known::forEach, clock);
        List<NodeRef> voters = request.getLocalOnly() ? List.of() : votersToAsk.get();
        MatrixRequest whole = MatrixRequest.newBuilder()
                .setLocalOnly(true)
                .setMeasuredOnly(true)
                .build();
        return fanout.anyOf(voters, Fanout.call(MeshGrpc.getMatrixMethod(), whole))
                .thenApply(asked -> TierMerge.matrix(local, asked.answer()).toBuilder()
                        .addAllUnreached(asked.unreached())
                        .build())
                .thenApply(
                        merged -> request.getMeasuredOnly() ? merged : EstimateAnswers.fill(merged, estimates.get()));
    }

    /** Rows of all nodes are on every node: nobody is asked. */
    NearReply near(NearRequest request) {
        double within = request.getWithinSeconds();
        if (!(within >= 0 && within <= NEAR_SECONDS_MAX)) {
            throw CallFailure.invalid(
                    "invalid within_seconds: " + within, "use an RTT of 0 (no limit) to " + NEAR_SECONDS_MAX + " s");
        }
        if (request.getLimit() < 0 || request.getLimit() > NEAR_NODES_MAX) {
            throw CallFailure.invalid(
                    "invalid limit: " + Integer.toUnsignedString(request.getLimit()),
                    "at most " + NEAR_NODES_MAX + " nodes");
        }
        String node = request.getNode().isEmpty()
                ? members.self().toString()
                : members.resolve(request.getNode()).getId();
        int limit = request.getLimit() == 0 ? NEAR_NODES_DEFAULT : request.getLimit();
        return EstimateAnswers.near(
                members.view(),
                NodeId.parse(node),
                known::forEach,
                estimates.get(),
                request.toBuilder().setNode(node).setLimit(limit).build());
    }

    /**
     * What the answer takes at least, as a message, where that can be told without making it; else 0. For a face that would refuse it: of
     * a leader's 32,000 links the answer is a tenth of its heap.
     */
    private long replyBytesMin(Message request) {
        boolean isWhole = request instanceof LinksRequest links
                && links.getFrom().isEmpty()
                && links.getTo().isEmpty()
                && links.getNode().isEmpty()
                && !links.getBadOnly();
        return isWhole ? (long) LINK_BYTES_MIN * known.totals().counts().getTotal() : 0;
    }
}
