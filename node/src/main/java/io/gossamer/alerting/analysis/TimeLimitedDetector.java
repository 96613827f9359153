package io.gossamer.alerting.analysis;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.RuleDefinition;
import io.gossamer.detect.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a plug-in on its own thread, so that one that blocks cannot stop the other rules. A call that exceeds the limit throws, and so
 * does every later call until the plug-in returns. Called from the alert thread only.
 */
final class TimeLimitedDetector implements Detector {
    private final Detector delegate;
    private final Duration limit;
    private final ExecutorService executor;
    private Future<?> lastCall = CompletableFuture.completedFuture(null);

    TimeLimitedDetector(Detector delegate, Duration limit) {
        this.delegate = delegate;
        this.limit = limit;
        this.executor = new ThreadPoolExecutor(0, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), work -> {
            Thread thread = new Thread(work, "gossamer-detector");
            thread.setDaemon(true);
            return thread;
        });
    }

    @Override
    public String rule() {
        return delegate.rule();
    }

    @Override
    public RuleDefinition definition() {
        return delegate.definition();
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        return call(() -> delegate.detect(picture));
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        return call(() -> delegate.judge(picture, key));
    }

    private <T> T call(Callable<T> work) {
        if (!lastCall.isDone()) {
            throw new IllegalStateException("an earlier call is still blocked");
        }
        Future<T> call = executor.submit(work);
        lastCall = call;
        try {
            return call.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException late) {
            throw new IllegalStateException("no result within " + limit.toMillis() + " ms", late);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(failed.getCause());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", interrupted);
        }
    }
}
