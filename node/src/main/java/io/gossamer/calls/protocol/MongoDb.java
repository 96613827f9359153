package io.gossamer.calls.protocol;

import io.gossamer.calls.protocol.Requests.Role;
import org.jspecify.annotations.Nullable;

/** Follows the wire protocol of MongoDB. A call is one command. */
final class MongoDb extends MessageRecogniser {
    private static final ErrorCodes CODES = new ErrorCodes("""
            1 InternalError, 6 HostUnreachable, 7 HostNotFound, 24 LockTimeout, 50 MaxTimeMSExpired, 64 WriteConcernTimeout,
            89 NetworkTimeout, 91 ShutdownInProgress, 133 FailedToSatisfyReadPreference, 146 ExceededMemoryLimit,
            189 PrimarySteppedDown, 202 NetworkInterfaceExceededTimeLimit, 262 ExceededTimeLimit, 264 TooManyFilesOpen,
            261 TooManyLogicalSessions, 292 QueryExceededMemoryLimitNoDiskUseAllowed, 371 UserWritesBlocked, 9001 SocketException,
            10107 NotWritablePrimary, 11600 InterruptedAtShutdown, 11602 InterruptedDueToReplStateChange,
            13435 NotPrimaryNoSecondaryOk, 13436 NotPrimaryOrSecondary, 14031 OutOfDiskSpace""", """
            2 BadValue, 9 FailedToParse, 11 UserNotFound, 13 Unauthorized, 14 TypeMismatch, 18 AuthenticationFailed,
            20 IllegalOperation, 26 NamespaceNotFound, 27 IndexNotFound, 43 CursorNotFound, 48 NamespaceExists, 59 CommandNotFound,
            66 ImmutableField, 72 InvalidOptions, 85 IndexOptionsConflict, 86 IndexKeySpecsConflict, 100 UnsatisfiableWriteConcern,
            112 WriteConflict, 121 DocumentValidationFailure, 251 NoSuchTransaction, 286 ChangeStreamHistoryLost,
            291 NoQueryExecutionPlans, 352 UnsupportedOpQueryCommand, 10334 BSONObjectTooLarge, 11000 DuplicateKey,
            11601 Interrupted""");

    private static final Words COMMANDS = new Words("""
            FIND GETMORE INSERT UPDATE DELETE FINDANDMODIFY AGGREGATE COUNT DISTINCT BULKWRITE MAPREDUCE EXPLAIN KILLCURSORS
            COMMITTRANSACTION ABORTTRANSACTION CREATE DROP CREATEINDEXES DROPINDEXES DROPDATABASE LISTINDEXES LISTCOLLECTIONS
            LISTDATABASES PING SERVERSTATUS DBSTATS COLLSTATS""");

    private static final Words STEPS = new Words("""
            HELLO ISMASTER SASLSTART SASLCONTINUE AUTHENTICATE GETNONCE LOGOUT ENDSESSIONS BUILDINFO REPLSETHEARTBEAT
            REPLSETUPDATEPOSITION""");

    // A header has the length, the message's id, that of the request, and the opcode.
    private static final int HEADER_BYTES = 16;
    private static final int MESSAGE_BYTES_MAX = 48_000_000;
    private static final int OP_REPLY = 1;
    private static final int OP_QUERY = 2_004;
    private static final int OP_COMPRESSED = 2_012;
    private static final int OP_MSG = 2_013;
    private static final int MORE_TO_COME = 2;

    /** How long the server keeps a read of a cursor that awaits data, unless the client says otherwise. */
    private static final int AWAIT_MILLIS = 1_000;

    /** A script can raise any number. The server's own have at most this many digits. */
    private static final int CODE_MAX = 99_999_999;

    /** Ends the requests of a client that has left, as a driver's watch of the server does. */
    private static final int CLIENT_DISCONNECT = 279;

    /** The detail of a command whose cursor will await data. */
    private static final int OPENS_TAIL = 1;

    /** The cursor that was last seen to await data. */
    private long tailedCursor;

    static @Nullable Recogniser detect(Segment data, boolean fromClient, boolean opening) {
        int opcode = Bson.int32(data, 12);
        boolean found = fromClient
                && size(data, 0) > 0
                && Bson.int32(data, 8) == 0
                && (opcode == OP_MSG || opcode == OP_QUERY || opcode == OP_COMPRESSED);
        return found ? new MongoDb() : null;
    }

    @Override
    public String protocol() {
        return "mongodb";
    }

    private static int size(Segment data, int at) {
        int size = Bson.int32(data, at);
        int opcode = Bson.int32(data, at + 12);
        boolean valid = size > HEADER_BYTES
                && size <= MESSAGE_BYTES_MAX
                && (opcode == OP_REPLY || (opcode > 2_000 && opcode <= OP_MSG));
        return valid ? size : UNREADABLE;
    }

