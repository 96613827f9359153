package io.gossamer.calls.protocol;

import io.gossamer.calls.protocol.HttpBody.State;
import io.gossamer.proto.CallFailures;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the request lines, the statuses and the ends of the replies of HTTP/1 (RFC 9112), also in a pipeline. It quotes nothing. */
final class Http implements Recogniser {
    static final Words METHODS = new Words("""
            GET HEAD POST PUT PATCH DELETE OPTIONS CONNECT TRACE QUERY PURGE PROPFIND PROPPATCH MKCOL COPY MOVE LOCK UNLOCK REPORT""");

    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int NO_CONTENT = 204;
    private static final int NOT_MODIFIED = 304;
    private static final int REQUEST_TIMEOUT = 408;

    /** Any client can get these, by its method or its version. */
    private static final Set<Integer> UNSUPPORTED = Set.of(501, 505);

    static final String EVENT_STREAM = "CONTENT-TYPE: TEXT/EVENT-STREAM";

    private static final String HOST_FIELD = "HOST: ";

    private static final String VERSION = "HTTP/1.";
    private static final long HTTP = Segment.u32Of("HTTP");
    private static final long VERSION_END = Segment.u32Of("P/1.");
    private static final long GET = Segment.u32Of("GET ");
    private static final long POST = Segment.u32Of("POST");

    /** A request line that is cut shorter than this may not show its method. */
    private static final int METHOD_BYTES_MAX = 10;

    private final HttpBody requests = new HttpBody(true);
    private final HttpBody replies = new HttpBody(false);
    private boolean namesServer = true;
    private int hostHash;

    /** Of the latest request. It is empty if the request line was not seen. */
    private String method = "";

    /** How many requests await their status, and a bit for each of the first that is a HEAD. */
    private int unanswered;

    private long heads;

    /** Whether the reply that is being read is a success once it is complete. */
    private boolean succeeding;

    /** Whether the client may have sent requests that were not seen. They show only in their replies. */
    private boolean requestsCut;

    private boolean hasMissedOutcomes;

    static @Nullable Recogniser detect(Segment data, boolean fromClient, boolean opening) {
        if (fromClient) {
            return methodOf(data).isEmpty() ? null : new Http();
        }
        // The reply to a request that is not HTTP. A connection that stays silent is told that its time is up.
        int status = statusAt(data, 0);
        if (!opening || status < 0 || status == REQUEST_TIMEOUT) {
            return null;
        }
        Http http = new Http();
        http.requestsCut = true;
        return http;
    }

    /** Empty unless a request line begins the segment. */
    private static String methodOf(Segment data) {
        String method = methodAt(data, 0);
        if (method.isEmpty()) {
            return "";
        }
        int targetEnd = data.find(' ', method.length() + 1);
        boolean cut = targetEnd + " HTTP/1.".length() > data.captured() && !data.isWhole();
        return hasVersion(data, targetEnd + 1) || (cut && data.u8(method.length() + 1) == '/') ? method : "";
    }

    private static String methodAt(Segment data, int at) {
        long start = data.u32(at);
        // These two are most of the traffic, and looking a word up costs more.
        if (start == GET) {
            return "GET";
        }
        if (start == POST && data.u8(at + 4) == ' ') {
            return "POST";
        }
        String method = METHODS.at(data, at);
        return data.has(at, method) && data.u8(at + method.length()) == ' ' ? method : "";
    }

    static boolean hasVersion(Segment data, int at) {
        return data.u32(at) == HTTP && data.u32(at + 3) == VERSION_END;
    }

    private static int statusAt(Segment data, int at) {
        int status = hasVersion(data, at) && data.u8(at + 8) == ' ' ? data.threeDigits(at + 9) : -1;
        return status >= 100 && status < 600 ? status : -1;
    }

    @Override
    public String protocol() {
        return "http";
    }

    @Override
    public boolean needsWholePackets() {
        return hasMissedOutcomes;
    }

