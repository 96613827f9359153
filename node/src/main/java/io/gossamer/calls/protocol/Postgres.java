package io.gossamer.calls.protocol;

import org.jspecify.annotations.Nullable;

/** Follows version 3 of PostgreSQL's protocol. A call is a simple query, or one run of a prepared statement. */
final class Postgres implements Recogniser {
    /** A message begins with its type, and a length that includes itself. */
    static final int HEADER = 5;

    private static final int LENGTH_MAX = 1 << 28;
    private static final int STARTUP_MAX = 10_000;
    private static final long CANCEL_REQUEST = 80_877_102;

    /** The code of the request for TLS lies between these two. */
    private static final long GSS_REQUEST = 80_877_104;

    private static final String REQUESTS = "QPBEDCHSFXdcfp";
    private static final String REPLIES = "123ACDEGHIKNRSTVWZcdnstv";

    private static final String ALL_TYPES = REQUESTS + REPLIES;

    /** ReadyForQuery without its last byte, and the longest CommandComplete. */
    private static final String READY = "Z\0\0\0\5";

    private static final int TAG_MAX = 64;

    /** What a standby reports of its progress. */
    private static final String STANDBY_STATUS = "d\0\0\0&r";

    private final Position requests = new Position();
    private final Position replies = new Position();
    private final Statements statements = new Statements();
    private boolean askedForEncryption;
    private boolean loggingIn;
    private int lastRequest;
    private String parsed = "";

    private String bound = "";

    /** How many times the server is yet to say that it is ready: once for each simple query and each Sync. */
    private int syncs;

    /** Whether the calls are simple queries, each of which may have many statements. */
    private boolean simple;

    private boolean copying;
    private boolean requestsCut;
    private boolean repliesCut;

    /** Whether the server has skipped statements, so that the replies are no longer in step with the calls. */
    private boolean skipping;

    /** Whether the present call has failed, or the end of its result has been seen. */
    private boolean failed;

    private boolean completed;

    /** Whether the server has said that it is ready since the client last spoke. */
    private boolean idle;

    static @Nullable Recogniser detect(Segment data, boolean fromClient, boolean opening) {
        if (!fromClient) {
            return opening && PostgresError.isFailureToFork(data) ? new Postgres() : null;
        }
        return isStartup(data) || (!opening && isUnmistakable(data)) ? new Postgres() : null;
    }

    private static boolean isStartup(Segment data) {
        long code = data.u32(4);
        boolean login = code >> 16 == 3 && (code & 0xffff) < 16 && data.contains("user\0", 8, data.captured());
        return data.u32(0) == data.length()
                && data.length() <= STARTUP_MAX
                && (login || (code >= CANCEL_REQUEST && code <= GSS_REQUEST));
    }

    /** A statement with a known verb, or messages that end with the segment. */
    private static boolean isUnmistakable(Segment data) {
        int type = data.u8(0);
        if (!isMessage(data, 0, "QPBX") && !data.has(0, STANDBY_STATUS)) {
            return false;
        }
        if ((type == 'Q' || type == 'P')
                && !Statements.verb(data, type == 'Q' ? HEADER : data.find('\0', HEADER) + 1)
                        .isEmpty()) {
            return true;
        }
        int at = 0;
        int last = 0;
        for (; isMessage(data, at, REQUESTS); at = end(data, at)) {
            last = at;
        }
        return at == data.length()
                && switch (type) {
                    case 'Q' -> data.u8(at - 1) == 0;
                    case 'X' -> at == HEADER;
                    case 'd' -> true;
                    default -> last > 0;
                };
    }

    private static boolean isMessage(Segment data, int at, String types) {
        long length = data.u32(at + 1);
        return at >= 0 && length >= 4 && length <= LENGTH_MAX && types.indexOf(data.u8(at)) >= 0;
    }

    static int end(Segment data, int message) {
        return message + 1 + (int) data.u32(message + 1);
    }

