package io.gossamer.calls.protocol;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells the protocol of a connection from the first bytes of a turn, whatever the port. */
public final class Recognisers {
    /** Gives a recogniser if the data is unmistakably of its protocol. That is then passed the same data. */
    interface Detector {
        /** @param opening whether these are the first bytes that this side has sent on the connection */
        @Nullable
        Recogniser detect(Segment data, boolean fromClient, boolean opening);
    }

    private static final List<Detector> ALL = List.of(
            Tls::detect,
            Http2::detect,
            Http::detect,
            FastCgi::detect,
            Postgres::detect,
            MySql::detect,
            Redis::detect,
            Smtp::detect,
            Amqp::detect,
            MongoDb::detect,
            Nats::detect,
            Memcached::detect,
            MemcachedBinary::detect,
            Kafka::detect,
            Mqtt::detect);

    private Recognisers() {}

    /** The request for TLS may have been missed, so a client's TLS record takes the connection over. */
    public static Recogniser orTls(Recogniser present, Segment request) {
        Recogniser tls = present.isOpaque() ? null : Tls.detect(request, true, false);
        return tls == null ? present : tls;
    }

    public static @Nullable Recogniser detect(Segment data, boolean fromClient, boolean opening) {
        for (Detector detector : ALL) {
            Recogniser found = detector.detect(data, fromClient, opening);
            if (found != null) {
                return found;
            }
        }
        return null;
    }
}
