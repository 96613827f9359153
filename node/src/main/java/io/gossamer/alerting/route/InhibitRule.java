package io.gossamer.alerting.route;

import io.gossamer.alerting.match.Matchers;
import java.util.List;
import java.util.Map;

/** While an alert that matches {@code source} fires, those that match {@code target} and agree with it in {@code equal} notify nobody. */
public record InhibitRule(Matchers source, Matchers target, List<String> equal) {

    /** The values that a source and its targets share. A missing label equals "". */
    public List<String> key(Map<String, String> labels) {
        return equal.stream().map(name -> labels.getOrDefault(name, "")).toList();
    }
}
