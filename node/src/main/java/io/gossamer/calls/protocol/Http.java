package io.gossamer.calls.protocol;

import io.gossamer.proto.CallFailures;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the request lines, the statuses and the lengths of the replies of HTTP/1 (RFC 9112). It quotes nothing. */
final class Http implements Recogniser {
    static final Words METHODS = new Words("""
            GET HEAD POST PUT PATCH DELETE OPTIONS CONNECT TRACE QUERY PURGE PROPFIND PROPPATCH MKCOL COPY MOVE LOCK UNLOCK REPORT""");

    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int NO_CONTENT = 204;
    private static final int NOT_MODIFIED = 304;
    private static final int REQUEST_TIMEOUT = 408;

    /** Any client can get these, by its method or its version. */
    private static final Set<Integer> UNSUPPORTED = Set.of(501, 505);

    private static final String LENGTH_FIELD = "CONTENT-LENGTH: ";
    private static final int LENGTH_DIGITS_MAX = 15;

    /** The bytes that are missing from the present reply, if its length is known. */
    private long missing;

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
    public void onRequest(Segment data, Turn turn) {
        if (!turn.isNew()) {
            return;
        }
        missing = 0;
        method = methodOf(data);
        if (method.isEmpty()) {
            turn.expectNoReply(); // perhaps the rest of a body, which the server has answered early
        } else {
            int start = method.length() + 1;
            setRoute(method, data, start, data.find(' ', start), turn);
        }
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
        if (missing > 0) {
            missing -= data.length();
            turn.setUnfinished(missing > 0);
            return;
        }
        int at = 0;
        int status = statusAt(data, at);
        if (method == null || status < 0) {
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
            missing = missingBytes(data, at);
            turn.setUnfinished(missing > 0);
        }
        method = null;
    }

    /** It is 0 if that is not known. A short segment that has some of the body is taken to have all, which spares most replies the search. */
    private static long missingBytes(Segment data, int start) {
        if (data.isWhole() && !data.has(data.length() - 4, "\r\n\r\n")) {
            return 0;
        }
        long length = 0;
        for (int line = data.find('\n', start) + 1; line < data.captured(); line = data.find('\n', line) + 1) {
            if (data.has(line, "\r\n")) {
                return Math.max(0, line + 2 + length - data.length());
            }
            if (Words.matches(data, line, LENGTH_FIELD)) {
                length = numberAt(data, line + LENGTH_FIELD.length());
            }
        }
        return 0;
    }

    private static long numberAt(Segment data, int start) {
        long number = 0;
        for (int at = start; data.isDigit(at) && at < start + LENGTH_DIGITS_MAX; at++) {
            number = 10 * number + data.u8(at) - '0';
        }
        return number;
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
        missing = 0;
        method = null;
    }
}
