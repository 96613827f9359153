package io.gossamer.metrics.rules;

import com.google.protobuf.TextFormat;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.template.Template;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.text.Durations;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A recording or alerting rule.
 *
 * @param id survives changes of the query and its timing, so that the rule's alerts do too
 * @param telemetry if present, the query reads its result in place of stored series
 */
record Rule(
        String id,
        String name,
        boolean records,
        RuleQuery query,
        Optional<TelemetryQuery> telemetry,
        Duration holdFor,
        Duration keepFiringFor,
        Map<String, Text> labels,
        Map<String, Text> annotations) {

    static final String ALERTS = "ALERTS";

    /** The value of a label or annotation. A recording rule uses it as it was written. */
    record Text(String written, Template template) {
        static Text of(String written, Labels external) {
            return new Text(written, Template.parse(written, external));
        }
    }

    /** A LogQL metric query, or else a TraceQL metrics query or a filter of logs over the window before each evaluation. */
    record TelemetryQuery(String traceQl, String logQl, SearchLogsRequest logs, Duration window) {
        boolean countsLogs() {
            return traceQl.isEmpty() && logQl.isEmpty();
        }
    }

    static String id(String... identity) {
        return Long.toHexString(Labels.fingerprint(identity));
    }

    static Map<String, String> written(Map<String, Text> texts) {
        Map<String, String> written = new TreeMap<>();
        texts.forEach((name, text) -> written.put(name, text.written()));
        return written;
    }

    /** The name of the series that it writes. */
    String output() {
        return records ? name : ALERTS;
    }

    /** The labels that a recording rule sets. */
    Map<String, String> recordedLabels() {
        Map<String, String> all = written(labels);
        all.put(Labels.NAME, name);
        return all;
    }

    /** The labels of the alert for a series of the result. */
    Labels alertLabels(Template.Sample sample, Template.Context queries) {
        Map<String, String> all = sample.labels().withoutMetadata().toMap();
        all.putAll(expand(labels, sample, queries));
        all.put("alertname", name);
        return Labels.of(all);
    }

    static Map<String, String> expand(Map<String, Text> texts, Template.Sample sample, Template.Context queries) {
        Map<String, String> expanded = new TreeMap<>();
        texts.forEach((name, text) -> expanded.put(name, text.template().expand(sample, queries)));
        return expanded;
    }

    /** What it reads, on one line. */
    String describe() {
        String source = telemetry
                .map(read -> !read.logQl().isEmpty()
                        ? read.logQl() + "; "
                        : (read.countsLogs()
                                        ? "logs {"
                                                + TextFormat.printer()
                                                        .emittingSingleLine(true)
                                                        .printToString(read.logs())
                                                        .strip()
                                                + "}"
                                        : read.traceQl())
                                + " over " + Durations.format(read.window()) + "; ")
                .orElse("");
        return (source + query.text()).replaceAll("\\s*\\n\\s*", " ");
    }

    /** A label whose values each give a separate part of the result, or empty. */
    String partition() {
        return query.partitions().stream()
                .filter(label -> !(records && labels.containsKey(label)))
                .filter(label -> telemetry
                        .map(source -> source.countsLogs() && label.equals("node"))
                        .orElse(true))
                .findFirst()
                .orElse("");
    }

    /** The label by which nodes say what data they hold: the partition, or else one that the rule aggregates by. */
    String scope() {
        return partition().isEmpty() && telemetry.isEmpty() ? query.groupLabel() : partition();
    }
}
