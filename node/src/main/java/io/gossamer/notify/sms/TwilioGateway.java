package io.gossamer.notify.sms;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.receiver.HttpReceiver;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.text.Url;
import java.net.URLEncoder;
import java.util.Map;
import java.util.Optional;

/** Creates a Message resource with Twilio's REST API. */
final class TwilioGateway implements SmsGateway {
    static final ConfigKey<String> ACCOUNT_SID =
            ConfigKey.field("account_sid", Scalars.text("a Twilio account SID", "[A-Za-z0-9]{1,64}"));
    static final ConfigKey<String> AUTH_TOKEN =
            ConfigKey.field("auth_token", Scalars.line()).asSecret();

    static final ConfigKey<String> MESSAGING_SERVICE = ConfigKey.field(
            "messaging_service_sid", Scalars.text("a Twilio messaging service SID", "[A-Za-z0-9]{1,64}"));

    private final HttpReceiver http;
    private final Map<String, String> headers;
    /** The form fields that name the sender. */
    private final String sender;

    TwilioGateway(ReceiverSettings settings, ReceiverContext context, Optional<String> from)
            throws WrongValueException {
        String account = settings.get(ACCOUNT_SID);
        Url base = Url.http(settings.find(HttpGateway.URL).orElse("https://api.twilio.com"));
        this.http = new HttpReceiver(
                settings, context, HttpReceiver.endingIn(base, "/2010-04-01/Accounts/" + account + "/Messages.json"));
        this.headers = Map.of(
                "Content-Type",
                HttpReceiver.FORM,
                "Authorization",
                HttpReceiver.basic(account, settings.get(AUTH_TOKEN)));
        this.sender =
                from.map(number -> "&From=" + URLEncoder.encode(number, UTF_8)).orElse("")
                        + settings.find(MESSAGING_SERVICE)
                                .map(sid -> "&MessagingServiceSid=" + sid)
                                .orElse("");
    }

    @Override
    public Delivery send(String to, SmsText text) {
        return http.post(
                headers,
                "To=" + URLEncoder.encode(to, UTF_8) + sender + "&Body=" + URLEncoder.encode(text.text(), UTF_8));
    }
}
