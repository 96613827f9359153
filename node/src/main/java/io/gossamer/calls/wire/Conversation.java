package io.gossamer.calls.wire;

import io.gossamer.calls.protocol.Recogniser;
import io.gossamer.calls.protocol.Recognisers;
import io.gossamer.calls.protocol.Requests;
import io.gossamer.calls.protocol.Segment;
import io.gossamer.calls.protocol.Streams;
import io.gossamer.calls.protocol.Turn;
import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import io.gossamer.topology.CallTotals;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The turns of one connection, in which the client speaks and the server answers. It gets each byte once, and in order. */
final class Conversation implements Turn {
    /** The protocol is looked for in this many bursts, and then in one of this many. */
    private static final int DETECTIONS = 16;

    /** A connection polls if it has had this many turns, which took this long on average and half of its time in all. */
    private static final int POLL_TURNS_MIN = 4;

    private static final long POLL_MICROS_MIN = 5_000;

    /** A transaction or a wait that is shorter is part of ordinary work. */
    private static final long LASTING_MICROS = 1_000_000;

    private enum State {
        /** The last turn has been counted, or is unknown. */
        IDLE,
        /** The connection is new, and nobody has spoken. */
        GREETING,
        WAITING,
        ANSWERED
    }

    private final Connection connection;
    private @Nullable Recogniser recogniser;
    private @Nullable StreamCalls streams;
    private @Nullable OpenRequests requests;
    private final WaitClock waitClock = new WaitClock();
    private final ReplyPauses pauses;
    private String protocol = "";
    private State state = State.IDLE;
    private boolean clientSpoke;
    private boolean serverSpoke;
    private boolean clientSpokeLast;
    private boolean afterGap;
    private boolean stream;
    private boolean consumes;
    private boolean capturesWhole;

    /** Whether the client has ever sent something that needs no answer. */
    private boolean speaksLast;

    private @Nullable HalfClose halfClose;
    private int bursts;
    private int turns;

    /** How many turns there had been when bytes were last missed, or -1. */
    private int turnsAtGap;

    private long waitedMicros;
    private long firstMicros;
    private long nowMicros;
    private boolean inTransaction;
    private long transactionMicros;

    // The present turn.
    private final TurnCalls calls = new TurnCalls();
    private boolean untimed;

    /** Whether the answer may be a ticket, and whether a likely ticket has been passed over. */
    private boolean doubted;

    private boolean passedTicket;
    private int ticketBytes;
    private boolean outcomeUnseen;
    private Rest rest = Rest.NONE;
    private boolean unsure;
    private boolean noReply;
    private boolean saidGoodbye;
    private long beganMicros;
    private long askedMicros;
    private long messageMicros;
    private long answeredMicros;
    private long repliedMicros;

    // The data that is being read.
    private boolean begins;
    private boolean ignored;
    private boolean justAnswered;

    Conversation(Connection connection) {
        this.connection = connection;
        pauses = new ReplyPauses(connection);
    }

    /** The connection has just opened. */
    void open(long micros) {
        begin(micros, false);
        turnsAtGap = -1;
        state = State.GREETING;
        calls.set(false);
    }

    private void begin(long micros, boolean carriesOver) {
        state = State.WAITING;
        calls.begin(carriesOver);
        untimed &= carriesOver;
        doubted = false;
        passedTicket = false;
        outcomeUnseen = false;
        unsure = false;
        noReply = false;
        beganMicros = micros;
        askedMicros = micros;
        messageMicros = micros;
        firstMicros = turns == 0 ? micros : firstMicros;
    }

    boolean hasSpoken() {
        return clientSpoke || serverSpoke;
    }

    int turns() {
        return turns;
    }

    void addTurn() {
        turns++;
    }

    long nowMicros() {
        return nowMicros;
    }

