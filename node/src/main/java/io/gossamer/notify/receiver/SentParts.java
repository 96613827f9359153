package io.gossamer.notify.receiver;

import io.gossamer.notify.Notifier.Delivery;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;

/** Remembers which parts of a message got through, so that a retry resumes instead of repeating them. Thread-safe. */
public final class SentParts {

    private static final int MESSAGES_MAX = 1_000;

    /** One request of several. {@code id} is equal only for the same content. */
    public record Part(String id, Callable<Delivery> send) {}

    private final Map<String, Map<String, Delivery>> byMessage = new LinkedHashMap<>();

    /** The results of the earlier attempts, by part. The caller hands them back with {@link #keep} if the message is retried. */
    public synchronized Map<String, Delivery> take(String key) {
        return Objects.requireNonNullElseGet(byMessage.remove(key), LinkedHashMap::new);
    }

    public synchronized void keep(String key, Map<String, Delivery> results) {
        byMessage.put(key, results);
        if (byMessage.size() > MESSAGES_MAX) {
            byMessage.remove(byMessage.keySet().iterator().next());
        }
    }

    /** Stops at a temporary failure. The next attempt tries that part last, so that it blocks no other. */
    Delivery send(String key, List<Part> parts) {
        Map<String, Delivery> results = take(key);
        List<String> tried = List.copyOf(results.keySet());
        Delivery overall = new Delivery.Delivered();
        for (Part part : parts.stream()
                .sorted(Comparator.comparingInt(each -> tried.indexOf(each.id())))
                .toList()) {
            Delivery earlier = results.remove(part.id());
            Delivery result = earlier == null || earlier instanceof Delivery.Failed
                    ? BlockingNotifier.attempt(part.send())
                    : earlier;
            results.put(part.id(), result);
            if (result instanceof Delivery.Failed) {
                keep(key, results);
                return result;
            }
            overall = result instanceof Delivery.Refused ? result : overall;
        }
        return overall;
    }
}
