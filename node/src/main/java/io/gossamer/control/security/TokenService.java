package io.gossamer.control.security;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.Timestamps;
import io.gossamer.control.SecurityTable;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.tls.Sha256;
import io.gossamer.proto.CreateTokenReply;
import io.gossamer.proto.CreateTokenRequest;
import io.gossamer.proto.ListTokensReply;
import io.gossamer.proto.RevokeTokenRequest;
import io.gossamer.proto.SecurityChange;
import io.gossamer.proto.SecurityGrpc;
import io.gossamer.proto.TokenInfo;
import io.gossamer.proto.TokenRecord;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Creates, lists and revokes API tokens. Only a token's hash is stored. */
final class TokenService {
    private static final Duration TTL_MAX = Duration.ofDays(3660);

    private final Clock clock;
    private final SecurityLog log;
    private final SecurityReplica replica;

    TokenService(Clock clock, SecurityLog log, SecurityReplica replica) {
        this.clock = clock;
        this.log = log;
        this.replica = replica;
    }

    void register(RpcRegistry rpcs) {
        rpcs.async(SecurityGrpc.getCreateTokenMethod(), Permission.ADMIN, this::create);
        rpcs.async(SecurityGrpc.getRevokeTokenMethod(), Permission.ADMIN, this::revoke);
        rpcs.unary(
                SecurityGrpc.getListTokensMethod(),
                Permission.ADMIN,
                (request, caller) -> ListTokensReply.newBuilder()
                        .addAllTokens(replica.state().getTokensList().stream()
                                .map(this::info)
                                .toList())
                        .build());
    }

    CompletableFuture<CreateTokenReply> create(CreateTokenRequest request, Caller caller) {
        String creator = MeshAccessPolicy.requireCredential(caller);
        if (!request.getName().matches("[\\p{L}\\p{N}][\\p{L}\\p{N}_.@+-]{0,63}")) {
            throw CallFailure.invalid(
                    "invalid token name", "use 1 to 64 letters, digits and _.@+-, starting with a letter or digit");
        }
        Role role = Role.named(request.getRole())
                .orElseThrow(() -> CallFailure.invalid("unknown role", "use reader, ingest, operator or admin"));
        double ttl = request.getTtlSeconds();
        if (Double.isNaN(ttl) || ttl < 0 || ttl > TTL_MAX.toSeconds()) {
            throw CallFailure.invalid("invalid token lifetime", "use at most ten years, or none");
        }
        long now = clock.wallMillis();
        String token = Authenticator.TOKEN_PREFIX + Secrets.generate();
        TokenRecord created = TokenRecord.newBuilder()
                .setId(Secrets.randomHex(6))
                .setName(request.getName())
                .setRole(role.label())
                .setSha256(ByteString.copyFrom(Sha256.of(token)))
                .setCreatedBy(creator)
                .setCreatedUnixMillis(now)
                .setExpiresUnixMillis(ttl == 0 ? 0 : now + (long) (ttl * 1000))
                .build();
        return log.decide(SecurityChange.newBuilder().setCreateToken(created)).thenApply(state -> {
            if (!state.getTokensList().contains(created)) {
                boolean taken = state.getTokensList().stream()
                        .anyMatch(other ->
                                other.getName().equals(created.getName()) && SecurityTable.isActive(other, now));
                throw taken
                        ? new CallFailure(
                                CallFailure.Kind.CONFLICT,
                                "a token named " + created.getName() + " already exists",
                                "revoke it or choose another name")
                        : new CallFailure(
                                CallFailure.Kind.CONFLICT,
                                "the limit of " + SecurityTable.TOKENS_MAX + " active tokens is reached",
                                "revoke unused tokens");
            }
            return CreateTokenReply.newBuilder()
                    .setInfo(info(created))
                    .setToken(token)
                    .build();
        });
    }

    private CompletableFuture<TokenInfo> revoke(RevokeTokenRequest request, Caller caller) {
        MeshAccessPolicy.requireCredential(caller);
        TokenRecord token = replica.state().getTokensList().stream()
                .filter(each ->
                        each.getId().equals(request.getName()) || each.getName().equals(request.getName()))
                .reduce((older, newer) -> newer)
                .or(() -> replica.token(request.getName()))
                .orElseThrow(() -> new CallFailure(
                        CallFailure.Kind.NOT_FOUND, "no token has that name or ID", "`gossamer token ls` lists them"));
        return log.decide(SecurityChange.newBuilder().setRevokeToken(token.getId()))
                .thenApply(state -> info(token.toBuilder().clearSha256().build()));
    }

    private TokenInfo info(TokenRecord token) {
        String inactive = token.getSha256().isEmpty() ? "revoked" : "expired";
        TokenInfo.Builder info = TokenInfo.newBuilder()
                .setId(token.getId())
                .setName(token.getName())
                .setRole(token.getRole())
                .setState(SecurityTable.isActive(token, clock.wallMillis()) ? "active" : inactive)
                .setCreatedBy(token.getCreatedBy())
                .setCreatedAt(Timestamps.fromMillis(token.getCreatedUnixMillis()));
        if (token.getExpiresUnixMillis() != 0) {
            info.setExpiresAt(Timestamps.fromMillis(token.getExpiresUnixMillis()));
        }
        return info.build();
    }
}
