package io.gossamer.calls.wire;

import com.google.protobuf.UnknownFieldSet;
import io.gossamer.core.os.sockets.HostAddress;
import io.gossamer.proto.CallReport;
import io.gossamer.topology.CallTotals;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The counts of the present window, by client and server. */
final class Rows {
    /**
     * @param client null for all that have no row of their own
     * @param serverName empty for the name that the server's address has when the window ends
     */
    private record Key(
            @Nullable HostAddress client,
            CallReport.@Nullable Owner owner,
            Endpoint server,
            String serverName,
            @Nullable Endpoint backend) {
        // The message's own methods would load protobuf's descriptors.
        @Override
        public boolean equals(Object object) {
            return object instanceof Key other
                    && Objects.equals(client, other.client)
                    && server.equals(other.server)
                    && serverName.equals(other.serverName)
                    && Objects.equals(backend, other.backend)
                    && (owner == null || other.owner == null
                            ? (owner == null) == (other.owner == null)
                            : isSame(owner, other.owner));
        }

        private static boolean isSame(CallReport.Owner one, CallReport.Owner other) {
            return one.getUid() == other.getUid()
                    && one.getCgroup() == other.getCgroup()
                    && one.getInode() == other.getInode();
        }

        @Override
        public int hashCode() {
            return 31 * (31 * Objects.hashCode(client) + server.hashCode())
                    + serverName.hashCode()
                    + Objects.hashCode(backend)
                    + (owner == null ? 0 : Long.hashCode(owner.getInode()));
        }
    }

    private record Quoted(CallTotals row, String code, String operation) {
        // See Endpoint.
        @Override
        public boolean equals(Object object) {
            return object instanceof Quoted other
                    && row.equals(other.row)
                    && code.equals(other.code)
                    && operation.equals(other.operation);
        }

        @Override
        public int hashCode() {
            return 31 * (31 * row.hashCode() + code.hashCode()) + operation.hashCode();
        }
    }

    private final Host host;
    private final Servers servers;
    private final Map<Key, CallTotals> rows = new LinkedHashMap<>();
    private final Set<Quoted> quoted = new HashSet<>();
    private CallTotals discarded = new CallTotals();
    private int unknownServers;
    private long untracked;
    private boolean incomplete;
    private long window;

    Rows(Host host, Servers servers) {
        this.host = host;
        this.servers = servers;
    }

    /** A row is valid for as long as this stays the same. */
    long window() {
        return window;
    }

    /** Notes that a connection or a row had no room. */
    void noteUntracked(boolean losesCalls) {
        untracked++;
        incomplete |= losesCalls;
    }

    /** Masking a text is costly, so only the first failure of a kind in a row is quoted. */
    boolean wantsText(CallTotals row, String code, String operation) {
        return quoted.size() < WireLimits.TEXTS_MAX && quoted.add(new Quoted(row, code, operation));
    }

    CallTotals of(
            HostAddress client,
            CallReport.@Nullable Owner owner,
            Endpoint server,
            String serverName,
            @Nullable Endpoint backend,
            long nowMicros) {
        Servers.Server known = servers.find(server);
        boolean named = isNear(client) || (known != null && known.admits(client, nowMicros));
        Key key = new Key(named ? client : null, owner, server, serverName, backend);
        if (rows.size() >= WireLimits.DETAILED_ROWS_MAX && !rows.containsKey(key)) {
            // A client that loses its own row would seem to have stopped calling.
            incomplete |= named && !host.hasAddress(client);
            key = new Key(
                    host.hasAddress(client) ? client : null,
                    owner == null ? null : owner.toBuilder().clearInode().build(),
                    server,
                    "",
                    backend);
        }
        CallTotals row = rows.get(key);
        if (row != null) {
            return row;
        }
        if (rows.size() >= WireLimits.ROWS_MAX
                || (known == null && ++unknownServers > WireLimits.UNKNOWN_SERVER_ROWS_MAX)) {
            noteUntracked(known != null);
            return discarded;
        }
        return rows.computeIfAbsent(key, first -> new CallTotals());
    }

    /** Whether an address is this host's, or private, as those of containers and of most meshes are. */
    boolean isNear(HostAddress address) {
        if (address.high() != 0) {
            return address.high() >>> 57 == 0xfc >> 1
                    || address.high() >>> 54 == 0xfe80 >> 6
                    || host.hasAddress(address);
        }
        long v4 = address.low() & 0xffff_ffffL;
        return v4 >> 24 == 10
                || v4 >> 20 == 0xac1
                || v4 >> 16 == 0xc0a8
                || v4 >> 22 == (100 << 2 | 1)
                || host.hasAddress(address);
    }

    /** Ends the window. */
    void drainTo(CallReport.Builder report) {
        rows.forEach((key, totals) -> {
            totals.addWaited(0); // absent, it would be unknown
            CallReport.Row.Builder row = CallReport.Row.newBuilder()
                    .setClient(key.client() == null ? "" : text(key.client()))
                    .setServer(text(key.server().address()))
                    .setPort(key.server().port())
                    .setServerName(
                            key.serverName().isEmpty()
                                    ? servers.nameOf(key.server().address())
                                    : key.serverName())
                    .setUnknownFields(asCounts(totals));
            if (key.owner() != null) {
                row.setOwner(key.owner());
            }
            if (key.backend() != null) {
                row.setBackend(text(key.backend().address()))
                        .setBackendPort(key.backend().port());
            }
            report.addRows(row);
        });
        report.setIncomplete(report.getIncomplete() || incomplete).setUntracked(untracked);
        rows.clear();
        quoted.clear();
        discarded = new CallTotals();
        unknownServers = 0;
        incomplete = false;
        window++;
    }

    /** Whoever parses the row finds these bytes as its counts. See {@link CallTotals#toByteString}. */
    private static UnknownFieldSet asCounts(CallTotals totals) {
        return UnknownFieldSet.newBuilder()
                .addField(
                        CallReport.Row.COUNTS_FIELD_NUMBER,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(totals.toByteString())
                                .build())
                .build();
    }

    private static String text(HostAddress address) {
        InetAddress plain = address.toInetAddress();
        return plain.getHostAddress();
    }
}
