package io.gossamer.calls.protocol;

import io.gossamer.calls.protocol.Requests.Role;
import org.jspecify.annotations.Nullable;

/** Follows the protocol of Kafka. A call is a Produce, a Fetch that brings records, or a commit. The messages are the records that it accepts or gives out. */
final class Kafka extends MessageRecogniser {
    private static final ErrorCodes CODES = new ErrorCodes("""
            -1 UNKNOWN_SERVER_ERROR, 5 LEADER_NOT_AVAILABLE, 7 REQUEST_TIMED_OUT, 8 BROKER_NOT_AVAILABLE, 9 REPLICA_NOT_AVAILABLE,
            13 NETWORK_EXCEPTION, 19 NOT_ENOUGH_REPLICAS, 20 NOT_ENOUGH_REPLICAS_AFTER_APPEND, 56 KAFKA_STORAGE_ERROR,
            89 THROTTLING_QUOTA_EXCEEDED""", """
            1 OFFSET_OUT_OF_RANGE, 2 CORRUPT_MESSAGE, 3 UNKNOWN_TOPIC_OR_PARTITION, 6 NOT_LEADER_OR_FOLLOWER, 10 MESSAGE_TOO_LARGE,
            14 COORDINATOR_LOAD_IN_PROGRESS, 15 COORDINATOR_NOT_AVAILABLE, 16 NOT_COORDINATOR, 17 INVALID_TOPIC_EXCEPTION,
            18 RECORD_LIST_TOO_LARGE, 22 ILLEGAL_GENERATION, 23 INCONSISTENT_GROUP_PROTOCOL, 25 UNKNOWN_MEMBER_ID,
            26 INVALID_SESSION_TIMEOUT, 27 REBALANCE_IN_PROGRESS, 29 TOPIC_AUTHORIZATION_FAILED, 30 GROUP_AUTHORIZATION_FAILED,
            31 CLUSTER_AUTHORIZATION_FAILED, 32 INVALID_TIMESTAMP, 33 UNSUPPORTED_SASL_MECHANISM, 35 UNSUPPORTED_VERSION,
            42 INVALID_REQUEST, 45 OUT_OF_ORDER_SEQUENCE_NUMBER, 47 INVALID_PRODUCER_EPOCH, 48 INVALID_TXN_STATE,
            53 TRANSACTIONAL_ID_AUTHORIZATION_FAILED, 58 SASL_AUTHENTICATION_FAILED, 74 FENCED_LEADER_EPOCH, 87 INVALID_RECORD,
            90 PRODUCER_FENCED, 100 UNKNOWN_TOPIC_ID, 110 FENCED_MEMBER_EPOCH""");

    // Clients expect these, and go on in another way.
    private static final int COORDINATOR_LOAD_IN_PROGRESS = 14;
    private static final int REBALANCE_IN_PROGRESS = 27;
    private static final int FETCH_SESSION_ID_NOT_FOUND = 70;
    private static final int INVALID_FETCH_SESSION_EPOCH = 71;
    private static final int MEMBER_ID_REQUIRED = 79;

    private static final int UNREAD = Integer.MIN_VALUE;
    private static final int API_VERSIONS = 18;
    private static final int KEY_MAX = 127;
    private static final int VERSION_MAX = 31;
    private static final int MESSAGE_BYTES_MAX = 1 << 27;

    /** A request has its size, key, version, id and the length of the client's name. */
    private static final int CLIENT_NAME = 14;

    /** Any two letters of another protocol would pass for the length of a longer name. */
    private static final int CLIENT_NAME_MAX = 1_024;

    /** Stands for the key of a request whose reply is not to be read. */
    private static final int NO_KEY = KEY_MAX + 1;

    private final KafkaFields fields = new KafkaFields();
    private final KafkaRecords produced = new KafkaRecords(false);
    private final KafkaRecords fetched = new KafkaRecords(true);

    /** The latest request that the broker may keep. It answers in order, so later ones wait as long. */
    private int pollId = -1;

    private int pollMillis;

    /** The Fetch whose reply is being read, or -1. */
    private int fetchId = -1;

    /** The partitions of the reply that is being read, and those of them without an error. */
    private int partitions;

    private int acceptedPartitions;

    static @Nullable Recogniser detect(Segment data, boolean fromClient, boolean opening) {
        int size = requestSize(data, 0);
        boolean found = fromClient
                && size > 0
                && (short) data.u16(12) <= Math.min(CLIENT_NAME_MAX, data.length() - CLIENT_NAME)
                && (size == data.length() || (size > data.length() && data.u16(4) == 0))
                && ((short) data.u16(12) > 0 || (opening && data.u16(4) == API_VERSIONS));
        return found ? new Kafka() : null;
    }

