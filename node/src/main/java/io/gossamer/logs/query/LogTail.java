package io.gossamer.logs.query;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.Timestamps;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.LogTailPositions;
import io.gossamer.proto.SearchLogsReply;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.proto.ShardReply;
import io.gossamer.telemetry.query.QueryRun;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Follows logs by each node's order of arrival, so that a record that comes late is not missed. The caller keeps the positions in a token. */
final class LogTail {
    private LogTail() {}

    static boolean continues(SearchLogsRequest request) {
        return !request.getFollow().isEmpty() && !request.getFollow().equals(LogQueries.START_FOLLOWING);
    }

    static LogTailPositions positions(SearchLogsRequest request) {
        try {
            LogTailPositions positions =
                    LogTailPositions.parseFrom(Base64.getUrlDecoder().decode(request.getFollow()));
            if (positions.getByNodeMap().values().stream()
                    .anyMatch(position -> position < 0 || position.intValue() < 0)) {
                throw invalid();
            }
            return positions;
        } catch (IllegalArgumentException | InvalidProtocolBufferException malformed) {
            throw invalid();
        }
    }

    private static CallFailure invalid() {
        return CallFailure.invalid("follow is not valid", "pass 'start', or the last reply's follow unchanged");
    }

    static String token(LogTailPositions.Builder positions, Map<String, ShardReply> replies) {
        replies.forEach((node, reply) -> {
            if (reply.getCopyNote().isEmpty()) {
                positions.putByNode(node, reply.getLogPosition());
            }
        });
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(positions.build().toByteArray());
    }

    /** Newest first. The limit applies to each node, and the rest comes with the next call. */
    static SearchLogsReply.Builder next(QueryRun run, SearchLogsRequest request, int limit) {
        LogTailPositions positions = positions(request);
        Map<String, ShardReply> replies = LogRound.ask(
                run,
                run.stores(),
                TimeRange.ALL.request().setLogs(request).setLimit(limit).setMaxBytes(run.share(4 << 20, 32 << 10)));
        List<AppLog> logs = new ArrayList<>();
        replies.forEach((node, reply) -> reply.getLogsList().forEach(log -> logs.add(LogRound.heldBy(node, log))));
        logs.sort(Comparator.comparing(AppLog::getTime, Timestamps.comparator()));
        Collections.reverse(logs);
        return SearchLogsReply.newBuilder().addAllLogs(logs).setFollow(token(positions.toBuilder(), replies));
    }
}
