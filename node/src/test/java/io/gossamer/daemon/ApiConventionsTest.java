package io.gossamer.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.gossamer.cli.Main;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.Terminal;
import io.gossamer.core.http.HttpRoute;
import io.gossamer.core.http.JsonApi;
import io.gossamer.core.http.Operation;
import io.gossamer.core.http.message.QueryParameters;
import io.gossamer.core.http.message.RangeParameters;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.HostHistoryRequest;
import io.gossamer.proto.PromQlRequest;
import io.gossamer.proto.SearchLogsRequest;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Walks the RPCs, routes and commands of a node: each takes the same time range, and each route is in the OpenAPI document. */
@Tag("daemons")
class ApiConventionsTest {
    private static final Instant TIME = Instant.parse("2026-03-01T09:00:00Z");

    /** Fields that select a moment, not a range. */
    private static final Set<String> MOMENTS = Set.of("at", "at_time");

    @TempDir
    static Path directory;

    private static EmbeddedNode node;
    private static EmbeddedNode peer;
    private final HttpClient http = HttpClient.newHttpClient();

    @BeforeAll
    static void start() throws Exception {
        node = EmbeddedNode.start(directory, "n1", Map.of());
        peer = node.add(directory, "n2");
    }

    @AfterAll
    static void stop() {
        peer.close();
        node.close();
    }

    private static List<Message> queries() {
        return node.registry().rpcs().all().stream()
                .filter(rpc -> rpc.permission() == Permission.READ)
                .map(rpc -> (Message) rpc.emptyRequest())
                .toList();
    }

    private static Optional<FieldDescriptor> field(Message request, String name) {
        return request.getDescriptorForType().getFields().stream()
                .filter(field -> RangeParameters.name(field).equals(Optional.of(name)))
                .findFirst();
    }

    private static List<Message> ranged() {
        List<Message> ranged = queries().stream()
                .filter(request -> field(request, "since").isPresent())
                .toList();
        assertThat(ranged).hasSizeGreaterThan(20);
        return ranged;
    }

    @Test
    void noQueryNamesItsRangeInAnotherWay() {
        for (Message request : queries()) {
            for (FieldDescriptor field : request.getDescriptorForType().getFields()) {
                boolean isTime = field.getName()
                                .matches("(.*_)?(since|until|start|end|begin|range|time|unix|nanos|step)(_.*)?")
                        || (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                                && field.getMessageType().getFullName().matches(".*(Timestamp|Duration|Range)"));
                assertThat(!isTime
                                || MOMENTS.contains(field.getName())
                                || RangeParameters.name(field).isPresent())
                        .as("%s: call the fields of a range since, until and step", field.getFullName())
                        .isTrue();
            }
            assertThat(field(request, "until").isPresent())
                    .as("%s has both ends or neither", request.getClass())
                    .isEqualTo(field(request, "since").isPresent());
        }
    }

    @Test
    void everyQueryTakesBothNamesAndEveryForm() {
        List<String> forms = List.of(
                "2026-03-01T09:00:00Z",
                "2026-03-01T10:00:00+01:00",
                "2026-03-01T10:00:00 01:00",
                "2026-03-01 09:00",
                "" + TIME.getEpochSecond(),
                "@" + TIME.getEpochSecond(),
                "" + TIME.toEpochMilli());
        for (Message empty : ranged()) {
            for (String name : List.of("since", "until", "baseline_since", "baseline_until")) {
                if (field(empty, name).isEmpty()) {
                    continue;
                }
                for (String given : List.of(name, RangeParameters.synonym(name))) {
                    forms.forEach(form ->
                            assertThat(time(read(empty, given, form), name)).isEqualTo(TIME));
                    assertThat(Duration.between(time(read(empty, given, "2h"), name), Instant.now()))
                            .isBetween(Duration.ofMinutes(119), Duration.ofMinutes(125));
                    assertThat(read(empty, given, "")).isEqualTo(empty);
                    assertThatThrownBy(() -> read(empty, given, "soon")).hasMessage("'" + given + "' cannot be 'soon'");
                }
            }
            assertThat(time(read(empty, "start", "all"), "since"))
                    .isBefore(Instant.now().minus(Duration.ofDays(3649)));
        }
    }

    @Test
    void everyQueryRefusesAReversedRange() {
        for (Message empty : ranged()) {
            assertThatThrownBy(() -> read(empty, "since", "1m", "until", "1h"))
                    .hasMessage("the time range ends before it starts");
        }
    }

    @Test
    void everyQueryRefusesConflictingNames() {
        for (Message empty : ranged()) {
            for (String[] names :
                    new String[][] {{"since", "start"}, {"end", "until"}, {"since", "lookback_seconds"}}) {
                assertThatThrownBy(() -> read(empty, names[0], "1h", names[1], "2h"))
                        .isInstanceOf(CallFailure.class)
                        .hasMessage("'" + names[0] + "' and '" + names[1] + "' set the same value");
            }
        }
    }

