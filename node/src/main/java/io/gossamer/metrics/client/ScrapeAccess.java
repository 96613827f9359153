package io.gossamer.metrics.client;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.SharedFilesConfig;
import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.core.outbound.ClientTls;
import io.gossamer.text.TextFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a job connects and authenticates. Files are read for each scrape, so they can be replaced without a reload.
 *
 * @param scheme of the {@code Authorization} header, or empty for none
 * @param serverName expected in the certificate, or empty for the target's host
 */
public record ScrapeAccess(
        String scheme,
        String username,
        String credentials,
        String credentialsFile,
        String serverName,
        String caFile,
        String certificateFile,
        String keyFile,
        boolean verify,
        ProxySettings proxy,
        Optional<ClientTls> builtInTls) {
    private static final String MASK = "********";

    /** Not {@link ConfigKey#asSecret}, whose file would be read at once and could lie anywhere. */
    private static final ValueType<String> SECRET = new ValueType<>() {
        @Override
        public String read(RawValue raw) throws WrongValueException {
            if (!(raw instanceof RawValue.Scalar scalar) || !scalar.text().matches("\\P{Cntrl}*\\n?")) {
                throw new WrongValueException(raw.place(), "", "expected " + describe());
            }
            if (scalar.text().equals(MASK)) {
                throw new WrongValueException(raw.place(), "", "is a mask; replace it with the real value");
            }
            return scalar.text().replace("\n", "");
        }

        @Override
        public String show(String text) {
            return Scalars.quote(text);
        }

        @Override
        public String showMasked(String text) {
            return Scalars.quote(MASK);
        }

        @Override
        public String describe() {
            return "text on one line";
        }
    };

    private static final ConfigKey<String> PASSWORD = ConfigKey.field("password", SECRET);
    private static final ConfigKey<String> CREDENTIALS = ConfigKey.field("credentials", SECRET);
    private static final ConfigKey<String> SERVER_NAME =
            ConfigKey.field("server_name", Scalars.text("a host name", "[\\w.:-]{1,253}"));
    private static final ConfigKey<String> USERNAME = ConfigKey.field("username", Scalars.line());
    private static final ConfigKey<String> PASSWORD_FILE = ConfigKey.field("password_file", Scalars.line());
    private static final ConfigKey<String> TYPE =
            ConfigKey.field("type", Scalars.text("a word", "[A-Za-z0-9-]{1,40}"), "Bearer");
    private static final ConfigKey<String> CREDENTIALS_FILE = ConfigKey.field("credentials_file", Scalars.line());
    private static final ConfigKey<String> CA_FILE = ConfigKey.field("ca_file", Scalars.line());
    private static final ConfigKey<String> CERT_FILE = ConfigKey.field("cert_file", Scalars.line());
    private static final ConfigKey<String> KEY_FILE = ConfigKey.field("key_file", Scalars.line());
    private static final ConfigKey<Boolean> INSECURE =
            ConfigKey.field("insecure_skip_verify", Scalars.toggle(), "false");

    public static final ConfigKey<ConfigValues> BASIC_AUTH =
            ConfigKey.field("basic_auth", ConfigValues.mapping(USERNAME, PASSWORD, PASSWORD_FILE));
    public static final ConfigKey<ConfigValues> AUTHORIZATION =
            ConfigKey.field("authorization", ConfigValues.mapping(TYPE, CREDENTIALS, CREDENTIALS_FILE));
    public static final ConfigKey<String> BEARER_TOKEN = ConfigKey.field("bearer_token", SECRET);
    public static final ConfigKey<String> BEARER_TOKEN_FILE = ConfigKey.field("bearer_token_file", Scalars.line());
    public static final ConfigKey<ConfigValues> TLS = ConfigKey.field(
            "tls_config", ConfigValues.mapping(CA_FILE, CERT_FILE, KEY_FILE, SERVER_NAME, INSECURE), "{}");

    /** The type of a mapping with these fields and those of authentication and proxies. */
    public static ValueType<ConfigValues> mappingWith(ConfigKey<?>... fields) {
        List<ConfigKey<?>> all = new ArrayList<>(List.of(fields));
        all.addAll(List.of(BASIC_AUTH, AUTHORIZATION, BEARER_TOKEN, BEARER_TOKEN_FILE, TLS));
        all.addAll(List.of(ProxySettings.PROXY_URL, ProxySettings.NO_PROXY, ProxySettings.FROM_ENVIRONMENT));
        return ConfigValues.mapping(() -> all);
    }

    public static ScrapeAccess read(ConfigValues job) throws ValueType.WrongValueException {
        return read(job, false);
    }

    /** @param proxyFromEnvironment the default of that setting */
    public static ScrapeAccess read(ConfigValues job, boolean proxyFromEnvironment)
            throws ValueType.WrongValueException {
        ConfigValues basic = job.find(BASIC_AUTH).orElse(null);
        ConfigValues token = job.find(AUTHORIZATION).orElse(null);
        ConfigValues tls = job.get(TLS);
        boolean bearer = job.isSet(BEARER_TOKEN) || job.isSet(BEARER_TOKEN_FILE);
        if (Stream.of(basic != null, token != null, bearer).filter(set -> set).count() > 1) {
            throw job.error("may have only one of basic_auth, authorization and bearer_token");
        }
        ConfigValues holder = basic != null ? basic : token != null ? token : job;
        ConfigKey<String> inline = basic != null ? PASSWORD : token != null ? CREDENTIALS : BEARER_TOKEN;
        ConfigKey<String> file = basic != null ? PASSWORD_FILE : token != null ? CREDENTIALS_FILE : BEARER_TOKEN_FILE;
        if (holder.isSet(inline) && holder.isSet(file)) {
            throw holder.error(file, "cannot be set together with " + inline.path());
        }
        if (token != null && !token.isSet(inline) && !token.isSet(file)) {
            throw job.error(AUTHORIZATION, "needs credentials or credentials_file");
        }
        if (tls.isSet(CERT_FILE) != tls.isSet(KEY_FILE)) {
            throw job.error(TLS, "needs cert_file and key_file together");
        }
        return new ScrapeAccess(
                basic != null ? "Basic" : token != null ? token.get(TYPE) : bearer ? "Bearer" : "",
                basic == null ? "" : basic.get(USERNAME),
                holder.find(inline).orElse(""),
                holder.find(file).orElse(""),
                tls.find(SERVER_NAME).orElse(""),
                tls.find(CA_FILE).orElse(""),
                tls.find(CERT_FILE).orElse(""),
                tls.find(KEY_FILE).orElse(""),
                !tls.get(INSECURE),
                ProxySettings.read(job, proxyFromEnvironment),
                Optional.empty());
    }

    /** With the TLS settings of a built-in job, in place of the files. */
    public ScrapeAccess withTls(Optional<ClientTls> tls) {
        return new ScrapeAccess(
                scheme,
                username,
                credentials,
                credentialsFile,
                serverName,
                caFile,
                certificateFile,
                keyFile,
                verify,
                proxy,
                tls);
    }

    public Optional<String> authorization(SharedFilesConfig files) throws IOException {
        if (scheme.isEmpty()) {
            return Optional.empty();
        }
        String secret = credentialsFile.isEmpty()
                ? credentials
                : read(credentialsFile, files).strip();
        if (!username.isEmpty()) {
            secret = Base64.getEncoder().encodeToString((username + ":" + secret).getBytes(StandardCharsets.UTF_8));
        }
        if (!secret.matches("[\\x20-\\x7e]+")) {
            throw new IOException("the credentials must be one line of printable ASCII");
        }
        return Optional.of(scheme + " " + secret);
    }

    public ClientTls tls(SharedFilesConfig files) throws IOException {
        return builtInTls.isPresent()
                ? builtInTls.get()
                : ClientTls.of(read(caFile, files), read(certificateFile, files), read(keyFile, files), verify);
    }

    /** Without the credentials. */
    @Override
    public String toString() {
        return "ScrapeAccess[" + scheme + "]";
    }

    private static String read(String name, SharedFilesConfig files) throws IOException {
        try {
            return name.isEmpty() ? "" : TextFiles.read(files.resolve(name));
        } catch (IOException unusable) {
            throw new IOException(name + ": " + unusable.getMessage(), unusable);
        }
    }
}
