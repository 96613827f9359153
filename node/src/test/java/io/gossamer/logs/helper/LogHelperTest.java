package io.gossamer.logs.helper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.core.os.UnitFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The helper on a real socket, with a directory that stands for /var/log. */
@EnabledOnOs(OS.LINUX)
class LogHelperTest {
    private Path root;
    private Path shop;
    private Path secret;
    private LogHelperClient client;
    private CompletableFuture<Void> helper;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        root = directory.resolve("log");
        shop = Files.createDirectories(root.resolve("shop"));
        secret = Files.writeString(
                Files.createDirectory(directory.resolve("elsewhere")).resolve("secret.log"), "secret");
        Files.createFile(
                Files.createDirectories(directory.resolve("etc/systemd/system")).resolve("shop.service"));
        client = new LogHelperClient(directory.resolve("socket"), root);
        MessageSocket listener = MessageSocket.create();
        listener.listen(client.socket());
        helper = CompletableFuture.runAsync(() -> {
            try (listener) {
                new LogHelper(root, new UnitFiles(directory)).serve(listener, Duration.ofSeconds(1));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @AfterEach
    void endsWhenIdle() {
        assertThat(helper).succeedsWithin(Duration.ofSeconds(20));
    }

    @Test
    void aPassedLogIsReadOnAfterItsRotation() throws IOException {
        String first = "x".repeat(200_000);
        Path log = Files.writeString(shop.resolve("app.log"), first);
        assertThat(client.list()).singleElement().satisfies(listed -> {
            assertThat(listed.path()).isEqualTo("shop/app.log");
            assertThat(listed.size()).isEqualTo(first.length());
        });

        ReceivedFile file = client.open("shop/app.log");
        try (file) {
            Files.writeString(Files.move(log, shop.resolve("app.log.1")), "last", StandardOpenOption.APPEND);
            assertThat(new String(Channels.newInputStream(file).readAllBytes(), UTF_8))
                    .isEqualTo(first + "last");
            assertThat(file.read(ByteBuffer.allocate(8), file.size())).isEqualTo(-1);
        }
        assertThatThrownBy(file::size).isInstanceOf(ClosedChannelException.class);
    }

    @Test
    void noLinkAndNoOtherPathIsOpened() throws Exception {
        Files.createSymbolicLink(shop.resolve("soft.log"), secret);
        Files.createSymbolicLink(shop.resolve("old"), secret.getParent());
        Files.createLink(shop.resolve("hard.log"), Files.writeString(root.resolve("auth.log"), "logins"));
        assertThat(new ProcessBuilder("mkfifo", shop + "/pipe.log").start().waitFor())
                .isZero();

        for (String path : new String[] {
            "shop/soft.log",
            "shop/old/secret.log",
            "shop/hard.log",
            "shop/pipe.log",
            "auth.log",
            "shop/../auth.log",
            "../elsewhere/secret.log",
            secret.toString(),
            "auth.log\0/shop.log",
            "shop",
            ""
        }) {
            assertThatThrownBy(() -> client.open(path), path).isInstanceOf(LogHelperClient.RefusedException.class);
        }
        assertThat(client.list()).extracting(OfferedLog::path).doesNotContain("auth.log", "shop/old/secret.log");
    }
}