    /** The offset of the command or of its reply, or -1. */
    private static int document(Segment data, int at) {
        int body = at + HEADER_BYTES;
        return switch (Bson.int32(data, at + 12)) {
            case OP_MSG -> {
                // Sequences of documents may come first.
                int section = body + 4;
                while (data.u8(section) == 1 && Bson.int32(data, section + 1) > 0) {
                    section += 1 + Math.min(data.captured(), Bson.int32(data, section + 1));
                }
                yield data.u8(section) == 0 ? section + 1 : -1;
            }
            case OP_QUERY -> data.find('\0', body + 4) + 9;
            case OP_REPLY -> body + 20;
            default -> -1;
        };
    }

    @Override
    int readRequest(Segment data, int at, Requests requests) {
        int size = size(data, at);
        int opcode = Bson.int32(data, at + 12);
        if (size < 0 || (opcode != OP_MSG && opcode != OP_QUERY && opcode != OP_COMPRESSED)) {
            return size;
        }
        int id = Bson.int32(data, at + 4);
        int document = document(data, at);
        int command = Bson.first(data, document);
        String name = command < 0 ? "" : COMMANDS.at(data, command + 1);
        boolean step = command >= 0 && !STEPS.at(data, command + 1).isEmpty();
        if (opcode == OP_MSG && (data.u8(at + HEADER_BYTES) & MORE_TO_COME) != 0) {
            requests.addUnknown(step ? 0 : 1);
        } else if (step) {
            // A driver watches the server with a greeting that is answered when something changes.
            requests.ask(id, Role.STEP, "", millis(data, document, "maxAwaitTimeMS"), 0);
        } else if (name.equals("GETMORE")) {
            // Only a cursor that awaits data accepts a time limit here.
            int millis = millis(data, document, "maxTimeMS");
            boolean polls = millis > 0 || Bson.number(data, command) == tailedCursor;
            requests.ask(id, polls ? Role.POLL : Role.CALL, name, polls ? Math.max(millis, AWAIT_MILLIS) : 0, 0);
        } else {
            requests.ask(id, Role.CALL, name, 0, awaitsData(name, data, document) ? OPENS_TAIL : 0);
        }
        return size;
    }

    private static boolean awaitsData(String name, Segment data, int document) {
        if (name.equals("AGGREGATE")) {
            int stage = Bson.value(data, Bson.first(data, Bson.child(data, document, "pipeline")));
            return Bson.find(data, stage, "$changeStream") >= 0;
        }
        return name.equals("FIND") && Bson.number(data, Bson.find(data, document, "awaitData")) > 0;
    }

    private static int millis(Segment data, int document, String name) {
        return (int) Math.max(0, Math.min(Requests.FOR_EVER, Bson.number(data, Bson.find(data, document, name))));
    }

    @Override
    int readReply(Segment data, int at, Requests requests) {
        int size = size(data, at);
        int id = Bson.int32(data, at + 8);
        if (size > 0 && requests.isOpen(id)) {
            readResult(data, document(data, at), id, requests);
        }
        return size;
    }

    private void readResult(Segment data, int document, int id, Requests requests) {
        long ok = -1;
        long code = -1;
        int cursor = -1;
        int error = -1;
        for (int each = Bson.first(data, document); each >= 0; each = Bson.next(data, each)) {
            if (Bson.isNamed(data, each, "ok")) {
                ok = Bson.number(data, each);
            } else if (Bson.isNamed(data, each, "code")) {
                code = Bson.number(data, each);
            } else if (Bson.isNamed(data, each, "cursor")) {
                cursor = Bson.value(data, each);
            } else if (Bson.isNamed(data, each, "writeErrors") && Bson.first(data, Bson.value(data, each)) >= 0) {
                error = Bson.value(data, Bson.first(data, Bson.value(data, each)));
            } else if (Bson.isNamed(data, each, "writeConcernError") && error < 0) {
                error = Bson.value(data, each);
            }
        }
        if (code == CLIENT_DISCONNECT) {
            requests.endUnread(id);
        } else if (ok == 0 || error >= 0) {
            long number = error >= 0 ? Bson.number(data, Bson.find(data, error, "code")) : code;
            CODES.fail(number > 0 && number <= CODE_MAX ? (int) number : 0, id, requests);
        } else if (ok > 0 || cursor >= 0) {
            // The status comes last, but only a success has a cursor.
            noteCursor(data, cursor, id, requests);
            requests.succeed(id, "");
        } else {
            requests.endUnread(id);
        }
    }

    /** A cursor awaits data if it stays open after an empty batch, or if it gives the events of a change stream. */
    private void noteCursor(Segment data, int cursor, int id, Requests requests) {
        int next = Bson.child(data, cursor, "nextBatch");
        long cursorId = Bson.number(data, Bson.find(data, cursor, "id"));
        if (next < 0) {
            tailedCursor = requests.detail(id) == OPENS_TAIL ? cursorId : tailedCursor;
            return;
        }
        int event = Bson.value(data, Bson.first(data, next));
        int key = Bson.find(data, event, "_id");
        boolean awaits = Bson.int32(data, next) == Bson.EMPTY_BYTES
                ? cursorId != 0
                : data.u8(key) == 3 && Bson.find(data, Bson.value(data, key), "_data") >= 0;
        if (awaits) {
            tailedCursor = cursorId == -1 ? tailedCursor : cursorId;
            requests.markAsPoll(id);
        }
    }
}
