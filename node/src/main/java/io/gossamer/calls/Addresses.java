package io.gossamer.calls;

import io.gossamer.core.os.sockets.HostAddress;
import io.netty.util.NetUtil;
import java.net.InetAddress;

/** Addresses as text. None is ever looked up. */
final class Addresses {
    private Addresses() {}

    /** The one spelling of an address, or an empty string if it is none. */
    static String canonical(String address) {
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(address);
        return literal == null
                ? ""
                : NetUtil.toAddressString(HostAddress.of(literal).toInetAddress());
    }

    static boolean isLoopback(String canonical) {
        return canonical.startsWith("127.") || canonical.equals("::1");
    }
}
