package io.gossamer.calls.protocol;

import io.gossamer.proto.CallFailures;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Follows the protocol of MySQL and MariaDB. A call is a query, one run of a prepared statement, or a ping. */
final class MySql implements Recogniser {
    /** A packet begins with its length in three bytes, and its number within the command. */
    private static final int HEADER = 4;

    private static final int CUT = -1;
    private static final int QUIT = 0x01;
    private static final int QUERY = 0x03;
    private static final int PING = 0x0e;
    private static final int BINLOG_DUMP = 0x12;
    private static final int PREPARE = 0x16;
    private static final int EXECUTE = 0x17;
    private static final int SEND_LONG_DATA = 0x18;
    private static final int CLOSE = 0x19;
    private static final int BINLOG_DUMP_GTID = 0x1e;
    private static final int BULK_EXECUTE = 0xfa;

    /** MariaDB's clients can run a statement before they know its id. */
    private static final int LAST_PREPARED = 0xff_ffff;

    private static final int OK = 0;
    private static final int GREETING = 10;
    private static final int LOCAL_FILE = 0xfb;
    private static final int EOF = 0xfe;
    private static final int ERR = 0xff;
    private static final int PROGRESS = 0xffff;

    private static final int IN_TRANSACTION = 1;
    private static final int MORE_RESULTS = 8;
    private static final int CURSOR_EXISTS = 0x40;

    /** Of the packet that ends the columns or the rows. Newer clients get only one, after the rows, and it is longer. */
    private static final int EOF_LENGTH = 5;

    private static final int LAST_PACKET_MAX = 64;
    private static final int VERB_BYTES_MAX = 512;
    private static final int SSL_REQUEST_LENGTH = 32;
    private static final int CLIENT_COMPRESS = 0x20;
    private static final int CLIENT_SSL = 0x800;
    private static final int CLIENT_ZSTD = 1 << 26;

    /** Disks, memory, connections, damaged tables, locks and time limits, read-only modes, shutdowns, and ProxySQL without a server. */
    private static final Set<Integer> SERVER_ERRORS = Set.of(
            3, 5, 126, 144, 145, 1004, 1015, 1016, 1021, 1024, 1026, 1030, 1034, 1036, 1037, 1038, 1040, 1041, 1047,
            1053, 1114, 1129, 1135, 1180, 1181, 1194, 1195, 1197, 1203, 1205, 1206, 1223, 1226, 1290, 1461, 1598, 1712,
            1792, 1836, 1927, 1969, 3024, 3032, 3100, 3168, 3572, 9001, 9002);

    private static final int RAISED = 1644;
    private static final int IDLE_CLIENT = 4031;

    /** What is expected of the answer to a call. */
    private enum Reply {
        NONE,
        FIRST_PACKET,
        COLUMNS,
        ROWS
    }

    private final Position requests = new Position();
    private final Position replies = new Position();
    private final Statements statements = new Statements();

    /** The last command that has a reply, or -1. */
    private int command = -1;

    private String preparing = "";
    private boolean greeted;
    private boolean loggingIn;
    private boolean compresses;
    private @Nullable MySqlFrames requestFrames;
    private @Nullable MySqlFrames replyFrames;
    private Reply reply = Reply.NONE;

    /** Whether the answer to a preparation is still to come, and whether its further packets are. */
    private boolean prepares;

    private boolean describes;
    private boolean uploads;
    private boolean locksTables;

    static @Nullable Recogniser detect(Segment data, boolean fromClient, boolean opening) {
        if (data.u8(3) != 0) {
            return null;
        }
        if (fromClient) {
            return opening
                    ? null
                    : isUnmistakable(data) ? new MySql() : isCompressed(data) ? new MySql().compress() : null;
        }
        boolean greets =
                data.u8(HEADER) == GREETING && data.isDigit(HEADER + 1) && data.contains(".", HEADER + 2, HEADER + 4);
        int code = data.littleEndian(HEADER + 1, 2);
        boolean refuses = data.u8(HEADER) == ERR && code >= 1000 && code < 2000;
        return opening && end(data, 0) == data.length() && (greets || refuses) ? new MySql() : null;
    }

