package io.gossamer.control.security.oidc;

import com.google.protobuf.ByteString;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import io.gossamer.core.outbound.ClientTls;
import io.gossamer.core.outbound.HttpCall;
import io.gossamer.core.outbound.HttpSender;
import io.gossamer.core.outbound.NetworkException;
import io.gossamer.core.outbound.Proxy;
import io.gossamer.core.outbound.Request;
import io.gossamer.core.outbound.Response;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.text.Escape;
import io.gossamer.text.Url;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Sends Nimbus' requests with the daemon's HTTP client, which bounds their time and size. Blocks, and follows no redirect. */
final class ProviderConnection implements AutoCloseable {
    /** A sign-in makes up to four requests, and must answer within the HTTP server's 30 seconds. */
    private static final Duration TIMEOUT = Duration.ofSeconds(7);

    private static final int MESSAGE_LENGTH_MAX = 400;

    private final HttpSender sender = new HttpSender("gossamer-oidc");
    private final ClientTls tls;

    ProviderConnection(ClientTls tls) {
        this.tls = tls;
    }

    /** The body of a document that must exist. */
    String get(URI uri) {
        HTTPResponse response = send(new HTTPRequest(HTTPRequest.Method.GET, uri));
        if (response.getStatusCode() != HTTPResponse.SC_OK) {
            throw unavailable(uri + " answered with HTTP " + response.getStatusCode(), null);
        }
        return Objects.toString(response.getBody(), "");
    }

    HTTPResponse send(HTTPRequest request) {
        Url url = Url.parse(request.getURI().toString());
        Map<String, String> headers = new HashMap<>(Map.of("Accept", "application/json"));
        request.getHeaderMap().forEach((name, values) -> headers.put(name, String.join(", ", values)));
        ByteString body = ByteString.copyFromUtf8(Objects.toString(request.getBody(), ""));
        try {
            Response response = sender.send(
                            new Request(request.getMethod().name(), url, headers, body),
                            TIMEOUT,
                            Proxy.fromEnvironment(System.getenv(), url),
                            tls,
                            Set.of(HttpCall.Option.KEEP_BODY))
                    .join();
            if (response.status() >= HTTPResponse.SC_SERVER_ERROR) {
                throw unavailable(url.origin() + " answered with HTTP " + response.status(), null);
            }
            HTTPResponse converted = new HTTPResponse(response.status());
            response.header("Content-Type").ifPresent(type -> converted.setHeader("Content-Type", type));
            converted.setBody(response.text());
            return converted;
        } catch (CompletionException | IOException | IllegalArgumentException failure) {
            throw unavailable(url.origin() + ": " + NetworkException.describe(failure), failure);
        }
    }

    static CallFailure unavailable(String cause, @Nullable Throwable failure) {
        return new CallFailure(
                CallFailure.Kind.UNAVAILABLE,
                "the identity provider cannot be used: " + bounded(cause),
                "sign in with a token; if the provider is up, an administrator should check api.oidc.issuer and api.oidc.ca",
                failure);
    }

    /** For messages that repeat the provider's or the browser's text. */
    static String bounded(String text) {
        return Escape.truncate(Escape.line(text), MESSAGE_LENGTH_MAX);
    }

    @Override
    public void close() {
        sender.close();
    }
}
