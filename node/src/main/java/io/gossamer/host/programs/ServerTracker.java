package io.gossamer.host.programs;

import io.gossamer.core.os.sockets.TcpSocket;
import io.gossamer.inventory.HostRule;
import io.gossamer.inventory.HostWatchConfig;
import io.gossamer.inventory.Phrases;
import io.gossamer.proto.HostCondition;
import io.gossamer.topology.Product;
import io.gossamer.topology.WorkloadName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows servers from scan to scan, and decides which are established and what is wrong with them. For one thread. */
final class ServerTracker {
    static final int SERVERS_MAX = 512;

    /** Lets a supervisor restart a crashed server, and still leaves time to page within 20 s. */
    private static final long CRASH_GRACE_NANOS = Duration.ofSeconds(7).toNanos();
    /** An exit of unknown kind may be the first half of a restart. */
    private static final long UNKNOWN_GRACE_NANOS = Duration.ofSeconds(11).toNanos();
    /** For an expected program that was stopped or has not started, and for a server that closed its ports to finish its work. */
    private static final long PATIENCE_NANOS = Duration.ofMinutes(2).toNanos();

    private static final long SUSPENDED_NANOS = Duration.ofSeconds(12).toNanos();
    private static final long LOOP_WINDOW_NANOS = Duration.ofMinutes(5).toNanos();
    private static final int LOOP_CRASHES = 3;
    /** More than somebody who edits a configuration usually needs. */
    private static final int LOOP_UNKNOWN_EXITS = 5;

    private static final long RECOVERY_NANOS = Duration.ofSeconds(20).toNanos();
    /** A stopped server is listed, and can return as the same one, for this long. */
    private static final long STOPPED_KEPT_NANOS = Duration.ofHours(1).toNanos();

    /** Names a worker that has outlived its main process, and its listener, as "PID:INODE". A restarted daemon finds them by it. */
    private static final String WORKER_LABEL = "worker";

    private static final Pattern WORKER = Pattern.compile("(\\d{1,9}):(\\d{1,18})");

    private static final String UNEXPLAINED = ", for an unknown reason, and is not back";

    /** The circumstances of one scan. */
    record Scan(HostWatchConfig config, long nanos, long millis, boolean full, boolean oomKill) {}

    /** A server came back with a new process, or was stopped. */
    record Transition(Server server, Exit exit, long atMillis, boolean restarted) {}

    private final String node;
    private final ProcessTable table;
    private final Exit.Source exits;
    private final Function<Family, String> names;
    private final IntPredicate ephemeral;
    private final Consumer<Transition> transitions;
    private final Map<String, Server> servers = new LinkedHashMap<>();
    private final Map<String, Long> expectedSeenNanos = new HashMap<>();
    private final Set<Network> stalled = new HashSet<>();
    private Set<ProcessEntry> followed = Set.of();
    private List<ProgramProblem> missing = List.of();
    private boolean firstScan = true;
    private final AtomicLong skipped = new AtomicLong();

    /** @param ephemeral whether the kernel hands out a port at random */
    ServerTracker(
            String node,
            ProcessTable table,
            Exit.Source exits,
            Function<Family, String> names,
            IntPredicate ephemeral,
            Consumer<Transition> transitions) {
        this.node = node;
        this.table = table;
        this.exits = exits;
        this.names = names;
        this.ephemeral = ephemeral;
        this.transitions = transitions;
    }

    void update(List<Discovery.Listening> found, List<Family> families, Scan scan) {
        stalled.clear();
        Map<Server, Discovery.Listening> matched = match(found, scan);
        for (Server server : List.copyOf(servers.values())) {
            Discovery.Listening listening = matched.get(server);
            if (listening != null) {
                up(server, listening, scan);
            } else {
                lost(server, matched, scan);
            }
            judge(server, scan);
        }
        if (scan.full()) {
            findMissing(families, scan);
        }
        followExits();
        firstScan = false;
    }

    /** Several servers may depend on the exit of one process. Main processes come first, because the source has a limit. */
    private void followExits() {
        Set<ProcessEntry> wanted = new LinkedHashSet<>();
        for (Server server : servers.values()) {
            if (server.process != null) {
                wanted.add(server.process);
            }
        }
        servers.values().stream()
                .filter(server -> server.established)
                .forEach(server -> wanted.addAll(server.candidates));
        followed.stream().filter(process -> !wanted.contains(process)).forEach(exits::release);
        wanted.stream()
                .filter(process -> !process.gone && !followed.contains(process))
                .forEach(exits::watch);
        followed = wanted;
    }