    @Override
    public String protocol() {
        return "postgresql";
    }

    @Override
    public boolean pairsReplies() {
        return replies.isKnown() && !requestsCut && !repliesCut;
    }

    @Override
    public boolean needsWholePackets() {
        return !loggingIn;
    }

    @Override
    public void onRequest(Segment data, Turn turn) {
        idle = false;
        if (data.u8(0) == 0 && !requests.isInMessage() && isStartup(data)) {
            askedForEncryption = data.u32(4) > CANCEL_REQUEST;
            loggingIn = true;
            turn.setCalls(0);
            if (data.u32(4) == CANCEL_REQUEST) {
                turn.expectNoReply();
            }
        } else if (data.has(0, STANDBY_STATUS) && data.isFirst()) {
            turn.expectNoReply();
            turn.becomeStream();
        } else {
            readRequests(data, turn);
        }
    }

    private void readRequests(Segment data, Turn turn) {
        if (turn.isNew() && (!pairsReplies() || !turn.hasListedCalls())) {
            forgetCalls();
        }
        int at = requests.start(data);
        at = at == Position.UNKNOWN && isUnmistakable(data) ? 0 : at;
        lastRequest = at == 0 && turn.isNew() ? 0 : lastRequest;
        boolean asks = copying;
        for (; isMessage(data, at, REQUESTS) && !isSplit(data, at); at = end(data, at)) {
            asks |= "XdcfH".indexOf(data.u8(at)) < 0;
            readRequest(data, at, turn);
        }
        stop(requests, at, data);
        requestsCut |= !requests.isKnown() && !copying;
        if ((lastRequest == 'P' || lastRequest == 'B') && !requests.isKnown()) {
            turn.addCall(lastRequest == 'P' ? parsed : bound); // a long message hides what follows it
            lastRequest = 0;
        } else if (!asks && (turn.isNew() || lastRequest == 'X')) {
            turn.expectNoReply();
        } else if (turn.isNew() && !turn.hasListedCalls()) {
            turn.setCalls(0);
            turn.nameCall(data.u8(0) == 'P' ? parsed : "");
        }
    }

    private void readRequest(Segment data, int at, Turn turn) {
        lastRequest = data.u8(at);
        switch (lastRequest) {
            case 'P' -> {
                parsed = Statements.verb(data, data.find('\0', at + HEADER) + 1);
                statements.prepare(hash(data, at + HEADER), parsed);
            }
            case 'B' -> bound = statements.verbOf(hash(data, data.find('\0', at + HEADER) + 1));
            case 'E', 'Q' -> {
                simple = lastRequest == 'Q';
                syncs += simple ? 1 : 0;
                turn.addCall(simple ? Statements.verb(data, at + HEADER) : bound);
            }
            case 'S' -> syncs++;
            default -> {}
        }
    }

    /** Whether the segment has only the first few bytes of the message. */
    private static boolean isSplit(Segment data, int at) {
        return data.isWhole() && end(data, at) > data.length() && data.length() - at <= Position.HELD_MAX;
    }

    private static void stop(Position position, int at, Segment data) {
        if (at + HEADER > data.length() || isMessage(data, at, ALL_TYPES)) {
            position.hold(at, data);
        } else {
            position.stop(at, data);
        }
    }

    private void forgetCalls() {
        syncs = 0;
        copying = false;
        requestsCut = false;
        repliesCut = false;
        skipping = false;
        failed = false;
        completed = false;
    }

    private static int hash(Segment data, int name) {
        int hash = 0;
        for (int at = name; data.u8(at) > 0; at++) {
            hash = 31 * hash + data.u8(at);
        }
        return hash;
    }

