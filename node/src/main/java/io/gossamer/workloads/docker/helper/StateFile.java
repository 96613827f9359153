package io.gossamer.workloads.docker.helper;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** Writes the helper's state, also while a container has filled the disk. The file ends in spaces, which leave room for that. */
@NullMarked
final class StateFile {
    private static final int SPARE_BYTES_MIN = 16 << 10;

    private StateFile() {}

    /** Replaces the file. If a new one cannot be written, overwrites it, so the daemon may have to read it twice. */
    static void write(Path file, String json) throws IOException {
        byte[] content = json.getBytes(UTF_8);
        Path next = file.resolveSibling("containers.new");
        try {
            Files.write(next, padded(content, content.length + Math.max(SPARE_BYTES_MIN, content.length / 4)));
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failed) {
            if (!Files.exists(file) || Files.size(file) < content.length) {
                throw failed;
            }
            Files.write(file, padded(content, Math.toIntExact(Files.size(file))), StandardOpenOption.WRITE);
        }
    }

    private static byte[] padded(byte[] content, int length) {
        byte[] padded = Arrays.copyOf(content, length);
        Arrays.fill(padded, content.length, length, (byte) ' ');
        return padded;
    }
}