    @Override
    public boolean pairsReplies() {
        return replies.state() != State.LOST && replies.state() != State.ENDLESS;
    }

    @Override
    public void onRequest(Segment data, Turn turn) {
        if (turn.isNew() && !turn.hasListedCalls()) {
            forgetCalls();
        }
        // A client that has had an early answer need not send the rest of its body.
        String first = turn.isNew() || requests.state() == State.DONE ? methodOf(data) : "";
        int at = data.length();
        if (!first.isEmpty()) {
            namesServer = namesServer && turn.wantsServerName();
            if (namesServer && data.u8(first.length() + 1) == '/') {
                readHost(data, turn);
            }
            at = readRequest(first, data, 0, turn);
        } else if (requests.isAwaited()) {
            at = requests.read(data, 0, false);
        } else {
            requests.lose();
        }
        if (first.isEmpty() && at == data.length() && turn.isNew()) {
            turn.expectNoReply(); // perhaps the rest of a body, which the server has answered early
        }
        while (at < data.length()) {
            at = readNextRequest(data, at, turn);
        }
        requestsCut |= requests.state() == State.LOST && turn.hasListedCalls();
    }

    private void forgetCalls() {
        unanswered = 0;
        heads = 0;
        succeeding = false;
        requestsCut = false;
        if (replies.state() != State.BYTES) {
            replies.forget();
        }
    }

    /** Reads what follows another request in the same segment. */
    private int readNextRequest(Segment data, int at, Turn turn) {
        String next = methodAt(data, at);
        int first = data.u8(at);
        if (!next.isEmpty() || (at + METHOD_BYTES_MAX > data.captured() && first >= 'A' && first <= 'Z')) {
            return readRequest(next, data, at, turn);
        }
        requests.lose();
        return data.length();
    }

    /** Returns the offset of the next request. */
    private int readRequest(String name, Segment data, int at, Turn turn) {
        method = name;
        boolean head = name.equals("HEAD");
        if (head && unanswered >= Long.SIZE) {
            replies.lose();
        } else if (head) {
            heads |= 1L << unanswered;
        }
        unanswered++;
        turn.addCall("");
        if (!name.isEmpty()) {
            int start = at + name.length() + 1;
            int end = data.find(' ', start);
            setRoute(name, data, start, end < data.length() ? end : start, turn);
        }
        return requests.begin(data, at, head || name.equals("GET"), false);
    }

    /** A proxy passes on the name that its visitor has sent, which is not that of the server behind it. */
    private void readHost(Segment data, Turn turn) {
        int line = data.find('\n', 0) + 1;
        while (data.u8(line) > '\r' && !Words.matches(data, line, HOST_FIELD)) {
            line = data.find('\n', line) + 1;
        }
        int start = line + HOST_FIELD.length();
        int end = start;
        int hash = 0;
        for (; data.u8(end) > '\r' && data.u8(end) != ':'; end++) {
            hash = 31 * hash + data.u8(end);
        }
        if (data.u8(line) > '\r' && end < data.captured() && !data.isDigit(end - 1) && hash != hostHash) {
            hostHash = hash;
            if (!isForwarded(data)) {
                turn.setServerName(data.text(start, end));
            }
        }
    }

    private static boolean isForwarded(Segment data) {
        for (int line = data.find('\n', 0) + 1; data.u8(line) > '\r'; line = data.find('\n', line) + 1) {
            if (Words.matches(data, line, "X-FORWARDED-")
                    || Words.matches(data, line, "X-REAL-IP:")
                    || Words.matches(data, line, "FORWARDED:")) {
                return true;
            }
        }
        return false;
    }

    /** Takes the path of a request's target, without a proxy's scheme and host and without the query. */
    static void setRoute(String method, Segment data, int start, int end, Turn turn) {
        int from = data.has(start, "http://") ? Math.min(end, data.find('/', start + "http://".length())) : start;
        int to = from;
        for (int c = data.u8(to); to < end && c >= 0 && c != '?' && c != '#' && c != ';'; c = data.u8(to)) {
            to++;
        }
        boolean whole = to < data.captured() || data.isWhole();
        turn.setRoute(method, data, from, data.u8(from) == '/' && whole ? to : from);
    }

