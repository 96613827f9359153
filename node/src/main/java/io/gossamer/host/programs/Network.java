package io.gossamer.host.programs;

import io.gossamer.core.os.sockets.HostAddress;
import io.gossamer.core.os.sockets.TcpSocket;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** The listeners and connections of one network namespace, and the programs that own them. For one thread. */
final class Network {
    /** The end of one process among more than this many says little about a listener. */
    private static final int CANDIDATES_MAX = 64;

    private static final int CONNECTED =
            1 << TcpSocket.ESTABLISHED | 1 << TcpSocket.CLOSE_WAIT | 1 << TcpSocket.SYN_SENT;
    /** Of one program, so that a crawler leaves room for the others. */
    private static final int DESTINATIONS_MAX = 1_000;

    /** The far end of a program's outgoing connections. */
    record Call(ProcessEntry caller, HostAddress address, int port) {}

    /** What one listening port had at the latest look at its connections. */
    static final class PortUse {
        int open;
        boolean used;
        /** The user of its accepted connections, unless that is root. */
        OptionalInt acceptor = OptionalInt.empty();
        /** The inodes of accepted connections; filled only while connections wait. */
        final Set<Long> accepted = new HashSet<>();
    }

    private static final int SYSTEMD_TRIES = 5;

    private final TcpSocket.Source source;
    private final boolean ofContainer;
    private final SocketUnits socketUnits;

    /** By inode, the service for which systemd holds a listener. It is empty for other listeners that systemd was asked about. */
    private final Map<Long, String> activated = new HashMap<>();

    private final Map<Long, Optional<ProcessEntry>> listenerOwners = new HashMap<>();
    private final Map<Long, List<ProcessEntry>> listenerCandidates = new HashMap<>();
    /** Of listeners that have outlived their owner. */
    private final Map<Long, ProcessEntry> formerOwners = new HashMap<>();

    /** By inode, the ports of the listeners that are left out. */
    private final Map<Long, Integer> hidden = new HashMap<>();

    private Map<Long, Optional<ProcessEntry>> connectionOwners = new HashMap<>();
    private List<TcpSocket> listeners = List.of();
    private Map<Integer, PortUse> ports = Map.of();
    private Map<Call, Integer> calls = Map.of();
    private Set<HostAddress> addresses = Set.of();
    private boolean attributed;
    private int unanswered;
    private int connectionReads;

    Network(TcpSocket.Source source, boolean ofContainer, SocketUnits socketUnits) {
        this.socketUnits = socketUnits;
        this.ofContainer = ofContainer;
        this.source = source;
    }

    /** Returns whether a listener is new or has lost its owner, so that {@link #attribute} is due. */
    boolean readListeners() throws IOException {
        List<TcpSocket> found = new ArrayList<>();
        Set<Long> inodes = new HashSet<>();
        source.list(1 << TcpSocket.LISTEN, socket -> {
            if (found.size() < SocketLimits.LISTENERS_MAX
                    && !socket.local().equals(DockerPorts.NAME_SERVER)
                    && inodes.add(socket.inode())
                    && !hidden.containsKey(socket.inode())) {
                found.add(socket);
            }
        });
        listeners = found;
        hidden.keySet().retainAll(inodes);
        listenerOwners.keySet().retainAll(inodes);
        listenerCandidates.keySet().retainAll(inodes);
        formerOwners.keySet().retainAll(inodes);
        activated.keySet().retainAll(inodes);
        listenerOwners.forEach((inode, owner) ->
                owner.filter(process -> process.gone).ifPresent(process -> formerOwners.put(inode, process)));
        listenerOwners.values().removeIf(owner -> owner.isPresent() && owner.get().gone);
        return listenerOwners.size() < found.size();
    }

    /** Leaves out the listeners among these sockets, and the connections to them, for as long as they are open. */
    void hide(Set<Long> inodes) {
        listeners.stream()
                .filter(socket -> inodes.contains(socket.inode()))
                .forEach(socket -> hidden.put(socket.inode(), socket.localPort()));
        listeners = listeners.stream()
                .filter(socket -> !hidden.containsKey(socket.inode()))
                .toList();
        listenerOwners.keySet().removeAll(hidden.keySet());
    }

    boolean isHidden(TcpSocket connection) {
        return !hidden.isEmpty()
                && connection.local().equals(connection.remote())
                && (hidden.containsValue(connection.localPort()) || hidden.containsValue(connection.remotePort()));
    }

