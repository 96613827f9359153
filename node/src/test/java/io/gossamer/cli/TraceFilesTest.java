package io.gossamer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.LogFilter;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.Telemetry;
import io.gossamer.telemetry.TelemetryModule;
import io.gossamer.telemetry.codec.TraceFileReader;
import io.gossamer.waiting.OutsideData;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zipkin2.codec.SpanBytesDecoder;

@Tag("daemons")
class TraceFilesTest {
    @TempDir
    static Path directory;

    private static EmbeddedNode node;

    @BeforeAll
    static void start() throws Exception {
        node = EmbeddedNode.start(directory, "a", Map.of());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static RecordingTerminal traces(int code, Object... arguments) {
        RecordingTerminal run = new RecordingTerminal()
                .with("GOSSAMER_AT", "127.0.0.1:" + node.ports().grpc())
                .run(Stream.concat(Stream.of("traces"), Stream.of(arguments).map(Object::toString))
                        .toArray(String[]::new));
        assertThat(run.code()).as(run.err()).isEqualTo(code);
        return run;
    }

    private static String zipkin(String trace, String service) {
        return "{\"traceId\":\"" + trace
                + "\",\"id\":\"0000000000000001\",\"name\":\"café\",\"timestamp\":1400000000000000,\"localEndpoint\":{\"serviceName\":\""
                + service + "\"}}";
    }

    private static Set<Telemetry> read(Path file) throws IOException {
        Set<Telemetry> records = new HashSet<>();
        try (InputStream in = Files.newInputStream(file)) {
            TraceFileReader.read(in, new TraceFileReader.Sink() {
                @Override
                public void span(SpanRecord span) {
                    records.add(span);
                }

                @Override
                public void log(LogEntry log) {
                    records.add(log);
                }

                @Override
                public void metrics(ResourceMetrics metrics) {
                    throw new AssertionError("unexpected metrics");
                }
            });
        }
        return records;
    }

    @Test
    void oldTracesSurviveImportAndExportInBothFormats() throws Exception {
        String json = IntStream.rangeClosed(1, 210)
                .mapToObj(i -> "[" + zipkin("a00" + i, "old") + "]")
                .collect(Collectors.joining(",\r\n", "[", "]"));
        Path original = Files.writeString(directory.resolve("windows.json"), json, StandardCharsets.UTF_16);
        assertThat(traces(0, "import", original).out()).contains("210 spans");
        Path otlp = directory.resolve("otlp.json.gz");
        traces(0, "export", "--service", "old", "--since", "all", "--file", otlp);
        assertThat(traces(1, "export", "--service", "nobody", "--file", otlp).err())
                .contains("try --since all");
        assertThat(traces(1, "export", "--service", "nobody", "--since", "all", "--file", otlp)
                        .err())
                .contains("no matching traces")
                .doesNotContain("--since");
        assertThat(read(otlp)).hasSize(210);
        traces(0, "import", otlp);
        assertThat(traces(0, "export", "a007", "--format", "zipkin").out())
                .isEqualTo("[\n" + zipkin("000000000000a007", "old") + "\n]\n");
        assertThat(traces(0, "status").out()).containsPattern("old +spans +420 +210 +210 duplicate");
    }

    @Test
    void aBadFileIsExplainedAndDoesNotStopTheOthers() throws Exception {
        Path cut = Files.writeString(directory.resolve("cut.json"), "[" + zipkin("b1", "cut") + ",\n{\"traceId\":");
        Path other = Files.writeString(directory.resolve("other.json"), "{\"items\":[]}");
        RecordingTerminal run = traces(1, "import", directory.resolve("absent"), other, cut);
        assertThat(run.err()).contains("absent: cannot be read", "expected OTLP JSON", "cut.json: line 2");
        assertThat(run.out()).contains("imported 1 span;");
    }

    @Test
    void anOptionBeforeTheSubcommandIsNotIgnored() {
        assertThat(traces(2, "--at", "127.0.0.1:x", "pins").err()).contains("--at: ");
        assertThat(traces(2, "--errors", "pins").err()).contains("--errors does not apply before 'pins'");
    }

    @Test
    void pinsAreListedUntilRemoved() throws Exception {
        traces(1, "pin", "c1");
        traces(0, "import", Files.writeString(directory.resolve("pin.json"), zipkin("c1", "pin")));
        traces(0, "pin", "C1");
        assertThat(traces(0, "pins").out()).isEqualTo("00000000000000c1\n");
        traces(0, "unpin", "c1");
        assertThat(traces(0, "pins").out()).isEmpty();
    }

    /** The data set holds real files, with Zipkin's under {@code zipkin/}. */
    @Test
    void realFilesImportAndReadBack() throws Exception {
        Path samples = OutsideData.directory("traces");
        try (Stream<Path> tree = Files.walk(samples)) {
            assertThat(tree.filter(file -> file.toString().endsWith(".json")))
                    .isNotEmpty()
                    .allSatisfy(TraceFilesTest::importAndCompare);
        }
    }

    private static void importAndCompare(Path file) throws Exception {
        traces(0, "import", file);
        Set<Telemetry> sent = read(file);
        assertThat(sent).isNotEmpty();
        List<LogEntry> logs =
                node.module(TelemetryModule.class).store().orElseThrow().logs(LogFilter.ANY, 0, Long.MAX_VALUE, 10_000);
        for (LogEntry log : Otlp.only(LogEntry.class, sent)) {
            assertThat(logs)
                    .anyMatch(stored -> stored.log().getBody().equals(log.log().getBody())
                            && stored.log().getAttributesList().equals(log.log().getAttributesList())
                            && stored.traceId().equals(log.traceId()));
        }
        List<SpanRecord> spans = Otlp.only(SpanRecord.class, sent);
        if (spans.isEmpty()) {
            return;
        }
        boolean zipkin = file.getParent().endsWith("zipkin");
        Path exported = directory.resolve("sample.json");
        traces(
                0,
                Stream.concat(
                                Stream.of("export", "--file", exported, "--format", zipkin ? "zipkin" : "otlp"),
                                spans.stream().map(SpanRecord::traceId).distinct())
                        .toArray());
        Set<Object> missing = new HashSet<>(
                zipkin
                        ? SpanBytesDecoder.JSON_V2.decodeList(withoutSignInCodes(file))
                        : spans.stream().map(SpanRecord::span).toList());
        (zipkin
                        ? SpanBytesDecoder.JSON_V2.decodeList(Files.readAllBytes(exported))
                        : Otlp.only(SpanRecord.class, read(exported)).stream()
                                .map(SpanRecord::span)
                                .toList())
                .forEach(missing::remove);
        assertThat(missing.stream().findAny())
                .as("%d spans differ", missing.size())
                .isEmpty();
    }

    /** One of the real traces has the code of an OAuth sign-in in a URL, which is masked on import. */
    private static byte[] withoutSignInCodes(Path file) throws IOException {
        return Files.readString(file)
                .replaceAll("\\?code=\\w{16,}", "?code=REDACTED")
                .getBytes(StandardCharsets.UTF_8);
    }
}
