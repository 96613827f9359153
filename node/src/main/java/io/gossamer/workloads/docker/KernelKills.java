package io.gossamer.workloads.docker;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.telemetry.attributes.LogAttributes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The latest OOM kill in each container, from the kernel's log. The engine can miss one on version 2 control groups, because systemd removes an empty
 * group before the engine has read its counter. Thread-safe.
 */
final class KernelKills {
    private static final int REMEMBERED_MAX = 1_024;
    private static final Pattern KILL = Pattern.compile("oom-kill:.*?,task_memcg=[^,]*[/-]([0-9a-f]{64})[./,]");

    private final Map<String, Long> millisById = new LinkedHashMap<>();
    private boolean changed;

    synchronized void add(List<LogEntry> entries) {
        for (LogEntry entry : entries) {
            // A program that calls itself the kernel has a process id.
            if (entry.service().equals("kernel")
                    && Attributes.find(entry.log().getAttributesList(), LogAttributes.PID) == null) {
                Matcher kill = KILL.matcher(entry.log().getBody().getStringValue());
                if (kill.lookingAt()) {
                    millisById.remove(kill.group(1));
                    millisById.put(kill.group(1), entry.log().getTimeUnixNano() / 1_000_000);
                    changed = true;
                }
            }
        }
        millisById.keySet().removeIf(oldest -> millisById.size() > REMEMBERED_MAX);
    }

    synchronized Optional<Long> millisOf(String id) {
        return Optional.ofNullable(millisById.get(id));
    }

    /** Whether a kill was added since the last call. */
    synchronized boolean takeChanged() {
        boolean result = changed;
        changed = false;
        return result;
    }
}
