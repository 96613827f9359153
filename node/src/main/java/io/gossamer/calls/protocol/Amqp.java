package io.gossamer.calls.protocol;

import io.gossamer.calls.protocol.Requests.Role;
import io.gossamer.proto.CallFailures;
import org.jspecify.annotations.Nullable;

/**
 * Follows AMQP 0-9-1, which RabbitMQ speaks. A call is a method that has a reply, a publication that is confirmed, or a delivery. The
 * broker numbers its confirms and deliveries on each channel, so those that are not captured are counted with the next one.
 */
final class Amqp extends MessageRecogniser {
    private static final ErrorCodes CODES =
            new ErrorCodes("320 CONNECTION_FORCED, 506 RESOURCE_ERROR, 541 INTERNAL_ERROR", """
            311 CONTENT_TOO_LARGE, 312 NO_ROUTE, 313 NO_CONSUMERS, 402 INVALID_PATH, 403 ACCESS_REFUSED, 404 NOT_FOUND,
            405 RESOURCE_LOCKED, 406 PRECONDITION_FAILED, 501 FRAME_ERROR, 502 SYNTAX_ERROR, 503 COMMAND_INVALID, 504 CHANNEL_ERROR,
            505 UNEXPECTED_FRAME, 530 NOT_ALLOWED, 540 NOT_IMPLEMENTED""");

    private static final ErrorPhrases ALARMS =
            new ErrorPhrases("low on disk & memory, low on memory & disk, low on memory, low on disk", "blocked");

    private static final String GREETING = "AMQP\0\0\11\1";
    private static final String PUBLISH = "PUBLISH";
    private static final int SUCCESS = 200;

    // A frame has its type, its channel, its size, its payload and an end mark.
    private static final int METHOD_FRAME = 1;
    private static final int HEADER_FRAME = 2;
    private static final int BODY_FRAME = 3;
    private static final int HEARTBEAT_FRAME = 8;
    private static final int PAYLOAD = 7;
    private static final int ARGUMENTS = PAYLOAD + 4;
    private static final int OVERHEAD = 8;
    private static final int END = 0xce;
    private static final int FRAME_BYTES_MIN = 4_096;
    private static final int FRAME_BYTES_MAX = 1 << 24;
    private static final int BODY_BYTES_MAX = 1 << 30;

    /** A larger step between two numbers is a misreading. */
    private static final int BURST_MAX = 1 << 20;

    private static final int UNKNOWN = -1;

    /** Channels whose numbers are equal modulo this take each other's place. */
    private static final int CHANNELS = 32;

    private static final class Channel {
        int number;
        boolean confirms;

        /** How many publications the broker has settled, and how many messages it has delivered. */
        long settled;

        long delivered;

        /** The publications that have been returned, but not yet confirmed. */
        int returned;

        void reset(int channel, long counts) {
            number = channel;
            confirms = false;
            settled = counts;
            delivered = counts;
            returned = 0;
        }
    }

    private final @Nullable Channel[] channels = new Channel[CHANNELS];
    private int frameBytesMax = 131_072;

    static @Nullable Recogniser detect(Segment data, boolean fromClient, boolean opening) {
        boolean found = (fromClient && data.has(0, GREETING))
                || (data.u8(0) == METHOD_FRAME
                        && frameSize(data, 0) > 0
                        && data.u8(frameSize(data, 0) - 1) == END
                        && AmqpMethods.isValid(method(data, 0)))
                || (data.length() == OVERHEAD && data.has(0, "\10\0\0\0\0\0\0") && data.u8(PAYLOAD) == END);
        return found ? new Amqp() : null;
    }

    @Override
    public String protocol() {
        return "amqp";
    }

    private static int frameSize(Segment data, int at) {
        int type = data.u8(at);
        long payload = data.u32(at + 3);
        if (!((type >= METHOD_FRAME && type <= BODY_FRAME) || type == HEARTBEAT_FRAME)
                || payload < 0
                || payload > FRAME_BYTES_MAX) {
            return UNREADABLE;
        }
        int end = data.u8(at + PAYLOAD + (int) payload);
        return end == END || end < 0 ? (int) payload + OVERHEAD : UNREADABLE;
    }

    private static int method(Segment data, int at) {
        return data.u32(at + PAYLOAD) < 0 ? UNKNOWN : 1_000 * data.u16(at + PAYLOAD) + data.u16(at + PAYLOAD + 2);
    }

    /** A channel has at most one method that awaits its reply. Its publications have an id of their own. */
    private static long publications(int channel) {
        return -1L - channel;
    }

