package io.gossamer.calls.wire;

import io.gossamer.calls.protocol.DnsMessage;
import io.gossamer.core.os.sockets.HostAddress;
import io.gossamer.proto.CallReport;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Remembers the servers that have answered, and the names of addresses. */
final class Servers {
    /** Linux hands out the ports of clients from here on. */
    private static final int CLIENT_PORT_MIN = 32_768;

    private static final int GRPC_PORT = 50_051;

    /** What is known of one server. */
    static final class Server {
        /** An owner is presumed once this many connections in a row have had it. */
        private static final int AGREEING_OWNERS_MIN = 4;

        private static final int TICKET_VARIATION = 32;

        boolean speaksFirst;

        /** The size of a record that it has sent between a handshake and its first answer, or 0. */
        int ticketBytes;

        /** Whether a client has taken its first record after a handshake for the answer. */
        boolean answersAtOnce;

        private final Map<HostAddress, Long> publicClientsMicros = new HashMap<>(0);
        private CallReport.@Nullable Owner lastOwner;
        private int agreeingOwners;
        private boolean hadOtherOwner;

        boolean sendsTicketOf(int bytes) {
            return ticketBytes > 0 && Math.abs(bytes - ticketBytes) <= TICKET_VARIATION;
        }

        void noteOwner(CallReport.Owner owner) {
            boolean same = lastOwner != null
                    && lastOwner.getUid() == owner.getUid()
                    && lastOwner.getCgroup() == owner.getCgroup();
            hadOtherOwner |= lastOwner != null && !same;
            agreeingOwners = same ? agreeingOwners + 1 : 1;
            lastOwner = same ? lastOwner : owner.toBuilder().clearInode().build();
        }

        /** Whose connection it probably is, if it closed before it could be looked up. */
        CallReport.@Nullable Owner usualOwner() {
            return !hadOtherOwner || agreeingOwners >= 8 * AGREEING_OWNERS_MIN ? lastOwner : null;
        }

        /** Whether a client with a public address gets a row of its own. */
        boolean admits(HostAddress client, long nowMicros) {
            if (publicClientsMicros.size() >= WireLimits.PUBLIC_CLIENTS_MAX
                    && !publicClientsMicros.containsKey(client)
                    && !publicClientsMicros.values().removeIf(seen -> nowMicros - seen > WireLimits.IDLE)) {
                return false;
            }
            publicClientsMicros.put(client, nowMicros);
            return true;
        }
    }

    private final Host host;
    private final Map<Endpoint, Server> servers = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<HostAddress, String> names = new LinkedHashMap<>(16, 0.75f, true);

    /** The names that connections have gone to, with the address of the latest. */
    private final Map<String, HostAddress> used = new LinkedHashMap<>(16, 0.75f, true);

    private final Map<HostAddress, int[]> requestedNames = new LinkedHashMap<>(16, 0.75f, true);

    Servers(Host host) {
        this.host = host;
    }

    @Nullable
    Server find(Endpoint endpoint) {
        return servers.get(endpoint);
    }

    /** Lets addresses that have had their share of names get others. */
    void forgetRequestedNames() {
        requestedNames.clear();
    }

    Server add(Endpoint endpoint) {
        Server server = servers.computeIfAbsent(endpoint, first -> new Server());
        trim(servers);
        return server;
    }

    void name(HostAddress address, String name) {
        // A blocklist answers with a loopback address.
        if (DnsMessage.isHostName(name) && !host.hasAddress(address)) {
            names.put(address, name.toLowerCase(Locale.ROOT));
            trim(names);
        }
    }

    /** Takes the name in a client's request. Returns whether it has, which it does for a limited number of them. */
    boolean rename(HostAddress address, String name) {
        boolean known = used.containsKey(name.toLowerCase(Locale.ROOT));
        int[] count = requestedNames.computeIfAbsent(address, first -> new int[1]);
        trim(requestedNames);
        if (!DnsMessage.isHostName(name) || (!known && ++count[0] > WireLimits.ADDRESS_NAMES_MAX)) {
            return false;
        }
        name(address, name);
        return true;
    }

    /** The address's name for a new connection, which shows that it is that of a server. */
    String useName(HostAddress address) {
        String name = nameOf(address);
        if (!name.isEmpty()) {
            used.put(name, address);
            trim(used);
        }
        return name;
    }

    boolean isServerName(String name) {
        return used.get(name) != null;
    }

    String nameOf(HostAddress address) {
        return names.getOrDefault(address, "");
    }

    private static void trim(Map<?, ?> leastRecentFirst) {
        if (leastRecentFirst.size() > WireLimits.SERVERS_MAX) {
            leastRecentFirst.remove(leastRecentFirst.keySet().iterator().next());
        }
    }

    /** Of a connection that was open before it was seen, whether the first end is the server. */
    boolean isServer(Endpoint one, Endpoint other) {
        int difference = likelihood(one) - likelihood(other);
        return difference == 0 ? one.port() < other.port() : difference > 0;
    }

    private int likelihood(Endpoint end) {
        boolean own = host.hasAddress(end.address());
        if (own && host.listensOn(end.port())) {
            return 3;
        }
        if (servers.containsKey(end)) {
            return 2;
        }
        // A published port is the host's, but may have no listener.
        return end.port() < CLIENT_PORT_MIN || end.port() == GRPC_PORT ? 1 : own ? -1 : 0;
    }
}
