package io.gossamer.topology;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Adds up the counts of calls, within fixed limits. Not thread-safe. */
public final class CallTotals {
    /** All routes of a site fit. Further operations count without a name. */
    public static final int OPERATIONS_MAX = 128;

    /** Further failures count by their kind alone. */
    public static final int REASONS_MAX = 8;

    /** Connections with at least this many turns count together. */
    public static final int TURNS_MAX = 9;

    /** The code of a call that is dropped in the middle of its answer. */
    public static final String CUT_OFF = "cut off";

    private record Reason(CallFailures.Kind kind, String code, String operation) {}

    private final CallCounts.Builder counts = CallCounts.newBuilder();
    private final Map<String, int[]> operations = new HashMap<>(0);
    private final Map<Reason, CallFailures.Builder> failures = new HashMap<>(0);
    private final Latencies latency = new Latencies();
    private final Latencies lives = new Latencies();
    private final Latencies waits = new Latencies();
    private final Latencies presumedWaits = new Latencies();
    private final Map<String, Integer> waitingMillis = new TreeMap<>();
    private final int[] closedAfterTurns = new int[TURNS_MAX + 1];

    public static long failed(CallCounts counts) {
        return counts.getFailuresList().stream()
                .mapToLong(CallFailures::getCount)
                .sum();
    }

    /** The plain numbers, which may be changed directly. */
    public CallCounts.Builder numbers() {
        return counts;
    }

    public Latencies latency() {
        return latency;
    }

    public Latencies waits() {
        return waits;
    }

    /** Adds time for which the caller has waited within the window. */
    public void addWaited(long micros) {
        counts.setWaitedMicros(counts.getWaitedMicros() + Math.max(0, micros));
    }

    /** Adds the messages that a broker has taken in and given out, and how many of them are estimated. */
    public void addMessages(int in, int out, int estimated) {
        counts.setMessagesIn(counts.getMessagesIn() + in)
                .setMessagesOut(counts.getMessagesOut() + out)
                .setMessagesEstimated(counts.getMessagesEstimated() + estimated);
    }

    /** Adds a call that has no answer yet. */
    public void addWait(String operation, long micros) {
        waits.add(micros, 1);
        addWaiting(operation, (int) Math.min(Integer.MAX_VALUE, micros / 1_000));
    }

    private void addWaiting(String operation, int millis) {
        if (!operation.isEmpty() && (waitingMillis.size() < OPERATIONS_MAX || waitingMillis.containsKey(operation))) {
            waitingMillis.merge(operation, millis, Math::max);
        }
    }

    private List<CallCounts.Waiting> waiting() {
        List<CallCounts.Waiting> waiting = new ArrayList<>();
        waitingMillis.forEach((operation, millis) -> waiting.add(CallCounts.Waiting.newBuilder()
                .setOperation(operation)
                .setMillis(millis)
                .build()));
        return waiting;
    }

    public void addSuccesses(String operation, int count) {
        counts.setSucceeded(counts.getSucceeded() + count);
        addOperation(operation, count);
    }

    /** Adds calls that have ended, but whose outcome was not seen. */
    public void addUnknown(int count) {
        counts.setUnknown(counts.getUnknown() + count);
    }

    public Latencies presumedWaits() {
        return presumedWaits;
    }

    private void addOperation(String operation, int count) {
        if (!operation.isEmpty() && (operations.size() < OPERATIONS_MAX || operations.containsKey(operation))) {
            operations.computeIfAbsent(operation, first -> new int[1])[0] += count;
        }
    }

    public void addFailures(CallFailures.Kind kind, String code, String text, String operation, int count) {
        Reason own = new Reason(kind, code, operation);
        Reason reason = failures.size() < REASONS_MAX || failures.containsKey(own) ? own : new Reason(kind, "", "");
        CallFailures.Builder known = failures.computeIfAbsent(
                reason,
                first -> CallFailures.newBuilder()
                        .setKind(kind)
                        .setCode(first.code())
                        .setOperation(first.operation()));
        known.setCount(known.getCount() + count);
        if (reason.equals(own) && !text.isEmpty()) {
            known.setText(text);
        }
    }

