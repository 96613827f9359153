package io.gossamer.logs.api;

import static io.gossamer.waiting.Eventually.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.util.Timestamps;
import io.airlift.compress.snappy.SnappyCompressor;
import io.gossamer.cli.Main;
import io.gossamer.cli.command.Terminal;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.logs.logql.LogLimits;
import io.gossamer.logs.push.LokiPush;
import io.gossamer.logs.push.PushedLogs;
import io.gossamer.promql.syntax.Steps;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Pushes to a daemon, and reads the lines back through Loki's API and the command line. */
@Tag("daemons")
class LokiApiTest {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final long TIME = (System.currentTimeMillis() - 5_000) * 1_000_000;
    private static EmbeddedNode node;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        node = EmbeddedNode.start(directory, "n1", Map.of());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static URI uri(String scheme, String path, String query) {
        return URI.create(scheme + "://127.0.0.1:" + node.ports().http() + "/loki/api/v1/" + path
                + (path.contains("?") ? "&" : "?") + "query=" + URLEncoder.encode(query, UTF_8));
    }

    /** The status and the body, with single quotes. */
    private static String send(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> reply = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return reply.statusCode() + " " + reply.body().replace('"', '\'');
    }

    private static String get(String path, String query) throws Exception {
        return send(HttpRequest.newBuilder(uri("http", path, query)));
    }

    private static String post(String type, byte[] body) throws Exception {
        return send(HttpRequest.newBuilder(uri("http", "push", ""))
                .header("content-type", type)
                .POST(HttpRequest.BodyPublishers.ofByteArray(body)));
    }

    private static byte[] json(String job, String... lines) {
        return new Gson()
                .toJson(Map.of(
                        "streams",
                        List.of(Map.of(
                                "stream",
                                Map.of("job", job),
                                "values",
                                Stream.of(lines)
                                        .map(line -> List.of("" + TIME, line))
                                        .toList()))))
                .getBytes(UTF_8);
    }

    private static void push(String job, String... lines) throws Exception {
        assertThat(post("application/json", json(job, lines))).isEqualTo("204 ");
    }

    private static ByteString field(int number, ByteString value) {
        return UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(value)
                .build()
                .toByteString(number);
    }

    private static ByteString field(int number, String value) {
        return field(number, ByteString.copyFromUtf8(value));
    }

    private static byte[] protobuf() {
        ByteString entry = field(1, Timestamps.fromNanos(TIME).toByteString())
                .concat(field(2, "{\"password\":\"hunter2\",\"n\":7}"))
                .concat(field(3, field(1, "api_key").concat(field(2, "hunter3"))));
        return field(
                        1,
                        field(1, "{app=\"pay\", level=\"warning\", secret=\"hunter4\"}")
                                .concat(field(2, entry)))
                .toByteArray();
    }

