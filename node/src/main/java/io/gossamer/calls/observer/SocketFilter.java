package io.gossamer.calls.observer;

import io.gossamer.calls.wire.WireLimits;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Classic BPF programs, with which the kernel picks the packets that the observer gets. They begin at the IP header. */
final class SocketFilter {
    /** A jump reaches at most 255 instructions ahead, and each port takes two. */
    static final int EXCLUDED_PORTS_MAX = 100;

    static final int INSTRUCTION_BYTES = 8;

    private static final int LOAD_WORD = 0x20;
    private static final int LOAD_HALF = 0x28;
    private static final int LOAD_BYTE = 0x30;
    private static final int LOAD_HALF_AFTER_X = 0x48;
    private static final int LOAD_BYTE_AFTER_X = 0x50;
    private static final int LOAD_LENGTH = 0x80;
    private static final int LOAD_WORD_AFTER_X = 0x40;
    private static final int SET = 0x00;
    private static final int LOAD_MEMORY = 0x60;
    private static final int STORE = 0x02;
    private static final int STORE_X = 0x03;
    private static final int SET_X_FROM_MEMORY = 0x61;
    private static final int SET_X = 0x01;
    private static final int SET_X_TO_IPV4_HEADER = 0xb1;
    private static final int COPY_TO_X = 0x07;
    private static final int ADD = 0x04;
    private static final int SUBTRACT = 0x14;
    private static final int ADD_X = 0x0c;
    private static final int AND = 0x54;
    private static final int SHIFT_RIGHT = 0x74;
    private static final int IF_EQUAL = 0x15;
    private static final int IF_ABOVE = 0x25;
    private static final int IF_ABOVE_X = 0x2d;
    private static final int IF_AT_LEAST = 0x35;
    private static final int IF_ANY_BIT = 0x45;
    private static final int RETURN = 0x06;
    private static final int RETURN_RESULT = 0x16;

    /** Places in the filter's memory. */
    private static final int TRANSPORT_OFFSET = 0;

    private static final int CUT_LENGTH = 1;

    /** What the kernel knows of a packet, at offsets below zero. */
    private static final int ETHER_TYPE = -0x1000;

    private static final int PACKET_TYPE = ETHER_TYPE + 4;
    private static final int DEVICE_TYPE = ETHER_TYPE + 28;
    private static final int OUTGOING = 4;
    private static final int LOOPBACK = 772;

    private static final String NEXT = "";
    private static final String KEEP = "keep";
    private static final String DROP = "drop";

    private record Instruction(int code, int operand, String ifTrue, String ifFalse) {}

    private final List<Instruction> instructions = new ArrayList<>();
    private final Map<String, Integer> labels = new HashMap<>();

    private SocketFilter() {}

    /**
     * Keeps TCP packets with data, SYN, FIN or RST, DNS over UDP, and ICMP's unreachable destinations.
     *
     * @param wholeBytes the length up to which the packets of {@code wholePorts} are not cut
     */
    static SocketFilter forCalls(Collection<Integer> excludedPorts, Collection<Integer> wholePorts, int wholeBytes) {
        SocketFilter filter = new SocketFilter();
        // The kernel wants memory to be set on every path, even on one that has returned.
        filter.add(STORE_X, TRANSPORT_OFFSET);
        // On loopback, each packet that goes out also comes in.
        filter.add(LOAD_WORD, PACKET_TYPE).jump(IF_EQUAL, OUTGOING, NEXT, "ip");
        filter.add(LOAD_WORD, DEVICE_TYPE).jump(IF_EQUAL, LOOPBACK, DROP, NEXT);
        filter.label("ip").loadProtocol();
        filter.jump(IF_EQUAL, 6, "tcp", NEXT).jump(IF_EQUAL, 17, "udp", NEXT).jump(IF_EQUAL, 1, NEXT, "icmp6");
        filter.add(LOAD_BYTE_AFTER_X, 0).jump(IF_EQUAL, 3, KEEP, DROP);
        filter.label("icmp6").jump(IF_EQUAL, 58, NEXT, DROP);
        filter.add(LOAD_BYTE_AFTER_X, 0).jump(IF_EQUAL, 1, KEEP, DROP);
        String dns = excludedPorts.contains(53) ? DROP : KEEP;
        filter.label("udp").add(LOAD_HALF_AFTER_X, 0).jump(IF_EQUAL, 53, dns, NEXT);
        filter.add(LOAD_HALF_AFTER_X, 2).jump(IF_EQUAL, 53, dns, DROP);
        filter.label("tcp").jumpIfPort(excludedPorts, DROP);
        filter.add(STORE_X, TRANSPORT_OFFSET).add(LOAD_BYTE_AFTER_X, 13).jump(IF_ANY_BIT, 7, "cut", NEXT);
        filter.add(LOAD_BYTE_AFTER_X, 12).add(AND, 0xf0).add(SHIFT_RIGHT, 2).add(ADD_X, 0);
        filter.add(COPY_TO_X, 0).add(LOAD_LENGTH, 0).jump(IF_ABOVE_X, 0, "cut", DROP);
        filter.finish().label("cut").cut(wholePorts, wholeBytes);
        return filter;
    }

