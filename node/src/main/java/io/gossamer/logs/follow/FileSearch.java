package io.gossamer.logs.follow;

import io.gossamer.logs.helper.LogPolicy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** One search for the files that match patterns. It lists each directory once. */
final class FileSearch {
    private static final int LISTED_MAX = 10_000;

    /** Not every file system updates a directory's time, and a change of permissions never does. */
    private static final int REPEATS_MAX = 9;

    private static final long SETTLED_MILLIS = 10_000;

    private record Entry(Path path, String name) {}

    /** @param stamp identifies the directory and its last change; empty if it may change again within the same tick of the clock */
    private record Listing(List<Entry> entries, List<Object> stamp) {}

    private final Map<Path, Listing> listings = new HashMap<>();
    private Map<Path, Listing> earlier = Map.of();
    private int repeats;
    private final ClosedLogs closed;

    FileSearch(ClosedLogs closed) {
        this.closed = closed;
    }

    /** The search after this one, which lists only the directories that have changed. */
    FileSearch next() {
        FileSearch next = new FileSearch(closed);
        if (repeats < REPEATS_MAX) {
            next.earlier = listings;
            next.repeats = repeats + 1;
        }
        return next;
    }

    /** The paths that a pattern stands for. One whose last part has no wildcard need not exist. */
    List<Path> expand(String pattern, BiConsumer<Path, IOException> failures) {
        List<Path> paths = List.of(Path.of("/"));
        for (String part : pattern.substring(1).split("/", -1)) {
            List<Path> next = new ArrayList<>();
            for (Path parent : paths) {
                try {
                    addChildren(parent, part, next);
                } catch (IOException e) {
                    failures.accept(parent, e);
                }
            }
            paths = next;
        }
        return paths;
    }

    private void addChildren(Path parent, String part, List<Path> found) throws IOException {
        if (part.contains("*") || part.contains("?")) {
            List<Entry> entries = list(parent);
            entries.stream()
                    .filter(entry -> matches(part, entry.name()))
                    .limit(Math.max(0, LISTED_MAX - found.size()))
                    .forEach(entry -> found.add(entry.path()));
            if (Math.max(found.size(), entries.size()) >= LISTED_MAX) {
                throw new IOException("only its first 10,000 files are searched");
            }
        } else if (Files.isDirectory(parent) || closed.isHiddenDirectory(parent)) {
            Path child = part.isEmpty()
                    ? parent
                    : parent.resolve(FileNames.path("/" + part).getFileName());
            if (Files.isExecutable(parent) || closed.children(parent).contains(child)) {
                found.add(child);
            } else if (!LogPolicy.isNamedLikeLog(part)) {
                // The helper would not list it, so it may exist.
                throw new AccessDeniedException(parent.toString());
            }
        }
    }

    private List<Entry> list(Path directory) throws IOException {
        Listing found = listings.get(directory);
        if (found == null) {
            List<Object> stamp = stamp(directory);
            found = earlier.get(directory);
            if (found == null || stamp.isEmpty() || !stamp.equals(found.stamp())) {
                found = new Listing(
                        children(directory, closed).stream()
                                .map(path -> new Entry(path, FileNames.name(path)))
                                .toList(),
                        stamp);
            }
            listings.put(directory, found);
        }
        return found.entries();
    }

    /** See {@link Listing}. */
    static List<Object> stamp(Path directory) {
        try {
            BasicFileAttributes found = Files.readAttributes(directory, BasicFileAttributes.class);
            return found.fileKey() != null
                            && System.currentTimeMillis()
                                            - found.lastModifiedTime().toMillis()
                                    > SETTLED_MILLIS
                    ? List.of(found.fileKey(), found.lastModifiedTime())
                    : List.of();
        } catch (IOException gone) {
            return List.of();
        }
    }

    /** Asks the helper about a directory that this user may not list or enter. */
    static List<Path> children(Path directory, ClosedLogs closed) throws IOException {
        boolean isClosed = Files.isDirectory(directory)
                ? !Files.isReadable(directory) || !Files.isExecutable(directory)
                : closed.isHiddenDirectory(directory);
        return isClosed ? closed.children(directory) : children(directory);
    }

    /** Nothing, if it is not a directory. */
    static List<Path> children(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.limit(LISTED_MAX).sorted().toList();
        } catch (NoSuchFileException | UncheckedIOException removed) {
            return List.of();
        }
    }

    /** Whether a name or path fits a pattern, in which {@code *} and {@code ?} do not cross a slash. */
    static boolean matches(String pattern, String text) {
        int next = 0;
        int star = -1;
        int starEnd = 0;
        int at = 0;
        while (at < text.length()) {
            char wanted = next < pattern.length() ? pattern.charAt(next) : '\0';
            if (wanted == '*') {
                star = next++;
                starEnd = at;
            } else if (wanted == text.charAt(at) || (wanted == '?' && text.charAt(at) != '/')) {
                next++;
                at++;
            } else if (star >= 0 && text.charAt(starEnd) != '/') {
                next = star + 1;
                at = ++starEnd;
            } else {
                return false;
            }
        }
        return pattern.substring(next).replace("*", "").isEmpty();
    }
}
