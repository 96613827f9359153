package io.gossamer.lab.stock;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.gossamer.lab.stock.Recording.Frame;
import io.gossamer.lab.stock.Truth.Outage;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordingTest {
    private static final Frame SPANS =
            new Frame(Recording.Type.TRACES, 1_000, "shop-1", ByteString.copyFromUtf8("spans"));
    private static final Frame PAGE = new Frame(Recording.Type.WEBHOOK, 32_000, "shop-2", ByteString.copyFromUtf8("""
            {"alertId": "a", "status": "firing", "alerts": [
              {"alertId": "a", "status": "firing", "rule": "root_cause", "summary": "web | <b> fails",
               "cause": {"kind": "service", "service": "web", "confidence": "high", "unknown": 1}},
              {"alertId": "b", "status": "resolved"}]}"""));
    private static final Truth TRUTH = new Truth(
            "node",
            Map.of("shop-1", "10.77.1.11"),
            500,
            List.of(new Truth.Scenario(
                    "frozen",
                    Outage.TOTAL,
                    List.of("redis"),
                    List.of("1.10"),
                    List.of("shop-1"),
                    List.of("disk"),
                    2_000,
                    70_000,
                    90_000)));

    @TempDir
    Path directory;

    private static List<Frame> frames(Recording recording) throws IOException {
        List<Frame> frames = new ArrayList<>();
        recording.read(frames::add);
        return frames;
    }

    private Recording recorded() throws IOException {
        Recording recording = new Recording(directory.resolve("node"));
        try (Recording.Writer writer = recording.create()) {
            writer.write(SPANS);
            writer.write(PAGE);
        }
        recording.write(TRUTH);
        return recording;
    }

    @Test
    void framesAreReadableWhileTheFileGrows() throws IOException {
        Recording recording = new Recording(directory);
        try (Recording.Writer writer = recording.create()) {
            assertThat(frames(recording)).isEmpty();
            writer.write(SPANS);
            assertThat(frames(recording)).containsExactly(SPANS);
            writer.write(PAGE);
        }
        assertThat(frames(recording)).containsExactly(SPANS, PAGE);
    }

    @Test
    void aFileCutAnywhereGivesOnlyWholeFrames() throws IOException {
        Recording recording = recorded();
        Path file = recording.directory().resolve("received.bin.gz");
        byte[] whole = Files.readAllBytes(file);
        for (int length = 0; length < whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            List<Frame> frames = frames(recording);
            assertThat(frames).isEqualTo(List.of(SPANS, PAGE).subList(0, frames.size()));
        }
    }

    @Test
    void theFormatIsAsDocumented() throws IOException {
        Recording recording = recorded();
        try (DataInputStream in = new DataInputStream(
                new GZIPInputStream(Files.newInputStream(directory.resolve("node/received.bin.gz"))))) {
            assertThat(in.readByte()).isEqualTo((byte) 1);
            assertThat(in.readLong()).isEqualTo(1_000);
            assertThat(in.readUTF()).isEqualTo("shop-1");
            assertThat(in.readNBytes(in.readInt())).isEqualTo(SPANS.body().toByteArray());
            assertThat(in.readByte()).isEqualTo((byte) 4);
        }
        assertThat(recording.truth()).isEqualTo(TRUTH);
        assertThat(directory.resolve("node/truth.json")).content().contains("\"on_ms\": 2000", "\"outage\": \"total\"");
    }

    @Test
    void aWebhookGivesEachOfItsAlerts() throws IOException {
        List<Notification> notifications = recorded().notifications();

        assertThat(notifications).extracting(Notification::isFiring).containsExactly(true, false);
        assertThat(notifications.get(0).atMs()).isEqualTo(32_000);
        assertThat(notifications.get(0).alert().getCause().getService()).isEqualTo("web");
    }

    @Test
    void theScoreboardShowsMissesAndTheLoadGeneratorsView() throws IOException {
        Files.write(
                recorded().requests(),
                List.of(RequestLog.HEADER, "600,users,200,5", "3000,users,500,9", "4000,users,404,9", "5000,use"));

        OutageScoreboard board = OutageScoreboard.of(directory);

        assertThat(board.isClean()).isFalse();
        assertThat(board.toMarkdown())
                .contains(
                        "| frozen | total | 1 | 30 s | **wrong** | **wrong** | missed | high | users: 1 of 2 failed, 9 / 9 ms |")
                .contains("After 30 s, root\\_cause: web \\| \\<b\\> fails");
        assertThat(board.totals().toString())
                .contains("\"faults\":1,\"faults_paged\":1,\"faults_right_at_first\":0,")
                .contains("\"high_confidence\":1,\"high_confidence_right\":0,", "\"total_longest_seconds\":30")
                .contains("\"missed\":\"frozen\"")
                .doesNotContain("partial_");
    }
}
