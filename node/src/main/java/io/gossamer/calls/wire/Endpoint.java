package io.gossamer.calls.wire;

import io.gossamer.core.os.sockets.HostAddress;

/** One end of a connection. */
public record Endpoint(HostAddress address, int port) {}
