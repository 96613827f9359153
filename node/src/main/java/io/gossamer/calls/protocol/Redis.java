package io.gossamer.calls.protocol;

import io.gossamer.calls.protocol.RedisCommands.Role;
import io.gossamer.proto.CallFailures;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Follows RESP 2 and 3, which Redis and Valkey speak. A call is one command, also in a pipeline. */
final class Redis implements Recogniser {
    private static final Words CODES = new Words("""
            ERR OOM MISCONF READONLY LOADING BUSY MASTERDOWN CLUSTERDOWN NOREPLICAS NOMASTERLINK DENIED MOVED ASK TRYAGAIN NOSCRIPT NOPROTO
            BUSYGROUP WRONGTYPE NOAUTH WRONGPASS NOPERM EXECABORT CROSSSLOT NOGROUP BUSYKEY NOTBUSY UNBLOCKED""");

    private static final Set<String> SERVER_ERRORS = Set.of(
            "OOM",
            "MISCONF",
            "READONLY",
            "LOADING",
            "BUSY",
            "MASTERDOWN",
            "CLUSTERDOWN",
            "NOREPLICAS",
            "NOMASTERLINK",
            "DENIED");

    /** Clients expect these, and go on in another way. */
    private static final Set<String> FLOW = Set.of("MOVED", "ASK", "TRYAGAIN", "NOSCRIPT", "NOPROTO", "BUSYGROUP");

    private static final List<String> PROBES = List.of("HELLO", "'hello'", "`hello`", "CLIENT", "'client", "`client");

    private static final String FULL = "-ERR max number of clients";
    private static final int DIGITS_MAX = 9;

    private final Position requests = new Position();
    private final Position replies = new Position();

    /** What is left of the present command, and of the present reply with all that is nested in it. */
    private int arguments;

    private long elements;
    private boolean inPush;
    private boolean requestsCut;
    private boolean runsScripts;
    private boolean startsStream;

    static @Nullable Recogniser detect(Segment data, boolean fromClient, boolean opening) {
        boolean found = fromClient
                ? !command(data, 0).isEmpty()
                : opening && (data.has(0, FULL) || data.has(0, "-DENIED Redis"));
        return found ? new Redis() : null;
    }

    /** The name of the command that begins here, or empty. */
    private static String command(Segment data, int at) {
        if (data.u8(at) != '*' || number(data, at) <= 0) {
            return "";
        }
        int first = nextLine(data, at);
        String name = data.u8(first) == '$' ? RedisCommands.ALL.at(data, nextLine(data, first)) : "";
        return name.length() == number(data, first) ? name : "";
    }

    /** The number after a type's byte. A null has none, and counts as 0. It is -1 if the line is something else, or is cut. */
    private static int number(Segment data, int line) {
        if (data.u8(line + 1) == '-' && data.has(line + 1, "-1\r\n")) {
            return 0;
        }
        int number = 0;
        int at = line + 1;
        for (; data.isDigit(at) && at <= line + DIGITS_MAX; at++) {
            number = 10 * number + data.u8(at) - '0';
        }
        return at > line + 1 && data.u8(at) == '\r' && data.u8(at + 1) == '\n' ? number : -1;
    }

    private static int nextLine(Segment data, int line) {
        return data.find('\n', line) + 1;
    }

    /** The offset after a string with a length, or -1. */
    private static int afterString(Segment data, int at) {
        int length = number(data, at);
        return length < 0 ? -1 : nextLine(data, at) + (data.u8(at + 1) == '-' ? 0 : length + 2);
    }

    @Override
    public String protocol() {
        return "redis";
    }

    @Override
    public boolean pairsReplies() {
        return replies.isKnown() && !requestsCut;
    }

    @Override
    public boolean needsWholePackets() {
        return true;
    }

    @Override
    public void onRequest(Segment data, Turn turn) {
        requestsCut &= !turn.isNew();
        boolean known = requests.isKnown();
        int at = requests.start(data);
        at = at == Position.UNKNOWN && !command(data, 0).isEmpty() ? 0 : at;
        arguments = known ? arguments : 0;
        while (at >= 0 && at < data.captured() && !isSplit(data, at, arguments == 0 ? 3 : 1)) {
            int count = arguments == 0 && data.u8(at) == '*' ? number(data, at) : -1;
            if (count > 0) {
                readCommand(data, at, turn);
                arguments = count;
                at = nextLine(data, at);
            } else {
                at = arguments-- > 0 && data.u8(at) == '$' ? afterString(data, at) : -1;
            }
        }
        requests.hold(at, data);
        requestsCut |= !requests.isKnown();
    }

    /** Whether the next lines go on in the following segment. A command's name is in its third. */
    private static boolean isSplit(Segment data, int start, int lines) {
        if (data.length() - start > Position.HELD_MAX || !data.isWhole() || (lines > 1 && data.u8(start) != '*')) {
            return false;
        }
        int at = start;
        for (int left = lines; left > 0; left--) {
            at = nextLine(data, at);
        }
        return at > data.length();
    }

