package io.gossamer.tracing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.UnknownFieldSet;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Ids;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.telemetry.Fixtures;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests of Grafana's Tempo data source and of Traces Drilldown. Replies must have exactly the documented fields. */
@Tag("daemons")
class TempoApiTest {
    private static final String ROOTS = "nestedSetParent<0";

    private static EmbeddedNode node;
    private static String range;
    private static List<SpanRecord> failed;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        node = EmbeddedNode.start(directory, "a", Map.of());
        SpanRecord root = Fixtures.span(1, 1, false);
        SpanRecord child = new SpanRecord(
                root.origin(),
                Fixtures.span(1, 2, true).span().toBuilder()
                        .setParentSpanId(Ids.toBytes(1))
                        .addAttributes(Attributes.of("http status", 500))
                        .addAttributes(Attributes.of("k8s.io/name", "cart"))
                        .addAttributes(Attributes.of("a/b/c", "deep"))
                        .addEvents(Span.Event.newBuilder()
                                .setName("exception")
                                .addAttributes(Attributes.of("exception.message", "retrying"))
                                .addAttributes(Attributes.of("exception.type", "Busy")))
                        .addEvents(Span.Event.newBuilder()
                                .setName("exception")
                                .addAttributes(Attributes.of("exception.message", "boom")))
                        .build());
        failed = List.of(root, child);
        Fixtures.export(node, root, child, Fixtures.span(2, 1, false));
        long now = System.currentTimeMillis() / 60_000 * 60;
        range = "start=" + (now - 480) + "&end=" + (now + 120);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static HttpResponse<String> send(String path) throws Exception {
        return Fixtures.send(Fixtures.to(node, "/tempo/api/" + path));
    }

    private static JsonObject get(String path, String query, String... fields) throws Exception {
        HttpResponse<String> reply =
                send(path + (path.contains("?") ? "&" : "?") + range + "&q=" + URLEncoder.encode(query, UTF_8));
        assertThat(reply.statusCode()).as(reply.body()).isEqualTo(200);
        return object(JsonParser.parseString(reply.body()), fields);
    }

    private static JsonObject object(JsonElement element, String... fields) {
        assertThat(element.getAsJsonObject().keySet()).containsExactlyInAnyOrder(fields);
        return element.getAsJsonObject();
    }

    private static String pairs(JsonElement attributes) {
        return attributes.getAsJsonArray().asList().stream()
                .map(pair -> object(pair, "key", "value"))
                .map(pair -> pair.get("key").getAsString() + "="
                        + pair.get("value").toString().replaceAll("[{}\"]|Value", ""))
                .collect(Collectors.joining(" "));
    }

    @Test
    void aTraceIsServedAsProtobufOrJson() throws Exception {
        assertThat(send("echo").body()).isEqualTo("echo");
        byte[] wrapped = protobuf("v2/traces/1?" + range);
        assertThat(UnknownFieldSet.parseFrom(wrapped).asMap()).containsOnlyKeys(1);
        TracesData trace = TracesData.parseFrom(UnknownFieldSet.parseFrom(wrapped)
                .getField(1)
                .getLengthDelimitedList()
                .get(0));
        assertThat(Otlp.spans(trace.getResourceSpansList()))
                .map(SpanRecord::span)
                .containsExactlyElementsOf(failed.stream()
                        .map(record -> record.span().toBuilder()
                                .setStatus(record.span().getStatus())
                                .build())
                        .toList());
        assertThat(TracesData.parseFrom(protobuf("traces/00000000000000000000000000000001")))
                .isEqualTo(trace);
        assertThat(object(get("v2/traces/1", "", "trace").get("trace"), "resourceSpans")
                        .toString())
                .contains("boom");
        assertThat(get("traces/1", "", "batches").toString()).contains("boom");
        assertThat(send("v2/traces/ff").statusCode()).isEqualTo(404);
    }

    private static byte[] protobuf(String path) throws Exception {
        return Fixtures.HTTP
                .send(
                        Fixtures.to(node, "/tempo/api/" + path)
                                .header("Accept", "application/protobuf")
                                .build(),
                        HttpResponse.BodyHandlers.ofByteArray())
                .body();
    }

