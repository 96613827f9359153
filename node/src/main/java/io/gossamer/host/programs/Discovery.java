package io.gossamer.host.programs;

import io.gossamer.core.os.ProcFiles;
import io.gossamer.core.os.sockets.ProcSockets;
import io.gossamer.core.os.sockets.TcpSocket;
import io.gossamer.inventory.PublishedPort;
import io.gossamer.text.Escape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what runs and listens. A quick scan lists only listeners and checks their processes; a full scan reads every process and
 * connection. For one thread.
 */
final class Discovery {
    /** Reading a container's sockets walks a table of the whole kernel, so containers take turns. */
    private static final int CONTAINERS_PER_SCAN = 8;
    /** A container is read at every scan for this long after it starts, because its server may not listen yet. */
    private static final long STARTING_MILLIS = 30_000;
    /** A closed connection stays listed for a minute, which is three full scans. */
    private static final int CLOSED_EVERY = 3;

    /**
     * A program's listeners.
     *
     * @param family null if no visible process is known to own them
     */
    record Listening(@Nullable Family family, Network network, boolean ownNetwork, List<TcpSocket> sockets) {
        SortedSet<Integer> ports() {
            return sockets.stream().map(TcpSocket::localPort).collect(Collectors.toCollection(TreeSet::new));
        }

        /** The running processes that may hold these listeners, where that is in doubt. */
        List<ProcessEntry> candidates() {
            return sockets.stream()
                    .flatMap(socket -> network.candidates(socket).stream())
                    .filter(process -> !process.gone)
                    .distinct()
                    .toList();
        }

        /** The name of the service for which systemd holds these listeners. */
        Optional<String> activatedName() {
            return network.activatedService(sockets.get(0)).map(Discovery::nameOf);
        }

        int queued() {
            return sockets.stream().mapToInt(TcpSocket::queued).sum();
        }
    }

    /** A network namespace of containers, read through one of its processes. */
    private static final class Container {
        final ProcessEntry through;
        final Network network;
        List<Family> families = List.of();
        int readInScan;

        Container(ProcessEntry through, Network network) {
            this.through = through;
            this.network = network;
        }
    }

    private final ProcFiles proc;
    private final ProcessTable table;
    private final Network host;
    private final Map<Object, Container> containers = new HashMap<>();
    private List<Family> families = List.of();
    private List<Family> onHost = List.of();
    private Map<ProcessEntry, Family> byMember = Map.of();
    private List<PublishedPort> stated = List.of();
    private List<PublishedPort> published = List.of();
    private int scans;
    private int fullScans;

    Discovery(ProcFiles proc, ProcessTable table, TcpSocket.Source sockets, SocketUnits socketUnits) {
        this.proc = proc;
        this.table = table;
        host = new Network(sockets, false, socketUnits);
    }

    /**
     * @param watched processes whose end must be noticed at once
     * @param stalled networks whose connections must be read now
     * @param searching whether a server is down, so that new processes matter
     */
    List<Listening> scan(boolean full, Collection<ProcessEntry> watched, Set<Network> stalled, boolean searching)
            throws IOException {
        scans++;
        boolean changed = false;
        for (ProcessEntry process : watched) {
            table.update(process);
            changed |= process.gone;
        }
        boolean unowned = host.readListeners();
        if (full || changed || unowned || searching) {
            table.refresh(full);
            group();
        }
        if (unowned) {
            host.hide(table.trainerSockets());
        }
        boolean closed = full && fullScans++ % CLOSED_EVERY == 0;
        if (full || unowned || stalled.contains(host)) {
            SocketOwners owners = new SocketOwners(table, onHost);
            host.attribute(owners, onHost, closed);
            if (full || stalled.contains(host)) {
                host.readConnections(owners, closed);
            }
        }
        readContainers(full, stalled);
        published = Stream.concat(stated.stream(), onHost.stream().flatMap(family -> family.root().published.stream()))
                .distinct()
                .toList();
        List<Listening> found = new ArrayList<>();
        collect(host, false, found);
        containers.values().forEach(container -> collect(container.network, true, found));
        return found;
    }

    /** A scan does so by itself only for a new TCP listener. */
    void findNewProcesses() {
        table.refresh(false);
        group();
    }

    private void group() {
        families = table.families();
        Map<ProcessEntry, Family> members = new HashMap<>();
        List<Family> inHostNetwork = new ArrayList<>();
        Map<Object, List<Family>> inContainers = new HashMap<>();
        Map<String, Optional<Object>> namespaces = new HashMap<>();
        Optional<Object> own = namespace("self");
        for (Family family : families) {
            family.members().forEach(member -> members.put(member, family));
            Optional<Object> namespace = family.scope().container().isEmpty()
                    ? own
                    : namespaces.computeIfAbsent(
                            family.scope().container(), id -> namespace(String.valueOf(family.root().pid)));
            if (namespace.isEmpty() || namespace.equals(own)) {
                inHostNetwork.add(family);
            } else {
                inContainers
                        .computeIfAbsent(namespace.get(), key -> new ArrayList<>())
                        .add(family);
            }
        }
        byMember = members;
        onHost = inHostNetwork;
        containers
                .entrySet()
                .removeIf(entry -> !inContainers.containsKey(entry.getKey()) || entry.getValue().through.gone);
        inContainers.forEach((namespace, inside) -> containers.computeIfAbsent(namespace, key -> {
                    ProcessEntry oldest = inside.stream()
                            .map(Family::root)
                            .min(Comparator.comparingLong(root -> root.startTicks))
                            .orElseThrow();
                    return new Container(
                            oldest,
                            new Network(new ProcSockets(proc.path(oldest.pid + "/net")), true, SocketUnits.NONE));
                })
                .families = inside);
    }

