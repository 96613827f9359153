package io.gossamer.alerting.dispatch;

import com.google.common.base.Suppliers;
import io.gossamer.notify.MultiRecipientNotifier;
import io.gossamer.notify.Notifier;
import io.gossamer.notify.Notifier.Delivery;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** One message on its way, with a result for each recipient. Used by the dispatcher's thread. */
final class Attempt {

    /** The one recipient of a receiver that is treated as a whole. */
    static final String WHOLE = "";

    /** Built-in receivers time out sooner; a mail server alone may take ten minutes to accept a message. */
    private static final long ANSWER_NANOS = Duration.ofMinutes(30).toNanos();
    /** How long one recipient's answer is awaited before it is left to its own queue. */
    private static final long STRAGGLER_NANOS = Duration.ofSeconds(2).toNanos();

    final Notifier notifier;
    final Batch batch;
    final Map<String, CompletableFuture<Delivery>> results;
    private final long startedNanos;

    private Attempt(
            Notifier notifier, Batch batch, Map<String, CompletableFuture<Delivery>> results, long startedNanos) {
        this.notifier = notifier;
        this.batch = batch;
        this.results = results;
        this.startedNanos = startedNanos;
    }

    static Attempt start(Notifier notifier, Batch batch, List<String> recipients, long nowNanos, Runnable wakeUp) {
        Map<String, CompletableFuture<Delivery>> results = new LinkedHashMap<>();
        if (notifier instanceof MultiRecipientNotifier several && !recipients.contains(WHOLE)) {
            Supplier<Map<String, CompletableFuture<Delivery>>> sent =
                    Suppliers.memoize(() -> several.sendTo(batch.message(), recipients));
            recipients.forEach(recipient -> results.put(
                    recipient,
                    Delivery.guarded(() -> Objects.requireNonNull(sent.get().get(recipient)))));
        } else {
            results.put(WHOLE, Delivery.guarded(() -> notifier.sendGroup(batch.message())));
        }
        for (CompletableFuture<Delivery> result : results.values()) {
            var unused = result.thenRun(wakeUp);
        }
        return new Attempt(notifier, batch, results, nowNanos);
    }

    /** The part that goes to one recipient. */
    Attempt to(String recipient) {
        return new Attempt(
                notifier, batch, Map.of(recipient, Objects.requireNonNull(results.get(recipient))), startedNanos);
    }

    boolean isDone(long nowNanos) {
        return results.values().stream().allMatch(CompletableFuture::isDone) || nowNanos - startedNanos > ANSWER_NANOS;
    }

    /** Whether the recipients that have not answered are keeping the others waiting. */
    boolean hasStragglers(long nowNanos) {
        return nowNanos - startedNanos >= STRAGGLER_NANOS
                && results.values().stream().anyMatch(CompletableFuture::isDone);
    }

    Delivery result(String recipient) {
        return Objects.requireNonNull(results.get(recipient)).getNow(Delivery.failed("no answer within 30 minutes"));
    }
}