    private Map<Server, Discovery.Listening> match(List<Discovery.Listening> found, Scan scan) {
        Map<Object, Server> byProcess = new HashMap<>();
        for (Server server : servers.values()) {
            if (server.process != null) {
                byProcess.put(server.process, server);
            } else if (server.listening != null) {
                byProcess.put("port:" + server.listening.ports().first(), server);
            }
        }
        Map<Server, Discovery.Listening> matched = new HashMap<>();
        List<Discovery.Listening> others = new ArrayList<>();
        for (Discovery.Listening listening : found) {
            Family family = listening.family();
            Server same =
                    byProcess.get(family == null ? "port:" + listening.ports().first() : family.root());
            if (same == null || matched.putIfAbsent(same, listening) != null) {
                others.add(listening);
            }
        }
        List.copyOf(matched.keySet()).forEach(server -> rejoinPredecessor(server, matched));
        for (Discovery.Listening listening : others) {
            servers.values().stream()
                    .filter(server -> !matched.containsKey(server) && isSuccessor(server, listening))
                    .min(Comparator.comparing((Server server) -> Collections.disjoint(server.ports, listening.ports())))
                    .or(() -> create(listening, scan))
                    .ifPresent(server -> matched.put(server, listening));
        }
        return matched;
    }

    /** A program may open other ports long before the one that shows which server it continues. */
    private void rejoinPredecessor(Server starting, Map<Server, Discovery.Listening> matched) {
        Discovery.Listening listening = Objects.requireNonNull(matched.get(starting));
        Set<Integer> opened = listening.ports();
        opened.removeAll(starting.ports);
        if (opened.isEmpty() || starting.problem != null || (starting.established && starting.scansInUse > 0)) {
            return;
        }
        servers.values().stream()
                .filter(server -> server.established
                        && !matched.containsKey(server)
                        && !Collections.disjoint(server.ports, opened)
                        && isSuccessor(server, listening))
                .findFirst()
                .ifPresent(predecessor -> {
                    matched.remove(starting);
                    remove(starting);
                    matched.put(predecessor, listening);
                });
    }

    private boolean areRandom(Set<Integer> ports) {
        return ports.stream().allMatch(ephemeral::test);
    }

    /** The ports that a replacement must open. Random and unused ones count only if there are no others. */
    private Collection<Integer> servicePorts(Server server) {
        List<Integer> fixed =
                server.ports.stream().filter(port -> !ephemeral.test(port)).toList();
        List<Integer> used = fixed.stream()
                .filter(port -> {
                    Server.PortHistory history = server.portHistory.get(port);
                    return history == null || history.scansInUse > 0;
                })
                .toList();
        return !used.isEmpty() ? used : !fixed.isEmpty() ? fixed : server.ports;
    }

    private boolean isSuccessor(Server server, Discovery.Listening listening) {
        Family family = listening.family();
        if (isStranger(server, listening)) {
            return false;
        }
        // Random ports differ at each start, so only the name identifies a server that has no others.
        boolean samePort = !Collections.disjoint(server.ports, listening.ports())
                || (family != null
                        && areRandom(server.ports)
                        && areRandom(listening.ports())
                        && server.name.equals(names.apply(family)));
        if (server.network == null) { // known only from before this daemon started
            return samePort
                    && (server.problem != null || server.recalled)
                    && (family == null
                            ? server.id.equals("port:" + listening.ports().first())
                            : server.name.equals(names.apply(family)));
        }
        if (family == null || server.process == null) {
            return samePort && isInNetwork(server, listening);
        }
        boolean sameUnit = !server.scope.unit().isEmpty()
                && server.scope.unit().equals(family.scope().unit());
        return server.command.equals(family.command())
                && server.ownNetwork == listening.ownNetwork()
                && (samePort || sameUnit);
    }

    /** A command and a port identify nothing. After a crash, only the same unit, pod or containerised application ends the alert. */
    private boolean isStranger(Server server, Discovery.Listening listening) {
        Family family = listening.family();
        ProcessEntry process = server.process;
        if (family == null || process == null) {
            return family != null && server.scope.isUnrelatedTo(family.scope());
        }
        boolean unrelated = server.scope.isUnrelatedTo(family.scope())
                || (server.ownNetwork && !process.application.equals(family.root().application));
        return unrelated
                && (server.ownNetwork
                        || Objects.requireNonNullElseGet(server.exit, () -> exits.of(process))
                                        .kind()
                                == Exit.Kind.CRASH);
    }

