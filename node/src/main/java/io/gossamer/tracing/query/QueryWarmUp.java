package io.gossamer.tracing.query;

import com.google.protobuf.Message;
import com.google.protobuf.util.Timestamps;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.GetTraceReply;
import io.gossamer.proto.GetTraceRequest;
import io.gossamer.proto.SearchTracesReply;
import io.gossamer.proto.SearchTracesRequest;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rehearses a lookup, a search and service statistics, so that a user's first query does not wait for their code to be loaded and
 * linked. It asks no other node. Not thread-safe.
 */
public final class QueryWarmUp {
    static final int ROUNDS_MAX = 130;

    /** The launcher has a method compiled after 600 calls, which the JVM notices at the 640th. */
    static final int LOOKUPS_PER_ROUND = 5;

    /** Of all rounds together. A busy node, or one with huge traces, stops sooner. */
    static final Duration TIME_MAX = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(QueryWarmUp.class);
    private static final int ROUNDS_PER_STATISTICS = 24;
    /** Keeps the rehearsal of statistics from growing the heap. */
    private static final int PAIRED_SPANS_MAX = 2_000;

    private static final long SEARCHED_NANOS = Duration.ofHours(1).toNanos();
    private static final int TERMS_MAX = 20;
    private static final Pattern PLAIN_TERM = Pattern.compile("[\\w.]{1,100}=[\\w./:-]{1,200}");

    /** Serves a lookup as its HTTP route does. */
    public interface LookupRoute {
        void serve(TraceId id, Function<GetTraceRequest, GetTraceReply> handler);
    }

    private final TraceQueries queries;
    private final SpanRecord span;
    private final LookupRoute route;
    private final Consumer<Message> replies;
    private final LongSupplier nanoTime;
    private final Deque<String> terms = new ArrayDeque<>();
    private int rounds;
    private long spentNanos;

    /** Prepares queries for a span that a node has stored. */
    public QueryWarmUp(
            TraceQueries queries,
            String node,
            SpanRecord span,
            LookupRoute route,
            Consumer<Message> replies,
            LongSupplier nanoTime) {
        this.queries = queries.onlyOn(() -> node);
        this.route = route;
        this.span = span;
        this.replies = replies;
        this.nanoTime = nanoTime;
        span.span().getAttributesList().stream()
                .map(attribute -> attribute.getKey() + "=" + Attributes.text(attribute.getValue()))
                .filter(PLAIN_TERM.asMatchPredicate())
                .limit(TERMS_MAX)
                .forEach(terms::add);
    }

    /** Runs one round, and returns whether another should follow. Blocks. */
    public boolean round() {
        long start = nanoTime.getAsLong();
        try {
            for (int i = 0; i < LOOKUPS_PER_ROUND; i++) {
                route.serve(span.traceId(), queries::getTrace);
            }
            replies.accept(search());
            if (rounds % ROUNDS_PER_STATISTICS == 0) {
                replies.accept(statistics());
            }
        } catch (CallFailure failed) {
            LOG.debug("Stopped warming up trace queries: {}", failed.getMessage());
            return false;
        }
        spentNanos += nanoTime.getAsLong() - start;
        return ++rounds < ROUNDS_MAX && spentNanos < TIME_MAX.toNanos();
    }

    /** The span's attributes take turns. One that a later trace has too is dropped, because only a rare one exercises the filters. */
    private Message search() {
        String term = terms.isEmpty() ? "" : terms.remove();
        SearchTracesReply reply = queries.searchTraces(SearchTracesRequest.newBuilder()
                .setAttributes(term)
                .setStart(Timestamps.fromNanos(span.startNanos()))
                .setEnd(Timestamps.fromNanos(span.startNanos() + (term.isEmpty() ? 1 : SEARCHED_NANOS)))
                .setLimit(1)
                .build());
        if (reply.getTracesCount() > 0
                && reply.getTraces(0).getTraceId().equals(span.traceId().toString())) {
            terms.add(term);
        }
        return reply;
    }

    private Message statistics() {
        TimeRange range = new TimeRange(span.startNanos(), span.startNanos() + 5 * TimeRange.MINUTE_NANOS);
        return queries.run(run -> new ServiceQueries(PAIRED_SPANS_MAX)
                .stats(run, ServiceStatsRequest.getDefaultInstance(), range, range.toNanos())
                .build());
    }
}
