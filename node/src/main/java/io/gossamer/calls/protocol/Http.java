package io.gossamer.calls.protocol;

import io.gossamer.proto.CallFailures;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the request lines, the statuses and the ends of the replies of HTTP/1 (RFC 9112). It quotes nothing. */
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

    private final HttpBody body = new HttpBody();
    private boolean namesServer = true;
    private int hostHash;

    /** Of the request that awaits its status. It is empty if the request line was not seen. */
    private @Nullable String method;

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
        http.method = "";
        return http;
    }

    /** Empty unless a request line begins here. */
    private static String methodOf(Segment data) {
        String method = METHODS.at(data, 0);
        if (method.isEmpty() || !data.has(0, method) || data.u8(method.length()) != ' ') {
            return "";
        }
        int targetEnd = data.find(' ', method.length() + 1);
        boolean cut = targetEnd + " HTTP/1.".length() > data.captured() && !data.isWhole();
        return data.has(targetEnd, " HTTP/1.") || (cut && data.u8(method.length() + 1) == '/') ? method : "";
    }

    private static int statusAt(Segment data, int at) {
        int status = data.has(at, "HTTP/1.") && data.u8(at + 8) == ' ' ? data.threeDigits(at + 9) : -1;
        return status >= 100 && status < 600 ? status : -1;
    }

    @Override
    public String protocol() {
        return "http";
    }

    @Override
    public boolean needsWholePackets() {
        return body.hasHadLongHeaders();
    }

    @Override
    public void onRequest(Segment data, Turn turn) {
        if (!turn.isNew()) {
            return;
        }
        body.forget();
        method = methodOf(data);
        if (method.isEmpty()) {
            turn.expectNoReply(); // perhaps the rest of a body, which the server has answered early
        } else {
            int start = method.length() + 1;
            namesServer = namesServer && turn.wantsServerName();
            if (namesServer && data.u8(start) == '/') {
                readHost(data, turn);
            }
            setRoute(method, data, start, data.find(' ', start), turn);
        }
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
        if (body.isAwaited()) {
            body.read(data, 0, turn);
            return;
        }
        int at = 0;
        int status = statusAt(data, at);
        if (method == null || status < 0) {
            if (method != null) {
                turn.doubtOutcome();
            }
            return;
        }
        while (status >= 100 && status < 200 && status != SWITCHING_PROTOCOLS) {
            int blank = data.find("\r\n\r\n", at, data.captured());
            at = blank < 0 ? data.captured() : blank + 4;
            status = statusAt(data, at);
        }
        if (status < 0) {
            turn.keepWaiting();
            return;
        }
        turn.setCalls(1);
        count(method, status, turn);
        if (status == SWITCHING_PROTOCOLS && data.contains(": h2c\r", at, data.captured())) {
            turn.handOver();
        } else if (status == SWITCHING_PROTOCOLS || (method.equals("CONNECT") && status < 300)) {
            turn.becomeStream();
        } else if (status < 300 && status != NO_CONTENT && !method.equals("HEAD") && !method.isEmpty()) {
            body.begin(data, at, turn);
        }
        method = null;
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
        body.forget();
        method = null;
    }
}