    private static boolean isInNetwork(Server server, Discovery.Listening listening) {
        return server.ownNetwork ? listening.network().equals(server.network) : !listening.ownNetwork();
    }

    private Optional<Server> create(Discovery.Listening listening, Scan scan) {
        if (servers.size() >= SERVERS_MAX) {
            skipped.incrementAndGet();
            return Optional.empty();
        }
        Family family = listening.family();
        int port = listening.ports().first();
        String id = family == null
                ? "port:" + port
                : family.command() + ":" + port
                        + (listening.ownNetwork() ? "@" + family.scope().shortContainer() : "");
        if (servers.containsKey(id)) {
            id += "#" + (family == null ? listening.sockets().get(0).inode() : family.root().pid);
        }
        Server server = new Server(id, listening.activatedName().orElse("port " + port));
        long ageMillis = (family == null ? listening.candidates() : List.of(family.root()))
                .stream().mapToLong(table::ageMillis).min().orElse(0);
        server.listeningSinceNanos = scan.nanos() - (firstScan ? TimeUnit.MILLISECONDS.toNanos(ageMillis) : 0);
        server.runnableNanos = scan.nanos();
        servers.put(id, server);
        return Optional.of(server);
    }

    @SuppressWarnings("ReferenceEquality") // an entry stands for one process
    private void up(Server server, Discovery.Listening listening, Scan scan) {
        Family family = listening.family();
        Set<Long> inodes = listening.sockets().stream().map(TcpSocket::inode).collect(Collectors.toSet());
        ProcessEntry root = family == null ? null : family.root();
        // A process that inherits the listeners, as in a graceful upgrade, has not restarted the server.
        boolean reopened = Collections.disjoint(inodes, server.listenerInodes);
        if (reopened && server.process == null) {
            server.process = endedCandidates(server).stream().findFirst().orElse(null);
        }
        ProcessEntry before = server.process;
        if (reopened && (server.exit != null || (before != null && before != root && (root != null || before.gone)))) {
            restarted(server, scan.millis() - (root == null ? 0 : table.ageMillis(root)), scan);
        } else if (before != null) {
            separateClosedPorts(server, before, listening, scan);
            if (before.gone && root != null && root.master == before) {
                examineExit(server, before, scan);
                server.masterCrash = server.exit != null && server.exit.kind() == Exit.Kind.CRASH ? server.exit : null;
            }
        }
        server.process = root;
        identify(server, listening);
        server.exit = null;
        server.listening = listening;
        server.listenerInodes = inodes;
        server.ports = listening.ports();
        server.ownNetwork = listening.ownNetwork();
        if (family == null || (family.root().state != 't' && !table.isSuspended(family.root()))) {
            server.runnableNanos = scan.nanos();
        }
        Network network = listening.network();
        server.network = network;
        long openedNanos = server.portHistory.isEmpty() ? server.listeningSinceNanos : scan.nanos();
        server.portHistory.keySet().retainAll(server.ports);
        server.ports.forEach(
                port -> server.portHistory.computeIfAbsent(port, key -> new Server.PortHistory(openedNanos)));
        if (server.connectionReads != network.connectionReads()) {
            server.connectionReads = network.connectionReads();
            IntPredicate used =
                    port -> !ephemeral.test(port) && (network.use(port).used || server.calledPorts.contains(port));
            server.scansInUse += server.ports.stream().anyMatch(used::test) ? 1 : 0;
            server.portHistory.forEach((port, history) -> {
                history.scansInUse += used.test(port) ? 1 : 0;
            });
            server.calledPorts.clear();
        }
        boolean lasted = scan.nanos() - server.listeningSinceNanos
                >= scan.config().establishedAfter().toNanos();
        // With only random ports, an expected program may still be starting.
        server.established |= server.matches(scan.config().expected())
                ? lasted || !areRandom(server.ports)
                : lasted && server.scansInUse >= 2;
        if (server.established && server.queue.observe(listening, scan.nanos())) {
            stalled.add(network);
        }
        if (server.established
                && family != null
                && (scan.full() || server.queue.queued() > 0 || server.exhaustedReadings > 0)) {
            server.descriptors = table.descriptors(family).orElse(null);
            server.exhaustedReadings = server.descriptors != null && server.descriptors.isExhausted()
                    ? Math.min(100, server.exhaustedReadings + 1)
                    : 0;
        }
    }

