package io.gossamer.core.os.sockets;

import org.jspecify.annotations.NullMarked;

/**
 * A Unix stream socket, as the kernel lists it.
 *
 * @param path of a listener, and of the connections that it accepted; otherwise empty
 * @param peer the inode of the other end; 0 if that has closed or is not accepted yet
 * @param uid -1 before Linux 5.3
 */
@NullMarked
public record UnixSocket(boolean listening, String path, long inode, long peer, int queued, int backlog, int uid) {}
