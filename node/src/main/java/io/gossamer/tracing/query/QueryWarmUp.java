package io.gossamer.tracing.query;

import com.google.protobuf.Message;
import com.google.protobuf.util.Timestamps;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.GetTraceRequest;
import io.gossamer.proto.SearchTracesRequest;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.proto.ShardRequest;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.SpanRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rehearses a lookup, a search and service statistics, so that a user's first query does not wait for their code to be loaded and
 * linked. It asks no other node. Not thread-safe.
 */
public final class QueryWarmUp {
    static final int ROUNDS_MAX = 40;

    /** Of all rounds together. A busy node, or one with huge traces, stops sooner. */
    static final Duration TIME_MAX = Duration.ofSeconds(3);

    private static final Logger LOG = LoggerFactory.getLogger(QueryWarmUp.class);
    private static final int ROUNDS_PER_STATISTICS = 8;
    /** Keeps the rehearsal of statistics from growing the heap. */
    private static final int PAIRED_SPANS_MAX = 2_000;

    private static final Pattern PLAIN_TERM = Pattern.compile("[\\w.]{1,100}=[\\w./:-]{1,200}");

    private record OwnShard(LocalShard shard) implements Shards {
        @Override
        public Set<String> nodes() {
            return Set.of(shard.name());
        }

        @Override
        public Replies ask(Set<String> nodes, ShardRequest request) {
            return new Replies(
                    nodes.contains(shard.name()) ? Map.of(shard.name(), shard.read(request)) : Map.of(), Map.of());
        }
    }

    private final TraceQueries queries;
    private final SpanRecord span;
    private final Consumer<Message> replies;
    private final LongSupplier nanoTime;
    private int rounds;
    private long spentNanos;

    /** Prepares queries for a span that the shard has stored. */
    public QueryWarmUp(
            TraceQueries queries, LocalShard shard, SpanRecord span, Consumer<Message> replies, LongSupplier nanoTime) {
        this.queries = queries.over(new OwnShard(shard));
        this.span = span;
        this.replies = replies;
        this.nanoTime = nanoTime;
    }

    /** Runs one round, and returns whether another should follow. Blocks. */
    public boolean round() {
        long start = nanoTime.getAsLong();
        try {
            replies.accept(queries.getTrace(GetTraceRequest.newBuilder()
                    .setTraceId(span.traceId().toString())
                    .build()));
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

    /** The span's attributes take turns, because common and rare values are stored differently. */
    private Message search() {
        List<String> terms = span.span().getAttributesList().stream()
                .map(attribute -> attribute.getKey() + "=" + Attributes.text(attribute.getValue()))
                .filter(PLAIN_TERM.asMatchPredicate())
                .toList();
        return queries.searchTraces(SearchTracesRequest.newBuilder()
                .setAttributes(terms.isEmpty() ? "" : terms.get(rounds % terms.size()))
                .setStart(Timestamps.fromNanos(span.startNanos()))
                .setEnd(Timestamps.fromNanos(span.startNanos() + 1))
                .setLimit(1)
                .build());
    }

    private Message statistics() {
        TimeRange range = new TimeRange(span.startNanos(), span.startNanos() + 5 * TimeRange.MINUTE_NANOS);
        return queries.run(run -> new ServiceQueries(PAIRED_SPANS_MAX)
                .stats(run, ServiceStatsRequest.getDefaultInstance(), range, range.toNanos())
                .build());
    }
}
