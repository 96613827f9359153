package io.gossamer.calls.wire;

import io.gossamer.calls.protocol.Segment;
import io.gossamer.core.os.sockets.HostAddress;

/** The headers of the packet that is being read. One instance serves all packets. */
public final class Packet {
    static final int FIN = 1;
    static final int SYN = 2;
    static final int RST = 4;
    static final int ACK = 16;

    private static final int ICMP = 1;
    private static final int TCP = 6;
    private static final int UDP = 17;
    private static final int ICMP_V6 = 58;
    private static final int IPV4_HEADER = 20;
    private static final int IPV6_HEADER = 40;
    private static final int TCP_HEADER = 20;
    private static final int SHORT_HEADER = 8;
    private static final int NO_OPTION = 1;
    private static final int WINDOW_SCALE = 3;
    private static final int WINDOW_SCALE_MAX = 14;
    private static final int TIMESTAMPS = 8;
    private static final long PADDED_TIMESTAMPS = 0x0101_080a;
    private static final long MAPPED = 0xffff_0000_0000L;

    enum Kind {
        TCP,
        UDP,
        /** An ICMP message. The other fields are those of the packet that it quotes. */
        PORT_UNREACHABLE,
        HOST_UNREACHABLE
    }

    /** Its addresses and ports, as the key of a table. */
    final Tuple tuple = new Tuple();

    Kind kind = Kind.TCP;
    boolean quotesTcp;
    int sequence;
    int acknowledged;
    int flags;
    /** Of its data, as sent. */
    int length;

    long micros;

    /** The identification of IPv4 or the flow label of IPv6. Address translation leaves it alone. */
    int mark;

    int hopLimit;

    private final Segment all = new Segment();
    private final Segment data = new Segment();
    private byte[] bytes = {};
    private int offset;
    private int protocol;
    private int end;
    private int dataOffset;
    private int headerOffset;

    /**
     * Returns false for anything but a whole header of TCP, UDP or an unreachable destination.
     *
     * @param start of the IP header
     * @param wireLength its length before it was cut
     */
    public boolean parse(byte[] packet, int start, int captured, int wireLength, long atMicros) {
        bytes = packet;
        micros = atMicros;
        offset = start;
        all.set(packet, start, captured, wireLength, false);
        int at = readIp(0);
        if (at < 0 || at + SHORT_HEADER > captured) {
            return false;
        }
        if (protocol == ICMP || protocol == ICMP_V6) {
            return readUnreachable(at);
        }
        readPorts(at);
        headerOffset = at;
        kind = protocol == TCP ? Kind.TCP : Kind.UDP;
        acknowledged = (int) all.u32(at + 8);
        flags = all.u8(at + 13);
        dataOffset = at + (protocol == TCP ? 4 * (all.u8(at + 12) >> 4) : SHORT_HEADER);
        length = end - dataOffset;
        return length >= 0 && (protocol == UDP || (protocol == TCP && dataOffset >= at + TCP_HEADER && flags >= 0));
    }

    /** Returns the offset of what follows the header, or -1. */
    private int readIp(int at) {
        int first = all.u8(at);
        int version = first >> 4;
        int header = version == 4 ? 4 * (first & 0xf) : IPV6_HEADER;
        if ((version != 4 && version != 6) || header < IPV4_HEADER || at + header > all.captured()) {
            return -1;
        }
        int stated = all.u16(at + (version == 4 ? 2 : 4));
        // A packet of over 64 KiB, which the network card will split, states no length.
        end = stated == 0 ? all.length() : Math.min(all.length(), at + stated + (version == 4 ? 0 : header));
        protocol = all.u8(at + (version == 4 ? 9 : 6));
        mark = version == 4 ? all.u16(at + 4) : (int) all.u32(at) & 0xf_ffff;
        hopLimit = all.u8(at + (version == 4 ? 8 : 7));
        if (version == 4) {
            tuple.setAddresses(0, MAPPED | all.u32(at + 12), 0, MAPPED | all.u32(at + 16));
            return (all.u16(at + 6) & 0x1fff) == 0 ? at + header : -1;
        }
        tuple.setAddresses(u64(at + 8), u64(at + 16), u64(at + 24), u64(at + 32));
        return at + header;
    }

