package io.gossamer.host.programs;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.ProgramCall;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The destinations that each program connected to in the last hour. Short connections show only in some scans. For one thread. */
final class CallHistory {
    private static final long KEPT_MILLIS = Duration.ofHours(1).toMillis();
    private static final int CALLERS_MAX = 256;
    private static final int DESTINATIONS_MAX = 64;

    private record Destination(String address, int port) {}

    private record Seen(int connections, long atMillis) {}

    private final Map<String, Map<Destination, Seen>> byCaller = new HashMap<>();
    private long latestMillis;

    /** @param address or the path of a Unix socket, with the port 0 */
    void add(String caller, String address, int port, int connections, long nowMillis) {
        if (byCaller.size() < CALLERS_MAX || byCaller.containsKey(caller)) {
            Map<Destination, Seen> seen = byCaller.computeIfAbsent(caller, key -> new HashMap<>());
            Destination destination = new Destination(address, port);
            if (seen.size() < DESTINATIONS_MAX || seen.containsKey(destination)) {
                seen.merge(
                        destination,
                        new Seen(connections, nowMillis),
                        (before, now) -> before.atMillis() == nowMillis
                                ? new Seen(before.connections() + connections, nowMillis)
                                : now);
            }
        }
    }

    /** Call it after each scan's additions. A caller with too many destinations, such as a crawler, keeps only the open ones. */
    void expire(long nowMillis) {
        latestMillis = nowMillis;
        byCaller.values().forEach(seen -> {
            long kept = seen.size() >= DESTINATIONS_MAX ? 0 : KEPT_MILLIS;
            seen.values().removeIf(each -> nowMillis - each.atMillis() > kept);
        });
        byCaller.values().removeIf(Map::isEmpty);
    }

    List<ProgramCall> of(String caller) {
        return byCaller.getOrDefault(caller, Map.of()).entrySet().stream()
                .map(entry -> ProgramCall.newBuilder()
                        .setAddress(entry.getKey().address())
                        .setPort(entry.getKey().port())
                        .setConnections(
                                entry.getValue().atMillis() == latestMillis
                                        ? entry.getValue().connections()
                                        : 0)
                        .setLastSeen(Timestamps.fromMillis(entry.getValue().atMillis()))
                        .build())
                .sorted(Comparator.comparing(ProgramCall::getAddress).thenComparing(ProgramCall::getPort))
                .toList();
    }
}
