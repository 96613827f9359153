package io.gossamer.calls.wire;

import io.gossamer.core.os.sockets.HostAddress;
import io.gossamer.proto.CallReport;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the kernel says of the host's own network namespace. */
public interface Host {
    /** A socket that has received nothing since it last sent. */
    record Wait(Endpoint local, Endpoint remote, CallReport.Owner owner, long millis) {}

    /** Whether an interface has the address. Those of containers do not count. */
    boolean hasAddress(HostAddress address);

    boolean listensOn(int port);

    /** The client's socket, if it is known. It is asked only for the host's own addresses. */
    CallReport.@Nullable Owner ownerOf(Endpoint client, Endpoint server);

    /** Whether a program still has the client's socket, as after it has closed only its own direction. */
    boolean isHeld(Endpoint client, Endpoint server);

    /** Whether the socket exists, and its program has read all that it has received. */
    boolean hasReadAll(Endpoint local, Endpoint remote);

    /** Whether the socket exists, and its peer has taken all that its program has written. */
    boolean hasSentAll(Endpoint local, Endpoint remote);

    /** For how long the client has received nothing since it last sent. It is 0 if it has, and negative if that is not known. */
    long waitMillis(Endpoint client, Endpoint server);

    /** Of clients and servers alike. */
    List<Wait> waits();
}
