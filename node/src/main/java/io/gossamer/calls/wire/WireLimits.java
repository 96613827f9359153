package io.gossamer.calls.wire;

/** The limits and durations of the observer's tables. Durations are in microseconds. */
public final class WireLimits {
    /** Of each packet, with its headers. A status and its reason fit, and copying more slows the applications. */
    public static final int CAPTURED_BYTES = 640;

    /** The same on the {@link WholePorts}, and there of a packet that is too long. */
    public static final int WHOLE_BYTES = 65_600;

    public static final int LONG_CAPTURED_BYTES = 2_048;

    /**
     * A filter can tell the observer nothing but a length. So it adds one of these to that of a cut packet, which is otherwise a multiple
     * of {@link #MARK_MODULUS}, to say {@linkplain io.gossamer.calls.protocol.Segment.Ending how the packet ends}.
     */
    public static final int FINAL_MARK = 2;

    public static final int OTHER_MARK = 1;
    static final int MARK_MODULUS = 64;

    /** Each takes two instructions of the filter. */
    static final int WHOLE_PORTS_MAX = 64;

    /** The clients whose waits are taken from the kernel at the start. Each is looked up in every window. */
    static final int EARLIER_WAITS_MAX = 100;

    /** The names of one address that are taken from requests. */
    static final int ADDRESS_NAMES_MAX = 64;

    /** Connections, of which each translated address counts again. */
    public static final int CONNECTIONS_MAX = 20_000;

    /** Of those, the ones that have carried no data. A flood of connects thus leaves room for calls. */
    static final int SILENT_CONNECTIONS_MAX = 5_000;

    /** The open streams of HTTP/2, in all and on one connection. */
    static final int STREAMS_MAX = 20_000;

    static final int CONNECTION_STREAMS_MAX = 5_000;

    /** The rows of one report. */
    public static final int ROWS_MAX = 2_000;

    /** With more rows than this, new ones merge the sockets of one owner and the clients of one server. */
    static final int DETAILED_ROWS_MAX = 1_000;

    /** Rows of servers that have never answered. A port scan has thousands. */
    static final int UNKNOWN_SERVER_ROWS_MAX = 200;

    /** Clients with a public address that have a row of their own, for each server. Hosts of the mesh may be among them. */
    static final int PUBLIC_CLIENTS_MAX = 16;

    /** Servers and names that are remembered, each. */
    static final int SERVERS_MAX = 4_096;

    static final int LOOKUPS_MAX = 4_096;

    /** A longer name that is looked up is left out, because it is more likely to carry data than to name a server. */
    static final int NAME_LENGTH_MAX = 128;

    /** Web servers whose routes are learnt. Calls to others are named by their method alone. */
    static final int SITES_MAX = 128;

    /** For each of them, the paths that have succeeded, but not yet often enough to be routes. */
    static final int ROUTE_CANDIDATES_MAX = 200;

    /** The failures of one window whose text is looked at. */
    static final int TEXTS_MAX = 500;

    /** The calls of one pipeline that keep their names. They are the bits of an {@code int}. */
    static final int PIPELINE_MAX = Integer.SIZE;

    /** A port's packets are captured whole for this long after a call has needed it. */
    static final long WHOLE_PORT_IDLE = 3_600_000_000L;

    /** A client that has closed its direction is taken to listen for this long, unless the kernel says that it still does. */
    static final long HALF_CLOSE = 60_000_000;

    /** The kernel is asked about a connection for this long after its last packet, if later ones may have been missed. */
    static final long WAIT_SEARCH = 10_000_000;

    /** A path becomes a route only by its successes within this time. */
    static final long ROUTE_LEARNING = 600_000_000;

    /** The socket of a connection is looked up again for this long after each packet, until it is found. */
    static final long OWNER_SEARCH = 4_000_000;

    /** Two SYNs have then had no answer, which the loss of one packet does not explain. */
    static final long CONNECT_TIMEOUT = 2_500_000;

    static final long LOOKUP_TIMEOUT = 3_000_000;

    /** The copies of a packet on several interfaces come within this time. A later one was sent again. */
    static final long COPY = 100_000;

    /** Hardly any client has a smaller receive buffer. */
    static final int BUFFERED_BYTES = 16_384;

    /** A shorter gap in the body of a reply is no pause. */
    static final long BODY_PAUSE = 50_000;

    /** A server that limits the rate of a download pauses for less than this. */
    static final long DOWNLOAD_STALL = 5_000_000;

    /** A side that has been quiet for this long has finished speaking. */
    static final long PAUSE = 200_000;

    /** A connection that closes this soon after the client's last words was ended by them. */
    static final long GOODBYE = 50_000;

    /** A connection that is older than this is looked up by its own socket. */
    static final long SHORT_LIFE = 1_000_000;

    /** A stream stops waiting after this time if its answer could have been in bytes that were not captured. */
    static final long UNSEEN_ANSWER = 600_000_000;

    /** A connection that is idle for this long is forgotten, and found again with its next packet. */
    static final long IDLE = 900_000_000;

    /** The same while a call waits on it. A hang sends no packets, and must not seem to end. */
    static final long IDLE_WHILE_WAITING = 86_400_000_000L;

    /** That of an idle connection while the table is nearly full. */
    static final long IDLE_WHEN_FULL = 20_000_000;

    private WireLimits() {}
}
