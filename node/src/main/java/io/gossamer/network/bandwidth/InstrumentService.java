package io.gossamer.network.bandwidth;

import com.google.protobuf.ByteString;
import io.gossamer.core.os.sockets.HostNetwork;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.model.NodeId;
import io.gossamer.network.bandwidth.Instruments.Ends;
import io.gossamer.proto.BandwidthReply;
import io.gossamer.proto.BandwidthRequest;
import io.gossamer.proto.CapacityReply;
import io.gossamer.proto.CapacityRequest;
import io.gossamer.proto.InstrumentPeerGrpc;
import io.gossamer.proto.InstrumentsGrpc;
import io.gossamer.proto.InterfacesReply;
import io.gossamer.proto.InterfacesRequest;
import io.gossamer.proto.MeasureOrder;
import io.gossamer.proto.MeasureReply;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.ThroughputReply;
import io.gossamer.proto.ThroughputRequest;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The unary calls of the Instruments service, for both faces: at this node, or at the node that they are about. */
public final class InstrumentService {
    private static final long MEASURE_SECONDS = 40;

    private final Instruments with;
    private final InterfaceReading interfaces;
    private final ThroughputRun.Tokens ownTokens;

    public InstrumentService(Instruments with) {
        this.with = with;
        this.interfaces = new InterfaceReading(with.clock(), new HostNetwork());
        this.ownTokens = order -> new InstrumentPeerService(with, this).grant(order);
    }

    void register(RpcRegistry rpcs) {
        rpcs.async(InstrumentsGrpc.getBandwidthMethod(), Permission.READ, (request, caller) -> bandwidth(request));
        rpcs.async(InstrumentsGrpc.getInterfacesMethod(), Permission.READ, (request, caller) -> interfaces(request));
        rpcs.async(InstrumentsGrpc.getCapacityMethod(), Permission.OPERATE, (request, caller) -> capacity(request));
        rpcs.async(InstrumentsGrpc.getThroughputMethod(), Permission.OPERATE, (request, caller) -> throughput(request));
        LiveProbes live = new LiveProbes(with);
        rpcs.streaming(
                InstrumentsGrpc.getProbeMethod(),
                Permission.READ,
                (request, caller, reader, executor) -> live.open(request, reader, executor));
        rpcs.grpcOnly(new InstrumentPeerService(with, this), Permission.PEER);
    }

    private CompletableFuture<BandwidthReply> bandwidth(BandwidthRequest request) {
        NodeRef node = with.resolve(request.getNode());
        if (isSelf(node)) {
            return CompletableFuture.completedFuture(new BandwidthWords(with).all());
        }
        return ask(
                node,
                readTimeoutMillis(),
                answer -> InstrumentsGrpc.newStub(with.channel(id(node)))
                        .withDeadlineAfter(readTimeoutMillis(), TimeUnit.MILLISECONDS)
                        .bandwidth(BandwidthRequest.getDefaultInstance(), answer));
    }

    private CompletableFuture<InterfacesReply> interfaces(InterfacesRequest request) {
        NodeRef node = with.resolve(request.getNode());
        if (isSelf(node)) {
            return CompletableFuture.completedFuture(
                    interfaces.read().setNode(node).build());
        }
        return ask(
                node,
                readTimeoutMillis(),
                answer -> InstrumentsGrpc.newStub(with.channel(id(node)))
                        .withDeadlineAfter(readTimeoutMillis(), TimeUnit.MILLISECONDS)
                        .interfaces(InterfacesRequest.getDefaultInstance(), answer));
    }

    /** Rates of interfaces take half a second to measure. */
    private long readTimeoutMillis() {
        return 1_000 + with.config().get().api().fanoutTimeout().toMillis();
    }

    CompletableFuture<CapacityReply> capacity(CapacityRequest request) {
        Ends ends = with.ends(request.getFrom(), request.getTo());
        return measure(ends, MeasureOrder.Kind.TRAIN, 0)
                .thenApply(reply -> CapacityReply.newBuilder()
                        .setFrom(ends.from())
                        .setTo(ends.to())
                        .setCapacity(reply.getCapacity())
                        .build());
    }

