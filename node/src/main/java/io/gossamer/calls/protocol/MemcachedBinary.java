package io.gossamer.calls.protocol;

import io.gossamer.calls.protocol.Requests.Role;
import org.jspecify.annotations.Nullable;

/** Follows the binary protocol of Memcached. A call is one command, or a run of quiet reads with the command that ends it. */
final class MemcachedBinary extends MessageRecogniser {
    private static final ErrorCodes CODES =
            new ErrorCodes("130 Out of memory, 132 Internal error, 133 Busy, 134 Temporary failure", """
            3 Too large, 4 Invalid arguments, 6 Non-numeric server-side value for incr or decr, 32 Auth failure,
            129 Unknown command""");

    /** By opcode. A quiet command has a reply only if it fails or finds something. Other opcodes are steps. */
    private static final String[] OPERATIONS =
            ("GET SET ADD REPLACE DELETE INCR DECR quit FLUSH_ALL getq NOOP VERSION GET getq"
                            + " APPEND PREPEND STATS quiet quiet quiet quiet quiet quiet quit quiet quiet quiet VERBOSITY TOUCH GAT getq")
                    .split(" ", -1);

    private static final int REQUEST = 0x80;
    private static final int REPLY = 0x81;
    private static final int HEADER_BYTES = 24;
    private static final int OPCODE_MAX = 0x24;
    private static final int KEY_BYTES_MAX = 250;
    private static final int BODY_BYTES_MAX = 1 << 30;

    private boolean readsQuietly;

    static @Nullable Recogniser detect(Segment data, boolean fromClient, boolean opening) {
        boolean found = fromClient
                ? size(data, 0, REQUEST, true) > 0 && data.u16(6) == 0
                : opening && size(data, 0, REPLY, false) == data.length() && isFailure(data.u16(6));
        return found ? new MemcachedBinary() : null;
    }

    @Override
    public String protocol() {
        return "memcached";
    }

    /** @param strict whether to refuse what the server would, where nothing else shows that a frame begins */
    private static int size(Segment data, int at, int magic, boolean strict) {
        long body = data.u32(at + 8);
        int key = data.u16(at + 2);
        int extras = data.u8(at + 4);
        boolean valid = data.u8(at) == magic
                && data.u32(at + 12) >= 0
                && (!strict
                        || (data.u8(at + 1) <= OPCODE_MAX && key <= KEY_BYTES_MAX && extras <= 20 && extras % 4 == 0))
                && data.u8(at + 5) == 0
                && body >= key + extras
                && body <= BODY_BYTES_MAX;
        return valid ? HEADER_BYTES + (int) body : UNREADABLE;
    }

    private static String operation(Segment data, int at) {
        return data.u8(at + 1) < OPERATIONS.length ? OPERATIONS[data.u8(at + 1)] : "";
    }

    /** A reply repeats the opcode and a number of the client's choice. */
    private static long id(Segment data, int at) {
        return data.u32(at + 12) << 8 | data.u8(at + 1);
    }

    @Override
    int readRequest(Segment data, int at, Requests requests) {
        int size = size(data, at, REQUEST, isGuessed());
        String operation = size < 0 ? "quit" : operation(data, at);
        if (operation.equals("quiet")) {
            noteMessage();
            requests.addUnknown(1);
        } else if (operation.equals("getq")) {
            readsQuietly = true;
        } else if (!operation.equals("quit")) {
            boolean step = operation.isEmpty() || (operation.equals("NOOP") && !readsQuietly);
            requests.ask(
                    id(data, at),
                    step ? Role.STEP : Role.CALL,
                    step ? "" : operation.equals("NOOP") ? "GET" : operation);
            readsQuietly = false;
        }
        return size;
    }

    @Override
    int readReply(Segment data, int at, Requests requests) {
        int size = size(data, at, REPLY, isGuessed() && !data.isFirst());
        if (size < 0) {
            return UNREADABLE;
        }
        int status = data.u16(at + 6);
        String operation = operation(data, at);
        if (isFailure(status)) {
            CODES.fail(status, id(data, at), requests);
        } else if (requests.isOpen(id(data, at))
                || !(operation.isEmpty() || operation.equals("STATS") || Character.isLowerCase(operation.charAt(0)))) {
            requests.succeed(id(data, at), operation.equals("NOOP") ? "GET" : operation);
        }
        return size;
    }

    /** A key that is missing, exists or is not stored is an answer, as is the next step of a login. */
    private static boolean isFailure(int status) {
        return status > 2 && status != 5 && status != 0x21;
    }

    @Override
    void onUnreadRequests(int messages, Requests requests) {
        requests.addUnknown(messages);
    }
}
