package io.gossamer.storage.trace;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A second copy of the pins, one trace id per line, so that they survive damage to the table file that holds them. */
final class PinFile {
    private static final String NAME = "PINS";

    private PinFile() {}

    static void write(Path directory, Set<TraceId> pins) throws IOException {
        Path fresh = directory.resolve(NAME + ".new");
        Files.write(
                fresh,
                pins.stream().map(TraceId::toString).toList(),
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE,
                StandardOpenOption.SYNC);
        Files.move(fresh, directory.resolve(NAME), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Empty if the file is absent or damaged. */
    static Optional<List<String>> read(Path directory) {
        try {
            return Optional.of(Files.readAllLines(directory.resolve(NAME)))
                    .filter(lines -> lines.stream().allMatch(line -> line.matches("([0-9a-f]{16}){1,2}")));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }
}
