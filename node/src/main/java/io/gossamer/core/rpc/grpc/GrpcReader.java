package io.gossamer.core.rpc.grpc;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.StreamReader;
import io.grpc.stub.ServerCallStreamObserver;

/** Adapts a gRPC response stream to {@link StreamReader}. */
record GrpcReader<A>(ServerCallStreamObserver<A> client) implements StreamReader<A> {
    @Override
    public boolean isReady() {
        return client.isReady();
    }

    @Override
    public void next(A message) {
        client.onNext(message);
    }

    @Override
    public void complete() {
        client.onCompleted();
    }

    @Override
    public void fail(CallFailure why) {
        client.onError(why.toStatus().asRuntimeException());
    }

    @Override
    public void onReady(Runnable wake) {
        client.setOnReadyHandler(wake);
    }

    @Override
    public void onGone(Runnable gone) {
        client.setOnCancelHandler(gone);
        if (client.isCancelled()) {
            gone.run();
        }
    }
}
