package io.gossamer.security;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** An IP address or CIDR range, written as text. */
final class AddressRange {
    private AddressRange() {}

    /** Returns the text, or throws IllegalArgumentException. */
    static String validated(String range) {
        parse(range);
        return range;
    }

    static boolean contains(String range, InetAddress address) {
        return parse(range).matches(new InetSocketAddress(address, 0));
    }

    private static IpSubnetFilterRule parse(String range) {
        String[] parts = range.split("/", 2);
        InetAddress base = NetUtil.createInetAddressFromIpAddressString(parts[0]);
        if (base == null || (parts.length == 2 && !parts[1].matches("\\d{1,3}"))) {
            throw new IllegalArgumentException("expected an IP address or a range such as 10.0.0.0/24");
        }
        return new IpSubnetFilterRule(
                base,
                parts.length == 2 ? Integer.parseInt(parts[1]) : Byte.SIZE * base.getAddress().length,
                IpFilterRuleType.ACCEPT);
    }
}