    /** A server without a known process takes the name, command and scope that all of its candidates share. */
    private void identify(Server server, Discovery.Listening listening) {
        Family family = listening.family();
        server.candidates = family == null || listening.ports().size() > 1 ? listening.candidates() : List.of();
        server.uid = family == null ? listening.sockets().get(0).uid() : family.root().uid;
        List<Family> owners = family != null
                ? List.of(family)
                : server.candidates.stream()
                        .map(process -> new Family(process, List.of(process)))
                        .toList();
        if (server.problem == null) {
            server.name = shared(owners, names).orElse(server.name);
        }
        server.command = shared(owners, Family::command).orElse(server.command);
        server.scope = shared(owners, Family::scope).orElse(server.scope);
    }

    private static <T> Optional<T> shared(List<Family> families, Function<Family, T> property) {
        List<T> values = families.stream().map(property).distinct().limit(2).toList();
        return values.size() == 1 ? Optional.of(values.get(0)) : Optional.empty();
    }

    /** Follows the established ports that a running server no longer has as a lost server of their own. */
    private void separateClosedPorts(Server server, ProcessEntry process, Discovery.Listening listening, Scan scan) {
        Set<Integer> open = listening.ports();
        List<Integer> closed = server.ports.stream()
                .filter(port -> !open.contains(port) && wasEstablished(server, port, scan.nanos(), scan))
                .toList();
        if (closed.isEmpty() || servers.size() >= SERVERS_MAX) {
            return;
        }
        Server part = new Server(server.id + "/" + closed.get(0), server.name);
        part.command = server.command;
        part.scope = server.scope;
        part.uid = server.uid;
        part.ownNetwork = server.ownNetwork;
        part.network = server.network;
        part.ports.addAll(closed);
        part.candidates = Stream.concat(Stream.of(process), server.candidates.stream())
                .distinct()
                .toList();
        part.established = true;
        part.lostNanos = scan.nanos();
        part.lostMillis = scan.millis();
        servers.put(part.id, part);
    }

    private static boolean wasEstablished(Server server, int port, long atNanos, Scan scan) {
        Server.PortHistory history = server.portHistory.get(port);
        return history != null
                && history.scansInUse >= 2
                && atNanos - history.sinceNanos
                        >= scan.config().establishedAfter().toNanos();
    }

    /** Crashes first, and planned stops last. */
    private List<ProcessEntry> endedCandidates(Server server) {
        List<Exit.Kind> order = List.of(Exit.Kind.CRASH, Exit.Kind.UNKNOWN, Exit.Kind.PLANNED);
        return server.candidates.stream()
                .filter(process -> process.gone)
                .sorted(Comparator.comparingInt(
                        process -> order.indexOf(exits.of(process).kind())))
                .toList();
    }

    private void restarted(Server server, long atMillis, Scan scan) {
        if (server.process != null && server.process.gone) {
            examineExit(server, server.process, scan);
        }
        Exit exit = Objects.requireNonNullElse(server.exit, Exit.PLANNED);
        server.restarts++;
        server.masterCrash = null;
        server.exhaustedReadings = 0;
        server.runnableNanos = scan.nanos();
        if (isFailure(server, exit, scan) && !exits.isLeftToPlatform(server.scope)) {
            server.crashNanos.add(server.lostNanos);
            server.lastCrash = exit;
            if (server.resumedLoop) {
                server.troubleNanos = scan.nanos();
            }
        } else if (isUnexplained(server, exit)) {
            server.unknownExitNanos.add(server.lostNanos);
        }
        if (server.established) {
            transitions.accept(new Transition(server, exit, atMillis, true));
        } else {
            server.listeningSinceNanos = scan.nanos();
        }
    }

    /**
     * An exit of unknown reason is most often a planned stop. If a service or target suffers from it, that one's incident names the server.
     * An outage of the Kubernetes API has no such incident.
     */
    private boolean isFailure(Server server, Exit exit, Scan scan) {
        return switch (exit.kind()) {
            case CRASH -> true;
            case PLANNED -> false;
            case UNKNOWN ->
                server.isFailing()
                        || server.matches(scan.config().expected())
                        || (exits.isKubernetesDown() && scan.nanos() - server.lostNanos <= PATIENCE_NANOS);
        };
    }

    /** Whether an exit may have been a crash that nothing else reports. */
    private boolean isUnexplained(Server server, Exit exit) {
        return exit.kind() == Exit.Kind.UNKNOWN && !server.isAttended() && !exits.isKnownToPlatform(server.scope);
    }

