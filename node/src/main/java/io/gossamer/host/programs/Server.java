package io.gossamer.host.programs;

import io.gossamer.inventory.HostWatchConfig;
import io.gossamer.topology.WorkloadName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One program that listens or listened, followed across its restarts. Confined to the scanning thread. */
final class Server {
    /** Since when one port has been open, and how often it had clients. */
    static final class PortHistory {
        final long sinceNanos;
        int scansInUse;
        /** Whether it has ever answered a measured call. */
        boolean called;

        PortHistory(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }
    }

    private static final Pattern WITH_ROLE = Pattern.compile("([^:*]++):[ *]");

    /** Identifies its alerts, so it never changes. */
    final String id;

    String name;
    String command = "";
    Scope scope = Scope.of("/", 0);
    Set<Integer> ports = new TreeSet<>();
    final Map<Integer, PortHistory> portHistory = new HashMap<>();
    /** The ports that have answered a measured call since its connections were last read. */
    final Set<Integer> calledPorts = new HashSet<>();

    boolean ownNetwork;
    /** Where it last listened; null if it is known only from an alert, or was recalled. */
    @Nullable
    Network network;
    /** The user of its main process, or else of its listener; -1 if unknown. */
    int uid = -1;
    /** The processes that may hold its ports, where that is in doubt. The one that ends with a port held it. */
    List<ProcessEntry> candidates = List.of();
    /** Its latest main process; null if that cannot be seen. */
    @Nullable
    ProcessEntry process;
    /** Null while it does not listen. */
    Discovery.@Nullable Listening listening;

    Set<Long> listenerInodes = Set.of();

    long listeningSinceNanos;
    int scansInUse;
    int connectionReads;
    boolean established;
    int restarts;

    /** When it was found to have stopped listening, or its process to have ended. */
    long lostNanos;

    long lostMillis;
    /** Null while the process runs. */
    @Nullable
    Exit exit;
    /** Whether the kernel killed some process for lack of memory when this one ended. */
    boolean duringOomKill;

    /** How its main process crashed, while that one's workers still listen. */
    @Nullable
    Exit masterCrash;

    final Deque<Long> crashNanos = new ArrayDeque<>();
    Exit lastCrash = Exit.UNKNOWN;
    /** Its recent exits that may have been crashes or restarts. */
    final Deque<Long> unknownExitNanos = new ArrayDeque<>();

    /** Whether it was established when this daemon last ran, and was gone at its start. */
    boolean recalled;

    final AcceptQueue queue = new AcceptQueue();
    /** When the process was last seen not suspended. */
    long runnableNanos;

    ProcessTable.@Nullable Descriptors descriptors;
    int exhaustedReadings;

    /** What its alert says. It keeps its rule and labels until the server is well again, so that one fault is one alert. */
    @Nullable
    ProgramProblem problem;

    long troubleNanos;

    /** Whether its alert is about a crash loop from before this daemon started, whose crashes {@link #crashNanos} lacks. */
    boolean resumedLoop;

    Server(String id, String name) {
        this.id = id;
        this.name = name;
    }

    /** @param dialled may be the port under which a container is published */
    void markCalled(int dialled) {
        if (ports.contains(dialled)) {
            calledPorts.add(dialled);
        } else if (ownNetwork && ports.size() == 1) {
            calledPorts.addAll(ports);
        }
        portHistory.forEach((port, history) -> history.called |= calledPorts.contains(port));
    }

    boolean wasCalledAt(int port) {
        PortHistory history = portHistory.get(port);
        return history != null && history.called;
    }

    /** Whether it has an alert that is more than the warning of an unexplained exit. */
    boolean isFailing() {
        return problem != null && !problem.isWarning();
    }

    /** Whether somebody runs it in the terminal of a login, and so sees it end. */
    boolean isAttended() {
        return scope.isSession() && (process == null ? !recalled : process.hasTerminal);
    }

    boolean matches(List<String> patterns) {
        return patterns.stream().anyMatch(this::matches);
    }

    boolean matches(String pattern) {
        return Stream.concat(
                        Stream.of(
                                name, WorkloadName.labelOf(name), WorkloadName.workloadOf(name), command, scope.unit()),
                        ports.stream().map(port -> ":" + port))
                .anyMatch(text -> selects(pattern, text));
    }

    /** A pattern may give a process's role, as in "gunicorn: worker", although programs are named without it. */
    static boolean selects(String pattern, String name) {
        Matcher withRole = WITH_ROLE.matcher(pattern);
        return !name.isEmpty()
                && (HostWatchConfig.matches(pattern, name)
                        || (withRole.lookingAt() && HostWatchConfig.matches(withRole.group(1), name)));
    }

    String portList() {
        return ports.stream().limit(32).map(String::valueOf).collect(Collectors.joining(","));
    }
}
