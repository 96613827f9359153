package io.gossamer.control.raft.ratis;

import io.gossamer.core.tls.RaftSecurity;
import io.gossamer.model.NodeId;
import java.net.InetSocketAddress;
import javax.net.ssl.SSLSession;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Admits only members to the Raft port. Over TLS, each message must come from the node that the certificate identifies. Ratis's client
 * and admin services are closed to everybody: proposals and voter changes are submitted in process.
 */
final class RaftAccess implements ServerInterceptor {
    private final RaftSecurity security;

    private RaftAccess(RaftSecurity security) {
        this.security = security;
    }

    /** Adds access control and TLS to the server's parameters. */
    static Parameters secure(Parameters parameters, RaftSecurity security) {
        GrpcServices.Customizer others = GrpcConfigKeys.Server.servicesCustomizer(parameters);
        GrpcConfigKeys.Server.setServicesCustomizer(parameters, (server, types) -> {
            security.tls().ifPresent(tls -> server.protocolNegotiator(new RaftNegotiator(tls, security)));
            return others.customize(server, types).intercept(new RaftAccess(security));
        });
        if (security.tls().isPresent()) {
            GrpcConfigKeys.TLS.setConf(
                    parameters, RaftNegotiator.config(security.tls().orElseThrow()));
        }
        return parameters;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (!RaftServerProtocolServiceGrpc.SERVICE_NAME.equals(
                        call.getMethodDescriptor().getServiceName())
                || !admits(call, null)) {
            refuse(call);
            return new ServerCall.Listener<>() {};
        }
        return new ForwardingServerCallListener.SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private boolean refused;

            @Override
            public void onMessage(Q message) {
                if (refused) {
                    return;
                }
                refused = !admits(call, Addressee.request(message));
                if (refused) {
                    refuse(call);
                } else {
                    super.onMessage(message);
                }
            }

            @Override
            public void onHalfClose() {
                if (!refused) {
                    super.onHalfClose();
                }
            }
        };
    }

    private boolean admits(ServerCall<?, ?> call, @Nullable RaftRpcRequestProto request) {
        if (request != null && isRefused(request.getRequestorId().toStringUtf8())) {
            return false;
        }
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        if (session == null) {
            return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress source
                    && security.acceptsPlaintextRaft(source.getAddress());
        }
        return security.tls()
                .flatMap(tls -> tls.peer(session))
                .filter(node -> request == null
                        || request.getRequestorId().toStringUtf8().startsWith(node.toString()))
                .isPresent();
    }

    /** A peer id begins with its node's id. */
    private boolean isRefused(String peerId) {
        try {
            return security.isRefused(NodeId.parse(peerId.substring(0, 2 * NodeId.BYTES)));
        } catch (IllegalArgumentException | IndexOutOfBoundsException notOurs) {
            return false;
        }
    }

    private static void refuse(ServerCall<?, ?> call) {
        call.close(Status.PERMISSION_DENIED.withDescription("the Raft port accepts mesh members only"), new Metadata());
    }
}
