package io.gossamer.targets;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.gossamer.net.Proxy;
import io.gossamer.proto.ProbeOptions;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Describes a target without its credentials. */
public final class TargetRedaction {
    private static final Pattern USER_INFO = Pattern.compile("^([^:]*:[/\\\\\\s]*)[^/\\\\?#]*@");
    private static final Pattern SECRET_PARAMETER = Pattern.compile(
            "(?i)([?&;#][^=&;#?]*(?:token|key|secret|pass|pw|auth|sig|credential|session|code|jwt|hmac|hash|bearer|ticket|appid)[^=&;#]*=)[^&#]*");

    private static final Pattern ORIGIN = Pattern.compile("^(?:[^:/?#]*://)?[^/?#]*");
    private static final Pattern LONG_VALUE = Pattern.compile("[^/?&=#]{20,}");

    /** 32 hexadecimal digits, or 16 letters and digits of both cases: unlikely in anything but a generated key. */
    private static final Pattern TOKEN = Pattern.compile(
            "\\p{XDigit}{32}|(?<!\\p{Alnum})(?=\\p{Alnum}*\\d\\p{Alpha}+\\d)(?=\\p{Alnum}*[a-z])(?=\\p{Alnum}*[A-Z])\\p{Alnum}{16}");

    private TargetRedaction() {}

    /** Masks the user and password, query parameters whose names suggest a credential, and values that look like one. */
    public static String url(String url) {
        String named = SECRET_PARAMETER
                .matcher(USER_INFO.matcher(url).replaceFirst("$1***@"))
                .replaceAll("$1***");
        String rest = ORIGIN.matcher(named).replaceFirst("");
        return named.substring(0, named.length() - rest.length())
                + LONG_VALUE
                        .matcher(rest)
                        .replaceAll(value -> TOKEN.matcher(value.group()).find() ? "***" : "$0");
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
            default -> field.getOptions().getDebugRedact() ? "***" : value.toString();
        };
    }
}
