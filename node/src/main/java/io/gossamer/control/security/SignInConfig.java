package io.gossamer.control.security;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.GossamerConfig;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.control.security.oidc.ClientSettings;
import io.gossamer.core.outbound.ClientTls;
import io.gossamer.text.TextFiles;
import io.gossamer.text.Url;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Where people reach the web UI, and the identity provider at which they sign in.
 *
 * @param singleSignOn empty unless it is set up, authentication is on and the external URL uses HTTPS
 */
public record SignInConfig(Optional<Url> externalUrl, Optional<SingleSignOn> singleSignOn) {
    private static final int CA_LENGTH_MAX = 32 << 10;
    private static final ValueType<String> NAME = Scalars.text("1 to 256 characters on one line", "\\P{Cntrl}{1,256}");

    private static final ConfigKey<String> ISSUER =
            ConfigKey.field("issuer", Scalars.of("an https:// URL", SignInConfig::issuer, Scalars::quote));
    private static final ConfigKey<String> CLIENT_ID = ConfigKey.field("client_id", NAME);
    private static final ConfigKey<String> CLIENT_SECRET =
            ConfigKey.field("client_secret", Scalars.line()).asSecret();
    private static final ConfigKey<Map<String, List<String>>> ROLES =
            ConfigKey.field("roles", Plurals.map("reader|operator|admin", 3, Plurals.list(NAME)));
    private static final ConfigKey<String> GROUPS_CLAIM = ConfigKey.field("groups_claim", NAME, "groups");
    private static final ConfigKey<String> NAME_CLAIM = ConfigKey.field("name_claim", NAME, "preferred_username");
    private static final ConfigKey<List<String>> SCOPES = ConfigKey.field(
            "scopes", Plurals.list(Scalars.text("a scope without spaces", "[!#-\\[\\]-~]+")), "profile,email");
    private static final ConfigKey<List<String>> TRUSTED_AUDIENCES =
            ConfigKey.field("trusted_audiences", Plurals.list(NAME), "[]");
    private static final ConfigKey<String> LABEL = ConfigKey.field("label", NAME);
    private static final ConfigKey<Duration> SESSION_LIFETIME =
            ConfigKey.field("session_lifetime", Quantity.duration("1m", "30d"), "24h");
    private static final ConfigKey<String> CA = ConfigKey.field("ca", Scalars.verbatim(CA_LENGTH_MAX));
    private static final ConfigKey<Path> CA_FILE = ConfigKey.field("ca_file", Scalars.path());
    private static final List<ConfigKey<?>> FIELDS = List.of(
            ISSUER,
            CLIENT_ID,
            CLIENT_SECRET,
            ROLES,
            GROUPS_CLAIM,
            NAME_CLAIM,
            SCOPES,
            TRUSTED_AUDIENCES,
            LABEL,
            SESSION_LIFETIME,
            CA,
            CA_FILE);

    private static final ConfigKey<Url> EXTERNAL_URL = ConfigKey.optional(
                    "alerting.external_url",
                    Scalars.of("a URL", Url::http, url -> Scalars.quote(url.toString())),
                    "Address of the web UI, for links in messages and for single sign-on. Unset: that of the sending node.")
            .reloadable();
    private static final ConfigKey<ConfigValues> OIDC = ConfigKey.optional(
                    "api.oidc",
                    ConfigValues.mapping(() -> FIELDS),
                    "Single sign-on to the web UI by OpenID Connect; see docs/sign-in.md.")
            .reloadable();

    public static final ConfigSection<SignInConfig> SECTION =
            ConfigSection.of(List.of(EXTERNAL_URL, OIDC), SignInConfig::bind);

    public static SignInConfig of(GossamerConfig config) {
        return config.section(SECTION);
    }

    /** The external URL without a trailing slash. */
    public Optional<String> linkBase() {
        return externalUrl.map(url -> url.toString().replaceFirst("/+$", ""));
    }

    /** Whether this field of {@code api.oidc} is known and holds no credential. */
    public static boolean isPublicField(String name) {
        return FIELDS.stream().anyMatch(field -> field.path().equals(name) && !field.secret());
    }