    private static List<String> firstSpanSet(String query) throws Exception {
        JsonArray traces =
                get("search?limit=200&spss=20", query, "traces", "metrics").getAsJsonArray("traces");
        JsonObject trace = traces.asList().stream()
                .map(each -> object(
                        each,
                        "traceID",
                        "rootServiceName",
                        "rootTraceName",
                        "startTimeUnixNano",
                        "durationMs",
                        "serviceStats",
                        "spanSet",
                        "spanSets"))
                .filter(each -> each.get("traceID").getAsString().endsWith("01"))
                .findFirst()
                .orElseThrow();
        assertThat(trace.get("serviceStats")).hasToString("{\"shop\":{\"spanCount\":2,\"errorCount\":1}}");
        return object(trace.getAsJsonArray("spanSets").get(0), "spans", "matched", "attributes")
                .getAsJsonArray("spans")
                .asList()
                .stream()
                .map(span -> pairs(object(span, "spanID", "name", "startTimeUnixNano", "durationNanos", "attributes")
                        .get("attributes")))
                .toList();
    }

    @Test
    void searchReturnsSpanSets() throws Exception {
        assertThat(firstSpanSet("{resource.service.name=\"shop\" && span.\"http status\">=500}"))
                .containsExactly("service.name=string:shop http status=int:500");
        assertThat(firstSpanSet("{true && status = error} | select(event.exception.message) with(most_recent=true)"))
                .containsExactly("status=string:error exception.message=string:boom");
        assertThat(firstSpanSet("({" + ROOTS + "} &>> {status = error}) || ({" + ROOTS
                        + "}) | select(status, nestedSetParent, nestedSetLeft, nestedSetRight)"))
                .containsExactly(
                        "nestedSetParent=int:-1 status=string:unset nestedSetLeft=int:1 nestedSetRight=int:4",
                        "nestedSetParent=int:1 status=string:error nestedSetLeft=int:2 nestedSetRight=int:3");
    }

    @Test
    void tagsAndValuesAreListed() throws Exception {
        assertThat(get("v2/search/tags?limit=5000", "", "scopes").toString())
                .contains(
                        "{\"name\":\"span\",\"tags\":[\"a/b/c\",\"http status\",\"k8s.io/name\"]}",
                        "{\"name\":\"resource\",\"tags\":[\"service.name\"",
                        "{\"name\":\"event\",\"tags\":[\"exception.message\",\"exception.type\"]}",
                        "\"rootServiceName\"");
        assertThat(get("v2/search/tag/span.http%20status/values", "{status=error}", "tagValues"))
                .hasToString("{\"tagValues\":[{\"type\":\"int\",\"value\":\"500\"}]}");
        assertThat(get("v2/search/tag/resource.service.name/values", "{resource.service.name=}", "tagValues")
                        .toString())
                .contains("{\"type\":\"string\",\"value\":\"shop\"}");
        assertThat(get("v2/search/tag/status/values", "", "tagValues").toString())
                .contains("{\"type\":\"keyword\",\"value\":\"error\"}");
        assertThat(get("v2/search/tag/span.k8s.io%2Fname/values", "", "tagValues")
                        .toString())
                .contains("cart");
        assertThat(get("search/tags", "", "tagNames").toString()).contains("\"http status\"");
        assertThat(get("search/tag/service.name/values", "", "tagValues")).hasToString("{\"tagValues\":[\"shop\"]}");
    }

    /** Each series as its labels and the sum of its samples. */
    private static List<String> series(String query) throws Exception {
        return get("metrics/query_range?step=60s&exemplars=10", query, "series", "metrics")
                .getAsJsonArray("series")
                .asList()
                .stream()
                .map(each -> object(each, "labels", "samples", "exemplars"))
                .map(series -> pairs(series.get("labels")) + " "
                        + (float) series.getAsJsonArray("samples").asList().stream()
                                .mapToDouble(sample -> object(sample, "timestampMs", "value")
                                        .get("value")
                                        .getAsDouble())
                                .sum())
                .toList();
    }