    private void lost(Server server, Map<Server, Discovery.Listening> matched, Scan scan) {
        if (server.listening != null) {
            server.listening = null;
            server.lostNanos = scan.nanos();
            server.lostMillis = scan.millis();
        }
        Optional<Server> heir = matched.entrySet().stream()
                .filter(other -> isInNetwork(server, other.getValue())
                        && other.getValue().ports().containsAll(servicePorts(server))
                        && !isStranger(server, other.getValue()))
                .filter(other -> server.process == null
                        || other.getValue().family() == null
                        || !serves(other.getKey(), server, scan))
                .map(Map.Entry::getKey)
                .findFirst();
        heir.ifPresent(other -> other.established |= server.established);
        if (heir.isPresent() || !server.established || exits.isLeftToPlatform(server.scope)) {
            remove(server);
            return;
        }
        if (server.process == null && server.network != null && scan.nanos() - server.lostNanos <= PATIENCE_NANOS) {
            findEndedOwner(server);
        }
        if (server.process != null && server.process.gone) {
            examineExit(server, server.process, scan);
        }
        if (server.problem == null && scan.nanos() - server.lostNanos > STOPPED_KEPT_NANOS) {
            remove(server);
        }
    }

    /** Gives a lost server the candidate that ended with it. The ports of one process become one server, and so one alert. */
    private void findEndedOwner(Server server) {
        if (server.candidates.isEmpty()) {
            server.exit = Exit.UNKNOWN;
        }
        Server sameProcess = null;
        for (ProcessEntry ended : endedCandidates(server)) {
            Optional<Server> taken = servers.values().stream()
                    .filter(other -> ended.equals(other.process))
                    .findFirst();
            if (taken.isEmpty()) {
                server.process = ended;
                server.command = ended.command;
                server.scope = ended.scope;
                server.name = server.problem == null ? names.apply(new Family(ended, List.of(ended))) : server.name;
                return;
            }
            sameProcess = taken.get();
        }
        if (sameProcess != null) {
            sameProcess.ports.addAll(server.ports);
            remove(server);
        }
    }

    /** Whether another server was established beside this one, on the same port of another address. It is not a replacement. */
    private static boolean serves(Server other, Server server, Scan scan) {
        return server.ports.stream().anyMatch(port -> wasEstablished(other, port, server.lostNanos, scan));
    }

    private void examineExit(Server server, ProcessEntry process, Scan scan) {
        Exit before = server.exit;
        if (before == null) {
            server.lostNanos = scan.nanos();
            server.lostMillis = scan.millis();
            server.duringOomKill = scan.oomKill();
        } else if (scan.nanos() - server.lostNanos > PATIENCE_NANOS) {
            return;
        }
        Exit exit = exits.of(process);
        if (server.duringOomKill && (exit.equals(Exit.KILLED) || exit.equals(Exit.UNKNOWN))) {
            exit = Exit.OUT_OF_MEMORY;
        }
        server.exit = before != null && exit.equals(Exit.UNKNOWN) ? before : exit;
    }

    private void judge(Server server, Scan scan) {
        server.crashNanos.removeIf(at -> scan.nanos() - at > LOOP_WINDOW_NANOS);
        server.unknownExitNanos.removeIf(at -> scan.nanos() - at > LOOP_WINDOW_NANOS);
        server.resumedLoop &= server.problem != null;
        if (!server.established
                || server.matches(scan.config().ignored())
                || (server.process != null
                        && server.process.pid == ProcessHandle.current().pid())) {
            server.problem = null;
            return;
        }
        if (server.network == null) {
            judgeUnseen(server, scan);
            return;
        }
        ProgramProblem earlier = server.problem;
        ProgramProblem found = server.listening == null ? absence(server, scan) : malfunction(server, scan);
        if (found != null) {
            server.troubleNanos = scan.nanos();
            server.problem = earlier == null || (earlier.isWarning() && !found.isWarning())
                    ? found
                    : new ProgramProblem(
                            earlier.condition().toBuilder()
                                    .setSummary(found.condition().getSummary())
                                    .build(),
                            earlier.onsetNanos(),
                            found.outOfMemory(),
                            found.killed(),
                            found.uid());
        } else if (server.listening == null && !Exit.PLANNED.equals(server.exit)) {
            server.troubleNanos = scan.nanos(); // down again, and still within its grace
        } else if (earlier != null && isLeftToWorker(server, earlier.condition())) {
            server.troubleNanos = scan.nanos(); // its main process crashed before this daemon started
        } else if (scan.nanos() - server.troubleNanos
                >= (server.crashNanos.size() + server.unknownExitNanos.size() > 1 || server.resumedLoop
                        ? PATIENCE_NANOS
                        : RECOVERY_NANOS)) {
            server.problem = null;
        }
    }