    /** @param retry also tries the listeners for which no owner was found before */
    void attribute(SocketOwners owners, List<Family> families, boolean retry) {
        families.stream().filter(SocketOwners::isStore).forEach(this::reconsider);
        List<TcpSocket> open = listeners.stream()
                .filter(socket -> !listenerOwners.containsKey(socket.inode())
                        || ((retry
                                        || activatedService(socket).isPresent()
                                        || (socket.uid() == 0
                                                && use(socket.localPort())
                                                        .acceptor
                                                        .isPresent()))
                                && owner(socket).isEmpty()))
                // Usual ports come first, so that the servers that they identify are ruled out for the others.
                .sorted(Comparator.comparing(socket ->
                        families.stream().noneMatch(family -> SocketOwners.hasUsualPort(family, socket.localPort()))))
                .toList();
        for (TcpSocket socket : open) {
            if (activatedService(socket).isPresent()) {
                continue;
            }
            boolean isNew = attributed && !listenerOwners.containsKey(socket.inode());
            Optional<ProcessEntry> sibling = listeners.stream()
                    .filter(other -> other.localPort() == socket.localPort()
                            && other.uid() == socket.uid()
                            && other.cgroup() == socket.cgroup())
                    .flatMap(other -> owner(other).stream())
                    .findFirst();
            SocketOwners.Attribution found = owners.ofListener(
                    socket,
                    isNew,
                    formerOwners.get(socket.inode()),
                    listenerOwners.containsKey(socket.inode()) ? use(socket.localPort()).acceptor : OptionalInt.empty(),
                    family -> !sibling.equals(Optional.of(family.root()))
                            && listenerOwners.containsValue(Optional.of(family.root())));
            listenerOwners.put(socket.inode(), found.owner().map(Family::root));
            listenerCandidates.put(
                    socket.inode(),
                    found.possible().size() > CANDIDATES_MAX
                            ? List.of()
                            : found.possible().stream().map(Family::root).toList());
        }
        List<TcpSocket> asked = awaitsSystemd() && retry ? listeners : open;
        if (retry || !awaitsSystemd()) {
            findActivated(asked);
        }
        for (TcpSocket socket : asked) {
            activatedService(socket).ifPresent(service -> {
                listenerOwners.put(
                        socket.inode(), SocketOwners.mainOf(service, families).map(Family::root));
                listenerCandidates.remove(socket.inode());
            });
        }
        attributed = true;
    }

    /** Asks systemd about each listener of root that is its own or has no known owner, until it has answered. */
    private void findActivated(List<TcpSocket> sockets) {
        List<TcpSocket> unclear = sockets.stream()
                .filter(socket -> socket.uid() == 0 && !activated.containsKey(socket.inode()))
                .filter(socket ->
                        owner(socket).filter(process -> process.pid != 1).isEmpty())
                .toList();
        Optional<Map<Integer, String>> answer = unclear.isEmpty() ? Optional.of(Map.of()) : socketUnits.services();
        unanswered = answer.isEmpty() ? unanswered + 1 : 0;
        answer.ifPresent(services -> unclear.forEach(
                socket -> activated.put(socket.inode(), services.getOrDefault(socket.localPort(), ""))));
    }

    private boolean awaitsSystemd() {
        return unanswered > 0 && unanswered < SYSTEMD_TRIES;
    }

    /** A server keeps its first name, so a port of systemd is held back while its service may still become known. */
    boolean isHeldBack(TcpSocket listener) {
        return awaitsSystemd()
                && owner(listener).filter(process -> process.pid == 1).isPresent();
    }

    Optional<String> activatedService(TcpSocket listener) {
        return Optional.ofNullable(activated.get(listener.inode())).filter(service -> !service.isEmpty());
    }

    /** While a store was starting, it may have been given the port of the program that started it. */
    private void reconsider(Family store) {
        boolean opened = listeners.stream()
                .anyMatch(socket -> !listenerOwners.containsKey(socket.inode())
                        && SocketOwners.hasUsualPort(store, socket.localPort()));
        listeners.stream()
                .filter(socket -> opened && !SocketOwners.hasUsualPort(store, socket.localPort()))
                .forEach(socket -> listenerOwners.remove(socket.inode(), Optional.of(store.root())));
    }

