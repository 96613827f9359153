package io.gossamer.notify;

import io.gossamer.notify.Notifier.Delivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A receiver with several recipients, each of which can fail alone. */
@NullMarked
public interface MultiRecipientNotifier extends Notifier {

    /** Addresses or phone numbers, without repeats. */
    List<String> recipients();

    /** Makes one attempt without blocking, and has one result for each of {@code recipients}. */
    Map<String, CompletableFuture<Delivery>> sendTo(Message message, List<String> recipients);

    /** One result for the failures of single recipients: a success if there are none, and to be retried if any of them is. */
    static Delivery summary(Map<String, Delivery> failures) {
        Map<String, List<String>> byCause = new LinkedHashMap<>();
        failures.forEach((recipient, failure) -> byCause.computeIfAbsent(failure.cause(), first -> new ArrayList<>())
                .add(recipient));
        String error = byCause.entrySet().stream()
                .map(cause -> Mailer.PARTLY_SENT
                        + cause.getValue().get(0)
                        + (cause.getValue().size() > 1
                                ? " and " + (cause.getValue().size() - 1) + " more: "
                                : ": ")
                        + cause.getKey())
                .collect(Collectors.joining("; "));
        Optional<Duration> wait = failures.values().stream()
                .flatMap(failure -> failure instanceof Delivery.Failed failed
                        ? Stream.of(failed.after().orElse(Duration.ZERO))
                        : Stream.empty())
                .min(Comparator.naturalOrder());
        if (wait.isPresent()) {
            return new Delivery.Failed(error, wait.filter(time -> !time.isZero()));
        }
        return failures.isEmpty() ? new Delivery.Delivered() : new Delivery.Refused(error);
    }
}
