package io.gossamer.host.programs;

import io.gossamer.core.os.sockets.HostAddress;
import io.gossamer.core.os.sockets.ProcWaits;
import io.gossamer.core.os.sockets.TcpSocket;
import io.gossamer.core.os.sockets.UnixSocket;
import io.gossamer.inventory.LocalCallers;
import io.gossamer.inventory.Pods;
import io.gossamer.proto.SocketSample;
import io.gossamer.topology.Product;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Samples which programs call which endpoints, and what their connections wait for. For the scanning thread. */
final class SocketSampler {
    private static final int STATES = 1 << TcpSocket.ESTABLISHED
            | 1 << TcpSocket.SYN_SENT
            | 1 << TcpSocket.CLOSE_WAIT
            | 1 << TcpSocket.FIN_WAIT1
            | 1 << TcpSocket.TIME_WAIT;

    /** While nothing is wrong, sockets are sampled at every fifth scan. */
    private static final int SCANS_PER_SAMPLE = 5;

    /** A host with more sockets than this samples less often in proportion. */
    private static final int SOCKETS_PER_SCAN = 10_000;

    /** The analysis ignores a host whose latest sample is a minute old. */
    private static final int SCANS_PER_SAMPLE_MAX = 15;

    /** When a pass has collected this many flows, it drops all but the most telling. */
    private static final int COLLECTED_FLOWS_MAX = 20_000;

    private static final Comparator<SocketSample.Flow.Builder> MOST_TELLING_FIRST = Comparator.comparingInt(
                    SocketSampler::troubled)
            .thenComparingInt(SocketSample.Flow.Builder::getOpen)
            .reversed();

    private static final int UNIX_LISTENERS_MAX = 256;
    private static final int LISTENERS_MAX = 32;
    private static final int ADDRESSES_MAX = 64;

    /** A connection that more programs could hold has no known caller. */
    private static final int CALLERS_MAX = 3;

    /** Healthy calls are in flight for less. */
    private static final int WAIT_MILLIS_MIN = 100;

    /** A program without sockets is sampled if it uses this much CPU. */
    private static final double BUSY_CORES_MIN = 0.05;

    /** Of connections to PostgreSQL: for one caller, and in all. They tell whose session holds a lock. */
    private static final int FLOW_PORTS_MAX = 64;

    private static final int PORTS_MAX = 256;

    private record FlowKey(List<String> callers, String address, int port) {}

    private final ProcessTable table;
    private final Discovery discovery;
    private final Pods pods;
    private final SocketLimits limits;
    private final Function<Family, SocketSample.Instance.Builder> describe;
    private final long ownPid;

    /** By inode, who may hold each socket of the latest sample. */
    private Map<Long, List<Family>> holders = Map.of();

    /** Of those, the sockets that were found among a program's descriptors. */
    private Set<Long> certain = Set.of();

    /** A program stays in the samples for as long as it runs, so that one without connections does not seem to have ended. */
    private Set<ProcessEntry> sampled = Set.of();

    private Set<Long> unixListeners = Set.of();
    private List<UnixServers.Socket> unixSockets = List.of();

    private final ContainerWaits containerWaits = new ContainerWaits();
    private final PostgresLocks locks;
    private boolean explaining;
    private int sockets;

    /** @param describe gives a family's name, service and start */
    SocketSampler(
            ProcessTable table,
            Discovery discovery,
            Pods pods,
            SocketLimits limits,
            Function<Family, SocketSample.Instance.Builder> describe,
            long ownPid) {
        this.table = table;
        this.discovery = discovery;
        this.pods = pods;
        this.limits = limits;
        this.describe = describe;
        this.ownPid = ownPid;
        locks = new PostgresLocks(table);
    }

    /**
     * @param explaining whether an incident needs two samples within seconds, whatever they cost
     * @param queued whether connections wait to be accepted
     */
    int scansPerSample(boolean explaining, boolean queued) {
        return explaining
                ? 1
                : Math.min(SCANS_PER_SAMPLE_MAX, (queued ? 1 : SCANS_PER_SAMPLE) * (1 + sockets / SOCKETS_PER_SCAN));
    }

