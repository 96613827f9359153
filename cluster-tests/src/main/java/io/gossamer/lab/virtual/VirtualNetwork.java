package io.gossamer.lab.virtual;

import io.gossamer.lab.fabric.Fabric;
import io.gossamer.lab.fabric.Layout;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Sends UDP packets through a {@link Fabric} and returns their fate at once. */
record VirtualNetwork(Layout layout, Fabric fabric) {
    static final int TTL = 64;
    private static final int PACKET_BYTES = 72;

    /** What came out: the packet, or a router's ICMP message about it. */
    record Delivery(long atNanos, int ttl, int source) {}

    Optional<Delivery> send(long nowNanos, int from, int to, int sourcePort, int destinationPort, int ttl) {
        ByteBuffer packet = ByteBuffer.allocate(PACKET_BYTES)
                .put(0, (byte) 0x45)
                .putShort(2, (short) PACKET_BYTES)
                .put(8, (byte) ttl)
                .put(9, (byte) 17)
                .position(12);
        packet.putInt(layout.outsideAddress(from)).putInt(layout.outsideAddress(to));
        packet.putShort((short) sourcePort).putShort((short) destinationPort);
        List<Delivery> out = new ArrayList<>(1);
        fabric.offer(
                nowNanos,
                from,
                packet.array(),
                PACKET_BYTES,
                (host, bytes, length, atNanos) -> out.add(
                        new Delivery(atNanos, bytes[8], ByteBuffer.wrap(bytes).getInt(12))));
        return out.stream().findFirst();
    }
}
