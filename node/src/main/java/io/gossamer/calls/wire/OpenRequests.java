package io.gossamer.calls.wire;

import io.gossamer.calls.protocol.Requests;
import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import io.gossamer.topology.CallTotals;
import org.jspecify.annotations.Nullable;

/** The requests of one connection that await their replies, oldest first. It reuses their entries, so that a call allocates nothing. */
final class OpenRequests implements Requests {
    private static final String DELIVER = "DELIVER";

    /** Finding a request takes a walk through the others. */
    private static final int OPEN_MAX = 1_000;

    /** A reply without its request counts for this long after requests were missed, and a lapsing call waits as long. */
    private static final long REPLY_MICROS_MAX = 10_000_000;

    private static final class Request {
        long id;
        Role role = Role.STEP;
        String operation = "";
        int detail;
        long askedMicros;

        /** Those that it offers to a broker, and how many of them are estimated. */
        int messages;

        int estimatedMessages;

        /** From when on its client waits. */
        long dueMicros;

        /** Whether its reply may have been missed. */
        boolean doubted;

        @Nullable
        Request next;
    }

    private final Conversation conversation;
    private final ConnectionTable table;
    private final WaitClock clock = new WaitClock();
    private @Nullable Request first;
    private @Nullable Request last;
    private @Nullable Request spare;

    /** Those that are open or spare. They count among the table's streams. */
    private int entries;

    private long missedUntilMicros = Long.MIN_VALUE;

    /** When the server last sent an error, or something that may have been one. */
    private long failedMicros = Long.MIN_VALUE;

    /** Since when the client's packets have had to be sent again, as far as the windows have shown. */
    private long resendingMicros = Long.MAX_VALUE;

    private boolean unsure;
    private boolean afterGap;

    OpenRequests(Conversation conversation, ConnectionTable table) {
        this.conversation = conversation;
        this.table = table;
    }

    @Override
    public void ask(long id, Role role, String operation, int patienceMillis, int detail) {
        if (role == Role.POLL) {
            subscribe();
        }
        failedMicros = afterGap ? conversation.nowMicros() : failedMicros;
        afterGap = false;
        Request request = spare;
        if (request != null) {
            spare = request.next;
        } else if (entries < OPEN_MAX && table.streams < WireLimits.STREAMS_MAX) {
            request = new Request();
            entries++;
            table.streams++;
        } else {
            missRequests();
            return;
        }
        request.id = id;
        request.role = role;
        request.operation = operation;
        request.detail = detail;
        request.askedMicros = conversation.nowMicros();
        // A server answers a poll just after its time is up.
        request.dueMicros =
                request.askedMicros + (patienceMillis <= 0 ? 0 : 1_000L * patienceMillis + WireLimits.SHORT_LIFE);
        request.doubted = false;
        request.messages = 0;
        request.estimatedMessages = 0;
        request.next = null;
        if (last == null) {
            first = request;
        } else {
            last.next = request;
        }
        last = request;
    }

    private @Nullable Request find(long id) {
        Request request = first;
        while (request != null && request.id != id) {
            request = request.next;
        }
        return request;
    }

    /** Its fields stay valid until the next request. */
    private void remove(Request request) {
        Request before = null;
        for (Request each = first; each != null && !each.equals(request); each = each.next) {
            before = each;
        }
        if (before == null) {
            first = request.next;
        } else {
            before.next = request.next;
        }
        last = request.next == null ? before : last;
        request.next = spare;
        spare = request;
    }

    /** Gives the row, to which the outcome is yet to be added. */
    private CallTotals end(Request request) {
        CallTotals row = conversation.row();
        long now = conversation.nowMicros();
        if (request.role == Role.CALL || request.role == Role.LAPSING_CALL) {
            row.latency().add(Math.max(0, now - request.askedMicros), 1);
        }
        clock.add(row, request.dueMicros, now);
        conversation.addTurn();
        remove(request);
        return row;
    }

    @Override
    public int detail(long id) {
        Request request = find(id);
        return request == null ? -1 : request.detail;
    }

    @Override
    public void markAsPoll(long id) {
        Request request = find(id);
        if (request != null) {
            request.role = Role.POLL;
            request.dueMicros = Long.MAX_VALUE;
            subscribe();
        }
    }

    @Override
    public void succeed(long id, String operation) {
        Request request = find(id);
        if (request != null) {
            CallTotals row = end(request);
            countMessages(request, true);
            if (request.role != Role.STEP) {
                row.addSuccesses(request.operation, 1);
            }
        } else if (conversation.nowMicros() < missedUntilMicros) {
            conversation.row().addSuccesses(operation, 1);
        }
    }

    @Override
    public void fail(long id, CallFailures.Kind kind, String code, String name) {
        failedMicros = conversation.nowMicros();
        Request request = find(id);
        if (request == null) {
            conversation.row().addFailures(kind, code, name, "", 1);
        } else {
            end(request).addFailures(kind, code, name, request.operation, 1);
        }
    }

    @Override
    public void endUnread(long id) {
        Request request = find(id);
        if (request != null) {
            end(request);
            countMessages(request, false);
            addUnknown(request.role == Role.STEP ? 0 : 1);
        }
    }

