package io.gossamer.core.os.sockets;

import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * A TCP socket, as the kernel lists it.
 *
 * @param queued of a listener, the connections that wait to be accepted
 * @param backlog of a listener; 0 if unknown
 * @param inode 0 if no process holds the socket, as before it is accepted
 * @param cgroup the id of its creator's control group; 0 if unknown
 * @param progress of a connection, where the kernel tells it
 */
@NullMarked
public record TcpSocket(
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
    public record Progress(int waitMillis, boolean unanswered, int unsentBytes) {
        static final Progress UNKNOWN = new Progress(0, false, 0);
    }

    public TcpSocket(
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

    public static final int ESTABLISHED = 1;
    public static final int SYN_SENT = 2;
    public static final int FIN_WAIT1 = 4;
    public static final int TIME_WAIT = 6;
    public static final int CLOSE_WAIT = 8;
    public static final int LISTEN = 10;

    /** Lists the TCP sockets of one network namespace. */
    public interface Source {
        /** @param states one bit per wanted state */
        void list(int states, Consumer<TcpSocket> each) throws IOException;
    }
}