    private void readCommand(Segment data, int at, Turn turn) {
        String name = command(data, at);
        Role role = RedisCommands.roleOf(name);
        if (role == Role.GOODBYE) {
            turn.expectNoReply();
        } else if (role == Role.STEP && endsReplies(name, data, firstArgument(data, at))) {
            turn.expectNoReply();
            turn.becomeStream();
        } else if (role == Role.STEP) {
            turn.addStep("");
        } else {
            turn.addCall(name);
            runsScripts |= role == Role.SCRIPT;
            startsStream |= role == Role.STREAMING;
            if (role == Role.BLOCKING || (role == Role.STREAM_READ && blocks(data, firstArgument(data, at)))) {
                turn.mayWait();
            }
        }
    }

    private static int firstArgument(Segment data, int command) {
        return afterString(data, nextLine(data, command));
    }

    /** A replica's acknowledgements have no replies, and a client can turn them off. */
    private static boolean endsReplies(String name, Segment data, int argument) {
        return (name.equals("REPLCONF") && Words.matches(data, argument, "$3\r\nACK\r"))
                || (name.equals("CLIENT") && Words.matches(data, argument, "$5\r\nREPLY\r"));
    }

    private static boolean blocks(Segment data, int firstArgument) {
        for (int at = firstArgument; data.u8(at) == '$'; at = afterString(data, at)) {
            if (Words.matches(data, at, "$5\r\nBLOCK\r")) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void onReply(Segment data, Turn turn) {
        elements = replies.isKnown() ? elements : 0;
        int at = replies.start(data);
        boolean answers = at < 0 || ((at > 0 || elements > 0) && !inPush);
        boolean failed = false;
        while (at >= 0 && at < data.captured() && !isSplit(data, at, 1)) {
            int type = data.u8(at);
            if (elements == 0) {
                inPush = type == '>';
                elements = 1;
                if (!inPush) {
                    answers = true;
                    failed |= readReply(data, at, turn);
                }
            }
            elements--;
            at = afterElement(data, at, type);
        }
        replies.hold(at, data);
        if (!replies.isKnown()) {
            if (requestsCut && !turn.hasOpenCall() && elements == 0) {
                turn.addCall(""); // it stands for the rest of the pipeline
            }
            turn.doubtOutcome();
        }
        boolean more = replies.isKnown() && !inPush && (elements > 0 || replies.isInMessage() || turn.hasOpenCall());
        turn.setRest(more ? Turn.Rest.RESULT : Turn.Rest.NONE);
        if (startsStream && (inPush || (answers && !turn.hasOpenCall()))) {
            startsStream = false;
            if (!failed) {
                turn.becomeStream();
            }
        } else if (!answers && replies.isKnown()) {
            turn.keepWaiting();
        }
    }

    /** The offset after a value, or after the header of an aggregate, or -1. */
    private int afterElement(Segment data, int at, int type) {
        if (type == '$' || type == '=' || type == '!') {
            return afterString(data, at);
        }
        if (type == '*' || type == '~' || type == '>' || type == '%') {
            int count = number(data, at);
            elements += (type == '%' ? 2L : 1L) * Math.max(0, count);
            return count < 0 ? -1 : nextLine(data, at);
        }
        int next = nextLine(data, at);
        return "+-:_#,(".indexOf(type) >= 0 && next <= data.captured() ? next : -1;
    }

    /** Returns whether it is an error. */
    private boolean readReply(Segment data, int start, Turn turn) {
        int at = data.u8(start) == '*' ? firstError(data, start) : start;
        if (requestsCut && !turn.hasOpenCall()) {
            turn.addCall(""); // the end of a long pipeline shows only in its replies
        }
        String code = data.u8(at) == '-' ? CODES.at(data, at + 1) : "";
        boolean isError = !code.isEmpty() && data.has(at + 1, code) && data.u8(at + 1 + code.length()) == ' ';
        if (isError && !FLOW.contains(code)) {
            fail(data, at, code, turn);
        }
        turn.endCall();
        return isError;
    }

    /** EXEC lists the replies of its commands. Gives the place of an error that only numbers and statuses precede, or else of the list. */
    private static int firstError(Segment data, int list) {
        int at = nextLine(data, list);
        for (int left = number(data, list); left > 0; left--, at = nextLine(data, at)) {
            if (data.u8(at) != ':' && data.u8(at) != '+') {
                return data.u8(at) == '-' ? at : list;
            }
        }
        return list;
    }

    private void fail(Segment data, int at, String code, Turn turn) {
        int end = data.find('\r', at);
        boolean general = code.equals("ERR");
        if ((general || code.equals("NOPERM") || code.equals("NOAUTH")) && isUnknownProbe(data, at, end)) {
            return;
        }
        // Before version 7, the error of a command in a script is wrapped in another.
        boolean wrapped = general
                && data.has(at, "-ERR Error running script")
                && (data.contains(" -OOM ", at, end)
                        || data.contains(" -READONLY ", at, end)
                        || data.contains(" -MISCONF ", at, end));
        boolean full = data.has(at, FULL);
        boolean servers = SERVER_ERRORS.contains(code) || wrapped || full;
        turn.fail(
                servers ? CallFailures.Kind.ERROR : CallFailures.Kind.REJECTED,
                full ? "maxclients" : code,
                () -> runsScripts && general ? "" : ErrorText.of(data, at + 1, end));
    }

    /** Whether it is how an older or a stricter server answers HELLO or CLIENT SETINFO. */
    private static boolean isUnknownProbe(Segment data, int at, int end) {
        return PROBES.stream().anyMatch(probe -> data.contains(probe, at, end));
    }

    @Override
    public void onGap() {
        requests.lose();
        replies.lose();
        startsStream = false;
    }
}
