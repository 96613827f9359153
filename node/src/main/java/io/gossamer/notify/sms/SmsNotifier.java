package io.gossamer.notify.sms;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Message;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.receiver.AddressedNotifier;
import io.gossamer.notify.receiver.HttpReceiver;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.receiver.ReceiverType;
import io.gossamer.notify.template.MessageTemplate;
import io.gossamer.text.Escape;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Sends a short text to each phone number, through the gateway that the settings select. */
public final class SmsNotifier extends AddressedNotifier {
    private static final ConfigKey<List<String>> TO = ConfigKey.field(
            "to",
            Plurals.list(Scalars.of("a phone number such as +15555550100", SmsNotifier::number, Scalars::quote), 20));
    private static final ConfigKey<String> FROM = ConfigKey.field(
            "from",
            Scalars.text("a phone number, or a name of up to 11 characters", "\\+?\\d{1,15}|[A-Za-z0-9 ._-]{1,11}"));
    private static final ConfigKey<Integer> SEGMENTS = ConfigKey.field("max_segments", Scalars.whole(1, 10), "1");

    public static final ReceiverType TYPE = new ReceiverType(
            "sms",
            List.of(
                    TO,
                    FROM,
                    SEGMENTS,
                    ReceiverSettings.TEXT,
                    SmppGateway.SMPP,
                    SmppGateway.SYSTEM_TYPE,
                    TwilioGateway.ACCOUNT_SID,
                    TwilioGateway.AUTH_TOKEN,
                    TwilioGateway.MESSAGING_SERVICE,
                    HttpGateway.URL,
                    HttpGateway.BODY,
                    HttpGateway.EXPECT,
                    HttpReceiver.CONTENT_TYPE,
                    HttpReceiver.HEADERS,
                    HttpReceiver.BEARER_TOKEN,
                    ReceiverSettings.USERNAME,
                    ReceiverSettings.PASSWORD,
                    ReceiverSettings.CA_FILE),
            SmsNotifier::new);

    private static final String DEFAULT_TEXT =
            MessageTemplate.DEFAULT_LINE + "{{#escalatedFrom}}, unacknowledged by {{escalatedFrom}}{{/escalatedFrom}}"
                    + "{{#firing}} ({{sinceTime}}){{#opinion}}. {{opinion}}{{/opinion}}{{#lines}}{{#-first}}. {{.}}{{/-first}}{{/lines}}{{/firing}}"
                    + "{{#resolved}} after {{lasted}} ({{resolveReason}}){{/resolved}} {{link}}";
    private static final int RENDERED_MAX = 2_000;

    private final List<String> numbers;
    private final int segmentsMax;
    private final MessageTemplate text;
    private final SmsGateway gateway;

    private SmsNotifier(ReceiverSettings settings, ReceiverContext context) throws WrongValueException {
        super(settings, context);
        numbers = settings.nonEmpty(TO);
        segmentsMax = settings.get(SEGMENTS);
        text = new MessageTemplate(settings.find(ReceiverSettings.TEXT).orElse(DEFAULT_TEXT), Escape::line);
        gateway = gateway(settings, context);
    }

    private static SmsGateway gateway(ReceiverSettings settings, ReceiverContext context) throws WrongValueException {
        boolean smpp = settings.find(SmppGateway.SMPP).isPresent();
        boolean twilio = settings.find(TwilioGateway.ACCOUNT_SID).isPresent();
        if (smpp == (twilio || settings.find(HttpGateway.URL).isPresent())) {
            throw settings.values().error("needs one gateway: smpp, account_sid (Twilio) or url (HTTP)");
        }
        if (twilio) {
            return new TwilioGateway(
                    settings,
                    context,
                    settings.find(TwilioGateway.MESSAGING_SERVICE).isPresent()
                            ? settings.find(FROM)
                            : Optional.of(settings.get(FROM)));
        }
        String from = settings.find(FROM).orElse("Gossamer");
        return smpp ? new SmppGateway(settings, from) : new HttpGateway(settings, context, from);
    }

    private static String number(String text) {
        String digits = text.replace("(0)", "").replaceAll("[\\h().-]", "");
        if (!digits.matches("\\+?\\d{3,17}")) {
            throw new IllegalArgumentException("'" + text + "' is not a phone number");
        }
        return digits;
    }

    @Override
    public List<String> recipients() {
        return numbers;
    }

    @Override
    public Map<String, CompletableFuture<Delivery>> sendTo(Message message, List<String> recipients) {
        Map<String, CompletableFuture<Delivery>> results = new LinkedHashMap<>();
        recipients.forEach(number -> results.put(
                number,
                concurrently(() -> gateway.send(
                        number, SmsText.of(text.renderOrTitle(model(message), RENDERED_MAX), segmentsMax)))));
        return results;
    }
}