    @Override
    public String protocol() {
        return "kafka";
    }

    private static int requestSize(Segment data, int at) {
        long size = data.u32(at) + 4;
        int name = (short) data.u16(at + 12);
        boolean valid = data.u16(at + 12) >= 0
                && size <= MESSAGE_BYTES_MAX
                && data.u16(at + 4) <= KEY_MAX
                && data.u16(at + 6) <= VERSION_MAX
                && data.u32(at + 8) <= Integer.MAX_VALUE
                && name >= -1
                && CLIENT_NAME + Math.max(0, name) <= size
                && isText(data, at + CLIENT_NAME, at + CLIENT_NAME + name);
        return valid ? (int) size : UNREADABLE;
    }

    @Override
    int readRequest(Segment data, int at, Requests requests) {
        if (produced.isInMessage()) {
            return produced.read(data, at, requests);
        }
        int size = requestSize(data, at);
        int name = (short) data.u16(at + 12);
        // Without a name, a run of zeros would pass for a header.
        if (size < 0 || (isGuessed() && name == 0 && at + size != data.length())) {
            return UNREADABLE;
        }
        int key = data.u16(at + 4);
        int version = data.u16(at + 6);
        int id = (int) data.u32(at + 8);
        KafkaApi api = KafkaApi.of(key, version);
        fields.start(data, at + CLIENT_NAME + Math.max(0, name), api.isFlexible(version))
                .skipTags();
        int detail = key << 8 | version;
        int behindMillis = requests.isOpen(pollId) ? pollMillis : 0;
        switch (api) {
            case PRODUCE -> {
                return readProduce(version, id, at, size, requests);
            }
            case FETCH -> {
                boolean replicates = version < 15
                        ? fields.int32() >= 0
                        : data.has(at + CLIENT_NAME, "broker-") || data.has(at + CLIENT_NAME, "raft-client");
                int millis = fields.int32();
                poll(id, fields.isCut() ? Requests.FOR_EVER : Math.max(1, millis));
                boolean counts = !replicates && version >= 4;
                requests.ask(id, counts ? Role.POLL : Role.STEP, "FETCH", pollMillis, counts ? detail : NO_KEY << 8);
            }
            case JOIN_GROUP, SYNC_GROUP, SHARE_FETCH -> {
                poll(id, Requests.FOR_EVER);
                requests.ask(id, Role.STEP, api.name(), pollMillis, detail);
            }
            case OFFSET_COMMIT, END_TXN ->
                requests.ask(id, behindMillis > 0 ? Role.POLL : Role.CALL, api.name(), behindMillis, detail);
            case OTHER -> {
                // It may be a later version of Produce without acknowledgement, or of Fetch.
                if (key > 1) {
                    requests.ask(id, Role.STEP, "", behindMillis, detail);
                } else {
                    requests.ask(id, Role.LAPSING_CALL, "", Requests.FOR_EVER, detail);
                }
            }
            default -> requests.ask(id, Role.STEP, api.name(), behindMillis, detail);
        }
        return size;
    }

    private void poll(int id, int millis) {
        pollId = id;
        pollMillis = millis;
    }

    private int readProduce(int version, int id, int at, int size, Requests requests) {
        int acks = (version >= 3 ? fields.skipString() : fields).int16();
        int topics = fields.skip(4).length();
        int header = fields.offset() - at;
        if (fields.isCut() || header > size) {
            requests.addUnknown(1);
            return size;
        }
        if (acks == 0) {
            requests.addOneWay(1);
        } else {
            requests.ask(id, Role.CALL, "PRODUCE", 0, version);
        }
        produced.begin(acks == 0 ? -1 : id, version, KafkaApi.PRODUCE.isFlexible(version), topics, size - header);
        return header;
    }

