package io.gossamer.host.programs;

import io.gossamer.network.bandwidth.passive.HostAddress;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * A TCP socket, as the kernel lists it.
 *
 * @param queued of a listener, the connections that wait to be accepted
 * @param backlog of a listener; 0 if unknown
 * @param inode 0 if no process holds the socket, as before it is accepted
 * @param cgroup the id of its creator's control group; 0 if unknown
 * @param progress of a connection, where the kernel tells it
 */
record TcpSocket(
        int state,
        HostAddress local,
        int localPort,
        HostAddress remote,
        int remotePort,
        int queued,
        int backlog,
        int uid,
        long inode,
        long cgroup,
        Progress progress) {
    /**
     * What a connection is waiting for.
     *
     * @param waitMillis for how long its last request has had no reply; 0 if it received last
     * @param unanswered whether it repeats packets that are not acknowledged
     * @param unsentBytes that its peer is ready to receive, but has not acknowledged
     */
    record Progress(int waitMillis, boolean unanswered, int unsentBytes) {
        static final Progress UNKNOWN = new Progress(0, false, 0);
    }

    TcpSocket(
            int state,
            HostAddress local,
            int localPort,
            HostAddress remote,
            int remotePort,
            int queued,
            int backlog,
            int uid,
            long inode,
            long cgroup) {
        this(state, local, localPort, remote, remotePort, queued, backlog, uid, inode, cgroup, Progress.UNKNOWN);
    }

    static final int ESTABLISHED = 1;
    static final int SYN_SENT = 2;
    static final int FIN_WAIT1 = 4;
    static final int TIME_WAIT = 6;
    static final int CLOSE_WAIT = 8;
    static final int LISTEN = 10;

    /** Lists the TCP sockets of one network namespace. */
    interface Source {
        /** @param states one bit per wanted state */
        void list(int states, Consumer<TcpSocket> each) throws IOException;
    }
}
