package io.gossamer.detect;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * How the findings of a contributed {@link Detector} become alerts.
 *
 * @param holdFor how long a finding must last before its alert fires
 * @param keepFiringFor how long it must be over before the alert resolves
 * @param parameters thresholds to show in {@code gossamer rules}
 */
public record RuleDefinition(
        String severity, Duration holdFor, Duration keepFiringFor, Map<String, Double> parameters, String help) {
    /** A warning that fires after 30 s and resolves 60 s after it is over. */
    public static final RuleDefinition DEFAULT = new RuleDefinition(
            "warning", Duration.ofSeconds(30), Duration.ofSeconds(60), Map.of(), "Provided by a plug-in");

    public RuleDefinition {
        if (holdFor.isNegative() || keepFiringFor.isNegative()) {
            throw new IllegalArgumentException("Rule durations must not be negative");
        }
        parameters = Collections.unmodifiableMap(new TreeMap<>(parameters));
    }
}
