package io.gossamer.calls.wire;

import io.gossamer.topology.CallTotals;
import java.util.Arrays;

/** The requests of one turn, in the order in which they are answered. Each is a call, or a step that counts only if it fails. */
final class TurnCalls {
    private String[] operations = {""};
    private int size = 1;
    private int requests = 1;
    private int ended;

    /** A bit for each request that is a call and has not failed. */
    private int succeeding;

    /** The calls of a long pipeline that have no place in the list, and have not failed. */
    private int unlisted;

    private int calls;
    private int failures;
    private boolean listed;

    /** Begins a turn, with one nameless call or with the requests that have not been ended. */
    void begin(boolean keepsOpen) {
        if (keepsOpen) {
            size -= ended;
            System.arraycopy(operations, ended, operations, 0, size);
            succeeding >>>= ended;
        } else {
            size = 1;
            operations[0] = "";
            succeeding = 1;
        }
        requests = size;
        listed = keepsOpen;
        calls = Integer.bitCount(succeeding);
        ended = 0;
        unlisted = 0;
        failures = 0;
    }

    /** Says whether the one request is a call. */
    void set(boolean isCall) {
        calls = isCall ? 1 : 0;
        succeeding = calls;
    }

    void add(String operation, boolean isCall) {
        if (!listed) {
            listed = true;
            size = 0;
            requests = 0;
            ended = 0;
            set(false);
        }
        requests++;
        calls += isCall ? 1 : 0;
        if (size == WireLimits.PIPELINE_MAX) {
            unlisted += isCall ? 1 : 0;
            return;
        }
        if (size == operations.length) {
            operations = Arrays.copyOf(operations, 2 * size);
        }
        succeeding |= (isCall ? 1 : 0) << size;
        operations[size++] = operation;
    }

    /** Whether the requests were added one by one. */
    boolean isListed() {
        return listed;
    }

    int count() {
        return calls;
    }

    int failures() {
        return failures;
    }

    boolean hasOpen() {
        return ended < requests;
    }

    /** Whether some are open, and all of those are in the list. */
    boolean canKeepOpen() {
        return hasOpen() && requests == size;
    }

    void end() {
        ended = Math.min(requests, ended + 1);
    }

    /** The request that is being answered, or else the last. */
    private int present() {
        return Math.min(ended, size - 1);
    }

    String operation() {
        return operations[present()];
    }

    void setOperation(String operation) {
        operations[present()] = operation;
    }

    /** Returns the operation that has failed. */
    String fail() {
        failures++;
        if (ended >= size && unlisted > 0) {
            unlisted--;
            return "";
        }
        succeeding &= ~(1 << present());
        return operation();
    }

    void dropRest() {
        size = present() + 1;
        requests = size;
        succeeding &= -1 >>> (Integer.SIZE - size);
        unlisted = 0;
    }

    /** Returns how many there were. */
    int addSuccessesTo(CallTotals row, boolean onlyEnded) {
        int added = unlisted;
        for (int i = 0; i < (onlyEnded ? ended : size); i++) {
            if ((succeeding >>> i & 1) != 0) {
                row.addSuccesses(operations[i], 1);
                added++;
            }
        }
        if (unlisted > 0) {
            row.addSuccesses("", unlisted);
        }
        return added;
    }
}
