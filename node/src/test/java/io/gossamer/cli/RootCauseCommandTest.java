package io.gossamer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.diagnosis.Shop;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code diagnose} and its API on imported traces. */
@Tag("daemons")
class RootCauseCommandTest {
    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void diagnosesAPastRangeAndRefusesWrongOnes(@TempDir Path directory) throws Exception {
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", Map.of())) {
            Shop shop = new Shop(1);
            send(node, shop, "2024-05-01T03:00:00Z");
            shop.lockDatabase();
            send(node, shop, "2024-05-01T18:35:00Z");

            String text = diagnose(node, "--since", "2024-05-01T18:35:00Z", "--until", "2024-05-01T18:40:00Z");
            assertThat(text)
                    .startsWith("1. mysql db1: UPDATE payments fails with \"Lock wait timeout exceeded\""
                            + " since 18:35 UTC or earlier; affects checkout, frontend and payments; ")
                    .contains("dependency, high confidence", "Example: gossamer trace ", "Compared 300 traces");
            assertThat(diagnose(node, "--service", "search", "--time", "2024-05-01T18:37:00Z"))
                    .startsWith("Nothing stands out.");
            assertThat(diagnose(node, "--service", "serch", "--time", "2024-05-01T18:37:00Z"))
                    .startsWith("There are no spans of serch");
            assertThat(diagnose(node, "--since", "all"))
                    .contains("UPDATE payments", "its first third served as the baseline");

            assertThat(get(node, "start=1970-01-01T00:00:00Z&end=2199-01-01T00:00:00Z")
                            .body())
                    .contains("mysql db1");
            assertThat(get(node, "start=2024-05-01T18:35:00Z&baseline_start=2024-05-01T10:00:00Z")
                            .body())
                    .contains("too few traces");
            assertThat(
                            Stream.of(
                                    "start=yesterday-ish",
                                    "end=9999-01-01T00:00:00Z",
                                    "start=2024-05-02T00:00:00Z&end=2024-05-01T00:00:00Z",
                                    "start=2024-05-01T00:00:00Z&baseline_start=2024-05-02T00:00:00Z&baseline_end=2024-05-03T00:00:00Z"))
                    .allSatisfy(query ->
                            assertThat(get(node, query).statusCode()).as(query).isEqualTo(400));
        }
    }

    private static String diagnose(EmbeddedNode node, String... options) {
        List<String> words = new ArrayList<>(
                List.of("diagnose", "--at", "127.0.0.1:" + node.ports().grpc()));
        words.addAll(List.of(options));
        return new RecordingTerminal().run(words.toArray(String[]::new)).out();
    }

    private void send(EmbeddedNode node, Shop shop, String start) throws Exception {
        long nanos = Instant.parse(start).toEpochMilli() * 1_000_000;
        TracesData spans = TracesData.newBuilder()
                .addAllResourceSpans(Otlp.resourceSpans(
                        Otlp.only(SpanRecord.class, shop.requests(nanos, nanos + 60_000_000_000L, 300))))
                .build();
        HttpRequest request = request(node, "/v1/traces")
                .header("content-type", "application/x-protobuf")
                .POST(HttpRequest.BodyPublishers.ofByteArray(spans.toByteArray()))
                .build();
        assertThat(http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
                .isEqualTo(200);
    }

    private HttpResponse<String> get(EmbeddedNode node, String query) throws Exception {
        return http.send(request(node, "/api/v1/root-cause?" + query).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static HttpRequest.Builder request(EmbeddedNode node, String path) {
        return HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + node.ports().http() + path));
    }
}