    /** Returns whether the data begins a turn. */
    boolean onRequest(Packet packet) {
        if (stream) {
            return false;
        }
        begins = state != State.WAITING || noReply;
        Segment data = packet.data(!afterGap && (!clientSpokeLast || begins));
        nowMicros = packet.micros;
        Recogniser reader = recogniser(data, true, !clientSpoke);
        saidGoodbye = reader != null && reader.isNoise(data);
        if (saidGoodbye) {
            return false;
        }
        if (state == State.GREETING) {
            connection.noteGreeting(false);
        }
        if (begins) {
            boolean carriesOver = state == State.ANSWERED
                    && reader != null
                    && reader.pairsReplies()
                    && calls.hasOpen()
                    && calls.isListed();
            acceptAnswer();
            if (carriesOver && rest == Rest.RESULT && !untimed && pauses.hasRoom()) {
                addPause();
            }
            finish(carriesOver);
            begin(nowMicros, carriesOver);
        }
        pauses.onRequest(packet);
        clientSpoke = true;
        clientSpokeLast = true;
        afterGap = false;
        ignored = false;
        int callsBefore = calls.count();
        if (reader != null) {
            reader.onRequest(data, this);
        }
        if (!begins && !ignored) {
            continueTurn(callsBefore);
        }
        return begins;
    }

    /** The client has spoken again before it had an answer. */
    private void continueTurn(int callsBefore) {
        if (callsBefore == 0 || (!isOpaque() && calls.count() == callsBefore)) {
            beganMicros = nowMicros; // the server has had nothing to answer, as during an upload
        } else if (nowMicros - askedMicros >= WireLimits.PAUSE || nowMicros - messageMicros >= WireLimits.SHORT_LIFE) {
            messageMicros = nowMicros;
            speaksLast = true;
            CallCounts.Builder numbers = row().numbers();
            numbers.setOneWay(numbers.getOneWay() + 1);
        }
        askedMicros = nowMicros;
    }

    /** @param answers false if it was sent before the present request arrived */
    void onReply(Packet packet, boolean answers) {
        Segment data = packet.data(!afterGap && (clientSpokeLast || !serverSpoke));
        nowMicros = packet.micros;
        if (stream || (recogniser != null && recogniser.isNoise(data))) {
            return;
        }
        boolean greets = state == State.GREETING && nowMicros - beganMicros < WireLimits.SHORT_LIFE;
        justAnswered = (state == State.GREETING || state == State.WAITING || doubted) && answers;
        if (justAnswered) {
            if (doubted && ticketBytes > 0) {
                connection.server().ticketBytes = ticketBytes;
            }
            passedTicket = false;
            state = State.ANSWERED;
            answeredMicros = nowMicros;
            doubted = false;
        }
        Recogniser reader = recogniser(data, false, !serverSpoke);
        repliedMicros = nowMicros;
        if (isUnfinished() && !untimed) {
            row().addWaited(pauses.end(packet, rest, skipPause()));
        }
        pauses.onReply(packet, justAnswered);
        serverSpoke = true;
        clientSpokeLast = false;
        afterGap = false;
        if (reader != null) {
            reader.onReply(data, this);
            if (!capturesWhole && reader.needsWholePackets()) {
                capturesWhole = connection.captureWhole(turns > 0, nowMicros);
            }
        }
        if (greets && calls.failures() == 0) {
            connection.noteGreeting(true);
        }
    }

    /** Returns how much of the present pause had not been counted. */
    private long skipPause() {
        waitClock.add(row(), askedMicros, answeredMicros);
        return waitClock.skip(pauses.sinceMicros(), nowMicros);
    }

    private void addPause() {
        CallTotals row = row();
        waitClock.add(row, askedMicros, answeredMicros);
        waitClock.add(row, pauses.sinceMicros(), nowMicros);
    }

