package io.gossamer.alerting;

import io.gossamer.alerting.config.NotificationConfig;
import io.gossamer.alerting.config.ReceiverSchema;
import io.gossamer.alerting.dispatch.Dispatcher;
import io.gossamer.alerting.route.Grouping;
import io.gossamer.alerting.route.ReceiverNames;
import io.gossamer.alerting.route.Route;
import io.gossamer.alerting.route.Routing;
import io.gossamer.config.GossamerConfig;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Digest;
import io.gossamer.notify.LogNotifier;
import io.gossamer.notify.Notifier;
import io.gossamer.notify.WebhookNotifier;
import io.gossamer.notify.monitoring.ZabbixNotifier;
import io.gossamer.notify.receiver.InertNotifier;
import io.gossamer.notify.receiver.PluginNotifier;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.web.PagerDutyNotifier;
import io.gossamer.text.Url;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The receivers and routes of one configuration. Creating it starts no thread. Immutable. */
public final class ReceiverSet implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReceiverSet.class);

    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final List<Notifier> unrouted = new ArrayList<>(List.of(new LogNotifier()));
    private final List<Dispatcher.Channel> channels = new ArrayList<>();
    private final List<Routing.Destination> destinations = new ArrayList<>();
    private final SortedMap<String, String> addresses = new TreeMap<>();
    private final Routing routing;
    private final String routingFingerprint;

    /** A receiver or webhook. {@code fingerprint} changes with its settings. */
    public record Entry(Notifier notifier, String type, String fingerprint) {}

    /** Throws IllegalArgumentException if a file that the settings name has become unreadable. */
    public ReceiverSet(GossamerConfig config, ReceiverContext context) {
        NotificationConfig section = config.section(NotificationConfig.SECTION);
        Grouping defaults = Grouping.defaults(config.alerting().repeatAfter());
        for (GossamerConfig.Webhook webhook : config.alerting().webhooks()) {
            Notifier notifier = new WebhookNotifier(webhook, context.unixMillis());
            unrouted.add(notifier);
            addresses.put(webhook.name(), Digest.of("webhooks " + Url.http(webhook.url())));
            entries.put(
                    webhook.name(),
                    new Entry(
                            notifier,
                            "webhook",
                            Digest.of(List.of(Url.http(webhook.url()), webhook.headers(), webhook.sendResolved())
                                            .toString())
                                    .substring(0, 6)));
        }
        List<Route> roots = new ArrayList<>(section.routes());
        try {
            for (ReceiverSettings settings : section.receivers()) {
                add(settings, context, defaults);
            }
        } catch (WrongValueException wrong) {
            throw new IllegalArgumentException("alerting.receivers." + wrong.part() + ": " + wrong.getMessage(), wrong);
        }
        for (Notifier plugin : context.plugins()) {
            if (addIfUnlisted(plugin, section, context, defaults) && !roots.isEmpty()) {
                roots.add(Route.catchAll(plugin.name(), defaults));
            }
        }
        routing = new Routing(destinations, roots, new ReceiverNames(addresses), section.inhibitRules());
        routingFingerprint = Digest.of(List.of(section.routes(), section.thresholds(), defaults)
                + (section.inhibitRules().isEmpty()
                        ? ""
                        : section.inhibitRules().toString()));
    }

    private void add(ReceiverSettings settings, ReceiverContext context, Grouping defaults) throws WrongValueException {
        Notifier notifier = settings.type().factory().create(settings, context);
        if (NotificationConfig.takesAlerts(settings) && !(notifier instanceof InertNotifier)) {
            // An alert that joins an open PagerDuty incident pages nobody, so grouping there is left to the user.
            Grouping grouping = notifier instanceof PagerDutyNotifier ? defaults.perAlert() : defaults;
            // Zabbix would open another problem at each repeat.
            boolean repeats = !(notifier instanceof ZabbixNotifier);
            destinations.add(new Routing.Destination(
                    Route.catchAll(settings.name(), grouping), notifier.sendsResolved(), repeats));
            channels.add(new Dispatcher.Channel(notifier, settings.rateLimit()));
            addresses.put(settings.name(), settings.destination());
        }
        entries.put(settings.name(), new Entry(notifier, settings.type().name(), settings.fingerprint()));
    }

    /** A plug-in that no receiver names gets every alert. */
    private boolean addIfUnlisted(
            Notifier plugin, NotificationConfig section, ReceiverContext context, Grouping defaults) {
        try {
            String name = plugin.name();
            if (section.receivers().stream()
                    .anyMatch(each -> each.type().equals(PluginNotifier.TYPE)
                            && each.find(PluginNotifier.PLUGIN)
                                    .orElse(each.name())
                                    .equals(name))) {
                return false;
            }
            if (entries.containsKey(name)
                    || name.equals(LogNotifier.NAME)
                    || entries.size() >= NotificationConfig.RECEIVERS_MAX) {
                throw new IllegalArgumentException("its name is in use, or there are too many receivers");
            }
            add(ReceiverSchema.ofPlugin(name), context, defaults);
            return true;
        } catch (WrongValueException | RuntimeException | LinkageError unusable) {
            LOG.warn("Plug-in receiver {} is not used: {}", plugin.getClass().getName(), unusable.getMessage());
            return false;
        }
    }

    /** By name, without the log. */
    public Map<String, Entry> entries() {
        return Collections.unmodifiableMap(entries);
    }

    public Optional<Notifier> notifier(String name) {
        return Optional.ofNullable(entries.get(name)).map(Entry::notifier);
    }

    /** By name: why this host cannot set up a receiver of the mesh-wide configuration. */
    Map<String, String> unavailable() {
        Map<String, String> reasons = new TreeMap<>();
        entries.forEach((name, entry) -> {
            if (entry.notifier() instanceof InertNotifier inert
                    && !inert.answer().cause().isEmpty()) {
                reasons.put(name, inert.answer().cause());
            }
        });
        return reasons;
    }

    /** Empty for an unknown receiver. */
    String fingerprint(String name) {
        return Optional.ofNullable(entries.get(name)).map(Entry::fingerprint).orElse("");
    }

    /** The log and {@code alerting.webhooks}, which get every alert at once. */
    public List<Notifier> unrouted() {
        return List.copyOf(unrouted);
    }

    /** The names of all that get alerts, including the log. */
    public List<String> alertReceivers() {
        return Stream.concat(unrouted.stream().map(Notifier::name), routing.receivers().stream())
                .toList();
    }

    public List<Dispatcher.Channel> channels() {
        return List.copyOf(channels);
    }

    /** The routed channels and the immediate ones. One that discards takes what was queued before it did. */
    List<Dispatcher.Channel> allChannels() {
        Stream<Notifier> discarding = entries.values().stream()
                .filter(entry -> entry.type().equals(InertNotifier.DISCARD.name()))
                .map(Entry::notifier);
        return Stream.concat(
                        Stream.concat(unrouted.stream(), discarding).map(Dispatcher.Channel::unrouted),
                        channels.stream())
                .toList();
    }

    public Routing routing() {
        return routing;
    }

    String routingFingerprint() {
        return routingFingerprint;
    }

    @Override
    public void close() {
        entries.values().forEach(entry -> entry.notifier().close());
    }
}