    public void addClosed(long lifeMicros, int turns, boolean byServer) {
        lives.add(lifeMicros, 1);
        closedAfterTurns[Math.min(TURNS_MAX, turns)]++;
        counts.setClosedByServer(counts.getClosedByServer() + (byServer ? 1 : 0));
    }

    /** Adds what happened in a window, multiplied by a factor. */
    public void addEvents(CallCounts more, double factor) {
        if (!more.getProtocol().isEmpty()) {
            counts.setProtocol(more.getProtocol());
        }
        counts.setOpened(counts.getOpened() + scaled(more.getOpened(), factor))
                .setSucceeded(counts.getSucceeded() + scaled(more.getSucceeded(), factor))
                .setUnknown(counts.getUnknown() + scaled(more.getUnknown(), factor))
                .setOneWay(counts.getOneWay() + scaled(more.getOneWay(), factor))
                .setClosedByServer(counts.getClosedByServer() + scaled(more.getClosedByServer(), factor))
                .setSentBytes(counts.getSentBytes() + Math.round(more.getSentBytes() * factor))
                .setReceivedBytes(counts.getReceivedBytes() + Math.round(more.getReceivedBytes() * factor));
        if (more.hasWaitedMicros()) {
            addWaited(Math.round(more.getWaitedMicros() * factor));
        }
        addMessages(
                scaled(more.getMessagesIn(), factor),
                scaled(more.getMessagesOut(), factor),
                scaled(more.getMessagesEstimated(), factor));
        new TreeMap<>(more.getOperationsMap()).forEach((name, count) -> addOperation(name, scaled(count, factor)));
        for (CallFailures each : more.getFailuresList()) {
            addFailures(
                    each.getKind(),
                    each.getCode(),
                    each.getText(),
                    each.getOperation(),
                    scaled(each.getCount(), factor));
        }
        latency.add(more.getLatency(), factor);
        lives.add(more.getLives(), factor);
        for (int turns = 0; turns < more.getClosedAfterTurnsCount(); turns++) {
            closedAfterTurns[Math.min(TURNS_MAX, turns)] += scaled(more.getClosedAfterTurns(turns), factor);
        }
    }

    /** Adds the connections and waits at the end of a window. They add up across pairs, but not across windows. */
    public void addState(CallCounts more) {
        counts.setOpen(counts.getOpen() + more.getOpen())
                .setUnacknowledged(counts.getUnacknowledged() + more.getUnacknowledged())
                .setPolling(counts.getPolling() + more.getPolling())
                .setTransactionMillis(Math.max(counts.getTransactionMillis(), more.getTransactionMillis()));
        waits.add(more.getWaits(), 1);
        presumedWaits.add(more.getPresumedWaits(), 1);
        more.getWaitingList().forEach(each -> addWaiting(each.getOperation(), each.getMillis()));
    }

    private static int scaled(int count, double factor) {
        return (int) Math.round(count * factor);
    }

    public CallCounts build() {
        CallCounts.Builder built = counts.clone();
        operations.forEach((name, count) -> built.putOperations(name, count[0]));
        sortedFailures().forEach(built::addFailures);
        if (latency.count() > 0) {
            built.setLatency(latency.toProto());
        }
        if (waits.count() > 0) {
            built.setWaits(waits.toProto()).addAllWaiting(waiting());
        }
        if (presumedWaits.count() > 0) {
            built.setPresumedWaits(presumedWaits.toProto());
        }
        if (lives.count() > 0) {
            built.setLives(lives.toProto());
            for (int count : closedAfterTurns) {
                built.addClosedAfterTurns(count);
            }
        }
        return built.build();
    }

    private List<CallFailures.Builder> sortedFailures() {
        List<CallFailures.Builder> sorted = new ArrayList<>(failures.values());
        sorted.sort(Comparator.comparingInt((CallFailures.Builder each) -> -each.getCount())
                .thenComparing(each -> each.getKindValue() + each.getCode() + each.getOperation()));
        return sorted;
    }

