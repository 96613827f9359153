package io.gossamer.logs.follow;

import io.gossamer.logs.helper.LogHelperClient;
import io.gossamer.logs.helper.OfferedLog;
import io.gossamer.logs.helper.ReceivedFile;
import io.gossamer.time.Clock;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * The logs that only the helper may list or open. It is asked again only when a directory has changed, so that it can end in between. Without
 * a helper there are none. For one thread.
 */
@NullMarked
final class ClosedLogs {
    /** Less than the time between two searches. */
    private static final long FRESH_NANOS = Duration.ofMillis(1_500).toNanos();

    /** A new owner or a new service changes no log directory. */
    private static final long STALE_NANOS = Duration.ofMinutes(10).toNanos();

    /** A helper that hangs holds up the other logs with each request. */
    private static final long RETRY_NANOS = Duration.ofSeconds(30).toNanos();

    /** The helper has failed, or has refused a file that it lists. */
    static final class HelperException extends IOException {
        private static final long serialVersionUID = 1;

        final String remedy;

        HelperException(String problem, String remedy) {
            super(problem);
            this.remedy = remedy;
        }
    }

    private final LogHelperClient helper;
    private final Clock clock;
    private final Path realRoot;

    /** By their path below the helper's root, as are the keys of {@link #directories}. */
    private final Map<String, OfferedLog> logs = new HashMap<>();

    private final Map<String, Set<String>> directories = new HashMap<>();

    /** For each path that was asked about, the stamp of its directory when {@link #logs} was last known to fit it. */
    private final Map<Path, List<Object>> stamps = new HashMap<>();

    /** By path, the key of the file that was refused and the reason. */
    private final Map<String, Map.Entry<String, HelperException>> refusals = new HashMap<>();

    private OptionalLong askedNanos = OptionalLong.empty();
    private Optional<HelperException> failure = Optional.empty();

    ClosedLogs(LogHelperClient helper, Clock clock) {
        this.helper = helper;
        this.clock = clock;
        realRoot = RotatedFiles.realPath(helper.root());
    }

    /** Follows the links that this user can see. Empty for a path that the helper cannot know. */
    private Optional<String> relative(Path path) {
        Path visible = path;
        while (visible.getParent() != null && !Files.exists(visible)) {
            visible = Objects.requireNonNull(visible.getParent());
        }
        Path real =
                RotatedFiles.realPath(visible).resolve(visible.relativize(path)).normalize();
        return real.startsWith(realRoot) && !real.equals(realRoot) && !StandardLogs.isSystemLog(real)
                ? Optional.of(
                        FileNames.text(real).substring(FileNames.text(realRoot).length() + 1))
                : Optional.empty();
    }

    /** Brings the list up to date for a path, and returns what the helper calls it. */
    private Optional<String> lookUp(Path path, Path directory) {
        if (!Files.isWritable(helper.socket())) {
            return Optional.empty();
        }
        Optional<String> relative = relative(path);
        if (relative.isPresent()) {
            long age = askedNanos.isEmpty() ? Long.MAX_VALUE : clock.monotonicNanos() - askedNanos.getAsLong();
            if (age >= STALE_NANOS) {
                stamps.clear();
                refusals.clear();
            }
            List<Object> stamp = FileSearch.stamp(directory);
            boolean changed = !stamp.equals(stamps.put(path, stamp)) || stamp.isEmpty();
            if (failure.isPresent() ? age >= RETRY_NANOS : changed && age >= FRESH_NANOS) {
                refresh();
            }
        }
        return relative;
    }

    /** The last list outlasts a failure, so that no file loses its position. */
    private void refresh() {
        try {
            List<OfferedLog> offered = helper.list();
            logs.clear();
            directories.clear();
            offered.forEach(this::add);
            refusals.keySet().retainAll(logs.keySet());
            failure = Optional.empty();
            askedNanos = OptionalLong.of(clock.monotonicNanos());
        } catch (IOException | LinkageError e) {
            fail(e);
        }
    }

    private void add(OfferedLog log) {
        logs.put(log.path(), log);
        String path = log.path();
        for (int slash = path.lastIndexOf('/'); slash > 0; slash = path.lastIndexOf('/')) {
            String name = path.substring(slash + 1);
            path = path.substring(0, slash);
            directories.computeIfAbsent(path, first -> new TreeSet<>()).add(name);
        }
    }

    private HelperException fail(Throwable cause) {
        HelperException failed = new HelperException(
                "the log helper does not answer (" + cause.getMessage() + ")",
                "See `systemctl status gossamer-logs.socket gossamer-logs`.");
        failure = Optional.of(failed);
        askedNanos = OptionalLong.of(clock.monotonicNanos());
        return failed;
    }

    private IOException denial(Path path, Optional<String> relative) {
        return relative.isPresent() && failure.isPresent() ? failure.get() : new AccessDeniedException(path.toString());
    }

    /** The logs in a directory that this user may not list, and the directories that lead to more. */
    List<Path> children(Path directory) throws IOException {
        Optional<String> relative = lookUp(directory, directory);
        return relative.map(directories::get).orElseThrow(() -> denial(directory, relative)).stream()
                .map(name -> FileNames.path(FileNames.text(directory) + "/" + name))
                .toList();
    }

    /** Whether it is a directory with logs, inside one that this user may not enter. */
    boolean isHiddenDirectory(Path path) {
        return lookUpHidden(path).filter(directories::containsKey).isPresent();
    }

    /** A regular file, whether this user or only the helper can see it. */
    Optional<FileInfo> info(Path path) {
        return FileInfo.of(path)
                .or(() -> lookUpHidden(path)
                        .map(logs::get)
                        .map(log ->
                                new FileInfo(path, log.key(), log.size(), FileTime.fromMillis(log.modifiedMillis()))));
    }

    private Optional<String> lookUpHidden(Path path) {
        Path parent = path.getParent();
        return parent == null || Files.isExecutable(parent) || Files.isRegularFile(parent)
                ? Optional.empty()
                : lookUp(path, parent);
    }

    private Optional<String> lookUpFile(Path path) {
        return lookUp(path, Objects.requireNonNull(RotatedFiles.realPath(path).getParent()));
    }

    boolean offers(Path file) {
        return lookUpFile(file).filter(logs::containsKey).isPresent();
    }

    ReceivedFile open(FileInfo file) throws IOException {
        Optional<String> relative = lookUpFile(file.path());
        if (relative.filter(logs::containsKey).isEmpty() || failure.isPresent()) {
            throw denial(file.path(), relative);
        }
        Map.Entry<String, HelperException> earlier = refusals.get(relative.get());
        if (earlier != null && earlier.getKey().equals(file.key())) {
            throw earlier.getValue();
        }
        try {
            return helper.open(relative.get());
        } catch (LogHelperClient.RefusedException e) {
            HelperException refusal = new HelperException(
                    "the log helper does not open it, because " + e.getMessage(), LogAccess.NO_COMMAND);
            refusals.put(relative.get(), Map.entry(file.key(), refusal));
            throw refusal;
        } catch (IOException e) {
            throw fail(e);
        }
    }

    /** Whether a service's daemon lacks the helper that might open this path. */
    boolean lacksHelperFor(Path path) {
        return !Files.exists(helper.socket())
                && "/run/gossamer".equals(System.getenv("RUNTIME_DIRECTORY"))
                && relative(path).isPresent();
    }
}
