package io.gossamer.logs.api;

import io.gossamer.core.http.message.HttpReply;
import io.gossamer.logs.logql.Conversion;
import io.gossamer.logs.logql.LogLimits;
import io.gossamer.logs.logql.LogPipeline;
import io.gossamer.logs.query.LogMapper;
import io.gossamer.logs.query.LogQueries;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.api.ApiJson;
import io.gossamer.promql.api.ApiParameters;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Matcher;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.ValueType;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.SearchLogsReply;
import io.gossamer.proto.SearchLogsRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The endpoints of Loki's API that list labels, streams, fields and sizes. */
record LokiListings(LogQueries queries) {
    private static final Duration USUAL_RANGE = Duration.ofHours(6);
    private static final String COUNT = "count_over_time";
    private static final String BYTES = "bytes_over_time";
    private static final int SELECTORS_MAX = 16;

    private static SearchLogsRequest filter(LokiRequest request, String moreStages) {
        return request.search(
                        LogPipeline.parse(request.parameters().text("query").orElse("{}")) + moreStages, USUAL_RANGE)
                .build();
    }

    HttpReply labels(LokiRequest request) {
        return ofStreams(request, labels -> labels.toMap().keySet().stream());
    }

    HttpReply values(LokiRequest request) {
        return ofStreams(request, labels -> Stream.of(labels.get(request.call().variable("name"))));
    }

    private HttpReply ofStreams(LokiRequest request, Function<Labels, Stream<String>> texts) {
        LogQueries.Totals streams = queries.totals(COUNT, filter(request, ""), List.of());
        List<String> all = streams.bySeries().keySet().stream()
                .flatMap(texts)
                .filter(text -> !text.isEmpty())
                .distinct()
                .sorted()
                .toList();
        return ApiJson.success(
                json -> ApiJson.writeStrings(json, all), LokiJson.warnings(streams.coverage()), List.of());
    }

    HttpReply series(LokiRequest request) {
        List<String> selectors = Stream.of("match[]", "match")
                .flatMap(name -> request.parameters().all(name).stream())
                .toList();
        if (selectors.size() > SELECTORS_MAX) {
            throw ApiParameters.invalid("match[]", "give at most " + SELECTORS_MAX + " selectors");
        }
        Set<Labels> streams = new TreeSet<>();
        Set<String> warnings = new TreeSet<>();
        for (String selector : selectors.isEmpty() ? List.of("{}") : selectors) {
            LogQueries.Totals found =
                    queries.totals(COUNT, request.search(selector, USUAL_RANGE).build(), List.of());
            streams.addAll(found.bySeries().keySet());
            warnings.addAll(LokiJson.warnings(found.coverage()));
        }
        return ApiJson.success(
                json -> {
                    json.writeStartArray();
                    for (Labels stream : streams) {
                        ApiJson.writeObject(json, List.of(stream.toArray()));
                    }
                    json.writeEndArray();
                },
                List.copyOf(warnings),
                List.of());
    }

    /** The store has no chunks. */
    HttpReply stats(LokiRequest request) {
        LogQueries.Totals sizes = queries.totals(BYTES, filter(request, ""), List.of());
        return ApiJson.reply(200, json -> {
            json.writeNumberProperty("streams", sizes.bySeries().size());
            json.writeNumberProperty("chunks", 0);
            json.writeNumberProperty("entries", sizes.records());
            json.writeNumberProperty(
                    "bytes",
                    sizes.bySeries().values().stream()
                            .mapToLong(Long::longValue)
                            .sum());
            ApiJson.writeIfAny(json, "warnings", LokiJson.warnings(sizes.coverage()));
        });
    }

