package io.gossamer.calls.observer;

import io.gossamer.core.os.libc.LibC;
import io.gossamer.core.os.libc.NativeBlock;

/** A netlink socket on which the kernel announces the addresses that interfaces gain and lose (rtnetlink(7)). It needs no privilege. */
final class AddressChanges implements AutoCloseable {
    private static final short AF_NETLINK = 16;
    private static final int RAW_NONBLOCKING = 3 | 0x800 | 0x80000;
    private static final int NETLINK_ROUTE = 0;
    private static final int ADDRESS_GROUPS = 0x10 | 0x100;
    private static final int ADDRESS_BYTES = 12;

    /** It is negative if the kernel has no such socket. Nothing then seems to change. */
    final int fd = LibC.socket(AF_NETLINK, RAW_NONBLOCKING, NETLINK_ROUTE);

    private final NativeBlock scratch = NativeBlock.of(ADDRESS_BYTES);

    AddressChanges() {
        scratch.bytes().put(0, new byte[ADDRESS_BYTES]).putShort(0, AF_NETLINK).putInt(8, ADDRESS_GROUPS);
        LibC.bind(fd, scratch.address(), ADDRESS_BYTES);
    }

    /** Whether there were any since the last call. */
    boolean take() {
        boolean any = false;
        while (LibC.read(fd, scratch.address(), ADDRESS_BYTES) > 0) {
            any = true;
        }
        return any;
    }

    @Override
    public void close() {
        LibC.close(fd);
    }
}