    private Channel channel(int number) {
        Channel channel = channels[number % CHANNELS];
        if (channel == null) {
            channel = new Channel();
            channel.number = UNKNOWN;
            channels[number % CHANNELS] = channel;
        }
        if (channel.number != number) {
            channel.reset(number, UNKNOWN);
        }
        return channel;
    }

    @Override
    int readRequest(Segment data, int at, Requests requests) {
        if (data.has(at, GREETING)) {
            requests.ask(0, Role.STEP, "");
            return GREETING.length();
        }
        return readFrame(data, at, true, requests);
    }

    @Override
    int readReply(Segment data, int at, Requests requests) {
        return readFrame(data, at, false, requests);
    }

    private int readFrame(Segment data, int at, boolean fromClient, Requests requests) {
        int size = frameSize(data, at);
        int type = data.u8(at);
        if (size < 0 || (type == BODY_FRAME && isGuessed() && data.u8(at + size - 1) != END)) {
            return UNREADABLE;
        }
        if (type != METHOD_FRAME) {
            noteRestOfMessage(fromClient);
            return type == HEADER_FRAME ? contentSize(data, at, size) : size;
        }
        int method = method(data, at);
        // A message whose size is not captured is left to the estimate, unless it is the packet's first.
        boolean cut = method == AmqpMethods.PUBLISH
                && at > 0
                && at + size < data.length()
                && contentSize(data, at + size, frameSize(data, at + size)) < 0;
        if (!AmqpMethods.isValid(method) || cut) {
            return UNREADABLE;
        }
        boolean read = fromClient
                ? readClientMethod(method, data.u16(at + 1), data, at + ARGUMENTS, requests)
                : readServerMethod(method, data.u16(at + 1), data, at + ARGUMENTS, requests);
        return read ? size : UNREADABLE;
    }

    /** A content header states the size of the body, whose own frames may begin beyond the captured bytes. */
    private int contentSize(Segment data, int at, int headerSize) {
        long body = data.u32(at + ARGUMENTS + 4);
        if (headerSize < 0
                || data.u16(at + PAYLOAD) != AmqpMethods.BASIC
                || data.u32(at + ARGUMENTS) != 0
                || body < 0
                || body > BODY_BYTES_MAX) {
            return UNREADABLE;
        }
        int room = frameBytesMax - OVERHEAD;
        return (int) (headerSize + body + OVERHEAD * ((body + room - 1) / room));
    }

    /** Returns whether enough of it is captured. */
    private boolean readClientMethod(int method, int channel, Segment data, int arguments, Requests requests) {
        switch (method) {
            case AmqpMethods.PUBLISH -> publish(channel, requests);
            case AmqpMethods.ACK, AmqpMethods.NACK, AmqpMethods.REJECT -> {
                // The client may be the only witness of the last deliveries.
                Channel state = channel(channel);
                long tag = tag(data, arguments);
                if (state.delivered == UNKNOWN) {
                    state.delivered = tag > 0 ? tag : UNKNOWN;
                } else if (tag > state.delivered) {
                    deliver(state, tag, requests);
                }
                requests.subscribe();
            }
            case AmqpMethods.TUNE_OK -> {
                long bytes = data.u32(arguments + 2);
                frameBytesMax = bytes >= FRAME_BYTES_MIN && bytes < FRAME_BYTES_MAX ? (int) bytes : FRAME_BYTES_MAX;
            }
            default -> {
                return ask(method, channel, data, arguments, requests);
            }
        }
        return true;
    }

    private void publish(int channel, Requests requests) {
        if (channel(channel).confirms) {
            requests.ask(publications(channel), Role.CALL, PUBLISH);
        } else {
            noteMessage();
            requests.addMessagesIn(1, false);
            requests.addOneWay(1);
        }
    }

    private boolean ask(int method, int channel, Segment data, int arguments, Requests requests) {
        int noWait = AmqpMethods.noWait(method, data, arguments);
        if (noWait < 0) {
            return false;
        }
        if (method == AmqpMethods.CHANNEL_OPEN) {
            channel(channel).reset(channel, 0);
        } else if (method == AmqpMethods.CONFIRM_SELECT) {
            channel(channel).confirms = true;
        } else if (method == AmqpMethods.CONSUME) {
            requests.subscribe();
        }
        String operation = AmqpMethods.operation(method);
        if (noWait > 0) {
            requests.addUnknown(operation.isEmpty() ? 0 : 1);
        } else if (!operation.isEmpty() || AmqpMethods.isStep(method)) {
            requests.endUnread(channel);
            requests.ask(channel, operation.isEmpty() ? Role.STEP : Role.CALL, operation);
        }
        return true;
    }