    HttpReply volume(LokiRequest request) {
        if (!request.parameters().text("aggregateBy").orElse("series").equals("series")) {
            throw ApiParameters.invalid("aggregateBy", "only series is supported");
        }
        List<String> by = request.parameters()
                .text("targetLabels")
                .map(names -> List.of(names.split(",")))
                .orElseGet(() -> LogPipeline.parse(request.query()).matchers().stream()
                        .map(Matcher::name)
                        .toList());
        int limit = request.count("limit", 100, LogLimits.LINES_MAX);
        LogQueries.Totals sizes = queries.totals(BYTES, filter(request, ""), by);
        long time = request.range(USUAL_RANGE).endMillis();
        List<QueryResult.Series> series = new ArrayList<>();
        for (Map.Entry<Labels, Long> size : sizes.largestFirst()) {
            if (request.parameters().text("targetLabels").isPresent()
                    && by.stream().anyMatch(name -> size.getKey().get(name).isEmpty())) {
                continue;
            }
            Samples sample = new Samples();
            sample.add(time, size.getValue().doubleValue());
            series.add(new QueryResult.Series(size.getKey(), sample));
        }
        QueryResult result = new QueryResult(ValueType.VECTOR, series, "", List.of(), List.of(), Map.of());
        return ApiJson.success(
                json -> ApiJson.writeResult(json, result, limit, time), LokiJson.warnings(sizes.coverage()), List.of());
    }

    private record Field(Set<String> values, Set<String> parsers) {
        String type() {
            if (allAre(Conversion.NUMBER)) {
                return values.stream().allMatch(value -> value.matches("-?\\d{1,18}")) ? "int" : "float";
            }
            return allAre(Conversion.DURATION) ? "duration" : allAre(Conversion.SIZE) ? "bytes" : "string";
        }

        private boolean allAre(Conversion type) {
            return values.stream().allMatch(value -> type.parse(value).isPresent());
        }
    }

    /** The newest lines, with what both parsers find in them. */
    private SearchLogsReply sample(LokiRequest request) {
        return queries.collect(
                filter(request, " | json | logfmt --strict | drop __error__"),
                request.count("line_limit", 100, LogLimits.LINES_MAX));
    }

    private static Map<String, Field> fieldsOf(SearchLogsReply sample) {
        Map<String, Field> fields = new TreeMap<>();
        Function<String, Field> named =
                name -> fields.computeIfAbsent(name, first -> new Field(new TreeSet<>(), new TreeSet<>()));
        for (AppLog log : sample.getLogsList()) {
            log.getMetadataMap()
                    .forEach((name, value) -> named.apply(name).values().add(value));
            log.getExtractedMap().forEach((name, value) -> {
                if (!value.equals(LogMapper.line(log))) {
                    named.apply(name).values().add(value);
                    named.apply(name).parsers().add(LogMapper.line(log).startsWith("{") ? "json" : "logfmt");
                }
            });
        }
        return fields;
    }

    HttpReply fields(LokiRequest request) {
        int limit = request.count("limit", 1_000, LogLimits.LINES_MAX);
        SearchLogsReply sample = sample(request);
        return ApiJson.reply(200, json -> {
            json.writeArrayPropertyStart("fields");
            for (Map.Entry<String, Field> field :
                    fieldsOf(sample).entrySet().stream().limit(limit).toList()) {
                json.writeStartObject();
                json.writeStringProperty("label", field.getKey());
                json.writeStringProperty("type", field.getValue().type());
                json.writeNumberProperty(
                        "cardinality", field.getValue().values().size());
                ApiJson.writeIfAny(json, "parsers", List.copyOf(field.getValue().parsers()));
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeNumberProperty("limit", limit);
            ApiJson.writeIfAny(json, "warnings", LokiJson.warnings(sample.getCoverage()));
        });
    }

    HttpReply fieldValues(LokiRequest request) {
        int limit = request.count("limit", 1_000, LogLimits.LINES_MAX);
        SearchLogsReply sample = sample(request);
        Field field = fieldsOf(sample).get(request.call().variable("name"));
        return ApiJson.reply(200, json -> {
            json.writeName("values");
            ApiJson.writeStrings(
                    json,
                    field == null
                            ? List.of()
                            : field.values().stream().limit(limit).toList());
            ApiJson.writeIfAny(json, "warnings", LokiJson.warnings(sample.getCoverage()));
        });
    }
}
