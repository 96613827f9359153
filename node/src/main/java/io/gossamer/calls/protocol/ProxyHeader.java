package io.gossamer.calls.protocol;

/** The header of HAProxy's PROXY protocol, which a load balancer sends before the bytes of its client. */
public final class ProxyHeader {
    private static final String SIGNATURE = "\r\n\r\n\0\r\nQUIT\n";

    private ProxyHeader() {}

    /** It is 0 if the first data of a connection does not begin with one. */
    public static int length(Segment data) {
        int length = 0;
        if (data.has(0, "PROXY TCP") || data.has(0, "PROXY UNKNOWN")) {
            length = data.find('\n', 0) + 1;
        } else if (data.has(0, SIGNATURE)) {
            length = SIGNATURE.length() + 4 + data.u16(SIGNATURE.length() + 2);
        }
        return Math.min(length, data.length());
    }
}
