package io.gossamer.notify;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.gossamer.config.GossamerConfig;
import io.gossamer.core.outbound.ClientTls;
import io.gossamer.core.outbound.HttpCall;
import io.gossamer.core.outbound.HttpSender;
import io.gossamer.core.outbound.NetworkException;
import io.gossamer.core.outbound.Request;
import io.gossamer.core.outbound.Response;
import io.gossamer.proto.AlertNotification;
import io.gossamer.text.Url;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * An entry of {@code alerting.webhooks}: posts each {@link AlertNotification} as JSON, with an {@code Idempotency-Key} header.
 *
 * <p>2xx is delivered; 408, 429, 5xx and network errors are retried; other answers are refusals. The answer's body is not read and redirects
 * are not followed, so neither can cost memory or send an alert elsewhere. The client is created at the first alert.
 */
public final class WebhookNotifier implements Notifier {
    private final GossamerConfig.Webhook webhook;
    private final Url url;
    private final LongSupplier unixMillis;
    private HttpSender sender;
    private boolean closed;

    /** Throws IllegalArgumentException unless the URL is an HTTP or HTTPS URL. */
    public WebhookNotifier(GossamerConfig.Webhook webhook, LongSupplier unixMillis) {
        if (!webhook.url().matches("(?i)https?://[^/].*")) {
            throw new IllegalArgumentException("alerting.webhooks '" + webhook.name()
                    + "': the URL must have the form http://HOST or https://HOST");
        }
        this.webhook = webhook;
        this.url = Url.http(webhook.url());
        this.unixMillis = unixMillis;
    }

    @Override
    public String name() {
        return webhook.name();
    }

    @Override
    public boolean sendsResolved() {
        return webhook.sendResolved();
    }

    @Override
    public CompletableFuture<Delivery> send(AlertNotification notification) {
        return Delivery.guarded(() -> sender().send(
                        request(notification),
                        webhook.timeout(),
                        HttpDelivery.proxy(System.getenv(), url),
                        ClientTls.SYSTEM,
                        Set.of(HttpCall.Option.HEADERS_ONLY))
                .handle((response, failure) ->
                        failure == null ? judge(response) : Delivery.failed(NetworkException.describe(failure))));
    }

    private Request request(AlertNotification notification) {
        Map<String, String> headers = new LinkedHashMap<>(Map.of(
                "Content-Type",
                "application/json",
                "User-Agent",
                "gossamer",
                "Idempotency-Key",
                notification.getIdempotencyKey().isEmpty() ? "none" : notification.getIdempotencyKey()));
        headers.putAll(webhook.headers());
        return new Request("POST", url, headers, ByteString.copyFromUtf8(json(notification)));
    }

    static String json(AlertNotification notification) {
        try {
            return JsonFormat.printer().print(notification);
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException("cannot serialize the notification", impossible);
        }
    }

    private Delivery judge(Response response) {
        if (response.status() / 100 == 2) {
            return new Delivery.Delivered();
        }
        String error = "the receiver answered " + response.status();
        return HttpDelivery.isTemporary(response.status())
                ? new Delivery.Failed(error, HttpDelivery.retryAfter(response, unixMillis.getAsLong()))
                : new Delivery.Refused(error);
    }

    private synchronized HttpSender sender() {
        if (closed) {
            throw new IllegalStateException("closed");
        }
        if (sender == null) {
            sender = new HttpSender("webhook-" + webhook.name());
        }
        return sender;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (sender != null) {
            sender.close();
        }
    }
}