    @Override
    public void onReply(Segment data, Turn turn) {
        if (replies.isAwaited() && data.isFirst() && statusAt(data, 0) > 0) {
            // The last reply was shorter than it seemed.
            if (succeeding) {
                replies.lose();
            } else {
                replies.forget();
            }
        }
        int at = replies.isAwaited() ? endPart(replies.read(data, 0, unanswered > 0), turn) : 0;
        while (at < data.length() && replies.state() == State.DONE && (unanswered > 0 || requestsCut)) {
            at = readReply(data, at, turn);
        }
        if (!pairsReplies() && (succeeding || unanswered > 0)) {
            hasMissedOutcomes |= !data.isWhole() && (replies.hasHadLongHeaders() || unanswered > 0);
            turn.doubtOutcome();
        }
        turn.setRest(rest());
    }

    private Turn.Rest rest() {
        if (!pairsReplies() || !(succeeding || unanswered > 0)) {
            return Turn.Rest.NONE;
        }
        return switch (replies.state()) {
            case BYTES -> Turn.Rest.SIZED_BODY;
            case CHUNKS -> Turn.Rest.OPEN_BODY;
            default -> Turn.Rest.RESULT;
        };
    }

    /** Returns the offset of the next reply. */
    private int readReply(Segment data, int start, Turn turn) {
        int at = start;
        int status = statusAt(data, at);
        while (status >= 100 && status < 200 && status != SWITCHING_PROTOCOLS) {
            at = data.afterBlankLine(at);
            if (at < 0 || at == data.length()) {
                if (start == 0) {
                    turn.keepWaiting();
                }
                return data.length();
            }
            status = statusAt(data, at);
        }
        if (unanswered == 0) {
            if (status == REQUEST_TIMEOUT || (status < 0 && at + VERSION.length() < data.captured())) {
                requestsCut = false;
                return data.length();
            }
            turn.addCall(""); // if its status is not captured, it stands for the rest of the pipeline
            unanswered++;
        }
        if (status < 0) {
            replies.lose();
            return data.length();
        }
        boolean head = (heads & 1) != 0;
        heads >>>= 1;
        unanswered--;
        count(unanswered == 0 ? method : "GET", status, turn);
        if (status == SWITCHING_PROTOCOLS || (method.equals("CONNECT") && status < 300)) {
            turn.endCall();
            if (data.contains(": h2c\r", at, data.captured())) {
                turn.handOver();
            } else {
                turn.becomeStream();
            }
            return data.length();
        }
        boolean bodiless = head || status == NO_CONTENT || status == NOT_MODIFIED;
        succeeding = status < 300 && !bodiless && !method.isEmpty();
        if (!succeeding) {
            turn.endCall();
        }
        return endPart(replies.begin(data, at, bodiless, unanswered > 0), turn);
    }

    /** Ends the call if this part has completed its reply. */
    private int endPart(int next, Turn turn) {
        if (succeeding && (replies.state() == State.DONE || replies.state() == State.ENDLESS)) {
            succeeding = false;
            turn.endCall();
        }
        return next;
    }

    /** Many sites redirect every unknown page, so that does not show that a page exists. */
    static void count(String method, int status, Turn turn) {
        if (status >= 400) {
            turn.fail(kindOf(status), Integer.toString(status));
        } else if (status < 300 || status == NOT_MODIFIED || !(method.equals("GET") || method.equals("HEAD"))) {
            turn.confirmRoute();
        }
    }

    static CallFailures.Kind kindOf(int failure) {
        return failure >= 500 && !UNSUPPORTED.contains(failure) ? CallFailures.Kind.ERROR : CallFailures.Kind.REJECTED;
    }

    @Override
    public void onGap() {
        forgetCalls();
        requests.lose();
        replies.forget();
    }
}