    /** @param closed also counts recently closed connections as use, which reveals servers whose connections are short */
    void readConnections(SocketOwners owners, boolean closed) throws IOException {
        Map<Integer, PortUse> uses = new HashMap<>();
        Set<Integer> waiting = new HashSet<>();
        for (TcpSocket listener : listeners) {
            uses.putIfAbsent(listener.localPort(), new PortUse());
            if (listener.queued() > 0) {
                waiting.add(listener.localPort());
            }
        }
        Map<Call, Integer> outgoing = new HashMap<>();
        Map<Long, Optional<ProcessEntry>> known = new HashMap<>();
        Map<ProcessEntry, Integer> destinations = new HashMap<>();
        Set<HostAddress> local = new HashSet<>();
        List<ProcessEntry> servers = listeners.stream()
                .flatMap(listener -> owner(listener).stream())
                .distinct()
                .toList();
        source.list(CONNECTED | (closed ? 1 << TcpSocket.TIME_WAIT : 0), socket -> {
            if (isHidden(socket)) {
                return;
            }
            if (local.size() < 16) {
                local.add(socket.local());
            }
            PortUse use = uses.get(socket.localPort());
            if (use != null) {
                use.used = true;
                use.acceptor = socket.inode() != 0 && socket.uid() != 0 ? OptionalInt.of(socket.uid()) : use.acceptor;
                use.open += socket.state() == TcpSocket.ESTABLISHED ? 1 : 0;
                if (socket.inode() != 0
                        && waiting.contains(socket.localPort())
                        && use.accepted.size() < SocketLimits.REMEMBERED_MAX) {
                    use.accepted.add(socket.inode());
                }
            } else if (socket.inode() != 0) {
                callerOf(socket, owners, known)
                        .map(caller -> new Call(caller, socket.remote(), socket.remotePort()))
                        .filter(call -> outgoing.containsKey(call)
                                || destinations.merge(call.caller(), 1, Integer::sum) <= DESTINATIONS_MAX)
                        .ifPresent(call -> outgoing.merge(call, 1, Integer::sum));
            } else if (uses.containsKey(socket.remotePort())
                    && (socket.local().equals(socket.remote())
                            || socket.remote().toInetAddress().isLoopbackAddress())) {
                Objects.requireNonNull(uses.get(socket.remotePort())).used = true; // a local client closed first
            } else if (ofContainer
                    && servers.size() == 1
                    && outgoing.size() < DESTINATIONS_MAX
                    && socket.remotePort() < socket.localPort()) {
                // A closed connection has no owner, but it is all that short calls leave.
                outgoing.putIfAbsent(new Call(servers.get(0), socket.remote(), socket.remotePort()), 0);
            }
        });
        local.removeIf(address -> address.toInetAddress().isLoopbackAddress());
        addresses = local.isEmpty() ? addresses : local;
        ports = uses;
        calls = outgoing;
        connectionOwners = known;
        connectionReads++;
    }

    private Optional<ProcessEntry> callerOf(
            TcpSocket socket, SocketOwners owners, Map<Long, Optional<ProcessEntry>> known) {
        Optional<Family> sole = owners.soleCandidate(socket);
        if (sole.filter(family -> isCertain(socket, family.root())).isPresent()) {
            return sole.map(Family::root);
        }
        boolean lasting = connectionOwners.containsKey(socket.inode());
        Optional<ProcessEntry> caller = connectionOwners.get(socket.inode());
        if (caller == null) {
            caller = sole.or(() -> owners.ofConnection(socket)).map(Family::root);
        }
        if (known.size() < SocketLimits.REMEMBERED_MAX) {
            known.put(socket.inode(), caller);
        }
        return caller.filter(process -> lasting || isCertain(socket, process));
    }

    /** Outside units and containers, root's new connection may be that of a command which is too young to have been scanned. */
    private static boolean isCertain(TcpSocket socket, ProcessEntry candidate) {
        return socket.uid() != 0
                || !candidate.scope.unit().isEmpty()
                || !candidate.scope.container().isEmpty();
    }

    List<TcpSocket> listeners() {
        return listeners;
    }

    Optional<ProcessEntry> owner(TcpSocket listener) {
        return listenerOwners.getOrDefault(listener.inode(), Optional.empty());
    }

    /** The processes that may hold a listener whose owner is unknown or only likely. Some may have ended. */
    List<ProcessEntry> candidates(TcpSocket listener) {
        return listenerCandidates.getOrDefault(listener.inode(), List.of());
    }

    PortUse use(int port) {
        return ports.getOrDefault(port, new PortUse());
    }

    /** Open connections by caller and destination. */
    Map<Call, Integer> calls() {
        return calls;
    }

    /** The local addresses of its latest connections, except loopback. An idle container keeps them. */
    Set<HostAddress> addresses() {
        return addresses;
    }

    /** Rises whenever {@link #use} and {@link #calls} are renewed. */
    int connectionReads() {
        return connectionReads;
    }
}
