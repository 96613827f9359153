package io.gossamer.model;

/**
 * Host and port. The host is an IP literal without brackets, or a DNS name where a person typed one; only
 * {@link #toString} adds the brackets that an IPv6 literal needs before a port.
 */
public record Endpoint(String host, int port) {
    private static final int IPV6_GROUPS = 8;

    public Endpoint {
        if (host.isBlank() || host.length() > 253 || host.indexOf('[') >= 0) {
            throw new IllegalArgumentException("not a host: '" + host + "'");
        }
        if (port < 0 || port > 65535) {
            throw new IllegalArgumentException("not a port: " + port);
        }
    }

    /**
     * Reads {@code host}, {@code host:port}, {@code [v6]} or {@code [v6]:port}; a bare IPv6 literal has no port, and no other host
     * has a colon.
     * Throws IllegalArgumentException with a sentence for a person.
     */
    public static Endpoint parse(String text, int defaultPort) {
        String trimmed = text.trim();
        if (trimmed.startsWith("[")) {
            int close = trimmed.indexOf(']');
            if (close < 0) {
                throw new IllegalArgumentException("'" + text + "' has no closing bracket");
            }
            String rest = trimmed.substring(close + 1);
            if (!rest.isEmpty() && !rest.startsWith(":")) {
                throw new IllegalArgumentException("'" + text + "': only :PORT may follow the bracket");
            }
            return new Endpoint(
                    ipv6(trimmed.substring(1, close), text),
                    rest.isEmpty() ? defaultPort : parsePort(rest.substring(1), text));
        }
        int first = trimmed.indexOf(':');
        if (first < 0) {
            return new Endpoint(trimmed, defaultPort);
        }
        if (first != trimmed.lastIndexOf(':')) {
            return new Endpoint(ipv6(trimmed, text), defaultPort);
        }
        return new Endpoint(trimmed.substring(0, first), parsePort(trimmed.substring(first + 1), text));
    }

    private static String ipv6(String host, String whole) {
        String[] halves = host.replaceFirst("%.+", "").split("::", -1); // of fe80::1%eth0 without the interface
        int groups = 0;
        for (String half : halves) {
            groups += half.isEmpty() ? 0 : groups(half);
        }
        if (halves.length > 2 || (halves.length == 2 ? groups >= IPV6_GROUPS : groups != IPV6_GROUPS)) {
            throw new IllegalArgumentException("'" + whole + "': only an IPv6 address has several colons or brackets");
        }
        return host;
    }

    /** Of 16 bits each; more than an address has where one is none. */
    private static int groups(String half) {
        int groups = 0;
        for (String group : half.split(":", -1)) {
            boolean isIpv4 = group.matches("\\d{1,3}(\\.\\d{1,3}){3}"); // ::ffff:10.0.0.1
            groups += isIpv4 ? 2 : group.matches("[0-9a-fA-F]{1,4}") ? 1 : IPV6_GROUPS + 1;
        }
        return groups;
    }

    private static int parsePort(String digits, String whole) {
        try {
            int port = Integer.parseInt(digits);
            if (port > 0 && port <= 65535) {
                return port;
            }
        } catch (NumberFormatException notANumber) {
            // said below, with the whole text
        }
        throw new IllegalArgumentException("'" + whole + "': the port must be a number from 1 to 65535");
    }

    public Endpoint withPort(int otherPort) {
        return new Endpoint(host, otherPort);
    }

    /** Written out, like {@link #hashCode}: endpoints are keys of every packet's look-ups. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Endpoint endpoint && endpoint.port == port && endpoint.host.equals(host);
    }

    @Override
    public int hashCode() {
        return 31 * host.hashCode() + port;
    }

    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
