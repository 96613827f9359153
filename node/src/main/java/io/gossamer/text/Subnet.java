package io.gossamer.text;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;

/** An IPv4 or IPv6 address range in CIDR notation. */
public record Subnet(InetAddress address, int prefixBits) {
    /** Parses {@code 192.0.2.0/24} or a single address. Never performs a lookup. */
    public static Subnet parse(String text) {
        String[] parts = text.split("/", 2);
        String problem = "'" + text + "' is not an IP address or subnet";
        if (!parts[0].matches("\\d+(\\.\\d+){3}|.*:.*")) {
            throw new IllegalArgumentException(problem);
        }
        try {
            String literal = parts[0].contains(":") && !parts[0].startsWith("[") ? "[" + parts[0] + "]" : parts[0];
            InetAddress address = InetAddress.getByName(HostNames.ofUrl(literal));
            int bits = 8 * address.getAddress().length;
            int prefix = parts.length == 1 ? bits : Integer.parseInt(parts[1]);
            if (prefix >= 0 && prefix <= bits) {
                return new Subnet(address, prefix);
            }
        } catch (UnknownHostException | IllegalArgumentException wrong) {
            throw new IllegalArgumentException(problem, wrong);
        }
        throw new IllegalArgumentException(problem);
    }

    public boolean contains(InetAddress other) {
        byte[] own = address.getAddress();
        byte[] theirs = other.getAddress();
        return own.length == theirs.length
                && new BigInteger(1, own).xor(new BigInteger(1, theirs)).bitLength() <= 8 * own.length - prefixBits;
    }

    @Override
    public String toString() {
        return address.getHostAddress() + "/" + prefixBits;
    }
}
