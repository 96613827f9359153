package io.gossamer.workloads.docker.helper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.workloads.model.Fields;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The orders of events and the shapes of replies are those of Podman 5.8. Podman 4.3 lacks {@code StoppedByUser}. */
@NullMarked
class PodmanTest {
    private static final long START = Instant.parse("2026-03-01T12:00:00Z").toEpochMilli();
    private static final String TIME = "2026-03-01T12:00:00.23083217%dZ ";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5.8.6 | podman stop           | die          | 137 | always     | true  | false | exited planned
            5.8.6 | podman restart        | restart die  | 137 | no         | false | false | exited planned
            5.8.6 | podman kill           | kill die     | 137 | no         | true  | false | exited
            5.8.6 | a crash               | die          | 3   | no         | false | false | exited
            5.8.6 | a crash loop          | die restart  | 3   | on-failure | false | false | restarting
            5.8.6 | an OOM kill           | die          | 137 | no         | false | true  | exited oom
            5.8.6 | a SIGKILL             | die          | 137 | no         | false | false | exited
            4.3.1 | podman stop           | die          | 137 | always     | false | false | exited planned
            4.3.1 | podman kill           | kill die     | 137 | no         | false | false | exited
            4.3.1 | a crash               | die          | 3   | no         | false | false | exited
            4.3.1 | a crash loop          | die restart  | 3   | always     | false | false | restarting
            4.3.1 | an OOM kill           | die          | 137 | no         | false | true  | exited oom
            """)
    void onlyWhatTheUserAskedForIsPlanned(
            String version,
            String name,
            String actions,
            int code,
            String policy,
            boolean byUser,
            boolean oom,
            String expected,
            @TempDir Path directory) {
        ContainerTable table = new ContainerTable(directory.resolve("state"), 0);
        long millis = START;
        for (String action : ("start " + actions).split(" ", -1)) {
            Fields event = Fields.parse("{Action: %s, timeNano: %d, Actor: {ID: a, Attributes: {exitCode: '%d'}}}"
                    .formatted(action, millis * 1_000_000, code));
            table.addEvent(event);
            table.addPodmanEvent(event);
            millis += action.equals("start") ? 60_000 : 50;
        }
        table.update(
                "a",
                PodmanState.asDockers(
                        Fields.parse(
                                "{HostConfig: {RestartPolicy: {Name: '%s'}}, State: {Status: stopped, ExitCode: %d, OOMKilled: %b, FinishedAt: '%s'}}"
                                        .formatted(policy, code, oom, Instant.ofEpochMilli(START + 60_000))),
                        Fields.parse("{State: {StoppedByUser: " + byUser + "}}"),
                        version,
                        millis));

        Fields known = table.get("a");
        assertThat(known.text("status")
                        + (known.isTrue("exitPlanned") ? " planned" : "")
                        + (known.has("oomMillis") ? " oom" : ""))
                .as(name)
                .isEqualTo(expected);
    }

    @Test
    void aLongLineComesInPartsOfAnySize() throws IOException {
        ByteBuffer reply = ByteBuffer.allocate(20_000);
        for (String part : List.of("x".repeat(8_192), "xx", "\n")) {
            byte[] body = (TIME.formatted(1) + part).getBytes(UTF_8);
            reply.putInt(1 << 24).putInt(body.length).put(body);
        }
        LogFrames frames = new LogFrames(new ByteArrayInputStream(reply.array()), false, true);

        for (boolean partial : List.of(true, true, false)) {
            assertThat(frames.next()).extracting(LogFrames.Frame::partial).isEqualTo(partial);
        }
    }

    @Test
    void aTerminalsLongLineLosesTheTimesOfItsParts() throws IOException {
        String reply = TIME.formatted(1) + "ab" + TIME.formatted(2) + "cd" + TIME.formatted(3) + "\r\n";

        assertThat(new LogFrames(new ByteArrayInputStream(reply.getBytes(UTF_8)), true, true).next())
                .extracting(LogFrames.Frame::text)
                .isEqualTo("abcd");
    }
}