    /** Call it before each sample. */
    void readContainers(boolean explaining) {
        this.explaining = explaining;
        containerWaits.update(discovery.containerDirectories(), explaining);
    }

    private static int troubled(SocketSample.Flow.Builder flow) {
        return flow.getWaiting() + flow.getUnanswered() + flow.getLookups();
    }

    SocketSample sample(
            Collection<Server> servers,
            TcpSocket.Source tcp,
            List<TcpSocket> udp,
            List<UnixSocket> unix,
            long nowMillis)
            throws IOException {
        Set<Long> listening = unix.stream()
                .filter(UnixListeners::mayServe)
                .map(UnixSocket::inode)
                .collect(Collectors.toSet());
        if (!unixListeners.containsAll(listening)) {
            discovery.findNewProcesses();
        }
        unixListeners = listening;
        Pass pass = new Pass();
        sockets = unix.size() + udp.size();
        servers.forEach(pass::addServer);
        locks.nextSample();
        discovery.families().stream()
                .filter(family -> Product.ofCommand(family.command()).equals(Optional.of(Product.POSTGRESQL)))
                .forEach(family -> locks.read(family, nowMillis)
                        .ifPresent(lock -> pass.instance(family).setLock(lock)));
        // Lookups and Unix sockets show a wait only if they are remembered, so they come first.
        udp.forEach(pass::addLookup);
        pass.addUnix(unix);
        tcp.list(STATES, pass::addConnection);
        discovery.families().stream()
                .filter(family -> (family.cpuCores() >= BUSY_CORES_MIN || sampled.contains(family.root()))
                        && family.root().pid != ownPid
                        // The log helper ends whenever it is idle.
                        && !family.scope().unit().equals("gossamer-logs.service")
                        && isAlive(family))
                .forEach(pass::instance);
        discovery.networks().stream().skip(1).forEach(pass::addContainer);
        holders = pass.seen;
        unixSockets = pass.unixSockets;
        certain = pass.searched;
        sampled = Set.copyOf(pass.byRoot.keySet());
        if (Math.max(holders.size(), unix.size()) >= SocketLimits.REMEMBERED_MAX) {
            limits.rememberedCut.incrementAndGet();
        }
        return pass.finish().setAtMillis(nowMillis).setCores(table.cores()).build();
    }

    /** The Unix listeners of the latest sample whose servers are known. */
    List<UnixServers.Socket> unixSockets() {
        return unixSockets;
    }

    /** The list of programs may be older than a sample. */
    private boolean isAlive(Family family) {
        table.update(family.root());
        return !family.root().gone;
    }

    private final class Pass {
        final SocketOwners owners = discovery.owners();
        final Map<Long, List<Family>> seen = new HashMap<>();
        final Set<Long> searched = new HashSet<>();
        final Map<String, SocketSample.Instance.Builder> instances = new TreeMap<>();
        final Map<ProcessEntry, SocketSample.Instance.Builder> byRoot = new HashMap<>();
        final Map<Integer, SocketSample.Instance.Builder> byPort = new HashMap<>();
        final Map<Integer, Map<HostAddress, Integer>> clients = new HashMap<>();
        final Map<FlowKey, SocketSample.Flow.Builder> flows = new LinkedHashMap<>();
        final List<UnixServers.Socket> unixSockets = new ArrayList<>();
        final Set<Integer> ownPorts = new HashSet<>();
        final Set<HostAddress> addresses = new LinkedHashSet<>();
        /** Many sockets share one list of possible holders. */
        final IdentityHashMap<List<Family>, List<Family>> callersOfStores = new IdentityHashMap<>();

        boolean flowsCut;
        int ports;