    private @Nullable Recogniser recogniser(Segment data, boolean fromClient, boolean first) {
        if (recogniser == null && data.isFirst() && (++bursts <= DETECTIONS || bursts / 2 % DETECTIONS == 0)) {
            recogniser = Recognisers.detect(data, fromClient, first && connection.isNew());
            if (recogniser != null && recogniser.isOpaque()) {
                connection.noteEncrypted();
            }
        } else if (recogniser != null && fromClient && streams == null) {
            recogniser = Recognisers.orTls(recogniser, data);
        }
        protocol = recogniser == null ? protocol : recogniser.protocol();
        return recogniser;
    }

    /** The client goes on as if what may have been a ticket was the answer. */
    private void acceptAnswer() {
        if ((doubted || passedTicket) && calls.count() > 0) {
            connection.server().answersAtOnce |= ticketBytes > 0;
            state = State.ANSWERED;
        }
        doubted = false;
        passedTicket = false;
    }

    /** Bytes were missed, so a call that waits may have been answered. */
    void onGap(boolean inTheNextData) {
        // The window already says so if the observer has looked away.
        if (awaitsAnswer() && !unsure && (!isOpaque() || turns > 0) && calls.open() > 0) {
            row().addUnknown(calls.open());
        }
        halfClose = null;
        finish(false);
        turnsAtGap = turns;
        inTransaction = false;
        calls.begin(false);
        afterGap = inTheNextData;
        if (recogniser != null) {
            recogniser.onGap();
        }
        if (streams != null) {
            streams.clear();
        }
        if (requests != null) {
            requests.clear();
        }
    }

    /** Packets may have been missed. Only the next one can show whether the call still waits. */
    void doubtWait() {
        unsure = true;
        if (streams != null) {
            streams.doubtWaits();
        }
        if (requests != null) {
            requests.doubtWaits();
        }
    }

    /** Whether the kernel could say that the client waits, although packets were missed. */
    boolean mayWaitUnseen(boolean recent) {
        return streams == null && requests == null && (awaitsAnswer() || (recent && alwaysAsks()));
    }

    private boolean alwaysAsks() {
        return turns > 0 && !speaksLast && !consumes && !stream;
    }

    /** Takes the time for which the client has had no answer, by the kernel. Returns whether a call is now known to wait. */
    boolean confirmWait(long waitMicros, long micros) {
        nowMicros = micros;
        boolean same = awaitsAnswer() && waitMicros >= micros - askedMicros;
        if (!same && (waitMicros == 0 || waitMicros >= LASTING_MICROS)) {
            finish(false);
            if (waitMicros > 0 && alwaysAsks()) {
                begin(micros - waitMicros, false);
            }
        }
        unsure &= !same;
        return !unsure && awaitsAnswer();
    }

    /** @param crossed whether the server closed before the present request arrived */
    void onClose(boolean byServer, boolean reset, boolean crossed, long micros) {
        nowMicros = micros;
        long waited = micros - askedMicros;
        if (streams != null) {
            streams.onClose(byServer);
        }
        if (requests != null) {
            requests.onClose(byServer, crossed);
        }
        if (micros - repliedMicros < WireLimits.GOODBYE && !(byServer && passedTicket)) {
            acceptAnswer();
        }
        if (!byServer && !reset && mayStillListen()) {
            halfClose = new HalfClose(micros, isUnfinished() ? isStalled() : waited >= WireLimits.GOODBYE);
            return;
        }
        if (recogniser != null && recogniser.isInHandshake() && !(state == State.WAITING && !byServer)) {
            fail(
                    CallFailures.Kind.HANDSHAKE,
                    byServer ? "closed by the server" : "closed by the client",
                    () -> (byServer ? "the server" : "the client") + " closes the connection during the TLS handshake");
        } else if (state == State.GREETING) {
            if (byServer && waited < WireLimits.SHORT_LIFE) {
                fail(CallFailures.Kind.DROPPED, "");
            } else if (!byServer && connection.expectsGreeting() && waited >= WireLimits.GOODBYE) {
                fail(CallFailures.Kind.ABANDONED, "");
            }
        } else if (isUnfinished() && (byServer || isStalled())) {
            if (isStalled() || (rest == Rest.RESULT && !untimed && pauses.hasRoom())) {
                addPause();
            } else if (!untimed) {
                skipPause();
            }
            answeredMicros = micros;
            fail(
                    byServer ? CallFailures.Kind.DROPPED : CallFailures.Kind.ABANDONED,
                    byServer ? CallTotals.CUT_OFF : "");
        } else if (awaitsAnswer() && calls.failures() == 0) {
            // A server may close an idle connection at any time, and its clients then send the request again.
            boolean wasIdle = crossed && (turns > 0 || turnsAtGap >= 0);
            if (!wasIdle && !(waited < WireLimits.GOODBYE && (!byServer || mayBeGoodbye(reset)))) {
                CallFailures.Kind kind = byServer ? CallFailures.Kind.DROPPED : CallFailures.Kind.ABANDONED;
                fail(kind, "");
                if (calls.open() > 0) {
                    row().addFailures(kind, "", "", "", calls.open()); // the rest of a pipeline
                }
                row().latency().add(Math.max(0, waited), 1);
                waitClock.add(row(), askedMicros, micros);
            } else if (!byServer && !reset) {
                unsure = true; // it may still be listening
                return;
            }
        }
        finish(false);
    }

