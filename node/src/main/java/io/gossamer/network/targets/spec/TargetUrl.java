package io.gossamer.network.targets.spec;

import io.gossamer.text.HostNames;
import io.gossamer.text.PercentEncoding;
import io.gossamer.text.Url;
import io.netty.util.NetUtil;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.xbill.DNS.ReverseMap;

/**
 * What is probed, and how.
 *
 * @param host a name or an IP literal, without brackets
 * @param port 0 for {@link Scheme#ICMP}
 * @param path http and https: path and query, at least "/"; dns: the name that is asked for; grpc: the service, or empty
 * @param recordType dns only, such as AAAA; else empty
 */
public record TargetUrl(Scheme scheme, String host, int port, String path, String recordType) {
    public static final int TEXT_MAX = 2048;

    /** Record types that can be asked for. */
    public static final List<String> RECORD_TYPES =
            List.of("A", "AAAA", "CAA", "CNAME", "DNSKEY", "DS", "HTTPS", "MX", "NS", "PTR", "SOA", "SRV", "TXT");

    /** The kinds of probes. */
    public enum Scheme {
        HTTPS(443),
        HTTP(80),
        TCP(0),
        TLS(0),
        DNS(53),
        ICMP(0),
        GRPC(0),
        GRPCS(443);

        private final int portDefault;

        Scheme(int portDefault) {
            this.portDefault = portDefault;
        }

        /** As it is written. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        boolean needsPort() {
            return this == TCP || this == TLS || this == GRPC;
        }
    }

    /** Throws IllegalArgumentException with a message that does not repeat credentials. */
    public static TargetUrl parse(String text) {
        Url url = locate(text);
        Scheme scheme = scheme(url);
        if (scheme == Scheme.ICMP && url.explicitPort() != -1) {
            throw invalid(scheme, "ICMP has no ports");
        }
        if (scheme.needsPort() && url.explicitPort() == -1) {
            throw invalid(scheme, "a port is required");
        }
        if (!url.userInfo().isEmpty() && !TargetSpec.applies("headers", scheme)) {
            throw invalid(scheme, "this kind of target takes no user or password");
        }
        int port = url.explicitPort() == -1 ? scheme.portDefault : url.explicitPort();
        if (scheme == Scheme.DNS) {
            String type = recordType(url);
            return new TargetUrl(scheme, url.host(), port, queryName(text, url, type), type);
        }
        return new TargetUrl(scheme, url.host(), port, path(scheme, url), "");
    }

    /** Text without a scheme is a web address, unless it is only a host and port. */
    static Url locate(String text) {
        if (text.length() > TEXT_MAX) {
            throw new IllegalArgumentException("a target's URL may have at most " + TEXT_MAX + " characters");
        }
        if (Url.hasScheme(text)) {
            return Url.parse(text);
        }
        if (text.matches("(?i)(https?|tcp|tls|dns|icmp|grpcs?)([:;]/|//).*")) {
            throw new IllegalArgumentException("the scheme must be followed by ://, as in https://example.org/");
        }
        if (text.matches("[^/@?]+:\\d+")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is ambiguous: write tcp://" + text + " or http://" + text);
        }
        return Url.http(text);
    }

    private static Scheme scheme(Url url) {
        for (Scheme scheme : Scheme.values()) {
            if (scheme.word().equals(url.scheme())) {
                return scheme;
            }
        }
        String all =
                Arrays.stream(Scheme.values()).map(each -> each.word() + "://").collect(Collectors.joining(", "));
        throw new IllegalArgumentException("unsupported scheme '" + url.scheme() + "'; use one of " + all);
    }

    private static String path(Scheme scheme, Url url) {
        return switch (scheme) {
            case HTTP, HTTPS -> url.requestTarget();
            case GRPC, GRPCS -> PercentEncoding.decode(url.path().substring(1));
            default -> {
                if (!url.requestTarget().equals("/")) {
                    throw invalid(scheme, "this kind of target takes no path");
                }
                yield "";
            }
        };
    }

    private static String queryName(String text, Url url, String type) {
        String name = PercentEncoding.decode(url.path().substring(1));
        if (name.isEmpty() && text.matches(".*/\\.(\\?.*)?")) {
            return "."; // the root zone, which URL normalization takes for a dot segment
        }
        if (!name.matches("[^/\\\\\\s\\p{Cc}]+")) {
            throw invalid(Scheme.DNS, "the path must be the name to look up");
        }
        byte[] address = type.equals("PTR") ? NetUtil.createByteArrayFromIpAddressString(name) : null;
        return address == null
                ? HostNames.dnsName(name)
                : ReverseMap.fromAddress(address).toString();
    }

    private static String recordType(Url url) {
        String type = url.query().isEmpty()
                ? "A"
                : url.query().toUpperCase(Locale.ROOT).replaceFirst("^\\?TYPE=", "");
        if (!RECORD_TYPES.contains(type)) {
            throw invalid(Scheme.DNS, "the query must be ?type= and one of " + String.join(", ", RECORD_TYPES));
        }
        return type;
    }

    private static IllegalArgumentException invalid(Scheme scheme, String problem) {
        return new IllegalArgumentException(problem + "; for example " + example(scheme));
    }

    private static String example(Scheme scheme) {
        return switch (scheme) {
            case HTTP, HTTPS -> scheme.word() + "://example.org/path";
            case DNS -> "dns://9.9.9.9/example.org?type=AAAA";
            case ICMP -> "icmp://192.0.2.1";
            case GRPC, GRPCS -> scheme.word() + "://db1:7000/service";
            case TCP, TLS -> scheme.word() + "://example.org:8443";
        };
    }
}
