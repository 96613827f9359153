package io.gossamer.logs.follow;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Optional;

/**
 * A regular file as it was found.
 *
 * @param key its device and inode
 */
record FileInfo(Path path, String key, long size, FileTime modified) {
    static Optional<FileInfo> of(Path path) {
        try {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            return file.isRegularFile()
                    ? Optional.of(
                            new FileInfo(path, String.valueOf(file.fileKey()), file.size(), file.lastModifiedTime()))
                    : Optional.empty();
        } catch (IOException gone) {
            return Optional.empty();
        }
    }
}