    private boolean mayStillListen() {
        return isPending()
                && !saidGoodbye
                && (calls.failures() == 0 || isUnfinished())
                && (recogniser == null || !recogniser.isInHandshake());
    }

    private boolean isPending() {
        return isUnfinished() || awaitsAnswer();
    }

    /** A further FIN or a reset has come. */
    void onSecondClose(boolean byServer, boolean reset, long micros) {
        HalfClose half = halfClose;
        nowMicros = micros;
        // A client that has given up is yet to reset the connection, in response to the answer.
        if (half != null && (byServer ? isPending() || !half.seemsGivenUp() : reset)) {
            endHalfClose(half, byServer, !byServer);
        }
    }

    private void endHalfClose(HalfClose half, boolean byServer, boolean reset) {
        halfClose = null;
        boolean lost = half.seemsGivenUp() ? isPending() || reset : half.wasHeld() && isPending();
        if (lost && calls.failures() == 0) {
            boolean dropped = byServer && half.wasHeld();
            answeredMicros = half.seemsGivenUp() ? half.micros : nowMicros;
            state = State.ANSWERED;
            outcomeUnseen = true;
            fail(
                    dropped ? CallFailures.Kind.DROPPED : CallFailures.Kind.ABANDONED,
                    dropped && isUnfinished() ? CallTotals.CUT_OFF : "");
            turns--; // it has had no answer
        } else if (awaitsAnswer() && !isOpaque() && calls.open() > 0) {
            row().addUnknown(calls.open());
        }
        finish(false);
    }

    /** Like {@link #endWindow}, after the connection has begun to close. Returns whether the client may still get its answer. */
    boolean endClosingWindow(long micros) {
        HalfClose half = halfClose;
        if (half == null) {
            return false;
        }
        nowMicros = micros;
        boolean held = isPending() && connection.isHeld();
        if (held) {
            half.markHeld(micros);
        }
        if (half.isOver(micros, repliedMicros, isPending(), connection.hasLocalClient())) {
            endHalfClose(half, false, false);
            return false;
        }
        boolean listens = held || !(half.seemsGivenUp() || isOpaque() || connection.hasLocalClient());
        if (listens && awaitsAnswer() && !unsure && micros > beganMicros) {
            row().addWait(calls.operation(), micros - beganMicros);
            waitClock.add(row(), beganMicros, micros);
        }
        return true;
    }

    private boolean isUnfinished() {
        return rest != Rest.NONE;
    }

    private boolean isStalled() {
        return !untimed && pauses.isStalled(rest, nowMicros);
    }

    /** Whether the client's last words may have asked the server to close. After a gap, it may have closed already. */
    private boolean mayBeGoodbye(boolean reset) {
        return isOpaque() && (saidGoodbye || turns == turnsAtGap || (turns > 0 && !reset));
    }