        SocketSample.Instance.Builder instance(Family family) {
            return byRoot.computeIfAbsent(family.root(), root -> {
                table.update(root);
                SocketSample.Instance.Builder own = describe.apply(family);
                SocketSample.Instance.Builder all = instances.computeIfAbsent(own.getName(), name -> own);
                return all.setSuspended(all.getSuspended() || table.isSuspended(root))
                        .setCpuCores(all.getCpuCores() + (float) family.cpuCores());
            });
        }

        void addServer(Server server) {
            Discovery.Listening listening = server.listening;
            if (listening == null) {
                return;
            }
            Family family = listening.family();
            if (family != null && family.root().pid == ownPid) {
                ownPorts.addAll(listening.ports());
                return;
            }
            // A listener that outlives its supposed process was never that program's.
            String unowned = listening.activatedName().isPresent()
                            || listening.candidates().stream()
                                    .anyMatch(process -> process.command.equals(server.command))
                    ? server.name
                    : "port " + listening.ports().first();
            SocketSample.Instance.Builder instance = family != null
                    ? instance(family)
                    : instances.computeIfAbsent(
                            unowned, name -> SocketSample.Instance.newBuilder().setName(name));
            for (TcpSocket socket : listening.sockets()) {
                List<HostAddress> bound = List.of(socket.local());
                if (listening.ownNetwork()) {
                    bound = containerAddresses(server, listening.network());
                    addresses.addAll(bound);
                } else {
                    byPort.put(socket.localPort(), instance);
                }
                bound.stream()
                        .limit(LISTENERS_MAX - instance.getListenersCount())
                        .forEach(address -> instance.addListenersBuilder()
                                .setAddress(ProgramWatcher.text(address))
                                .setPort(socket.localPort())
                                .setCalled(server.wasCalledAt(socket.localPort()))
                                .setQueued(socket.queued())
                                .setBacklog(socket.backlog()));
            }
            if (listening.ownNetwork()) {
                addPublished(server, listening, instance);
                instance.setLoopbackOnly(instance.getLoopbackOnly()
                        || listening.network().listeners().stream()
                                .allMatch(
                                        socket -> socket.local().toInetAddress().isLoopbackAddress()));
            }
        }

        void addPublished(Server server, Discovery.Listening listening, SocketSample.Instance.Builder instance) {
            List<String> own = containerAddresses(server, listening.network()).stream()
                    .map(ProgramWatcher::text)
                    .toList();
            DockerPorts.leadingTo(own, listening.ports(), discovery.published())
                    .limit(LISTENERS_MAX - instance.getListenersCount())
                    .forEach(published -> {
                        byPort.put(published.port(), instance);
                        instance.addListenersBuilder()
                                .setAddress(published.address())
                                .setPort(published.port());
                    });
        }

        /** A new pod has no connections yet that would show its address. */
        List<HostAddress> containerAddresses(Server server, Network network) {
            Stream<HostAddress> ofPod = pods.find(server.scope.platformId()).stream()
                    .flatMap(pod -> pod.addresses().stream())
                    .map(NetUtil::createInetAddressFromIpAddressString)
                    .filter(Objects::nonNull)
                    .map(HostAddress::of);
            return Stream.concat(ofPod, network.addresses().stream()).distinct().toList();
        }

        void addConnection(TcpSocket socket) {
            sockets++;
            if (ownPorts.contains(socket.localPort())
                    || ownPorts.contains(socket.remotePort())
                    || discovery.isHidden(socket)) {
                return;
            }
            addresses.add(socket.local());
            SocketSample.Instance.Builder server = byPort.get(socket.localPort());
            if (server == null) {
                addOutgoing(socket);
                return;
            }
            addUnsent(server, socket);
            if (socket.state() == TcpSocket.ESTABLISHED) {
                clients.computeIfAbsent(socket.localPort(), port -> new HashMap<>())
                        .merge(socket.remote(), 1, Integer::sum);
            } else if (socket.local().equals(socket.remote())) {
                flow(
                        List.of(),
                        ProgramWatcher.text(socket.local()),
                        socket.localPort()); // a local call that the server closed first
            } else {
                // A short call that the server has closed leaves nothing on its caller's host.
                clients.computeIfAbsent(socket.localPort(), port -> new HashMap<>(Map.of(socket.remote(), 0)));
            }
        }

