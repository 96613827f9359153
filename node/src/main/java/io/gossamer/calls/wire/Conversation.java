package io.gossamer.calls.wire;

import io.gossamer.calls.protocol.Recogniser;
import io.gossamer.calls.protocol.Recognisers;
import io.gossamer.calls.protocol.Segment;
import io.gossamer.calls.protocol.Turn;
import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import io.gossamer.topology.CallTotals;
import org.jspecify.annotations.Nullable;

/** The turns of one connection, in which the client speaks and the server answers. It gets each byte once, and in order. */
final class Conversation implements Turn {
    /** The protocol is looked for in this many bursts, and then in one of this many. */
    private static final int DETECTIONS = 16;

    /** A connection polls if it has had this many turns, which took this long on average and half of its time in all. */
    private static final int POLL_TURNS_MIN = 4;

    private static final long POLL_MICROS_MIN = 5_000;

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
    private String protocol = "";
    private State state = State.IDLE;
    private boolean clientSpoke;
    private boolean serverSpoke;
    private boolean clientSpokeLast;
    private boolean afterGap;
    private boolean stream;
    private boolean consumes;
    private int bursts;
    private int turns;
    private long waitedMicros;
    private long firstMicros;
    private long nowMicros;

    // The present turn.
    private String operation = "";
    private int calls;
    private int failures;
    private boolean untimed;
    private boolean doubted;
    private boolean unsure;
    private boolean noReply;
    private long beganMicros;
    private long askedMicros;
    private long messageMicros;
    private long answeredMicros;

    Conversation(Connection connection) {
        this.connection = connection;
    }

    /** The connection has just opened. */
    void open(long micros) {
        begin(micros);
        state = State.GREETING;
        calls = 0;
    }

