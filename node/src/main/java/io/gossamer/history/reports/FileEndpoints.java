package io.gossamer.history.reports;

import io.gossamer.core.http.HttpRoute;
import io.gossamer.core.http.JsonApi;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.stream.Downloads;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.history.reports.export.FileSink;
import io.gossamer.model.Tally;
import io.gossamer.proto.FileChunk;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Offers generated files as a gRPC stream and as an HTTP download, with one limit on how many are generated at a time. */
final class FileEndpoints {
    private static final int RUNNING_MAX = 2;
    private static final int WAITING_MAX = 8;
    private static final int WAIT_SECONDS = 30;
    /** An HTML report has inline styles and nothing else. */
    private static final String POLICY = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'";

    private final Registry registry;
    private final Tally tally;
    private final Semaphore running = new Semaphore(RUNNING_MAX, true);
    private final Semaphore streams = new Semaphore(WAITING_MAX);

    /** Writes the file that a request asks for. */
    interface Generator<Q> {
        void write(Q request, FileSink sink) throws IOException;
    }

    FileEndpoints(Registry registry, Tally tally) {
        this.registry = registry;
        this.tally = tally;
    }

    <Q> void addRpc(MethodDescriptor<Q, FileChunk> method, Generator<Q> generator) {
        registry.rpcs().grpcOnly(method, Permission.READ, ServerCalls.asyncServerStreamingCall((request, observer) -> {
            if (!streams.tryAcquire()) {
                observer.onError(busy().toStatus().asException());
                return;
            }
            ChunkStream chunks = new ChunkStream((ServerCallStreamObserver<FileChunk>) observer);
            Niceness.threads("gossamer-download")
                    .newThread(() -> {
                        try {
                            generate(generator, request, chunks);
                            chunks.finish();
                        } catch (IOException | RuntimeException e) {
                            observer.onError(CallFailure.of(e).toStatus().asException());
                        } finally {
                            streams.release();
                        }
                    })
                    .start();
        }));
    }

    <Q> HttpRoute addRoute(String path, Function<HttpCall, Q> parser, Generator<Q> generator) {
        return registry.http().stream(
                JsonApi.PREFIX + path, Permission.READ, new Downloads(WAITING_MAX, tally, call -> {
                    Q request = parser.apply(call);
                    Map<String, String> headers = new HashMap<>();
                    return new Downloads.Download(
                            "application/octet-stream",
                            headers,
                            out -> generate(generator, request, (fileName, contentType, unreached) -> {
                                headers.put("content-type", contentType);
                                headers.put(
                                        "content-disposition",
                                        (fileName.endsWith(".html") ? "inline" : "attachment") + "; filename=\""
                                                + fileName + "\"");
                                headers.put("content-security-policy", POLICY);
                                headers.put("gossamer-unreached-nodes", String.valueOf(unreached.size()));
                                return out;
                            }));
                }));
    }

    private <Q> void generate(Generator<Q> generator, Q request, FileSink sink) throws IOException {
        try {
            if (!running.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw busy();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node is shutting down");
        }
        try {
            generator.write(request, sink);
        } finally {
            running.release();
        }
    }

    private static CallFailure busy() {
        return new CallFailure(
                CallFailure.Kind.BUSY,
                "this node is already generating " + RUNNING_MAX + " reports or exports",
                "try again later, or ask another node");
    }
}
