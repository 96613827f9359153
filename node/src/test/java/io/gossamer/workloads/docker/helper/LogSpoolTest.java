package io.gossamer.workloads.docker.helper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogSpoolTest {
    private static final Instant INSTALLED = Instant.parse("2026-03-01T12:00:00Z");

    @TempDir
    Path logs;

    private static LogFrames.Frame frame(int second, boolean stderr, String text) {
        return new LogFrames.Frame(INSTALLED.plusSeconds(second).toString(), stderr, false, text);
    }

    private void copy(String container, List<LogFrames.Frame> frames) throws IOException {
        try (LogSpool spool = new LogSpool(logs.resolve(container), INSTALLED)) {
            for (LogFrames.Frame frame : frames) {
                spool.add(frame);
            }
        }
    }

    private String letters(String container) throws IOException {
        StringBuilder letters = new StringBuilder();
        for (long segment : LogSpool.segments(logs.resolve(container))) {
            Files.readAllLines(LogSpool.log(logs.resolve(container), segment).toPath())
                    .forEach(line -> letters.append(line.charAt(line.length() - 1)));
        }
        return letters.toString();
    }

    @Test
    void aCrashAtAnyByteLosesAndRepeatsNothing() throws IOException {
        List<LogFrames.Frame> log = List.of(
                frame(-1, false, "x"),
                frame(2, false, "a"),
                frame(2, false, "a"),
                frame(1, true, "b"),
                frame(2, true, "c"),
                frame(3, false, "d"));
        copy("web", log);
        Path file = logs.resolve("web/0.log");
        byte[] whole = Files.readAllBytes(file);
        for (int kept = 0; kept <= whole.length; kept++) {
            Files.write(file, Arrays.copyOf(whole, kept));
            copy("web", log);
            assertThat(letters("web")).isEqualTo("aabcd");
        }
    }

    @Test
    void aClockThatIsSetBackLosesNothing() throws IOException {
        copy("web", List.of(frame(9, false, "a"), frame(2, false, "b")));
        assertThat(letters("web")).isEqualTo("ab");
    }

    @Test
    void aFloodDisplacesOnlyItsOwnLinesWhichAreNotCopiedAgain() throws IOException {
        String large = " ".repeat((int) HelperFiles.SEGMENT_BYTES);
        List<LogFrames.Frame> flood =
                List.of(frame(1, true, large + "a"), frame(2, false, large + "b"), frame(3, false, large + "c"));
        copy("quiet", flood.subList(0, 1));
        copy("gone", flood.subList(0, 1));
        copy("loud", flood);
        List<String> losers = new ArrayList<>();
        LogRelay.trim(logs, Set.of("quiet", "loud"), 3 * HelperFiles.SEGMENT_BYTES, (id, bytes) -> losers.add(id));
        assertThat(losers).containsExactly("loud", "loud");
        copy("loud", flood);
        assertThat(List.of(letters("quiet"), letters("loud"), letters("gone"))).containsExactly("a", "c", "");
    }

    @Test
    void aTerminalsLongLineLosesItsInnerTimesAndACutLineWaits() throws IOException {
        LogFrames frames = new LogFrames(
                new ByteArrayInputStream(
                        "%1$s ab%1$s cd\r\n%1$s e".formatted(INSTALLED).getBytes(UTF_8)),
                true,
                false);
        assertThat(frames.next()).isEqualTo(frame(0, false, "abcd"));
        assertThat(frames.next()).isNull();
    }

    @Test
    void aShortPartEndsItsLineWithoutALineEnding() throws IOException {
        byte[] body = (INSTALLED + " end").getBytes(UTF_8);
        byte[] reply = ByteBuffer.allocate(8 + body.length)
                .putInt(1 << 24)
                .putInt(body.length)
                .put(body)
                .array();

        assertThat(new LogFrames(new ByteArrayInputStream(reply), false, false).next())
                .isEqualTo(frame(0, false, "end"));
    }

    @Test
    void aSegmentGoesWithItsReceiptAndIsNotCopiedAgain() throws IOException {
        HelperFiles files = new HelperFiles(logs);
        List<LogFrames.Frame> log = List.of(frame(1, false, "a"), frame(2, false, "b"));
        try (LogSpool spool = new LogSpool(files.logs().resolve("web"), INSTALLED);
                Receipts receipts = new Receipts(files)) {
            for (LogFrames.Frame frame : log) {
                spool.add(frame);
                spool.finishEarly();
            }
            Receipts.deleteStored(files);
            assertThat(letters("logs/web")).isEqualTo("ab");

            receipts.give(files.finishedSegments().subList(0, 1));
            Receipts.deleteStored(files);
        }
        copy("logs/web", log);

        assertThat(letters("logs/web")).isEqualTo("b");
    }
}
