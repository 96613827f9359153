package io.gossamer.control.security;

import io.gossamer.core.identity.AtomicFile;
import io.gossamer.core.identity.DataDirectoryException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Writes files that hold secrets. */
public final class PrivateFiles {
    private PrivateFiles() {}

    /** Replaces the file atomically and durably, with mode 0600. Creates missing directories. */
    public static void write(Path file, byte[] content) throws IOException {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            new AtomicFile(file).write(content);
        } catch (IOException | DataDirectoryException failure) {
            Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
            throw new IOException(
                    "cannot write " + file + ": "
                            + (cause instanceof AccessDeniedException ? "permission denied" : cause.getMessage()),
                    failure);
        }
    }
}
