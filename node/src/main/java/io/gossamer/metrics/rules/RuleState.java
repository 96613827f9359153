package io.gossamer.metrics.rules;

import io.gossamer.promql.model.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the leader knows of one rule. Written by its group's evaluation, and read by any thread. */
final class RuleState {
    final RuleGroup group;
    final Rule rule;

    /** Changes with what the rule reads. */
    final long version;

    /** The recording rules whose series it reads. */
    final List<RuleState> inputs = new ArrayList<>();

    /** Null until the alerts of earlier leaders have been taken over. */
    volatile @Nullable Map<String, ActiveAlert> alerts;

    /** Whether two nodes held series of one partition at the last evaluation; null before the first. */
    volatile @Nullable Boolean shared;

    /** The nodes that a recorded result rests on, besides the one that stores it. */
    volatile Set<Long> sources = Set.of();

    volatile Holdings holdings = Holdings.UNKNOWN;

    /** Of the last evaluation. */
    volatile @Nullable BlindSpots blindSpots;

    volatile String error = "";
    volatile String warning = "";

    /** Firing alerts for which the replicated state has no room. */
    volatile int withoutRoom;

    RuleState(RuleGroup group, Rule rule, @Nullable RuleState before) {
        this.group = group;
        this.rule = rule;
        version = Labels.fingerprint(rule.id(), rule.describe());
        if (before != null) {
            alerts = before.alerts;
            holdings = before.version == version ? before.holdings : Holdings.UNKNOWN;
        }
    }

    Map<String, ActiveAlert> alerts() {
        return Objects.requireNonNullElse(alerts, Map.of());
    }

    boolean isBlind() {
        return Optional.ofNullable(blindSpots).filter(BlindSpots::isBlind).isPresent();
    }

    boolean isSplittable() {
        return rule.telemetry().isEmpty() && !rule.partition().isEmpty();
    }

    boolean isPerNode() {
        return isSplittable() && !Boolean.TRUE.equals(shared);
    }
}
