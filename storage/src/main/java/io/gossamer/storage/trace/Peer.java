package io.gossamer.storage.trace;

import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a span says about the other end of its call, by current and older OpenTelemetry conventions. For a server span it is the address
 * at which the server was called.
 */
public record Peer(Type type, String name) {
    public static final Peer NONE = new Peer(Type.NONE, "");

    /** The codes are stored and sent between nodes. */
    public enum Type {
        NONE(0),
        /** A host and port, behind which may be a traced service. */
        ADDRESS(1),
        /** Named by the sender. */
        SERVICE(2),
        DATABASE(3),
        CACHE(4),
        QUEUE(5);

        private static final List<Type> ALL = List.of(values());

        private final int code;

        Type(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }

        /** A code from a later release reads as {@link #SERVICE}. */
        public static Type of(int code) {
            return code >= 0 && code < ALL.size() ? ALL.get(code) : SERVICE;
        }
    }

    /** The attributes that describe a peer. Each range of indexes below lists alternatives, the preferred one first. */
    static final List<String> KEYS = List.of(
            "db.system.name",
            "db.system",
            "db.namespace",
            "db.name",
            "messaging.system",
            "messaging.destination.temporary",
            "messaging.destination.template",
            "messaging.destination.name",
            "messaging.destination",
            "server.port",
            "net.peer.port",
            "net.host.port",
            "server.address",
            "net.peer.name",
            "net.host.name",
            "url.full",
            "http.url",
            "network.peer.address",
            "net.sock.peer.addr",
            "net.peer.ip");

    private static final int DB_SYSTEM = 0;
    private static final int DB_NAME = 2;
    private static final int BROKER = 4;
    private static final int TEMPORARY = 5;
    private static final int DESTINATION = 6;
    private static final int PORT = 9;
    private static final int PEER_PORT = 10;
    private static final int OWN_PORT = 11;
    static final int HOST = 12;
    private static final int PEER_HOST = 13;
    private static final int OWN_HOST = 14;
    /** The keys from here on are read only if {@link #HOST} is absent. */
    static final int URL = 15;

    private static final int SOCKET = 17;

    private static final int NAME_LENGTH_MAX = 200;
    private static final Set<String> CACHES = Set.of("redis", "valkey", "memcached", "hazelcast", "geode");
    private static final Map<String, Integer> INDEXES = new HashMap<>();

    private record Cached(long hash, Peer peer) {}

    /** Threads share this without a lock: a race only costs deriving a peer again. */
    private static final @Nullable Cached[] RECENT = new Cached[512];

    static {
        KEYS.forEach(key -> INDEXES.put(key, INDEXES.size()));
    }

    public static Peer of(SpanRecord span) {
        FlatSpan flat = span.flat();
        if (flat == null) {
            return derive(span);
        }
        long hash = span.peerHash + 2L * flat.kind() + (span.origin().isZipkin() ? 1 : 0);
        int slot = (int) hash & (RECENT.length - 1);
        Cached cached = RECENT[slot];
        if (cached == null || cached.hash() != hash) {
            cached = new Cached(hash, derive(span));
            RECENT[slot] = cached.peer().name().length() <= NAME_LENGTH_MAX ? cached : null;
        }
        return cached.peer();
    }

    private static Peer derive(SpanRecord span) {
        @Nullable String[] values = new String[KEYS.size()];
        FlatSpan flat = span.flat();
        if (flat != null) {
            for (EncodedAttribute attribute : flat.attributes()) {
                Integer index = attribute.roles != 0 ? INDEXES.get(attribute.key()) : null;
                if (index != null) {
                    values[index] = attribute.text();
                }
            }
        } else {
            for (KeyValue attribute : span.span().getAttributesList()) {
                Integer index = INDEXES.get(attribute.getKey());
                if (index != null) {
                    values[index] = Attributes.text(attribute.getValue());
                }
            }
        }
        return of(span.kind(), span.remoteService(), values);
    }

