package io.gossamer.telemetry.query;

import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.QueryCursor;
import java.util.Base64;

/** Page sizes and tokens. A token holds the whole position, so any node can serve the next page. */
public final class PageTokens {
    public static final int LIMIT_MAX = 1_000;

    private PageTokens() {}

    public static int limit(int requested, int otherwise) {
        if (requested < 0 || requested > LIMIT_MAX) {
            throw CallFailure.invalid("limit must be from 1 to " + LIMIT_MAX, "use page_token to read more");
        }
        return requested == 0 ? otherwise : requested;
    }

    public static String write(QueryCursor.Builder cursor) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(cursor.build().toByteArray());
    }

    /** An empty token gives the start of the range. */
    public static QueryCursor read(String token, TimeRange range) {
        if (token.isEmpty()) {
            return QueryCursor.newBuilder()
                    .setFromNanos(range.fromNanos())
                    .setToNanos(range.toNanos())
                    .setResumeNanos(range.toNanos())
                    .build();
        }
        try {
            QueryCursor cursor = QueryCursor.parseFrom(Base64.getUrlDecoder().decode(token));
            boolean ordered = 0 <= cursor.getFromNanos()
                    && cursor.getFromNanos() <= cursor.getResumeNanos()
                    && cursor.getResumeNanos() <= cursor.getToNanos();
            int idBytes = cursor.getLastTraceId().size();
            if (!ordered
                    || cursor.getToNanos() == 0
                    || cursor.getSkip() < 0
                    || cursor.getDriver() < 0
                    || (idBytes != 0 && idBytes != 16)) {
                throw invalid();
            }
            return cursor;
        } catch (IllegalArgumentException | InvalidProtocolBufferException malformed) {
            throw invalid();
        }
    }

    public static CallFailure invalid() {
        return CallFailure.invalid(
                "the page token is not valid for this search", "pass next_page_token unchanged, with the same filters");
    }
}
