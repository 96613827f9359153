package io.gossamer.calls.wire;

import io.gossamer.topology.CallTotals;
import java.util.Arrays;

/** The requests of one turn, in the order in which they are answered. Each is a call, or a step that counts only if it fails. */
final class TurnCalls {
    private String[] operations = {""};

    /** For each, the pattern of its path if that is no route yet, or else empty. */
    private String[] patterns = {""};

    private int size = 1;
    private int requests = 1;
    private int ended;

    /** A bit for each request that is a call and has not failed. */
    private int succeeding;

    /** The requests of a long pipeline have no place in the list. They keep a name if it is the same for all. */
    private String unlistedOperation = "";

    /** Those of them that are steps or have failed. */
    private int unlistedOthers;

    private int calls;
    private int failures;
    private boolean listed;

    /** Begins a turn, with one nameless call or with the requests that have not been ended. */
    void begin(boolean keepsOpen) {
        int unlisted = keepsOpen ? requests - Math.max(size, ended) : 0;
        if (keepsOpen && ended < size) {
            size -= ended;
            System.arraycopy(operations, ended, operations, 0, size);
            System.arraycopy(patterns, ended, patterns, 0, size);
            succeeding >>>= ended;
        } else {
            size = 1;
            operations[0] = keepsOpen ? unlistedOperation : "";
            patterns[0] = "";
            succeeding = 1;
            unlisted -= keepsOpen ? 1 : 0;
        }
        requests = size + unlisted;
        listed = keepsOpen;
        calls = Integer.bitCount(succeeding) + unlisted;
        ended = 0;
        unlistedOthers = 0;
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
        calls += isCall ? 1 : 0;
        if (requests++ > size || size == WireLimits.PIPELINE_MAX) {
            unlistedOperation = requests == size + 1 || operation.equals(unlistedOperation) ? operation : "";
            unlistedOthers += isCall ? 0 : 1;
            return;
        }
        if (size == operations.length) {
            operations = Arrays.copyOf(operations, 2 * size);
            patterns = Arrays.copyOf(patterns, 2 * size);
        }
        succeeding |= (isCall ? 1 : 0) << size;
        patterns[size] = "";
        operations[size++] = operation;
    }

    /** Names the latest request, if it has a place in the list. */
    void setRoute(String route, String pattern) {
        if (requests == size) {
            operations[size - 1] = route;
            patterns[size - 1] = pattern;
        }
    }

    /** Gives the pattern of the request that is being answered only once. */
    String takePattern() {
        if (isAtUnlisted()) {
            return "";
        }
        String pattern = patterns[present()];
        patterns[present()] = "";
        return pattern;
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

    void end() {
        ended = Math.min(requests, ended + 1);
    }

    /** The request that is being answered, or else the last. */
    private int present() {
        return Math.min(ended, size - 1);
    }

    private boolean isAtUnlisted() {
        return ended >= size && requests > size;
    }

    String operation() {
        return isAtUnlisted() ? unlistedOperation : operations[present()];
    }

    void setOperation(String operation) {
        if (!isAtUnlisted()) {
            operations[present()] = operation;
        }
    }

    /** Returns the operation that has failed. */
    String fail() {
        failures++;
        if (isAtUnlisted()) {
            unlistedOthers++;
        } else {
            succeeding &= ~(1 << present());
        }
        return operation();
    }

    /** Drops those that have not been ended. */
    void dropOpen() {
        succeeding &= ended >= Integer.SIZE ? -1 : (1 << ended) - 1;
        size = Math.max(1, Math.min(size, ended));
        ended = Math.max(1, ended);
        requests = ended;
    }

    /** How many calls have neither failed nor been ended. */
    int open() {
        return successes(requests) - successes(ended);
    }

    private int successes(int among) {
        int mask = among >= Integer.SIZE ? -1 : (1 << among) - 1;
        return Integer.bitCount(succeeding & mask) + unlistedSuccesses(among);
    }

    private int unlistedSuccesses(int among) {
        return Math.max(0, among - size - unlistedOthers);
    }

    /** Returns how many there were. */
    int addSuccessesTo(CallTotals row, boolean onlyEnded) {
        int among = onlyEnded ? ended : requests;
        for (int i = 0; i < Math.min(size, among); i++) {
            if ((succeeding >>> i & 1) != 0) {
                row.addSuccesses(operations[i], 1);
            }
        }
        if (unlistedSuccesses(among) > 0) {
            row.addSuccesses(unlistedOperation, unlistedSuccesses(among));
        }
        return successes(among);
    }
}