    @Override
    int readReply(Segment data, int at, Requests requests) {
        if (fetched.isInMessage()) {
            int part = fetched.read(data, at, requests);
            endFetch(requests);
            return part;
        }
        long size = data.u32(at) + 4;
        int id = (int) data.u32(at + 4);
        int detail = id < 0 ? -1 : requests.detail(id);
        if (id < 0 || size < 8 || size > MESSAGE_BYTES_MAX || (detail < 0 && isGuessed())) {
            return UNREADABLE;
        }
        int version = detail & 0xff;
        KafkaApi api = KafkaApi.of(detail >> 8, version);
        fields.start(data, at + 8, api.isFlexible(version)).skipTags().skip(api.beginsWithThrottle(version) ? 4 : 0);
        if (api == KafkaApi.FETCH) {
            return readFetch(version, id, at, (int) size, requests);
        }
        int status = status(api, version);
        if (api == KafkaApi.PRODUCE && status != 0) {
            requests.acceptMessages(id, acceptedPartitions, partitions);
        }
        end(id, status == 0 && fields.isCut() ? UNREAD : status, api, requests);
        return (int) size;
    }

    private int readFetch(int version, int id, int at, int size, Requests requests) {
        int status = version >= 7 ? fields.int16() : 0;
        int topics = fields.skip(version >= 7 ? 4 : 0).length();
        int header = fields.offset() - at;
        if (status != 0 || fields.isCut() || header > size) {
            end(id, status == 0 ? UNREAD : status, KafkaApi.FETCH, requests);
            return size;
        }
        fetchId = id;
        fetched.begin(-1, version, KafkaApi.FETCH.isFlexible(version), topics, size - header);
        endFetch(requests);
        return header;
    }

    private void endFetch(Requests requests) {
        if (fetchId < 0 || !fetched.hasAllStatuses()) {
            return;
        }
        if (fetched.error() != 0 || fetched.hasRecords()) {
            end(fetchId, fetched.error(), KafkaApi.FETCH, requests);
        } else if (fetched.isIncomplete()) {
            requests.endUnread(fetchId);
        } else {
            requests.forget(fetchId);
        }
        fetchId = -1;
    }

    private static void end(int id, int status, KafkaApi api, Requests requests) {
        if (status == UNREAD) {
            requests.endUnread(id);
        } else if (status == 0) {
            requests.succeed(id, "");
        } else if (((status == REBALANCE_IN_PROGRESS || status == COORDINATOR_LOAD_IN_PROGRESS)
                        && api != KafkaApi.OFFSET_COMMIT)
                || status == MEMBER_ID_REQUIRED
                || status == FETCH_SESSION_ID_NOT_FOUND
                || status == INVALID_FETCH_SESSION_EPOCH) {
            requests.forget(id);
        } else {
            CODES.fail(status, id, requests);
        }
    }

    /** The reply's first error, or 0. */
    private int status(KafkaApi api, int version) {
        return switch (api) {
            case PRODUCE -> partitionStatus(version >= 13, version >= 5 ? 24 : version >= 2 ? 16 : 8, version >= 8);
            case OFFSET_COMMIT -> partitionStatus(version >= 10, 0, false);
            case METADATA -> firstTopicStatus(version);
            case OTHER -> UNREAD;
            default -> fields.int16();
        };
    }

    /** @param bytes that follow each partition's status, before any description of its errors */
    private int partitionStatus(boolean topicIds, int bytes, boolean describesErrors) {
        int error = 0;
        partitions = 0;
        acceptedPartitions = 0;
        for (int topics = fields.length(); topics > 0 && !fields.isCut(); topics--) {
            for (int left = fields.skipTopic(topicIds).length(); left > 0 && !fields.isCut(); left--) {
                int status = fields.skip(4).int16();
                partitions += fields.isCut() ? 0 : 1;
                acceptedPartitions += status != 0 || fields.isCut() ? 0 : 1;
                error = error == 0 ? status : error;
                if (topics == 1 && left == 1) {
                    return error;
                }
                fields.skip(bytes);
                if (describesErrors) {
                    for (int records = fields.length(); records > 0 && !fields.isCut(); records--) {
                        fields.skip(4).skipString().skipTags();
                    }
                    fields.skipString();
                }
                fields.skipTags();
            }
            fields.skipTags();
        }
        return error;
    }

    /** A producer whose topic does not exist gets no further than this. */
    private int firstTopicStatus(int version) {
        for (int brokers = fields.length(); brokers > 0 && !fields.isCut(); brokers--) {
            fields.skip(4).skipString().skip(4);
            (version >= 1 ? fields.skipString() : fields).skipTags();
        }
        (version >= 2 ? fields.skipString() : fields).skip(version >= 1 ? 4 : 0);
        return fields.length() > 0 ? fields.int16() : 0;
    }

    @Override
    public void onGap() {
        super.onGap();
        produced.lose();
        fetched.lose();
        fetchId = -1;
    }
}
