package io.gossamer.cli.client;

import io.gossamer.model.Endpoint;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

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
    private ManagedChannel current;

    DaemonChannel(Endpoint endpoint) {
        this.endpoint = endpoint;
    }

    @Override
    public synchronized <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        if (current != null && current.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            close();
        }
        if (current == null) {
            current = open();
        }
        return current.newCall(method, options);
    }

    private ManagedChannel open() {
        InetSocketAddress address = new InetSocketAddress(endpoint.host(), endpoint.port());
        if (address.isUnresolved()) {
            throw Status.UNAVAILABLE
                    .withCause(new UnknownHostException(endpoint.host()))
                    .asRuntimeException();
        }
        return NettyChannelBuilder.forAddress(address)
                .usePlaintext()
                .userAgent("gossamer-cli")
                .disableRetry()
                .maxInboundMessageSize(MESSAGE_BYTES_MAX)
                .maxInboundMetadataSize(METADATA_BYTES_MAX)
                .build();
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