    @Test
    void everyHandlerAcceptsWhatTheUrlDoes() throws Exception {
        Map<String, String> required = Map.of(
                "/logql",
                "query=1",
                "/run-prom-ql",
                "query=1",
                "/traceql",
                "q=%7B%7D",
                "/traceql-values",
                "field=name",
                "/dependency-history",
                "caller=a&callee=b",
                "/history",
                "from=n1&to=n2");
        SoftAssertions softly = new SoftAssertions();
        for (HttpRoute route : node.registry().http().all()) {
            boolean hasRange = route.operation()
                    .flatMap(Operation::rpc)
                    .flatMap(rpc -> field((Message) rpc.parseRequest(InputStream.nullInputStream()), "since"))
                    .isPresent();
            if (!hasRange || route.permission().isChange()) {
                continue;
            }
            String path = route.pattern().replace("{file}", "links.csv");
            String others = required.getOrDefault(path.substring(JsonApi.PREFIX.length()), "");
            for (String range :
                    List.of("since=10m&until=1m", "start=10m&end=1m", "lookback_seconds=600", "since=all")) {
                HttpResponse<String> response = get(path + "?" + range + "&" + others);
                softly.assertThat(response.statusCode())
                        .as("%s?%s: %s", path, range, response.body())
                        .isEqualTo(200);
            }
        }
        softly.assertAll();
    }

    @Test
    void stepsAndLookbacksAreConverted() {
        HostHistoryRequest host = read(
                HostHistoryRequest.getDefaultInstance(),
                "lookbackSeconds",
                "1h",
                "end",
                TIME.toString(),
                "stepSeconds",
                "60");
        assertThat(host.getSince()).isEqualTo("2026-03-01T08:00:00Z");
        assertThat(host.getStep()).isEqualTo("60s");
        assertThat(read(PromQlRequest.getDefaultInstance(), "step", "1m").getStepSeconds())
                .isEqualTo(60);
    }

    @Test
    void aShortNumberIsAmbiguous() {
        SearchLogsRequest logs = SearchLogsRequest.getDefaultInstance();
        HostHistoryRequest host = HostHistoryRequest.getDefaultInstance();

        for (Runnable other : List.<Runnable>of(
                () -> read(logs, "since", "300"),
                () -> read(host, "start", "300"),
                () -> read(logs, "start", "300"),
                () -> read(host, "since", "300"))) {
            assertThatThrownBy(other::run)
                    .isInstanceOfSatisfying(
                            CallFailure.class,
                            failure -> assertThat(failure.hint()).contains("300s", "@300"));
        }
    }

    @Test
    void everyCommandSharesTheRangeOptions() {
        CommandLine root = Main.whole(new Terminal(System.out, System.err, Map.of(), false, Instant::now));
        assertThat(withSubcommands(root)
                        .map(CommandLine::getCommandSpec)
                        .filter(command ->
                                command.findOption("--since") != null || command.findOption("--until") != null))
                .hasSizeGreaterThan(15)
                .allSatisfy(command -> assertThat(command.mixins().values())
                        .as(command.qualifiedName())
                        .anyMatch(mixin -> mixin.userObject() instanceof RangeOptions));
    }

    @Test
    void theDocumentHasEveryRoute() throws Exception {
        JsonObject document =
                JsonParser.parseString(get("/api/v1/openapi.json").body()).getAsJsonObject();
        JsonObject paths = document.getAsJsonObject("paths");
        assertThat(paths.keySet())
                .as("describe a route with HttpRoute.serves")
                .containsExactlyInAnyOrderElementsOf(node.registry().http().all().stream()
                        .map(HttpRoute::pattern)
                        .filter(pattern -> pattern.matches(JsonApi.PREFIX + "/.+"))
                        .distinct()
                        .toList());
        assertThat(paths.get("/api/v1/logs").toString())
                .contains("Matching log records", "\"name\":\"since\"", "at least trace, debug")
                .doesNotContain("\"name\":\"start\"");
        assertThat(paths.get("/api/v1/add-note").toString()).contains("\"required\":[\"alertId\",\"text\"]");
        assertThat(paths.get("/api/v1/traceql-values").toString()).contains("\"required\":true");
        assertThat(paths.get("/api/v1/traceql-fields").toString()).doesNotContain("\"required\":true");
        assertThat(paths.get("/api/v1/session").toString()).contains("\"security\":[]");
    }

    private static Stream<CommandLine> withSubcommands(CommandLine command) {
        return Stream.concat(
                Stream.of(command),
                command.getSubcommands().values().stream().flatMap(ApiConventionsTest::withSubcommands));
    }

    private static <Q extends Message> Q read(Q empty, String... namesAndValues) {
        Map<String, List<String>> parameters = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            parameters.put(namesAndValues[i], List.of(namesAndValues[i + 1]));
        }
        return QueryParameters.read(empty, parameters);
    }

    /** The time as a handler reads it. */
    private static Instant time(Message request, String name) {
        Object value = request.getField(field(request, name).orElseThrow());
        return value instanceof Timestamp stamp
                ? Instant.ofEpochSecond(stamp.getSeconds(), stamp.getNanos())
                : Instant.ofEpochMilli(TimeRange.millis(name, (String) value, System.currentTimeMillis()));
    }

    private HttpResponse<String> get(String path) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + node.ports().http() + path);
        return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }
}
