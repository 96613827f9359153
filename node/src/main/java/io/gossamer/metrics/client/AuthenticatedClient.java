package io.gossamer.metrics.client;

import io.gossamer.config.SharedFilesConfig;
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
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Sends requests with the credentials and certificates of a {@link ScrapeAccess}. */
public record AuthenticatedClient(HttpSender http, Supplier<SharedFilesConfig> files) {
    /** Fails with a {@link NetworkException}, also if a file cannot be read. */
    public CompletableFuture<Response> send(
            ScrapeAccess access, Request plain, Duration timeout, Set<HttpCall.Option> options) {
        try {
            Map<String, String> headers = new HashMap<>(plain.headers());
            access.authorization(files.get()).ifPresent(value -> headers.put("Authorization", value));
            Request request = new Request(plain.method(), plain.url(), headers, plain.body());
            String name = access.serverName().isEmpty() ? request.url().host() : access.serverName();
            return http.send(
                    timeout,
                    Proxy.fromEnvironment(System.getenv(), request.url()),
                    access.tls(files.get()),
                    connector -> new HttpCall(connector, options).send(request, name));
        } catch (IOException | IllegalArgumentException unusable) {
            return CompletableFuture.failedFuture(new NetworkException(String.valueOf(unusable.getMessage())));
        }
    }
}
