package io.gossamer.mirror;

import io.gossamer.storage.database.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Lists, measures and deletes trees whose files may vanish meanwhile. Links are not followed. */
final class Directories {
    private Directories() {}

    static List<Path> list(Path directory) {
        String[] names = directory.toFile().list();
        return names == null
                ? List.of()
                : Stream.of(names).sorted().map(directory::resolve).toList();
    }

    static long bytes(Path tree) {
        return Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS)
                ? list(tree).stream().mapToLong(Directories::bytes).sum()
                : tree.toFile().length();
    }

    static void delete(Path tree) throws StorageException {
        if (Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS)) {
            for (Path child : list(tree)) {
                delete(child);
            }
        }
        try {
            Files.deleteIfExists(tree);
        } catch (IOException e) {
            throw new StorageException("cannot delete " + tree + ": " + e.getMessage(), e);
        }
    }
}
