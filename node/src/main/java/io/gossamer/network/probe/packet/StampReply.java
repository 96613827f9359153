package io.gossamer.network.probe.packet;

import io.gossamer.network.measure.PathSigns;
import io.gossamer.wire.stamp.StampExtensions;
import io.gossamer.wire.stamp.StampPacket;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A reply and what it and its packet say of the path.
 *
 * @param lateNanos how long after T1 its request left, by the kernel's stamp; empty where there is none
 * @param before when the session's reply before this one really left; empty where that was not asked, or is not known
 */
public record StampReply(
        StampPacket.Reply packet, PathSigns signs, OptionalLong lateNanos, Optional<StampExtensions.Departure> before) {
    public StampReply(StampPacket.Reply packet, PathSigns signs) {
        this(packet, signs, OptionalLong.empty(), Optional.empty());
    }

    /** The same with what the kernel says of its request. */
    public StampReply departed(OptionalLong late) {
        return new StampReply(packet, signs, late, before);
    }

    /** For how long the two hosts held the probe: T3 − T2, and what lay between T1 and its departure. */
    public long heldNanos() {
        return packet.heldNanos() + lateNanos.orElse(0);
    }
}