    private static String logs(String... words) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, UTF_8);
        Main.run(
                new Terminal(
                        out,
                        out,
                        Map.of("GOSSAMER_AT", "127.0.0.1:" + node.ports().grpc()),
                        false,
                        Instant::now),
                Stream.concat(Stream.of("logs"), Stream.of(words)).toArray(String[]::new));
        return text.toString(UTF_8);
    }

    @Test
    void pushedLinesAreFoundAndCountedOnce() throws Exception {
        for (int attempt = 0; attempt < 2; attempt++) {
            push("shop", "first", "level=error msg=declined status=502", "third", "fourth");
        }
        assertThat(get("query_range?direction=FORWARD&limit=1", "{job=`shop`}"))
                .isEqualTo(
                        "200 {'status':'success','data':{'resultType':'streams','result':[{'stream':{'detected_level':'unknown','job':'shop','node':'n1','service_name':'shop'},'values':[['"
                                + TIME + "','first']]}]}}");
        assertThat(get("query?time=4000000000", "vector(1)+vector(1)")).contains("'value':[4000000000,'2']");
        assertThat(get(
                        "query_range?step=1000ms",
                        "sum by (level, detected_level) (count_over_time({job=`shop`} |= `` | drop __error__[1s]))"))
                .contains("'matrix'", "{'detected_level':'error','level':'error'}", ",'3']]");
        assertThat(get("labels", "{job=`shop`}")).contains("['job','node','service_name']");
        assertThat(get("label/job/values", "")).contains("'shop'");
        assertThat(get("series", "")).contains("{'job':'shop','node':'n1','service_name':'shop'}");
        assertThat(get("index/stats", "{job=`shop`}")).contains("'entries':4,'bytes':51");
        assertThat(get("index/volume", "{job=`shop`}")).contains("{'job':'shop'}", "'51'");
        assertThat(get("index/volume?targetLabels=absent", "{job=`shop`}")).contains("'result':[]");
        assertThat(get("detected_fields", "{job=`shop`}"))
                .contains("{'label':'status','type':'int','cardinality':1,'parsers':['logfmt']}");
        assertThat(get("detected_field/status/values", "{job=`shop`}")).contains("['502']");

        assertThat(logs("-q", "-fine 502 declined", "-C", "1"))
                .containsSubsequence("first", "> ", "ERROR", "third")
                .doesNotContain("fourth");
        assertThat(logs("--service", "shop", "-q", "| logfmt", "--top", "status"))
                .containsPattern("1 +100.*502");
        assertThat(logs("--new", "1h")).contains("status=*", "every pattern is new");
        assertThat(logs("-q", "sum(count_over_time({job=`shop`}[1h]))")).containsPattern("\\{} +4");
    }

    @Test
    void protobufIsRedactedInLabelsMetadataAndLine() throws Exception {
        byte[] plain = protobuf();
        byte[] packed = new byte[1_000];
        int length = new SnappyCompressor().compress(plain, 0, plain.length, packed, 0, packed.length);
        assertThat(post("application/x-protobuf", Arrays.copyOf(packed, length)))
                .isEqualTo("204 ");
        assertThat(send(HttpRequest.newBuilder(uri("http", "query_range", "{service_name=`pay`} | json n"))
                        .header("X-Loki-Response-Encoding-Flags", "categorize-labels")))
                .contains(
                        "'encodingFlags'",
                        "'structuredMetadata':{'api_key'",
                        "'detected_level':'warn'",
                        "'parsed':{'n':'7'}")
                .doesNotContain("hunter");
    }

    @Test
    void tailSendsEarlierLinesAndThenNewOnes() throws Exception {
        push("live", "before");
        BlockingQueue<String> messages = new LinkedBlockingQueue<>();
        WebSocket.Listener listener = new WebSocket.Listener() {
            private final StringBuilder parts = new StringBuilder();

            @Override
            public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
                parts.append(text);
                if (last) {
                    messages.add(parts.toString());
                    parts.setLength(0);
                }
                socket.request(1);
                return null;
            }
        };
        URI tail = uri("ws", "tail", "{job=`live`}");
        WebSocket socket = HTTP.newWebSocketBuilder().buildAsync(tail, listener).join();
        assertThat(messages.poll(60, TimeUnit.SECONDS))
                .startsWith("{\"streams\":[")
                .contains("before");
        push("live", "after");
        assertThat(messages.poll(60, TimeUnit.SECONDS)).contains("after").doesNotContain("before");
        socket.abort();
        assertThat(send(HttpRequest.newBuilder(uri("http", "tail", "{}")).header("Origin", "http://other.example")))
                .startsWith("403");
    }

    @Test
    void badRequestsAreRefused() throws Exception {
        assertThat(get("query_range", "{a=")).startsWith("400 1:4: parse error");
        assertThat(get("query_range?limit=5001", "{}")).startsWith("400").contains("up to 5000");
        assertThat(get("query_range?start=yesterday", "{}")).startsWith("400").contains("start");
        assertThat(get("query_range?step=1ms", "rate({}[1m])"))
                .startsWith("400")
                .contains("11000");
        assertThat(post("application/json", "{\"streams\":[{\"values\":[[\"1\"]]}]}".getBytes(UTF_8)))
                .startsWith("400");
        assertThat(post("application/x-protobuf", protobuf())).startsWith("400");
    }

    @Test
    void aDamagedPushIsReadOrRefused() {
        Random random = new Random(1);
        for (int round = 0; round < 10_000; round++) {
            boolean json = round % 2 == 0;
            byte[] body = json ? json("a", "Oct 25 02:30:00 ERROR b", "c") : protobuf();
            body[random.nextInt(body.length)] =
                    random.nextBoolean() ? (byte) random.nextInt() : body[random.nextInt(body.length)];
            try {
                PushedLogs.withLevelsAndTraces(LokiPush.read(
                        random.nextInt(5) == 0 ? Arrays.copyOf(body, random.nextInt(body.length)) : body, json));
            } catch (IOException | RuntimeException refused) {
                assertThat(refused).isInstanceOf(IOException.class);
            }
        }
    }

    @Test
    void linesAreDeletedAndCannotBePushedAgain() throws Exception {
        push("leak", "card 4111", "harmless");
        Function<String, HttpRequest.Builder> delete =
                range -> HttpRequest.newBuilder(uri("http", "delete" + range, "{job=`leak`} |= `card`"))
                        .POST(HttpRequest.BodyPublishers.noBody());
        assertThat(send(delete.apply(""))).startsWith("400").contains("start");
        for (String range : List.of(
                "start=1700000000000",
                "start=1700000000000000",
                "start=170000000",
                "start=0170000000",
                "start=1700000000&end=",
                "start=1700000000&end=1790000000000")) {
            assertThat(send(delete.apply("?" + range))).startsWith("400").contains("Unix seconds");
        }
        assertThat(get("query_range", "{job=`leak`}")).contains("card 4111");
        assertThat(send(delete.apply("?start=1"))).isEqualTo("204 ");
        push("leak", "card 4242");
        assertThat(get("query_range", "{job=`leak`}")).contains("harmless").doesNotContain("card");
        await().until(() -> get("delete", "").contains("'status':'processed'"));
    }

    @Test
    void thePreviewOfADeletionHidesNothing() throws Exception {
        for (int service = 0; service < 12; service++) {
            push("many" + service, "started");
        }
        assertThat(logs("delete", "{job=~`many.*`}")).contains("selects 12 lines", "and 2 more services");
        assertThat(logs("delete", "{job=`none`}")).contains("check the query");
        assertThat(logs("delete", "-q", "{job=~`many.*`}")).contains("this searches for the text 'delete'");
    }

    private static long runningScans() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getName().startsWith("gossamer-scan-query")
                        && Stream.of(thread.getValue())
                                .anyMatch(frame -> frame.getMethodName().equals("scanLogs")))
                .count();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void scansHoldUpNoLookupTraceSearchOrRuleAndEndWithTheirClients() throws Exception {
        push(
                "heavy",
                IntStream.range(0, 20_000).mapToObj(n -> n + "ab".repeat(50)).toArray(String[]::new));
        URI endless = uri("http", "query", "sum(rate({job=`heavy`}" + " !~ `(\\w?){60}\\s`".repeat(20) + "[1h]))");
        List<Socket> clients = new ArrayList<>();
        try {
            for (int i = 0; i < 6; i++) {
                clients.add(new Socket(endless.getHost(), endless.getPort()));
                clients.get(i)
                        .getOutputStream()
                        .write(("GET " + endless.getRawPath() + "?" + endless.getRawQuery()
                                        + " HTTP/1.1\r\nHost: localhost\r\n\r\n")
                                .getBytes(UTF_8));
            }
            await().until(() -> runningScans() == 3);
            assertThat(logs("--trace", "abc")).contains("No matching logs");
            for (String search : List.of("/api/v1/traces", "/api/v2/traces", "/tempo/api/search?q=%7B%7D")) {
                assertThat(send(HttpRequest.newBuilder(endless.resolve(search))))
                        .startsWith("200 ");
            }
            assertThat(node.module(LogQueryModule.class)
                            .queries()
                            .metric(
                                    "sum(count_over_time({job=`heavy`}[1h]))",
                                    Steps.instant(System.currentTimeMillis()),
                                    true)
                            .series()
                            .get(0)
                            .samples()
                            .value(0))
                    .isEqualTo(20_000);
            for (Socket client : clients) {
                assertThat(client.getInputStream().available()).isZero();
            }
        } finally {
            for (Socket client : clients) {
                client.close();
            }
        }
        // By their own deadlines, the two rounds of scans would take twice as long.
        await().atMost(LogLimits.SCAN_TIME_MAX).during(Duration.ofMillis(300)).until(() -> runningScans() == 0);
    }
}
