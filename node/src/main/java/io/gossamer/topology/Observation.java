package io.gossamer.topology;

import io.gossamer.text.Quotation;
import java.util.List;
import java.util.Optional;

/**
 * Something unusual that a source has seen of an entity.
 *
 * @param value what the kind counts or measures; for a message, how often it occurred
 * @param usual the same before the trouble
 * @param quotation the words of a program or of a change, which no code takes apart
 * @param pointsAt the other entity that it involves
 */
public record Observation(
        Entity entity,
        Kind kind,
        long onsetMillis,
        long lastMillis,
        double value,
        double usual,
        String quotation,
        Optional<Entity> pointsAt) {
    public static final int QUOTATION_LENGTH_MAX = 300;

    public enum Kind {
        /** A host is unreachable. */
        LOST,
        /** A host's connections have been sampled often enough to tell who waits. */
        SAMPLED,
        /** Measured calls are known to be this instance's, or a host's calls are measured. */
        MEASURED,
        /** A service's single requests can be followed. */
        TRACED,
        /** An instance no longer listens anywhere. */
        STOPPED,
        /** It has crashed, as quoted, and does not serve. */
        CRASHED,
        /** An instance no longer listens on the endpoint. */
        CLOSED,
        /** Its process is suspended. */
        FROZEN,
        /** Its platform does not run it, or sends it no requests, as quoted. */
        HALTED,
        /** Its platform has seen it crash, as quoted, but it runs again or has a replica. */
        INTERRUPTED,
        /** Its platform has ended one of its containers, for the quoted reason. */
        KILLED,
        /** It has left the endpoint for the quoted address. */
        MOVED,
        /** Its CPU limit holds it up, as quoted. */
        THROTTLED,
        /** It runs, but fails its platform's check, as quoted. */
        UNREADY,
        /** Its platform sends the connections of the endpoint to a port on which it does not listen, as quoted. */
        MISROUTED,
        /** Its platform has made a new container for it, and knows of no fault in it. */
        REPLACED,
        /** Its process is new. The value is 2 if it is known to replace another. */
        STARTED,
        /** It uses this many cores. */
        BUSY,
        /** This many connections wait to be accepted. */
        QUEUED,
        /** So many connections wait that the kernel drops new ones. */
        QUEUE_FULL,
        /** It has this many connections from clients, most of them from the address. */
        CONNECTED,
        /** It holds this many connections to the endpoint. */
        HOLDS,
        /** This many of its sessions wait for a lock. The one from the endpoint has done the quoted thing since the onset. */
        LOCKED,
        /** It has had a transaction open at the endpoint since the onset, and does not wait. */
        IN_TRANSACTION,
        /** It has a connection to the endpoint from this port. */
        CONNECTS_FROM,
        /** This many bytes to the address wait for the network. */
        BACKED_UP,
        /** This many connections to the endpoint wait for a reply. If that was measured, the quotation completes "ENDPOINT …". */
        WAITS,
        /** It has not answered the requests on this many connections. */
        OWES,
        /** It listens only on its container's loopback address. */
        LOOPBACK,
        /** This many connections that are usually short stay open. It is not known which end waits. */
        KEEPS_OPEN,
        /** The packets of this many connections to the endpoint are not acknowledged. */
        UNANSWERED,
        /** Open connections to the endpoint have had to send packets again in this many of the latest samples. */
        RESENDS,
        /** The endpoint has failed this many of its calls or handshakes. The quotation completes "ENDPOINT …". */
        TURNED_AWAY,
        /** The same with an error that the caller may have brought on itself. */
        REJECTED,
        /** The same with a status that gives no reason. */
        BAD_STATUS,
        /** Its steady calls to the endpoint have fallen to this many a second, without failing. */
        CALLS_STOPPED,
        /** A message, or measured calls: a connection could not be opened. */
        REFUSED,
        /** A message: a name does not resolve. */
        UNRESOLVED,
        /** A message: something took too long. */
        TIMEOUT,
        /** A message: a hard limit refuses work, such as that of connections, memory or space. */
        LIMIT,
        /** A message: all workers or pooled connections are in use. */
        SATURATED,
        /** A message: a certificate is not valid. */
        CERTIFICATE,
        /** A message: any other failure. */
        ERROR,
        /** The quoted message, which is observed too, is about a call that went wrong. */
        CALL_FAILS,
        /** A message that is harmless, or an effect. */
        WARNING,
        /** A message that matters only if it comes with the failed requests, such as that of a missing file. */
        DOUBTFUL,
        /** This many lookups at the name server have no reply. */
        LOOKS_UP,
        /** A link, or all those of a host, lose or delay packets. */
        DEGRADED,
        /** It uses this share of its host's processors. */
        HOGS,
        /** This many of its requests failed, most of them as quoted. */
        FAILING,
        /** Its requests fail with a status from 500, which a missing file does not cause. Its onset is the first such failure, however early. */
        SERVER_ERRORS,
        /** It gets this many requests a second, mostly from the quoted client if there is one. */
        SURGE,
        /** A host has run out of a resource. */
        SHORTAGE,
        /** Its code or configuration changed. A changed file is pointed at as an endpoint. The value of a reload is 2. */
        CHANGED,
        /** Its log is being read. */
        LOGS,
        /** An address outside the mesh has the quoted name. */
        NAMED,
        /** The quoted series moved to this value. */
        STEP
    }

    public static Observation of(Entity entity, Kind kind, long onsetMillis, long lastMillis) {
        return new Observation(entity, kind, onsetMillis, lastMillis, 1, 0, "", Optional.empty());
    }

    /** The value of a {@link Kind#LOST} whose host has announced its shutdown. Its quotation says so. */
    public static final double ANNOUNCED = 2;

    public Observation measuring(double now, double before) {
        return new Observation(entity, kind, onsetMillis, lastMillis, now, before, quotation, pointsAt);
    }

    public Observation quoting(String text) {
        return new Observation(
                entity,
                kind,
                onsetMillis,
                lastMillis,
                value,
                usual,
                Quotation.shorten(text, QUOTATION_LENGTH_MAX),
                pointsAt);
    }

    public Observation pointingAt(Entity other) {
        return new Observation(entity, kind, onsetMillis, lastMillis, value, usual, quotation, Optional.of(other));
    }

    public boolean is(Kind... kinds) {
        return List.of(kinds).contains(kind);
    }

    /** Whether it is of measured calls, and its quotation says what their server does. */
    public boolean describesCallee() {
        return is(Kind.TURNED_AWAY, Kind.REJECTED, Kind.BAD_STATUS, Kind.WAITS) && !quotation.isEmpty();
    }

    /** Whether it quotes what a program said. */
    public boolean isMessage() {
        return is(
                        Kind.REFUSED,
                        Kind.UNRESOLVED,
                        Kind.TIMEOUT,
                        Kind.LIMIT,
                        Kind.SATURATED,
                        Kind.CERTIFICATE,
                        Kind.ERROR,
                        Kind.DOUBTFUL,
                        Kind.WARNING)
                && !quotation.isEmpty();
    }
}
