package io.gossamer.calls.wire;

import io.gossamer.calls.protocol.KnownPaths;
import io.gossamer.calls.protocol.Streams;
import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import io.gossamer.topology.CallTotals;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The open streams of one connection. Each has at most one call that waits. */
final class StreamCalls implements Streams {
    private static final class Stream {
        final WaitClock clock = new WaitClock();
        String pattern = "";
        boolean waits;
        boolean answered;

        /** Its answer has begun, and it is not counted yet. */
        boolean mayFail;

        boolean finished;
        boolean expectsMessage;

        /** The number of the call, among those of the connection. */
        long call;

        long beganMicros;
        long askedMicros;
        long answeredMicros;
    }

    private final Conversation conversation;
    private final ConnectionTable table;
    private final NavigableMap<Integer, Stream> open = new TreeMap<>();
    private long calls;

    private int waiting;

    /** The calls up to this one may have been answered beyond the captured bytes. */
    private long passed;

    /** Those up to this one probably have. */
    private long doubted;

    /** The calls up to this one may have been answered in packets that were missed. */
    private long unsure;

    StreamCalls(Conversation conversation, ConnectionTable table) {
        this.conversation = conversation;
        this.table = table;
    }

    @Override
    public void open(int id) {
        if (open.containsKey(id)) {
            return;
        }
        if (open.size() >= WireLimits.CONNECTION_STREAMS_MAX || table.streams >= WireLimits.STREAMS_MAX) {
            table.rows.noteUntracked(true);
            return;
        }
        Stream stream = new Stream();
        open.put(id, stream);
        table.streams++;
        begin(stream);
    }

    @Override
    public void name(int id, String pattern) {
        Stream stream = open.get(id);
        if (stream != null) {
            stream.pattern = pattern;
        }
    }

    @Override
    public KnownPaths paths() {
        return table.knownPaths;
    }

    private String route(Stream stream, boolean exists) {
        return stream.pattern.isEmpty() ? "" : conversation.route(stream.pattern, exists);
    }

    private void begin(Stream stream) {
        countSuccess(stream);
        waiting++;
        stream.waits = true;
        stream.call = ++calls;
        stream.beganMicros = conversation.nowMicros();
        stream.askedMicros = stream.beganMicros;
    }

    @Override
    public void ask(int id) {
        Stream stream = open.get(id);
        if (stream == null) {
            return;
        }
        if (!stream.waits) {
            begin(stream);
        } else if (waited(stream) >= WireLimits.PAUSE) {
            CallCounts.Builder numbers = conversation.row().numbers();
            numbers.setOneWay(numbers.getOneWay() + 1);
        }
        stream.askedMicros = conversation.nowMicros();
    }

    @Override
    public void finishRequest(int id) {
        Stream stream = open.get(id);
        if (stream != null) {
            stream.finished = true;
            if (!stream.waits && !stream.mayFail) {
                forget(id);
            }
        }
    }

    @Override
    public void expectMessage(int id) {
        Stream stream = open.get(id);
        if (stream != null) {
            stream.expectsMessage = true;
        }
    }

    @Override
    public boolean lacksMessage(int id, boolean sure) {
        Stream stream = open.get(id);
        return stream != null && stream.expectsMessage && (sure || (!stream.answered && stream.call > doubted));
    }

    @Override
    public boolean hasWaitingCall() {
        return waiting > 0;
    }

    @Override
    public void succeed(int id) {
        Stream stream = open.get(id);
        if (stream != null && stream.waits) {
            answer(stream);
            end(stream);
            stream.mayFail = true;
            stream.answeredMicros = conversation.nowMicros();
        }
    }

    private void countSuccess(Stream stream) {
        if (stream.mayFail) {
            stream.mayFail = false;
            conversation.row().addSuccesses(route(stream, true), 1);
        }
    }

    @Override
    public void fail(int id, CallFailures.Kind kind, String code) {
        Stream stream = open.get(id);
        if (stream != null && (stream.waits || stream.mayFail)) {
            stream.mayFail = false;
            (stream.waits ? end(stream) : conversation.row()).addFailures(kind, code, "", route(stream, false), 1);
        }
        forget(id);
    }

