package io.gossamer.calls.protocol;

import io.gossamer.calls.protocol.Requests.Role;
import org.jspecify.annotations.Nullable;

/** Follows MQTT 3.1, 3.1.1 and 5. A call is a publication that is acknowledged, a subscription, or a delivery. */
final class Mqtt extends MessageRecogniser {
    /** Those below 128 are of a refused connection before version 5. */
    private static final ErrorCodes CODES = new ErrorCodes("""
            3 Server unavailable, 128 Unspecified error, 131 Implementation specific error, 136 Server unavailable, 137 Server busy,
            139 Server shutting down, 150 Message rate too high, 151 Quota exceeded, 159 Connection rate exceeded""", """
            1 Unacceptable protocol version, 2 Identifier rejected, 4 Bad user name or password, 5 Not authorized,
            129 Malformed packet, 130 Protocol error, 132 Unsupported protocol version, 133 Client identifier not valid,
            134 Bad user name or password, 135 Not authorized, 138 Banned, 140 Bad authentication method, 141 Keep alive timeout,
            142 Session taken over, 143 Topic filter invalid, 144 Topic name invalid, 145 Packet identifier in use,
            147 Receive maximum exceeded, 148 Topic alias invalid, 149 Packet too large, 152 Administrative action,
            153 Payload format invalid, 154 Retain not supported, 155 QoS not supported, 156 Use another server, 157 Server moved""");

    private static final int CONNECT = 1;
    private static final int CONNACK = 2;
    private static final int PUBLISH = 3;
    private static final int PUBACK = 4;
    private static final int PUBREC = 5;
    private static final int PUBREL = 6;
    private static final int SUBSCRIBE = 8;
    private static final int SUBACK = 9;
    private static final int UNSUBSCRIBE = 10;
    private static final int UNSUBACK = 11;
    private static final int PINGREQ = 12;
    private static final int PINGRESP = 13;
    private static final int DISCONNECT = 14;
    private static final int AUTH = 15;

    private static final int FAILURE_MIN = 128;

    /** Packets have the ids from 1 to 65,535. */
    private static final long LOGIN = -1;

    private static final long PING = -2;

    static @Nullable Recogniser detect(Segment data, boolean fromClient, boolean opening) {
        int body = body(data, 0);
        boolean whole = body > 0 && size(data, 0) == data.length();
        boolean found = (fromClient && data.u8(0) == CONNECT << 4 && namesProtocol(data, body))
                || (whole && data.u8(0) >> 4 == PUBLISH && data.u16(body) > 0 && hasTopic(data, body, data.length()))
                || (whole && fromClient && data.u16(0) == PINGREQ << 12);
        return found ? new Mqtt() : null;
    }

    @Override
    public String protocol() {
        return "mqtt";
    }

    private static boolean namesProtocol(Segment data, int body) {
        return data.has(body, "\0\4MQTT") || data.has(body, "\0\6MQIsdp");
    }

    /** The offset after the type and the length, which takes up to four bytes. */
    private static int body(Segment data, int at) {
        for (int last = at + 1; last <= at + 4 && data.u8(last) >= 0; last++) {
            if (data.u8(last) < 0x80) {
                return last + 1;
            }
        }
        return UNREADABLE;
    }

    private static int size(Segment data, int at) {
        int body = body(data, at);
        int length = 0;
        for (int i = body - 1; i > at; i--) {
            length = length << 7 | (data.u8(i) & 0x7f);
        }
        return body < 0 ? UNREADABLE : body - at + length;
    }

    private static boolean hasTopic(Segment data, int body, int end) {
        int length = data.u16(body);
        return length >= 0 && body + 2 + length <= end && isText(data, body + 2, body + 2 + length);
    }

    /** The header is short, so a payload may look like one. A guessed packet must have a topic, or be followed by nothing or by another. */
    private int validSize(Segment data, int at) {
        int size = size(data, at);
        int type = data.u8(at) >> 4;
        int flags = data.u8(at) & 0xf;
        int body = body(data, at);
        boolean valid = size > 0
                && (type == PUBLISH
                        ? (flags & 6) != 6 && hasTopic(data, body, at + size)
                        : type > 0 && flags == (type == PUBREL || type == SUBSCRIBE || type == UNSUBSCRIBE ? 2 : 0));
        boolean unmistakable = (type == PUBLISH && data.u16(body) > 0)
                || (type == CONNECT && namesProtocol(data, body))
                || at + size == data.length()
                || size <= 4;
        return valid && (unmistakable || !isGuessed()) ? size : UNREADABLE;
    }

    @Override
    int readRequest(Segment data, int at, Requests requests) {
        int size = validSize(data, at);
        int body = body(data, at);
        int type = size < 0 ? 0 : data.u8(at) >> 4;
        if (type == PUBLISH && (data.u8(at) & 6) == 0) {
            noteMessage();
            requests.addMessagesIn(1, false);
            requests.addOneWay(1);
        } else if (type == PUBLISH || type == SUBSCRIBE || type == UNSUBSCRIBE) {
            int id = data.u16(type == PUBLISH ? body + 2 + data.u16(body) : body);
            if (id <= 0) {
                return UNREADABLE;
            }
            requests.endUnread(id);
            requests.ask(id, Role.CALL, type == PUBLISH ? "PUBLISH" : type == SUBSCRIBE ? "SUBSCRIBE" : "UNSUBSCRIBE");
        } else if (type == CONNECT && namesProtocol(data, body)) {
            requests.ask(LOGIN, Role.STEP, "");
        } else if (type == PINGREQ && size == 2) {
            requests.ask(PING, Role.STEP, "");
        }
        return size;
    }

    @Override
    int readReply(Segment data, int at, Requests requests) {
        int size = validSize(data, at);
        int body = body(data, at);
        int end = at + size;
        int type = size < 0 ? 0 : data.u8(at) >> 4;
        switch (type) {
            case PUBLISH -> {
                noteMessage();
                requests.addDeliveries(1);
            }
            case CONNACK -> {
                if (requests.isOpen(LOGIN)) {
                    end(LOGIN, data.u8(body + 1), 1, "", requests);
                }
            }
            case PUBACK, PUBREC -> {
                int reason = end - body > 2 ? data.u8(body + 2) : 0;
                if (data.u16(body) <= 0 || reason < 0) {
                    return UNREADABLE;
                }
                requests.addMessagesIn(reason < FAILURE_MIN ? 1 : 0, false);
                end(data.u16(body), reason, FAILURE_MIN, "PUBLISH", requests);
            }
            case SUBACK, UNSUBACK -> {
                if (data.u16(body) <= 0) {
                    return UNREADABLE;
                }
                if (type == SUBACK) {
                    requests.subscribe();
                }
                if (requests.isOpen(data.u16(body))) {
                    // The last byte is the reason for the last topic.
                    end(data.u16(body), end - body > 2 ? data.u8(end - 1) : 0, FAILURE_MIN, "", requests);
                }
            }
            case PINGRESP -> requests.forget(PING);
            case AUTH -> requests.missReplies();
            case DISCONNECT -> {
                if (end == data.length() && end > body && data.u8(body) >= FAILURE_MIN) {
                    CODES.fail(data.u8(body), LOGIN, requests);
                }
            }
            default -> {
                // The remaining packets only complete an exchange that has been counted.
            }
        }
        return size;
    }

    private static void end(long id, int reason, int failureMin, String operation, Requests requests) {
        if (reason < 0) {
            requests.endUnread(id);
        } else if (reason < failureMin) {
            requests.succeed(id, operation);
        } else {
            CODES.fail(reason, id, requests);
        }
    }
}