    private boolean readServerMethod(int method, int channel, Segment data, int arguments, Requests requests) {
        switch (method) {
            case AmqpMethods.DELIVER -> {
                long tag = data.u8(arguments) < 0 ? UNKNOWN : tag(data, arguments + 1 + data.u8(arguments));
                if (tag <= 0) {
                    return false;
                }
                deliver(channel(channel), tag, requests);
            }
            case AmqpMethods.GET_OK -> {
                channel(channel).delivered = tag(data, arguments);
                requests.addMessagesOut(1, false);
                requests.succeed(channel, "GET");
            }
            case AmqpMethods.ACK, AmqpMethods.NACK -> {
                if (tag(data, arguments) <= 0 || data.u8(arguments + 8) < 0) {
                    return false;
                }
                boolean multiple = (data.u8(arguments + 8) & 1) != 0;
                settle(channel(channel), tag(data, arguments), multiple, method == AmqpMethods.ACK, requests);
            }
            case AmqpMethods.RETURN, AmqpMethods.CHANNEL_CLOSE, AmqpMethods.CONNECTION_CLOSE -> {
                if (data.u16(arguments) < 0) {
                    return false;
                }
                fail(method, channel, data.u16(arguments), requests);
            }
            case AmqpMethods.CANCEL ->
                requests.fail(Long.MAX_VALUE, CallFailures.Kind.ERROR, "basic.cancel", "consumer cancelled");
            case AmqpMethods.BLOCKED -> {
                ALARMS.fail(data, arguments + 1, "blocked", CallFailures.Kind.ERROR, Long.MAX_VALUE, requests);
                requests.forget(publications(0));
                requests.ask(publications(0), Role.STEP, PUBLISH);
            }
            case AmqpMethods.UNBLOCKED -> requests.forget(publications(0));
            default -> {
                if (requests.isOpen(channel) && method != AmqpMethods.CHANNEL_FLOW) {
                    requests.succeed(channel, "");
                }
            }
        }
        return true;
    }

    /** The upper half of a tag is zero. */
    private static long tag(Segment data, int at) {
        return data.u32(at) == 0 ? data.u32(at + 4) : UNKNOWN;
    }

    private static void deliver(Channel channel, long tag, Requests requests) {
        long step = tag - channel.delivered;
        requests.addDeliveries(channel.delivered != UNKNOWN && step > 0 && step <= BURST_MAX ? (int) step : 1);
        channel.delivered = tag;
    }

    /** Each settles the channel's oldest open publication. They may come in another order, but their number is the same. */
    private static void settle(Channel channel, long tag, boolean multiple, boolean accepted, Requests requests) {
        long id = publications(channel.number);
        if (!channel.confirms) {
            // These publications have been counted as messages that have no reply.
            channel.confirms = true;
            channel.settled = tag;
            return;
        }
        long step = tag - channel.settled;
        boolean counted = channel.settled != UNKNOWN && step <= BURST_MAX;
        int count = multiple && counted ? (int) Math.max(1, step) : 1;
        if (multiple && !counted) {
            requests.missReplies();
        }
        channel.settled = counted ? channel.settled + count : tag;
        int returned = Math.min(count, channel.returned);
        channel.returned -= returned;
        requests.addMessagesIn(accepted ? count - returned : 0, false);
        int left = count - returned;
        for (; left > 0 && requests.isOpen(id); left--) {
            if (accepted) {
                requests.succeed(id, PUBLISH);
            } else {
                requests.fail(id, CallFailures.Kind.ERROR, "basic.nack", "message not accepted");
            }
        }
        if (left > 0 && accepted) {
            requests.addSuccesses(PUBLISH, left);
        } else if (left > 0) {
            requests.addFailures(CallFailures.Kind.ERROR, "basic.nack", "message not accepted", PUBLISH, left);
        }
    }

    private void fail(int method, int channel, int code, Requests requests) {
        long publications = publications(channel);
        if (method == AmqpMethods.RETURN) {
            channel(channel).returned += channel(channel).confirms ? 1 : 0;
            CODES.fail(code, publications, requests);
        } else if (code != SUCCESS) {
            CODES.fail(code, requests.isOpen(channel) ? channel : publications, requests);
            while (requests.isOpen(publications)) {
                CODES.fail(code, publications, requests);
            }
        }
    }

    @Override
    void onUnreadReplies(int messages, Requests requests) {
        // The next tag counts them.
    }

    @Override
    public void onGap() {
        super.onGap();
        for (Channel channel : channels) {
            if (channel != null) {
                channel.settled = UNKNOWN;
                channel.delivered = UNKNOWN;
                channel.returned = 0;
            }
        }
    }
}
