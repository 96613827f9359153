package io.gossamer.control.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.AuditEntry;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Audit entries as JSON lines in {@code audit/audit.N.jsonl}, where 0 is the newest file. Thread-safe; blocks on the disk. */
final class AuditFiles {
    static final Comparator<AuditEntry> NEWEST_FIRST = Comparator.comparing(AuditEntry::getAt, Timestamps.comparator())
            .thenComparing(AuditEntry::getId)
            .reversed();
    static final int FILES_MAX = 16;

    private final Path directory;
    private final int fileBytesMax;

    AuditFiles(Path directory, int fileBytesMax) {
        this.directory = directory;
        this.fileBytesMax = fileBytesMax;
    }

    synchronized void append(AuditEntry entry) throws IOException {
        Files.createDirectories(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        if (file(0).toFile().length() >= fileBytesMax) {
            for (int number = FILES_MAX - 2; number >= 0; number--) {
                if (Files.exists(file(number))) {
                    Files.move(file(number), file(number + 1), StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
        try (RandomAccessFile out = new RandomAccessFile(file(0).toFile(), "rwd")) {
            out.seek(Math.max(0, out.length() - 1));
            int last = out.read();
            String separator = last < 0 || last == '\n' ? "" : "\n"; // A crash may have left half a line.
            out.write((separator
                            + JsonFormat.printer()
                                    .omittingInsignificantWhitespace()
                                    .print(entry) + "\n")
                    .getBytes(UTF_8));
        }
    }

    /** The last entries written that match, newest first. */
    synchronized List<AuditEntry> read(Predicate<AuditEntry> filter, int limit) throws IOException {
        List<AuditEntry> found = new ArrayList<>();
        for (int number = 0; number < FILES_MAX && found.size() < limit; number++) {
            List<String> lines = Files.exists(file(number))
                    ? new String(Files.readAllBytes(file(number)), UTF_8)
                            .lines()
                            .toList()
                    : List.of();
            for (int i = lines.size() - 1; i >= 0 && found.size() < limit; i--) {
                parse(lines.get(i)).filter(filter).ifPresent(found::add);
            }
        }
        return found;
    }

    private static Optional<AuditEntry> parse(String line) {
        try {
            AuditEntry.Builder entry = AuditEntry.newBuilder();
            JsonFormat.parser().ignoringUnknownFields().merge(line, entry);
            return Optional.of(entry.build());
        } catch (InvalidProtocolBufferException torn) {
            return Optional.empty();
        }
    }

    private Path file(int number) {
        return directory.resolve("audit." + number + ".jsonl");
    }
}
