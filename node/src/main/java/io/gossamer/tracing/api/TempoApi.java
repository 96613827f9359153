package io.gossamer.tracing.api;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Timestamps;
import io.gossamer.core.http.HttpRoutes;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.TempoTagValuesReply;
import io.gossamer.proto.TempoTagValuesV1Reply;
import io.gossamer.proto.TempoTagsReply;
import io.gossamer.proto.TempoTagsV1Reply;
import io.gossamer.proto.TraceQlCompletionRequest;
import io.gossamer.proto.TraceQlFieldsReply;
import io.gossamer.proto.TraceQlReply;
import io.gossamer.proto.TraceQlRequest;
import io.gossamer.proto.TraceQlValuesReply;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.ChargedBuffer;
import io.gossamer.telemetry.query.QueryRoutes;
import io.gossamer.telemetry.query.ReadMemory;
import io.gossamer.telemetry.query.TraceIdParser;
import io.gossamer.text.Durations;
import io.gossamer.text.Escape;
import io.gossamer.traceql.Query;
import io.gossamer.traceql.TempoDialect;
import io.gossamer.tracing.query.AssembledTrace;
import io.gossamer.tracing.query.TraceFetcher;
import io.gossamer.tracing.query.TraceQlQueries;
import io.gossamer.tracing.query.TraceQueries;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Tempo's HTTP query API under {@code /tempo}. As in the Zipkin API, response headers name what a result leaves out. */
@NullMarked
final class TempoApi {
    private static final String PROTOBUF = "application/protobuf";
    private static final Pattern SCOPED_TAG =
            Pattern.compile("(span|resource|event|link|instrumentation|)\\.([^\"].*)", Pattern.DOTALL);
    private static final List<String> SCOPES =
            List.of("intrinsic", "resource", "span", "event", "link", "instrumentation");

    private final TraceQueries queries;
    private final TraceQlQueries traceQl;
    private final LongSupplier wallMillis;

    TempoApi(TraceQueries queries, TraceQlQueries traceQl, LongSupplier wallMillis) {
        this.queries = queries;
        this.traceQl = traceQl;
        this.wallMillis = wallMillis;
    }

    void register(HttpRoutes routes, QueryRoutes reads) {
        Map<String, Function<HttpCall, HttpReply>> endpoints = new LinkedHashMap<>();

        endpoints.put("search", this::search);
        endpoints.put("search/tags", this::tagsV1);
        endpoints.put("v2/search/tags", this::tags);
        // Keys such as app.kubernetes.io/name have a slash.
        endpoints.put("search/tag/{tag...}/values", this::valuesV1);
        endpoints.put("v2/search/tag/{tag...}/values", this::values);
        endpoints.put("metrics/query_range", call -> metrics(call, false));
        endpoints.put("metrics/query", call -> metrics(call, true));
        endpoints.forEach((path, endpoint) -> reads.addHttp("/tempo/api/" + path, ReadMemory.Lane.SPAN_SCAN, endpoint));
        reads.addHttp("/tempo/api/traces/{id}", ReadMemory.Lane.LOOKUP, call -> trace(call, false));
        reads.addHttp("/tempo/api/v2/traces/{id}", ReadMemory.Lane.LOOKUP, call -> trace(call, true));
        routes.get("/tempo/api/echo", Permission.READ, call -> HttpReply.text("echo"));
    }

