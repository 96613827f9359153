package io.gossamer.calls.protocol;

import io.gossamer.calls.protocol.Requests.Role;
import io.gossamer.proto.CallFailures;
import org.jspecify.annotations.Nullable;

/**
 * Follows the client protocol of NATS, with JetStream. A call is a request whose answer is to go to an inbox, or a delivery. An answer
 * belongs to its call, and is no message of its own.
 */
final class Nats extends MessageRecogniser {
    private static final ErrorPhrases ERRORS = new ErrorPhrases(
            "maximum connections exceeded, maximum account active connections exceeded, Slow Consumer", """
            Authorization Violation, Authentication Timeout, User Authentication Expired, Permissions Violation for Publish,
            Permissions Violation for Subscription, Maximum Payload Violation, maximum subscriptions exceeded,
            maximum control line exceeded, Invalid Subject, Invalid Publish Subject, Stale Connection, Unknown Protocol Operation,
            Secure Connection - TLS Required""");

    private static final ErrorCodes JETSTREAM_CODES = new ErrorCodes("""
            10002 resource limits exceeded for account, 10008 JetStream system temporarily unavailable, 10023 insufficient resources,
            10028 insufficient memory resources available, 10039 JetStream not enabled for account,
            10047 insufficient storage resources available, 10076 JetStream not enabled, 10077 stream store failed,
            10118 stream is offline, 10119 consumer is offline""", """
            10003 bad request, 10014 consumer not found, 10037 no message found, 10054 message size exceeds maximum allowed,
            10058 stream name already in use, 10059 stream not found, 10060 expected stream does not match,
            10071 wrong last sequence""");

    private static final int JETSTREAM_CODE_MIN = 10_000;
    private static final int JETSTREAM_CODE_MAX = 10_999;

    /** The error comes after at most the type of the answer. */
    private static final int ERROR_OFFSET_MAX = 100;

    private static final Words VERBS = new Words("CONNECT PUB HPUB SUB UNSUB PING PONG INFO MSG HMSG");

    private static final String INBOX = "_INBOX.";
    private static final String REQUEST = "REQUEST";

    /** Requests have the hash of their inbox, which is odd. */
    private static final long PING = 0;

    static @Nullable Recogniser detect(Segment data, boolean fromClient, boolean opening) {
        boolean found = fromClient
                ? data.has(0, "CONNECT {\"")
                        || ((data.has(0, "PUB ") || data.has(0, "HPUB ")) && isMessage(data, data.u8(0) == 'H', 1))
                : data.has(0, "INFO {\"server_id\"")
                        || ((data.has(0, "MSG ") || data.has(0, "HMSG ")) && isMessage(data, data.u8(0) == 'H', 2));
        return found ? new Nats() : null;
    }

    /** After the verb come the leading fields, maybe a subject for the answer, maybe the size of the headers, and the whole size. */
    private static boolean isMessage(Segment data, boolean hasHeaders, int leadingFields) {
        int end = Lines.end(data, 0);
        int optional = Lines.countFields(data, 0, end) - 2 - leadingFields - (hasHeaders ? 1 : 0);
        return (optional == 0 || optional == 1) && messageSize(data, 0, end) > 0;
    }

    @Override
    public String protocol() {
        return "nats";
    }

    private static int messageSize(Segment data, int at, int end) {
        int bytes = end < 0 ? -1 : Lines.number(data, Lines.previousField(data, at, end), end);
        if (bytes < 0) {
            return UNREADABLE;
        }
        int last = data.u8(end + 2 + bytes);
        return last == '\r' || last < 0 ? end + 2 + bytes + 2 - at : UNREADABLE;
    }

    /** The client's options and the server's description may be longer than what is captured. Each has a packet to itself. */
    private static int longLineSize(Segment data, int at) {
        int end = Lines.end(data, at);
        return (end < 0 ? data.length() : end + 2) - at;
    }

    @Override
    int readRequest(Segment data, int at, Requests requests) {
        int end = Lines.end(data, at);
        if (data.has(at, "PUB ")) {
            return readPublication(data, at, end, requests);
        }
        String verb = VERBS.at(data, at);
        if (verb.equals("CONNECT")) {
            return longLineSize(data, at);
        }
        if (end < 0) {
            return UNREADABLE;
        }
        switch (verb) {
            case "PUB", "HPUB" -> {
                return readPublication(data, at, end, requests);
            }
            case "PING" -> requests.ask(PING, Role.STEP, "");
            case "SUB" -> {
                if (!isInbox(data, Lines.nextField(data, at, end))) {
                    requests.subscribe();
                }
            }
            case "PONG", "UNSUB" -> noteRestOfMessage(true);
            default -> {
                return UNREADABLE;
            }
        }
        return end + 2 - at;
    }