    private void begin(long micros) {
        state = State.WAITING;
        operation = "";
        calls = 1;
        failures = 0;
        untimed = false;
        doubted = false;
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

    /** Returns whether the data begins a turn. */
    boolean onRequest(Packet packet) {
        Segment data = packet.data(!afterGap && (!clientSpokeLast || state != State.WAITING));
        nowMicros = packet.micros;
        if (stream || (recogniser != null && recogniser.isNoise(data))) {
            return false;
        }
        boolean begins = state != State.WAITING;
        if (begins) {
            finish();
            begin(nowMicros);
        } else if (nowMicros - askedMicros >= WireLimits.PAUSE || nowMicros - messageMicros >= WireLimits.SHORT_LIFE) {
            messageMicros = nowMicros;
            CallCounts.Builder numbers = row().numbers();
            numbers.setOneWay(numbers.getOneWay() + (calls > 0 ? 1 : 0));
        }
        beganMicros = calls == 0 ? nowMicros : beganMicros;
        askedMicros = nowMicros;
        Recogniser reader = recogniser(data, true, !clientSpoke);
        clientSpoke = true;
        clientSpokeLast = true;
        afterGap = false;
        if (reader != null) {
            reader.onRequest(data, this);
        }
        return begins;
    }

    /** @param answers false if it was sent before the present request arrived */
    void onReply(Packet packet, boolean answers) {
        Segment data = packet.data(!afterGap && (clientSpokeLast || !serverSpoke));
        nowMicros = packet.micros;
        if (stream || (recogniser != null && recogniser.isNoise(data))) {
            return;
        }
        if (state == State.GREETING) {
            connection.noteGreeting();
        }
        if ((state == State.GREETING || state == State.WAITING || doubted) && answers) {
            state = State.ANSWERED;
            answeredMicros = nowMicros;
            doubted = false;
        }
        Recogniser reader = recogniser(data, false, !serverSpoke);
        serverSpoke = true;
        clientSpokeLast = false;
        afterGap = false;
        if (reader != null) {
            reader.onReply(data, this);
        }
    }

    private @Nullable Recogniser recogniser(Segment data, boolean fromClient, boolean first) {
        if (recogniser == null && data.isFirst() && (++bursts <= DETECTIONS || bursts / 2 % DETECTIONS == 0)) {
            recogniser = Recognisers.detect(data, fromClient, first && connection.isNew());
            protocol = recogniser == null ? protocol : recogniser.protocol();
        }
        return recogniser;
    }

    /** Bytes were missed, so a call that waits may have been answered. */
    void onGap(boolean inTheNextData) {
        finish();
        afterGap = inTheNextData;
        if (recogniser != null) {
            recogniser.onGap();
        }
    }

    /** Packets may have been missed. Only the next one can show whether the call still waits. */
    void doubtWait() {
        unsure = true;
    }

    void onClose(boolean byServer, boolean reset, long micros) {
        nowMicros = micros;
        long waited = micros - askedMicros;
        if (recogniser != null && recogniser.isInHandshake() && !(state == State.WAITING && !byServer)) {
            fail(
                    CallFailures.Kind.HANDSHAKE,
                    byServer ? "closed by the server" : "closed by the client",
                    (byServer ? "the server" : "the client") + " closes the connection during the TLS handshake");
        } else if (state == State.GREETING) {
            if (byServer && waited < WireLimits.SHORT_LIFE) {
                fail(CallFailures.Kind.DROPPED, "", "");
            } else if (!byServer && connection.expectsGreeting() && waited >= WireLimits.GOODBYE) {
                fail(CallFailures.Kind.ABANDONED, "", "");
            }
        } else if (awaitsAnswer() && failures == 0) {
            boolean goodbye = waited < WireLimits.GOODBYE && (!byServer || (isOpaque() && turns > 0 && !reset));
            if (!goodbye) {
                fail(byServer ? CallFailures.Kind.DROPPED : CallFailures.Kind.ABANDONED, "", "");
                row().latency().add(waited, 1);
            } else if (!byServer && !reset) {
                unsure = true; // it may still be listening
                return;
            }
        }
        finish();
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
                && (calls > 0 || !isOpaque() || (recogniser != null && recogniser.isInHandshake()));
    }

    private void finish() {
        if (state == State.ANSWERED && (calls > 0 || failures > 0)) {
            CallTotals row = row();
            long micros = Math.max(0, answeredMicros - askedMicros);
            turns++;
            waitedMicros += micros;
            if (calls > failures) {
                row.addSuccesses(operation, calls - failures);
            }
            if (!untimed) {
                row.latency().add(micros, Math.max(calls, failures));
            }
        }
        state = State.IDLE;
        doubted = false;
    }

    /** Counts a turn that is over, and adds the connection's state to the window. */
    void endWindow(long micros, boolean resending) {
        nowMicros = micros;
        if (state == State.ANSWERED && !doubted && micros - answeredMicros >= WireLimits.PAUSE) {
            finish();
        }
        CallTotals row = row();
        CallCounts.Builder numbers = row.numbers();
        numbers.setOpen(numbers.getOpen() + 1).setPolling(numbers.getPolling() + (polls() ? 1 : 0));
        boolean waits = awaitsAnswer() || (state == State.GREETING && connection.expectsGreeting());
        if (waits && !unsure && micros > beganMicros) {
            row.waits().add(micros - beganMicros, 1);
            numbers.setUnacknowledged(numbers.getUnacknowledged() + (resending ? 1 : 0));
        }
    }

    private boolean polls() {
        return consumes
                || (isOpaque()
                        && turns >= POLL_TURNS_MIN
                        && waitedMicros >= POLL_MICROS_MIN * turns
                        && 2 * waitedMicros >= answeredMicros - firstMicros);
    }

    private CallTotals row() {
        CallTotals row = connection.row(nowMicros);
        if (!protocol.isEmpty()) {
            row.numbers().setProtocol(protocol);
        }
        return row;
    }

    @Override
    public void setOperation(String name) {
        operation = name;
    }

    @Override
    public void setCalls(int count) {
        calls = count;
    }

    @Override
    public void mayWait() {
        untimed = true;
        consumes = true;
    }

    @Override
    public void expectNoReply() {
        noReply = true;
        calls = 0;
    }

    @Override
    public void keepWaiting() {
        state = state == State.ANSWERED ? State.WAITING : state;
    }

    @Override
    public void doubtAnswer() {
        doubted = state == State.ANSWERED;
    }

    @Override
    public void fail(CallFailures.Kind kind, String code, String text) {
        failures++;
        row().addFailures(kind, code, text, operation, 1);
    }

    @Override
    public void becomeStream() {
        stream = true;
    }

    @Override
    public void handOver() {
        recogniser = null;
        bursts = 0;
    }

    @Override
    public void setServerName(String name) {
        connection.nameServer(name);
    }
}
