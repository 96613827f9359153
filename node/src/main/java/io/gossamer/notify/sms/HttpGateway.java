package io.gossamer.notify.sms;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.receiver.HttpReceiver;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.template.MessageTemplate;
import io.gossamer.text.Url;
import java.util.Map;
import java.util.Optional;

/** Any gateway with an HTTP interface: a GET of a templated URL, or a POST if there is a body template. */
final class HttpGateway implements SmsGateway {
    static final ConfigKey<String> URL =
            ConfigKey.field("url", MessageTemplate.SOURCE).asSecret();
    static final ConfigKey<String> BODY =
            ConfigKey.field("body", MessageTemplate.SOURCE).asSecret();
    static final ConfigKey<String> EXPECT = ConfigKey.field("expect", Scalars.line());

    private final HttpReceiver http;
    private final MessageTemplate url;
    private final Optional<MessageTemplate> body;
    private final String contentType;
    private final String expected;
    private final String from;

    HttpGateway(ReceiverSettings settings, ReceiverContext context, String from) throws WrongValueException {
        this.from = from;
        String type = settings.get(HttpReceiver.CONTENT_TYPE);
        contentType = type;
        expected = settings.find(EXPECT).orElse("");
        url = new MessageTemplate(settings.get(URL), MessageTemplate::percentEncode);
        body = settings.find(BODY).map(source -> new MessageTemplate(source, MessageTemplate.escaperFor(type)));
        Map<String, String> sample = Map.of("text", "SAMPLE");
        if (!url.render(sample).contains("SAMPLE")
                && body.filter(template -> template.render(sample).contains("SAMPLE"))
                        .isEmpty()) {
            throw settings.values().error(URL, "url or body must contain {{text}}");
        }
        http = new HttpReceiver(settings, context, Url.http(url.render(sample)));
    }

    @Override
    public Delivery send(String to, SmsText text) {
        Map<String, Object> variables = Map.of("to", to, "from", from, "text", text.text(), "unicode", text.unicode());
        return http.send(
                Url.http(url.render(variables)),
                body.isPresent() ? Map.of("Content-Type", contentType) : Map.of(),
                body.map(template -> template.render(variables)),
                expected);
    }
}
