package io.gossamer.logs.follow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.airlift.compress.zstd.ZstdOutputStream;
import io.gossamer.core.identity.AtomicFile;
import io.gossamer.proto.LogPositions;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.telemetry.ingest.SkewedLogs;
import io.gossamer.text.TextFiles;
import io.gossamer.time.ManualClock;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

@Tag("slow")
class LogFollowerTest {
    private final ManualClock clock = new ManualClock();
    /** Drops repeated records, as the store does. */
    private final Set<LogEntry> stored = new LinkedHashSet<>();

    private final List<LogEntry> countedAhead = new ArrayList<>();
    private final List<LogEntry> storedUncounted = new ArrayList<>();
    private boolean failAfterStoring;
    private boolean overBudget;

    @TempDir
    Path directory;

    @TempDir
    Path data;

    private LogFollower.Settings settings(String pattern, String format, Optional<Charset> encoding) {
        return new LogFollower.Settings(
                List.of(new FileSource(directory + "/" + pattern, "", "", format, Optional.empty(), encoding, false)),
                false,
                false);
    }

    private LogFollower follower(String pattern) {
        return new LogFollower(
                "n1",
                clock,
                data,
                settings(pattern, "auto", Optional.empty()),
                new ProgramLogs(new StandardLogs(directory, directory), clock),
                new LogCoverage(),
                batch -> {
                    stored.addAll(batch.entries());
                    stored.addAll(batch.counted());
                    if (failAfterStoring) {
                        throw new IOException("no acknowledgement");
                    }
                    countedAhead.addAll(batch.toCount());
                    storedUncounted.addAll(batch.counted());
                });
    }

    private void append(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private List<String> run(LogFollower follower, int seconds) throws InterruptedException {
        for (int i = 0; i < seconds; i++) {
            follower.step(overBudget);
            clock.advance(TimeUnit.SECONDS.toNanos(1));
        }
        return stored.stream()
                .map(entry -> entry.log().getBody().getStringValue())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "app.log, rename, false",
        "app.log*, rename, false",
        "app.log, copy, false",
        "app.log*, copy, false",
        "app.log, rename, true",
        "app.log*, rename, true",
        "app.log, copy, true",
        "app.log*, copy, true"
    })
    void rotationLosesAndRepeatsNothing(String pattern, String method, boolean whileStopped) throws Exception {
        append("app.log", "history\n");
        LogFollower follower = follower(pattern);
        run(follower, 1);
        append("app.log", "same\nsame\n");
        run(follower, 3);
        if (whileStopped) {
            follower.close();
        }
        append("app.log", "unread\n");
        if (method.equals("rename")) {
            Files.move(directory.resolve("app.log"), directory.resolve("app.log.1"));
        } else {
            Files.copy(directory.resolve("app.log"), directory.resolve("app.log.1"));
            Files.writeString(directory.resolve("app.log"), "");
        }
        append("app.log", "a new line that is longer than the old file\n");
        try (LogFollower next = whileStopped ? follower(pattern) : follower) {
            assertThat(run(next, 60))
                    .containsExactlyInAnyOrder("same", "same", "unread", "a new line that is longer than the old file");
        }
    }

    @ParameterizedTest
    @CsvSource({"UTF-16LE", "UTF-16BE"})
    void utf16WithoutAByteOrderMarkIsNamedAndLeftUnread(String charset) throws Exception {
        Path file = Files.createFile(directory.resolve("app.log"));
        try (LogFollower follower = follower("app.log")) {
            run(follower, 1);
            Files.writeString(file, "first\nsecond\n", Charset.forName(charset));
            assertThat(run(follower, 4)).isEmpty();
            assertThat(follower.problems()).singleElement().asString().contains("UTF-16 without a byte order mark");
        }
    }