        void addOutgoing(TcpSocket socket) {
            String address = ProgramWatcher.text(socket.remote());
            if (socket.inode() == 0) {
                // The remains of a server that has stopped have a client's high port at the far end.
                if (socket.remotePort() < socket.localPort()) {
                    flow(List.of(), address, socket.remotePort());
                }
                return;
            }
            List<Family> possible = holdersOf(socket.cgroup(), socket.uid(), socket.inode());
            if (possible.size() == 1 && possible.get(0).root().pid == ownPid) {
                return;
            }
            List<Family> callers = Product.atPort(socket.remotePort()).isPresent()
                    ? callersOfStores.computeIfAbsent(possible, all -> likeliest(all, true))
                    : likeliest(possible, false);
            SocketSample.Flow.Builder flow = flow(callers, address, socket.remotePort());
            TcpSocket.Progress progress = socket.progress();
            if (progress.unanswered()) {
                flow.setUnanswered(flow.getUnanswered() + 1);
            } else if (socket.state() == TcpSocket.ESTABLISHED) {
                addOpen(flow, socket.inode());
                if (progress.waitMillis() >= WAIT_MILLIS_MIN && socket.queued() == 0) {
                    flow.setWaiting(flow.getWaiting() + 1)
                            .setWaitMillis(Math.max(flow.getWaitMillis(), progress.waitMillis()));
                }
            }
            if (explaining
                    && !callers.isEmpty()
                    && Product.atPort(socket.remotePort()).equals(Optional.of(Product.POSTGRESQL))
                    && flow.getLocalPortsCount() < FLOW_PORTS_MAX
                    && ports++ < PORTS_MAX) {
                flow.addLocalPorts(socket.localPort());
            }
            if (callers.size() == 1) {
                addUnsent(instance(callers.get(0)), socket);
            }
        }

        /** A resolver opens a socket for each lookup, and closes it with the reply. */
        void addLookup(TcpSocket socket) {
            if (socket.remotePort() == Product.DNS_PORT) {
                List<Family> callers = likeliest(holdersOf(0, socket.uid(), socket.inode()), true);
                SocketSample.Flow.Builder flow =
                        flow(callers, ProgramWatcher.text(socket.remote()), socket.remotePort());
                flow.setLookups(flow.getLookups() + (holders.containsKey(socket.inode()) ? 1 : 0));
            }
        }

        void addOpen(SocketSample.Flow.Builder flow, long inode) {
            flow.setOpen(flow.getOpen() + 1).setLasting(flow.getLasting() + (holders.containsKey(inode) ? 1 : 0));
        }

        void addUnsent(SocketSample.Instance.Builder sender, TcpSocket socket) {
            if (socket.progress().unsentBytes() > 0
                    && !socket.progress().unanswered()
                    && sender.getUnsentBytesCount() < ADDRESSES_MAX) {
                String peer = ProgramWatcher.text(socket.remote());
                sender.putUnsentBytes(
                        peer,
                        sender.getUnsentBytesOrDefault(peer, 0)
                                + socket.progress().unsentBytes());
            }
        }

        /** A process that is newer than the last scan is found later, so only a certain holder is remembered. */
        List<Family> holdersOf(long cgroup, int uid, long inode) {
            List<Family> known = holders.getOrDefault(inode, List.of());
            boolean remembered = known.size() == 1
                    && certain.contains(inode)
                    && !known.get(0).root().gone;
            List<Family> found = remembered ? known : owners.holders(cgroup, uid, inode);
            if (seen.size() < SocketLimits.REMEMBERED_MAX) {
                seen.put(inode, found);
                if (remembered
                        || (found.size() == 1 && owners.candidates(cgroup, uid).size() > 1)) {
                    searched.add(inode);
                }
            }
            return found;
        }

