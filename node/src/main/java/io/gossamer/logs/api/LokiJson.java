package io.gossamer.logs.api;

import com.google.protobuf.util.Timestamps;
import io.gossamer.logs.query.LogMapper;
import io.gossamer.promql.api.ApiJson;
import io.gossamer.promql.model.Labels;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.QueryCoverage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/** Writes the parts of Loki's replies that Prometheus' replies do not have. */
final class LokiJson {
    static final String CATEGORIZE = "categorize-labels";

    private LokiJson() {}

    static List<String> warnings(QueryCoverage coverage) {
        return Stream.concat(
                        coverage.getMissingList().stream().map(each -> missing(each.getNode(), each.getReason())),
                        coverage.getWarningsList().stream())
                .toList();
    }

    static String missing(String node, String reason) {
        return "the logs of node " + node + " are missing: " + reason;
    }

    static void writeLabels(JsonGenerator json, String field, Map<String, String> labels) {
        json.writeName(field);
        ApiJson.writeObject(json, List.of(Labels.of(labels).toArray()));
    }

    /** Writes a field of streams. Each keeps the order of its lines. */
    static void writeStreams(JsonGenerator json, String field, List<AppLog> logs, boolean categorized) {
        Map<Map<String, String>, List<AppLog>> streams = new LinkedHashMap<>();
        for (AppLog log : logs) {
            Map<String, String> labels = new HashMap<>(log.getStreamMap());
            if (!categorized) {
                labels.putAll(log.getMetadataMap());
                labels.putAll(log.getExtractedMap());
            }
            streams.computeIfAbsent(labels, first -> new ArrayList<>()).add(log);
        }
        if (categorized) {
            json.writeName("encodingFlags");
            ApiJson.writeStrings(json, List.of(CATEGORIZE));
        }
        json.writeArrayPropertyStart(field);
        for (Map.Entry<Map<String, String>, List<AppLog>> stream : streams.entrySet()) {
            json.writeStartObject();
            writeLabels(json, "stream", stream.getKey());
            json.writeArrayPropertyStart("values");
            for (AppLog log : stream.getValue()) {
                writeEntry(json, log, categorized);
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void writeEntry(JsonGenerator json, AppLog log, boolean categorized) {
        json.writeStartArray();
        json.writeString(Long.toString(Timestamps.toNanos(log.getTime())));
        json.writeString(LogMapper.line(log));
        if (categorized) {
            json.writeStartObject();
            writeLabels(json, "structuredMetadata", log.getMetadataMap());
            writeLabels(json, "parsed", log.getExtractedMap());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
