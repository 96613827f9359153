package io.gossamer.network.targets.spec;

import static io.gossamer.config.ConfigKey.field;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.control.TargetLimits;
import io.gossamer.proto.ProbeOptions;
import io.gossamer.text.TextFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The probe options as users write them, shared by target files and command-line flags. */
public final class ProbeSettings {
    private static final ValueType<String> TEXT = Scalars.verbatim(TargetLimits.EXTENDED_BYTES_MAX);
    private static final ValueType<List<String>> PATTERNS = Plurals.list(TEXT, 16);
    private static final ValueType<Map<String, String>> PAIRS = Plurals.map(".+", 32, TEXT);

    private static final ConfigKey<String> METHOD = field("method", Scalars.line());
    private static final ConfigKey<Map<String, String>> HEADERS = field("headers", PAIRS);
    private static final ConfigKey<String> BODY = field("body", TEXT);
    private static final ConfigKey<Path> BODY_FILE = field("body_file", Scalars.path());
    private static final ConfigKey<String> USERNAME =
            field("username", Scalars.text("a name without a colon", "[^:]*"));
    private static final ConfigKey<String> PASSWORD = field("password", TEXT).asSecret();
    private static final ConfigKey<String> TOKEN = field("bearer_token", TEXT).asSecret();
    private static final ConfigKey<Boolean> REDIRECTS = field("follow_redirects", Scalars.toggle());
    private static final ConfigKey<List<String>> EXPECT_BODY = field("expect_body", PATTERNS);
    private static final ConfigKey<List<String>> REJECT_BODY = field("reject_body", PATTERNS);
    private static final ConfigKey<Map<String, String>> EXPECT_HEADERS = field("expect_headers", PAIRS);
    private static final ConfigKey<Map<String, String>> EXPECT_JSON = field("expect_json", PAIRS);
    private static final ConfigKey<List<String>> EXPECT_ANSWER = field("expect_answer", PATTERNS);
    private static final ConfigKey<List<String>> REJECT_ANSWER = field("reject_answer", PATTERNS);
    private static final ConfigKey<String> EXPECT_RCODE = field("expect_rcode", Scalars.line());
    private static final ConfigKey<Path> CA = field("ca_file", Scalars.path());
    private static final ConfigKey<Path> CERT = field("cert_file", Scalars.path());
    private static final ConfigKey<Path> KEY = field("key_file", Scalars.path());
    private static final ConfigKey<String> SERVER_NAME = field("server_name", Scalars.line());
    private static final ConfigKey<String> PROXY = field("proxy", Scalars.line());
    private static final ConfigKey<String> FAMILY = field("ip_family", Scalars.word(List.of("any", "4", "6")));

    static final List<ConfigKey<?>> KEYS = List.of(
            METHOD,
            HEADERS,
            BODY,
            BODY_FILE,
            USERNAME,
            PASSWORD,
            TOKEN,
            REDIRECTS,
            EXPECT_BODY,
            REJECT_BODY,
            EXPECT_HEADERS,
            EXPECT_JSON,
            EXPECT_ANSWER,
            REJECT_ANSWER,
            EXPECT_RCODE,
            CA,
            CERT,
            KEY,
            SERVER_NAME,
            PROXY,
            FAMILY);

    private ProbeSettings() {}

    /** Reads a mapping of settings, including the files that they name. */
    public static ProbeOptions read(RawValue settings) throws WrongValueException {
        return bind(ConfigValues.mapping(() -> KEYS).read(settings));
    }

    /** Wraps a single pattern in a list, so that it is not split at commas as other lists are. */
    @SuppressWarnings("ReferenceEquality") // identity is meant
    static RawValue listed(String key, RawValue value) {
        boolean patterns = KEYS.stream().anyMatch(known -> known.path().equals(key) && known.type() == PATTERNS);
        return patterns && value instanceof RawValue.Scalar
                ? new RawValue.Sequence(List.of(value), value.place())
                : value;
    }

    /** Whether a default for this key has an effect on such a target. */
    static boolean applies(String key, TargetUrl.Scheme scheme) {
        String option = key.matches("(username|password|bearer_token).*") ? "headers" : key.replace("_file", "_pem");
        return TargetSpec.applies(option, scheme);
    }

    static ProbeOptions bind(ConfigValues values) throws WrongValueException {
        if (values.isSet(BODY) && values.isSet(BODY_FILE)) {
            throw values.error(BODY_FILE, "cannot be set together with body");
        }
        ProbeOptions.Builder options = ProbeOptions.newBuilder()
                .putAllHeaders(headers(values))
                .setBody(values.find(BODY).orElse(content(values, BODY_FILE)))
                .setCaPem(content(values, CA))
                .setCertPem(content(values, CERT))
                .setKeyPem(content(values, KEY));
        values.find(METHOD).ifPresent(options::setMethod);
        values.find(REDIRECTS).ifPresent(options::setFollowRedirects);
        values.find(EXPECT_BODY).ifPresent(options::addAllExpectBody);
        values.find(REJECT_BODY).ifPresent(options::addAllRejectBody);
        values.find(EXPECT_HEADERS).ifPresent(options::putAllExpectHeaders);
        values.find(EXPECT_JSON).ifPresent(options::putAllExpectJson);
        values.find(EXPECT_ANSWER).ifPresent(options::addAllExpectAnswer);
        values.find(REJECT_ANSWER).ifPresent(options::addAllRejectAnswer);
        values.find(EXPECT_RCODE).ifPresent(options::setExpectRcode);
        values.find(SERVER_NAME).ifPresent(options::setServerName);
        values.find(PROXY).ifPresent(options::setProxy);
        values.find(FAMILY)
                .filter(family -> !family.equals("any"))
                .map(Integer::parseInt)
                .ifPresent(options::setIpFamily);
        return options.build();
    }

    private static Map<String, String> headers(ConfigValues values) throws WrongValueException {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        values.find(HEADERS).ifPresent(headers::putAll);
        if (values.isSet(USERNAME) || values.isSet(PASSWORD)) {
            byte[] pair = (values.find(USERNAME).orElse("") + ":"
                            + values.find(PASSWORD).orElse(""))
                    .getBytes(StandardCharsets.UTF_8);
            if (headers.put("Authorization", "Basic " + Base64.getEncoder().encodeToString(pair)) != null) {
                throw values.error(USERNAME, "cannot be combined with an Authorization header");
            }
        }
        if (values.isSet(TOKEN)
                && headers.put("Authorization", "Bearer " + values.get(TOKEN).strip()) != null) {
            throw values.error(TOKEN, "cannot be combined with a user name or an Authorization header");
        }
        return headers;
    }

    private static String content(ConfigValues values, ConfigKey<Path> key) throws WrongValueException {
        if (!values.isSet(key)) {
            return "";
        }
        try {
            String text = TextFiles.read(values.get(key));
            if (text.isEmpty()) {
                throw values.error(key, values.get(key) + " is empty");
            }
            return text;
        } catch (IOException unreadable) {
            throw values.error(key, "cannot read " + values.get(key) + ": " + unreadable.getMessage());
        }
    }
}
