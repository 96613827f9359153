package io.gossamer.host.programs;

import io.gossamer.core.os.Cgroups;
import io.gossamer.core.os.ProcFiles;
import io.gossamer.core.os.sockets.HostAddress;
import io.gossamer.core.os.sockets.TcpSocket;
import io.gossamer.inventory.HostWatchConfig;
import io.gossamer.inventory.Pods;
import io.gossamer.proto.HostCondition;
import io.gossamer.proto.ProgramSample;
import io.gossamer.proto.SocketSample;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A directory in the formats of /proc, scanned in virtual time. */
final class FakeHost implements Exit.Source {
    final List<ServerTracker.Transition> transitions = new ArrayList<>();
    final UnitGroups unitGroups = new UnitGroups();
    final List<String> createdGroups = new ArrayList<>();
    final List<ProgramSample> used = new ArrayList<>();
    private @Nullable ProgramMeter meter;
    ServerTracker tracker;
    HostWatchConfig config =
            new HostWatchConfig(true, Duration.ofMinutes(5), List.of(), List.of(), List.of(), Path.of("/"));

    private final Path root;
    private ProcessTable table;
    private Discovery discovery;
    private final Map<Integer, List<TcpSocket>> sockets = new HashMap<>();
    private final Map<Integer, Exit> exits = new HashMap<>();
    private long seconds = 1_000;
    private long inode = 5_000;
    long socketCgroup;

    /** What {@code systemctl list-sockets} prints. */
    String socketUnits = "";

    boolean systemdAnswers = true;

    boolean kubernetesDown;
    String bootAfterRestart = "boot";

    FakeHost(Path root) {
        this.root = root;
        write("self/net/tcp", "");
        startDaemon();
    }

    /** Forgets all that was not saved, scans for 20 s, and then takes over the alerts that were open. */
    void restartDaemon() throws IOException {
        List<HostCondition> open =
                tracker.problems().stream().map(ProgramProblem::condition).toList();
        new ServerFile(root, "boot").save(tracker.established());
        startDaemon();
        pass(2);
        tracker.recall(
                new ServerFile(root, bootAfterRestart).load(), scope -> false, TimeUnit.SECONDS.toNanos(seconds));
        pass(18);
        open.forEach(alert -> tracker.resume(alert, TimeUnit.SECONDS.toNanos(seconds)));
    }

    private void startDaemon() {
        ProcFiles proc = new ProcFiles(root);
        table = new ProcessTable(proc, new Cgroups(root, root.resolve("sys")), "");
        discovery = new Discovery(
                proc,
                table,
                (states, each) -> sockets.values().stream()
                        .flatMap(List::stream)
                        .filter(socket -> (states & 1 << socket.state()) != 0)
                        .forEach(each),
                () -> Optional.of(SocketUnits.parse(socketUnits)).filter(any -> systemdAnswers));
        tracker = new ServerTracker(
                "db-1",
                table,
                this,
                family -> KnownPrograms.name(family.command(), family.scope()),
                port -> port >= 32_768,
                transitions::add);
    }

    SocketSampler sampler(Pods pods, SocketLimits limits) {
        return new SocketSampler(
                table,
                discovery,
                pods,
                limits,
                family -> SocketSample.Instance.newBuilder().setName(family.command()),
                0);
    }

    /** Measures what programs use from now on. A service named {@code backup} has a timer. */
    void meter() {
        meter = new ProgramMeter(
                new ProcFiles(root), new Cgroups(root, root.resolve("sys")), table, new ProgramMeter.Names() {
                    @Override
                    public String of(Family family) {
                        return family.command();
                    }

                    @Override
                    public boolean isJob(String unit) {
                        return unit.equals("backup.service");
                    }
                });
    }

    CallerNames callerNames(Pods pods) {
        return new CallerNames(discovery, pods, Family::command, new UserNames(root), unitGroups);
    }

    /** Lets the daemon read a process's descriptors, which are sockets with consecutive inodes. */
    void descriptors(int pid, long firstInode, int count) throws IOException {
        Path directory = Files.createDirectories(root.resolve(pid + "/fd"));
        for (int i = 0; i < count; i++) {
            Files.createSymbolicLink(
                    directory.resolve(String.valueOf(i)), Path.of("socket:[" + (firstInode + i) + "]"));
        }
    }

    void expect(String pattern) {
        config = new HostWatchConfig(true, Duration.ofMinutes(5), List.of(pattern), List.of(), List.of(), Path.of("/"));
    }

