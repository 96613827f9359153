package io.gossamer.calls.wire;

import io.gossamer.calls.protocol.KnownPaths;
import io.gossamer.proto.CallReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Counts the calls in a host's packets. A packet appears once on each interface that it crosses, and address translation changes its
 * addresses on the way, but not its sequence numbers. For one thread.
 */
public final class ConnectionTable {
    /** The copies of a packet follow each other closely, so few first packets need to be remembered. A power of two. */
    private static final int FIRST_PACKETS = 256;

    /** @param tuple as it was first seen, in the direction from the client if {@code fromClient} */
    private record Path(Tuple tuple, boolean fromClient, Connection connection) {}

    private record FirstPacket(int sequence, int acknowledged, int length, long micros, Path path) {}

    final Host host;
    final Servers servers;
    final Rows rows;
    final Sites sites = new Sites();
    final PathPatterns patterns = new PathPatterns();
    final WholePorts wholePorts = new WholePorts();
    final KnownPaths knownPaths = new KnownPaths();

    /** How many streams the connections have open. */
    int streams;

    private final Lookups lookups;
    private final EarlierWaits earlierWaits = new EarlierWaits(this);
    private final Fallbacks fallbacks = new Fallbacks();
    private final Packet packet = new Packet();
    private final Map<Tuple, Path> paths = new HashMap<>();
    private final List<Connection> connections = new ArrayList<>();
    private final FirstPacket[] firstPackets = new FirstPacket[FIRST_PACKETS];
    private int silent;
    private int waiting;
    private long namesPeriod;

    public ConnectionTable(Host host) {
        this.host = host;
        servers = new Servers(host);
        rows = new Rows(host, servers);
        lookups = new Lookups(rows, servers);
    }

    public WholePorts wholePorts() {
        return wholePorts;
    }

    /** Call it once packets are being captured. */
    public void findEarlierWaits() {
        earlierWaits.load();
    }

    /**
     * @param bytes is not kept, and the packet's headers in it may be overwritten
     * @param offset of the IP header
     * @param length of the packet before it was cut
     * @param micros on a monotonic clock
     */
    public void add(byte[] bytes, int offset, int captured, int length, long micros) {
        if (!packet.parse(bytes, offset, captured, length, micros)) {
            return;
        }
        if (packet.kind == Packet.Kind.TCP) {
            addTcp();
        } else if (packet.kind == Packet.Kind.UDP || !packet.quotesTcp) {
            lookups.add(packet);
        } else if (paths.containsKey(packet.tuple)) {
            paths.get(packet.tuple).connection().addUnreachable(packet);
        }
    }

    private void addTcp() {
        Path path = paths.get(packet.tuple);
        boolean opens = packet.has(Packet.SYN) && !packet.has(Packet.ACK);
        if (path == null && !opens && packet.length == 0 && packet.has(Packet.ACK)) {
            path = pathOfAnswer();
        }
        if (path == null || (opens && !path.connection().beganWith(packet))) {
            earlierWaits.end(packet.tuple);
            boolean carriesData = packet.length > 1 && packet.has(Packet.ACK) && !packet.has(Packet.SYN);
            if (!(opens || carriesData) || !hasRoom(opens)) {
                return;
            }
            path = newPath(opens);
            paths.remove(path.tuple());
            paths.put(path.tuple(), path);
        }
        Connection connection = path.connection();
        boolean wasSilent = connection.isSilent();
        connection.add(packet, path.fromClient() == path.tuple().hasSourceOf(packet.tuple));
        silent -= wasSilent && !connection.isSilent() ? 1 : 0;
    }

    /** A connection whose SYN had no room is found again with its first data. */
    private boolean hasRoom(boolean opens) {
        boolean room = Math.max(paths.size(), connections.size()) < WireLimits.CONNECTIONS_MAX
                && (!opens || silent < WireLimits.SILENT_CONNECTIONS_MAX);
        if (!room) {
            rows.noteUntracked(!opens);
        }
        return room;
    }

    private static int slot(int sequence) {
        return sequence * 0x9e37_79b9 >>> 16 & (FIRST_PACKETS - 1);
    }

    /** After a redirect to the same host, the answer to a SYN is seen only with other addresses than the SYN had. */
    private @Nullable Path pathOfAnswer() {
        FirstPacket syn = firstPackets[slot(packet.acknowledged - 1)];
        if (syn == null
                || !(packet.has(Packet.SYN) || packet.has(Packet.RST))
                || syn.sequence() != packet.acknowledged - 1
                || !syn.path().connection().isNew()
                || Math.abs(packet.micros - syn.micros()) >= WireLimits.COPY
                || !hasRoom(false)) {
            return null;
        }
        Path path = new Path(packet.tuple.copy(), false, syn.path().connection());
        if (path.connection().isConnecting()) {
            path.connection().addTranslation(packet, false);
        }
        paths.put(path.tuple(), path);
        return path;
    }

    private Path newPath(boolean opens) {
        int slot = slot(packet.sequence);
        FirstPacket earlier = firstPackets[slot];
        if (earlier != null
                && earlier.sequence() == packet.sequence
                && earlier.acknowledged() == packet.acknowledged
                && earlier.length() == packet.length
                && Math.abs(packet.micros - earlier.micros()) < WireLimits.COPY) {
            Path original = earlier.path();
            original.connection().addTranslation(packet, original.fromClient());
            return new Path(packet.tuple.copy(), original.fromClient(), original.connection());
        }
        boolean fromClient = opens || servers.isServer(packet.destination(), packet.source());
        Path path = new Path(packet.tuple.copy(), fromClient, new Connection(this, packet, fromClient));
        firstPackets[slot] = new FirstPacket(packet.sequence, packet.acknowledged, packet.length, packet.micros, path);
        connections.add(path.connection());
        silent++;
        if (opens) {
            fallbacks.add(path.connection());
        }
        return path;
    }

    /** Packets were dropped or not watched, so what seems to wait may have been answered. */
    public void doubtWaits() {
        connections.forEach(Connection::doubtWait);
        lookups.forgetWaits();
    }

    /** Adds the rows of the window that ends now. All earlier packets must have been added. Their counts show only once the report has been written and parsed. */
    public void endWindow(long nowMicros, CallReport.Builder report) {
        boolean crowded = 4L * paths.size() > 3L * WireLimits.CONNECTIONS_MAX;
        boolean crowdedBySilent = 2 * silent > WireLimits.SILENT_CONNECTIONS_MAX;
        boolean crowdedByWaiting = 2 * waiting > WireLimits.CONNECTIONS_MAX;
        Set<Connection> over = Collections.newSetFromMap(new IdentityHashMap<>());
        connections.removeIf(connection -> connection.endWindow(
                        nowMicros,
                        connection.isWaiting()
                                ? crowded && crowdedByWaiting
                                : crowded || (crowdedBySilent && connection.isSilent()))
                && over.add(connection));
        if (!over.isEmpty()) {
            paths.values().removeIf(path -> over.contains(path.connection()));
        }
        silent = 0;
        waiting = 0;
        for (Connection connection : connections) {
            silent += connection.isSilent() ? 1 : 0;
            waiting += connection.isWaiting() ? 1 : 0;
        }
        if (namesPeriod != nowMicros / WireLimits.IDLE) {
            namesPeriod = nowMicros / WireLimits.IDLE;
            servers.forgetRequestedNames();
        }
        earlierWaits.endWindow(nowMicros);
        wholePorts.endWindow(nowMicros);
        lookups.endWindow(nowMicros);
        sites.endWindow(nowMicros);
        rows.drainTo(report);
    }
}
