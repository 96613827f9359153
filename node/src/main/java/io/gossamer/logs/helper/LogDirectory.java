package io.gossamer.logs.helper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists and opens the logs that a policy allows. Whoever owns a log directory can put links there, and change them at any moment. So each
 * step of a path is pinned, no link is followed, and every check is made on the pinned file.
 */
record LogDirectory(Path root, LogPolicy policy) {
    /** Parts of a path. Discovery goes no deeper. */
    private static final int DEPTH_MAX = 4;

    /** For /var/log itself and for each tree in it, so that one program's files hide no other's. */
    private static final int ENTRIES_MAX = 10_000;

    /** Includes the links that are named like logs, so that the daemon can say that it does not read them. */
    List<OfferedLog> list() throws IOException {
        List<OfferedLog> found = new ArrayList<>();
        try (Descriptor top = Descriptor.pin(root)) {
            for (String name : names(top)) {
                visit(top, List.of(name), ENTRIES_MAX, found);
            }
        }
        return found;
    }

    private static List<String> names(Descriptor directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory.path())) {
            return entries.limit(ENTRIES_MAX)
                    .map(entry -> String.valueOf(entry.getFileName()))
                    .toList();
        } catch (UncheckedIOException e) {
            throw new IOException(e);
        }
    }

    /** Returns how many more entries may be visited. */
    private int visit(Descriptor parent, List<String> parts, int allowance, List<OfferedLog> found) {
        int left = allowance - 1;
        String path = String.join("/", parts);
        try (Descriptor entry = parent.pinChild(parts.get(parts.size() - 1))) {
            BasicFileAttributes file = Files.readAttributes(entry.path(), BasicFileAttributes.class);
            if (!file.isDirectory()) {
                if (!file.isOther() && isAllowed(path, entry)) {
                    found.add(new OfferedLog(
                            path,
                            String.valueOf(file.fileKey()),
                            file.size(),
                            file.lastModifiedTime().toMillis()));
                }
            } else if (parts.size() < DEPTH_MAX && !LogPolicy.isOfSystem(path)) {
                for (String name : names(entry)) {
                    if (left > 0) {
                        left = visit(
                                entry,
                                Stream.concat(parts.stream(), Stream.of(name)).toList(),
                                left,
                                found);
                    }
                }
            }
            return left;
        } catch (IOException rotatedJustNow) {
            return left;
        }
    }

    private boolean isAllowed(String path, Descriptor file) throws IOException {
        return LogPolicy.isNamedLikeLog(path)
                && policy.allows(
                        path,
                        (Integer) Files.getAttribute(file.path(), "unix:uid"),
                        Files.getOwner(file.path()).getName());
    }

    /** Returns a descriptor that can only read. */
    Descriptor open(String path) throws IOException {
        List<String> parts = List.of(path.split("/", -1));
        if (parts.size() > DEPTH_MAX || parts.stream().anyMatch(part -> part.matches("(?s)\\.{0,2}|.*\\p{Cntrl}.*"))) {
            throw new IOException("it is not a program's log");
        }
        try (Descriptor top = Descriptor.pin(root)) {
            return open(top, parts, path);
        }
    }

    private Descriptor open(Descriptor directory, List<String> rest, String path) throws IOException {
        try (Descriptor entry = directory.pinChild(rest.get(0))) {
            if (rest.size() > 1) {
                return open(entry, rest.subList(1, rest.size()), path);
            }
            if (!isAllowed(path, entry)) {
                throw new IOException("it is not a program's log");
            }
            // The name is checked last. A hard link that was removed to lower the count is marked as deleted for good.
            if (!Files.isRegularFile(entry.path())
                    || !Files.getAttribute(entry.path(), "unix:nlink").equals(1)
                    || !Files.readSymbolicLink(entry.path()).endsWith(path)) {
                throw new IOException("it is a link, or no regular file");
            }
            return entry.openForReading();
        }
    }
}
