package io.gossamer.text;

import java.net.URI;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A URL read the way a browser's address bar reads it, and normalized to ASCII. Invalid text raises {@link
 * IllegalArgumentException}; the message never repeats the text, because URLs often hold credentials.
 *
 * @param userInfo percent-encoded {@code user:password}, or empty
 * @param host ASCII, without brackets
 * @param explicitPort the port as written, or -1
 * @param path percent-encoded, starting with a slash
 * @param query percent-encoded with its question mark, or empty
 */
public record Url(String scheme, String userInfo, String host, int explicitPort, String path, String query) {
    public static final int LENGTH_MAX = 8192;

    private static final Pattern SCHEME = Pattern.compile("(?i)(https?):[/\\\\]*|([a-z][a-z0-9+.-]*)://");
    private static final Pattern REST = Pattern.compile("(?s)([^/\\\\?#]*)([^?#]*)([^#]*).*");
    private static final Pattern HOST_PORT = Pattern.compile("(\\[[^\\]]*]|[^:]*)(?::([^:]*))?");
    private static final Pattern IGNORED = Pattern.compile("^[\\x00-\\x20\\h]+|[\\x00-\\x20\\h]+$|[\\t\\r\\n]");

    /** Parses {@code scheme://host…} for any scheme. The fragment is dropped. */
    public static Url parse(String text) {
        String clean = clean(text);
        Matcher scheme = SCHEME.matcher(clean);
        if (!scheme.lookingAt()) {
            throw new IllegalArgumentException("the URL does not start with a scheme such as https://");
        }
        Matcher rest = match(REST, clean.substring(scheme.end()));
        String authority = rest.group(1);
        int at = authority.lastIndexOf('@');
        Matcher hostPort = match(HOST_PORT, authority.substring(at + 1));
        if (hostPort.group(1).isEmpty()) {
            throw new IllegalArgumentException("the URL has no host");
        }
        return new Url(
                scheme.group(scheme.group(1) == null ? 2 : 1).toLowerCase(Locale.ROOT),
                PercentEncoding.encode(authority.substring(0, Math.max(0, at)), "\"<>`{}@[]^|"),
                HostNames.ofUrl(hostPort.group(1)),
                hostPort.group(2) == null ? -1 : parsePort(hostPort.group(2)),
                normalizePath(rest.group(2)),
                PercentEncoding.encode(rest.group(3), "\"<>"));
    }

    /**
     * Parses an HTTP or HTTPS URL. Without a scheme, a domain name gets HTTPS, while an IP address, a single-label name or a port
     * other than 443 gets HTTP. A single word is not a URL.
     */
    public static Url http(String text) {
        String clean = clean(text);
        if (!hasScheme(clean) && clean.matches("[^/.@][^@]*") && clean.matches(".*[.:/].*")) {
            Url plain = parse("http://" + clean);
            boolean domain = plain.host.contains(".") && !HostNames.isAddress(plain.host);
            return plain.explicitPort == 443 || (plain.explicitPort < 0 && domain) ? parse("https://" + clean) : plain;
        }
        Url url = parse(clean);
        if (!url.scheme.equals("http") && !url.scheme.equals("https")) {
            throw new IllegalArgumentException("the URL must start with http:// or https://");
        }
        return url;
    }

    public static boolean hasScheme(String text) {
        return SCHEME.matcher(clean(text)).lookingAt();
    }

    /** The explicit port, else the default of HTTP or HTTPS, else -1. */
    public int port() {
        return explicitPort < 0 ? defaultPort() : explicitPort;
    }

    /** The value of a Host header: the port appears only if it is not the default. */
    public String authority() {
        return (host.contains(":") ? "[" + host.replaceFirst("%.*", "") + "]" : host) + portSuffix();
    }

    /** Scheme, host and port. */
    public String origin() {
        return scheme + "://" + (host.contains(":") ? "[" + host.replace("%", "%25") + "]" : host) + portSuffix();
    }

    /** Path and query, as sent in a request line. */
    public String requestTarget() {
        return path + query;
    }

    /** The Authorization header for the URL's credentials, if it has any. */
    public Optional<String> basicAuthorization() {
        if (userInfo.isEmpty()) {
            return Optional.empty();
        }
        byte[] pair = PercentEncoding.decodeBytes(userInfo.contains(":") ? userInfo : userInfo + ":");
        return Optional.of("Basic " + Base64.getEncoder().encodeToString(pair));
    }

    /** Resolves a reference such as a Location header. This URL's credentials are not carried over. */
    public Url resolve(String reference) {
        String to = clean(reference);
        if (to.matches("[A-Za-z][A-Za-z0-9+.-]*:.*")) {
            return parse(to);
        }
        if (to.startsWith("/")) {
            return parse((to.startsWith("//") ? scheme + ":" : origin()) + to);
        }
        if (to.isEmpty() || to.startsWith("#")) {
            return parse(toString());
        }
        return parse(origin() + (to.startsWith("?") ? path : path.substring(0, path.lastIndexOf('/') + 1)) + to);
    }

    /** The origin only, for URLs whose path is a secret. */
    public String masked() {
        return origin() + "/***";
    }

    /** Without credentials. {@link URI#getHost} is null for names that the JDK rejects, such as {@code web_app}. */
    public URI toUri() {
        String target = requestTarget().replaceAll("%(?!\\p{XDigit}{2})", "%25");
        return URI.create(origin().replace("%25", "%") + PercentEncoding.encode(target, "[]|^`{}\\"));
    }

    /** The complete URL, including credentials. */
    public String withCredentials() {
        return userInfo.isEmpty()
                ? toString()
                : scheme + "://" + userInfo + "@" + toString().substring(scheme.length() + 3);
    }

    /** The normalized URL without credentials. */
    @Override
    public String toString() {
        return origin() + requestTarget();
    }

    private String portSuffix() {
        return port() == defaultPort() ? "" : ":" + port();
    }

    private int defaultPort() {
        return switch (scheme) {
            case "http" -> 80;
            case "https" -> 443;
            default -> -1;
        };
    }

    private static String clean(String text) {
        if (text.length() > LENGTH_MAX) {
            throw new IllegalArgumentException("the URL is longer than " + LENGTH_MAX + " characters");
        }
        if (text.indexOf('\uFFFD') >= 0) {
            throw new IllegalArgumentException(
                    "the URL has characters that could not be decoded; use a UTF-8 locale or percent-encode them");
        }
        return IGNORED.matcher(text).replaceAll("");
    }

    private static Matcher match(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "the URL has an invalid host; write an IPv6 address in brackets, such as [::1]");
        }
        return matcher;
    }

    private static int parsePort(String text) {
        if (text.isEmpty()) {
            return -1;
        }
        if (!text.matches("0*[1-9]\\d{0,4}") || Integer.parseInt(text) > 65_535) {
            throw new IllegalArgumentException("the port must be a number from 1 to 65535");
        }
        return Integer.parseInt(text);
    }

    private static String normalizePath(String written) {
        String[] segments = written.split("[/\\\\]", -1);
        Deque<String> kept = new ArrayDeque<>();
        for (int i = 1; i < segments.length; i++) {
            String decoded = PercentEncoding.decode(segments[i]);
            if (decoded.equals("..")) {
                kept.pollLast();
            }
            if (!decoded.equals(".") && !decoded.equals("..")) {
                kept.add(PercentEncoding.encode(segments[i], "\"<>`{}"));
            } else if (i == segments.length - 1) {
                kept.add("");
            }
        }
        return "/" + String.join("/", kept);
    }
}
