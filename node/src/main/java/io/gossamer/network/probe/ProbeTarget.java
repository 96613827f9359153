package io.gossamer.network.probe;

import io.gossamer.model.Endpoint;
import io.gossamer.model.NodeId;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/** Whom to probe, and where its reflector listens now; the host is an IP literal. */
public record ProbeTarget(NodeId node, Endpoint stamp) {
    /** Empty where it is a name: that would mean to ask a name server, here and now. */
    Optional<InetSocketAddress> address() {
        byte[] literal = NetUtil.createByteArrayFromIpAddressString(stamp.host());
        if (literal == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(new InetSocketAddress(InetAddress.getByAddress(literal), stamp.port()));
        } catch (UnknownHostException impossible) {
            throw new AssertionError("an address must have 4 or 16 bytes", impossible);
        }
    }
}