    /** A server that has not listened since this daemon started keeps its alert as it is. {@link #findMissing} reports an expected one. */
    private void judgeUnseen(Server server, Scan scan) {
        if (server.isFailing()) {
            return;
        }
        if (server.matches(scan.config().expected())) {
            remove(server);
        } else if (server.recalled && server.problem == null && scan.nanos() - server.lostNanos >= PATIENCE_NANOS) {
            String text = "exited while Gossamer was stopped" + UNEXPLAINED;
            server.problem = problem(HostRule.PROGRAM_EXITED, server, text, server.lostNanos, Exit.KILLED);
        }
    }

    /** Whether the worker that an alert names still runs, and the server still has the listener that it was left with. */
    private boolean isLeftToWorker(Server server, HostCondition alert) {
        Matcher worker = WORKER.matcher(alert.getLabelsOrDefault(WORKER_LABEL, ""));
        return worker.matches()
                && server.listening != null
                && server.listenerInodes.contains(Long.parseLong(worker.group(2)))
                && table.isRunning(Integer.parseInt(worker.group(1)));
    }

    /** An alert keeps its first rule, so that of a loop may be another. */
    static boolean isCrashLoop(HostCondition alert) {
        return alert.getRule().equals(HostRule.PROGRAM_CRASH_LOOP.label())
                || alert.getSummary().contains(" keeps exiting: ");
    }

    private @Nullable ProgramProblem absence(Server server, Scan scan) {
        long lostFor = scan.nanos() - server.lostNanos;
        String at = Phrases.at(server.lostMillis, scan.millis());
        boolean expected = server.matches(scan.config().expected());
        Exit exit = server.exit;
        if (exit == null) {
            boolean meantToListen = expected
                    || !server.scope.isSession()
                    || Product.ofCommand(server.command).isPresent();
            return meantToListen && lostFor >= PATIENCE_NANOS
                    ? problem(
                            HostRule.PROGRAM_STUCK,
                            server,
                            (server.process == null ? "" : "runs, but ") + "stopped listening on port "
                                    + server.portList() + " " + at,
                            server.lostNanos,
                            Exit.UNKNOWN)
                    : null;
        }
        if (!isFailure(server, exit, scan) || (exit.kind() == Exit.Kind.UNKNOWN && server.scope.isSession())) {
            if (lostFor < PATIENCE_NANOS) {
                return null;
            }
            if (expected) {
                String text = "was stopped " + at + ", but is expected to run";
                return problem(HostRule.PROGRAM_DOWN, server, text, server.lostNanos, Exit.KILLED);
            }
            return isUnexplained(server, exit)
                    ? problem(HostRule.PROGRAM_EXITED, server, "exited " + at + UNEXPLAINED, server.lostNanos, exit)
                    : null;
        }
        if (lostFor < (exit.kind() == Exit.Kind.CRASH ? CRASH_GRACE_NANOS : UNKNOWN_GRACE_NANOS)) {
            return null;
        }
        String text = exit.equals(Exit.OUT_OF_MEMORY)
                ? "was killed for lack of memory " + at
                : (server.process == null ? "stopped listening " : "exited ") + at + inParentheses(exit);
        return problem(HostRule.PROGRAM_DOWN, server, text, server.lostNanos, exit);
    }

