package io.gossamer.cli.client;

import io.gossamer.core.environment.OwnAddress;
import io.gossamer.model.Endpoint;
import io.gossamer.proto.GetSessionRequest;
import io.gossamer.proto.SecurityGrpc;
import io.gossamer.proto.SessionReply;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The connection to one daemon, opened on first use. A failed connection is replaced at the next call, so that a polling command
 * resolves the name again and does not wait out gRPC's reconnect backoff. Thread-safe.
 */
final class DaemonChannel extends Channel implements AutoCloseable {
    private static final int MESSAGE_BYTES_MAX = 64 << 20;
    private static final int METADATA_BYTES_MAX = 1 << 20;

    static {
        // Netty otherwise scans the interfaces for a MAC address, and warns on stderr if there is none.
        System.getProperties().putIfAbsent("io.netty.machineId", "02:00:00:00:00:01");
    }

    private final Endpoint endpoint;
    private final ClientCredentials given;
    private final Duration timeout;
    private ManagedChannel current;
    private boolean encrypted;

    DaemonChannel(Endpoint endpoint, ClientCredentials given, Duration timeout) {
        this.endpoint = endpoint;
        this.given = given;
        this.timeout = timeout;
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        return connected().newCall(method, options);
    }

    synchronized boolean isEncrypted() {
        connected();
        return encrypted;
    }

    private synchronized ManagedChannel connected() {
        ConnectivityState state = current == null ? ConnectivityState.SHUTDOWN : current.getState(false);
        if (state != ConnectivityState.READY && state != ConnectivityState.CONNECTING) {
            if (current != null) {
                current.shutdown();
            }
            open();
        }
        return current;
    }

    /** Asks how to authenticate before sending any request, and again after each disconnect: a rotation replaces the credential. */
    private void open() {
        ClientCredentials credentials = OwnAddress.isStillHere(endpoint.host()) ? given : given.forOtherHost();
        if (!credentials.isComplete()) {
            current = builder().usePlaintext().build();
            try {
                credentials = given.completedFor(session());
            } catch (StatusRuntimeException failed) {
                close();
                throw failed;
            }
        }
        if (encrypted && !credentials.usesTls()) {
            close();
            throw Status.UNAUTHENTICATED
                    .withDescription("the daemon no longer offers TLS; refusing to continue in plaintext")
                    .asRuntimeException();
        }
        encrypted = credentials.usesTls();
        if (encrypted) {
            close();
            current = credentials.secure(builder()).build();
            current.getState(true);
        }
    }

    private SessionReply session() {
        try {
            return ClientCalls.blockingUnaryCall(
                    current,
                    SecurityGrpc.getSessionMethod(),
                    CallOptions.DEFAULT.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS),
                    GetSessionRequest.getDefaultInstance());
        } catch (StatusRuntimeException failed) {
            // An older daemon, or a proxy that speaks only TLS.
            if (failed.getStatus().getCode() == Status.Code.UNIMPLEMENTED || given.usesTls()) {
                return SessionReply.getDefaultInstance();
            }
            throw failed;
        }
    }

    private NettyChannelBuilder builder() {
        InetSocketAddress address = new InetSocketAddress(endpoint.host(), endpoint.port());
        if (address.isUnresolved()) {
            throw Status.UNAVAILABLE
                    .withCause(new UnknownHostException(endpoint.host()))
                    .asRuntimeException();
        }
        return NettyChannelBuilder.forAddress(address)
                .eventLoopGroup(ClientLoop.group())
                .channelType(NioSocketChannel.class)
                .userAgent("gossamer-cli")
                .disableRetry()
                .maxInboundMessageSize(MESSAGE_BYTES_MAX)
                .maxInboundMetadataSize(METADATA_BYTES_MAX);
    }

    @Override
    public String authority() {
        return endpoint.toString();
    }

    @Override
    public synchronized void close() {
        if (current != null) {
            current.shutdownNow();
            current = null;
        }
    }
}
