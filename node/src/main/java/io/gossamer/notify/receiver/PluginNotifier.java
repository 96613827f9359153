package io.gossamer.notify.receiver;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Message;
import io.gossamer.notify.Notifier;
import io.gossamer.notify.Notifier.Delivery;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A receiver that a plug-in implements. The plug-in is called on this receiver's thread, so it may block. */
public final class PluginNotifier extends BlockingNotifier {
    public static final ConfigKey<String> PLUGIN = ConfigKey.field("plugin", Scalars.line());
    private static final ConfigKey<Map<String, String>> OPTIONS = ConfigKey.field(
                    "options", Plurals.map("[A-Za-z0-9_.-]{1,64}", 64, Scalars.line()), "{}")
            .asSecret();

    public static final ReceiverType TYPE = new ReceiverType("plugin", List.of(PLUGIN, OPTIONS), PluginNotifier::new);

    private static final Logger LOG = LoggerFactory.getLogger(PluginNotifier.class);

    private final String pluginName;
    private final Map<String, String> options;
    private final Optional<Notifier> plugin;
    private volatile @Nullable Notifier configured;
    private volatile Optional<Duration> refreshInterval = Optional.empty();

    private PluginNotifier(ReceiverSettings settings, ReceiverContext context) throws WrongValueException {
        super(settings, context);
        String wanted = settings.find(PLUGIN).orElse(settings.name());
        pluginName = wanted;
        options = settings.get(OPTIONS);
        plugin = context.plugins().stream()
                .filter(each -> wanted.equals(each.name()))
                .findFirst();
    }

    @Override
    public boolean sendsResolved() {
        return super.sendsResolved() && plugin.map(Notifier::sendsResolved).orElse(true);
    }

    @Override
    public Optional<Duration> refreshInterval() {
        return refreshInterval;
    }

    @Override
    protected Delivery deliver(Message message) throws Exception {
        if (plugin.isEmpty()) {
            return Delivery.failed("plug-in '" + pluginName + "' is not loaded; check plugins.directory");
        }
        Notifier target = configured;
        if (target == null) {
            target = plugin.get().configure(options);
            configured = target;
            refreshInterval = target.refreshInterval();
        }
        if (!target.getClass()
                .getMethod("sendGroup", Message.class)
                .getDeclaringClass()
                .equals(Notifier.class)) {
            return target.sendGroup(message).get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        }
        Notifier each = target;
        return inParts(
                message,
                message.changed().stream()
                        .map(alert -> new SentParts.Part(
                                alert.getIdempotencyKey(),
                                () -> each.send(alert).get(timeout.toMillis(), TimeUnit.MILLISECONDS)))
                        .toList());
    }

    /** The loaded instance outlives a reload; only a configured copy is closed. */
    @Override
    public void close() {
        Notifier copy = configured;
        if (copy != null && !plugin.equals(Optional.of(copy))) {
            var unused = submit(() -> {
                        copy.close();
                        return new Delivery.Delivered();
                    })
                    .thenAccept(result -> LOG.debug("Closed plug-in receiver {}: {}", name(), result));
        }
        super.close();
    }
}
