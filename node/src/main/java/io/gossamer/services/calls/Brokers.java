package io.gossamer.services.calls;

import java.util.Set;

/** The protocols in which messages are counted. */
public final class Brokers {
    private static final Set<String> PROTOCOLS = Set.of("amqp", "kafka", "mqtt", "nats");

    private Brokers() {}

    public static boolean speak(String protocol) {
        return PROTOCOLS.contains(protocol);
    }
}
