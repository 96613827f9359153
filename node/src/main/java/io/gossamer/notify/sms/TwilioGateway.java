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

/** Creates a Message resource with Twilio's REST API. */
final class TwilioGateway implements SmsGateway {
    static final ConfigKey<String> ACCOUNT_SID =
            ConfigKey.field("account_sid", Scalars.text("a Twilio account SID", "[A-Za-z0-9]{1,64}"));
    static final ConfigKey<String> AUTH_TOKEN =
            ConfigKey.field("auth_token", Scalars.line()).asSecret();

    private final HttpReceiver http;
    private final Map<String, String> headers;
    private final String from;

    TwilioGateway(ReceiverSettings settings, ReceiverContext context, String from) throws WrongValueException {
        String account = settings.get(ACCOUNT_SID);
        Url base = Url.http(settings.find(HttpGateway.URL).orElse("https://api.twilio.com"));
        this.http = new HttpReceiver(
                settings, context, HttpReceiver.endingIn(base, "/2010-04-01/Accounts/" + account + "/Messages.json"));
        this.headers = Map.of(
                "Content-Type",
                HttpReceiver.FORM,
                "Authorization",
                HttpReceiver.basic(account, settings.get(AUTH_TOKEN)));
        this.from = from;
    }

    @Override
    public Delivery send(String to, SmsText text) {
        return http.post(
                headers,
                "To=" + URLEncoder.encode(to, UTF_8) + "&From=" + URLEncoder.encode(from, UTF_8) + "&Body="
                        + URLEncoder.encode(text.text(), UTF_8));
    }
}
