package io.gossamer.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.MembersRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SIGHUP, as {@code systemctl reload} sends it: the configuration is read again, and no daemon ends of it. */
class ReloadIT extends ClusterTest {
    @TempDir
    private Path directory;

    private DaemonProcess daemon;

    private void configure(String text) throws IOException {
        Files.writeString(directory.resolve("gossamer.yaml"), text);
    }

    private void hangUp() throws IOException {
        // By a shell's own kill: the program of that name is not everywhere.
        assertThat(Command.run(System.getenv(), 20, List.of("sh", "-c", "kill -HUP " + daemon.pid()))
                        .code())
                .isZero();
    }

    private void awaitTag(String value) {
        Await.until(
                "the tag is " + value,
                60,
                () -> daemon.api().members(MembersRequest.getDefaultInstance()).getMembersList().stream()
                        .anyMatch(member -> value.equals(member.getTagsMap().get("role"))));
    }

    @Test
    void aHangUpPutsTheChangedFileInForceAndAWrongFileChangesNothing() throws Exception {
        configure("node: {tags: {role: web}}");
        // Who runs the tests under nohup ignores the signal, and so would the daemon.
        daemon = mesh.add("n1", List.of(), Map.of()).behind(List.of("env", "--default-signal=HUP"));
        daemon.addVariable("GOSSAMER_CONFIG", directory.resolve("gossamer.yaml").toString());
        daemon.start();
        awaitTag("web");

        configure("node: {tags: {role: database}}");
        hangUp();
        awaitTag("database");

        configure("node: {tasg: {role: none}}");
        hangUp();
        Await.until(
                "the refusal is in the log", 60, () -> daemon.logText().contains("the previous one stays in effect"));
        assertThat(daemon.logText()).contains("tasg").doesNotContain("\tat ");

        configure("node: {tags: {role: cache}}");
        hangUp();
        awaitTag("cache");
    }
}
