package io.gossamer.core.outbound;

import io.gossamer.text.HostNames;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Looks up host names without blocking the event loop. */
@FunctionalInterface
public interface Resolver {
    /** Called on the event loop; completes there, with at least one address. */
    CompletableFuture<List<InetAddress>> resolve(String host);

    /**
     * Turns off the JVM's cache of names, which ignores their TTL, unless the operator has configured it. Every connection then asks the
     * host's resolver, as curl does. Has no effect after the process's first lookup.
     */
    static void disableJvmCache() {
        if (Security.getProperty("networkaddress.cache.ttl") == null
                && System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty("networkaddress.cache.ttl", "0");
        }
        // A cached failure loses its reason.
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
    }

    /** The blocking system lookup. Unknown names under {@code .localhost} are loopback (RFC 6761), as in browsers and curl. */
    static List<InetAddress> system(String host) throws UnknownHostException {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException unknown) {
            if (HostNames.withoutFinalDot(host).endsWith(".localhost")) {
                return List.of(NetUtil.LOCALHOST4, NetUtil.LOCALHOST6);
            }
            throw unknown;
        }
    }
}