    private CompletableFuture<ThroughputReply> throughput(ThroughputRequest request) {
        Ends ends = with.ends(request.getFrom(), request.getTo());
        double seconds = request.getSeconds() == 0 ? ThroughputRun.SECONDS_DEFAULT : request.getSeconds();
        if (!(seconds >= 1) || seconds > ThroughputRun.SECONDS_MAX) { // true for NaN
            throw CallFailure.invalid("invalid seconds: " + seconds, "use 1 to 10");
        }
        return measure(ends, MeasureOrder.Kind.BULK, seconds)
                .thenApply(reply -> ThroughputReply.newBuilder()
                        .setFrom(ends.from())
                        .setTo(ends.to())
                        .setThroughput(reply.getThroughput())
                        .build());
    }

    private CompletableFuture<MeasureReply> measure(Ends ends, MeasureOrder.Kind kind, double seconds) {
        if (isSelf(ends.from())) {
            return own(kind, ends.toId(), seconds);
        }
        MeasureOrder order = MeasureOrder.newBuilder()
                .setStep(MeasureOrder.Step.RUN)
                .setKind(kind)
                .setFrom(ByteString.copyFrom(ends.fromId().bytes()))
                .setTo(ByteString.copyFrom(ends.toId().bytes()))
                .setSeconds(seconds)
                .build();
        return ask(
                ends.from(),
                MEASURE_SECONDS * 1000,
                answer -> InstrumentPeerGrpc.newStub(with.channel(ends.fromId()))
                        .withDeadlineAfter(MEASURE_SECONDS, TimeUnit.SECONDS)
                        .measure(with.orders().measure(ends.fromId(), order), answer));
    }

    /** From this node. */
    CompletableFuture<MeasureReply> own(MeasureOrder.Kind kind, NodeId to, double seconds) {
        return switch (kind) {
            case TRAIN ->
                CompletableFuture.supplyAsync(
                        () -> MeasureReply.newBuilder()
                                .setCapacity(new CapacityRun(with).measure(to))
                                .build(),
                        Instruments.OWN_THREAD);
            case BULK -> {
                if (!(seconds >= 1) || seconds > ThroughputRun.SECONDS_MAX) {
                    throw CallFailure.invalid("invalid seconds: " + seconds, "use 1 to 10");
                }
                yield CompletableFuture.supplyAsync(
                        () -> MeasureReply.newBuilder()
                                .setThroughput(new ThroughputRun(with, ownTokens).measure(to, seconds))
                                .build(),
                        Instruments.OWN_THREAD);
            }
            case KIND_UNSPECIFIED, UNRECOGNIZED ->
                throw CallFailure.invalid("this version does not support the requested measurement", "");
        };
    }

    private boolean isSelf(NodeRef node) {
        return id(node).equals(with.members().self());
    }

    private static NodeId id(NodeRef node) {
        return NodeId.parse(node.getId());
    }

    private interface Asking<A> {
        void start(StreamObserver<A> answer);
    }

    private static <A> CompletableFuture<A> ask(NodeRef node, long withinMillis, Asking<A> call) {
        CompletableFuture<A> future = new CompletableFuture<>();
        call.start(new StreamObserver<>() {
            @Override
            public void onNext(A answer) {
                future.complete(answer);
            }

            @Override
            public void onError(Throwable thrown) {
                CallFailure why = CallFailure.of(thrown);
                String text = why.kind() == CallFailure.Kind.TIMEOUT
                        ? "no answer within " + withinMillis + " ms"
                        : why.getMessage();
                future.completeExceptionally(new CallFailure(
                        why.kind(), node.getName() + " could not be queried: " + text, why.hint(), thrown));
            }

            @Override
            public void onCompleted() {
                future.completeExceptionally(
                        new CallFailure(CallFailure.Kind.INTERNAL, node.getName() + " ended without a response", ""));
            }
        });
        return future;
    }
}
