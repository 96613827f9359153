package io.gossamer.logs.logql;

import io.gossamer.logs.push.LokiPush;
import io.gossamer.promql.model.Labels;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.internal.FollowedLines;
import io.gossamer.storage.trace.internal.LogText;
import io.gossamer.telemetry.attributes.LogAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The records of one origin on one node.
 *
 * @param labels the resource's attributes, and {@code node} unless the resource has its own
 * @param lacksLines see {@link FollowedLines#lackLines}
 * @param ownLabels the labels that no sender chose, and which therefore give way to a line's fields
 */
public record LogStream(Origin origin, Labels labels, boolean lacksLines, Set<String> ownLabels) {
    public static final String SERVICE = "service_name";
    public static final String NODE = "node";

    public static LogStream of(Origin origin, String holder) {
        Map<String, String> labels = new HashMap<>();
        origin.resource()
                .getAttributesList()
                .forEach(
                        each -> labels.putIfAbsent(LogText.labelName(each.getKey()), Attributes.text(each.getValue())));
        labels.put(SERVICE, origin.service());
        Set<String> own = new HashSet<>(labels.containsKey(NODE) ? Set.of() : Set.of(NODE));
        labels.putIfAbsent(NODE, origin.node().isEmpty() ? holder : origin.node());
        String file = Attributes.text(origin.resource().getAttributesList(), LogAttributes.FILE);
        // Dashboards that were made for Promtail use this name.
        labels.putIfAbsent("filename", file);
        boolean followed = FollowedLines.areFrom(origin);
        if (followed || !file.isEmpty()) {
            own.addAll(List.of("filename", "host_name"));
        }
        return new LogStream(origin, Labels.of(labels), FollowedLines.lackLines(origin), own);
    }

    boolean isFollowed() {
        return FollowedLines.areFrom(origin);
    }

    boolean isPushed() {
        return origin.scope().getName().equals(LokiPush.SCOPE);
    }

    /** A shipper's stream is one series, whichever nodes received it. */
    Labels seriesLabels() {
        return isPushed() && ownLabels.contains(NODE) ? labels.filter(name -> !name.equals(NODE)) : labels;
    }
}
