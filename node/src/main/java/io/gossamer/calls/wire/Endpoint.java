package io.gossamer.calls.wire;

import io.gossamer.core.os.sockets.HostAddress;

/** One end of a connection. */
public record Endpoint(HostAddress address, int port) {
    // A record's own methods are slow without the optimising compiler, which the observer does not have.
    @Override
    public boolean equals(Object object) {
        return object instanceof Endpoint other
                && port == other.port
                && address.low() == other.address.low()
                && address.high() == other.address.high();
    }

    @Override
    public int hashCode() {
        return Tuple.mix(address.high(), address.low(), port);
    }
}