    private static boolean isCompressed(Segment data) {
        int start = MySqlFrames.HEADER;
        return data.littleEndian(0, 3) == data.length() - start
                && (data.littleEndian(HEADER, 3) == 0 || data.u8(start) == 0x78)
                && isUnmistakable(MySqlFrames.unpack(data, 0, VERB_BYTES_MAX));
    }

    private MySql compress() {
        requestFrames = new MySqlFrames(VERB_BYTES_MAX);
        replyFrames = new MySqlFrames(MySqlFrames.FULL);
        return this;
    }

    private static boolean isUnmistakable(Segment data) {
        int end = end(data, 0);
        return data.u8(3) == 0
                && switch (data.u8(HEADER)) {
                    case QUERY, PREPARE ->
                        end >= data.length() && !verb(data, 0).isEmpty();
                    case EXECUTE -> end == data.length() && data.u32(HEADER + 6) == 0x0100_0000; // it is run once
                    case QUIT, PING -> end == HEADER + 1 && end == data.length();
                    case CLOSE -> end == HEADER + 5 && end == data.length();
                    default -> false;
                };
    }

    private static int end(Segment data, int packet) {
        return packet + HEADER + data.littleEndian(packet, 3);
    }

    /** MySQL 8 puts the number of a query's attributes before it. */
    private static String verb(Segment data, int packet) {
        int text = packet + HEADER + 1;
        return Statements.verb(data, data.has(text, "\0\1") ? text + 2 : text);
    }

    @Override
    public String protocol() {
        return "mysql";
    }

    @Override
    public boolean needsWholePackets() {
        return !loggingIn;
    }

    @Override
    public void onRequest(Segment data, Turn turn) {
        if (turn.isNew()) {
            reply = Reply.NONE;
            prepares = false;
            describes = false;
            uploads = false;
        }
        MySqlFrames frames = requestFrames;
        if (greeted) {
            greeted = false;
            readLogin(data, turn);
        } else if (frames == null) {
            readRequests(data, turn);
        } else if (!uploads) {
            for (Segment content = frames.first(data); content != null; content = frames.next(data)) {
                requests.lose();
                readRequests(content, turn);
            }
        }
    }

    private void readRequests(Segment data, Turn turn) {
        int at = requests.start(data);
        at = at == Position.UNKNOWN && isUnmistakable(data) ? 0 : at;
        boolean continues = at != 0 && !turn.isNew();
        boolean asks = false;
        for (; at >= 0 && at + HEADER <= data.captured(); at = end(data, at)) {
            asks |= readRequest(data, at, turn);
        }
        requests.stop(at, data);
        if (data.captured() < HEADER && requestFrames != null) {
            turn.addCall(""); // it is compressed in another way
        } else if (!asks && !continues) {
            turn.expectNoReply();
        }
    }

    private void readLogin(Segment data, Turn turn) {
        int capabilities = Math.max(0, data.littleEndian(HEADER, 2));
        int highest = Math.max(0, data.u8(HEADER + 3)) << 24;
        compresses = ((capabilities | highest) & (CLIENT_COMPRESS | CLIENT_ZSTD)) != 0;
        turn.setCalls(0);
        if ((capabilities & CLIENT_SSL) != 0 && data.littleEndian(0, 3) == SSL_REQUEST_LENGTH) {
            turn.expectNoReply();
            turn.handOver();
        }
    }

