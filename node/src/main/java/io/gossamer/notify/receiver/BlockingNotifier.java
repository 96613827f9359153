package io.gossamer.notify.receiver;

import com.google.common.base.Throwables;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Message;
import io.gossamer.notify.Notifier;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.template.MessageModel;
import io.gossamer.proto.AlertNotification;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A receiver that sends on a thread of its own, so that it delays no other. The thread exists only while there is work. */
public abstract class BlockingNotifier implements Notifier {
    private static final int QUEUE_MAX = 8;

    protected final ReceiverContext context;
    protected final Duration timeout;
    protected final SentParts sent = new SentParts();
    private final ReceiverSettings settings;
    private final boolean sendsResolved;
    private final ThreadPoolExecutor worker;

    protected BlockingNotifier(ReceiverSettings settings, ReceiverContext context) throws WrongValueException {
        this.settings = settings;
        this.context = context;
        this.timeout = settings.get(ReceiverSettings.TIMEOUT);
        this.sendsResolved = settings.get(ReceiverSettings.SEND_RESOLVED);
        this.worker = threads(1, QUEUE_MAX);
    }

    final ThreadPoolExecutor threads(int count, int queueMax) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                count, count, 30, TimeUnit.SECONDS, new LinkedBlockingQueue<>(queueMax), work -> {
                    Thread thread = new Thread(work, "notify-" + settings.name());
                    thread.setDaemon(true);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Makes one attempt. An exception counts as a failure that is retried. */
    protected abstract Delivery deliver(Message message) throws Exception;

    protected final MessageModel model(Message message) {
        return new MessageModel(message, context.webUrl().get());
    }

    @Override
    public final String name() {
        return settings.name();
    }

    @Override
    public boolean sendsResolved() {
        return sendsResolved;
    }

    @Override
    public final CompletableFuture<Delivery> send(AlertNotification notification) {
        return sendGroup(Message.of(notification));
    }

    @Override
    public final CompletableFuture<Delivery> sendGroup(Message message) {
        return submit(() -> deliver(message));
    }

    /** Runs an attempt on this receiver's thread. */
    protected final CompletableFuture<Delivery> submit(Callable<Delivery> attempt) {
        return submit(attempt, worker);
    }

    final CompletableFuture<Delivery> submit(Callable<Delivery> attempt, Executor threads) {
        try {
            return CompletableFuture.supplyAsync(() -> redacted(attempt(attempt)), threads);
        } catch (RejectedExecutionException full) {
            return CompletableFuture.completedFuture(Delivery.failed("the receiver is busy with earlier messages"));
        }
    }

    /** Sends a message that takes several requests. A retry resumes where this attempt stopped. */
    protected final Delivery inParts(Message message, List<SentParts.Part> parts) {
        return sent.send(message.key(), parts);
    }

    static Delivery attempt(Callable<Delivery> attempt) {
        try {
            return attempt.call();
        } catch (Exception | LinkageError failure) {
            return Delivery.failed(describe(failure));
        }
    }

    /** Without this receiver's secrets. */
    protected final Delivery redacted(Delivery delivery) {
        if (delivery instanceof Delivery.Failed failed) {
            return new Delivery.Failed(settings.redact(failed.error()), failed.after());
        }
        return delivery instanceof Delivery.Refused refused
                ? new Delivery.Refused(settings.redact(refused.error()))
                : delivery;
    }

    /** The innermost cause, which is the one that an operator can act on. */
    protected static String describe(Throwable failure) {
        Throwable root = Throwables.getRootCause(failure);
        if (root instanceof UnknownHostException) {
            return "unknown host " + root.getMessage();
        }
        if (root instanceof CertPathBuilderException) {
            return "the server's certificate is not trusted; set ca_file";
        }
        return Objects.requireNonNullElse(root.getMessage(), root.getClass().getSimpleName());
    }

    /** Lets a running attempt finish. */
    @Override
    public void close() {
        worker.shutdown();
    }
}
