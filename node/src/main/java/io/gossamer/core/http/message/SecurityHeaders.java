package io.gossamer.core.http.message;

import io.netty.handler.codec.http.HttpHeaders;

/** What every answer tells a browser: to run and to embed nothing that is not this node's own. */
public final class SecurityHeaders {
    private SecurityHeaders() {}

    public static void addTo(HttpHeaders headers) {
        headers.set(
                "content-security-policy",
                "default-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'; object-src 'none'");
        headers.set("x-content-type-options", "nosniff");
        headers.set("referrer-policy", "no-referrer");
    }
}
