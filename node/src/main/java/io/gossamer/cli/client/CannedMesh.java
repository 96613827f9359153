package io.gossamer.cli.client;

import com.google.protobuf.Message;
import io.gossamer.proto.MeshGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;

/** A loopback server with fixed replies, used to exercise the CLI when its class archive is built. */
public final class CannedMesh implements AutoCloseable {
    private final Server server;

    /** Serves the given replies by bare method name; other methods are unimplemented. */
    public CannedMesh(Map<String, Message> answers) throws IOException {
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(MeshGrpc.SERVICE_NAME);
        for (MethodDescriptor<?, ?> method : MeshGrpc.getServiceDescriptor().getMethods()) {
            Message answer = answers.get(method.getBareMethodName());
            if (answer != null) {
                add(service, method, answer);
            }
        }
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(service.build())
                .build()
                .start();
    }

    private static <Q, R> void add(
            ServerServiceDefinition.Builder service, MethodDescriptor<Q, R> method, Message answer) {
        service.addMethod(method, ServerCalls.asyncServerStreamingCall((request, out) -> {
            out.onNext(method.parseResponse(answer.toByteString().newInput()));
            out.onCompleted();
        }));
    }

    public String address() {
        return "127.0.0.1:" + server.getPort();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
