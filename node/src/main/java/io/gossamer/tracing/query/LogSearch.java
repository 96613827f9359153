package io.gossamer.tracing.query;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.QueryCursor;
import io.gossamer.proto.SearchLogsReply;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.LogFilter;
import io.gossamer.storage.trace.RecordBudget;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.text.Escape;
import io.gossamer.tracing.traceql.SearchTerms;
import io.gossamer.tracing.traceql.SpanCondition;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Log search: reading one shard, and merging all shards by time. Records with the same time are ordered by node, then by when they were observed. */
public final class LogSearch {
    /** OTLP numbers four severities under each name, from 1. */
    private static final List<String> SEVERITIES = List.of("TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL");

    private static final int FIELDS_CHARS_MAX = 2_000;

    private record Entry(AppLog log, String holder, long nanos, boolean lastKnown) {}

    private LogSearch() {}

    static SearchLogsReply.Builder page(QueryRun run, Set<String> nodes, SearchLogsRequest request, TimeRange range) {
        filter(request); // Reject bad input here, or every node would be reported as failing.
        boolean byAttribute = !AttributeFilter.parse(request.getAttributes()).isEmpty();
        int limit = PageTokens.limit(request.getLimit(), 100);
        QueryCursor cursor = PageTokens.read(request.getPageToken(), range);
        ShardRequest.Builder read = new TimeRange(cursor.getFromNanos(), cursor.getResumeNanos())
                .request()
                .setLogs(request)
                .setLimit(limit + cursor.getSkip() + 1)
                .setMaxBytes(run.share(4 << 20, 32 << 10));
        Map<String, ShardReply> replies = new TreeMap<>(run.ask(nodes, read));
        for (String node : List.copyOf(replies.keySet())) {
            ShardReply answer = replies.getOrDefault(node, ShardReply.getDefaultInstance());
            if (byAttribute && !answer.getConditionsApplied() && answer.getLogsCount() > 0) {
                replies.remove(node);
                run.exclude(node, "it runs an older release that cannot filter logs by attribute");
            } else if (!request.getPattern().isEmpty() && !answer.getPatternApplied() && answer.getLogsCount() > 0) {
                replies.remove(node);
                run.exclude(node, "it runs an older release that cannot filter logs by pattern");
            }
        }
        List<Entry> merged = merge(replies);
        int end = Math.min(merged.size(), cursor.getSkip() + limit);
        SearchLogsReply.Builder reply = SearchLogsReply.newBuilder();
        if (byAttribute) {
            reply.setAttributes(request.getAttributes());
        }
        merged.stream().limit(end).skip(cursor.getSkip()).forEach(entry -> reply.addLogs(entry.log()));
        if (end < merged.size() || replies.values().stream().anyMatch(ShardReply::getTruncated)) {
            long last = merged.get(end - 1).nanos();
            QueryCursor.Builder next = cursor.toBuilder()
                    .setResumeNanos(last + 1)
                    .setSkip((int) merged.stream()
                            .limit(end)
                            .filter(entry -> entry.nanos() == last)
                            .count());
            if (reply.getLogsCount() == 0) {
                run.warn(
                        "Too many records share one timestamp to page through them. Narrow the search to see the rest.");
                next.setResumeNanos(last).setSkip(0);
            }
            reply.setNextPageToken(PageTokens.write(next));
        }
        return reply;
    }

    /** Stops where a truncated reply ends, and drops records that a sender's retry delivered to a second node. */
    private static List<Entry> merge(Map<String, ShardReply> replies) {
        List<Entry> all = new ArrayList<>();
        replies.forEach((node, reply) -> {
            for (int i = 0; i < reply.getLogsCount(); i++) {
                // A second copy names the node that first received it.
                AppLog stored = reply.getLogs(i);
                AppLog log = stored.getNode().isEmpty()
                        ? stored.toBuilder().setNode(node).build()
                        : stored;
                all.add(new Entry(
                        log,
                        node,
                        Timestamps.toNanos(log.getTime()),
                        reply.getTruncated() && i == reply.getLogsCount() - 1));
            }
        });
        all.sort(Comparator.comparingLong(Entry::nanos).reversed());
        Map<AppLog, String> firstHolder = new HashMap<>();
        List<Entry> merged = new ArrayList<>();
        for (Entry entry : all) {
            String node = entry.holder();
            if (firstHolder
                    .computeIfAbsent(entry.log().toBuilder().clearNode().build(), absent -> node)
                    .equals(node)) {
                merged.add(entry);
            }
            if (entry.lastKnown()) {
                break;
            }
        }
        return merged;
    }

