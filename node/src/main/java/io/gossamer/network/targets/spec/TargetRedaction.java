package io.gossamer.network.targets.spec;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.gossamer.core.outbound.Proxy;
import io.gossamer.proto.ProbeOptions;
import io.gossamer.proto.Redaction;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Describes a target without its credentials. */
public final class TargetRedaction {
    private static final Pattern USER_INFO = Pattern.compile("^([^:]*:[/\\\\\\s]*)[^/\\\\?#]*@");
    private static final Pattern SECRET_PARAMETER = Pattern.compile(
            "(?i)([?&;#][^=&;#?]*(?:token|key|secret|pass|pw|auth|sig|credential|session|code|jwt|hmac|hash|bearer|ticket|appid)[^=&;#]*=)[^&#]*");

    /** A path segment with a digit that follows one such as {@code /token/}. Words such as {@code /token/refresh} stay. */
    private static final Pattern SECRET_SEGMENT = Pattern.compile(
            "(?i)((?<!/)/(?:(?:api|access|auth)[_-]?)?(?:token|key|secret|password)/)(?=[^/?#]*\\d)[^/?#]{4,}");

    private static final Pattern ORIGIN = Pattern.compile("^(?:[^:/?#]*://)?[^/?#]*");
    private static final Pattern LONG_VALUE = Pattern.compile("[^/?&=#]{20,}");

    /** A UUID, 32 hexadecimal digits, or 16 letters and digits of both cases: unlikely in anything but a generated key. */
    private static final Pattern TOKEN = Pattern.compile(
            "\\p{XDigit}{8}(?:-?\\p{XDigit}{4}){3}-?\\p{XDigit}{12}|(?<!\\p{Alnum})(?=\\p{Alnum}*\\d\\p{Alpha}+\\d)(?=\\p{Alnum}*[a-z])(?=\\p{Alnum}*[A-Z])\\p{Alnum}{16}");

    private static final Pattern HTTP_URL = Pattern.compile("https?://\\S+");

    private TargetRedaction() {}

    /** Masks each HTTP URL in a line of text. */
    public static String urlsIn(String line) {
        return HTTP_URL.matcher(line).replaceAll(found -> Matcher.quoteReplacement(url(found.group())));
    }

    /** Masks the user and password, query parameters whose names suggest a credential, and values that look like one. */
    public static String url(String url) {
        String named = withoutNamedSecrets(url);
        String rest = ORIGIN.matcher(named).replaceFirst("");
        return named.substring(0, named.length() - rest.length())
                + LONG_VALUE
                        .matcher(rest)
                        .replaceAll(value -> TOKEN.matcher(value.group()).find() ? "***" : "$0");
    }

    /** Masks what may be short enough to guess, but keeps generated keys. For comparing and hashing URLs, never for display. */
    public static String withoutNamedSecrets(String url) {
        String masked = SECRET_PARAMETER
                .matcher(USER_INFO.matcher(url).replaceFirst("$1***@"))
                .replaceAll("$1***");
        return SECRET_SEGMENT.matcher(masked).replaceAll("$1***");
    }

    /** The options that are set, by name, as text for display. */
    public static Map<String, String> options(ProbeOptions options) {
        Map<String, String> shown = new TreeMap<>();
        options.getAllFields().forEach((field, value) -> shown.put(field.getName(), describe(options, field, value)));
        return shown;
    }

    private static String describe(ProbeOptions options, FieldDescriptor field, Object value) {
        return switch (field.getName()) {
            case "headers" ->
                options.getHeadersMap().keySet().stream()
                        .sorted()
                        .map(name -> name + ": ***")
                        .collect(Collectors.joining(", "));
            case "proxy" -> Proxy.parse(options.getProxy()).url().origin();
            case "ca_pem", "cert_pem" -> "set";
            case "expect_headers" -> new TreeMap<>(options.getExpectHeadersMap()).toString();
            case "expect_json" -> new TreeMap<>(options.getExpectJsonMap()).toString();
            default -> field.getOptions().getExtension(Redaction.redacted) ? "***" : value.toString();
        };
    }
}