    /** @param values of {@link #KEYS} */
    static Peer of(SpanKind kind, String remoteService, @Nullable String[] values) {
        Peer described = switch (kind) {
            case SPAN_KIND_SERVER ->
                named(Type.ADDRESS, address(either(values, HOST, OWN_HOST), either(values, PORT, OWN_PORT)));
            case SPAN_KIND_CLIENT, SPAN_KIND_PRODUCER, SPAN_KIND_CONSUMER -> called(kind, values);
            default -> NONE;
        };
        if (remoteService.isEmpty() || kind == SpanKind.SPAN_KIND_SERVER) {
            return described;
        }
        return new Peer(described.isBackend() ? described.type : Type.SERVICE, remoteService);
    }

    /** Whether this is a database, a cache or a queue. */
    public boolean isBackend() {
        return type == Type.DATABASE || type == Type.CACHE || type == Type.QUEUE;
    }

    private static Peer called(SpanKind kind, @Nullable String[] values) {
        String broker = first(values, BROKER, TEMPORARY);
        if (!broker.isEmpty()) {
            String destination = "true".equals(values[TEMPORARY]) ? "(temporary)" : first(values, DESTINATION, PORT);
            return named(Type.QUEUE, destination.isEmpty() ? broker : broker + "/" + destination);
        }
        if (kind != SpanKind.SPAN_KIND_CLIENT) {
            return NONE;
        }
        String address = calledAddress(values);
        String system = first(values, DB_SYSTEM, DB_NAME);
        if (system.isEmpty()) {
            return named(Type.ADDRESS, address);
        }
        boolean cache = CACHES.contains(system);
        String database = cache ? "" : first(values, DB_NAME, BROKER);
        return named(
                cache ? Type.CACHE : Type.DATABASE,
                system + (address.isEmpty() ? "" : "://" + address) + (database.isEmpty() ? "" : "/" + database));
    }

    private static String calledAddress(@Nullable String[] values) {
        String host = either(values, HOST, PEER_HOST);
        if (host.isEmpty() && values[HOST] == null) {
            String authority = authority(first(values, URL, SOCKET));
            if (!authority.isEmpty()) {
                return authority;
            }
            host = first(values, SOCKET, KEYS.size());
        }
        return address(host, either(values, PORT, PEER_PORT));
    }

    /** The host and port of a URL, without credentials. */
    private static String authority(String url) {
        int start = url.indexOf("://") + 3;
        if (start < 3) {
            return "";
        }
        int end = start;
        while (end < url.length() && "/?#".indexOf(url.charAt(end)) < 0) {
            end++;
        }
        String authority = url.substring(Math.max(start, url.lastIndexOf('@', end - 1) + 1), end);
        return authority.endsWith(":80") || authority.endsWith(":443")
                ? authority.substring(0, authority.lastIndexOf(':'))
                : authority;
    }

    private static String address(String host, String port) {
        String shown = host.indexOf(':') != host.lastIndexOf(':') && !host.startsWith("[") ? "[" + host + "]" : host;
        return host.isEmpty() || port.isEmpty() || port.equals("80") || port.equals("443") ? shown : shown + ":" + port;
    }

    private static Peer named(Type type, String name) {
        if (name.length() > NAME_LENGTH_MAX && name.codePointCount(0, name.length()) > NAME_LENGTH_MAX) {
            return new Peer(type, name.substring(0, name.offsetByCodePoints(0, NAME_LENGTH_MAX)));
        }
        return name.isEmpty() ? NONE : new Peer(type, name);
    }

    private static String either(@Nullable String[] values, int preferred, int other) {
        String value = first(values, preferred, preferred + 1);
        return value.isEmpty() ? first(values, other, other + 1) : value;
    }

    private static String first(@Nullable String[] values, int from, int to) {
        for (int i = from; i < to; i++) {
            String value = values[i];
            if (value != null && !value.isEmpty()) {
                return value;
            }
        }
        return "";
    }
}