    static void read(TraceStore store, ShardRequest request, ShardReply.Builder reply) throws StorageException {
        reply.setConditionsApplied(true).setPatternApplied(true);
        List<LogEntry> entries = store.logs(
                filter(request.getLogs()),
                condition(request.getLogs()),
                request.getFromNanos(),
                request.getToNanos(),
                request.getLimit());
        long bytes = 0;
        for (int i = 0; i < entries.size() && bytes < request.getMaxBytes(); i++) {
            AppLog log = describe(entries.get(i));
            // Tiny attributes take far more heap than their encoded size.
            bytes += Math.max(log.getSerializedSize(), 32L * (log.getAttributesCount() + log.getResourceCount()));
            reply.addLogs(log);
        }
        RecordBudget budget = new RecordBudget(TraceStore.BATCH_BYTES_MAX);
        entries.forEach(budget::add);
        reply.setTruncated(
                budget.isExceeded() || reply.getLogsCount() < entries.size() || entries.size() >= request.getLimit());
    }

    /** The part of a request that {@link #filter} leaves out. */
    static Predicate<LogEntry> condition(SearchLogsRequest request) {
        SpanCondition attributes = AttributeFilter.addTo(new SearchTerms(), request.getAttributes())
                .condition();
        String pattern = request.getPattern();
        return entry -> (request.getAttributes().isEmpty() || attributes.test(entry))
                && (pattern.isEmpty()
                        || pattern.equals(LogPatterns.idOf(entry.severity(), LogPatterns.of(body(entry.log())))));
    }

    /** A record without a message shows its fields. They are joined only here, after redaction by key. */
    static String body(LogRecord log) {
        String body = log.hasBody() ? Attributes.text(log.getBody()) : log.getEventName();
        return body.isEmpty()
                ? Escape.truncate(
                        log.getAttributesList().stream()
                                .filter(field -> !field.getKey().startsWith("gossamer."))
                                .map(LogSearch::pair)
                                .collect(Collectors.joining(" ")),
                        FIELDS_CHARS_MAX)
                : body;
    }

    private static String pair(KeyValue field) {
        String value = Escape.truncate(Attributes.text(field.getValue()), FIELDS_CHARS_MAX);
        return field.getKey() + "=" + (value.contains(" ") ? '"' + value.replace("\"", "\\\"") + '"' : value);
    }

    static String severity(LogRecord log) {
        int number = log.getSeverityNumberValue();
        return number >= 1 && number <= 24 ? SEVERITIES.get((number - 1) / 4) : log.getSeverityText();
    }

    static LogFilter filter(SearchLogsRequest request) {
        int level = SEVERITIES.indexOf(
                request.getSeverity().toUpperCase(Locale.ROOT).replace("WARNING", "WARN"));
        if (level < 0 && !request.getSeverity().isEmpty()) {
            throw CallFailure.invalid("unknown severity", "use trace, debug, info, warn, error or fatal");
        }
        TraceId trace = request.getTraceId().isEmpty() ? null : TraceQueries.parseId(request.getTraceId());
        return new LogFilter(request.getService(), Math.max(0, 4 * level + 1), request.getText(), trace);
    }

    public static AppLog describe(LogEntry entry) {
        LogRecord log = entry.log();
        return AppLog.newBuilder()
                .setTime(Timestamps.fromNanos(entry.timeNanos()))
                .setService(entry.service())
                .setNode(entry.origin().node())
                .setSeverity(severity(log))
                .setSeverityNumber(log.getSeverityNumberValue())
                .setBody(body(log))
                .setTraceId(TraceView.hex(log.getTraceId()))
                .setSpanId(TraceView.hex(log.getSpanId()))
                .putAllAttributes(TraceView.texts(log.getAttributesList()))
                .putAllResource(TraceView.texts(entry.origin().resource().getAttributesList()))
                .build();
    }
}