    /** Returns whether it has a reply. */
    private boolean readRequest(Segment data, int at, Turn turn) {
        if (data.u8(at + 3) != 0) {
            if (turn.isNew()) {
                turn.setCalls(0); // a further step of the login, or a file that the server has asked for
            }
            return true;
        }
        int type = data.u8(at + HEADER);
        switch (type) {
            case CUT, QUIT, SEND_LONG_DATA, CLOSE -> {
                return false;
            }
            case QUERY -> {
                String verb = verb(data, at);
                turn.addCall(verb);
                locksTables = switch (verb) {
                    case "LOCK" -> true;
                    case "FLUSH" ->
                        locksTables
                                || data.contains("READ LOCK", at, end(data, at))
                                || data.contains("read lock", at, end(data, at));
                    case "UNLOCK", "BEGIN", "START" -> false;
                    default -> locksTables;
                };
            }
            case EXECUTE, BULK_EXECUTE -> {
                int id = data.littleEndian(at + HEADER + 1, 3);
                turn.addCall(id == LAST_PREPARED ? preparing : statements.verbOf(id));
            }
            case PING -> turn.addCall("PING");
            case PREPARE -> {
                preparing = verb(data, at);
                prepares = true;
                if (turn.isNew()) {
                    turn.setCalls(0);
                    turn.nameCall(preparing);
                }
            }
            default -> turn.addStep("");
        }
        command = type;
        if (reply == Reply.NONE && (runs() || type == PING)) {
            reply = Reply.FIRST_PACKET;
        }
        return true;
    }

    private boolean runs() {
        return command == QUERY || command == EXECUTE || command == BULK_EXECUTE;
    }

    @Override
    public void onReply(Segment data, Turn turn) {
        MySqlFrames frames = replyFrames;
        boolean answers = frames == null && readReplies(data, turn);
        if (frames != null) {
            Segment content = frames.first(data);
            for (answers = content == null; content != null; content = frames.next(data)) {
                answers |= readReplies(content, turn);
            }
            if (!frames.isKnown()) {
                replies.lose();
            }
        }
        if (!replies.isKnown()) {
            turn.doubtOutcome();
        } else if (!answers || uploads) {
            turn.keepWaiting();
        }
        turn.setRest(replies.isKnown() && reply != Reply.NONE ? Turn.Rest.RESULT : Turn.Rest.NONE);
    }

    /** Returns whether it is more than a report of progress. */
    private boolean readReplies(Segment data, Turn turn) {
        int at = replies.start(data);
        if (at == Position.UNKNOWN) {
            at = findLastPacket(data);
            reply = reply == Reply.NONE ? reply : Reply.ROWS;
        }
        boolean answers = at != 0;
        for (; at >= 0 && at + HEADER < data.captured() && !isSplitEnd(data, at); at = end(data, at)) {
            int type = data.u8(at + HEADER);
            if (type != ERR || data.littleEndian(at + HEADER + 1, 2) != PROGRESS) {
                answers = true;
                readReply(data, at, type, turn);
            }
        }
        replies.hold(at, data);
        return answers;
    }

    /** Whether the packet may end an answer, and what says so is in the next segment. */
    private static boolean isSplitEnd(Segment data, int at) {
        return data.u8(at + HEADER) >= EOF
                && end(data, at) > data.captured()
                && data.captured() - at < Position.HELD_MAX / 2;
    }

    private void readReply(Segment data, int at, int type, Turn turn) {
        boolean first = data.u8(at + 3) == 0 && at == 0 && data.isFirst() && end(data, at) == data.length();
        describes &= data.u8(at + 3) != 1;
        uploads = false;
        if (type == ERR && (first || hasState(data, at))) {
            turn.nameCall(runs() ? "EXECUTE" : "");
            locksTables &= !runs();
            fail(data, at, turn);
            endAnswer(turn);
        } else if (type == GREETING && first) {
            greeted = true;
            loggingIn = true;
        } else if (type == OK && loggingIn) {
            loggingIn = false;
            if (compresses) {
                compress();
            }
        } else if (type == OK && prepares) {
            statements.prepare(data.littleEndian(at + HEADER + 1, 3), preparing);
            prepares = false;
            describes = true;
        } else if (command == BINLOG_DUMP || command == BINLOG_DUMP_GTID) {
            turn.becomeStream();
        } else if (!describes && reply != Reply.NONE) {
            readResult(data, at, type, turn);
        }
    }