    private @Nullable ProgramProblem malfunction(Server server, Scan scan) {
        Exit crash = server.masterCrash;
        if (crash != null && scan.nanos() - server.lostNanos >= CRASH_GRACE_NANOS) {
            String text = "lost its main process " + Phrases.at(server.lostMillis, scan.millis()) + inParentheses(crash)
                    + "; its workers still listen";
            return problem(HostRule.PROGRAM_DOWN, server, text, server.lostNanos, crash);
        }
        ProcessTable.Descriptors descriptors = server.descriptors;
        if (server.exhaustedReadings >= 3 && descriptors != null) {
            String text = String.format(
                    Locale.ROOT,
                    "has run out of file descriptors (%,d of %,d)",
                    descriptors.open(),
                    descriptors.limit());
            return problem(HostRule.PROGRAM_DESCRIPTORS, server, text, scan.nanos(), Exit.KILLED);
        }
        if (server.problem == null && exits.isInTroubleOnPlatform(server.scope)) {
            return null;
        }
        if (scan.nanos() - server.runnableNanos >= SUSPENDED_NANOS) {
            return problem(
                    HostRule.PROGRAM_STUCK,
                    server,
                    "is frozen: its process is suspended",
                    server.runnableNanos,
                    Exit.KILLED);
        }
        if (server.queue.isStalled()) {
            String text = "does not accept connections: " + server.queue.queued() + " waiting";
            return problem(HostRule.PROGRAM_STUCK, server, text, scan.nanos(), Exit.UNKNOWN);
        }
        if (server.crashNanos.size() >= LOOP_CRASHES && scan.nanos() - server.crashNanos.getLast() < RECOVERY_NANOS) {
            String text = "keeps exiting: " + (server.resumedLoop ? "at least " : "") + server.crashNanos.size()
                    + " times in 5 minutes" + inParentheses(server.lastCrash);
            return problem(HostRule.PROGRAM_CRASH_LOOP, server, text, server.crashNanos.getFirst(), server.lastCrash);
        }
        if (server.unknownExitNanos.size() >= LOOP_UNKNOWN_EXITS
                && scan.nanos() - server.unknownExitNanos.getLast() < RECOVERY_NANOS) {
            String text = "keeps exiting: " + server.unknownExitNanos.size() + " times in 5 minutes";
            return problem(HostRule.PROGRAM_EXITED, server, text, server.unknownExitNanos.getFirst(), Exit.UNKNOWN);
        }
        return null;
    }

    private static String inParentheses(Exit exit) {
        return exit.detail().isEmpty() ? "" : " (" + exit.detail() + ")";
    }

    private ProgramProblem problem(HostRule rule, Server server, String text, long onsetNanos, Exit exit) {
        boolean ambiguous = !server.ports.isEmpty()
                && servers.values().stream()
                        .anyMatch(other -> other.name.equals(server.name) && !other.ports.equals(server.ports));
        String subject =
                server.name + (ambiguous ? " (port " + Collections.min(server.ports) + ")" : "") + " on " + node;
        HostCondition condition = rule.condition(server.id, subject, subject + " " + text)
                .putLabels("program", server.name)
                .putLabels("ports", server.portList())
                // A warning must not speak for its unit, whose failure is critical.
                .putAllLabels(rule == HostRule.PROGRAM_EXITED ? Map.of() : unitLabel(server.scope))
                .putAllLabels(workerLabel(server))
                .build();
        return new ProgramProblem(
                condition,
                onsetNanos,
                exit.equals(Exit.OUT_OF_MEMORY),
                exit.equals(Exit.KILLED) || exit.equals(Exit.OUT_OF_MEMORY),
                server.uid);
    }

    private static Map<String, String> unitLabel(Scope scope) {
        return scope.unit().isEmpty() || scope.isSession() ? Map.of() : Map.of(UnitTracker.LABEL, scope.unit());
    }

    private static Map<String, String> workerLabel(Server server) {
        ProcessEntry worker = server.process;
        return server.masterCrash == null || server.listening == null || worker == null
                ? Map.of()
                : Map.of(WORKER_LABEL, worker.pid + ":" + Collections.min(server.listenerInodes));
    }

    /** Expected programs that match no process at all. They need not listen. */
    private void findMissing(List<Family> families, Scan scan) {
        List<ProgramProblem> found = new ArrayList<>();
        expectedSeenNanos.keySet().retainAll(scan.config().expected());
        for (String pattern : scan.config().expected()) {
            boolean seen = servers.values().stream().anyMatch(server -> server.matches(pattern))
                    || families.stream()
                            .anyMatch(family -> Stream.of(
                                            WorkloadName.labelOf(names.apply(family)),
                                            WorkloadName.workloadOf(names.apply(family)),
                                            names.apply(family),
                                            family.command(),
                                            family.scope().unit())
                                    .anyMatch(text -> Server.selects(pattern, text)));
            long since = expectedSeenNanos.merge(pattern, scan.nanos(), (before, now) -> seen ? now : before);
            if (scan.nanos() - since >= PATIENCE_NANOS) {
                Server absent = new Server(
                        "expected:" + pattern, pattern.matches(":\\d{1,5}") ? "port " + pattern.substring(1) : pattern);
                if (pattern.matches(":\\d{1,5}")) {
                    absent.ports.add(Integer.parseInt(pattern.substring(1)));
                }
                found.add(
                        problem(HostRule.PROGRAM_DOWN, absent, "is expected, but is not running", since, Exit.KILLED));
            }
        }
        missing = found;
    }

