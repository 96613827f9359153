package io.gossamer.calls.wire;

import io.gossamer.core.os.sockets.HostAddress;
import io.gossamer.proto.CallReport;
import org.jspecify.annotations.Nullable;

/** What the kernel says of the host's own network namespace. */
public interface Host {
    /** Whether an interface has the address. Those of containers do not count. */
    boolean hasAddress(HostAddress address);

    boolean listensOn(int port);

    /** The client's socket, if it is known. It is asked only for the host's own addresses. */
    CallReport.@Nullable Owner ownerOf(Endpoint client, Endpoint server);
}
