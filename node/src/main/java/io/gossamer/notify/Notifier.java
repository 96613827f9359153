package io.gossamer.notify;

import io.gossamer.control.ControlLimits;
import io.gossamer.proto.AlertNotification;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** One receiver. Sends without blocking; the answer comes on any thread and never exceptionally. */
public interface Notifier extends AutoCloseable {
    /** The receiver's name in configuration and in the outbox. */
    String name();

    boolean sendsResolved();

    CompletableFuture<Delivery> send(AlertNotification notification);

    /** Sends a group of alerts. The default sends each changed alert in turn and stops at the first failure. */
    default CompletableFuture<Delivery> sendGroup(Message message) {
        CompletableFuture<Delivery> result = CompletableFuture.completedFuture(new Delivery.Delivered());
        for (AlertNotification alert : message.changed()) {
            result = result.thenCompose(
                    last -> last instanceof Delivery.Delivered ? send(alert) : CompletableFuture.completedFuture(last));
        }
        return result;
    }

    /** For plug-ins: returns a notifier that uses a receiver's {@code options}. Called before that receiver's first message. */
    default Notifier configure(Map<String, String> options) {
        return this;
    }

    /** How often firing alerts are restated, for a receiver that holds a state. */
    default Optional<Duration> refreshInterval() {
        return Optional.empty();
    }

    /** Whether a refresh also repeats recent resolutions, as its changed alerts. For a receiver that may lose a message unnoticed. */
    default boolean restatesResolutions() {
        return false;
    }

    @Override
    void close();

    /** What became of one attempt. */
    sealed interface Delivery {
        /** A failure that is retried with the usual back-off. */
        static Delivery failed(String error) {
            return new Failed(error, Optional.empty());
        }

        /** Starts an attempt and turns anything it throws into a failure. */
        static CompletableFuture<Delivery> guarded(Supplier<CompletableFuture<Delivery>> attempt) {
            try {
                return attempt.get()
                        .handle((delivery, thrown) -> delivery != null ? delivery : failed(String.valueOf(thrown)));
            } catch (RuntimeException | Error unable) {
                return CompletableFuture.completedFuture(failed(unable.toString()));
            }
        }

        /** One short line; empty only if the attempt succeeded. */
        default String cause() {
            if (this instanceof Delivered) {
                return "";
            }
            String error = this instanceof Failed failed ? failed.error() : ((Refused) this).error();
            return error == null || error.isBlank()
                    ? "unknown error"
                    : ControlLimits.shortened(
                            error.replaceAll("[\\s\\p{Cntrl}]+", " ").strip());
        }

        record Delivered() implements Delivery {}

        /** It may get through later; {@code after} is the receiver's own wish. */
        record Failed(String error, Optional<Duration> after) implements Delivery {}

        /** The receiver understood and refused: trying again would be refused again. */
        record Refused(String error) implements Delivery {}
    }
}
