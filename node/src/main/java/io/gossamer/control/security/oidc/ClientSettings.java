package io.gossamer.control.security.oidc;

import io.gossamer.core.outbound.ClientTls;
import io.gossamer.text.Url;
import java.net.URI;
import java.util.List;

/**
 * How the mesh is registered at its provider, and where the provider's claims hold a person's name and groups.
 *
 * @param scopes requested besides {@code openid}
 * @param trustedAudiences those that an ID token may have besides this client
 */
public record ClientSettings(
        String issuer,
        String clientId,
        String clientSecret,
        URI redirectUri,
        List<String> scopes,
        List<String> trustedAudiences,
        String nameClaim,
        String groupsClaim,
        ClientTls tls) {
    /** Whether credentials may be sent to this URL: it uses TLS, or stays on this host. */
    public static boolean isProtected(Url url) {
        return url.scheme().equals("https")
                || (url.scheme().equals("http") && url.host().matches("localhost|::1|127(\\.\\d{1,3}){3}"));
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return clientId + " at " + issuer;
    }
}
