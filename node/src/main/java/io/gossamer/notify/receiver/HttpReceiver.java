package io.gossamer.notify.receiver;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.protobuf.ByteString;
import io.gossamer.config.ConfigKey;
import io.gossamer.config.value.HttpHeaders;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.core.outbound.HttpCall;
import io.gossamer.core.outbound.HttpSender;
import io.gossamer.core.outbound.NetworkException;
import io.gossamer.core.outbound.Request;
import io.gossamer.core.outbound.Response;
import io.gossamer.notify.HttpDelivery;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.text.Url;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The HTTP side of a receiver: authentication, proxy, trust and the meaning of status codes. Calls block. */
public final class HttpReceiver {
    public static final String JSON = "application/json";
    public static final String FORM = "application/x-www-form-urlencoded";

    public static final ConfigKey<Url> URL =
            ConfigKey.field("url", Scalars.url()).asSecret();
    public static final ConfigKey<Map<String, String>> HEADERS =
            ConfigKey.field("headers", new HttpHeaders(), "{}").asSecret();
    public static final ConfigKey<String> BEARER_TOKEN =
            ConfigKey.field("bearer_token", Scalars.line()).asSecret();
    public static final ConfigKey<String> CONTENT_TYPE = ConfigKey.field("content_type", Scalars.line(), JSON);
    static final List<ConfigKey<?>> FIELDS = List.of(
            URL, HEADERS, BEARER_TOKEN, ReceiverSettings.USERNAME, ReceiverSettings.PASSWORD, ReceiverSettings.CA_FILE);

    private static final int QUOTED_BYTES_MAX = 8_192;

    private final String name;
    private final Url url;
    private final ReceiverContext context;
    private final Duration timeout;
    private final TrustedCas trust;
    private final Map<String, String> configured = new LinkedHashMap<>();

    /** Sends the configured headers as they are, and so refuses a template in them. */
    public HttpReceiver(ReceiverSettings settings, ReceiverContext context, Url url) throws WrongValueException {
        this(settings, context, url, settings.get(HEADERS));
        if (settings.get(HEADERS).values().stream().anyMatch(HttpHeaders::isTemplate)) {
            throw settings.values().error(HEADERS, HttpHeaders.NO_TEMPLATES);
        }
    }

    /** Sends {@code headers} in place of the configured ones. */
    public HttpReceiver(ReceiverSettings settings, ReceiverContext context, Url url, Map<String, String> headers)
            throws WrongValueException {
        this.name = settings.name();
        this.url = url;
        this.context = context;
        this.timeout = settings.get(ReceiverSettings.TIMEOUT);
        this.trust = TrustedCas.of(settings);
        if (settings.find(ReceiverSettings.USERNAME).isPresent()
                || settings.find(ReceiverSettings.PASSWORD).isPresent()) {
            configured.put(
                    "Authorization",
                    basic(
                            settings.get(ReceiverSettings.USERNAME),
                            settings.find(ReceiverSettings.PASSWORD).orElse("")));
        }
        settings.find(BEARER_TOKEN).ifPresent(token -> configured.put("Authorization", "Bearer " + token));
        configured.putAll(headers);
    }

    /** Accepts a service's base URL as well as its full one. */
    public static Url endingIn(Url base, String suffix) {
        String path = base.path().replaceFirst("/+$", "");
        return new Url(
                base.scheme(),
                base.userInfo(),
                base.host(),
                base.explicitPort(),
                path.endsWith(suffix) ? path : path + suffix,
                base.query());
    }

    /** The value of an Authorization header. */
    public static String basic(String username, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((username + ":" + password).getBytes(UTF_8));
    }

    public Delivery post(JsonElement body) {
        return post(Map.of("Content-Type", JSON, "Accept", JSON), body.toString());
    }

    public Delivery post(Map<String, String> headers, String body) {
        return send(url, headers, Optional.of(body), "");
    }

    /** Sends a POST, or a GET if there is no body. A successful reply must contain {@code expected}. */
    public Delivery send(Url target, Map<String, String> headers, Optional<String> body, String expected) {
        Map<String, String> all = new LinkedHashMap<>(headers);
        all.putAll(configured);
        Request request =
                new Request(body.isPresent() ? "POST" : "GET", target, all, ByteString.copyFromUtf8(body.orElse("")));
        // Messages are rare, so no client thread is kept between them.
        try (HttpSender sender = new HttpSender("notify-" + name)) {
            return sender.send(
                            request,
                            timeout,
                            HttpDelivery.proxy(context.environment(), target),
                            trust.http(),
                            Set.of(HttpCall.Option.KEEP_BODY))
                    .handle((response, failure) -> failure == null
                            ? judge(response, expected)
                            : Delivery.failed(NetworkException.describe(failure)))
                    .join();
        }
    }

    /** 401, 403 and 407 are retried, so that correcting a credential delivers what is waiting. */
    private Delivery judge(Response response, String expected) {
        String text = response.body()
                .substring(0, Math.min(response.body().size(), QUOTED_BYTES_MAX))
                .toStringUtf8()
                .strip();
        ReplyBody body = ReplyBody.of(text);
        int status = response.status() / 100 == 2 ? body.failure().orElse(response.status()) : response.status();
        if (status / 100 == 2 && text.contains(expected)) {
            return new Delivery.Delivered();
        }
        String error =
                "HTTP " + (body.json().isEmpty() ? status : response.status()) + (text.isEmpty() ? "" : ": " + text);
        boolean retry = HttpDelivery.isTemporary(status) || status == 401 || status == 403 || status == 407;
        return retry && !body.rejectsObject()
                ? new Delivery.Failed(
                        error,
                        HttpDelivery.retryAfter(response, context.unixMillis().getAsLong())
                                .or(body::retryAfter))
                : new Delivery.Refused(error);
    }
}
