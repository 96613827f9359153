package io.gossamer.logs.query;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.LogTailPositions;
import io.gossamer.proto.QueryCursor;
import io.gossamer.proto.SearchLogsReply;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.telemetry.query.PageTokens;
import io.gossamer.telemetry.query.QueryRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Merges the nodes' matching records by time, a page at a time. Records with the same time are ordered by node, then by when they were observed. */
final class LogSearch {

    private record Entry(AppLog log, String holder, long nanos, boolean lastKnown) {}

    private LogSearch() {}

    static SearchLogsReply.Builder page(
            QueryRun run, Set<String> nodes, SearchLogsRequest request, TimeRange range, long nowNanos) {
        int limit = PageTokens.limit(request.getLimit(), 100);
        boolean forward = request.getOldestFirst();
        QueryCursor cursor = PageTokens.read(request.getPageToken(), range);
        ShardRequest.Builder read = new TimeRange(cursor.getFromNanos(), cursor.getResumeNanos())
                .request()
                .setLogs(request)
                .setLimit(limit + cursor.getSkip() + 1)
                .setMaxBytes(run.share(4 << 20, 32 << 10));
        Map<String, ShardReply> replies = LogRound.ask(run, nodes, read);
        List<Entry> merged = merge(replies, forward);
        int end = Math.min(merged.size(), cursor.getSkip() + limit);
        SearchLogsReply.Builder reply = SearchLogsReply.newBuilder();
        if (!request.getFollow().isEmpty()) {
            reply.setFollow(LogTail.token(LogTailPositions.newBuilder().setSinceNanos(nowNanos), replies));
        }
        merged.stream().limit(end).skip(cursor.getSkip()).forEach(entry -> reply.addLogs(entry.log()));
        if (end < merged.size() || replies.values().stream().anyMatch(ShardReply::getTruncated)) {
            long last = merged.get(end - 1).nanos();
            QueryCursor.Builder next = cursor.toBuilder().setSkip((int) merged.stream()
                    .limit(end)
                    .filter(entry -> entry.nanos() == merged.get(end - 1).nanos())
                    .count());
            if (reply.getLogsCount() == 0) {
                run.warn(
                        "Too many records share one timestamp to page through them. Narrow the search to see the rest.");
                last += forward ? 1 : -1;
                next.setSkip(0);
            }
            reply.setNextPageToken(PageTokens.write(forward ? next.setFromNanos(last) : next.setResumeNanos(last + 1)));
        }
        return reply;
    }

    /** Stops where a truncated reply ends, and drops records that a sender's retry delivered to a second node. */
    private static List<Entry> merge(Map<String, ShardReply> replies, boolean forward) {
        List<Entry> all = new ArrayList<>();
        replies.forEach((node, reply) -> {
            for (int i = 0; i < reply.getLogsCount(); i++) {
                AppLog log = LogRound.heldBy(node, reply.getLogs(i));
                all.add(new Entry(
                        log,
                        node,
                        Timestamps.toNanos(log.getTime()),
                        reply.getTruncated() && i == reply.getLogsCount() - 1));
            }
        });
        all.sort(Comparator.comparingLong(entry -> forward ? entry.nanos() : -entry.nanos()));
        Map<AppLog, String> firstHolder = new HashMap<>();
        List<Entry> merged = new ArrayList<>();
        for (Entry entry : all) {
            String node = entry.holder();
            if (firstHolder
                    .computeIfAbsent(
                            entry.log().toBuilder()
                                    .clearNode()
                                    .clearId()
                                    .clearStream()
                                    .build(),
                            absent -> node)
                    .equals(node)) {
                merged.add(entry);
            }
            if (entry.lastKnown()) {
                break;
            }
        }
        return merged;
    }
}