    private long u64(int at) {
        return all.u32(at) << 32 | all.u32(at + 4);
    }

    private void readPorts(int at) {
        long ports = all.u32(at);
        tuple.setPorts((int) (ports >> 16), (int) ports & 0xffff);
        sequence = (int) all.u32(at + 4);
    }

    private boolean readUnreachable(int at) {
        boolean v4 = protocol == ICMP;
        int code = all.u8(at + 1);
        boolean fragmentationNeeded = v4 && code == 4;
        int quoted = all.u8(at) == (v4 ? 3 : 1) && !fragmentationNeeded ? readIp(at + SHORT_HEADER) : -1;
        if (quoted < 0 || quoted + SHORT_HEADER > all.captured()) {
            return false;
        }
        readPorts(quoted);
        kind = code == (v4 ? 3 : 4) ? Kind.PORT_UNREACHABLE : Kind.HOST_UNREACHABLE;
        quotesTcp = protocol == TCP;
        dataOffset = quoted + SHORT_HEADER;
        length = all.captured() - dataOffset;
        return quotesTcp || protocol == UDP;
    }

    boolean has(int flag) {
        return (flags & flag) != 0;
    }

    /** Before scaling. A recogniser may overwrite this and the options. */
    int window() {
        return all.u16(headerOffset + 14);
    }

    /** The power of two by which a SYN's sender scales its windows, or -1. */
    int windowScale() {
        int at = option(WINDOW_SCALE);
        return at < 0 ? -1 : Math.min(WINDOW_SCALE_MAX, all.u8(at));
    }

    /** The sender's clock, or 0. */
    int timestamp() {
        // Nearly all senders put it first, after two bytes of padding.
        int first = headerOffset + TCP_HEADER;
        int at = dataOffset > first && all.u32(first) == PADDED_TIMESTAMPS ? first + 4 : option(TIMESTAMPS);
        return at < 0 ? 0 : (int) all.u32(at);
    }

    /** The latest timestamp that the sender has received, or 0. */
    int echoedTimestamp() {
        int at = option(TIMESTAMPS);
        return at < 0 ? 0 : (int) all.u32(at + 4);
    }

    /** The offset of its value, or -1. */
    private int option(int wanted) {
        int limit = headerOffset + 4 * (all.u8(headerOffset + 12) >> 4);
        for (int at = headerOffset + TCP_HEADER; at + 2 < limit; ) {
            int type = all.u8(at);
            if (type == wanted) {
                return at + 2;
            }
            at += type <= NO_OPTION ? 1 : Math.max(2, all.u8(at + 1));
        }
        return -1;
    }

    Segment data(boolean startsBurst) {
        int captured = Math.max(0, Math.min(length, all.captured() - dataOffset));
        data.set(bytes, offset + dataOffset, captured, length, startsBurst);
        if (captured == length || all.captured() < WireLimits.CAPTURED_BYTES) {
            return data;
        }
        return switch (all.captured() % WireLimits.MARK_MODULUS) {
            case WireLimits.FINAL_MARK -> data.withEnding(Segment.Ending.FINAL);
            case WireLimits.OTHER_MARK -> data.withEnding(Segment.Ending.OTHER);
            default -> data;
        };
    }

    /** Leaves out the beginning of its data. */
    void skip(int count) {
        dataOffset += count;
        length -= count;
    }

    public Endpoint source() {
        return new Endpoint(new HostAddress(tuple.sourceHigh, tuple.sourceLow), tuple.sourcePort);
    }

    public Endpoint destination() {
        return new Endpoint(new HostAddress(tuple.destinationHigh, tuple.destinationLow), tuple.destinationPort);
    }
}