    /** Returns how much of a TCP packet is captured. That length also tells how a cut packet ends; see {@link WireLimits#FINAL_MARK}. */
    private void cut(Collection<Integer> wholePorts, int wholeBytes) {
        add(LOAD_LENGTH, 0).jump(IF_ABOVE, WireLimits.CAPTURED_BYTES + WireLimits.FINAL_MARK, NEXT, "whole");
        add(SET_X_FROM_MEMORY, TRANSPORT_OFFSET).jumpIfPort(wholePorts, "whole port");
        add(SET, WireLimits.CAPTURED_BYTES).jump(IF_AT_LEAST, 0, "ending", "ending");
        label("whole port").add(LOAD_LENGTH, 0).jump(IF_ABOVE, wholeBytes, NEXT, "whole");
        add(SET, WireLimits.LONG_CAPTURED_BYTES);
        label("ending")
                .add(STORE, CUT_LENGTH)
                .add(LOAD_LENGTH, 0)
                .add(SUBTRACT, 16)
                .add(COPY_TO_X, 0);
        add(LOAD_WORD_AFTER_X, 12).jump(IF_EQUAL, 0x0d0a_0d0a, "final", NEXT);
        // FastCGI's END_REQUEST has the version 1, the type 3, and eight bytes without padding.
        add(LOAD_HALF_AFTER_X, 0).jump(IF_EQUAL, 0x0103, NEXT, "other");
        add(LOAD_WORD_AFTER_X, 4).jump(IF_EQUAL, 0x0008_0000, "final", "other");
        label("final")
                .add(LOAD_MEMORY, CUT_LENGTH)
                .add(ADD, WireLimits.FINAL_MARK)
                .add(RETURN_RESULT, 0);
        label("other")
                .add(LOAD_MEMORY, CUT_LENGTH)
                .add(ADD, WireLimits.OTHER_MARK)
                .add(RETURN_RESULT, 0);
        label("whole").add(RETURN, WireLimits.WHOLE_BYTES);
    }

    /** Keeps the SYNs that leave an interface. */
    static SocketFilter forConnects(Collection<Integer> excludedPorts) {
        SocketFilter filter = new SocketFilter();
        filter.add(LOAD_WORD, PACKET_TYPE).jump(IF_EQUAL, OUTGOING, NEXT, DROP).loadProtocol();
        filter.jump(IF_EQUAL, 6, NEXT, DROP).add(LOAD_BYTE_AFTER_X, 13).add(AND, 0x12);
        filter.jump(IF_EQUAL, 2, NEXT, DROP).jumpIfPort(excludedPorts, DROP);
        return filter.finish();
    }

    /** Loads the number of the transport protocol, and sets X to the start of its header. */
    private void loadProtocol() {
        add(LOAD_WORD, ETHER_TYPE).jump(IF_EQUAL, 0x0800, NEXT, "ipv6");
        add(LOAD_HALF, 6).jump(IF_ANY_BIT, 0x1fff, DROP, NEXT);
        add(SET_X_TO_IPV4_HEADER, 0).add(LOAD_BYTE, 9).jump(IF_AT_LEAST, 0, "transport", "transport");
        label("ipv6").jump(IF_EQUAL, 0x86dd, NEXT, DROP).add(SET_X, 40).add(LOAD_BYTE, 6);
        label("transport");
    }

    private void jumpIfPort(Collection<Integer> ports, String label) {
        for (int offset = 0; offset <= 2 && !ports.isEmpty(); offset += 2) {
            add(LOAD_HALF_AFTER_X, offset);
            ports.forEach(port -> jump(IF_EQUAL, port, label, NEXT));
        }
    }

    private SocketFilter finish() {
        return label(KEEP).add(RETURN, WireLimits.CAPTURED_BYTES).label(DROP).add(RETURN, 0);
    }

    private SocketFilter add(int code, int operand) {
        return jump(code, operand, NEXT, NEXT);
    }

    private SocketFilter jump(int code, int operand, String ifTrue, String ifFalse) {
        instructions.add(new Instruction(code, operand, ifTrue, ifFalse));
        return this;
    }

    private SocketFilter label(String name) {
        labels.put(name, instructions.size());
        return this;
    }

    int size() {
        return instructions.size();
    }

    /** Writes an array of {@code struct sock_filter}. */
    void writeTo(ByteBuffer program) {
        for (int i = 0; i < instructions.size(); i++) {
            Instruction each = instructions.get(i);
            program.putShort((short) each.code())
                    .put((byte) (labels.getOrDefault(each.ifTrue(), i + 1) - i - 1))
                    .put((byte) (labels.getOrDefault(each.ifFalse(), i + 1) - i - 1))
                    .putInt(each.operand());
        }
    }
}
