package io.gossamer.host.programs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Names a host's local users. A directory service is not asked, because it may hang. */
record UserNames(Path root) {
    String of(int uid) {
        String number = Integer.toUnsignedString(uid);
        try (Stream<String> lines = Files.lines(root.resolve("etc/passwd"), ISO_8859_1)) {
            return lines.map(line -> line.split(":", 4))
                    .filter(fields -> fields.length == 4 && !fields[0].isEmpty() && fields[2].equals(number))
                    .map(fields -> fields[0])
                    .findFirst()
                    .orElse("uid " + number);
        } catch (IOException | UncheckedIOException unreadable) {
            return "uid " + number;
        }
    }
}