    @ParameterizedTest
    @CsvSource({"UTF-8", "UTF-16LE", "UTF-16BE"})
    void anEncodingIsKeptAcrossARestartInTheMiddleOfACharacter(String charset) throws Exception {
        // In UTF-16, one byte of 上 is that of a line feed.
        byte[] bytes = "\uFEFF{\"msg\":\"é 上\"}\r\nsecond\r\nthird 上\r\n".getBytes(Charset.forName(charset));
        Path file = Files.createFile(directory.resolve("app.log"));
        try (LogFollower follower = follower("app.log")) {
            run(follower, 1);
            Files.write(file, Arrays.copyOf(bytes, bytes.length - 3), StandardOpenOption.APPEND);
            assertThat(run(follower, 4)).containsExactly("é 上", "second");
        }
        Files.write(file, Arrays.copyOfRange(bytes, bytes.length - 3, bytes.length), StandardOpenOption.APPEND);
        try (LogFollower restarted = follower("app.log")) {
            assertThat(run(restarted, 4)).containsExactly("é 上", "second", "third 上");
        }
    }

    @ParameterizedTest
    @CsvSource({"app.log", "app.log*"})
    void copytruncateLosesNothingOfAWriterThatDoesNotAppend(String pattern) throws Exception {
        Path file = Files.createFile(directory.resolve("app.log"));
        List<String> written = new ArrayList<>();
        try (LogFollower follower = follower(pattern);
                FileChannel writer = FileChannel.open(file, StandardOpenOption.WRITE)) {
            run(follower, 1);
            for (int line = 1; line <= 160; line++) {
                written.add("a line of the log with the number " + line);
                writer.write(ByteBuffer.wrap((written.get(line - 1) + "\n").getBytes(UTF_8)));
                if (line % 40 == 0 && line < 160) {
                    Files.copy(file, directory.resolve("app.log." + line));
                    Files.writeString(file, "");
                } else {
                    run(follower, 1);
                }
            }
            assertThat(run(follower, 30)).containsExactlyInAnyOrderElementsOf(written);
        }
    }

    @Test
    void aBacklogIsReadWithoutPauseInBatchesThatTheStoreRecognisesAfterACrash() throws Exception {
        append("app.log", "");
        try (LogFollower follower = follower("app.log")) {
            run(follower, 1);
            append("app.log", "line\n".repeat(20_000));
            for (boolean more = true; more; ) {
                int before = stored.size();
                clock.advance(TimeUnit.MILLISECONDS.toNanos(1));
                more = follower.step(overBudget);
                assertThat(stored.size() - before).isLessThanOrEqualTo(4_096);
            }
            assertThat(stored.size()).isEqualTo(19_999);
            assertThat(run(follower, 3).size()).isEqualTo(20_000);
        }
    }

