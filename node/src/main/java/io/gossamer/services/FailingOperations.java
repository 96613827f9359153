package io.gossamer.services;

import io.gossamer.proto.ServiceHealthReport.FailingOperation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts the requests of those operations of a service that have begun to fail. Not thread-safe. */
final class FailingOperations {
    private static final int OPERATIONS_MAX = 16;

    /** A run of failures ends when its share falls below this. */
    private static final double SHARE_MIN = 0.2;

    /** Per interval, so that the counts stand for about a minute. */
    private static final double FADING = 0.85;

    /** The counts of a quiet operation do not fade below this, because they would prove nothing. */
    private static final int SPANS_KEPT = 20;

    private static final class Run {
        final long firstMillis;
        long lastMillis;
        double count;
        double failed;
        double spans;

        Run(long firstMillis) {
            this.firstMillis = firstMillis;
        }
    }

    private final Map<String, Run> runs = new HashMap<>(0);

    void addFailure(String operation, int weight, long nowMillis) {
        if (runs.size() >= OPERATIONS_MAX && !runs.containsKey(operation)) {
            runs.values().remove(Collections.min(runs.values(), Comparator.comparingLong(run -> run.lastMillis)));
        }
        Run run = runs.computeIfAbsent(operation, first -> new Run(nowMillis));
        run.lastMillis = nowMillis;
        run.count += weight;
        run.failed += weight;
        run.spans++;
    }

    void addSuccess(String operation, int weight) {
        Run run = runs.get(operation);
        if (run != null) {
            run.count += weight;
            run.spans++;
            if (run.failed < SHARE_MIN * run.count) {
                runs.remove(operation);
            }
        }
    }

    /** Ends an interval, and forgets the operations that have not failed since {@code oldestMillis}. */
    void endInterval(long oldestMillis) {
        runs.values().removeIf(run -> run.lastMillis < oldestMillis);
        for (Run run : runs.values()) {
            if (run.spans > SPANS_KEPT) {
                run.count *= FADING;
                run.failed *= FADING;
                run.spans *= FADING;
            }
        }
    }

    List<FailingOperation> describe(long nowMillis) {
        List<FailingOperation> operations = new ArrayList<>();
        runs.forEach((name, run) -> operations.add(FailingOperation.newBuilder()
                .setName(name)
                .setCount((float) run.count)
                .setFailed((float) run.failed)
                .setSpans((float) run.spans)
                .setLastedMillis((int) Math.min(Integer.MAX_VALUE, run.lastMillis - run.firstMillis))
                .setIdleMillis((int) (nowMillis - run.lastMillis))
                .build()));
        return operations;
    }
}
