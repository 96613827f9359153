package io.gossamer.control.security;

import io.gossamer.control.security.oidc.ClientSettings;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of single sign-on, when it is on.
 *
 * @param label names the provider on the sign-in button
 * @param roles by group
 */
public record SingleSignOn(ClientSettings client, String label, Map<String, Role> roles, Duration sessionLifetime) {
    Optional<Role> role(String group) {
        return Optional.ofNullable(roles.get(group));
    }

    /** Of these groups, one with the highest role. */
    Optional<String> bestGroup(List<String> groups) {
        return groups.stream()
                .filter(roles::containsKey)
                .max(Comparator.comparing(group -> role(group).orElseThrow()));
    }

    /**
     * Makes a key depend on the client secret. The mesh secret alone then cannot forge a person's session, which matters where peers
     * need an operator's certificate, and a new client secret signs everybody out.
     */
    String keyPurpose(String use) {
        return String.join("\n", use, client.issuer(), client.clientId(), client.clientSecret());
    }
}
