package io.gossamer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.calls.CallsConfig;
import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.security.SecurityConfig;
import io.gossamer.model.Endpoint;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InitCommandTest {
    @TempDir
    Path home;

    private RecordingTerminal init(String... options) {
        return new RecordingTerminal()
                .with("GOSSAMER_CONFIG", file().toString())
                .run(Stream.concat(Stream.of("init", "--bind", "127.0.0.1"), Stream.of(options))
                        .toArray(String[]::new));
    }

    private Path file() {
        return home.resolve("etc/gossamer.yaml");
    }

    private GossamerConfig written() throws ConfigException {
        return ConfigLoader.load(Optional.of(file()), Map.of(), Map.of());
    }

    @Test
    void theFileIsPrivateLeavesNothingOpenAndIsNotOverwritten() throws Exception {
        String printed = init("--cluster", "prod", "--tag", "role=db").out();
        assertThat(SecurityConfig.exposures(written())).isEmpty();
        assertThat(written().node().tags()).containsEntry("role", "db");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
                .isEqualTo("rw-------");
        assertThat(init().err()).contains("already exists");
        assertThat(printed).contains(written().network().secret(), "127.0.0.1:7401", "--cluster");
    }

    @Test
    void theSameCommandAgainSucceedsAndChangesNothing() throws Exception {
        Path secret = Files.writeString(home.resolve("secret"), "the secret of one test's mesh");
        for (String[] options : new String[][] {{}, {"--join", "a", "--secret-file", secret.toString()}}) {
            Files.deleteIfExists(file());
            init(options);
            String text = Files.readString(file());
            Files.setLastModifiedTime(file(), FileTime.fromMillis(0));
            RecordingTerminal again = init(options);
            assertThat(again.code()).as(again.err()).isZero();
            assertThat(again.out()).contains("Nothing changed");
            assertThat(file()).hasContent(text);
            assertThat(Files.getLastModifiedTime(file()).toMillis()).isZero();
        }
        Files.writeString(secret, "the secret of another test's mesh");
        assertThat(init("--join", "a", "--secret-file", secret.toString()).code())
                .isEqualTo(4);
    }

    @Test
    void callsAreMeasuredOnlyOnRequest() throws Exception {
        assertThat(init().out()).doesNotContain("packets");
        assertThat(written().section(CallsConfig.SECTION).observe()).isFalse();
        assertThat(init("--force", "--calls", "--no-calls").err()).contains("contradicts");
        assertThat(init("--add-calls").err()).contains("--add-calls changes no setting");
        assertThat(init("--force", "--calls").out()).contains("TCP and DNS packets", "CAP_NET_RAW");
        assertThat(written().section(CallsConfig.SECTION).observe()).isTrue();
    }

    @Test
    void joiningKeepsTheGivenSecretExactly() throws Exception {
        assertThat(init("--join", "a").err()).contains("needs the mesh's secret");
        assertThat(file()).doesNotExist();
        String secret = "[a \"secret\": #é\\ <🔑> $HOME]";
        Path secretFile = Files.writeString(home.resolve("secret"), secret + "\r\n", StandardCharsets.UTF_16);
        assertThat(init("--join", "a,[::1]:9", "--secret-file", secretFile.toString())
                        .code())
                .isZero();
        assertThat(written().network().secret()).isEqualTo(secret);
        assertThat(written().network().join()).containsExactly(new Endpoint("a", 7401), new Endpoint("::1", 9));
    }

    @Test
    void anEmptiedFileStartsNoOpenNodeInAnotherDirectory() throws Exception {
        init("--data-dir", home.resolve("data").toString());
        Files.writeString(file(), "");
        RecordingTerminal agent = new RecordingTerminal()
                .run("agent", "--config", file().toString(), "--bind", "127.0.0.1", "--data-dir", file().toString());
        assertThat(agent.code()).isEqualTo(6);
        assertThat(agent.err()).contains("had a mesh secret");
    }
}