    /** The files under {@code net} have their own inodes in each namespace, and unlike {@code ns/net} any user may look at them. */
    private Optional<Object> namespace(String process) {
        try {
            return Optional.ofNullable(Files.readAttributes(proc.path(process + "/net/tcp"), BasicFileAttributes.class)
                    .fileKey());
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    private void readContainers(boolean full, Set<Network> stalled) {
        Predicate<Container> urgent = container -> container.readInScan == 0
                || stalled.contains(container.network)
                || container.network.listeners().stream()
                        .anyMatch(socket -> socket.queued() > 0
                                || container
                                        .network
                                        .owner(socket)
                                        .filter(owner -> owner.gone)
                                        .isPresent())
                || container.families.stream()
                        .anyMatch(family -> !KnownPrograms.isWrapper(family.command())
                                && table.ageMillis(family.root()) < STARTING_MILLIS);
        List<Container> due = containers.values().stream()
                .filter(container -> full || urgent.test(container))
                .sorted(Comparator.comparing((Container container) -> !urgent.test(container))
                        .thenComparing(container -> container.readInScan))
                .limit(CONTAINERS_PER_SCAN)
                .toList();
        for (Container container : due) {
            container.readInScan = scans;
            try {
                SocketOwners owners = new SocketOwners(table, container.families);
                container.network.readListeners();
                container.network.attribute(owners, container.families, true);
                if (full || stalled.contains(container.network)) {
                    container.network.readConnections(owners, true);
                }
            } catch (IOException ended) {
                table.update(container.through);
            }
        }
    }

    private void collect(Network network, boolean ownNetwork, List<Listening> found) {
        Map<Object, Listening> byOwner = new LinkedHashMap<>();
        for (TcpSocket socket : network.listeners()) {
            Optional<ProcessEntry> owner = network.owner(socket);
            if ((owner.isEmpty() || !owner.get().gone)
                    && !network.isHeldBack(socket)
                    && (ownNetwork || !DockerPorts.holds(socket, published))) {
                Family family = owner.map(byMember::get).orElse(null);
                byOwner.computeIfAbsent(
                                family == null ? socket.localPort() : family.root(),
                                key -> new Listening(family, network, ownNetwork, new ArrayList<>()))
                        .sockets()
                        .add(socket);
            }
        }
        found.addAll(byOwner.values());
    }

    /** The services for which systemd holds a listener. */
    List<String> activatedNames() {
        return host.listeners().stream()
                .flatMap(listener -> host.activatedService(listener).stream())
                .map(Discovery::nameOf)
                .toList();
    }

    private static String nameOf(String service) {
        return Escape.line(KnownPrograms.ofUnit(service));
    }

    /** Attributes sockets of the host's own network, for one scan. */
    SocketOwners owners() {
        return new SocketOwners(table, onHost);
    }

    /** See {@link Network#hide}. */
    boolean isHidden(TcpSocket connection) {
        return host.isHidden(connection);
    }

    /** Takes the ports that the engine lists, because it may run no proxies. */
    void setPublished(List<PublishedPort> ports) {
        stated = ports;
    }

    List<PublishedPort> published() {
        return published;
    }

    List<Family> families() {
        return families;
    }

    Optional<Family> familyOf(ProcessEntry process) {
        return Optional.ofNullable(byMember.get(process));
    }

    List<Network> networks() {
        return Stream.concat(Stream.of(host), containers.values().stream().map(container -> container.network))
                .toList();
    }

    /** The {@code net} directory of each container. */
    Map<Network, Path> containerDirectories() {
        return containers.values().stream()
                .collect(Collectors.toMap(
                        container -> container.network, container -> proc.path(container.through.pid + "/net")));
    }

    /** The program that a container is there for: its server, or else its oldest one. A wrapper counts only if nothing else runs. */
    Optional<Family> mainProgram(Network network) {
        return network.listeners().stream()
                .flatMap(listener -> network.owner(listener).flatMap(this::familyOf).stream())
                .findFirst()
                .or(() -> containers.values().stream()
                        .filter(container -> container.network.equals(network))
                        .flatMap(container -> container.families.stream())
                        .min(Comparator.comparing((Family family) -> KnownPrograms.isWrapper(family.command()))
                                .thenComparingLong(family -> family.root().startTicks)));
    }
}
