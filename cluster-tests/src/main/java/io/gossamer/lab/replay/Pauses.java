package io.gossamer.lab.replay;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;

/**
 * Time that a variation inserts into a recording. During a pause, hosts, processes and targets stay as they are.
 *
 * @param millis the length of each pause, by the recorded time at which it begins
 */
public record Pauses(SortedMap<Long, Long> millis) {
    public static final Pauses NONE = new Pauses(Collections.emptySortedMap());

    public long toReplayed(long recordedMs) {
        return recordedMs
                + millis.headMap(recordedMs).values().stream()
                        .mapToLong(Long::longValue)
                        .sum();
    }

    public long toRecorded(long replayedMs) {
        long atMs = replayedMs;
        for (Map.Entry<Long, Long> pause : millis.entrySet()) {
            atMs -= Math.max(0, Math.min(pause.getValue(), atMs - pause.getKey()));
        }
        return atMs;
    }
}
