package io.gossamer.diagnosis.opinion;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.CauseSuspect;
import io.gossamer.waiting.Eventually;
import io.gossamer.waiting.FreePort;
import io.gossamer.waiting.Needs;
import java.io.File;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** llama.cpp's own server accepts the request, and its schema makes even a model of noise reply in the form. This says nothing of accuracy. */
@Tag("soak")
class LlamaServerIT {
    @Test
    void theServerKeepsAModelToTheListedComponentsAndLines(@TempDir Path directory) throws Exception {
        Needs.that(
                Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                        .anyMatch(each -> Files.isExecutable(Path.of(each, "llama-server"))),
                "llama-server");
        int port = FreePort.next();
        String model = NoiseModel.write(directory.resolve("noise.gguf")).toString();
        Process server = new ProcessBuilder(
                        "llama-server",
                        "-m",
                        model,
                        "--port",
                        "" + port,
                        "-t",
                        "1",
                        "-np",
                        "1",
                        "--seed",
                        "1",
                        "--chat-template",
                        "chatml")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        try (HttpClient http = HttpClient.newHttpClient()) {
            Eventually.await().until(() -> isReady(http, port));
            Question question = new Question(OpinionsTest.CAUSE);
            HttpResponse<String> response = http.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/chat/completions"))
                            .header("Content-Type", "application/json")
                            .POST(HttpRequest.BodyPublishers.ofString(question.request("noise")))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());

            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            assertThat(question.read(response.body(), "noise").map(CauseSuspect.Opinion::getComponent))
                    .as(response.body())
                    .get()
                    .isIn("shop on web1", "pay.example.com:443", "nginx on web1", "");
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    private static boolean isReady(HttpClient http, int port) {
        HttpRequest health = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/health"))
                .build();
        return http.sendAsync(health, HttpResponse.BodyHandlers.discarding())
                .handle((response, refused) -> response != null && response.statusCode() == 200)
                .join();
    }
}
