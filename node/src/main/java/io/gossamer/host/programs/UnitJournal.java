package io.gossamer.host.programs;

import io.gossamer.inventory.LastLines;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.internal.LogSelection;
import io.gossamer.text.Escape;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.SeverityNumber;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** What the journal has lately said of each systemd unit. It stays empty where the journal is not followed. Thread-safe. */
public final class UnitJournal {
    // The ids of systemd's message catalogue.
    private static final String STARTING = "7d4958e842da4a758f6c1cdc7b36dcc5";
    private static final String STARTED = "39f53479d3a045ac8e11786248231fbf";
    static final String STOPPING = "de5b426a63be47a7b6ac3eaac82e2f6f";
    static final String STOPPED = "9d1aaa27d60140bd96365438aad20286";
    static final String FAILED = "d9b373ed55a64feb8242e02dbe79a49c";

    private static final long BURST_MILLIS = 10_000;
    private static final int REMEMBERED_MAX = 1_024;

    private static final int ERRORS_MAX = 16;

    /** Whatever a script prints has the priority "info". These words report an error, and are seldom part of a total or a file's name. */
    private static final Pattern ERROR = Pattern.compile(
            "(?i)(?<![\\w/.-])(?<!\\b(?:no|0|without) )(?:error|fatal|panic)(?:]|:(?! *0\\b)| (?!0\\b|log))"
                    + "|\\b(?:cannot|can't|could not|couldn't|unable to|failed to) |permission denied|access denied|no space left"
                    + "|no such file|command not found|: not found|connection refused|traceback \\(most");

    private record Failure(String unit, long atMillis) {}

    private final LastLines lines = new LastLines();
    private final LastLines errors = new LastLines(ERRORS_MAX);
    private Set<String> jobs = Set.of();
    private boolean jobActivity;
    private final Set<String> stopped = new LinkedHashSet<>();
    private final Set<String> cancelled = new LinkedHashSet<>();
    private final Map<String, Long> forcedMillis = new LinkedHashMap<>();
    private final Deque<Failure> failures = new ArrayDeque<>();

    public synchronized void add(List<LogEntry> entries) {
        for (LogEntry entry : entries) {
            List<KeyValue> attributes = entry.log().getAttributesList();
            String unit = Attributes.text(attributes, "systemd.unit");
            if (unit.isEmpty()) {
                continue;
            }
            if (Attributes.text(attributes, "process.pid").equals("1")) {
                jobActivity |= jobs.contains(unit);
                addEvent(
                        unit,
                        Attributes.text(attributes, "journal.message_id"),
                        entry.log().getTimeUnixNano() / 1_000_000);
            } else {
                lines.add(unit, entry);
                if (jobs.contains(unit) && isError(entry)) {
                    errors.add(unit, entry);
                }
                if (unit.equals("docker.service")) {
                    addContainerStop(
                            entry.log().getBody().getStringValue() + " " + Attributes.text(attributes, "container"),
                            entry.log().getTimeUnixNano() / 1_000_000);
                }
            }
        }
    }

    public void forget(LogSelection deleted) {
        lines.forget(deleted);
        errors.forget(deleted);
    }

    private static boolean isError(LogEntry entry) {
        return entry.log().getSeverityNumberValue() >= SeverityNumber.SEVERITY_NUMBER_ERROR_VALUE
                || ERROR.matcher(Escape.truncate(entry.log().getBody().getStringValue(), 500))
                        .find();
    }

    /** Keeps the errors of these services from now on. */
    synchronized void watchJobs(Set<String> services) {
        jobs = Set.copyOf(services);
    }

    /** Whether one of those services has started or ended since the last call. */
    synchronized boolean takeJobActivity() {
        boolean any = jobActivity;
        jobActivity = false;
        return any;
    }

    /** The last errors that such a service logged between two times. */
    List<String> errors(String service, long fromMillis, long toMillis) {
        return errors.between(service, fromMillis, toMillis);
    }

    /** Docker logs that it kills a container whose time to stop is up. */
    private void addContainerStop(String line, long atMillis) {
        if (line.contains("failed to exit within")) {
            forcedMillis.put(Scope.of(line, 0).container(), atMillis);
            forcedMillis.keySet().removeIf(id -> id.isEmpty() || forcedMillis.size() > REMEMBERED_MAX);
        }
    }

    /** Whether a planned stop of a container has ended in SIGKILL since then. */
    synchronized boolean wasForcedToStop(String container, long sinceMillis) {
        return forcedMillis.getOrDefault(container, Long.MIN_VALUE) >= sinceMillis;
    }

    synchronized void addEvent(String unit, String messageId, long atMillis) {
        if (messageId.equals(STARTING) || messageId.equals(STARTED)) {
            stopped.remove(unit);
        } else if (messageId.equals(STOPPING)) {
            stopped.add(unit);
        } else if (messageId.equals(FAILED) && !stopped.contains(unit)) {
            failures.add(new Failure(unit, atMillis));
        }
        if (messageId.equals(STOPPED)) {
            cancelled.add(unit);
        } else if (List.of(STARTING, STARTED, FAILED).contains(messageId)) {
            cancelled.remove(unit);
        }
        if (cancelled.size() > REMEMBERED_MAX) {
            cancelled.remove(cancelled.iterator().next());
        }
        if (stopped.size() > REMEMBERED_MAX) {
            stopped.remove(stopped.iterator().next());
        }
        if (failures.size() > REMEMBERED_MAX) {
            failures.remove();
        }
    }

    /** Whether systemd was told to stop it since it last started. How its processes then ended does not matter. */
    synchronized boolean wasStopped(String unit) {
        return stopped.contains(unit);
    }

    /** Whether a stop ended its last run. For a unit that was still starting, systemd logs the failure first, and only then the stop. */
    synchronized boolean wasCancelled(String unit) {
        return cancelled.contains(unit);
    }

    synchronized long failuresSince(String unit, long millis) {
        return failures.stream()
                .filter(each -> each.atMillis() >= millis && each.unit().equals(unit))
                .count();
    }

    /** Whether its failures since then are more than one burst. */
    synchronized boolean failedAgainSince(String unit, long millis) {
        return failures.stream()
                .filter(each -> each.atMillis() >= millis && each.unit().equals(unit))
                .findFirst()
                .filter(first -> failuresSince(unit, first.atMillis() + BURST_MILLIS) > 0)
                .isPresent();
    }

    List<String> lastLines(String unit) {
        return lines.of(unit);
    }
}