    @Test
    void drilldownsMetricsAreAnswered() throws Exception {
        assertThat(series("{" + ROOTS
                        + " && resource.service.name != nil} | rate() by(resource.service.name) with(sample=true)"))
                .containsExactly("resource.service.name=string:shop " + 2 / 60f);
        assertThat(series("{status=error} | quantile_over_time(duration, 0.9) by(name)"))
                .containsExactly("name=string:op p=double:0.9 1.0E-6");
        assertThat(series("{" + ROOTS + "} | histogram_over_time(duration) with(sample=true)"))
                .containsExactly("__bucket=double:1.024E-6 2.0");
        assertThat(series("{true} | compare({status = error})"))
                .contains(
                        "__meta_type=string:selection span.\"http status\"=int:500 1.0",
                        "__meta_type=string:baseline name=string:op 2.0",
                        "__meta_type=string:baseline_total name=string:nil 2.0",
                        "__meta_type=string:selection_total name=string:nil 1.0");

        JsonObject series = get("metrics/query_range", "{status=error} | rate()", "series", "metrics")
                .getAsJsonArray("series")
                .get(0)
                .getAsJsonObject();
        assertThat(pairs(object(series.getAsJsonArray("exemplars").get(0), "labels", "value", "timestampMs")
                        .get("labels")))
                .isEqualTo("trace:id=string:0000000000000001");
        JsonElement instant = get("metrics/query", "{} | count_over_time()", "series", "metrics")
                .getAsJsonArray("series")
                .get(0);
        assertThat(object(instant, "labels", "value").get("value").getAsDouble())
                .isEqualTo(3);
    }

    @Test
    void badRequestsAreRefused() throws Exception {
        for (String path : List.of(
                "search?q=%7B",
                "search?limit=-1",
                "search?start=soon",
                "search?tags=a%3D%22b",
                "search?tags=a%3Db&q=%7B%7D",
                "search?start=20&end=10",
                "search?q=%7B%7D%7Crate()",
                "metrics/query?q=%7B%7D",
                "metrics/query_range?q=%7B%7D%7Crate()&step=1ms",
                "v2/search/tags?scope=x",
                "v2/search/tag/nothing/values",
                "traces/xyz")) {
            assertThat(send(path).statusCode()).as(path).isEqualTo(400);
        }
    }

    @Test
    void aTagMayHaveSeveralSlashes() throws Exception {
        assertThat(get("v2/search/tag/span.a/b/c/values", "", "tagValues").toString())
                .contains("deep");
        assertThat(get("search/tag/a%2Fb%2Fc/values", "", "tagValues").toString())
                .contains("deep");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            tags=service.name%3DSHO; 2
            tags=k8s.io/name%3D%22car%22+error%3Dtrue; 1
            tags=k8s.io/name%3Dc.rt; 0
            tags=root.name%3Dop+a/b/c; 1
            minDuration=1ns&maxDuration=1h; 2
            minDuration=1h&tags=name%3Dop; 0
            maxDuration=1ns; 0
            """)
    void searchTakesTagsAndDurations(String parameters, int traces) throws Exception {
        assertThat(get("search?" + parameters, "", "traces", "metrics").getAsJsonArray("traces"))
                .hasSize(traces);
    }

    @Test
    void aLimitThatIsLoweredIsAWarning() throws Exception {
        assertThat(send("search?limit=1500").headers().firstValue("gossamer-warning"))
                .hasValue("The parameter limit was lowered to its maximum of 1000.");
        assertThat(send("search?limit=1000").headers().firstValue("gossamer-warning"))
                .isEmpty();
    }

    @Test
    void aSampleCarriesTheEndOfItsStep() throws Exception {
        long stepEnd = (failed.get(1).startNanos() / 60_000_000_000L + 1) * 60_000;
        assertThat(get("metrics/query_range?step=60", "{status=error} | count_over_time()", "series", "metrics")
                        .toString())
                .contains("{\"timestampMs\":\"" + stepEnd + "\",\"value\":1.0}");
        assertThat(series("({status=error} | count_over_time()) * 100")).containsExactly("__name__=string:value 100.0");
    }

    @Test
    void ofSeveralEventsTheOneThatMatchedIsShown() throws Exception {
        assertThat(firstSpanSet("{event:name = \"exception\"} | select(event.exception.type, event.exception.message)"))
                .singleElement()
                .asString()
                .contains("Busy", "retrying");
        assertThat(firstSpanSet("{event.exception.message =~ \"retry.*\"}"))
                .containsExactly("exception.message=string:retrying");
        assertThat(firstSpanSet("{event:name = \"exception\"} | select(event.exception.message)"))
                .containsExactly("event:name=string:exception exception.message=string:boom");
    }
}
