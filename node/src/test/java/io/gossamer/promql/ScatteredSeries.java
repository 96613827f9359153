package io.gossamer.promql;

import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.MemorySource;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.PromQlShardReply;
import io.gossamer.proto.PromQlShardRequest;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** The same series on one source, and scattered over three shards. Some series move between shards, and some are on two at once. */
final class ScatteredSeries {
    static final QueryLimits LIMITS = new QueryLimits(50_000_000, () -> false);

    final MemorySource whole = new MemorySource();
    final List<LocalShard> shards = List.of(new LocalShard("a"), new LocalShard("b"), new LocalShard("c"));
    private final Overlaps overlaps = new Overlaps();
    private final Random random;

    /** Passes requests and replies through their encoding, and counts them. */
    static final class LocalShard implements Shard {
        final MemorySource source = new MemorySource();
        final String name;
        long bytes;
        int calls;
        int failsFromCall = Integer.MAX_VALUE;

        LocalShard(String name) {
            this.name = name;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public CompletableFuture<PromQlShardReply> call(PromQlShardRequest request) {
            if (++calls >= failsFromCall) {
                return CompletableFuture.failedFuture(new IOException("no answer"));
            }
            try {
                byte[] reply = ShardEvaluator.answer(
                                PromQlShardRequest.parseFrom(request.toByteArray()), LIMITS, source)
                        .toByteArray();
                bytes += request.getSerializedSize() + reply.length;
                return CompletableFuture.completedFuture(PromQlShardReply.parseFrom(reply));
            } catch (QueryException refused) {
                return CompletableFuture.failedFuture(refused);
            } catch (InvalidProtocolBufferException broken) {
                throw new AssertionError(broken);
            }
        }
    }

    ScatteredSeries(long seed) {
        random = new Random(seed);
    }

    void add(Labels labels, Samples samples) {
        whole.add(labels, samples);
        if (samples.size() == 0) {
            return;
        }
        int home = random.nextInt(3);
        MemorySource first = shards.get(home).source;
        MemorySource second = shards.get((home + 1) % 3).source;
        long moved = samples.time(random.nextInt(samples.size()));
        switch (random.nextInt(6)) {
            case 0 -> {
                first.add(labels, samples.slice(Long.MIN_VALUE, moved - 1));
                second.add(labels, samples.slice(moved, Long.MAX_VALUE));
            }
            case 1 -> {
                first.add(labels, samples);
                second.add(labels, samples.slice(moved, Long.MAX_VALUE));
            }
            default -> first.add(labels, samples);
        }
    }

    QueryResult onOne(String query, Steps steps) {
        return Engine.query(query, steps, LIMITS, whole);
    }

    QueryResult onThree(String query, Steps steps) {
        return Engine.query(query, steps, LIMITS, shards, overlaps);
    }
}