    @Override
    public void abandon(int id) {
        Stream stream = open.get(id);
        // A client does not reset a stream that has ended.
        if (stream != null && stream.waits && stream.finished && waited(stream) >= WireLimits.GOODBYE) {
            fail(id, CallFailures.Kind.ABANDONED, "");
        }
        forget(id);
    }

    @Override
    public void forget(int id) {
        Stream stream = open.remove(id);
        if (stream != null) {
            countSuccess(stream);
            table.streams--;
            waiting -= stream.waits ? 1 : 0;
        }
    }

    @Override
    public void forgetAfter(int id) {
        List.copyOf(open.tailMap(id, false).keySet()).forEach(this::forget);
    }

    @Override
    public void doubtAll(boolean likely) {
        doubted = likely ? calls : doubted;
        passed = calls;
    }

    void doubtWaits() {
        unsure = calls;
    }

    void clear() {
        open.values().forEach(this::countSuccess);
        table.streams -= open.size();
        open.clear();
        waiting = 0;
    }

    void onClose(boolean byServer) {
        for (Stream stream : open.values()) {
            if (stream.mayFail && byServer && stream.finished && stream.call > passed) {
                stream.mayFail = false;
                conversation
                        .row()
                        .addFailures(CallFailures.Kind.DROPPED, CallTotals.CUT_OFF, "", route(stream, false), 1);
            } else if (stream.waits && stream.call <= doubted) {
                conversation.row().addUnknown(1);
            } else if (isUnanswered(stream)) {
                end(stream)
                        .addFailures(
                                byServer ? CallFailures.Kind.DROPPED : CallFailures.Kind.ABANDONED,
                                "",
                                "",
                                route(stream, false),
                                1);
            }
        }
        clear();
    }

    /**
     * Adds the calls that wait to the window, and returns whether there are any. One whose answer was probably not captured is
     * unknown.
     */
    boolean endWindow(boolean resending) {
        CallTotals row = conversation.row();
        int sure = 0;
        for (Stream stream : open.values()) {
            if (stream.mayFail && conversation.nowMicros() - stream.answeredMicros >= WireLimits.SHORT_LIFE) {
                countSuccess(stream);
            } else if (stream.waits && wasAnsweredUnseen(stream)) {
                answer(stream);
                conversation.addTurn();
                row.addUnknown(1);
            } else if (stream.waits && stream.call > Math.max(doubted, unsure) && waited(stream) > 0) {
                row.addWait(route(stream, false), conversation.nowMicros() - stream.beganMicros);
                stream.clock.add(row, stream.askedMicros, conversation.nowMicros());
                sure++;
            }
        }
        row.numbers().setUnacknowledged(row.numbers().getUnacknowledged() + (resending ? sure : 0));
        table.streams -= open.size();
        open.values().removeIf(stream -> stream.finished && !stream.waits && !stream.mayFail);
        table.streams += open.size();
        return sure > 0;
    }

    private boolean wasAnsweredUnseen(Stream stream) {
        return stream.call <= passed
                && waited(stream) >= (stream.call <= doubted ? WireLimits.SHORT_LIFE : WireLimits.UNSEEN_ANSWER);
    }

    private void answer(Stream stream) {
        stream.waits = false;
        stream.answered = true;
        waiting--;
    }

    private boolean isUnanswered(Stream stream) {
        return stream.waits && stream.finished && stream.call > doubted && waited(stream) >= WireLimits.GOODBYE;
    }

    private long waited(Stream stream) {
        return Math.max(0, conversation.nowMicros() - stream.askedMicros);
    }

    /** Gives the row, to which the call's outcome is yet to be added. */
    private CallTotals end(Stream stream) {
        CallTotals row = conversation.row();
        row.latency().add(waited(stream), 1);
        stream.clock.add(row, stream.askedMicros, conversation.nowMicros());
        conversation.addTurn();
        return row;
    }
}