    private boolean isOpaque() {
        return recogniser == null || recogniser.isOpaque();
    }

    /** A client that has finished its TLS handshake waits for nothing until it sends a request. */
    private boolean awaitsAnswer() {
        return state == State.WAITING
                && !stream
                && !noReply
                && !untimed
                && (calls.count() > 0 || !isOpaque() || (recogniser != null && recogniser.isInHandshake()));
    }

    /** @param keepsOpenCalls whether the calls that have had no reply of their own are left for the next turn */
    private void finish(boolean keepsOpenCalls) {
        if (state == State.ANSWERED && (calls.count() > 0 || calls.failures() > 0)) {
            CallTotals row = row();
            long micros = Math.max(0, answeredMicros - askedMicros);
            turns++;
            waitedMicros += micros;
            boolean unseen = outcomeUnseen || isUnfinished() || (doubted && mayBeTicket());
            int unknown = unseen && !keepsOpenCalls ? calls.open() : 0;
            row.addUnknown(unknown);
            int ended = calls.addSuccessesTo(row, keepsOpenCalls || unseen) + calls.failures() + unknown;
            if (!untimed) {
                row.latency().add(micros, ended);
                waitClock.add(row, askedMicros, answeredMicros);
            }
        }
        state = State.IDLE;
        doubted = false;
        rest = Rest.NONE;
    }

    private boolean mayBeTicket() {
        return ticketBytes == 0
                || !connection.server().answersAtOnce
                || connection.server().sendsTicketOf(ticketBytes);
    }

    /** Counts a turn that is over, and adds the connection's state to the window. Returns whether a call waits. */
    boolean endWindow(long micros, boolean resending) {
        nowMicros = micros;
        long quietMicros = micros - (outcomeUnseen ? repliedMicros : answeredMicros);
        if (state == State.ANSWERED && !doubted && !isUnfinished() && quietMicros >= WireLimits.PAUSE) {
            finish(false);
        }
        capturesWhole = false;
        boolean streamWaits = streams != null && streams.endWindow(resending);
        streamWaits |= requests != null && requests.endWindow(resending);
        CallTotals row = row();
        CallCounts.Builder numbers = row.numbers();
        numbers.setOpen(numbers.getOpen() + 1).setPolling(numbers.getPolling() + (polls() ? 1 : 0));
        boolean waits = awaitsAnswer() || (state == State.GREETING && connection.expectsGreeting());
        if (waits && !unsure && micros > beganMicros) {
            row.addWait(calls.operation(), micros - beganMicros);
            waitClock.add(row, beganMicros, micros);
            numbers.setUnacknowledged(numbers.getUnacknowledged() + (resending ? 1 : 0));
        }
        if (isUnfinished() && !untimed && !unsure) {
            pauses.endWindow(rest, micros);
        }
        if (isStalled() && !unsure) {
            row.addWait(calls.operation(), micros - repliedMicros);
            addPause();
        }
        boolean blocked = waits && micros - beganMicros >= LASTING_MICROS;
        if (inTransaction && !unsure && !blocked && micros - transactionMicros >= LASTING_MICROS) {
            long millis = Math.min(Integer.MAX_VALUE, (micros - transactionMicros) / 1_000);
            numbers.setTransactionMillis(Math.max(numbers.getTransactionMillis(), (int) millis));
        }
        return streamWaits || ((waits || isStalled()) && !unsure);
    }

    private boolean polls() {
        return consumes
                || (isOpaque()
                        && turns >= POLL_TURNS_MIN
                        && waitedMicros >= POLL_MICROS_MIN * turns
                        && 2 * waitedMicros >= answeredMicros - firstMicros);
    }

    String route(String pattern, boolean exists) {
        return connection.route(pattern, exists, nowMicros);
    }

    CallTotals row() {
        CallTotals row = connection.row(nowMicros);
        if (!protocol.isEmpty()) {
            row.numbers().setProtocol(protocol);
        }
        return row;
    }

