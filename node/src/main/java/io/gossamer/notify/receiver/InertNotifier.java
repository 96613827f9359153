package io.gossamer.notify.receiver;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.value.Scalars;
import io.gossamer.notify.Notifier;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.proto.AlertNotification;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A receiver that sends nothing: one that discards on purpose, or one of the mesh-wide configuration that this host cannot set up. */
public record InertNotifier(String name, Delivery answer) implements Notifier {

    public static final ConfigKey<String> REASON = ConfigKey.field("reason", Scalars.verbatim(Scalars.TEXT_MAX));

    public static final ReceiverType DISCARD = new ReceiverType(
            "discard", List.of(), (settings, context) -> new InertNotifier(settings.name(), new Delivery.Delivered()));
    public static final ReceiverType UNAVAILABLE = new ReceiverType(
            "unavailable",
            List.of(REASON),
            (settings, context) -> new InertNotifier(settings.name(), Delivery.failed(settings.get(REASON))));

    @Override
    public boolean sendsResolved() {
        return true;
    }

    @Override
    public CompletableFuture<Delivery> send(AlertNotification notification) {
        return CompletableFuture.completedFuture(answer);
    }

    @Override
    public void close() {
        // nothing is held
    }
}
