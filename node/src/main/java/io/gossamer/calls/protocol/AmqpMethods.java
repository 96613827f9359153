package io.gossamer.calls.protocol;

/** The methods of AMQP 0-9-1. Each has the number of its class in the thousands. */
final class AmqpMethods {
    static final int BASIC = 60;

    static final int TUNE_OK = 10_031;
    static final int CONNECTION_CLOSE = 10_050;
    static final int BLOCKED = 10_060;
    static final int UNBLOCKED = 10_061;
    static final int CHANNEL_OPEN = 20_010;
    static final int CHANNEL_FLOW = 20_020;
    static final int CHANNEL_CLOSE = 20_040;
    static final int CONSUME = 60_020;
    static final int CANCEL = 60_030;
    static final int PUBLISH = 60_040;
    static final int RETURN = 60_050;
    static final int DELIVER = 60_060;
    static final int GET_OK = 60_071;
    static final int ACK = 60_080;
    static final int REJECT = 60_090;
    static final int NACK = 60_120;
    static final int CONFIRM_SELECT = 85_010;

    private static final int START_OK = 10_011;
    private static final int SECURE_OK = 10_021;
    private static final int CONNECTION_OPEN = 10_040;
    private static final int EXCHANGE_DECLARE = 40_010;
    private static final int EXCHANGE_DELETE = 40_020;
    private static final int EXCHANGE_BIND = 40_030;
    private static final int EXCHANGE_UNBIND = 40_040;
    private static final int QUEUE_DECLARE = 50_010;
    private static final int QUEUE_BIND = 50_020;
    private static final int QUEUE_PURGE = 50_030;
    private static final int QUEUE_DELETE = 50_040;
    private static final int QUEUE_UNBIND = 50_050;
    private static final int QOS = 60_010;
    private static final int GET = 60_070;
    private static final int TX_SELECT = 90_010;
    private static final int TX_COMMIT = 90_020;
    private static final int TX_ROLLBACK = 90_030;

    private AmqpMethods() {}

    static boolean isValid(int method) {
        int inClass = method % 1_000;
        return inClass >= 10
                && inClass <= NACK % 1_000
                && inClass % 10 <= 2
                && switch (method / 1_000) {
                    case 10, 20, 40, 50, BASIC, 85, 90 -> true;
                    default -> false;
                };
    }

    /** Empty unless it is a call. */
    static String operation(int method) {
        return switch (method) {
            case EXCHANGE_DECLARE, QUEUE_DECLARE -> "DECLARE";
            case EXCHANGE_DELETE, QUEUE_DELETE -> "DELETE";
            case EXCHANGE_BIND, QUEUE_BIND -> "BIND";
            case EXCHANGE_UNBIND, QUEUE_UNBIND -> "UNBIND";
            case QUEUE_PURGE -> "PURGE";
            case CONSUME -> "CONSUME";
            case GET -> "GET";
            case TX_COMMIT -> "COMMIT";
            case TX_ROLLBACK -> "ROLLBACK";
            default -> "";
        };
    }

    /** Whether a client awaits a reply to it, although it is no call. */
    static boolean isStep(int method) {
        return switch (method) {
            case START_OK, SECURE_OK, CONNECTION_OPEN, CHANNEL_OPEN, QOS, CANCEL, CONFIRM_SELECT, TX_SELECT -> true;
            default -> false;
        };
    }

    /** 1 if the client has declined the reply, 0 if it has not, and -1 if that flag is not captured. */
    static int noWait(int method, Segment data, int arguments) {
        int names = arguments + 2;
        return switch (method) {
            case EXCHANGE_DECLARE -> flag(data, names, 2, 4);
            case EXCHANGE_DELETE -> flag(data, names, 1, 1);
            case EXCHANGE_BIND, EXCHANGE_UNBIND, QUEUE_BIND -> flag(data, names, 3, 0);
            case QUEUE_DECLARE -> flag(data, names, 1, 4);
            case QUEUE_PURGE -> flag(data, names, 1, 0);
            case QUEUE_DELETE -> flag(data, names, 1, 2);
            case CONSUME -> flag(data, names, 2, 3);
            case CANCEL -> flag(data, arguments, 1, 0);
            case CONFIRM_SELECT -> flag(data, arguments, 0, 0);
            default -> 0;
        };
    }

    /** A bit of the byte that follows so many short strings. */
    private static int flag(Segment data, int from, int strings, int bit) {
        int at = from;
        for (int i = 0; i < strings && data.u8(at) >= 0; i++) {
            at += 1 + data.u8(at);
        }
        return data.u8(at) < 0 ? -1 : data.u8(at) >> bit & 1;
    }
}