    private void readResult(Segment data, int at, int type, Turn turn) {
        int length = data.littleEndian(at, 3);
        if (reply == Reply.FIRST_PACKET && type != OK) {
            uploads = type == LOCAL_FILE;
            reply = uploads ? reply : Reply.COLUMNS;
            turn.nameCall("SELECT");
        } else if (reply == Reply.FIRST_PACKET || (type == EOF && length <= LAST_PACKET_MAX)) {
            int status = status(data, at);
            if (reply == Reply.COLUMNS && length == EOF_LENGTH && (status & CURSOR_EXISTS) == 0) {
                reply = Reply.ROWS;
                return;
            }
            turn.nameCall("EXECUTE");
            turn.setTransaction(locksTables || (status & IN_TRANSACTION) != 0);
            if ((status & MORE_RESULTS) == 0) {
                endAnswer(turn);
            } else {
                reply = Reply.FIRST_PACKET;
            }
        }
    }

    private void endAnswer(Turn turn) {
        turn.endCall();
        prepares = false;
        reply = reply != Reply.NONE && turn.hasOpenCall() ? Reply.FIRST_PACKET : Reply.NONE;
    }

    /** The session's flags, which end a result or follow the two numbers of an OK packet. */
    private static int status(Segment data, int packet) {
        int body = packet + HEADER + 1;
        boolean old = data.littleEndian(packet, 3) == EOF_LENGTH;
        return Math.max(0, data.u8(old ? body + 2 : afterNumber(data, afterNumber(data, body))));
    }

    private static int afterNumber(Segment data, int at) {
        return at
                + switch (data.u8(at)) {
                    case 0xfc -> 3;
                    case 0xfd -> 4;
                    case 0xfe -> 9;
                    default -> 1;
                };
    }

    /** Only an error in place of the greeting has no SQLSTATE. */
    private static boolean hasState(Segment data, int packet) {
        return data.u8(packet + HEADER + 3) == '#'
                && data.u8(packet + HEADER + 8) >= '0'
                && data.u8(packet + HEADER + 8) <= 'Z';
    }

    /** Where the packets' boundaries are not known, the offset of the one with which the segment ends an answer, or -1. */
    private static int findLastPacket(Segment data) {
        for (int length = EOF_LENGTH; length <= EOF_LENGTH + 2; length += 2) {
            int at = data.length() - HEADER - length;
            if (data.littleEndian(at, 3) == length && data.u8(at + HEADER) == EOF) {
                return at;
            }
        }
        for (int mark = data.find('#', HEADER + 3); mark < data.captured(); mark = data.find('#', mark + 1)) {
            int at = mark - HEADER - 3;
            if (data.u8(at + HEADER) == ERR && end(data, at) == data.length() && hasState(data, at)) {
                return at;
            }
        }
        return -1;
    }

    private static void fail(Segment data, int at, Turn turn) {
        int code = data.littleEndian(at + HEADER + 1, 2);
        int text = at + HEADER + (hasState(data, at) ? 9 : 3);
        int end = end(data, at);
        if (code > 0 && code != IDLE_CLIENT) {
            // The error of a read-only server is also that of a forbidden file.
            boolean servers = SERVER_ERRORS.contains(code) && !data.contains("--secure-file", text, end);
            turn.fail(
                    servers ? CallFailures.Kind.ERROR : CallFailures.Kind.REJECTED,
                    Integer.toString(code),
                    () -> code == RAISED || data.has(at + HEADER + 3, "#45") ? "" : ErrorText.of(data, text, end));
        }
    }

    @Override
    public void onGap() {
        requests.lose();
        replies.lose();
        if (requestFrames != null && replyFrames != null) {
            requestFrames.lose();
            replyFrames.lose();
        }
        command = -1;
        reply = Reply.NONE;
        greeted = false;
        loggingIn = false;
        locksTables = false;
    }
}
