package io.gossamer.control.security;

import io.gossamer.config.GossamerConfig;
import io.gossamer.core.environment.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a lost or replaced configuration file from opening a secured node. The data directory records what was protected. */
final class DowngradeGuard {
    private static final Logger LOG = LoggerFactory.getLogger(DowngradeGuard.class);
    private static final String AUTHENTICATION_VANISHED =
            "this node required API tokens, but api.authentication is no longer set; restore the configuration, or set it to false to open the API";

    /** Every release with TLS writes this file when it has a secret. */
    private final Path authority;

    private final Path authenticated;

    DowngradeGuard(Path dataDirectory) {
        authority = dataDirectory.resolve("security/ca.pem");
        authenticated = dataDirectory.resolve("security/authenticated");
    }

    void checkStart(GossamerConfig config) throws StartupException, IOException {
        SecurityConfig security = SecurityConfig.of(config);
        if (config.network().secret().isEmpty() && Files.exists(authority)) {
            if (!security.allowNoSecret()) {
                throw new StartupException(
                        "this node had a mesh secret, but network.secret is no longer set; restore it (`gossamer invite` on a member prints it), or set network.allow_no_secret to true to run without TLS and tokens");
            }
            Files.deleteIfExists(authority.resolveSibling("credential"));
            Files.delete(authority);
        } else if (!security.authenticationSet() && Files.exists(authenticated)) {
            throw new StartupException(AUTHENTICATION_VANISHED);
        }
        record(security);
    }

    static void checkReload(SecurityConfig current, SecurityConfig wanted) {
        if (current.authentication() && !wanted.authenticationSet()) {
            throw new IllegalArgumentException(AUTHENTICATION_VANISHED);
        }
    }

    /** A full disk must not stop the node, so a failure is only logged. */
    void record(SecurityConfig security) {
        try {
            if (!security.authentication()) {
                Files.deleteIfExists(authenticated);
            } else if (!Files.exists(authenticated)) {
                PrivateFiles.write(authenticated, new byte[0]);
            }
        } catch (IOException failure) {
            LOG.warn("Failed to update {}: {}", authenticated, failure.toString());
        }
    }
}