    /** The servers whose end would be a loss, for {@link #recall} after a restart of the daemon. Containers have their platforms. */
    List<ServerFile.Entry> established() {
        return servers.values().stream()
                .filter(server -> server.established
                        && server.scope.container().isEmpty()
                        && !server.ownNetwork
                        && !server.isAttended()
                        && !Exit.PLANNED.equals(server.exit)
                        && !areRandom(server.ports))
                .map(server -> new ServerFile.Entry(
                        server.id, server.name, server.command, server.scope.path(), List.copyOf(servicePorts(server))))
                .toList();
    }

    /**
     * Takes over the servers of the daemon's last run, after the first scan.
     *
     * @param explained whether something else knows why a server is gone
     */
    void recall(List<ServerFile.Entry> entries, Predicate<Scope> explained, long nowNanos) {
        for (ServerFile.Entry entry : entries) {
            List<Server> present = servers.values().stream()
                    .filter(server -> server.id.equals(entry.id())
                            || (server.listening != null
                                    && !server.ownNetwork
                                    && !Collections.disjoint(server.ports, entry.ports())))
                    .toList();
            present.forEach(server -> server.established |= server.id.equals(entry.id()));
            Scope scope = Scope.of(entry.group(), 0);
            if (present.isEmpty() && servers.size() < SERVERS_MAX && !explained.test(scope)) {
                Server server = new Server(entry.id(), entry.name());
                server.command = entry.command();
                server.scope = scope;
                server.ports.addAll(entry.ports());
                server.established = true;
                server.recalled = true;
                server.lostNanos = nowNanos;
                servers.put(server.id, server);
            }
        }
    }

    /** Takes over an alert that was raised before this daemon started, so that it stays open until the program is well. */
    void resume(HostCondition alert, long nowNanos) {
        if (alert.getId().startsWith("expected:")) {
            expectedSeenNanos.put(alert.getId().substring("expected:".length()), nowNanos - PATIENCE_NANOS);
            return;
        }
        String name = alert.getLabelsOrDefault("program", "");
        String ports = alert.getLabelsOrDefault("ports", "");
        // The owner of a listener that several workers share may be in doubt now, which gives its server another id.
        Server server = servers.values().stream()
                .filter(each -> isLeftToWorker(each, alert))
                .findFirst()
                .orElseGet(() -> servers.computeIfAbsent(alert.getId(), id -> new Server(id, name)));
        Scope labelled = Scope.of("/" + alert.getLabelsOrDefault(UnitTracker.LABEL, ""), 0);
        if (server.listening == null) {
            server.scope = labelled;
            Stream.of(ports.split(","))
                    .filter(port -> port.matches("\\d{1,5}"))
                    .map(Integer::valueOf)
                    .forEach(server.ports::add);
            server.ownNetwork = alert.getId().contains("@");
        }
        server.established = true;
        server.troubleNanos = nowNanos;
        server.runnableNanos = nowNanos;
        server.lostNanos = nowNanos;
        server.resumedLoop = isCrashLoop(alert);
        HostCondition.Builder own = alert.toBuilder()
                .clearLabels()
                .putLabels("program", name)
                .putLabels("ports", ports)
                .putAllLabels(unitLabel(labelled));
        if (alert.containsLabels(WORKER_LABEL)) {
            own.putLabels(WORKER_LABEL, alert.getLabelsOrThrow(WORKER_LABEL));
        }
        server.problem = new ProgramProblem(own.build(), nowNanos, false, true, server.uid);
    }

    /** Drops the matching servers that do not listen, and returns how many there were. */
    int forget(String pattern) {
        List<Server> gone = servers.values().stream()
                .filter(server -> server.listening == null && server.matches(pattern))
                .toList();
        gone.forEach(this::remove);
        return gone.size();
    }

    private void remove(Server server) {
        servers.remove(server.id);
    }

    Collection<Server> servers() {
        return servers.values();
    }

    List<ProgramProblem> problems() {
        return Stream.concat(
                        servers.values().stream().map(server -> server.problem).filter(Objects::nonNull),
                        missing.stream())
                .toList();
    }

    /** The processes whose end the next scan must notice. */
    List<ProcessEntry> watched() {
        return followed.stream().filter(process -> !process.gone).toList();
    }

    /** The networks whose connections the next scan must read. */
    Set<Network> stalled() {
        return stalled;
    }

    /** Whether a container's server has just ended. Its successor has its own network, so only the process table shows it. */
    boolean isSearching(long nowNanos) {
        return servers.values().stream()
                .anyMatch(server ->
                        server.ownNetwork && server.listening == null && nowNanos - server.lostNanos < PATIENCE_NANOS);
    }

    /** Any thread. */
    long skipped() {
        return skipped.get();
    }
}
