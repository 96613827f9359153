package io.gossamer.diagnosis.source;

import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.inventory.HostRule;
import io.gossamer.inventory.LastLines;
import io.gossamer.proto.HostCondition;
import io.gossamer.text.ErrorMeaning;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Adds to the alert about a crashed program the error with which its end began. Its last line often only says that it gives up. For one thread. */
public final class ExitReasons {
    private static final long RECENT_MILLIS = 30_000;
    private static final int LENGTH_MAX = 240;
    private static final Pattern EXCEPTION = Pattern.compile("\\w(Error|Exception)\\b");
    private static final Pattern STOPPING =
            Pattern.compile("(?i)interrupt|SystemExit|SignalException|sigterm|shutdown");

    private final LogSource logs;
    /** By the id of each current condition; empty if no error came before it. */
    private final Map<String, Optional<String>> reasons = new HashMap<>();

    public ExitReasons(LogSource logs) {
        this.logs = logs;
    }

    public List<HostCondition> addTo(List<HostCondition> conditions, long nowMillis) {
        reasons.keySet().retainAll(conditions.stream().map(HostCondition::getId).toList());
        return conditions.stream()
                .map(each -> List.of(
                                        HostRule.PROGRAM_DOWN.label(),
                                        HostRule.PROGRAM_CRASH_LOOP.label(),
                                        HostRule.PROGRAM_EXITED.label())
                                .contains(each.getRule())
                        ? explained(each, nowMillis)
                        : each)
                .toList();
    }

    /** Whether a program's last words were a new error, other than those that a planned stop causes. Thread-safe. */
    public boolean endedWithError(String program, long lastRanMillis) {
        return newError(program, lastRanMillis - CauseThresholds.QUIET_MILLIS / 4)
                .filter(reason -> !STOPPING.matcher(reason).find()
                        && !ErrorMeaning.isAny(reason, ErrorMeaning.CANCELLED, ErrorMeaning.DISCONNECTED))
                .isPresent();
    }

    private HostCondition explained(HostCondition crash, long nowMillis) {
        String[] parts = crash.getSummary().split(LastLines.LEAD_IN, 2);
        return reasons.computeIfAbsent(
                        crash.getId(),
                        id -> newError(crash.getLabelsOrDefault("program", ""), nowMillis - RECENT_MILLIS))
                .filter(reason -> !parts[0].contains("\"")
                        && (parts.length == 1 || (isException(reason) && !isException(parts[1]))))
                .map(reason -> crash.toBuilder()
                        .setSummary(Phrases.shorten(parts[0] + "; it logged " + Phrases.quote(reason), LENGTH_MAX))
                        .build())
                .orElse(crash);
    }

    private Optional<String> newError(String program, long sinceMillis) {
        List<Observation> errors = new ArrayList<>();
        Entity crashed = Entity.instance("", program);
        logs.forEachPattern(sinceMillis, pattern -> {
            Timeline lines = pattern.timeline();
            if (lines.usualRate(0, sinceMillis) == 0
                    && Topology.isNamed(crashed, Entity.instance("", pattern.program()))) {
                errors.add(Observation.of(crashed, pattern.kind(), lines.firstSince(sinceMillis), lines.lastMillis())
                        .quoting(pattern.quotation()));
            }
        });
        errors.removeIf(each -> each.is(Observation.Kind.WARNING, Observation.Kind.DOUBTFUL));
        long lastMillis =
                errors.stream().mapToLong(Observation::lastMillis).max().orElse(0);
        // An error that had stopped before the last ones came is of an earlier fault.
        return errors.stream()
                .filter(each -> lastMillis - each.lastMillis() <= CauseThresholds.QUIET_MILLIS)
                .min(Comparator.comparing((Observation each) -> !isException(each.quotation()))
                        .thenComparingLong(Observation::onsetMillis))
                .map(Observation::quotation);
    }

    private static boolean isException(String message) {
        return EXCEPTION.matcher(message).find();
    }
}
