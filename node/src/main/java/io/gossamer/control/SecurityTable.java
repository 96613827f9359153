package io.gossamer.control;

import io.gossamer.model.NodeId;
import io.gossamer.proto.EvictionRecord;
import io.gossamer.proto.SecurityChange;
import io.gossamer.proto.SecurityState;
import io.gossamer.proto.TokenRecord;
import java.util.stream.IntStream;

/** Applies changes to the replicated tokens and evictions. A change that is repeated or exceeds a limit has no effect. */
public final class SecurityTable {
    public static final int TOKENS_MAX = 1000;
    public static final int EVICTIONS_MAX = 1000;

    private SecurityTable() {}

    public static SecurityState apply(SecurityState before, SecurityChange change) {
        SecurityState.Builder state = before.toBuilder();
        switch (change.getChangeCase()) {
            case CREATE_TOKEN -> create(state, change.getCreateToken());
            case REVOKE_TOKEN ->
                state.getTokensBuilderList().stream()
                        .filter(token -> token.getId().equals(change.getRevokeToken()))
                        .forEach(TokenRecord.Builder::clearSha256);
            case EVICT -> evict(state, change.getEvict());
            case CHANGE_NOT_SET -> {}
        }
        return state.build().equals(before)
                ? before
                : state.setRevision(before.getRevision() + 1).build();
    }

    /** Neither revoked nor expired at this time. */
    public static boolean isActive(TokenRecord token, long unixMillis) {
        return !token.getSha256().isEmpty()
                && (token.getExpiresUnixMillis() == 0 || unixMillis < token.getExpiresUnixMillis());
    }

    /** Inactive tokens stay until their place is needed, so that a repeated creation cannot revive one. */
    private static void create(SecurityState.Builder state, TokenRecord token) {
        long now = token.getCreatedUnixMillis();
        if (state.getTokensList().stream()
                .anyMatch(other -> other.getId().equals(token.getId())
                        || (isActive(other, now) && other.getName().equals(token.getName())))) {
            return;
        }
        if (state.getTokensCount() >= TOKENS_MAX) {
            IntStream.range(0, state.getTokensCount())
                    .filter(i -> !isActive(state.getTokens(i), now))
                    .findFirst()
                    .ifPresent(state::removeTokens);
        }
        if (state.getTokensCount() < TOKENS_MAX) {
            state.addTokens(token);
        }
    }

    private static void evict(SecurityState.Builder state, EvictionRecord eviction) {
        if (eviction.getNode().size() != NodeId.BYTES
                || state.getEvictionsList().stream()
                        .anyMatch(other -> other.getNode().equals(eviction.getNode()))) {
            return;
        }
        if (state.getEvictionsCount() >= EVICTIONS_MAX) {
            state.removeEvictions(0);
        }
        state.addEvictions(eviction);
    }
}