    @Test
    void aBatchThatWasStoredJustBeforeACrashIsOfferedAgainUnchanged() throws Exception {
        append("app.log", "");
        try (LogFollower crashing = follower("app.log")) {
            run(crashing, 1);
            append("app.log", "one\ntwo\nthr");
            failAfterStoring = true;
            assertThat(run(crashing, 3)).containsExactly("one");
            assertThat(crashing.problems()).containsExactly("Host logs are waiting to be stored: no acknowledgement");
            failAfterStoring = false;
            append("app.log", "ee\n");
            try (LogFollower restarted = follower("app.log")) {
                assertThat(run(restarted, 4)).containsExactly("one", "two", "three");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "app.log, copytruncate;compress",
        "app.log*, copytruncate;compress;delaycompress",
        "app.log, copytruncate;olddir old",
        "app.log, copytruncate;compress;olddir ../archive",
        "*.log, copytruncate;extension .log",
        "*.log, create;extension .log",
        "app.log, create;compress;olddir old"
    })
    void realLogrotateLosesAndRepeatsNothing(String pattern, String options) throws Exception {
        Assumptions.assumeTrue(Files.isExecutable(Path.of("/usr/sbin/logrotate")), "needs logrotate");
        Files.createDirectories(directory.resolve("logs/old"));
        Files.createDirectory(directory.resolve("archive"));
        append(
                "rotate.conf",
                "\"" + directory + "/logs/app.log\" {\nrotate 2\n" + options.replace(';', '\n') + "\n}\n");
        Files.setPosixFilePermissions(directory.resolve("rotate.conf"), PosixFilePermissions.fromString("rw-r--r--"));
        Files.setPosixFilePermissions(directory.resolve("logs"), PosixFilePermissions.fromString("rwx------"));
        List<String> written = new ArrayList<>();
        LogFollower follower = follower("logs/" + pattern);
        run(follower, 1);
        for (int line = 1; line <= 361; line++) {
            written.add("this is line " + line);
            append("logs/app.log", written.get(line - 1) + "\n");
            if (line % 60 == 0) {
                boolean whileStopped = line % 180 == 0;
                if (whileStopped) {
                    follower.close();
                }
                Process logrotate = new ProcessBuilder(
                                "/usr/sbin/logrotate", "-f", "-s", directory + "/state", "rotate.conf")
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
                assertThat(logrotate.getInputStream()).hasContent("");
                assertThat(logrotate.waitFor()).isZero();
                follower = whileStopped ? follower("logs/" + pattern) : follower;
            } else if (line % 11 == 0) {
                run(follower, 1);
            }
        }
        assertThat(run(follower, 30)).containsExactlyElementsOf(written);
        follower.close();
    }

    @Test
    void aCopyThatIsFoundHalfWrittenIsNotReadAgain() throws Exception {
        try (LogFollower follower = follower("*.log")) {
            run(follower, 1);
            append("app.log", "one\ntwo\n");
            for (String part : List.of("", "one\n", "two\n")) {
                run(follower, 4);
                append("app.1.log", part);
            }
            Files.writeString(directory.resolve("app.log"), "three\n");
            assertThat(run(follower, 4)).containsExactly("one", "two", "three");
        }
    }

    @Test
    void oldFilesMakeRoomAndAreFollowedAgainWhenTheyChange() throws Exception {
        for (int day = 0; day < 520; day++) {
            append(day + ".log", "history\n");
            Files.setLastModifiedTime(directory.resolve(day + ".log"), FileTime.fromMillis(day * 1_000L));
        }
        try (LogFollower follower = follower("*.log")) {
            run(follower, 1);
            append("today.log", "today\n");
            assertThat(run(follower, 4)).containsExactly("today");
            assertThat(follower.problems()).isEmpty();
        }
        append("0.log", "late\n");
        try (LogFollower restarted = follower("*.log")) {
            assertThat(run(restarted, 4)).containsExactly("today", "late");
        }
    }

    @Test
    void noLinkLeadsToTheNodesOwnFiles() throws Exception {
        Path security = Files.createDirectory(data.resolve("security"));
        Path logs = Files.createDirectories(directory.resolve("logs/app"));
        append("gossamer.yaml", "secret\n");
        TextFiles.read(directory.resolve("gossamer.yaml"));
        append("pod", "from a pod\n");
        try (LogFollower follower = follower("logs/*/*")) {
            run(follower, 1);
            Files.createSymbolicLink(logs.resolve("soft"), Files.writeString(security.resolve("a"), "secret\n"));
            Files.createLink(logs.resolve("hard"), Files.writeString(security.resolve("b"), "secret\n"));
            Files.writeString(security.resolve("c"), "secret\n");
            Files.createSymbolicLink(logs.resolveSibling("directory"), security);
            Files.createSymbolicLink(logs.resolve("config"), directory.resolve("gossamer.yaml"));
            Files.createSymbolicLink(logs.resolve("loop"), logs.resolve("loop"));
            Files.createSymbolicLink(logs.resolve("container"), directory.resolve("pod"));
            assertThat(run(follower, 5)).containsExactly("from a pod");
            assertThat(follower.problems()).hasSize(4).allMatch(problem -> problem.contains("this node's own files"));
        }
    }

    @Test
    void namesOutsideAsciiWorkInAnyLocale() throws Exception {
        Files.createDirectory(FileNames.path(directory + "/büro"));
        Path utf8 = Files.createFile(FileNames.path(directory + "/büro/café +%.log"));
        Path latin1 = Files.createFile(Path.of(URI.create(directory.toUri() + "b%C3%BCro/th%E9.log")));
        for (String line : List.of("before\n", "after a restart\n")) {
            try (LogFollower follower = follower("büro/*.log")) {
                run(follower, 1);
                Files.writeString(utf8, line, StandardOpenOption.APPEND);
                Files.writeString(latin1, line, StandardOpenOption.APPEND);
                run(follower, 3);
            }
        }
        assertThat(stored).map(LogEntry::service).hasSize(4).contains("café +%");
    }

    @Test
    void positionsInTheFormOfRelease04AreResumed() throws Exception {
        append("app.log", "stored\nunread\n");
        Path file = directory.resolve("app.log");
        CRC32 head = new CRC32();
        head.update("stored\n".getBytes(UTF_8));
        LogPositions.Builder saved = LogPositions.newBuilder().addPatterns(file.toString());
        saved.addFilesBuilder()
                .setPattern(file.toString())
                .setPath(file.toString())
                .setFileKey(Files.getAttribute(file, "fileKey").toString())
                .setHeadLength(7)
                .setHeadChecksum((int) head.getValue())
                .setOffset(7);
        new AtomicFile(data.resolve("log-positions")).write(saved.build().toByteArray());
        try (LogFollower follower = follower("app.log")) {
            assertThat(run(follower, 3)).containsExactly("unread");
        }
    }

    @Test
    void changedSettingsKeepThePosition() throws Exception {
        append("app.log", "history\n");
        try (LogFollower follower = follower("app.log")) {
            run(follower, 1);
            Files.writeString(
                    directory.resolve("app.log"),
                    "503 /café\n",
                    StandardCharsets.ISO_8859_1,
                    StandardOpenOption.APPEND);
            follower.configure(settings("*.log", "$status $uri", Optional.of(StandardCharsets.ISO_8859_1)));
            assertThat(run(follower, 3)).containsExactly("503 /café");
            follower.configure(settings("other.log", "auto", Optional.empty()));
            append("app.log", "no longer wanted\n");
            run(follower, 3);
            assertThat(stored).map(LogEntry::severity).containsExactly(17);
        }
    }

    @Test
    void aBacklogPassesThroughTheRepeatedHourInOrderAcrossRestarts() throws Exception {
        for (String times : List.of("", "01:50", "02:10 02:50", "02:05 02:55", "02:56 03:01")) {
            append("app.log", times.replaceAll("(\\S+) ?", "2001-10-28 $1:00 Europe/Berlin tick\n"));
            try (LogFollower follower = follower("app.log")) {
                run(follower, 4);
            }
        }
        assertThat(stored)
                .map(entry ->
                        Instant.EPOCH.plusNanos(entry.timeNanos()).toString().substring(11, 16))
                .containsExactly("23:50", "00:10", "00:50", "01:05", "01:55", "01:56", "02:01");
    }

    @Test
    void linesThatOverwritePaddingAreReadOnce() throws Exception {
        append("app.log", "history\n" + "\0".repeat(2_000_000));
        try (LogFollower follower = follower("app.log")) {
            run(follower, 1);
            for (String text : List.of("history\nfirst\n", "history\nfirst\nsecond\n")) {
                Files.writeString(directory.resolve("app.log"), text, StandardOpenOption.WRITE);
                run(follower, 30);
            }
            assertThat(run(follower, 1)).containsExactly("first", "second");
        }
    }

    @Test
    void aFreshLineCountsNowAndABacklogAtItsOwnTime() throws Exception {
        try (LogFollower follower = follower("app.log")) {
            run(follower, 1);
            append("app.log", "2001-01-01T00:00:00Z fresh\n");
            run(follower, 4);
        }
        append("app.log", "2001-01-01T00:00:00Z backlog\n".repeat(2));
        try (LogFollower restarted = follower("app.log")) {
            run(restarted, 4);
        }
        assertThat(stored)
                .map(entry -> SkewedLogs.countedNanos(entry) == entry.timeNanos())
                .containsExactly(false, true, true);
    }

    @ParameterizedTest
    @CsvSource({"true, 4", "false, 24"})
    void aNewFileInAQuietDirectoryIsFound(boolean directoryTimeChanges, int seconds) throws Exception {
        Files.setLastModifiedTime(directory, FileTime.fromMillis(0));
        try (LogFollower follower = follower("*.log")) {
            run(follower, 4);
            append("app.log", "first\n");
            if (!directoryTimeChanges) {
                Files.setLastModifiedTime(directory, FileTime.fromMillis(0));
            }
            assertThat(run(follower, seconds)).containsExactly("first");
            Files.writeString(directory.resolve("app.log"), "other\n");
            assertThat(run(follower, 4)).containsExactly("first", "other");
        }
    }

    @Test
    void requestsAndErrorsPassAFloodWhoseBacklogIsNamed() throws Exception {
        try (LogFollower follower = follower("*.log")) {
            run(follower, 1);
            append("debug.log", ("DEBUG " + "x".repeat(93) + "\n").repeat(120_000));
            run(follower, 3);
            append(
                    "access.log",
                    "10.0.0.7 - - [01/Mar/2026:10:00:00 +0000] \"GET /a HTTP/1.1\" 200 5\n".repeat(15_000));
            append("error.log", "ERROR declined\n");
            run(follower, 10);
            assertThat(stored.stream().collect(Collectors.groupingBy(LogEntry::service, Collectors.counting())))
                    .containsEntry("access", 15_000L)
                    .containsEntry("error", 1L);
            assertThat(follower.problems()).singleElement().asString().containsPattern("debug.log has \\d+ MiB unread");
        }
    }

    private static List<String> bodies(Collection<LogEntry> entries) {
        return entries.stream()
                .map(entry -> entry.log().getBody().getStringValue())
                .toList();
    }

    /** Entries of which one in a hundred is an error, and one a request. Others only mention an error, or have one among their lines. */
    private static List<String> storm(int entries) {
        Random random = new Random(1);
        return IntStream.range(0, entries)
                .mapToObj(n -> switch (random.nextInt(200)) {
                    case 0 -> "ERROR declined " + n;
                    case 1 ->
                        "ERROR failed " + n + "\njava.lang.IllegalStateException: x"
                                + "\n\tat a.B.c(B.java:1)".repeat(random.nextInt(40));
                    case 2, 3 ->
                        "10.0.0.7 - - [01/Mar/2026:10:00:00 +0000] \"GET /" + n + " HTTP/1.1\" "
                                + (n % 2 == 0 ? 200 : 502) + " 5";
                    case 4 -> "INFO no error in " + n;
                    case 5 -> "INFO retried " + n + "\n  ERROR of the first attempt";
                    default -> "DEBUG " + "x".repeat(80) + n;
                })
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"'', false", "'', true", "'2026-03-01T10:00:00Z stdout F ', false"})
    void errorsAndRequestsPassTheBacklogOfTheirOwnFileAndAreStoredOnce(String prefix, boolean crashes)
            throws Exception {
        List<String> written = storm(30_000);
        List<String> errors =
                written.stream().filter(entry -> entry.startsWith("ERROR")).toList();
        List<String> requests =
                written.stream().filter(entry -> entry.startsWith("10.")).toList();
        LogFollower follower = follower("app.log");
        run(follower, 1);
        append("app.log", "");
        run(follower, 3);
        append("app.log", String.join("\n", written).replaceAll("(?m)^", prefix) + "\n");
        overBudget = true;
        if (crashes) {
            failAfterStoring = true;
            run(follower, 2);
            failAfterStoring = false;
            follower = follower("app.log");
        }

        assertThat(run(follower, 2)).hasSizeLessThan(written.size() / 4).containsAll(errors);
        assertThat(bodies(countedAhead)).isEqualTo(requests);

        follower.close();
        try (LogFollower restarted = follower("app.log")) {
            assertThat(run(restarted, 20).stream().sorted().toList())
                    .isEqualTo(written.stream().sorted().toList());
        }
        assertThat(bodies(countedAhead)).isEqualTo(requests).isEqualTo(bodies(storedUncounted));
    }