        Product.Role role(Family family) {
            return Product.ofProgram(family.command()).map(Product::role).orElse(Product.Role.APPLICATION);
        }

        /** A web server often shares its user with the application behind it, but only the application calls stores. */
        List<Family> likeliest(List<Family> possible, boolean toStore) {
            List<Family> likely =
                    toStore ? preferring(possible, family -> role(family) == Product.Role.APPLICATION) : possible;
            return likely.size() > CALLERS_MAX ? List.of() : likely;
        }

        List<Family> preferring(List<Family> families, Predicate<Family> wanted) {
            return families.stream().anyMatch(wanted)
                    ? families.stream().filter(wanted).toList()
                    : families;
        }

        SocketSample.Flow.Builder flow(List<Family> callers, String address, int port) {
            List<String> names = callers.stream()
                    .map(family -> instance(family).getName())
                    .distinct()
                    .sorted()
                    .toList();
            if (flows.size() >= COLLECTED_FLOWS_MAX) {
                trimFlows();
            }
            return flows.computeIfAbsent(
                    new FlowKey(names, address, port),
                    key -> SocketSample.Flow.newBuilder()
                            .addAllCallers(names)
                            .setAddress(address)
                            .setPort(port));
        }

        void trimFlows() {
            List<Map.Entry<FlowKey, SocketSample.Flow.Builder>> surplus = flows.entrySet().stream()
                    .sorted(Map.Entry.comparingByValue(MOST_TELLING_FIRST))
                    .skip(SocketLimits.FLOWS_MAX)
                    .toList();
            for (Map.Entry<FlowKey, SocketSample.Flow.Builder> flow : surplus) {
                flowsCut |= flow.getValue().getOpen() + troubled(flow.getValue()) > 0;
                flows.remove(flow.getKey());
            }
        }

        void addUnix(List<UnixSocket> all) {
            Map<Long, Integer> users = new HashMap<>();
            all.forEach(socket -> users.put(socket.inode(), socket.uid()));
            Map<String, List<UnixSocket>> accepted = all.stream()
                    .filter(socket -> !socket.listening() && !socket.path().isEmpty())
                    .collect(Collectors.groupingBy(UnixSocket::path));
            UnixListeners listeners = new UnixListeners(
                    table, discovery, family -> describe.apply(family).getName());
            all.stream()
                    .filter(UnixListeners::mayServe)
                    .limit(UNIX_LISTENERS_MAX)
                    .forEach(listener -> ownerOf(listener, listeners)
                            .filter(owner -> owner.family().root().pid != ownPid)
                            .ifPresent(owner -> addUnixServer(
                                    owner, listener, accepted.getOrDefault(listener.path(), List.of()), users)));
        }

        /** A passing process may put the owner in doubt, which must not look as if the server had stopped. */
        Optional<UnixListeners.Owner> ownerOf(UnixSocket listener, UnixListeners listeners) {
            Optional<UnixListeners.Owner> found =
                    listeners.ownerOf(listener, holdersOf(0, listener.uid(), listener.inode()));
            return found.filter(UnixListeners.Owner::likely)
                    .or(() -> SocketSampler.this.unixSockets.stream()
                            .filter(earlier -> earlier.listener().inode() == listener.inode())
                            .flatMap(earlier ->
                                    discovery.familyOf(earlier.owner().root()).stream())
                            .map(family -> new UnixListeners.Owner(family, true))
                            .findFirst())
                    .or(() -> found);
        }