    private int readPublication(Segment data, int at, int end, Requests requests) {
        int size = messageSize(data, at, end);
        int subject = Lines.nextField(data, at, end);
        int answerTo = Lines.nextField(data, subject, end);
        boolean jetStream = data.u8(subject) == '$';
        if (size < 0
                || isInbox(data, subject)
                || (jetStream && (data.has(subject, "$JS.ACK.") || data.has(subject, "$JS.FC.")))) {
            return size;
        }
        if (jetStream && data.has(subject, "$JS.API.CONSUMER.MSG.NEXT.")) {
            requests.subscribe();
            return size;
        }
        boolean message = !(jetStream && data.has(subject, "$JS.API."));
        if (message) {
            noteMessage();
        }
        if (isInbox(data, answerTo)) {
            long id = hash(data, answerTo, end);
            requests.ask(id, Role.LAPSING_CALL, message ? REQUEST : "API");
            requests.offerMessages(id, message ? 1 : 0, false);
        } else {
            requests.addMessagesIn(message ? 1 : 0, false);
            requests.addOneWay(1);
        }
        return size;
    }

    private static boolean isInbox(Segment data, int subject) {
        return data.u8(subject) == '_' && data.has(subject, INBOX);
    }

    private static long hash(Segment data, int field, int lineEnd) {
        long hash = 0;
        for (int at = field, end = Lines.fieldEnd(data, field, lineEnd); at < end; at++) {
            hash = 131 * hash + data.u8(at);
        }
        return hash << 1 | 1;
    }

    @Override
    int readReply(Segment data, int at, Requests requests) {
        int end = Lines.end(data, at);
        if (data.has(at, "MSG ")) {
            return readMessage(data, at, end, false, requests);
        }
        String verb = VERBS.at(data, at);
        if (verb.equals("INFO")) {
            return longLineSize(data, at);
        }
        if (data.has(at, "-ERR '") && (!isGuessed() || end + 2 == data.length())) {
            // Only an error of the login takes the place of a reply, but any other leaves that unsure.
            ERRORS.fail(data, at + 6, "ERR", CallFailures.Kind.REJECTED, PING, requests);
            return longLineSize(data, at);
        }
        if (end < 0) {
            return UNREADABLE;
        }
        if (verb.equals("MSG") || verb.equals("HMSG")) {
            return readMessage(data, at, end, verb.equals("HMSG"), requests);
        }
        if (verb.equals("PONG")) {
            requests.forget(PING);
        }
        return verb.equals("PING") || verb.equals("PONG") || data.has(at, "+OK\r") ? end + 2 - at : UNREADABLE;
    }

    private int readMessage(Segment data, int at, int end, boolean hasHeaders, Requests requests) {
        int size = messageSize(data, at, end);
        int subject = Lines.nextField(data, at, end);
        if (size < 0) {
            return UNREADABLE;
        }
        if (!isInbox(data, subject)) {
            noteMessage();
            requests.addDeliveries(1);
            return size;
        }
        int headers = end + 2;
        int headerBytes = hasHeaders
                ? Lines.number(data, Lines.previousField(data, at, Lines.previousField(data, at, end)), end)
                : 0;
        readAnswer(
                data, hash(data, subject, end), headers, headers + Math.max(0, headerBytes), at + size - 2, requests);
        return size;
    }

    private static void readAnswer(Segment data, long id, int headers, int payload, int end, Requests requests) {
        int status = payload > headers && data.has(headers, "NATS/1.0 ") ? data.threeDigits(headers + 9) : -1;
        int jetStreamCode = jetStreamCode(data, payload, end);
        if (status == 503) {
            requests.fail(id, CallFailures.Kind.ERROR, "503", "No Responders");
        } else if (status > 0) {
            // The others tell a consumer that there is no message.
            if (requests.isOpen(id)) {
                requests.succeed(id, REQUEST);
            }
        } else if (jetStreamCode > 0) {
            JETSTREAM_CODES.fail(jetStreamCode, id, requests);
        } else if (data.contains("\nNats-Service-Error-Code:", headers, payload)) {
            requests.acceptMessages(id, 1, 1);
            requests.fail(id, CallFailures.Kind.ERROR, "Nats-Service-Error", "");
        } else if (Math.min(end, payload + ERROR_OFFSET_MAX) > data.captured()) {
            requests.endUnread(id);
        } else {
            requests.succeed(id, REQUEST);
        }
    }

    /** Of an answer such as <code>{"error":{"code":503,"err_code":10077,…</code>, or else -1. */
    private static int jetStreamCode(Segment data, int payload, int end) {
        int error = data.has(payload, "{\"error\":") || data.has(payload, "{\"type\":\"io.nats.")
                ? data.find("\"error\":{\"code\":", payload, Math.min(end, payload + ERROR_OFFSET_MAX))
                : -1;
        int code = error + "\"error\":{\"code\":503,\"err_code\":".length();
        int number = error >= 0 && data.has(code - 12, ",\"err_code\":") ? Lines.number(data, code, code + 5) : -1;
        return number >= JETSTREAM_CODE_MIN && number <= JETSTREAM_CODE_MAX && !data.isDigit(code + 5) ? number : -1;
    }
}