    @Test
    void theLastErrorOfAStormIsTakenAndALateLineOfItIsKept() throws Exception {
        try (LogFollower follower = follower("app.log")) {
            run(follower, 1);
            append("app.log", ("DEBUG " + "x".repeat(93) + "\n").repeat(30_000) + "FATAL out of memory\n");
            overBudget = true;
            assertThat(run(follower, 4)).hasSizeLessThan(15_000).contains("FATAL out of memory");
            append("app.log", "\tat late\n");
            assertThat(run(follower, 20)).hasSize(30_002).containsOnlyOnce("FATAL out of memory", "\tat late");
        }
    }

    @Test
    void theErrorThatBeginsAPrivateKeyStillComesBeforeTheKeysLines() throws Exception {
        try (LogFollower follower = follower("app.log")) {
            run(follower, 1);
            append(
                    "app.log",
                    ("DEBUG " + "x".repeat(93) + "\n").repeat(30_000)
                            + "ERROR bad -----BEGIN PRIVATE KEY-----\nMIIE\n");
            overBudget = true;
            assertThat(run(follower, 20)).endsWith("ERROR bad -----BEGIN PRIVATE KEY-----", "MIIE");
        }
    }

    @Test
    void errorsThatOnlyANewFormatRecognisesAreNotTakenForStored() throws Exception {
        append("app.log", "");
        try (LogFollower follower = follower("app.log")) {
            run(follower, 1);
            append("app.log", ("200 /" + "x".repeat(94) + "\n").repeat(30_000) + "503 /errors\n200 /\n");
            overBudget = true;
            run(follower, 2);
            follower.configure(settings("app.log", "$status $uri", Optional.empty()));
            overBudget = false;
            assertThat(run(follower, 20)).hasSize(30_002);
            assertThat(bodies(storedUncounted)).isEqualTo(bodies(countedAhead));
        }
    }