    void write(String name, String text) {
        try {
            Files.createDirectories(root.resolve(name).getParent());
            Files.writeString(root.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void process(int pid, String command, int uid, String cgroup) {
        process(pid, command, uid, cgroup, 1, 0x400100);
    }

    /** A forked child that holds its parent's sockets. */
    void worker(int pid, int parent, String command, int uid) {
        process(pid, command, uid, "/", parent, 0x400140);
    }

    /** Lets one process's sockets outlive it in another. */
    void inherit(int from, int to) {
        sockets.put(to, sockets.remove(from));
    }

    void close(int pid) {
        sockets.remove(pid);
    }

    private void process(int pid, String command, int uid, String cgroup, int parent, int flags) {
        write(
                pid + "/stat",
                "%d (%s) S %d 1 1 0 -1 %d 0 0 0 0 5 5 0 0 20 0 1 0 %d 1000 250 0 0\n"
                        .formatted(pid, command, parent, flags, seconds * 100));
        write(pid + "/status", "Name:\t" + command + "\nUid:\t" + uid + "\t" + uid + "\n");
        write(pid + "/cgroup", "0::" + cgroup + "\n");
    }

    /** Starts a server that has one client. */
    void server(int pid, String command, int uid, int port) {
        process(pid, command, uid, "/");
        listen(pid, uid, port);
    }

    void listen(int pid, int uid, int port) {
        sockets.computeIfAbsent(pid, first -> new ArrayList<>())
                .addAll(List.of(
                        socket(TcpSocket.LISTEN, port, 0, uid, inode++),
                        socket(TcpSocket.ESTABLISHED, port, 0, uid, inode++)));
    }

    /** Starts a server that opens its port as root, and accepts its one client as another user. */
    void serverThatLeavesRoot(int pid, String command, int uid, int port) {
        process(pid, command, uid, "/");
        listen(pid, 0, port);
        sockets.get(pid).set(1, socket(TcpSocket.ESTABLISHED, port, 0, uid, inode++));
    }

    /** Replaces a server's client with a new connection to another host. */
    void connect(int pid, int uid) {
        sockets.get(pid).set(1, socket(TcpSocket.ESTABLISHED, 50_000, 0, uid, inode++));
    }

    List<String> callers() {
        return discovery.networks().get(0).calls().keySet().stream()
                .map(call -> call.caller().command)
                .toList();
    }

    void dropClients(int pid) {
        sockets.get(pid).remove(1);
    }

    /** @param accepting whether the server has taken a new connection meanwhile */
    void queue(int pid, int waiting, boolean accepting) {
        TcpSocket listener = sockets.get(pid).get(0);
        sockets.get(pid)
                .set(0, socket(TcpSocket.LISTEN, listener.localPort(), waiting, listener.uid(), listener.inode()));
        if (accepting) {
            sockets.get(pid).set(1, socket(TcpSocket.ESTABLISHED, listener.localPort(), 0, listener.uid(), inode++));
        }
    }

    private TcpSocket socket(int state, int port, int queued, int uid, long inode) {
        return new TcpSocket(
                state,
                HostAddress.ofInet(0),
                port,
                HostAddress.ofInet(0x0a000002),
                40_000,
                queued,
                128,
                uid,
                inode,
                socketCgroup);
    }

    void end(int pid, Exit exit) throws IOException {
        sockets.remove(pid);
        exits.put(pid, exit);
        try (Stream<Path> files = Files.walk(root.resolve(String.valueOf(pid)))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Scans every two seconds, and returns every distinct alert that was raised meanwhile. */
    List<String> pass(int duration) throws IOException {
        Map<String, String> raised = new LinkedHashMap<>();
        for (long end = seconds + duration; seconds < end; ) {
            seconds += 2;
            write("uptime", seconds + ".00 0.00\n");
            boolean full = seconds % 20 == 2;
            long nanos = TimeUnit.SECONDS.toNanos(seconds);
            List<Discovery.Listening> found =
                    discovery.scan(full, tracker.watched(), tracker.stalled(), tracker.isSearching(nanos));
            tracker.update(
                    found, discovery.families(), new ServerTracker.Scan(config, nanos, seconds * 1000, full, false));
            if (meter != null) {
                meter.readShortRuns(createdGroups, seconds * 1000);
                createdGroups.clear();
                if (full) {
                    used.addAll(meter.add(
                            new ProgramMeter.Scan(discovery.families(), Set.of(), Map.of()),
                            ProgramMeter.PERIOD,
                            seconds * 1000));
                }
            }
            tracker.problems().stream()
                    .map(ProgramProblem::condition)
                    .forEach(each -> raised.putIfAbsent(
                            each.getRule() + each.getId(), each.getRule() + ": " + each.getSummary()));
        }
        return List.copyOf(raised.values());
    }

    List<String> names() {
        return tracker.servers().stream()
                .map(server -> server.name + " " + server.portList())
                .toList();
    }

    @Override
    public void watch(ProcessEntry process) {}

    @Override
    public Exit of(ProcessEntry process) {
        return exits.getOrDefault(process.pid, Exit.UNKNOWN);
    }

    @Override
    public void release(ProcessEntry process) {}

    @Override
    public boolean isKubernetesDown() {
        return kubernetesDown;
    }
}
