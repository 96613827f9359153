package io.gossamer.calls.helper;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The file in which a daemon leaves the excluded ports and the budget for a separate helper, which must not read the configuration and its secret. */
public record HelperOptions(Path file) {
    private static final Pattern LINE = Pattern.compile("--exclude-ports [0-9,]+ --budget [0-9]+\n");
    private static final int BYTES_MAX = 4_096;

    /** That of a daemon that the systemd unit, the chart or the Compose file has started. */
    public static Optional<HelperOptions> ofService(Map<String, String> environment) {
        Path directory = Path.of(environment.getOrDefault("RUNTIME_DIRECTORY", ""));
        return directory.endsWith("gossamer")
                ? Optional.of(new HelperOptions(directory.resolve("calls-options")))
                : Optional.empty();
    }

    public void write(List<String> options) throws IOException {
        Path partial = Files.writeString(Path.of(file + ".partial"), String.join(" ", options) + "\n");
        Files.setPosixFilePermissions(partial, PosixFilePermissions.fromString("rw-r--r--"));
        Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Empty while the daemon is not running. */
    Optional<List<String>> read() throws IOException {
        try (InputStream input = Files.newInputStream(file)) {
            String line = new String(input.readNBytes(BYTES_MAX), US_ASCII);
            if (!LINE.matcher(line).matches()) {
                throw new IOException(file + " was not written by a daemon of this release");
            }
            return Optional.of(List.of(line.strip().split(" ", -1)));
        } catch (NoSuchFileException notYet) {
            return Optional.empty();
        }
    }
}
