package io.gossamer.telemetry.query;

import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.CallFailure;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs rehearsals of queries, each on a thread that ends with it. Thread-safe. */
public final class WarmUps implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WarmUps.class);

    /** Ingest loads and compiles its own code first. */
    private static final Duration DELAY = Duration.ofSeconds(10);

    private static final Duration PAUSE = Duration.ofMillis(50);

    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean started;

    /** @param round returns whether another should follow */
    public void start(BooleanSupplier round) {
        started = true;
        Niceness.threads("gossamer-warm-up").newThread(() -> run(round)).start();
    }

    /** Whether this node has enough telemetry to expect queries. */
    public boolean hasStarted() {
        return started;
    }

    private void run(BooleanSupplier round) {
        try {
            Duration pause = DELAY;
            while (!closed.await(pause.toMillis(), TimeUnit.MILLISECONDS) && round.getAsBoolean()) {
                pause = PAUSE;
            }
        } catch (CallFailure | CompletionException failed) {
            LOG.debug("Stopped warming up queries: {}", failed.getMessage());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
