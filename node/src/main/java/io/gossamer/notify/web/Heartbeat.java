package io.gossamer.notify.web;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Message;
import io.gossamer.notify.receiver.BlockingNotifier;
import io.gossamer.notify.receiver.HttpReceiver;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.receiver.ReceiverType;
import io.gossamer.text.Url;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

/** Requests the URL of a dead man's switch, which raises its own alarm when the requests stop. */
public final class Heartbeat extends BlockingNotifier {
    private static final ConfigKey<Duration> INTERVAL =
            ConfigKey.field("interval", Quantity.duration("1s", "24h"), "1m");
    public static final ReceiverType TYPE = ReceiverType.http("heartbeat", Heartbeat::new, INTERVAL);

    private final Url url;
    private final HttpReceiver http;
    private final long intervalNanos;
    private final AtomicBoolean inFlight = new AtomicBoolean();
    private OptionalLong lastNanos = OptionalLong.empty();

    private Heartbeat(ReceiverSettings settings, ReceiverContext context) throws WrongValueException {
        super(settings, context);
        url = settings.get(HttpReceiver.URL);
        http = new HttpReceiver(settings, context, url);
        intervalNanos = settings.get(INTERVAL).toNanos();
    }

    /** Sends a request if one is due. Called by one thread. */
    public void beat(long nowNanos, BiConsumer<String, Delivery> results) {
        if ((lastNanos.isEmpty() || nowNanos - lastNanos.getAsLong() >= intervalNanos)
                && inFlight.compareAndSet(false, true)) {
            lastNanos = OptionalLong.of(nowNanos);
            var unused = Delivery.guarded(() -> submit(this::request)).thenAccept(result -> {
                inFlight.set(false);
                results.accept(name(), result instanceof Delivery.Refused ? Delivery.failed(result.cause()) : result);
            });
        }
    }

    @Override
    protected Delivery deliver(Message message) {
        return request();
    }

    private Delivery request() {
        return http.send(url, Map.of(), Optional.empty(), "");
    }
}
