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
    private static final int SET_X = 0x01;
    private static final int SET_X_TO_IPV4_HEADER = 0xb1;
    private static final int COPY_TO_X = 0x07;
    private static final int ADD_X = 0x0c;
    private static final int AND = 0x54;
    private static final int SHIFT_RIGHT = 0x74;
    private static final int IF_EQUAL = 0x15;
    private static final int IF_ABOVE_X = 0x2d;
    private static final int IF_AT_LEAST = 0x35;
    private static final int IF_ANY_BIT = 0x45;
    private static final int RETURN = 0x06;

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

    /** Keeps TCP packets with data, SYN, FIN or RST, DNS over UDP, and ICMP's unreachable destinations. */
    static SocketFilter forCalls(Collection<Integer> excludedPorts) {
        SocketFilter filter = new SocketFilter();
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
        filter.label("tcp").exclude(excludedPorts);
        filter.add(LOAD_BYTE_AFTER_X, 13).jump(IF_ANY_BIT, 7, KEEP, NEXT);
        filter.add(LOAD_BYTE_AFTER_X, 12).add(AND, 0xf0).add(SHIFT_RIGHT, 2).add(ADD_X, 0);
        filter.add(COPY_TO_X, 0).add(LOAD_LENGTH, 0).jump(IF_ABOVE_X, 0, KEEP, DROP);
        return filter.finish();
    }

    /** Keeps the SYNs that leave an interface. */
    static SocketFilter forConnects(Collection<Integer> excludedPorts) {
        SocketFilter filter = new SocketFilter();
        filter.add(LOAD_WORD, PACKET_TYPE).jump(IF_EQUAL, OUTGOING, NEXT, DROP).loadProtocol();
        filter.jump(IF_EQUAL, 6, NEXT, DROP).add(LOAD_BYTE_AFTER_X, 13).add(AND, 0x12);
        filter.jump(IF_EQUAL, 2, NEXT, DROP).exclude(excludedPorts);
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

    private void exclude(Collection<Integer> ports) {
        for (int offset = 0; offset <= 2 && !ports.isEmpty(); offset += 2) {
            add(LOAD_HALF_AFTER_X, offset);
            ports.forEach(port -> jump(IF_EQUAL, port, DROP, NEXT));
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
