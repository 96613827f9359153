package io.gossamer.calls.wire;

import org.jspecify.annotations.Nullable;

/** Finds the connects that a client follows with one to the server's address of the other family (RFC 8305). The two are one attempt. */
final class Fallbacks {
    /** The latest connects of IPv4 and of IPv6. Their number is a power of two. */
    private static final int KEPT = 32;

    private final @Nullable Connection[] ipv4 = new Connection[KEPT];
    private final @Nullable Connection[] ipv6 = new Connection[KEPT];
    private int nextIpv4;
    private int nextIpv6;

    void add(Connection connect) {
        boolean isIpv4 = connect.isIpv4();
        @Nullable Connection[] others = isIpv4 ? ipv6 : ipv4;
        int next = isIpv4 ? nextIpv6 : nextIpv4;
        for (int age = 1; age <= KEPT; age++) {
            Connection earlier = others[(next - age) & (KEPT - 1)];
            if (earlier == null) {
                break;
            }
            // A client that fails with both families has failed once, however soon it tries again.
            if (earlier.giveWayTo(connect)) {
                return;
            }
        }
        if (isIpv4) {
            ipv4[nextIpv4++ & (KEPT - 1)] = connect;
        } else {
            ipv6[nextIpv6++ & (KEPT - 1)] = connect;
        }
    }
}
