package io.gossamer.cli.mcp;

import static io.gossamer.waiting.Eventually.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import io.gossamer.cli.client.FilledMessage;
import io.gossamer.core.http.HttpRoute;
import io.gossamer.core.http.Operation;
import io.gossamer.core.rpc.MeshJson;
import io.gossamer.waiting.Needs;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The official TypeScript MCP client and a public OpenAPI validator, against a secured mesh with an incident. */
@Tag("extended")
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ApiClientsIT {
    private static final Path MODULES = Path.of(
            System.getenv().getOrDefault("CI_TOOLS", System.getProperty("user.home") + "/.cache/gossamer-ci"),
            "api-clients/node_modules");

    @TempDir
    static Path directory;

    private static SecuredShop mesh;
    private static Process client;
    private static BufferedReader results;
    private static JsonObject listed;
    private static String incidentId;

    private final Set<String> called = new HashSet<>();
    private final List<Map<String, Object>> samples = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        Needs.that(Files.isDirectory(MODULES), ".ci/setup.d/api-clients.sh has run");
        Files.createSymbolicLink(directory.resolve("node_modules"), MODULES);
        mesh = new SecuredShop(directory);
        Files.writeString(directory.resolve("assistant.token"), mesh.token("reader") + "\n");

        String manual = find("(?s)```json(.*?)```", Files.readString(Path.of("../docs/assistants.md")));
        JsonObject server = json(manual.replace("/home/ana", directory.toString())
                        .replace("web-1", mesh.at()))
                .getAsJsonObject("mcpServers")
                .getAsJsonObject("gossamer");
        Map<String, String> environment = Map.of(
                "PATH",
                Path.of("target/gossamer/bin").toAbsolutePath() + ":" + System.getenv("PATH"),
                "JAVA_HOME",
                System.getProperty("java.home"),
                "TZ",
                "Asia/Tokyo",
                "GOSSAMER_CDS",
                "off");
        server.add("env", new Gson().toJsonTree(environment));
        client = node("mcp.mjs", server.toString());
        results = client.inputReader(UTF_8);
        incidentId = mesh.causeIncident();
        listed = json(results.readLine());
    }

    @AfterAll
    static void stop() throws Exception {
        Files.deleteIfExists(directory.resolve("node_modules"));
        if (client != null) {
            client.descendants().forEach(ProcessHandle::destroyForcibly);
            client.destroyForcibly();
        }
        if (mesh != null) {
            mesh.close();
        }
    }

    @Test
    @Order(1)
    void theClientCallsEveryTool() throws Exception {
        String incidents = call("incidents", "{}");
        assertThat(incidents)
                .contains("Incident " + incidentId, "Lock wait timeout exceeded", "Cause: mysql db1")
                .doesNotContain("PARTIAL");
        assertThat(call("incidents", "{id: '" + incidentId + "'}")).contains("mysql db1");
        assertThat(call("alerts", "{all: true}")).contains("root_cause");
        assertThat(call("diagnose", "{service: 'checkout'}")).contains("mysql db1");
        assertThat(call("briefing", "{since: '1h'}")).contains("Seen ", "requests failed");
        assertThat(call("changes", "{service: 'payments', since: '1h'}")).contains("deploy\t", "1.1.0");
        assertThat(call("services", "{}")).contains("\npayments\t");
        assertThat(call("services", "{dependencies: true}")).contains("\ncheckout\tpayments\t");
        String trace = find("\n(\\p{XDigit}{32})\t", call("traces", "{service: 'payments', errors: true, limit: 3}"));
        assertThat(call("trace", "{id: '" + trace + "'}")).contains("✗ payments UPDATE", "Lock wait timeout");
        assertThat(call("traces", "{query: '{ status = error } | count_over_time() by (resource.service.name)'}"))
                .contains("\npayments\t");
        assertThat(call("traces", "{query: '{ kind = server } | compare({ status = error })'}"))
                .contains("in the selection");
        assertThat(call("logs", "{severity: 'error', limit: 5}")).contains("\tERROR\t");
        assertThat(call("traces", "{limit: 1000}")).contains("\nCUT: only ").doesNotContain("--page");

        mesh.post("/v1/metrics", """
                {"resourceMetrics": [{"scopeMetrics": [{"metrics": [{"name": "queue_memory", "gauge": {"dataPoints":
                [{"asInt": "42", "timeUnixNano": "%d000000"}]}}]}]}]}""".formatted(System.currentTimeMillis() - 30_000));
        assertThat(call("promql", "{query: 'group by (__name__) ({__name__=~\".*memory.*\"})'}"))
                .contains("queue_memory");
        assertThat(call("promql", "{query: 'queue_memory', since: '1m', step: '10s', points: true}"))
                .containsPattern("queue_memory.*\n  \\d\\d:\\d\\d:\\d\\d\t42\n");
        assertThat(call("hosts", "{}")).contains("n1 *\talive", "n2\talive");
        assertThat(call("calls", "{}")).contains("PARTIAL", "not measured on n1, n2", "calls.observe");
        assertThat(call("links", "{node: 'n2'}")).contains("\nn1\tn2\t");
        await().untilAsserted(() -> assertThat(call("host", "{node: 'n2'}")).contains("TIME\tCPU"));

        assertThat(listed.getAsJsonArray("tools")).hasSameSizeAs(called).allSatisfy(element -> {
            JsonObject tool = element.getAsJsonObject();
            assertThat(called).contains(tool.get("name").getAsString());
            assertThat(tool.getAsJsonObject("annotations").get("readOnlyHint").getAsBoolean())
                    .isTrue();
        });
    }

    @Test
    @Order(2)
    void timesAreInUtc() throws Exception {
        mesh.post("/api/v1/add-change", "{\"service\":\"clock\",\"to\":\"2\"}");
        String at = find("\"at\":\"[\\d-]+T([\\d:]{8})", mesh.get("/api/v1/changes?service=clock"));
        assertThat(call("changes", "{service: 'clock'}")).contains("\n" + at + "\t");
    }

    @Test
    @Order(3)
    void failuresAreToolErrorsWithANextStep() throws Exception {
        assertThat(refused("logs", "{level: 'error'}")).contains("unknown argument 'level'", "severity");
        assertThat(refused("logs", "{since: 'soon'}")).contains("since: 'soon'", "Correct the arguments");
        assertThat(refused("promql", "{query: 'sum('}")).contains("Correct the arguments");
        assertThat(refused("incidents", "{id: 'none'}")).contains("no incident 'none'");

        Path file = directory.resolve("assistant.token");
        String reader = Files.readString(file);
        Files.writeString(file, mesh.token("ingest"));
        assertThat(refused("hosts", "{}")).contains("--role reader");
        Files.delete(file);
        assertThat(refused("hosts", "{}")).contains("assistant.token", "--role reader");
        Files.writeString(file, reader);
        assertThat(call("hosts", "{}")).contains("n2");
    }

    @Test
    @Order(4)
    void theDocumentIsValidAndRepliesMatchIt() throws Exception {
        String text = mesh.get("/api/v1/openapi.json");
        String trace = find("\"traceId\":\"(\\w+)", mesh.get("/api/v1/traces?errors"));
        String incident = find("\"id\":\"(\\w+)", mesh.get("/api/v1/list-incidents?include_resolved"));
        Map<String, String> queries = Map.ofEntries(
                Map.entry("trace", "trace_id=" + trace),
                Map.entry("linked-traces", "trace_id=" + trace),
                Map.entry("get-incident", "id=" + incident),
                Map.entry("logql", "query=vector(1)"),
                Map.entry("run-prom-ql", "query=vector(1)/0&since=1m"),
                Map.entry("traceql", "q=%7B%7D"),
                Map.entry("traceql-values", "field=name"),
                Map.entry("history", "from=n1&to=n2"),
                Map.entry("path", "from=n1&to=n2"),
                Map.entry("outlook", "from=n1&to=n2"),
                Map.entry("events", "backlog=1"),
                Map.entry("probe", "to=n2&count=1"));
        for (Map.Entry<String, JsonElement> path :
                json(text).getAsJsonObject("paths").entrySet()) {
            String name = path.getKey().substring("/api/v1/".length());
            if (path.getValue().getAsJsonObject().has("get") && !name.matches("report|export/.*")) {
                int status =
                        sample(mesh.request(path.getKey() + "?" + queries.getOrDefault(name, ""), mesh.adminToken));
                // A query that is not listed above may need a parameter; its refusal must match the document too.
                assertThat(status)
                        .as("%s", samples.get(samples.size() - 1))
                        .isIn(queries.containsKey(name) ? List.of(200) : List.of(200, 400, 404));
            }
        }
        assertThat(samples)
                .filteredOn(sample -> sample.get("status").equals("200"))
                .hasSizeGreaterThan(50);

        assertThat(post("acknowledge", "{\"alertId\":\"none\"}", mesh.adminToken))
                .isEqualTo(404);
        assertThat(post("add-change", "{\"kind\":\"flag\",\"summary\":\"On\"}", mesh.adminToken))
                .isEqualTo(200);
        assertThat(post("create-token", "{\"name\":\"t\",\"role\":\"reader\",\"ttlSeconds\":600}", mesh.adminToken))
                .isEqualTo(200);
        assertThat(post("list-tokens", "{}", mesh.adminToken)).isEqualTo(200);
        assertThat(post("list-tokens", "{}", mesh.token("reader"))).isEqualTo(403);
        assertThat(sample(mesh.request("/api/v1/openapi.json", ""))).isEqualTo(401);
        assertThat(sample(mesh.request("/api/v1/session", ""))).isEqualTo(200);
        assertThat(sample(mesh.request("/api/v1/logs?since=1h&start=2h", mesh.adminToken)))
                .isEqualTo(400);
        mesh.n1.registry().http().all().forEach(this::sampleWithEveryField);

        // These show that the validation can fail.
        add("get", "/api/v1/members", "200", "application/json", "{\"members\":[],\"other\":1}");
        add("get", "/api/v1/links", "200", "application/json", "{}");
        Process validator = node(
                "openapi.mjs",
                Files.writeString(directory.resolve("openapi.json"), text).toString(),
                Files.writeString(directory.resolve("samples.json"), new Gson().toJson(samples))
                        .toString());
        assertThat(validator.inputReader(UTF_8).lines())
                .containsExactly(
                        "/api/v1/members 200: data must NOT have additional properties",
                        "/api/v1/links 200: data must have required property 'links'");
        assertThat(validator.waitFor()).isZero();
    }

    @Test
    @Order(5)
    void outlivesASilentNodeAndARestart() throws Exception {
        mesh.n2.close();
        assertThat(call("logs", "{text: 'no such text'}"))
                .contains("\nPARTIAL")
                .containsAnyOf("did not answer (n2)", "n2 does not answer. Its copy has");
        assertThat(call("changes", "{}")).contains("\nPARTIAL: 1 node did not answer (n2)");

        mesh.n1.close();
        assertThat(refused("hosts", "{}")).contains("no daemon answers", "Call again");
        mesh.restart();
        await().untilAsserted(() -> assertThat(call("hosts", "{}")).contains("n1 *\talive"));

        client.getOutputStream().close();
        assertThat(client.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(client.exitValue()).isZero();
    }

    private int post(String name, String body, String token) throws Exception {
        add("post", "/api/v1/" + name, "request", "application/json", body);
        return sample(mesh.request("/api/v1/" + name, token)
                .header("content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    /** Keeps the reply, or the first event of a stream, and returns the status. */
    private int sample(HttpRequest.Builder builder) throws Exception {
        HttpRequest request = builder.build();
        HttpResponse<Stream<String>> response = mesh.http().send(request, HttpResponse.BodyHandlers.ofLines());
        String type =
                response.headers().firstValue("content-type").orElseThrow().split(";")[0];
        try (Stream<String> lines = response.body()) {
            String body = lines.filter(line -> !type.equals("text/event-stream") || line.startsWith("data: "))
                    .findFirst()
                    .orElseThrow();
            add(
                    request.method(),
                    request.uri().getPath(),
                    "" + response.statusCode(),
                    type,
                    body.replaceFirst("^data: ", ""));
        }
        return response.statusCode();
    }

    /** Covers the fields that this mesh leaves empty, and the calls that would change it. */
    private void sampleWithEveryField(HttpRoute route) {
        route.operation()
                .filter(operation -> operation.reply() == Operation.Reply.MESSAGE)
                .flatMap(Operation::rpc)
                .ifPresent(rpc -> add(
                        route.method().name(),
                        route.pattern(),
                        "200",
                        "application/json",
                        MeshJson.print(FilledMessage.of((Message) rpc.parseResponse(InputStream.nullInputStream())))));
    }

    private void add(String method, String path, String status, String type, String body) {
        samples.add(Map.of(
                "method", method.toLowerCase(Locale.ROOT),
                "path", path,
                "status", status,
                "type", type,
                "body", JsonParser.parseString(body)));
    }

    private String call(String tool, String arguments) throws Exception {
        called.add(tool);
        return result(tool, arguments, false);
    }

    private static String refused(String tool, String arguments) throws Exception {
        return result(tool, arguments, true);
    }

    private static String result(String tool, String arguments, boolean isError) throws Exception {
        new PrintStream(client.getOutputStream(), true, UTF_8)
                .println(json("{name: '" + tool + "', arguments: " + arguments + "}"));
        JsonObject result = json(results.readLine());
        String text = result.getAsJsonArray("content")
                .get(0)
                .getAsJsonObject()
                .get("text")
                .getAsString();
        assertThat(result.get("isError").getAsBoolean()).as(text).isEqualTo(isError);
        assertThat(text.length()).isLessThanOrEqualTo(20_000);
        return text;
    }

    private static Process node(String script, String... arguments) throws Exception {
        Path copy = directory.resolve(script);
        Files.writeString(copy, Files.readString(Path.of("src/test/resources/api-clients", script)));
        return new ProcessBuilder(Stream.concat(Stream.of("node", copy.toString()), Stream.of(arguments))
                        .toList())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static JsonObject json(String text) {
        return JsonParser.parseString(text).getAsJsonObject();
    }

    private static String find(String regex, String text) {
        Matcher matcher = Pattern.compile(regex).matcher(text);
        assertThat(matcher.find()).as("%s in %s", regex, text).isTrue();
        return matcher.group(1);
    }
}
