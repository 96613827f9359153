package io.gossamer.calls.protocol;

/** The requests of Kafka whose replies are read, and where those have their status. */
enum KafkaApi {
    PRODUCE(0, 9, 13, KafkaApi.NEVER),
    FETCH(1, 12, 18, 1),
    METADATA(3, 9, 13, 3),
    OFFSET_COMMIT(8, 8, 10, 3),
    FIND_COORDINATOR(10, 3, 3, 1),
    JOIN_GROUP(11, 6, 9, 2),
    HEARTBEAT(12, 4, 4, 1),
    SYNC_GROUP(14, 4, 5, 1),
    SASL_HANDSHAKE(17, KafkaApi.NEVER, 1, KafkaApi.NEVER),
    INIT_PRODUCER_ID(22, 2, 6, 0),
    END_TXN(26, 3, 5, 0),
    SASL_AUTHENTICATE(36, 2, 2, KafkaApi.NEVER),
    CONSUMER_GROUP_HEARTBEAT(68, 0, 1, 0),
    SHARE_FETCH(78, 0, 2, 0),
    /** Any other, and any later version. */
    OTHER(-1, KafkaApi.NEVER, 0, KafkaApi.NEVER);

    private static final int NEVER = Integer.MAX_VALUE;
    private static final KafkaApi[] ALL = values();

    private final int key;
    private final int flexibleVersionMin;
    private final int versionMax;
    private final int throttledVersionMin;

    KafkaApi(int key, int flexibleVersionMin, int versionMax, int throttledVersionMin) {
        this.key = key;
        this.flexibleVersionMin = flexibleVersionMin;
        this.versionMax = versionMax;
        this.throttledVersionMin = throttledVersionMin;
    }

    static KafkaApi of(int key, int version) {
        for (KafkaApi api : ALL) {
            if (api.key == key && version <= api.versionMax) {
                return api;
            }
        }
        return OTHER;
    }

    boolean isFlexible(int version) {
        return version >= flexibleVersionMin;
    }

    /** Whether the reply begins with the time for which the client is throttled. */
    boolean beginsWithThrottle(int version) {
        return version >= throttledVersionMin;
    }
}