    /** What is missing is a warning, because a host's file and the mesh-wide configuration may each hold a part. */
    private static SignInConfig bind(ConfigValues values, ConfigSection.Context context) throws WrongValueException {
        Optional<Url> externalUrl = values.find(EXTERNAL_URL);
        Optional<ConfigValues> oidc = values.find(OIDC);
        if (oidc.isEmpty()) {
            return new SignInConfig(externalUrl, Optional.empty());
        }
        Optional<URI> page = externalUrl
                .filter(url -> url.scheme().equals("https"))
                .map(url -> Url.parse(url.origin() + url.path().replaceFirst("/*$", "/"))
                        .toUri());
        SingleSignOn settings;
        try {
            settings = singleSignOn(oidc.get(), page.orElse(URI.create("")));
        } catch (WrongValueException wrong) {
            throw wrong.within(OIDC.path());
        }
        if (!values.find(SecurityConfig.AUTHENTICATION).orElse(false)) {
            context.warn("api.oidc has no effect unless api.authentication is true");
        } else if (page.isEmpty()) {
            context.warn("api.oidc has no effect unless alerting.external_url is an https:// URL, here or mesh-wide");
        } else {
            return new SignInConfig(externalUrl, Optional.of(settings));
        }
        return new SignInConfig(externalUrl, Optional.empty());
    }

    private static SingleSignOn singleSignOn(ConfigValues oidc, URI page) throws WrongValueException {
        ClientSettings client = new ClientSettings(
                oidc.get(ISSUER),
                oidc.get(CLIENT_ID),
                oidc.get(CLIENT_SECRET),
                page,
                oidc.get(SCOPES),
                oidc.get(TRUSTED_AUDIENCES),
                oidc.get(NAME_CLAIM),
                oidc.get(GROUPS_CLAIM),
                tls(oidc));
        return new SingleSignOn(
                client,
                oidc.find(LABEL).orElse(Url.parse(client.issuer()).host()),
                roles(oidc),
                oidc.get(SESSION_LIFETIME));
    }

    /** Kept as written, because the provider's tokens must name exactly this text. */
    private static String issuer(String text) {
        Url url = Url.parse(text);
        if (!ClientSettings.isProtected(url)) {
            throw new IllegalArgumentException("only a provider on a loopback address may be reached without TLS");
        }
        if (!url.userInfo().isEmpty() || !url.query().isEmpty() || text.contains("#")) {
            throw new IllegalArgumentException("an issuer has no user name, query or fragment");
        }
        if (url.path().contains("/.well-known/")) {
            throw new IllegalArgumentException("leave out /.well-known/ and what follows it");
        }
        return text;
    }

    private static Map<String, Role> roles(ConfigValues oidc) throws WrongValueException {
        Map<String, List<String>> groups = oidc.get(ROLES);
        Map<String, Role> roles = new HashMap<>();
        for (Role role : List.of(Role.READER, Role.OPERATOR, Role.ADMIN)) {
            groups.getOrDefault(role.label(), List.of()).forEach(group -> roles.put(group, role));
        }
        if (roles.isEmpty()) {
            throw oidc.error(ROLES, "names no group, so nobody could sign in; write for example {operator: [on-call]}");
        }
        return Map.copyOf(roles);
    }

    private static ClientTls tls(ConfigValues oidc) throws WrongValueException {
        Optional<Path> file = oidc.find(CA_FILE);
        if (file.isPresent() && oidc.isSet(CA)) {
            throw oidc.error(CA_FILE, "cannot be set together with " + CA.path());
        }
        if (file.isEmpty() && !oidc.isSet(CA)) {
            return ClientTls.SYSTEM;
        }
        try {
            return ClientTls.of((file.isPresent() ? TextFiles.read(file.get()) : oidc.get(CA)) + "\n", "", "", true);
        } catch (IOException unreadable) {
            throw oidc.error(CA_FILE, "cannot read " + file.orElseThrow() + ": " + unreadable.getMessage());
        } catch (IllegalArgumentException unusable) {
            throw oidc.error(file.isPresent() ? CA_FILE : CA, String.valueOf(unusable.getMessage()));
        }
    }

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