    @Test
    void errorsAlsoPassABacklogThatABusyHostCausesWithinTheBudget() throws Exception {
        append("app.log", "");
        try (LogFollower follower = follower("app.log")) {
            run(follower, 1);
            append("app.log", ("DEBUG " + "x".repeat(93) + "\n").repeat(120_000) + "FATAL out of memory\n");
            assertThat(run(follower, 8).contains("FATAL out of memory")).isTrue();
            Files.move(directory.resolve("app.log"), directory.resolve("app.log.1"));
            run(follower, 3);
            assertThat(follower.problems()).singleElement().asString().contains("the rotated ", "host.logs.drop");
        }
    }

    @ParameterizedTest
    @CsvSource({"app.log, gzip, .gz", "app.log*, gzip, .gz", "app.log, xz, .xz", "app.log, zstd, .zst"})
    void threeRotationsWhileStoppedLoseAndRepeatNothing(String pattern, String program, String suffix)
            throws Exception {
        append("app.log", "history\n");
        LogFollower follower = follower(pattern);
        run(follower, 1);
        append("app.log", "read\n");
        run(follower, 3);
        follower.close();
        append("app.log", "first\n");
        Files.move(directory.resolve("app.log"), directory.resolve("app.log.3"));
        append("app.log.4", "older\n");
        append("app.log.2", "second\n");
        append("app.log.1", "third\n");
        append("app.log", "fourth\n");
        for (int age = 1; age <= 4; age++) {
            Path file = directory.resolve("app.log." + age);
            Path rotated = age == 1 ? file : Path.of(file + suffix);
            if (age > 1) {
                try (OutputStream out = compress(program, Files.newOutputStream(rotated))) {
                    Files.copy(file, out);
                }
                Files.delete(file);
            }
            Files.setLastModifiedTime(rotated, FileTime.from(Instant.now().minusSeconds(3_600L * age)));
        }

        try (LogFollower resumed = follower(pattern)) {
            assertThat(run(resumed, 30)).containsExactlyInAnyOrder("read", "first", "second", "third", "fourth");
        }
    }

    private static OutputStream compress(String program, OutputStream out) throws IOException {
        return switch (program) {
            case "xz" -> new XZOutputStream(out, new LZMA2Options(0));
            case "zstd" -> new ZstdOutputStream(out);
            default -> new GZIPOutputStream(out);
        };
    }
}