    @Override
    public void forget(long id) {
        Request request = find(id);
        if (request != null) {
            clock.add(conversation.row(), request.dueMicros, conversation.nowMicros());
            remove(request);
        }
    }

    @Override
    public void addSuccesses(String operation, int calls) {
        conversation.row().addSuccesses(operation, calls);
    }

    @Override
    public void addFailures(CallFailures.Kind kind, String code, String name, String operation, int calls) {
        conversation.row().addFailures(kind, code, name, operation, calls);
    }

    @Override
    public void addUnknown(int calls) {
        if (calls > 0) {
            conversation.row().addUnknown(calls);
        }
    }

    /** Nothing shows what became of it. */
    private void lose(Request request) {
        countMessages(request, request.role == Role.LAPSING_CALL);
        addUnknown(request.role == Role.CALL || request.role == Role.LAPSING_CALL ? 1 : 0);
        remove(request);
    }

    @Override
    public void missRequests() {
        missedUntilMicros = conversation.nowMicros() + REPLY_MICROS_MAX;
    }

    @Override
    public void missReplies() {
        failedMicros = conversation.nowMicros();
        if (last != null && !last.doubted) {
            for (Request request = first; request != null; request = request.next) {
                request.doubted = true;
            }
        }
    }

    /** Packets may have been missed. */
    void doubtWaits() {
        missReplies();
        unsure = true;
    }

    @Override
    public void subscribe() {
        conversation.mayWait();
    }

    @Override
    public void addMessagesIn(int count, boolean estimated) {
        conversation.row().addMessages(count, 0, estimated ? count : 0);
    }

    @Override
    public void offerMessages(long id, int count, boolean estimated) {
        if (last == null || last.id != id) {
            addMessagesIn(count, true);
        } else {
            last.messages += count;
            last.estimatedMessages += estimated ? count : 0;
        }
    }

    @Override
    public void acceptMessages(long id, int parts, int allParts) {
        Request request = find(id);
        if (request != null) {
            request.messages = (int) ((long) request.messages * parts / allParts);
            countMessages(request, parts == allParts);
        }
    }

    private void countMessages(Request request, boolean sure) {
        if (request.messages > 0) {
            conversation.row().addMessages(request.messages, 0, sure ? request.estimatedMessages : request.messages);
            request.messages = 0;
        }
    }

    @Override
    public void addMessagesOut(int count, boolean estimated) {
        conversation.row().addMessages(0, count, estimated ? count : 0);
    }

    @Override
    public void addOneWay(int count) {
        CallCounts.Builder numbers = conversation.row().numbers();
        numbers.setOneWay(numbers.getOneWay() + count);
    }

    @Override
    public void addDeliveries(int count) {
        subscribe();
        CallTotals row = conversation.row();
        row.addMessages(0, count, 0);
        row.addSuccesses(DELIVER, count);
    }

    /** Bytes were missed, or the connection is over. */
    void clear() {
        afterGap = true;
        while (first != null) {
            lose(first);
        }
        releaseSpares();
    }

    private void releaseSpares() {
        for (; spare != null; spare = spare.next) {
            entries--;
            table.streams--;
        }
    }

    /** @param crossed whether the server closed before the latest request arrived */
    void onClose(boolean byServer, boolean crossed) {
        long now = conversation.nowMicros();
        for (Request request = first, next; request != null; request = next) {
            next = request.next;
            boolean step = request.role == Role.STEP;
            long overdueMin = byServer ? 0 : step ? WireLimits.SHORT_LIFE : WireLimits.GOODBYE;
            boolean unanswered = !request.doubted
                    && !(crossed && next == null)
                    && !(step && failedMicros > now - WireLimits.SHORT_LIFE) // the error has said why
                    && request.role != Role.LAPSING_CALL
                    && now - overdueMin >= request.dueMicros;
            if (unanswered) {
                CallFailures.Kind kind = byServer ? CallFailures.Kind.DROPPED : CallFailures.Kind.ABANDONED;
                end(request).addFailures(kind, "", "", request.operation, 1);
            }
        }
    }

    /** Adds the requests that wait to the window, and returns whether there are any. */
    boolean endWindow(boolean resending) {
        CallTotals row = conversation.row();
        long now = conversation.nowMicros();
        int waiting = 0;
        for (Request request = first, next; request != null; request = next) {
            next = request.next;
            long age = now - request.askedMicros;
            if (request.doubted
                    ? age >= WireLimits.SHORT_LIFE
                    : request.role == Role.LAPSING_CALL && age >= REPLY_MICROS_MAX) {
                lose(request);
            } else if (!request.doubted && now > request.dueMicros) {
                row.addWait(request.operation, now - request.dueMicros);
                clock.add(row, request.dueMicros, now);
                waiting++;
            }
        }
        // Even a message that has no reply waits for TCP's acknowledgement.
        resendingMicros = resending && !unsure ? Math.min(now, resendingMicros) : Long.MAX_VALUE;
        if (waiting == 0 && now > resendingMicros) {
            row.addWait("", now - resendingMicros);
            waiting++;
        }
        row.numbers().setUnacknowledged(row.numbers().getUnacknowledged() + (resending ? waiting : 0));
        unsure = false;
        releaseSpares();
        return waiting > 0;
    }
}
