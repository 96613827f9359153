package io.gossamer.host.resources;

import io.gossamer.host.alerts.HostAlertsModule;
import io.gossamer.inventory.HostRule;
import io.gossamer.proto.HostCondition;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The conditions of one host: how long each has held, and which are raised. For one thread. */
public final class Conditions {
    private static final class Entry {
        long sinceNanos;

        @Nullable
        HostCondition raised;

        boolean seen = true;
        /** An alert from before a restart has until then to show itself again. */
        long resumedUntilNanos;

        String resumedSummary = "";
    }

    /** Some evidence takes two samples or a window of probes to arrive. */
    private static final long RESUME_NANOS = Duration.ofSeconds(45).toNanos();

    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private long nowNanos;

    /** Starts a round, in which {@link #holds} must be called for all that is still true. */
    void begin(long nanos) {
        nowNanos = nanos;
        entries.values().forEach(entry -> entry.seen = false);
    }

    /** Raises a condition once it has held for long enough. Its labels stay as they were first raised. */
    public void holds(HostRule rule, String id, double sustainSeconds, Supplier<HostCondition.Builder> describe) {
        Entry entry = entry(rule.label(), id);
        entry.seen = true;
        if (entry.raised != null) {
            entry.raised = entry.raised.toBuilder()
                    .setSummary(describe.get().getSummary())
                    .build();
        } else if (nowNanos - entry.sinceNanos >= sustainSeconds * 1e9) {
            entry.raised = describe.get().build();
        }
    }

    /** Keeps a raised condition as it is, because its evidence is missing. */
    public void keep(HostRule rule, String id) {
        if (isRaised(rule, id)) {
            entry(rule.label(), id).seen = true;
        }
    }

    private Entry entry(String rule, String id) {
        return entries.computeIfAbsent(rule + " " + id, key -> {
            Entry entry = new Entry();
            entry.sinceNanos = nowNanos;
            entry.resumedUntilNanos = nowNanos;
            return entry;
        });
    }

    boolean isRaised(HostRule rule, String id) {
        Entry entry = entries.get(rule.label() + " " + id);
        return entry != null && entry.raised != null;
    }

    /** What a raised condition said before this daemon started. Empty if it is not that old. */
    String resumedSummary(HostRule rule, String id) {
        Entry entry = entries.get(rule.label() + " " + id);
        return entry == null ? "" : entry.resumedSummary;
    }

    /** When a condition began to hold. */
    long onsetNanos(HostCondition condition) {
        return Objects.requireNonNull(entries.get(condition.getRule() + " " + condition.getId())).sinceNanos;
    }

    void resume(HostCondition alert, long nanos) {
        nowNanos = nanos;
        Entry entry = entry(alert.getRule(), alert.getId());
        HostCondition.Builder own = alert.toBuilder().clearLabels();
        Stream.of("mount", "program", HostRule.PROGRAMS_LABEL, HostAlertsModule.DATA_DIRECTORY_LABEL)
                .filter(alert::containsLabels)
                .forEach(name -> own.putLabels(name, alert.getLabelsOrThrow(name)));
        entry.raised = own.build();
        entry.sinceNanos = nanos - Duration.ofDays(1).toNanos();
        entry.resumedUntilNanos = nanos + RESUME_NANOS;
        entry.resumedSummary = alert.getSummary();
    }

    /** Ends the round and returns what is raised. */
    List<HostCondition> end() {
        entries.values().removeIf(entry -> !entry.seen && nowNanos - entry.resumedUntilNanos >= 0);
        return entries.values().stream()
                .map(entry -> entry.raised)
                .filter(Objects::nonNull)
                .toList();
    }
}