        void addUnixServer(
                UnixListeners.Owner found, UnixSocket listener, List<UnixSocket> accepted, Map<Long, Integer> users) {
            Family owner = found.family();
            if (instance(owner).getListenersCount() == LISTENERS_MAX) {
                return;
            }
            instance(owner)
                    .addListenersBuilder()
                    .setAddress(listener.path())
                    .setQueued(listener.queued())
                    .setBacklog(listener.backlog())
                    .setOpen(accepted.size());
            // Closed connections leave no trace, so somebody on this host is taken to call it.
            flow(List.of(), listener.path(), 0).setWaiting(listener.queued());
            List<Family> known = new ArrayList<>();
            for (UnixSocket connection : accepted) {
                Integer uid = users.get(connection.peer());
                if (uid != null) {
                    List<Family> possible = holdersOf(0, uid, connection.peer()).stream()
                            .filter(family -> family.root().pid != owner.root().pid)
                            .toList();
                    boolean toStore = role(owner) == Product.Role.STORE;
                    addOpen(flow(likeliest(possible, toStore), listener.path(), 0), connection.peer());
                    // Of the programs that share a user with an application server, the web server calls it.
                    List<Family> callers = preferring(
                            possible,
                            family -> toStore
                                    ? role(family) == Product.Role.APPLICATION
                                    : CallerNames.isFrontEnd(family));
                    known.addAll(callers.size() == 1 ? callers : List.of());
                }
            }
            if (found.likely()) {
                unixSockets.add(new UnixServers.Socket(owner, listener, accepted.size(), known));
            }
        }

        void addContainer(Network network) {
            network.calls()
                    .forEach((call, open) -> discovery
                            .familyOf(call.caller())
                            .filter(family -> !call.address().toInetAddress().isLoopbackAddress())
                            .ifPresent(family -> flow(List.of(family), ProgramWatcher.text(call.address()), call.port())
                                    .setOpen(open)));
            if (!containerWaits.of(network).isEmpty()) {
                discovery
                        .mainProgram(network)
                        .ifPresent(family -> containerWaits.of(network).forEach(wait -> addWait(family, wait)));
            }
        }

        void addWait(Family family, ProcWaits.Entry wait) {
            if (wait.sign() == ProcWaits.Sign.RECEIVED_LAST) {
                instance(family).setOwedReplies(instance(family).getOwedReplies() + 1);
                return;
            }
            SocketSample.Flow.Builder flow = flow(
                    List.of(family),
                    ProgramWatcher.text(wait.socket().remote()),
                    wait.socket().remotePort());
            switch (wait.sign()) {
                case LOOKUP -> flow.setLookups(flow.getLookups() + 1);
                // Its count of open connections is older and includes attempts, which would look like partial loss.
                case UNANSWERED -> flow.setUnanswered(flow.getUnanswered() + 1).clearOpen();
                default -> flow.setWaiting(flow.getWaiting() + 1);
            }
        }

        SocketSample.Builder finish() {
            byPort.forEach((port, instance) -> instance.getListenersBuilderList().stream()
                    .filter(listener -> listener.getPort() == port && clients.containsKey(port))
                    .findFirst()
                    .ifPresent(listener -> {
                        Map<HostAddress, Integer> counts = clients.getOrDefault(port, Map.of());
                        listener.setOpen(counts.values().stream()
                                        .mapToInt(Integer::intValue)
                                        .sum())
                                .setMainClient(ProgramWatcher.text(
                                        Collections.max(counts.entrySet(), Map.Entry.comparingByValue())
                                                .getKey()));
                    }));
            SocketSample.Builder sample = SocketSample.newBuilder();
            // The commands and helpers have the daemon's name, and come and go.
            instances.remove(LocalCallers.DAEMON);
            flows.keySet().removeIf(flow -> flow.callers().equals(List.of(LocalCallers.DAEMON)));
            instances.values().forEach(sample::addInstances);
            trimFlows();
            limits.flowsCut.addAndGet(flowsCut ? 1 : 0);
            flows.values().stream().sorted(MOST_TELLING_FIRST).forEach(sample::addFlows);
            addresses.stream()
                    .filter(address -> !address.toInetAddress().isLoopbackAddress())
                    .limit(ADDRESSES_MAX)
                    .map(ProgramWatcher::text)
                    .forEach(sample::addAddresses);
            return sample;
        }
    }
}
