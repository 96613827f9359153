package io.gossamer.metrics.client;

import com.google.protobuf.ByteString;
import io.gossamer.config.SharedFilesConfig;
import io.gossamer.core.outbound.ClientTls;
import io.gossamer.core.outbound.Connector;
import io.gossamer.core.outbound.HttpCall;
import io.gossamer.core.outbound.HttpSender;
import io.gossamer.core.outbound.NetworkException;
import io.gossamer.core.outbound.Proxy;
import io.gossamer.core.outbound.Request;
import io.gossamer.core.outbound.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Sends requests with the credentials, certificates and proxy of a {@link ScrapeAccess}. */
public record AuthenticatedClient(HttpSender http, Supplier<SharedFilesConfig> files) {
    /** Fails with a {@link NetworkException}, also if a file cannot be read. */
    public CompletableFuture<Response> send(
            ScrapeAccess access, Request plain, Duration timeout, Set<HttpCall.Option> options) {
        return prepare(access, plain, timeout, connector -> new HttpCall(connector, options))
                .apply(plain.body());
    }

    /** Sends a request with one body after another, over connections that are kept open. The files are read once, now. */
    public Function<ByteString, CompletableFuture<Response>> repeating(
            ScrapeAccess access, Request plain, Duration timeout) {
        return prepare(
                access,
                plain,
                timeout,
                connector -> new HttpCall(connector, Set.of(HttpCall.Option.KEEP_BODY)).reusing(http.pool(), access));
    }

    private Function<ByteString, CompletableFuture<Response>> prepare(
            ScrapeAccess access, Request plain, Duration timeout, Function<Connector, HttpCall> calls) {
        try {
            Map<String, String> headers = new HashMap<>(plain.headers());
            access.authorization(files.get()).ifPresent(value -> headers.put("Authorization", value));
            String name = access.serverName().isEmpty() ? plain.url().host() : access.serverName();
            Optional<Proxy> proxy = access.proxy().select(plain.url());
            ClientTls tls = access.tls(files.get());
            return body -> http.send(
                    timeout,
                    proxy,
                    tls,
                    connector ->
                            calls.apply(connector).send(new Request(plain.method(), plain.url(), headers, body), name));
        } catch (IOException | IllegalArgumentException unusable) {
            return body -> CompletableFuture.failedFuture(new NetworkException(String.valueOf(unusable.getMessage())));
        }
    }
}
