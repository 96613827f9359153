package io.gossamer.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The one file that a failed demo leaves: the reason, and the whole log of each daemon. */
@NullMarked
final class FailureLog {
    private FailureLog() {}

    /** Writes a new file in {@code directory}, which only this user may read. */
    static Path write(Path directory, String reason, List<DemoNode> nodes) throws IOException {
        Path file = Files.createTempFile(directory, "gossamer-demo-", ".log");
        try (OutputStream out = Files.newOutputStream(file)) {
            out.write((Instant.now() + " The demo failed: " + reason + "\n").getBytes(UTF_8));
            for (DemoNode node : nodes) {
                if (Files.exists(node.log())) {
                    out.write(("\n--- " + node.name() + "\n").getBytes(UTF_8));
                    Files.copy(node.log(), out);
                }
            }
        } catch (IOException failed) {
            Files.deleteIfExists(file);
            throw failed;
        }
        return file.toAbsolutePath();
    }
}
