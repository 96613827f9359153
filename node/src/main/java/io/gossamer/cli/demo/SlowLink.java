package io.gossamer.cli.demo;

import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Delays one direction between two loopback addresses, without root. Each end is reached through relays on another address, and probes
 * and requests from the sending end are held back alike. The daemons are told nothing: they measure the delay.
 */
final class SlowLink implements AutoCloseable {
    private static final int BUFFER_BYTES = 65_536;

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    private final InetAddress sender;
    private final InetAddress receiver;
    private final Set<Closeable> sockets = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private volatile long delayMillis;

    SlowLink(InetAddress sender, InetAddress receiver) {
        this.sender = sender;
        this.receiver = receiver;
    }

    void setDelay(long millis) {
        delayMillis = millis;
    }

    /** Makes the daemon that listens on {@code inner} reachable at {@code outer}, on the same ports. */
    void relayDaemon(InetAddress outer, InetAddress inner, int portBase) throws IOException {
        for (int port = portBase; port < portBase + PortBlocks.SIZE; port++) {
            relayDatagrams(new InetSocketAddress(outer, port), new InetSocketAddress(inner, port));
            relayStreams(new InetSocketAddress(outer, port), new InetSocketAddress(inner, port), false);
        }
    }

    /** Returns the address at which the sending end reaches a service on the receiving end. */
    InetSocketAddress relayService(InetAddress outer, InetSocketAddress service) throws IOException {
        return relayStreams(new InetSocketAddress(outer, 0), service, true);
    }

    private void relayDatagrams(InetSocketAddress outer, InetSocketAddress inner) throws IOException {
        DatagramSocket front = register(new DatagramSocket(outer));
        Map<SocketAddress, DatagramSocket> backs = new HashMap<>();
        repeat(() -> {
            DatagramPacket packet = receive(front);
            InetSocketAddress client = (InetSocketAddress) packet.getSocketAddress();
            DatagramSocket known = backs.get(client);
            DatagramSocket back =
                    known != null ? known : register(new DatagramSocket(new InetSocketAddress(client.getAddress(), 0)));
            if (known == null) {
                backs.put(client, back);
                repeat(() -> forward(receive(back), front, client));
            }
            forward(packet, back, inner);
        });
    }

    private static DatagramPacket receive(DatagramSocket socket) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[BUFFER_BYTES], BUFFER_BYTES);
        socket.receive(packet);
        return packet;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A datagram that cannot be sent is lost, as on a real link.
    private void forward(DatagramPacket packet, DatagramSocket socket, InetSocketAddress to) {
        boolean slow = packet.getAddress().equals(sender) && to.getAddress().equals(receiver);
        packet.setSocketAddress(to);
        timer.schedule(
                () -> {
                    socket.send(packet);
                    return packet;
                },
                slow ? delayMillis : 0,
                TimeUnit.MILLISECONDS);
    }

    private InetSocketAddress relayStreams(InetSocketAddress outer, InetSocketAddress inner, boolean slow)
            throws IOException {
        ServerSocket listener = register(new ServerSocket(outer.getPort(), 0, outer.getAddress()));
        repeat(() -> {
            Socket client = register(listener.accept());
            spawn(() -> {
                try (client;
                        Socket server = new Socket(inner.getAddress(), inner.getPort())) {
                    spawn(() -> copy(client, server, slow));
                    copy(server, client, false);
                } finally {
                    sockets.remove(client);
                }
            });
        });
        return (InetSocketAddress) listener.getLocalSocketAddress();
    }

    private void copy(Socket from, Socket to, boolean slow) throws IOException, InterruptedException {
        to.setTcpNoDelay(true);
        byte[] buffer = new byte[BUFFER_BYTES];
        try {
            for (int read = from.getInputStream().read(buffer);
                    read >= 0;
                    read = from.getInputStream().read(buffer)) {
                if (slow) {
                    Thread.sleep(delayMillis);
                }
                to.getOutputStream().write(buffer, 0, read);
            }
        } finally {
            to.shutdownOutput();
        }
    }

    private <T extends Closeable> T register(T socket) {
        sockets.add(socket);
        return socket;
    }

    private void repeat(Task step) {
        spawn(() -> {
            while (!threads.isShutdown()) {
                step.run();
            }
        });
    }

    private void spawn(Task task) {
        threads.execute(() -> {
            try {
                task.run();
            } catch (IOException | InterruptedException | RejectedExecutionException closed) {
                // The connection ended or the link was closed.
            }
        });
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        timer.shutdownNow();
        for (Closeable socket : sockets) {
            socket.close();
        }
    }
}
