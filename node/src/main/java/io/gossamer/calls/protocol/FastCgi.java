package io.gossamer.calls.protocol;

import io.gossamer.proto.CallFailures;
import org.jspecify.annotations.Nullable;

/** Reads the routes and the statuses of FastCGI, with one request at a time on a connection. It quotes nothing. */
final class FastCgi implements Recogniser {
    private static final int HEADER = 8;
    private static final int BEGIN_REQUEST = 1;
    private static final int END_REQUEST = 3;
    private static final int PARAMS = 4;
    private static final int STDOUT = 6;
    private static final int STDERR = 7;
    private static final int LAST_TYPE = 11;
    private static final int OVERLOADED = 2;
    private static final int END_LENGTH = 16;

    private final Position requests = new Position();
    private final Position replies = new Position();
    private boolean awaitsStatus;
    private String method = "";
    private boolean routed;
    private boolean fatal;
    private boolean awaitsEnd;
    private boolean hasHiddenStatus;

    static @Nullable Recogniser detect(Segment data, boolean fromClient, boolean opening) {
        return fromClient && beginsRequest(data) ? new FastCgi() : null;
    }

    private static boolean beginsRequest(Segment data) {
        int role = data.u16(HEADER);
        return isRecord(data, 0) && data.u8(1) == BEGIN_REQUEST && data.u16(4) == 8 && role >= 1 && role <= 3;
    }

    private static boolean isRecord(Segment data, int at) {
        return data.u8(at) == 1
                && data.u8(at + 1) >= 1
                && data.u8(at + 1) <= LAST_TYPE
                && at + HEADER <= data.captured();
    }

    private static int contentEnd(Segment data, int record) {
        return record + HEADER + data.u16(record + 4);
    }

    @Override
    public String protocol() {
        return "fastcgi";
    }

    @Override
    public boolean needsWholePackets() {
        return hasHiddenStatus;
    }

    @Override
    public void onRequest(Segment data, Turn turn) {
        int at = requests.start(data);
        if (turn.isNew() && beginsRequest(data)) {
            at = 0;
            replies.lose();
            awaitsStatus = true;
            awaitsEnd = true;
            method = "";
            routed = false;
            fatal = false;
        } else if (turn.isNew()) {
            turn.expectNoReply();
        }
        for (; isRecord(data, at); at = contentEnd(data, at) + data.u8(at + 6)) {
            if (data.u8(at + 1) == PARAMS && awaitsStatus && !routed) {
                readParameters(data, at + HEADER, contentEnd(data, at), turn);
            }
        }
        requests.stop(at, data);
    }

    /** The two lengths before each pair take one byte, or four if their highest bit is set. */
    private void readParameters(Segment data, int start, int end, Turn turn) {
        int target = -1;
        int targetEnd = -1;
        int at = start;
        while (at < end && data.u8(at) > 0 && data.u8(at) < 128 && (method.isEmpty() || target < 0)) {
            boolean isLong = data.u8(at + 1) >= 128;
            int length = isLong ? data.u16(at + 3) : data.u8(at + 1);
            int name = at + (isLong ? 5 : 2);
            int value = name + data.u8(at);
            if (data.has(name, "REQUEST_METHOD") && value == name + "REQUEST_METHOD".length()) {
                method = Http.METHODS.at(data.slice(value, value + length), 0);
            } else if (data.has(name, "REQUEST_URI") && value == name + "REQUEST_URI".length()) {
                target = value;
                targetEnd = value + length;
            }
            at = value + Math.max(0, length);
        }
        if (!method.isEmpty()) {
            routed = target >= 0;
            Http.setRoute(method, data, target, targetEnd, turn);
        }
    }

    @Override
    public void onReply(Segment data, Turn turn) {
        int at = replies.start(data);
        for (; awaitsStatus && isRecord(data, at); at = contentEnd(data, at) + data.u8(at + 6)) {
            int type = data.u8(at + 1);
            int content = at + HEADER;
            int end = contentEnd(data, at);
            if (type == STDERR) {
                // PHP logs before it answers, and the next trace may be long.
                hasHiddenStatus = true;
                fatal |= data.contains("PHP Fatal error", content, end)
                        || data.contains("PHP Parse error", content, end);
            } else if (type == STDOUT && end > content) {
                readHeaders(data, content, end, turn);
            } else if (type == END_REQUEST) {
                awaitsStatus = false;
                if (data.u8(content + 4) == OVERLOADED) {
                    turn.fail(CallFailures.Kind.ERROR, "overloaded");
                }
            }
        }
        replies.hold(at, data);
        if (awaitsStatus && replies.isKnown()) {
            turn.keepWaiting();
        } else if (awaitsStatus) {
            awaitsStatus = false;
            countUnseenStatus(turn);
        } else if (awaitsEnd) {
            readEnd(data, turn);
        }
    }

    private void readEnd(Segment data, Turn turn) {
        int last = data.length() - END_LENGTH;
        awaitsEnd = data.isWhole()
                ? !(isRecord(data, last) && data.u8(last + 1) == END_REQUEST) && last >= 0
                : data.ending() == Segment.Ending.OTHER;
        if (!data.isWhole() && data.ending() == Segment.Ending.UNKNOWN) {
            turn.doubtOutcome();
        }
        turn.setRest(awaitsEnd ? Turn.Rest.OPEN_BODY : Turn.Rest.NONE);
    }

    private void readHeaders(Segment data, int start, int end, Turn turn) {
        awaitsStatus = false;
        int line = start;
        for (; line < Math.min(end, data.captured()) && data.u8(line) > '\r'; line = data.find('\n', line) + 1) {
            int status = Words.matches(data, line, "STATUS: ") ? data.threeDigits(line + "Status: ".length()) : -1;
            if (status >= 100 && status < 600) {
                Http.count(method, status, turn);
                awaitsEnd = status < 300;
                return;
            }
            awaitsEnd &= !Words.matches(data, line, Http.EVENT_STREAM);
        }
        if (line < data.captured() || line == end) {
            turn.confirmRoute();
        } else {
            countUnseenStatus(turn);
        }
    }

    /** PHP's stack trace comes first, and can push the status beyond what is captured. */
    private void countUnseenStatus(Turn turn) {
        hasHiddenStatus = true;
        awaitsEnd = false;
        if (fatal) {
            turn.fail(CallFailures.Kind.ERROR, "fatal error");
        } else {
            turn.doubtOutcome();
        }
    }

    @Override
    public void onGap() {
        requests.lose();
        replies.lose();
        awaitsStatus = false;
        awaitsEnd = false;
    }
}
