package io.gossamer.notify.web;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.gossamer.config.ConfigKey;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Message;
import io.gossamer.notify.receiver.BlockingNotifier;
import io.gossamer.notify.receiver.HttpReceiver;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.receiver.ReceiverType;
import io.gossamer.notify.template.JsonValues;
import io.gossamer.notify.template.MessageModel;
import io.gossamer.notify.template.MessageTemplate;
import io.gossamer.proto.AlertNotification;
import io.gossamer.text.Escape;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@code webhook} receiver: posts a group as JSON, or a body made from a template. */
public final class GroupWebhookNotifier extends BlockingNotifier {
    /** Many services take their key in the body. The type accepts any text, because an error in a secret's type gives no details. */
    private static final ConfigKey<String> BODY = ConfigKey.field(
                    "body", Scalars.<String>of("a Mustache template", source -> source, Scalars::quote))
            .asSecret();

    public static final ReceiverType TYPE =
            ReceiverType.http("webhook", GroupWebhookNotifier::new, BODY, HttpReceiver.CONTENT_TYPE);

    private static final int TEXT_MAX = 4_000;

    private final HttpReceiver http;
    private final HeaderTemplates headers;
    private final String contentType;
    private final Optional<MessageTemplate> body;
    private final MessageTemplate text;

    private GroupWebhookNotifier(ReceiverSettings settings, ReceiverContext context) throws WrongValueException {
        super(settings, context);
        String type = settings.get(HttpReceiver.CONTENT_TYPE);
        headers = new HeaderTemplates(settings);
        http = new HttpReceiver(settings, context, settings.get(HttpReceiver.URL), headers.literal());
        contentType = type;
        text = settings.text("", Escape::line);
        try {
            body = settings.find(BODY)
                    .map(MessageTemplate::validated)
                    .map(source -> new MessageTemplate(source, MessageTemplate.escaperFor(type)));
        } catch (IllegalArgumentException wrong) {
            throw settings.values().error(BODY, "expected a Mustache template: " + wrong.getMessage());
        }
        if (body.isPresent() && type.startsWith(HttpReceiver.JSON)) {
            AlertNotification sample =
                    AlertNotification.newBuilder().setStatus("firing").build();
            if (!JsonValues.isValid(body.get()
                    .render(variables(new MessageModel(Message.of(sample).about(List.of(sample, sample)), ""))))) {
                throw settings.values()
                        .error(
                                BODY,
                                "does not produce valid JSON for a group of two alerts; fix it or set content_type");
            }
        }
    }

    @Override
    protected Delivery deliver(Message message) throws InvalidProtocolBufferException {
        Map<String, Object> variables = variables(model(message));
        Map<String, String> all =
                new LinkedHashMap<>(Map.of("Content-Type", contentType, "Idempotency-Key", message.key()));
        all.putAll(headers.render(variables));
        return http.post(all, body.isPresent() ? body.get().render(variables) : document(message));
    }

    private Map<String, Object> variables(MessageModel model) {
        Map<String, Object> variables = model.variables();
        variables.put("text", text.render(model, TEXT_MAX));
        return variables;
    }

    /** The top level repeats the most urgent alert, so a consumer written for {@code alerting.webhooks} can read it. */
    private String document(Message message) throws InvalidProtocolBufferException {
        MessageModel model = model(message);
        JsonArray alerts = new JsonArray();
        for (AlertNotification alert : message.changed()) {
            alerts.add(JsonParser.parseString(
                    JsonFormat.printer().omittingInsignificantWhitespace().print(alert)));
        }
        JsonObject document = alerts.get(0).getAsJsonObject().deepCopy();
        document.addProperty("idempotencyKey", message.key());
        document.addProperty("receiver", name());
        document.addProperty("title", model.title());
        document.addProperty("link", model.link());
        document.addProperty("stillFiring", message.unchanged().size());
        document.add("alerts", alerts);
        return document.toString();
    }
}
