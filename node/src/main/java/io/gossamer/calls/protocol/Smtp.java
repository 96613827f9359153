package io.gossamer.calls.protocol;

import io.gossamer.proto.CallFailures;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Follows SMTP and LMTP (RFC 5321, RFC 2033). A call is one command, and DATA stands for the message that follows it. */
final class Smtp implements Recogniser {
    private static final Words VERBS =
            new Words("EHLO HELO LHLO STARTTLS AUTH XCLIENT XFORWARD MAIL RCPT DATA BDAT RSET NOOP VRFY QUIT");
    private static final Set<String> CALLS = Set.of("MAIL", "RCPT", "BDAT", "RSET", "NOOP", "VRFY");
    private static final Set<Integer> SERVER_ERRORS = Set.of(421, 451, 452);

    private static final int READY = 220;
    private static final int CHALLENGE = 334;
    private static final int SEND_MESSAGE = 354;
    private static final int CLOSING = 421;
    private static final int UNKNOWN_COMMAND = 500;
    private static final int BAD_ARGUMENTS = 501;
    private static final int NOT_IMPLEMENTED = 502;
    private static final int NO_SERVICE = 554;

    private String lastVerb = "";
    private int lastStatus;
    private boolean inMessage;

    /** Whether a reply of several lines has begun. */
    private boolean inReply;

    static @Nullable Recogniser detect(Segment data, boolean fromClient, boolean opening) {
        if (fromClient) {
            String verb = VERBS.at(data, 0);
            boolean hello = (verb.equals("EHLO") || verb.equals("HELO") || verb.equals("LHLO"))
                    && data.u8(4) == ' '
                    && !opening;
            return hello || Words.matches(data, 0, "MAIL FROM:") || Words.matches(data, 0, "RCPT TO:")
                    ? new Smtp()
                    : null;
        }
        // FTP has the same greetings.
        int status = statusAt(data, 0);
        boolean named =
                status > 0 && (data.contains("SMTP", 4, data.captured()) || data.contains("LMTP", 4, data.captured()));
        boolean refuses = status == NO_SERVICE || (status == CLOSING && !data.contains("FTP", 4, data.captured()));
        return opening && ((status == READY && named) || refuses) ? new Smtp() : null;
    }

    private static int statusAt(Segment data, int line) {
        int status = data.threeDigits(line);
        int next = data.u8(line + 3);
        return status >= 200 && status < 600 && (next == ' ' || next == '-' || next == '\r') ? status : -1;
    }

    @Override
    public String protocol() {
        return "smtp";
    }

    @Override
    public void onRequest(Segment data, Turn turn) {
        int prompt = lastStatus;
        lastStatus = 0;
        if (prompt == SEND_MESSAGE) {
            inMessage = true;
            turn.addCall("DATA");
        } else if (prompt == CHALLENGE) {
            turn.addStep("");
        }
        for (int line = 0;
                line < data.captured() && !inMessage && prompt != CHALLENGE;
                line = data.find('\n', line) + 1) {
            lastVerb = VERBS.at(data, line);
            if (lastVerb.isEmpty()) {
                return;
            } else if (lastVerb.equals("QUIT")) {
                turn.expectNoReply();
            } else if (CALLS.contains(lastVerb)) {
                turn.addCall(lastVerb);
            } else {
                turn.addStep(lastVerb.equals("DATA") ? lastVerb : "");
            }
            inMessage = lastVerb.equals("BDAT");
        }
    }

    @Override
    public void onReply(Segment data, Turn turn) {
        inMessage = false;
        inReply &= !data.isFirst();
        for (int line = 0; statusAt(data, line) > 0; line = data.find('\n', line) + 1) {
            lastStatus = statusAt(data, line);
            if (!inReply && isFailure(lastStatus, turn)) {
                fail(data, line, lastStatus, turn);
            }
            inReply = data.u8(line + 3) == '-';
            if (!inReply) {
                turn.endCall();
            }
        }
        if (turn.hasListedCalls() && turn.hasOpenCall() && !inReply) {
            turn.doubtOutcome();
        }
        if (lastStatus == READY && lastVerb.equals("STARTTLS")) {
            turn.handOver();
        }
    }

    /** A client falls back from EHLO to HELO, and one that is idle or has left loses nothing when the server closes. */
    private boolean isFailure(int status, Turn turn) {
        boolean fallback = lastVerb.equals("EHLO") && (status == UNKNOWN_COMMAND || status == NOT_IMPLEMENTED);
        boolean idle = status == CLOSING && (!turn.hasOpenCall() || lastVerb.equals("QUIT"));
        return status >= 400 && !fallback && !idle;
    }

    /** A complaint about syntax may repeat what the client sent. */
    private void fail(Segment data, int line, int status, Turn turn) {
        boolean repeats = status == UNKNOWN_COMMAND || status == BAD_ARGUMENTS || status == NOT_IMPLEMENTED;
        turn.fail(
                SERVER_ERRORS.contains(status) ? CallFailures.Kind.ERROR : CallFailures.Kind.REJECTED,
                Integer.toString(status),
                () -> repeats ? "" : ErrorText.of(data, line + 4, data.find('\r', line)));
    }

    @Override
    public void onGap() {
        lastVerb = "";
        lastStatus = 0;
        inMessage = false;
    }
}
