package io.gossamer.calls.wire;

import io.gossamer.calls.protocol.DnsMessage;
import io.gossamer.core.os.sockets.HostAddress;
import io.gossamer.proto.CallFailures;
import io.gossamer.topology.CallTotals;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

/** Pairs DNS queries over UDP with their replies, and learns the names of addresses. */
final class Lookups {
    static final int PORT = 53;

    private static final class Lookup {
        final HostAddress client;
        final Endpoint server;
        final String name;
        final long micros;
        long lastSentMicros;
        boolean done;

        Lookup(HostAddress client, Endpoint server, String name, long micros) {
            this.client = client;
            this.server = server;
            this.name = name;
            this.micros = micros;
            lastSentMicros = micros;
        }
    }

    private final Rows rows;
    private final Servers servers;

    /** By id and question, which address translation leaves alone. Answered ones stay for a moment, to absorb copies. */
    private final Map<Long, Lookup> lookups = new LinkedHashMap<>();

    Lookups(Rows rows, Servers servers) {
        this.rows = rows;
        this.servers = servers;
    }

    void add(Packet packet) {
        DnsMessage.parse(packet.data(true)).ifPresent(message -> {
            long key = (long) message.id() << 32 | Integer.toUnsignedLong(message.question());
            Lookup known = lookups.get(key);
            boolean query = packet.kind == Packet.Kind.UDP && !message.isReply();
            if (query && packet.tuple.destinationPort == PORT) {
                if (known == null || known.done || isReplaced(known, packet)) {
                    open(key, packet, message);
                }
            } else if (!query && known != null && !known.done) {
                close(known, packet, message);
            }
        });
    }

    /** A resolver that gives up on one server sends the same query to the next. */
    private boolean isReplaced(Lookup lookup, Packet query) {
        boolean again = query.micros - lookup.lastSentMicros > WireLimits.COPY;
        lookup.lastSentMicros = query.micros;
        if (!again
                || query.destination().equals(lookup.server)
                || !query.source().address().equals(lookup.client)) {
            return false;
        }
        fail(lookup, CallFailures.Kind.UNREACHABLE, "");
        row(lookup).addWaited(query.micros - lookup.micros);
        return true;
    }

    private void open(long key, Packet packet, DnsMessage query) {
        if (lookups.size() >= WireLimits.LOOKUPS_MAX) {
            lookups.values().removeIf(lookup -> lookup.done);
            if (lookups.size() > WireLimits.LOOKUPS_MAX / 2) {
                rows.noteUntracked(true);
                forgetWaits();
            }
        }
        HostAddress client = packet.source().address();
        // What strangers look up is their own business.
        String name = rows.isNear(client) && query.name().length() <= WireLimits.NAME_LENGTH_MAX ? query.name() : "";
        lookups.put(key, new Lookup(client, packet.destination(), name, packet.micros));
    }

    private void close(Lookup lookup, Packet packet, DnsMessage reply) {
        lookup.done = true;
        if (packet.kind != Packet.Kind.UDP) {
            fail(
                    lookup,
                    packet.kind == Packet.Kind.PORT_UNREACHABLE
                            ? CallFailures.Kind.REFUSED
                            : CallFailures.Kind.UNREACHABLE,
                    "");
            return;
        }
        servers.add(lookup.server);
        row(lookup).latency().add(Math.max(0, packet.micros - lookup.micros), 1);
        row(lookup).addWaited(packet.micros - lookup.micros);
        if (reply.status() == DnsMessage.NO_ERROR) {
            row(lookup).addSuccesses(reply.hasAnswers() ? lookup.name : "", 1);
            reply.addresses().forEach(address -> servers.name(address(address), lookup.name));
        } else {
            // A search domain that does not exist may give any of these.
            fail(lookup, CallFailures.Kind.REJECTED, reply.statusName());
        }
    }

    private static HostAddress address(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return bytes.length == 4
                ? HostAddress.ofInet(buffer.getInt())
                : new HostAddress(buffer.getLong(), buffer.getLong());
    }

    private void fail(Lookup lookup, CallFailures.Kind kind, String status) {
        row(lookup).addFailures(kind, status, "", lookup.name, 1);
    }

    private CallTotals row(Lookup lookup) {
        CallTotals row = rows.of(lookup.client, null, lookup.server, "", null, lookup.micros);
        row.numbers().setProtocol("dns");
        return row;
    }

    /** Replies may have been missed. */
    void forgetWaits() {
        lookups.clear();
    }

    void endWindow(long nowMicros) {
        lookups.values().removeIf(lookup -> {
            boolean late = nowMicros - lookup.micros >= WireLimits.LOOKUP_TIMEOUT;
            if (late && !lookup.done) {
                row(lookup).addWaited(WireLimits.LOOKUP_TIMEOUT);
                fail(lookup, CallFailures.Kind.UNREACHABLE, "");
            }
            return late || (lookup.done && nowMicros - lookup.micros > WireLimits.COPY);
        });
    }
}
