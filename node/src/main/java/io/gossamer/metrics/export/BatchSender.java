package io.gossamer.metrics.export;

import com.google.protobuf.ByteString;
import io.gossamer.core.outbound.NetworkException;
import io.gossamer.core.outbound.Response;
import io.gossamer.metrics.export.Batch.Payload;
import io.gossamer.proto.RemoteWriteSeries;
import io.gossamer.storage.database.StorageException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;

/** One attempt to deliver a batch. Each shard has one request under way at most. All replies are handled on the calling thread. */
final class BatchSender {
    /** More than a batch usually has, as its requests are not quite full. */
    private static final int REQUESTS_MAX = 32;

    /** These condemn the samples. Any other failure, such as a wrong address or password, leaves them waiting. */
    private static final Set<Integer> REJECTIONS = Set.of(400, 409, 413, 422);

    /** Learns of samples that the store has accepted, or has rejected for good. */
    interface Outcomes {
        void count(int samples, Response response);
    }

    /** Called whenever the set of finished requests has grown. */
    interface Saver {
        void save() throws StorageException;
    }

    record Failure(String reason, Optional<Response> response) {}

    /** @param halves what remains of the first request, if that was split */
    private record Shard(Deque<Payload> requests, Deque<Payload> halves) {}

    private record Reply(Shard shard, Payload payload, CompletableFuture<Response> response) {}

    private final Function<ByteString, CompletableFuture<Response>> post;
    private final RequestSplitter splitter;
    private final Outcomes outcomes;
    private final Deque<Shard> ready = new ArrayDeque<>();
    private final BlockingQueue<Reply> replies = new LinkedBlockingQueue<>();
    private int underWay;

    BatchSender(Function<ByteString, CompletableFuture<Response>> post, RequestSplitter splitter, Outcomes outcomes) {
        this.post = post;
        this.splitter = splitter;
        this.outcomes = outcomes;
    }

    /**
     * Blocks until no request is under way. After a failure, no further one begins.
     *
     * @param done the digests of the finished requests, which are skipped; this adds to them
     * @param probeFirst whether to begin with a single request, to spare a store that has just failed
     * @param meanwhile runs once while the first requests are under way
     */
    Optional<Failure> send(Batch batch, Set<Long> done, Saver saver, boolean probeFirst, Runnable meanwhile)
            throws IOException, StorageException, InterruptedException {
        for (List<Payload> requests : batch.shards()) {
            Shard shard = new Shard(new ArrayDeque<>(requests), new ArrayDeque<>());
            shard.requests().removeIf(request -> done.contains(request.digest()));
            enqueue(shard);
        }
        Optional<Failure> failure = Optional.empty();
        fill(probeFirst ? 1 : REQUESTS_MAX);
        meanwhile.run();
        while (underWay > 0) {
            Reply reply = replies.take();
            underWay--;
            Optional<Failure> own = handle(reply);
            if (own.isEmpty() && reply.shard().halves().isEmpty()) {
                done.add(reply.shard().requests().remove().digest());
                saver.save();
            }
            failure = failure.or(() -> own);
            if (failure.isEmpty()) {
                enqueue(reply.shard());
                fill(REQUESTS_MAX);
            }
        }
        return failure;
    }

    private void enqueue(Shard shard) {
        if (!shard.requests().isEmpty()) {
            ready.add(shard);
        }
    }

    private void fill(int requests) {
        while (underWay < requests && !ready.isEmpty()) {
            Shard shard = ready.remove();
            Payload payload = shard.halves().isEmpty()
                    ? shard.requests().element()
                    : shard.halves().pop();
            CompletableFuture<Response> response = post.apply(payload.body());
            underWay++;
            response.whenComplete((answer, failure) -> replies.add(new Reply(shard, payload, response)));
        }
    }

    private Optional<Failure> handle(Reply reply) throws IOException {
        Response response;
        try {
            response = reply.response().join();
        } catch (CompletionException failed) {
            return Optional.of(new Failure(NetworkException.describe(failed), Optional.empty()));
        }
        boolean accepted = response.status() / 100 == 2;
        if (!accepted && !REJECTIONS.contains(response.status())) {
            return Optional.of(new Failure("HTTP status " + response.status(), Optional.of(response)));
        }
        List<List<RemoteWriteSeries>> halves = accepted ? List.of() : split(reply.payload(), response);
        if (halves.isEmpty()) {
            outcomes.count(reply.payload().samples(), response);
        } else {
            reply.shard().halves().push(Payload.of(halves.get(1)));
            reply.shard().halves().push(Payload.of(halves.get(0)));
        }
        return Optional.empty();
    }

    private List<List<RemoteWriteSeries>> split(Payload payload, Response rejection) throws IOException {
        boolean tooLarge = rejection.status() == 413;
        // Mimir stores the other samples of a request by itself.
        return tooLarge || !rejection.body().toStringUtf8().contains("err-mimir-")
                ? splitter.split(RemoteWriteEncoder.decode(payload.body()), tooLarge)
                : List.of();
    }
}
