package io.gossamer.diagnosis.source;

import io.gossamer.proto.SocketSample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts how often each server came back after a sample without it, which tells a crash loop from a stop. Not thread-safe. */
final class Restarts {
    private static final long RECENT_MILLIS = Duration.ofMinutes(2).toMillis();

    private record Restart(String name, long atMillis) {}

    private final Map<String, Long> listenedMillis = new HashMap<>();
    private final List<Restart> restarts = new ArrayList<>();
    private long sampledMillis;

    void add(SocketSample sample) {
        long now = sample.getAtMillis();
        for (SocketSample.Instance instance : sample.getInstancesList()) {
            if (instance.getListenersCount() > 0) {
                Long before = listenedMillis.put(instance.getName(), now);
                if (before != null && before < sampledMillis && instance.getStartedMillis() > before) {
                    restarts.add(new Restart(instance.getName(), now));
                }
            }
        }
        sampledMillis = now;
        listenedMillis.values().removeIf(at -> Math.abs(now - at) > RECENT_MILLIS);
        restarts.removeIf(restart -> Math.abs(now - restart.atMillis()) > RECENT_MILLIS);
    }

    /** A lower bound, because a short life may fall between two samples. */
    long of(String name) {
        return restarts.stream().filter(restart -> restart.name().equals(name)).count();
    }
}
