package io.gossamer.alerting.dispatch;

import io.gossamer.alerting.route.Routing;
import io.gossamer.alerting.state.FallbackBook;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlView;
import io.gossamer.notify.Notifier;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.NotifyDriver;
import io.gossamer.proto.StateStamp;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A dispatcher with one immediate channel, driven by hand. */
public final class WebhookDispatcher {

    private final Supplier<ControlView> state;
    private final FallbackBook fallback;
    private final LongSupplier nanos;
    private final Dispatcher dispatcher;
    private BiConsumer<String, Delivery> results = (receiver, delivery) -> {};

    public WebhookDispatcher(
            Supplier<ControlView> state,
            Consumer<byte[]> propose,
            Supplier<StateStamp> stamp,
            FallbackBook fallback,
            Notifier notifier,
            LongSupplier nanos,
            String node) {
        this.state = state;
        this.fallback = fallback;
        this.nanos = nanos;
        dispatcher = new Dispatcher(new Dispatcher.Environment(
                new NotifyDriver.Sender("test", node),
                outcomes -> Commands.notifiedInParts(stamp.get(), outcomes)
                        .forEach(command -> propose.accept(command.toByteArray())),
                (receiver, delivery) -> results.accept(receiver, delivery),
                receiver -> {},
                () -> {},
                new Random(1)));
        dispatcher.configure(Routing.NONE, List.of(Dispatcher.Channel.unrouted(notifier)));
    }

    WebhookDispatcher reportingTo(BiConsumer<String, Delivery> listener) {
        results = listener;
        return this;
    }

    public void onTick(boolean leader, long term) {
        dispatcher.tick(new Dispatcher.Moment(
                state.get(),
                fallback,
                leader ? OptionalLong.of(term) : OptionalLong.empty(),
                new Dispatcher.Voters(Set.of(), Set.of()),
                state.get().stateNanos(),
                nanos.getAsLong(),
                0));
    }
}
