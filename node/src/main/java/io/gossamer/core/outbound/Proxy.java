package io.gossamer.core.outbound;

import io.gossamer.text.HostNames;
import io.gossamer.text.PercentEncoding;
import io.gossamer.text.Subnet;
import io.gossamer.text.Url;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.proxy.HttpProxyHandler;
import io.netty.handler.proxy.ProxyHandler;
import io.netty.handler.proxy.Socks5ProxyHandler;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An HTTP or SOCKS5 proxy. The proxy resolves the destination's name. */
public record Proxy(Url url) {
    public Proxy {
        if (!List.of("http", "socks5", "socks5h").contains(url.scheme())) {
            throw new IllegalArgumentException("a proxy URL must start with http:// or socks5://");
        }
    }

    /** Parses {@code [scheme://][user:password@]host[:port]}; the default scheme is HTTP. */
    public static Proxy parse(String text) {
        return new Proxy(Url.parse(Url.hasScheme(text) ? text : "http://" + text));
    }

    /**
     * The proxy that {@code http_proxy}, {@code https_proxy} and {@code no_proxy} (in either case) select for a URL. Loopback is
     * never proxied.
     */
    public static Optional<Proxy> fromEnvironment(Map<String, String> environment, Url to) {
        String proxy = variable(environment, to.scheme() + "_proxy");
        return proxy.isEmpty() || isExempt(variable(environment, "no_proxy"), to)
                ? Optional.empty()
                : Optional.of(parse(proxy));
    }

    /**
     * Whether a URL is on loopback or in a {@code no_proxy} list. Its entries are {@code *}, subnets, or addresses and domains with an
     * optional port. A domain includes its subdomains. Any other entry matches nothing.
     */
    public static boolean isExempt(String noProxy, Url to) {
        String entries = "localhost,127.0.0.0/8,::1," + noProxy.toLowerCase(Locale.ROOT);
        return Stream.of(entries.split("[,\\s]+")).anyMatch(entry -> exempts(entry, to));
    }

    /** An empty variable counts as not set. */
    private static String variable(Map<String, String> environment, String name) {
        String value = environment.getOrDefault(name, "");
        return (value.isBlank() ? environment.getOrDefault(name.toUpperCase(Locale.ROOT), "") : value).strip();
    }

    private static boolean exempts(String written, Url to) {
        String entry =
                written.replaceFirst("^([^:]*|\\[.*]):" + to.port() + "$", "$1").replaceAll("[\\[\\]]", "");
        String suffix = "." + HostNames.withoutFinalDot(entry.replaceFirst("^\\*?\\.?", ""));
        if (entry.equals("*") || ("." + HostNames.withoutFinalDot(to.host())).endsWith(suffix)) {
            return true;
        }
        try {
            return HostNames.isAddress(to.host())
                    && Subnet.parse(entry).contains(Subnet.parse(to.host()).address());
        } catch (IllegalArgumentException notASubnet) {
            return false;
        }
    }

    boolean isHttp() {
        return url.scheme().equals("http");
    }

    int port() {
        return url.port() < 0 ? 1080 : url.port();
    }

    void authorize(HttpHeaders headers) {
        url.basicAuthorization().ifPresent(value -> headers.set("Proxy-Authorization", value));
    }

    ProxyHandler tunnel(InetSocketAddress address) {
        if (isHttp()) {
            HttpHeaders headers = new DefaultHttpHeaders();
            authorize(headers);
            return new HttpProxyHandler(address, headers);
        }
        String[] login = url.userInfo().split(":", 2);
        return new Socks5ProxyHandler(
                address, PercentEncoding.decode(login[0]), login.length > 1 ? PercentEncoding.decode(login[1]) : "");
    }
}