    /** What {@link #build} gives, encoded. The message's map would make the observer load protobuf's descriptors, which take megabytes. */
    public ByteString toByteString() {
        ByteString.Output bytes = ByteString.newOutput();
        CodedOutputStream output = CodedOutputStream.newInstance(bytes, 256);
        try {
            writeNumbers(output);
            for (Map.Entry<String, int[]> each : operations.entrySet()) {
                output.writeTag(CallCounts.OPERATIONS_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
                output.writeUInt32NoTag(CodedOutputStream.computeStringSize(1, each.getKey())
                        + CodedOutputStream.computeUInt32Size(2, each.getValue()[0]));
                output.writeString(1, each.getKey());
                output.writeUInt32(2, each.getValue()[0]);
            }
            for (CallFailures.Builder each : sortedFailures()) {
                output.writeMessage(CallCounts.FAILURES_FIELD_NUMBER, each.build());
            }
            write(output, CallCounts.LATENCY_FIELD_NUMBER, latency);
            write(output, CallCounts.WAITS_FIELD_NUMBER, waits);
            write(output, CallCounts.PRESUMED_WAITS_FIELD_NUMBER, presumedWaits);
            for (CallCounts.Waiting each : waiting()) {
                output.writeMessage(CallCounts.WAITING_FIELD_NUMBER, each);
            }
            if (write(output, CallCounts.LIVES_FIELD_NUMBER, lives)) {
                for (int count : closedAfterTurns) {
                    output.writeUInt32(CallCounts.CLOSED_AFTER_TURNS_FIELD_NUMBER, count);
                }
            }
            output.flush();
        } catch (IOException impossible) {
            throw new AssertionError("writing to memory cannot fail", impossible);
        }
        return bytes.toByteString();
    }

    private void writeNumbers(CodedOutputStream output) throws IOException {
        output.writeString(CallCounts.PROTOCOL_FIELD_NUMBER, counts.getProtocol());
        output.writeUInt32(CallCounts.OPENED_FIELD_NUMBER, counts.getOpened());
        output.writeUInt32(CallCounts.SUCCEEDED_FIELD_NUMBER, counts.getSucceeded());
        output.writeUInt32(CallCounts.UNKNOWN_FIELD_NUMBER, counts.getUnknown());
        output.writeUInt32(CallCounts.ONE_WAY_FIELD_NUMBER, counts.getOneWay());
        output.writeUInt32(CallCounts.CLOSED_BY_SERVER_FIELD_NUMBER, counts.getClosedByServer());
        output.writeUInt64(CallCounts.SENT_BYTES_FIELD_NUMBER, counts.getSentBytes());
        output.writeUInt64(CallCounts.RECEIVED_BYTES_FIELD_NUMBER, counts.getReceivedBytes());
        if (counts.hasWaitedMicros()) {
            output.writeUInt64(CallCounts.WAITED_MICROS_FIELD_NUMBER, counts.getWaitedMicros());
        }
        output.writeUInt32(CallCounts.MESSAGES_IN_FIELD_NUMBER, counts.getMessagesIn());
        output.writeUInt32(CallCounts.MESSAGES_OUT_FIELD_NUMBER, counts.getMessagesOut());
        output.writeUInt32(CallCounts.MESSAGES_ESTIMATED_FIELD_NUMBER, counts.getMessagesEstimated());
        output.writeUInt32(CallCounts.OPEN_FIELD_NUMBER, counts.getOpen());
        output.writeUInt32(CallCounts.UNACKNOWLEDGED_FIELD_NUMBER, counts.getUnacknowledged());
        output.writeUInt32(CallCounts.POLLING_FIELD_NUMBER, counts.getPolling());
        output.writeUInt32(CallCounts.TRANSACTION_MILLIS_FIELD_NUMBER, counts.getTransactionMillis());
    }

    /** Returns whether there were any. */
    private static boolean write(CodedOutputStream output, int field, Latencies durations) throws IOException {
        boolean any = durations.count() > 0;
        if (any) {
            output.writeMessage(field, durations.toProto());
        }
        return any;
    }
}