    @Override
    public boolean isNew() {
        return begins;
    }

    @Override
    public void setCalls(int count) {
        calls.set(count > 0);
    }

    @Override
    public void addCall(String operation) {
        if (state == State.IDLE) {
            // Its request was not seen, and its reply comes after the turn has been counted.
            begin(nowMicros, false);
            state = State.ANSWERED;
            answeredMicros = nowMicros;
            untimed = true;
        }
        calls.add(operation, true);
    }

    @Override
    public void addStep(String operation) {
        calls.add(operation, false);
    }

    @Override
    public void nameCall(String operation) {
        if (calls.operation().isEmpty()) {
            calls.setOperation(operation);
        }
    }

    @Override
    public void renameCall(String operation) {
        calls.setOperation(operation);
    }

    @Override
    public void setRoute(String method, Segment data, int pathStart, int pathEnd) {
        String folded = connection.patterns().of(method, data, pathStart, pathEnd);
        String route = connection.route(folded, false, nowMicros);
        calls.setRoute(route, route.equals(folded) ? "" : folded);
    }

    @Override
    public void confirmRoute() {
        String pattern = calls.takePattern();
        if (!pattern.isEmpty()) {
            calls.setOperation(connection.route(pattern, true, nowMicros));
        }
    }

    @Override
    public void endCall() {
        calls.end();
    }

    @Override
    public boolean hasListedCalls() {
        return calls.isListed();
    }

    @Override
    public boolean hasOpenCall() {
        return calls.hasOpen();
    }

    @Override
    public void skipRemainingCalls() {
        calls.dropOpen();
    }

    @Override
    public void mayWait() {
        untimed = true;
        consumes = true;
    }

    @Override
    public void expectNoReply() {
        ignored = true;
        speaksLast = true;
        if (begins && !calls.isListed()) {
            noReply = true;
            calls.set(false);
        }
    }

    @Override
    public void keepWaiting() {
        state = justAnswered ? State.WAITING : state;
    }

    @Override
    public void setRest(Rest more) {
        if (isUnfinished() && more == Rest.NONE) {
            row().addWaited(pauses.complete(rest));
        }
        rest = state == State.ANSWERED && !stream ? more : Rest.NONE;
    }

    @Override
    public void doubtAnswer(int bytes) {
        Servers.Server server = connection.server();
        ticketBytes = bytes;
        if (!justAnswered || (calls.count() == 0 && !noReply)) {
            server.ticketBytes = bytes > 0 ? bytes : server.ticketBytes; // nothing has been asked yet
        } else if (server.sendsTicketOf(bytes) && !server.answersAtOnce) {
            passedTicket = true;
            keepWaiting();
        } else {
            doubted = true;
        }
    }

    @Override
    public void doubtOutcome() {
        outcomeUnseen = true;
    }

    @Override
    public void fail(CallFailures.Kind kind, String code, Supplier<String> text) {
        CallTotals row = row();
        String operation = calls.fail();
        row.addFailures(kind, code, connection.wantsText(row, code, operation) ? text.get() : "", operation, 1);
    }

    @Override
    public void setTransaction(boolean open) {
        transactionMicros = inTransaction ? transactionMicros : nowMicros;
        inTransaction = open;
    }

    @Override
    public void becomeStream() {
        stream = true;
        rest = Rest.NONE;
    }

    @Override
    public Streams streams() {
        if (streams == null) {
            streams = connection.newStreams();
        }
        return streams;
    }

    @Override
    public Requests requests() {
        state = State.IDLE;
        if (requests == null) {
            requests = connection.newRequests();
        }
        return requests;
    }

    @Override
    public void handOver() {
        recogniser = null;
        bursts = 0;
    }

    @Override
    public boolean wantsServerName() {
        return connection.takesServerName();
    }

    @Override
    public void setServerName(String name) {
        connection.nameServer(name);
    }
}