    /** The range is ignored: the index finds a trace at any age. */
    private HttpReply trace(HttpCall call, boolean wrapped) {
        TraceId id = TraceIdParser.parse(call.variable("id"));
        return queries.run(run -> {
            AssembledTrace trace = TraceFetcher.one(run, id).orElseThrow(() -> TraceQueries.notFound(run, id));
            // Tempo's trace message and OTLP's have the same one field.
            TracesData data = TracesData.newBuilder()
                    .addAllResourceSpans(
                            Otlp.resourceSpans(TempoMapper.timed(TempoSpans.of(trace.records()), trace.startNanos(0))))
                    .build();
            String gaps = TempoMapper.gaps(run.coverage());
            boolean binary = call.header("accept").orElse("").contains("protobuf");
            ChargedBuffer body = new ChargedBuffer(run.memory());
            try {
                if (binary) {
                    writeTrace(data, wrapped, gaps, CodedOutputStream.newInstance(body));
                } else {
                    printTrace(data, wrapped, gaps, writer(body));
                }
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
            return ZipkinApi.reply(call, binary ? PROTOBUF : QueryRoutes.JSON, body.toByteArray(), run.coverage());
        });
    }

    /** The wrapper has the trace in field 1, a status in field 3, where 1 means partial, and a message in field 4. */
    private static void writeTrace(TracesData data, boolean wrapped, String gaps, CodedOutputStream out)
            throws IOException {
        if (wrapped) {
            out.writeMessage(1, data);
        } else {
            data.writeTo(out);
        }
        if (wrapped && !gaps.isEmpty()) {
            out.writeEnum(3, 1);
            out.writeString(4, gaps);
        }
        out.flush();
    }

    private static void printTrace(TracesData data, boolean wrapped, String gaps, Writer out) throws IOException {
        out.write(wrapped ? "{\"trace\":{\"resourceSpans\":[" : "{\"batches\":[");
        for (int i = 0; i < data.getResourceSpansCount(); i++) {
            out.write(i == 0 ? "" : ",");
            JsonFormat.printer().omittingInsignificantWhitespace().appendTo(data.getResourceSpans(i), out);
        }
        out.write(wrapped ? "]}" : "]");
        out.write(
                wrapped && !gaps.isEmpty()
                        ? ",\"status\":\"PARTIAL\",\"message\":" + HttpReply.quoted(gaps) + "}"
                        : "}");
        out.flush();
    }

    private HttpReply search(HttpCall call) {
        if (parameter(call, "q").isPresent() && parameter(call, "tags").isPresent()) {
            throw CallFailure.invalid("q and tags cannot be combined", "write the tags as conditions in q");
        }
        String query = parameter(call, "q")
                .or(() -> parameter(call, "tags").map(TempoTags::toTraceQl))
                .orElse("{}");
        if (!Query.parse(query).isSearch()) {
            throw CallFailure.invalid("this is a metrics query", "send it to /tempo/api/metrics/query_range");
        }
        for (Map.Entry<String, String> bound :
                List.of(Map.entry("minDuration", ">="), Map.entry("maxDuration", "<="))) {
            long nanos = Math.round(seconds(call, bound.getKey()) * 1e9);
            if (nanos > 0) {
                query = "{ trace:duration " + bound.getValue() + " " + nanos + "ns } | " + query;
            }
        }
        TraceQlRequest.Builder request = TraceQlRequest.newBuilder()
                .setQ(TempoDialect.translate(query))
                .setLimit(count(call, "limit", TraceQlQueries.LIMIT_MAX))
                .setSpansPerSet(count(call, "spss", TraceQlQueries.LIMIT_MAX))
                .setLookbackSeconds(seconds(call, "since"));
        time(call, "start").ifPresent(request::setStart);
        time(call, "end").ifPresent(request::setEnd);
        TraceQlReply reply = traceQl.run(request.build());
        QueryCoverage coverage = withCuts(reply.getCoverage(), call, TraceQlQueries.LIMIT_MAX, "limit", "spss");
        return json(call, TempoMapper.search(reply), coverage);
    }

    private HttpReply metrics(HttpCall call, boolean instant) {
        String query = parameter(call, "q").or(() -> parameter(call, "query")).orElse("");
        if (Query.parse(query).isSearch()) {
            throw CallFailure.invalid("the query has no metrics function", "end it with one such as | rate()");
        }
        Timestamp end = time(call, "end").orElseGet(() -> Timestamps.fromMillis(wallMillis.getAsLong()));
        double since = seconds(call, "since");
        Timestamp start = time(call, "start")
                .orElseGet(() -> end.toBuilder()
                        .setSeconds(end.getSeconds() - (since > 0 ? (long) since : 3_600))
                        .build());
        TraceQlRequest.Builder request = TraceQlRequest.newBuilder()
                .setQ(TempoDialect.translate(query))
                .setStart(start)
                .setEnd(end)
                .setInstant(instant)
                .setStepSeconds(seconds(call, "step"));
        if (instant || parameter(call, "exemplars").isPresent()) {
            request.setExemplars(instant ? 0 : count(call, "exemplars", TraceQlQueries.ITEMS_MAX));
        }
        TraceQlReply reply = traceQl.run(request.build());
        return json(
                call,
                instant ? TempoMapper.instant(reply) : TempoMapper.range(reply, end),
                withCuts(reply.getCoverage(), call, TraceQlQueries.ITEMS_MAX, "exemplars"));
    }

    private HttpReply tags(HttpCall call) {
        TraceQlFieldsReply fields = traceQl.fields(completion(call).build());
        TempoTagsReply.Builder reply = TempoTagsReply.newBuilder();
        for (String scope : scopes(call, SCOPES)) {
            reply.addScopesBuilder().setName(scope).addAllTags(keys(fields, List.of(scope)));
        }
        return json(call, reply.build(), fields.getCoverage());
    }

    private HttpReply tagsV1(HttpCall call) {
        TraceQlFieldsReply fields = traceQl.fields(completion(call).build());
        List<String> keys = keys(fields, scopes(call, List.of("resource", "span")));
        return json(call, TempoTagsV1Reply.newBuilder().addAllTagNames(keys).build(), fields.getCoverage());
    }

    private static List<String> scopes(HttpCall call, List<String> otherwise) {
        Optional<String> scope = parameter(call, "scope").filter(name -> !name.equals("none") && !name.equals("all"));
        if (scope.isPresent() && !SCOPES.contains(scope.get())) {
            throw CallFailure.invalid("unknown scope", "use one of " + String.join(", ", SCOPES));
        }
        return scope.map(List::of).orElse(otherwise);
    }

    private static List<String> keys(TraceQlFieldsReply fields, List<String> scopes) {
        return fields.getFieldsList().stream()
                .filter(field -> scopes.contains(field.getScope()))
                .map(TraceQlFieldsReply.Field::getKey)
                .distinct()
                .sorted()
                .toList();
    }

    private HttpReply values(HttpCall call) {
        String tag = call.variable("tag");
        TraceQlValuesReply values =
                traceQl.values(completion(call).setField(quoted(tag)).build());
        TempoTagValuesReply.Builder reply = TempoTagValuesReply.newBuilder();
        values.getValuesList()
                .forEach(value ->
                        reply.addTagValuesBuilder().setType(value.getType()).setValue(value.getText()));
        return json(call, reply.build(), values.getCoverage());
    }

    /** In the first version, a tag has no scope. */
    private HttpReply valuesV1(HttpCall call) {
        String tag = call.variable("tag");
        TraceQlValuesReply values = traceQl.values(completion(call)
                .setField(List.of("name", "status", "kind").contains(tag) ? tag : quoted("." + tag))
                .build());
        TempoTagValuesV1Reply.Builder reply = TempoTagValuesV1Reply.newBuilder();
        values.getValuesList().forEach(value -> reply.addTagValues(value.getText()));
        return json(call, reply.build(), values.getCoverage());
    }

    /** Clients join a scope and a key without quoting the key. */
    private static String quoted(String tag) {
        var scoped = SCOPED_TAG.matcher(tag);
        return scoped.matches() && !tag.contains("\"")
                ? scoped.group(1) + ".\"" + scoped.group(2).replace("\\", "\\\\") + "\""
                : tag;
    }

    private static TraceQlCompletionRequest.Builder completion(HttpCall call) {
        TraceQlCompletionRequest.Builder request = TraceQlCompletionRequest.newBuilder()
                .setQ(parameter(call, "q").orElse(""))
                .setLimit(count(call, "limit", TraceQlQueries.ITEMS_MAX));
        time(call, "start").ifPresent(request::setStart);
        time(call, "end").ifPresent(request::setEnd);
        return request;
    }

    private static Optional<String> parameter(HttpCall call, String name) {
        return call.parameter(name).filter(text -> !text.isBlank());
    }

    /** Zero if absent. Grafana's settings may ask for more than the limit, so a larger count is lowered to it. */
    private static int count(HttpCall call, String name, int most) {
        String text = parameter(call, name).orElse("0");
        if (!text.matches("\\d{1,18}")) {
            throw malformed(name, text, "a whole number");
        }
        return (int) Math.min(most, Long.parseLong(text));
    }

    /** Adds a warning for each of these parameters that {@link #count} has lowered. */
    private static QueryCoverage withCuts(QueryCoverage coverage, HttpCall call, int most, String... names) {
        QueryCoverage.Builder warned = coverage.toBuilder();
        for (String name : names) {
            if (count(call, name, Integer.MAX_VALUE) > most) {
                warned.addWarnings("The parameter " + name + " was lowered to its maximum of " + most + ".");
            }
        }
        return warned.build();
    }

    private static double seconds(HttpCall call, String name) {
        String text = parameter(call, name).orElse("0");
        try {
            Duration duration = Durations.parseOrSeconds(text);
            return duration.toNanos() / 1e9;
        } catch (IllegalArgumentException wrong) {
            throw malformed(name, text, "a duration such as 30s");
        }
    }

    /** Zero means no time. */
    private static Optional<Timestamp> time(HttpCall call, String name) {
        return parameter(call, name).filter(text -> !text.equals("0")).map(text -> {
            try {
                if (text.matches("\\d{1,10}(\\.\\d{1,9})?")) {
                    return Timestamps.fromMillis(Math.round(Double.parseDouble(text) * 1e3));
                }
                return text.matches("\\d{17,19}")
                        ? Timestamps.fromNanos(Long.parseLong(text))
                        : Timestamps.fromMillis(
                                OffsetDateTime.parse(text).toInstant().toEpochMilli());
            } catch (IllegalArgumentException | ArithmeticException | DateTimeParseException wrong) {
                throw malformed(name, text, "Unix seconds or nanoseconds, or RFC 3339");
            }
        });
    }

    private static CallFailure malformed(String name, String text, String expected) {
        return CallFailure.invalid(
                "'" + name + "' cannot be '" + Escape.truncate(text, 64) + "'", "expected " + expected);
    }

    private HttpReply json(HttpCall call, Message reply, QueryCoverage coverage) {
        return queries.memory().with(budget -> {
            ChargedBuffer body = new ChargedBuffer(budget);
            try (Writer text = writer(body)) {
                JsonFormat.printer()
                        .alwaysPrintFieldsWithNoPresence()
                        .omittingInsignificantWhitespace()
                        .appendTo(reply, text);
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
            return ZipkinApi.reply(call, QueryRoutes.JSON, body.toByteArray(), coverage);
        });
    }

    private static Writer writer(ChargedBuffer body) {
        return new BufferedWriter(new OutputStreamWriter(body, StandardCharsets.UTF_8));
    }
}
