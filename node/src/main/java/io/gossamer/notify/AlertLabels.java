package io.gossamer.notify;

import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.AlertRecordOrBuilder;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** The labels that matchers see: an alert's own, plus {@code rule}, its alias {@code alertname}, {@code severity} and {@code id}. */
@NullMarked
public final class AlertLabels {
    private AlertLabels() {}

    public static SortedMap<String, String> of(AlertRecordOrBuilder alert) {
        return of(alert.getLabelsMap(), alert.getRule(), alert.getSeverity(), alert.getId());
    }

    public static SortedMap<String, String> of(AlertNotification alert) {
        return of(alert.getLabelsMap(), alert.getRule(), alert.getSeverity(), alert.getAlertId());
    }

    private static SortedMap<String, String> of(Map<String, String> own, String rule, String severity, String id) {
        SortedMap<String, String> labels = new TreeMap<>(own);
        labels.put("rule", rule);
        labels.put("alertname", rule);
        labels.put("severity", severity);
        labels.put("id", id);
        return labels;
    }
}
