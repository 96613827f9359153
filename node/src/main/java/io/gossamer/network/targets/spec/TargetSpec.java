package io.gossamer.network.targets.spec;

import io.gossamer.core.outbound.ClientTls;
import io.gossamer.core.outbound.Proxy;
import io.gossamer.core.outbound.Request;
import io.gossamer.network.targets.spec.TargetUrl.Scheme;
import io.gossamer.proto.ProbeOptions;
import io.gossamer.proto.TargetRecord;
import io.gossamer.text.HostNames;
import io.gossamer.text.Url;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A target's record, parsed and ready to probe. Creating one is what validates its URL and options. */
public record TargetSpec(
        TargetRecord record,
        TargetUrl url,
        Url location,
        ClientTls tls,
        Optional<Proxy> proxy,
        String serverName,
        Expectations expectations) {
    private static final String TOKEN = "[A-Za-z0-9!#$%&'*+.^_`|~-]{1,64}";
    private static final Set<Scheme> WEB = EnumSet.of(Scheme.HTTP, Scheme.HTTPS);

    /** Throws {@link InvalidTargetException}. */
    public static TargetSpec of(TargetRecord record) {
        String text = TargetDefinitions.fullUrl(record);
        TargetUrl url = InvalidTargetException.at("url", () -> TargetUrl.parse(text));
        ProbeOptions options = record.getOptions();
        options.getAllFields()
                .keySet()
                .forEach(field -> InvalidTargetException.require(
                        applies(field.getName(), url.scheme()),
                        field.getName().replace("_pem", "_file"),
                        "does not apply to " + url.scheme().word() + ":// targets"));
        checkRequest(options);
        return new TargetSpec(
                record,
                url,
                TargetUrl.locate(text),
                InvalidTargetException.at(
                        "tls",
                        () -> ClientTls.of(
                                options.getCaPem(),
                                options.getCertPem(),
                                options.getKeyPem(),
                                !record.getAnyCertificate())),
                InvalidTargetException.at(
                        "proxy",
                        () -> Optional.of(options.getProxy())
                                .filter(given -> !given.isEmpty())
                                .map(Proxy::parse)),
                InvalidTargetException.at(
                        "server_name",
                        () -> options.getServerName().isEmpty()
                                ? url.host()
                                : HostNames.dnsName(options.getServerName())),
                new Expectations(record));
    }

    /** Whether the option with this field name of {@link ProbeOptions} has an effect on such a target. */
    public static boolean applies(String option, Scheme scheme) {
        return switch (option) {
            case "ip_family" -> true;
            case "proxy" -> scheme != Scheme.DNS && scheme != Scheme.ICMP;
            case "expect_answer", "reject_answer", "expect_rcode" -> scheme == Scheme.DNS;
            case "headers" -> WEB.contains(scheme) || scheme == Scheme.GRPC || scheme == Scheme.GRPCS;
            // Plain HTTP is included because it can redirect to HTTPS.
            case "ca_pem", "cert_pem", "key_pem", "server_name" ->
                WEB.contains(scheme) || scheme == Scheme.TLS || scheme == Scheme.GRPCS;
            default -> WEB.contains(scheme);
        };
    }

    public ProbeOptions options() {
        return record.getOptions();
    }

    /** The request of an HTTP or HTTPS target. */
    public Request request() {
        ProbeOptions options = options();
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(options.getHeadersMap());
        String body = options.getBody().stripLeading();
        if (!body.isEmpty()) {
            headers.putIfAbsent(
                    "Content-Type",
                    body.startsWith("{") || body.startsWith("[")
                            ? "application/json"
                            : "application/x-www-form-urlencoded");
        }
        String defaultMethod = body.isEmpty() ? "GET" : "POST";
        String method = options.getMethod().isEmpty()
                ? defaultMethod
                : options.getMethod().toUpperCase(Locale.ROOT);
        return new Request(method, location, headers, options.getBodyBytes());
    }

    private static void checkRequest(ProbeOptions options) {
        InvalidTargetException.require(
                options.getMethod().matches("[A-Za-z-]{0,32}"), "method", "must be an HTTP method such as GET or POST");
        InvalidTargetException.require(Set.of(0, 4, 6).contains(options.getIpFamily()), "ip_family", "must be 4 or 6");
        Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        options.getHeadersMap().forEach((name, value) -> {
            InvalidTargetException.require(
                    name.matches(TOKEN),
                    "headers",
                    "a name may contain only letters, digits and punctuation such as '-'");
            InvalidTargetException.require(seen.add(name), "headers", name + " is given twice");
            InvalidTargetException.require(
                    !name.matches("(?i)content-length|transfer-encoding"),
                    "headers",
                    name + " is derived from the body");
            InvalidTargetException.require(
                    value.matches("([!-~][\\t -~]*)?"),
                    "headers",
                    name + " must be printable ASCII without a leading space");
        });
    }

    /** The name only, because the rest may hold credentials. */
    @Override
    public String toString() {
        return record.getName();
    }
}