    @Override
    public void onReply(Segment data, Turn turn) {
        boolean negotiates = askedForEncryption && data.length() == 1;
        askedForEncryption = false;
        if (negotiates) {
            if (data.u8(0) != 'N') {
                turn.handOver();
            }
        } else if (data.isFirst() && (loggingIn || !replies.isKnown()) && PostgresError.isFailureToFork(data)) {
            PostgresError.failToFork(data, turn);
        } else {
            readReplies(data, turn);
        }
    }

    private void readReplies(Segment data, Turn turn) {
        int start = replies.start(data);
        int at = start == Position.UNKNOWN ? findLastMessages(data) : start;
        boolean answers = at != 0;
        for (; isMessage(data, at, REPLIES) && !isSplit(data, at); at = end(data, at)) {
            answers |= data.u8(at) != 'N' && data.u8(at) != 'A';
            readReply(data, at, turn);
        }
        stop(replies, at, data);
        repliesCut |= !replies.isKnown();
        if (repliesCut) {
            turn.doubtOutcome();
        }
        if ((copying || !answers) && replies.isKnown()) {
            turn.keepWaiting();
        }
        boolean more = replies.isKnown() && turn.hasListedCalls() && turn.hasOpenCall() && !failed;
        turn.setRest(more ? Turn.Rest.RESULT : Turn.Rest.NONE);
    }

    /** Where the boundaries are not known, the offset of the tag or the error with which the segment ends an answer, or -1. */
    private static int findLastMessages(Segment data) {
        int ready = data.length() - READY.length() - 1;
        if (data.has(ready, READY)) {
            for (int at = ready - HEADER; at >= Math.max(0, ready - TAG_MAX); at--) {
                if (isMessage(data, at, "Cs") && end(data, at) == ready) {
                    return at;
                }
            }
        }
        int error = PostgresError.findAtEnd(data);
        return error < 0 && ready == 0 && data.has(0, READY) ? 0 : error;
    }

    private void readReply(Segment data, int at, Turn turn) {
        switch (data.u8(at)) {
            case 'C', 'I', 's' -> complete(data.u8(at) == 'C' ? Statements.verb(data, at + HEADER) : "", turn);
            case 'D' -> {
                if (end(data, at) + HEADER > data.captured()) {
                    turn.nameCall("SELECT"); // the tag is out of sight
                }
            }
            case 'E' -> {
                // A session that is ended while it is idle has lost no call.
                if (!(idle && data.has(at + HEADER, "SFATAL")) && PostgresError.fail(data, at, turn)) {
                    failed = true;
                    skipping = !simple;
                    copying = false;
                    turn.endCall();
                } else {
                    repliesCut |= end(data, at) > data.captured();
                }
            }
            case 'G' -> {
                copying = true;
                syncs = simple ? syncs : 0; // the server ignores a Sync until the data has ended
            }
            case 'Z' -> becomeReady(data, at, turn);
            case 'W' -> turn.becomeStream();
            default -> {}
        }
    }

    private void complete(String verb, Turn turn) {
        copying = false;
        completed = true;
        if (requestsCut && !turn.hasOpenCall()) {
            turn.addCall(""); // the end of a long pipeline shows only in its replies
        }
        if (skipping) {
            turn.renameCall(verb);
        } else {
            turn.nameCall(verb);
        }
        if (!simple) {
            turn.endCall();
        }
    }

    private void becomeReady(Segment data, int at, Turn turn) {
        syncs = Math.max(0, syncs - 1);
        if (simple && !failed && (completed || !repliesCut)) {
            turn.endCall();
        }
        if (syncs == 0 && turn.hasListedCalls() && turn.hasOpenCall() && !repliesCut) {
            turn.skipRemainingCalls();
        }
        idle = syncs == 0 && end(data, at) == data.length();
        loggingIn = false;
        failed = false;
        completed = false;
        turn.setTransaction(data.u8(at + HEADER) == 'T');
    }

    @Override
    public void onGap() {
        requests.lose();
        replies.lose();
        forgetCalls();
        askedForEncryption = false;
        lastRequest = 0;
        idle = false;
    }
}
