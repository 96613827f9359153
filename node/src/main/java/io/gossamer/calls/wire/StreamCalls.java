package io.gossamer.calls.wire;

import io.gossamer.calls.protocol.Streams;
import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import io.gossamer.topology.CallTotals;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The open streams of one connection. Each has at most one call that waits. */
final class StreamCalls implements Streams {
    private static final class Stream {
        boolean waits;
        boolean answered;
        boolean finished;
        boolean expectsMessage;

        /** The number of the call, among those of the connection. */
        long call;

        long beganMicros;
        long askedMicros;
    }

    private final Conversation conversation;
    private final ConnectionTable table;
    private final NavigableMap<Integer, Stream> open = new TreeMap<>();
    private long calls;

    /** The calls up to this one may have been answered beyond the captured bytes. */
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

    private void begin(Stream stream) {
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
            if (!stream.waits) {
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
    public boolean expectsMessage(int id) {
        Stream stream = open.get(id);
        return stream != null && stream.expectsMessage && !stream.answered && stream.call > doubted;
    }

    @Override
    public void succeed(int id) {
        Stream stream = open.get(id);
        if (stream != null && stream.waits) {
            stream.waits = false;
            stream.answered = true;
            end(stream).addSuccesses("", 1);
            if (stream.finished) {
                forget(id);
            }
        }
    }

    @Override
    public void fail(int id, CallFailures.Kind kind, String code) {
        Stream stream = open.get(id);
        if (stream != null && stream.waits) {
            end(stream).addFailures(kind, code, "", "", 1);
        }
        forget(id);
    }

    @Override
    public void abandon(int id) {
        Stream stream = open.get(id);
        if (stream != null && isUnanswered(stream)) {
            fail(id, CallFailures.Kind.ABANDONED, "");
        }
        forget(id);
    }

    @Override
    public void forget(int id) {
        table.streams -= open.remove(id) == null ? 0 : 1;
    }

    @Override
    public void forgetAfter(int id) {
        NavigableMap<Integer, Stream> later = open.tailMap(id, false);
        table.streams -= later.size();
        later.clear();
    }

    @Override
    public void doubtAll() {
        doubted = calls;
    }

    void doubtWaits() {
        unsure = calls;
    }

    void clear() {
        table.streams -= open.size();
        open.clear();
    }

    void onClose(boolean byServer) {
        for (Stream stream : open.values()) {
            if (isUnanswered(stream)) {
                end(stream)
                        .addFailures(byServer ? CallFailures.Kind.DROPPED : CallFailures.Kind.ABANDONED, "", "", "", 1);
            }
        }
        clear();
    }

    /** Adds the calls that wait to the window. One whose answer was probably not captured counts as a success, without a latency. */
    void endWindow(boolean resending) {
        CallTotals row = conversation.row();
        int waiting = 0;
        for (Stream stream : open.values()) {
            if (stream.waits && stream.call <= doubted && waited(stream) >= WireLimits.SHORT_LIFE) {
                stream.waits = false;
                stream.answered = true;
                conversation.addTurn();
                row.addSuccesses("", 1);
            } else if (stream.waits && stream.call > Math.max(doubted, unsure) && waited(stream) > 0) {
                row.waits().add(conversation.nowMicros() - stream.beganMicros, 1);
                waiting++;
            }
        }
        row.numbers().setUnacknowledged(row.numbers().getUnacknowledged() + (resending ? waiting : 0));
        table.streams -= open.size();
        open.values().removeIf(stream -> stream.finished && !stream.waits);
        table.streams += open.size();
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
        conversation.addTurn();
        return row;
    }
}
