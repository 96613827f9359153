package io.gossamer.notify;

import io.gossamer.core.outbound.Proxy;
import io.gossamer.core.outbound.Response;
import io.gossamer.text.Url;
import io.netty.handler.codec.DateFormatter;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** HTTP rules that webhooks and routed receivers share. */
public final class HttpDelivery {
    public static final long RETRY_AFTER_SECONDS_MAX = 600;

    private HttpDelivery() {}

    /** The proxy from the environment, or else from the JVM's {@code http.proxyHost} properties. */
    public static Optional<Proxy> proxy(Map<String, String> environment, Url url) {
        return Proxy.fromEnvironment(environment, url)
                .or(() -> ProxySelector.getDefault().select(URI.create(url.origin())).stream()
                        .filter(proxy -> proxy.type() == java.net.Proxy.Type.HTTP)
                        .map(proxy -> (InetSocketAddress) proxy.address())
                        .map(address ->
                                new Proxy(new Url("http", "", address.getHostString(), address.getPort(), "/", "")))
                        .findFirst());
    }

    public static boolean isTemporary(int status) {
        return status == 408 || status == 429 || status >= 500;
    }

    /** Seconds or a date (RFC 9110 §10.2.3), capped at ten minutes. A date counts from the server's own clock if it sent one. */
    public static Optional<Duration> retryAfter(Response response, long nowUnixMillis) {
        long now = response.header("Date")
                .map(DateFormatter::parseHttpDate)
                .map(date -> date.toInstant().toEpochMilli())
                .orElse(nowUnixMillis);
        return response.header("Retry-After")
                .flatMap(value -> value.matches("\\d{1,18}(\\.\\d+)?")
                        ? Optional.of(Double.parseDouble(value))
                        : Optional.ofNullable(DateFormatter.parseHttpDate(value))
                                .map(date -> (date.toInstant().toEpochMilli() - now) / 1e3))
                .map(seconds ->
                        Duration.ofSeconds(Math.max(0, Math.min(RETRY_AFTER_SECONDS_MAX, (long) Math.ceil(seconds)))));
    }
}
