package io.gossamer.notify.web;

import static io.gossamer.notify.template.JsonValues.object;

import com.google.gson.JsonObject;
import io.gossamer.config.ConfigKey;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Digest;
import io.gossamer.notify.Message;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.receiver.BlockingNotifier;
import io.gossamer.notify.receiver.HttpReceiver;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.receiver.ReceiverType;
import io.gossamer.notify.receiver.SentParts;
import io.gossamer.notify.template.MessageModel;
import io.gossamer.notify.template.MessageTemplate;
import io.gossamer.proto.AlertNotification;
import io.gossamer.text.Escape;
import io.gossamer.text.Severities;
import io.gossamer.text.Url;
import java.util.ArrayList;
import java.util.List;

/** Keeps one PagerDuty alert per group with the Events API v2. It resolves when the last alert of the group does. */
public final class PagerDutyNotifier extends BlockingNotifier {
    private static final ConfigKey<String> ROUTING_KEY =
            ConfigKey.field("routing_key", Scalars.line()).asSecret();

    /** A call or a text message from PagerDuty has only this. */
    private static final ConfigKey<String> TITLE =
            ConfigKey.field("title", MessageTemplate.SOURCE, MessageTemplate.DEFAULT_LINE);

    public static final ReceiverType TYPE =
            ReceiverType.http("pagerduty", PagerDutyNotifier::new, ROUTING_KEY, TITLE, ReceiverSettings.TEXT);

    private static final int SUMMARY_MAX = 1_024;

    /** An event holds 512 KB. */
    private static final int DETAILS_MAX = 50_000;

    private final HttpReceiver http;
    private final String routingKey;
    private final MessageTemplate title;
    private final MessageTemplate text;

    private PagerDutyNotifier(ReceiverSettings settings, ReceiverContext context) throws WrongValueException {
        super(settings, context);
        http = new HttpReceiver(
                settings,
                context,
                settings.find(HttpReceiver.URL).orElse(Url.http("https://events.pagerduty.com/v2/enqueue")));
        routingKey = settings.get(ROUTING_KEY);
        title = new MessageTemplate(settings.get(TITLE), Escape::line);
        text = settings.text(settings.get(TITLE), Escape::line);
    }

    @Override
    protected Delivery deliver(Message message) {
        List<SentParts.Part> parts = new ArrayList<>();
        for (Message.Group group : message.groups()) {
            String key = "gossamer-" + Digest.of(message.sender().cluster() + "\n" + group.key());
            if (!group.firing().isEmpty()) {
                parts.add(new SentParts.Part(group.key(), () -> http.post(trigger(key, message, group))));
            }
            if (group.firing().isEmpty() || message.kind() == Message.Kind.TEST) {
                JsonObject resolve = object("routing_key", routingKey, "dedup_key", key, "event_action", "resolve");
                parts.add(new SentParts.Part(group.key() + " resolved", () -> http.post(resolve)));
            }
        }
        return inParts(message, parts);
    }

    private JsonObject trigger(String key, Message message, Message.Group group) {
        MessageModel model = model(message.about(group.firing()));
        AlertNotification alert = model.mostUrgent();
        return object(
                "routing_key",
                routingKey,
                "dedup_key",
                key,
                "event_action",
                "trigger",
                "client",
                "Gossamer",
                "client_url",
                model.link(),
                "payload",
                object(
                        "summary",
                        title.renderOrTitle(model, SUMMARY_MAX),
                        "source",
                        alert.getSubject(),
                        "severity",
                        Severities.NAMES.get(Message.level(alert) - 1),
                        "timestamp",
                        alert.getStartsAt(),
                        "group",
                        alert.getCluster(),
                        "class",
                        alert.getRule(),
                        "custom_details",
                        object("details", text.render(model, DETAILS_MAX), "labels", alert.getLabelsMap())));
    }
}
