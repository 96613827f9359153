package io.gossamer.control.security;

import io.gossamer.control.SecurityTable;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.model.Endpoint;
import io.gossamer.model.MemberState;
import io.gossamer.proto.ConnectApplicationReply;
import io.gossamer.proto.ConnectApplicationRequest;
import io.gossamer.proto.CreateTokenRequest;
import io.gossamer.proto.EnvironmentVariable;
import io.gossamer.proto.InviteReply;
import io.gossamer.proto.OnboardingGrpc;
import io.gossamer.proto.TokenRecord;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves the lines that add a host or an application. */
final class OnboardingService {
    private static final int SEEDS = 3;
    private static final int TOKEN_STEM_MAX = 56;

    private final NodeContext context;
    private final MembershipModule membership;
    private final NodeSecurity security;
    private final TokenService tokens;

    OnboardingService(NodeContext context, MembershipModule membership, NodeSecurity security, TokenService tokens) {
        this.context = context;
        this.membership = membership;
        this.security = security;
        this.tokens = tokens;
    }

    void register(RpcRegistry rpcs) {
        rpcs.unary(OnboardingGrpc.getInviteMethod(), Permission.ADMIN, (request, caller) -> invite(caller));
        rpcs.async(OnboardingGrpc.getConnectApplicationMethod(), Permission.ADMIN, this::connect);
    }

    /** An admin gains nothing from the secret: that role can already replace it with one of its own. */
    private InviteReply invite(Caller caller) {
        String secret = "";
        if (security.certificates.isPresent()) {
            MeshAccessPolicy.requireCredential(caller);
            List<String> secrets = security.keyring.secrets();
            if (secrets.size() > 1) {
                throw new CallFailure(
                        CallFailure.Kind.CONFLICT,
                        "a secret rotation is unfinished",
                        "run `gossamer secret rotate` again with the same file");
            }
            secret = secrets.get(0);
        }
        Stream<Endpoint> others = membership.view().members().stream()
                .filter(member -> member.state() == MemberState.ALIVE)
                .map(member -> member.profile().gossip());
        List<Endpoint> seeds = Stream.concat(Stream.of(membership.profile().gossip()), others)
                .distinct()
                .limit(SEEDS)
                .toList();
        return JoinLines.of(context.config(), secret, seeds);
    }

    private CompletableFuture<ConnectApplicationReply> connect(ConnectApplicationRequest request, Caller caller) {
        if (!request.getService().matches("[^\\p{Cc}\\p{Z}](?:[^\\p{Cc}]{0,254}[^\\p{Cc}\\p{Z}])?")) {
            throw CallFailure.invalid("invalid service name", "use one line of 1 to 256 characters");
        }
        SecurityConfig config = SecurityConfig.of(context.config());
        boolean needsToken = config.authentication() || (request.getRemote() && security.certificates.isPresent());
        ConnectApplicationReply.Builder reply = ConnectApplicationReply.newBuilder();
        add(reply, "OTEL_SERVICE_NAME", request.getService());
        add(reply, "OTEL_EXPORTER_OTLP_PROTOCOL", "http/protobuf");
        add(reply, "OTEL_EXPORTER_OTLP_ENDPOINT", (needsToken ? "https://" : "http://") + address(request.getRemote()));
        if (!needsToken) {
            if (request.getRemote()) {
                reply.addNotes(
                        SecurityConfig.isLocalOnly(context.config())
                                ? "This node has no secret, so other hosts cannot reach it. Run `gossamer init`, and restart it."
                                : "Add the application's network to tracing.allow_from on this node.");
            }
            return CompletableFuture.completedFuture(reply.build());
        }
        if (config.apiCertificate().isPresent()) {
            reply.addNotes("This node uses tls.api.cert_file: put a name from that certificate in the endpoint.");
        } else {
            reply.setCaPem(security.certificates.orElseThrow().authorityPem());
            add(reply, "OTEL_EXPORTER_OTLP_CERTIFICATE", "gossamer-ca.pem");
            reply.addNotes(".NET: up to version 1.18, the SDK cannot load a CA file without a private key. Unset"
                    + " OTEL_EXPORTER_OTLP_CERTIFICATE, and add that file to the system's trusted authorities or, on Linux,"
                    + " name it in SSL_CERT_FILE.");
        }
        CreateTokenRequest token = CreateTokenRequest.newBuilder()
                .setName(freeTokenName(request.getService()))
                .setRole(Role.INGEST.label())
                .setTtlSeconds(request.getTtlSeconds())
                .build();
        return tokens.create(token, caller).thenApply(created -> {
            // The header's value is percent-encoded, as the OpenTelemetry specification requires.
            add(reply, "OTEL_EXPORTER_OTLP_HEADERS", "authorization=Bearer%20" + created.getToken());
            return reply.setTokenName(token.getName()).build();
        });
    }

    private String address(boolean remote) {
        String bind = context.config().network().bind().orElse("0.0.0.0");
        boolean listensOnLoopback =
                Set.of("0.0.0.0", "::", "127.0.0.1", "localhost").contains(bind);
        String host = listensOnLoopback && !remote
                ? "localhost"
                : membership.profile().host();
        return new Endpoint(host, membership.profile().http().port()).toString();
    }

    /** The service's name, numbered if a token of that name is active: another instance may be using it. */
    private String freeTokenName(String service) {
        String plain = service.replaceAll("[^A-Za-z0-9_.@+-]+", "-").replaceFirst("^[^A-Za-z0-9]+", "");
        String stem = plain.isEmpty() ? "application" : plain.substring(0, Math.min(plain.length(), TOKEN_STEM_MAX));
        Set<String> taken = security.replica.state().getTokensList().stream()
                .filter(token -> SecurityTable.isActive(token, context.clock().wallMillis()))
                .map(TokenRecord::getName)
                .collect(Collectors.toSet());
        String name = stem;
        for (int number = 2; taken.contains(name); number++) {
            name = stem + "-" + number;
        }
        return name;
    }

    private static void add(ConnectApplicationReply.Builder reply, String name, String value) {
        reply.addVariables(EnvironmentVariable.newBuilder().setName(name).setValue(value));
    }
}
