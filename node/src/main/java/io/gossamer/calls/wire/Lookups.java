package io.gossamer.calls.wire;

import io.gossamer.calls.protocol.DnsMessage;
import io.gossamer.calls.protocol.Vocabulary;
import io.gossamer.core.os.sockets.HostAddress;
import io.gossamer.proto.CallFailures;
import io.gossamer.topology.CallTotals;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Pairs DNS queries over UDP with their replies, and learns the names of addresses. */
final class Lookups {
    static final int PORT = 53;

    /** A resolver may send one query to this many servers, at once or in turn. */
    private static final int SERVERS_MAX = 8;

    private static final class Lookup {
        final HostAddress client;
        final Endpoint server;
        final String name;
        final long micros;
        long lastSentMicros;
        int mark;
        int hopLimit;

        /** Where address translation led, or else the server. */
        Endpoint backend;

        boolean done;

        Lookup(Packet query, String name) {
            client = query.source().address();
            server = query.destination();
            backend = server;
            this.name = name;
            micros = query.micros;
            noteSent(query);
        }

        void noteSent(Packet query) {
            lastSentMicros = query.micros;
            mark = query.mark;
            hopLimit = query.hopLimit;
        }

        boolean isCopy(Packet query) {
            return query.micros - lastSentMicros <= WireLimits.COPY
                    && query.mark == mark
                    && (mark != 0 || query.hopLimit < hopLimit);
        }

        boolean goesTo(Endpoint other) {
            return server.equals(other) || backend.equals(other);
        }
    }

    private final Rows rows;
    private final Servers servers;

    /**
     * By id and question, which address translation leaves alone, and by a number for each server. Answered ones stay for a moment, to
     * absorb copies.
     */
    private final Map<Long, Lookup> lookups = new LinkedHashMap<>();

    Lookups(Rows rows, Servers servers) {
        this.rows = rows;
        this.servers = servers;
    }

    void add(Packet packet) {
        DnsMessage.parse(packet.data(true)).ifPresent(message -> {
            long key = (long) message.id() << 40 | Integer.toUnsignedLong(message.question()) << Byte.SIZE;
            if (packet.kind == Packet.Kind.UDP && !message.isReply()) {
                if (packet.tuple.destinationPort == PORT) {
                    addQuery(key, packet, message);
                }
            } else if (packet.kind == Packet.Kind.UDP || !message.isReply()) {
                Lookup lookup = find(key, packet.kind == Packet.Kind.UDP ? packet.source() : packet.destination());
                if (lookup != null && !lookup.done) {
                    close(lookup, packet, message);
                }
            }
        });
    }

    private void addQuery(long key, Packet packet, DnsMessage query) {
        Endpoint server = packet.destination();
        for (long each = key; each < key + SERVERS_MAX; each++) {
            Lookup known = lookups.get(each);
            if (known == null || (known.done && known.goesTo(server))) {
                open(each, packet, query);
                return;
            }
            if (known.goesTo(server)) {
                known.noteSent(packet);
                return;
            }
            if (!known.done && known.isCopy(packet)) {
                known.backend = server;
                return;
            }
        }
    }

    /** After a redirect on this host, the reply comes from an address to which no query was seen to go. */
    private @Nullable Lookup find(long key, Endpoint server) {
        Lookup last = null;
        int count = 0;
        for (long each = key; each < key + SERVERS_MAX; each++) {
            Lookup lookup = lookups.get(each);
            if (lookup != null && lookup.goesTo(server)) {
                return lookup;
            }
            last = lookup == null ? last : lookup;
            count += lookup == null ? 0 : 1;
        }
        return count == 1 ? last : null;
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
        lookups.put(key, new Lookup(packet, name));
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
            row(lookup).addSuccesses(reply.hasAnswers() ? operation(lookup) : "", 1);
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
        row(lookup).addFailures(kind, status, "", operation(lookup), 1);
    }

    /** A name to which nobody connects may be a question, such as an address and a key for a blocklist. */
    private String operation(Lookup lookup) {
        return servers.isServerName(lookup.name) ? lookup.name : Vocabulary.domain(lookup.name);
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
