package io.gossamer.storage.database;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Directories that only their owner can enter. Libraries create files by the umask, so the directory is what protects them. */
@NullMarked
public final class PrivateDirectory {
    private static final Set<PosixFilePermission> OWNER = PosixFilePermissions.fromString("rwx------");

    private PrivateDirectory() {}

    /** Like {@link Files#createDirectories}; the directories that it creates have mode 0700. */
    public static Path create(Path directory) throws IOException {
        return Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(OWNER));
    }

    /** Takes all access from group and others, on a file or a whole tree. Links within the tree are not followed. */
    public static void restrict(Path root) throws IOException {
        try (Stream<Path> tree = Files.walk(root.toRealPath())) {
            for (Path path : tree.filter(each -> !Files.isSymbolicLink(each)).toList()) {
                Set<PosixFilePermission> mode = Files.getPosixFilePermissions(path);
                if (mode.retainAll(OWNER)) {
                    Files.setPosixFilePermissions(path, mode);
                }
            }
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
