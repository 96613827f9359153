package io.gossamer.telemetry.ingest;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.Any;
import com.google.protobuf.util.Durations;
import com.google.rpc.RetryInfo;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.Unpooled;
import io.opentelemetry.proto.collector.logs.v1.LogsServiceGrpc;
import io.opentelemetry.proto.collector.metrics.v1.MetricsServiceGrpc;
import io.opentelemetry.proto.collector.trace.v1.TraceServiceGrpc;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * OTLP/gRPC. gRPC reveals a message's size only once it has buffered all of it, so only a few calls read at a time; HTTP/2 flow
 * control holds back the others. Call state is guarded by this object's lock.
 */
public final class GrpcReceiver {
    private static final int READERS_MAX = 4;
    private static final int READERS_PER_SENDER_MAX = 2;
    private static final long READ_TIMEOUT_SECONDS = 10;

    private static final int COPY_BYTES = 16 << 10;

    private final IngestGate gate;
    private final IngestPipeline pipeline;
    private final ScheduledExecutorService timer;
    private final Set<Export> waiting = new LinkedHashSet<>();
    private final Set<Export> reading = new HashSet<>();

    public GrpcReceiver(IngestGate gate, IngestPipeline pipeline, ScheduledExecutorService timer) {
        this.gate = gate;
        this.pipeline = pipeline;
        this.timer = timer;
    }

    public void register(RpcRegistry rpcs) {
        add(rpcs, TraceServiceGrpc.getExportMethod(), Signal.SPANS);
        add(rpcs, LogsServiceGrpc.getExportMethod(), Signal.LOGS);
        add(rpcs, MetricsServiceGrpc.getExportMethod(), Signal.METRICS);
    }

    private void add(RpcRegistry rpcs, MethodDescriptor<?, ?> method, Signal signal) {
        rpcs.grpcOnly(
                method.toBuilder(new BodyMarshaller(), new BodyMarshaller()).build(),
                Permission.INGEST,
                (call, headers) -> start(signal, call));
    }

    private synchronized ServerCall.Listener<InputStream> start(
            Signal signal, ServerCall<InputStream, InputStream> call) {
        Caller caller = Caller.CURRENT.get();
        try {
            Export export = new Export(signal, call, caller, gate.admit(caller));
            waiting.add(export);
            startReaders();
            return export;
        } catch (Refusal refusal) {
            refuse(call, caller, refusal);
            return new ServerCall.Listener<>() {};
        }
    }

    private void startReaders() {
        for (Iterator<Export> next = waiting.iterator(); next.hasNext() && reading.size() < READERS_MAX; ) {
            Export export = next.next();
            if (reading.stream()
                            .filter(other -> other.sender.equals(export.sender))
                            .count()
                    < READERS_PER_SENDER_MAX) {
                next.remove();
                reading.add(export);
                export.call.request(1);
            }
        }
    }

    /** Ends the reading phase of a call. Only the one caller that gets true may go on with it. */
    private synchronized boolean finishReading(Export export) {
        boolean first = reading.remove(export) || waiting.remove(export);
        export.timeout.cancel(false);
        startReaders();
        return first;
    }

    private void refuse(ServerCall<InputStream, InputStream> call, Caller caller, Throwable failure) {
        Refusal refusal = gate.refuse(caller, failure);
        var status = refusal.toStatus();
        if (refusal.reason.isRetryable()) {
            status.addDetails(Any.pack(RetryInfo.newBuilder()
                    .setRetryDelay(Durations.fromSeconds(1))
                    .build()));
        }
        StatusRuntimeException error = StatusProto.toStatusRuntimeException(status.build());
        call.close(error.getStatus(), requireNonNull(error.getTrailers()));
    }

    private final class Export extends ServerCall.Listener<InputStream> {
        private final Signal signal;
        private final ServerCall<InputStream, InputStream> call;
        private final String sender;
        private final Caller caller;
        private final IngestQueue.Ticket ticket;
        private final ScheduledFuture<?> timeout;

        Export(Signal signal, ServerCall<InputStream, InputStream> call, Caller caller, IngestQueue.Ticket ticket) {
            this.signal = signal;
            this.call = call;
            this.caller = caller;
            this.sender = IngestGate.sender(caller);
            this.ticket = ticket;
            this.timeout = timer.schedule(
                    () -> abort(Refusal.Reason.OVERLOADED, "The request was not received in time; retry later"),
                    READ_TIMEOUT_SECONDS,
                    TimeUnit.SECONDS);
        }

        @Override
        public void onMessage(InputStream message) {
            if (!finishReading(this)) {
                return;
            }
            // A body that waited on the heap would reach the old generation.
            ByteBuf body = Unpooled.directBuffer(0);
            CompletableFuture.completedFuture(message)
                    .thenCompose(in -> {
                        copy(in, body);
                        return gate.queue()
                                .submit(
                                        sender,
                                        body.readableBytes(),
                                        () -> pipeline.otlp(caller, signal, new ByteBufInputStream(body), false));
                    })
                    .whenComplete((response, failure) -> {
                        body.release();
                        ticket.release();
                        if (failure != null) {
                            refuse(call, caller, failure);
                        } else {
                            call.sendHeaders(new Metadata());
                            call.sendMessage(new ByteArrayInputStream(response.toByteArray()));
                            call.close(Status.OK, new Metadata());
                        }
                    });
        }

        /** Reserves memory before using it. A compressed message reveals its size only as it is read. */
        private void copy(InputStream in, ByteBuf body) {
            try {
                gate.reserve(ticket, in.available());
                body.capacity(in.available());
                byte[] piece = new byte[COPY_BYTES];
                for (int size = in.read(piece); size >= 0; size = in.read(piece)) {
                    gate.reserve(ticket, (long) body.writerIndex() + size);
                    body.writeBytes(piece, 0, size);
                }
            } catch (IOException e) {
                throw Refusal.of(e);
            } catch (StatusRuntimeException e) {
                throw new Refusal(Refusal.Reason.TOO_LARGE, e.getMessage());
            }
        }

        @Override
        public void onHalfClose() {
            abort(Refusal.Reason.MALFORMED, "The call has no request message");
        }

        @Override
        public void onCancel() {
            if (finishReading(this)) {
                ticket.release();
            }
        }

        @Override
        public void onComplete() {
            onCancel();
        }

        private void abort(Refusal.Reason reason, String message) {
            if (finishReading(this)) {
                ticket.release();
                refuse(call, caller, new Refusal(reason, message));
            }
        }
    }

    /** Leaves messages undecoded. gRPC closes a request's stream when {@code onMessage} returns. */
    private static final class BodyMarshaller implements MethodDescriptor.Marshaller<InputStream> {
        @Override
        public InputStream stream(InputStream body) {
            return body;
        }

        @Override
        public InputStream parse(InputStream body) {
            return body;
        }
    }
}
