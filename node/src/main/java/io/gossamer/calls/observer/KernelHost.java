package io.gossamer.calls.observer;

import io.gossamer.calls.wire.Endpoint;
import io.gossamer.calls.wire.Host;
import io.gossamer.calls.wire.WireLimits;
import io.gossamer.core.os.sockets.DiagSockets;
import io.gossamer.core.os.sockets.HostAddress;
import io.gossamer.core.os.sockets.TcpSocket;
import io.gossamer.proto.CallReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Asks the kernel for the host's addresses, its listeners and the owners of its sockets. That needs no privilege and no IP socket. */
final class KernelHost implements Host, AutoCloseable {
    /** For each window. One takes a few microseconds. */
    private static final int LOOKUPS_MAX = 500;

    private static final int WINDOWS_PER_REFRESH = 15;
    private static final HostAddress IPV6_LOOPBACK = new HostAddress(0, 1);

    private final DiagSockets sockets = new DiagSockets();
    private final BitSet listeners = new BitSet();
    private Set<HostAddress> addresses = new HashSet<>();

    /** By client and server, the sockets that were looked up at their SYN, in this window and the last. */
    private Map<List<Endpoint>, CallReport.Owner> connecting = new HashMap<>();

    private Map<List<Endpoint>, CallReport.Owner> connectingBefore = new HashMap<>();
    private int lookups;
    private int checks;
    private long windows;
    private boolean listenersKnown;

    void beginWindow() throws IOException {
        lookups = 0;
        checks = 0;
        listenersKnown = false;
        connectingBefore = connecting;
        connecting = new HashMap<>();
        if (windows++ % WINDOWS_PER_REFRESH == 0) {
            addresses = readAddresses();
        }
    }

    /** One that is gone stays until the next refresh, because its last calls are yet to be reported. */
    void addNewAddresses() throws IOException {
        addresses.addAll(readAddresses());
    }

    private static Set<HostAddress> readAddresses() throws IOException {
        Set<HostAddress> found = new HashSet<>();
        String leaf = "";
        for (String line : lines("/proc/net/fib_trie")) {
            if (line.endsWith("/32 host LOCAL")) {
                int address = 0;
                for (String part : leaf.substring(leaf.lastIndexOf(' ') + 1).split("\\.", -1)) {
                    address = address << 8 | Integer.parseInt(part);
                }
                found.add(HostAddress.ofInet(address));
            }
            leaf = line.contains("|--") ? line : leaf;
        }
        for (String line : lines("/proc/net/if_inet6")) {
            found.add(
                    new HostAddress(Long.parseUnsignedLong(line, 0, 16, 16), Long.parseUnsignedLong(line, 16, 32, 16)));
        }
        return found;
    }

    private static List<String> lines(String file) throws IOException {
        try {
            return Files.readAllLines(Path.of(file));
        } catch (NoSuchFileException withoutIpv6) {
            return List.of();
        }
    }

    List<String> addresses() {
        return addresses.stream()
                .map(address -> address.toInetAddress().getHostAddress())
                .sorted()
                .toList();
    }

    @Override
    public boolean hasAddress(HostAddress address) {
        return (address.high() == 0 && address.low() >>> 24 == 0xffff_7fL)
                || address.equals(IPV6_LOOPBACK)
                || addresses.contains(address);
    }

    @Override
    public boolean listensOn(int port) {
        if (!listenersKnown) {
            listenersKnown = true;
            listeners.clear();
            try {
                sockets.list(1 << TcpSocket.LISTEN, socket -> listeners.set(socket.localPort()));
            } catch (IOException withoutSockDiag) {
                listeners.clear(); // the ports alone then tell which end is the server
            }
        }
        return listeners.get(port);
    }

    /** A short connection is gone by the time that the ring shows it, so its owner is looked up at once. */
    void onConnect(Endpoint client, Endpoint server) {
        CallReport.Owner owner = hasAddress(client.address()) ? lookUp(client, server) : null;
        if (owner != null) {
            connecting.put(List.of(client, server), owner);
        }
    }

    @Override
    public CallReport.@Nullable Owner ownerOf(Endpoint client, Endpoint server) {
        List<Endpoint> ends = List.of(client, server);
        CallReport.Owner early = connecting.getOrDefault(ends, connectingBefore.get(ends));
        return early != null ? early : lookUp(client, server);
    }

    private CallReport.@Nullable Owner lookUp(Endpoint client, Endpoint server) {
        if (++lookups > LOOKUPS_MAX) {
            return null;
        }
        try {
            return sockets.find(client.address(), client.port(), server.address(), server.port())
                    .filter(socket -> socket.inode() != 0 && socket.state() != TcpSocket.LISTEN)
                    .map(KernelHost::owner)
                    .orElse(null);
        } catch (IOException withoutSockDiag) {
            lookups = LOOKUPS_MAX;
            return null;
        }
    }

    private static CallReport.Owner owner(TcpSocket socket) {
        return CallReport.Owner.newBuilder()
                .setUid(socket.uid())
                .setCgroup(socket.cgroup())
                .setInode(socket.inode())
                .build();
    }

    @Override
    public boolean isHeld(Endpoint client, Endpoint server) {
        return ++checks <= LOOKUPS_MAX
                && check(client, server).filter(socket -> socket.inode() != 0).isPresent();
    }

    @Override
    public boolean hasReadAll(Endpoint local, Endpoint remote) {
        return ++checks <= LOOKUPS_MAX
                && check(local, remote).filter(socket -> socket.queued() == 0).isPresent();
    }

    /** The kernel gives a connection's unacknowledged bytes in the place of a listener's backlog. */
    @Override
    public boolean hasSentAll(Endpoint local, Endpoint remote) {
        return ++checks <= LOOKUPS_MAX
                && check(local, remote).filter(socket -> socket.backlog() == 0).isPresent();
    }

    @Override
    public long waitMillis(Endpoint client, Endpoint server) {
        return ++checks > LOOKUPS_MAX
                ? -1
                : check(client, server)
                        .map(socket -> socket.progress().waitMillis())
                        .orElse(0);
    }

    private Optional<TcpSocket> check(Endpoint client, Endpoint server) {
        try {
            return sockets.findWithProgress(client.address(), client.port(), server.address(), server.port())
                    .filter(socket -> socket.state() != TcpSocket.LISTEN);
        } catch (IOException withoutSockDiag) {
            return Optional.empty();
        }
    }

    @Override
    public List<Wait> waits() {
        List<Wait> waits = new ArrayList<>();
        try {
            sockets.list(1 << TcpSocket.ESTABLISHED, socket -> {
                if (socket.progress().waitMillis() > 0 && waits.size() < WireLimits.CONNECTIONS_MAX) {
                    waits.add(new Wait(
                            new Endpoint(socket.local(), socket.localPort()),
                            new Endpoint(socket.remote(), socket.remotePort()),
                            owner(socket),
                            socket.progress().waitMillis()));
                }
            });
        } catch (IOException withoutSockDiag) {
            waits.clear();
        }
        return waits;
    }

    @Override
    public void close() {
        sockets.close();
    }
}
