package io.gossamer.host.programs;

import io.gossamer.core.os.sockets.UnixSocket;
import io.gossamer.proto.ProgramListener;
import io.gossamer.text.Escape;
import io.gossamer.topology.WorkloadName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The servers that listen only on Unix sockets, as the samples of sockets show them. For the scanning thread. */
final class UnixServers {
    /** As long as a server with a port is listed after it has stopped. */
    private static final long STOPPED_KEPT_MILLIS = Duration.ofHours(1).toMillis();

    /** @param callers for each accepted connection whose other end is known */
    record Socket(Family owner, UnixSocket listener, int open, List<Family> callers) {}

    /** The processes of one name count as one server, as they do in a sample. */
    static final class Entry {
        final String name;
        final Set<Family> families = new LinkedHashSet<>();
        final List<ProgramListener> listeners = new ArrayList<>();
        int connections;
        int restarts;
        long listenedMillis;
        boolean listening = true;

        Entry(String name) {
            this.name = name;
        }

        Family first() {
            return families.iterator().next();
        }

        boolean isUp() {
            return listening && families.stream().anyMatch(family -> !family.root().gone);
        }

        String state() {
            return isUp() ? "listening" : "stopped";
        }

        boolean matches(String pattern) {
            return Stream.of(
                            name,
                            WorkloadName.labelOf(name),
                            first().command(),
                            first().scope().unit())
                    .anyMatch(text -> Server.selects(pattern, text));
        }
    }

    private final Map<String, Entry> servers = new LinkedHashMap<>();

    /** @param withPorts the servers that have or had a TCP port, which are listed by that */
    void update(List<Socket> sockets, Collection<Server> withPorts, Function<Family, String> names, long nowMillis) {
        Map<String, Entry> found = new HashMap<>();
        for (Socket socket : sockets) {
            if (UnixListeners.takesRequests(socket.owner())) {
                Entry server = found.computeIfAbsent(names.apply(socket.owner()), Entry::new);
                server.families.add(socket.owner());
                server.connections += socket.open();
                server.listenedMillis = nowMillis;
                server.listeners.add(ProgramListener.newBuilder()
                        .setAddress(Escape.line(socket.listener().path()))
                        .setQueued(socket.listener().queued())
                        .setBacklog(socket.listener().backlog())
                        .build());
            }
        }
        Set<ProcessEntry> roots = found.values().stream()
                .flatMap(server -> server.families.stream().map(Family::root))
                .collect(Collectors.toSet());
        for (Entry before : servers.values()) {
            Entry now = found.get(before.name);
            if (now != null) {
                now.restarts = before.restarts + (before.families.stream().allMatch(each -> each.root().gone) ? 1 : 0);
            }
            before.listening = false;
        }
        // One whose process serves on under another name has not stopped.
        servers.values()
                .removeIf(before -> roots.contains(before.first().root())
                        || Math.abs(nowMillis - before.listenedMillis) > STOPPED_KEPT_MILLIS);
        servers.putAll(found);
        withPorts.forEach(server -> servers.remove(server.name));
        servers.values().removeIf(server -> !server.listening && servers.size() > ServerTracker.SERVERS_MAX);
    }

    boolean has(String name) {
        return servers.containsKey(name);
    }

    /** Drops the matching servers that have stopped, and returns how many there were. */
    int forget(String pattern) {
        int before = servers.size();
        servers.values().removeIf(server -> !server.isUp() && server.matches(pattern));
        return before - servers.size();
    }

    Collection<Entry> all() {
        return servers.values();
    }
}
