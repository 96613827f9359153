package io.gossamer.calls.protocol;

import io.gossamer.calls.protocol.Requests.Role;
import io.gossamer.proto.CallFailures;
import org.jspecify.annotations.Nullable;

/** Follows the text protocol of Memcached, with its meta commands. A call is one command, and a miss is a success. */
final class Memcached extends MessageRecogniser {
    private static final Words COMMANDS = new Words("""
            GET GETS GAT GATS SET ADD REPLACE APPEND PREPEND CAS DELETE INCR DECR TOUCH MG MS MD MA MN ME
            STATS VERSION FLUSH_ALL VERBOSITY QUIT""");

    private static final Words REPLIES = new Words("""
            VALUE END STORED NOT_STORED EXISTS NOT_FOUND DELETED TOUCHED OK RESET VERSION STAT VA HD EN NS EX NF MN ME
            ERROR CLIENT_ERROR SERVER_ERROR""");

    private static final ErrorPhrases ERRORS = new ErrorPhrases("out of memory, Too many open connections", """
            object too large for cache, bad command line format, bad data chunk, line too long, invalid numeric delta argument,
            cannot increment or decrement non-numeric value, invalid exptime argument, unauthenticated, authentication failure""");

    private static final String STORED = "STORED\r\n";

    /** The server answers in order. */
    private static final long NEXT = 0;

    /** Whether a reply that lists values or statistics has begun, and so has been counted. */
    private boolean listing;

    static @Nullable Recogniser detect(Segment data, boolean fromClient, boolean opening) {
        if (!fromClient) {
            // Many clients connect anew after an error, so the command that has failed may be the connection's first.
            boolean error = data.has(0, "CLIENT_ERROR ")
                    || data.has(0, "SERVER_ERROR ")
                    || (opening && (data.has(0, "ERROR\r\n") || data.has(0, "ERROR Too many open connections")));
            return error ? new Memcached() : null;
        }
        int end = Lines.end(data, 0);
        String command = command(data, 0);
        // Other servers have commands such as `delete` and `stats` too.
        boolean found = switch (command) {
            case "GET", "GETS", "GAT", "GATS", "MG" ->
                data.u8(command.length()) == ' ' && isText(data, 0, end < 0 ? data.captured() : end);
            case "INCR", "DECR", "TOUCH" -> end > 0 && data.isDigit(Lines.skipFields(data, 0, end, 2));
            case "MA", "MD" -> end > 0 && isText(data, 0, end);
            default -> end > 0 && valueBytes(command, data, 0, end) >= 0;
        };
        return found ? new Memcached() : null;
    }

    @Override
    public String protocol() {
        return "memcached";
    }

    private static String command(Segment data, int at) {
        // These two are most of the traffic, and looking a word up costs more.
        if (data.has(at, "get ")) {
            return "GET";
        }
        if (data.has(at, "set ")) {
            return "SET";
        }
        String command = data.u8(at) >= 'a' ? COMMANDS.at(data, at) : "";
        int next = data.u8(at + command.length());
        return next == ' ' || next == '\r' ? command : "";
    }

    private static boolean stores(String command) {
        return switch (command) {
            case "SET", "ADD", "REPLACE", "APPEND", "PREPEND", "CAS", "MS" -> true;
            default -> false;
        };
    }

    /** The size of the value that follows the line, or -1. */
    private static int valueBytes(String command, Segment data, int at, int end) {
        return stores(command)
                ? Lines.number(data, Lines.skipFields(data, at, end, command.equals("MS") ? 2 : 4), end)
                : -1;
    }

    @Override
    int readRequest(Segment data, int at, Requests requests) {
        String command = command(data, at);
        int end = Lines.end(data, at);
        if (end < 0 && at == 0 && command.startsWith("G")) {
            requests.ask(NEXT, Role.CALL, command); // of many keys
            return data.length();
        }
        int bytes = end < 0 ? -1 : valueBytes(command, data, at, end);
        if (command.isEmpty() || end < 0 || (bytes < 0 && stores(command))) {
            return UNREADABLE;
        }
        if (isQuiet(command, data, at, end)) {
            noteMessage();
            requests.addUnknown(1);
        } else if (!command.equals("QUIT")) {
            requests.ask(NEXT, Role.CALL, command);
        }
        return end + 2 + (bytes < 0 ? 0 : bytes + 2) - at;
    }

    private static boolean isQuiet(String command, Segment data, int at, int end) {
        if (command.length() > 2) {
            return data.u8(end - 1) == 'y' && data.has(end - 8, " noreply") && !command.startsWith("G");
        }
        for (int flag = Lines.skipFields(data, at, end, 2); flag < end; flag = Lines.nextField(data, flag, end)) {
            if (data.u8(flag) == 'q') {
                return true;
            }
        }
        return false;
    }

    @Override
    int readReply(Segment data, int at, Requests requests) {
        listing &= !(isGuessed() && data.isFirst());
        if (data.has(at, STORED)) {
            listing = false;
            noteMessage();
            return succeed(STORED.length(), requests);
        }
        int end = Lines.end(data, at);
        String word = REPLIES.at(data, at);
        int rest = at + word.length() + 1;
        boolean number = end > at && data.isDigit(at) && data.isDigit(end - 1) && !isGuessed();
        if (end < 0
                || !(number || (!word.isEmpty() && data.has(at, word) && (rest > end || data.u8(rest - 1) == ' ')))) {
            return data.isDigit(at) && end + 2 == data.length() && data.isFirst()
                    ? succeed(end + 2, requests)
                    : UNREADABLE;
        }
        int line = end + 2 - at;
        switch (word) {
            case "VALUE", "STAT", "VA" -> {
                int bytes = word.equals("STAT")
                        ? -2
                        : Lines.number(data, Lines.skipFields(data, at, end, word.equals("VA") ? 1 : 3), end);
                if (bytes == -1) {
                    return UNREADABLE;
                }
                boolean begins = !listing;
                listing = !word.equals("VA");
                return begins ? succeed(line + bytes + 2, requests) : line + bytes + 2;
            }
            case "END" -> {
                boolean counted = listing;
                listing = false;
                return counted ? line : succeed(line, requests);
            }
            case "ERROR", "CLIENT_ERROR", "SERVER_ERROR" -> {
                listing = false;
                CallFailures.Kind kind =
                        word.equals("SERVER_ERROR") ? CallFailures.Kind.ERROR : CallFailures.Kind.REJECTED;
                ERRORS.fail(data, rest, word, kind, NEXT, requests);
                return line;
            }
            default -> {
                listing = false;
                noteMessage();
                return succeed(line, requests);
            }
        }
    }

    private static int succeed(int size, Requests requests) {
        requests.succeed(NEXT, "");
        return size;
    }

    @Override
    void onUnreadRequests(int messages, Requests requests) {
        requests.addUnknown(messages);
    }

    /** A later reply must not be taken for that of a command whose own was not read. */
    @Override
    void onUnreadReplies(int messages, Requests requests) {
        int left = messages;
        for (; requests.isOpen(NEXT); left--) {
            requests.endUnread(NEXT);
        }
        requests.addUnknown(Math.max(0, left));
    }
}
