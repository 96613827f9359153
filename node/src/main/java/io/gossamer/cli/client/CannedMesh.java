package io.gossamer.cli.client;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.gossamer.control.security.Secrets;
import io.gossamer.core.identity.NodeKeys;
import io.gossamer.core.tls.CertifiedKey;
import io.gossamer.core.tls.GrpcNegotiator;
import io.gossamer.core.tls.LocalCredential;
import io.gossamer.core.tls.MeshAuthority;
import io.gossamer.core.tls.NodeTls;
import io.gossamer.core.tls.PeerTrust;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.SecurityGrpc;
import io.gossamer.proto.SessionReply;
import io.grpc.HandlerRegistry;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A loopback server with fixed replies, used to exercise the CLI, including TLS, when its class archive is built. */
public final class CannedMesh implements AutoCloseable {
    private final Server server;
    private final Path credential = Files.createTempFile("gossamer-training", ".credential");

    /** Serves the given replies by bare method name; every other method gets an empty message. */
    public CannedMesh(Map<String, Message> answers) throws IOException {
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(MeshGrpc.SERVICE_NAME);
        for (MethodDescriptor<?, ?> method : MeshGrpc.getServiceDescriptor().getMethods()) {
            Message answer = answers.get(method.getBareMethodName());
            if (answer != null) {
                add(service, method, answer);
            }
        }
        MeshAuthority authority = new MeshAuthority("training", Secrets.generate());
        CertifiedKey key = authority.issue(NodeKeys.generate(), List.of());
        NodeTls tls =
                new NodeTls(new NodeTls.Material(key, key, key, new PeerTrust(List.of(), List.of())), node -> false);
        Files.writeString(
                credential,
                new LocalCredential(LocalCredential.TOKEN_PREFIX + "unused", List.of(authority.certificate()))
                        .encode());
        ServerServiceDefinition.Builder security = ServerServiceDefinition.builder(SecurityGrpc.SERVICE_NAME);
        add(
                security,
                SecurityGrpc.getSessionMethod(),
                SessionReply.newBuilder()
                        .setCredentialFile(credential.toString())
                        .build());
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(service.build())
                .addService(security.build())
                .fallbackHandlerRegistry(new EmptyReplies())
                .protocolNegotiator(new GrpcNegotiator(tls))
                .build()
                .start();
    }

    /** An empty message of any type has no bytes. */
    private static final class EmptyReplies extends HandlerRegistry {
        @Override
        public ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
            MethodDescriptor.Marshaller<Empty> empty = ProtoUtils.marshaller(Empty.getDefaultInstance());
            return ServerMethodDefinition.create(
                    MethodDescriptor.newBuilder(empty, empty)
                            .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                            .setFullMethodName(name)
                            .build(),
                    ServerCalls.asyncServerStreamingCall((request, out) -> {
                        out.onNext(Empty.getDefaultInstance());
                        out.onCompleted();
                    }));
        }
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
    public void close() throws IOException {
        server.shutdownNow();
        Files.deleteIfExists(credential);
    }
}
