package io.gossamer.notify.receiver;

import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Message;
import io.gossamer.notify.MultiRecipientNotifier;
import io.gossamer.notify.Notifier.Delivery;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Function;

/** A receiver with a list of recipients. Attempts for different recipients run side by side, on threads that exist only meanwhile. */
public abstract class AddressedNotifier extends BlockingNotifier implements MultiRecipientNotifier {

    private static final int THREADS_MAX = 24;
    private static final int QUEUE_MAX = 256;

    private final ThreadPoolExecutor pool;

    protected AddressedNotifier(ReceiverSettings settings, ReceiverContext context) throws WrongValueException {
        super(settings, context);
        pool = threads(THREADS_MAX, QUEUE_MAX);
    }

    protected final CompletableFuture<Delivery> concurrently(Callable<Delivery> attempt) {
        return submit(attempt, pool);
    }

    @Override
    protected final Delivery deliver(Message message) {
        return toAll(message.key(), recipients -> sendTo(message, recipients));
    }

    /** For a caller that takes one result: a retry under the same key goes only to the recipients that failed for the time being. */
    protected final Delivery toAll(String key, Function<List<String>, Map<String, CompletableFuture<Delivery>>> send) {
        Map<String, Delivery> results = sent.take(key);
        results.values().removeIf(Delivery.Failed.class::isInstance);
        send.apply(recipients().stream()
                        .filter(recipient -> !results.containsKey(recipient))
                        .toList())
                .forEach((recipient, result) -> results.put(recipient, result.join()));
        Map<String, Delivery> failures = new LinkedHashMap<>(results);
        failures.values().removeIf(Delivery.Delivered.class::isInstance);
        Delivery overall = Set.copyOf(results.values()).size() == 1
                ? results.values().iterator().next()
                : MultiRecipientNotifier.summary(failures);
        if (overall instanceof Delivery.Failed) {
            sent.keep(key, results);
        }
        return overall;
    }

    @Override
    public void close() {
        super.close();
        pool.shutdown();
    }
}
