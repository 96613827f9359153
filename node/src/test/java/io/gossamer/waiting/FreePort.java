package io.gossamer.waiting;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Ports for servers that must be told theirs and may be down for a while. Below the kernel's ephemeral range: a port out
 * of it can be taken by any outgoing connection meanwhile, even by one that is trying to reach that very port. Each of up to
 * six parallel test JVMs has its own range.
 */
public final class FreePort {
    private static final int RANGE = 950;
    private static final int FIRST =
            27_000 + (Integer.parseInt(System.getProperty("test.jvm.number", "0")) % 6) * RANGE;
    private static final int LAST = FIRST + RANGE;
    private static final AtomicInteger NEXT =
            new AtomicInteger((int) (ProcessHandle.current().pid() * 37 % (LAST - FIRST)));

    private FreePort() {}

    /** One that nobody listened on at loopback just now, and that this process has not handed out lately. */
    public static int next() {
        for (int tries = 0; tries < LAST - FIRST; tries++) {
            int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), LAST - FIRST);
            try (ServerSocket tcp = new ServerSocket();
                    DatagramSocket udp = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
                tcp.bind(udp.getLocalSocketAddress());
                return port;
            } catch (IOException taken) {
                // the next one, then
            }
        }
        throw new IllegalStateException("no free port between " + FIRST + " and " + LAST);
    }
}
