package io.gossamer.logs.logql;

import io.gossamer.promql.model.Labels;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.internal.LogText;
import io.gossamer.telemetry.attributes.LogAttributes;
import java.util.HashMap;
import java.util.Map;

/**
 * The records of one origin on one node.
 *
 * @param labels the resource's attributes, and {@code node} unless the resource has its own
 * @param isFile whether a daemon read the records from a file, so that their attributes were part of the line
 */
public record LogStream(Origin origin, Labels labels, boolean isFile) {
    public static final String SERVICE = "service_name";

    public static LogStream of(Origin origin, String holder) {
        Map<String, String> labels = new HashMap<>();
        origin.resource()
                .getAttributesList()
                .forEach(
                        each -> labels.putIfAbsent(LogText.labelName(each.getKey()), Attributes.text(each.getValue())));
        labels.put(SERVICE, origin.service());
        labels.putIfAbsent("node", origin.node().isEmpty() ? holder : origin.node());
        String file = Attributes.text(origin.resource().getAttributesList(), LogAttributes.FILE);
        // Dashboards that were made for Promtail use this name.
        labels.putIfAbsent("filename", file);
        return new LogStream(origin, Labels.of(labels), !file.isEmpty());
    }
}
