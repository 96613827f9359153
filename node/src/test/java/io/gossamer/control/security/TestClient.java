package io.gossamer.control.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.model.NodePorts;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/** Finds out whether a node admits a request, without running the handler. Results are spelled as in docs/security.md. */
final class TestClient implements AutoCloseable {
    private final NodePorts ports;
    private final Optional<SSLContext> tls;
    private final Map<String, String> headers;
    final ManagedChannel channel;

    TestClient(NodePorts ports, Optional<SslContextBuilder> tls, Map<String, String> headers) throws IOException {
        this(ports, ports.grpc(), tls, headers);
    }

    TestClient(NodePorts ports, int grpcPort, Optional<SslContextBuilder> tls, Map<String, String> headers)
            throws IOException {
        this.ports = ports;
        this.headers = headers;
        Metadata metadata = new Metadata();
        headers.forEach((name, value) -> metadata.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(new InetSocketAddress("127.0.0.1", grpcPort))
                .intercept(MetadataUtils.newAttachHeadersInterceptor(metadata));
        this.tls = tls.isEmpty()
                ? Optional.empty()
                : Optional.of(((JdkSslContext) tls.get().build()).context());
        this.channel = (tls.isEmpty()
                        ? builder.usePlaintext()
                        : builder.sslContext(
                                GrpcSslContexts.configure(tls.get()).build()))
                .build();
    }

    /** Ends the call without a request, which fails only after authorisation. */
    <Q, A> String grpc(MethodDescriptor<Q, A> method) {
        CompletableFuture<Status> closed = new CompletableFuture<>();
        ClientCall<Q, A> call = channel.newCall(method, CallOptions.DEFAULT.withDeadlineAfter(60, TimeUnit.SECONDS));
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        closed.complete(status);
                    }
                },
                new Metadata());
        call.request(2);
        call.halfClose();
        Status status = closed.join();
        if (status.getCause() != null || status.getCode() == Status.Code.UNAVAILABLE) {
            return "closed";
        }
        return switch (status.getCode()) {
            case UNAUTHENTICATED -> "401";
            case PERMISSION_DENIED -> "403";
            case OK, INTERNAL, INVALID_ARGUMENT -> "yes";
            default -> status.toString();
        };
    }

    /** Announces a body that no route takes, which is rejected only after authorisation. */
    String http(String method, String path) throws IOException {
        return send(method, path, 2_000_000_000, "");
    }

    /** Sends a whole request, which does run the handler. */
    String http(String method, String path, String json) throws IOException {
        return send(method, path, json.length(), json);
    }

    private String send(String method, String path, int length, String body) throws IOException {
        try (Socket socket = tls.isPresent()
                ? tls.get().getSocketFactory().createSocket("127.0.0.1", ports.http())
                : new Socket("127.0.0.1", ports.http())) {
            socket.setSoTimeout(60_000);
            socket.setTcpNoDelay(true);
            StringBuilder head = new StringBuilder(method + " " + path
                    + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: " + length
                    + "\r\n");
            headers.forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
            socket.getOutputStream().write((head + "\r\n" + body).getBytes(UTF_8));
            String status = new String(socket.getInputStream().readNBytes(12), UTF_8).substring(9);
            socket.setSoTimeout(1); // Closing a TLS socket waits this long for the other side.
            return status.equals("413") ? "yes" : status;
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
