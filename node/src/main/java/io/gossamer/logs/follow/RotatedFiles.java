package io.gossamer.logs.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.airlift.compress.MalformedInputException;
import io.airlift.compress.zstd.ZstdInputStream;
import io.gossamer.proto.LogFilePosition;
import io.gossamer.text.Escape;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tukaani.xz.XZInputStream;

/** Finds the content that a position describes after rotation has renamed, copied, moved or compressed it. */
final class RotatedFiles {
    /** Only the newest files can be the latest rotation. */
    private static final int TRIED_MAX = 32;
    /** Unpacking holds up the other logs. */
    private static final int UNPACKED_MAX = 8;
    /** The unread part of a compressed file takes room in the data directory while it is read. */
    private static final long UNREAD_BYTES_MAX = 256L << 20;

    private static final Pattern COMPRESSED = Pattern.compile(".*\\.(gz|xz|zst)");

    /** Enough for every preset of xz. */
    private static final int XZ_MEMORY_KIB_MAX = 66 << 10;

    private static final Pattern OLD_DIRECTORY = Pattern.compile("(?m)^[ \\t]*olddir[ \\t=]+\"?([^\"\\p{Cntrl}]+)");
    private static final Logger LOG = LoggerFactory.getLogger(RotatedFiles.class);

    record Found(FileInfo file, FileChannel content) {}

    /** A compressed file is read from an unpacked copy, so nothing keeps a later file from getting its inode. */
    private static String keyOf(FileInfo file) {
        return isCompressed(file.path()) ? file.key() + "@" + file.modified() : file.key();
    }

    private final LogOpener opener;
    private final ClosedLogs closed;
    private final Path scratch;

    RotatedFiles(LogOpener opener, ClosedLogs closed, Path dataDirectory) {
        this.closed = closed;
        this.opener = opener;
        scratch = dataDirectory.resolve("log-unpacked");
    }

    /** A file's name without its extension, which its rotated copies begin with. */
    static String stem(String path) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        return name.lastIndexOf('.') > 0 ? name.substring(0, name.lastIndexOf('.')) : name;
    }

    /** @param taken the keys of the files that are followed already */
    Optional<Found> find(LogFilePosition position, Set<String> taken) {
        Path path = FileNames.path(position.getPath());
        return closed.info(path)
                .filter(file -> file.key().equals(position.getFileKey()) && !taken.contains(file.key()))
                .flatMap(file -> openIfHolds(file, position))
                .or(() -> search(path, position, taken, false))
                // Listed again, because the plain copy may have been compressed and removed meanwhile.
                .or(() -> search(path, position, taken, true));
    }

    /** The rotations of a log that came after {@code found}, oldest first. Nothing of them has been read. */
    List<Found> later(String log, FileInfo found, Set<String> taken) {
        Pattern rotation =
                Pattern.compile(Pattern.quote(FileNames.name(FileNames.path(log))) + "[.-]\\d[\\d-]*(\\.(gz|xz|zst))?");
        return children(Objects.requireNonNull(found.path().getParent()))
                .filter(other -> rotation.matcher(FileNames.name(other)).matches())
                .flatMap(other -> closed.info(other).stream())
                .filter(file -> file.modified().compareTo(found.modified()) > 0 && !taken.contains(keyOf(file)))
                .sorted(Comparator.comparing(FileInfo::modified))
                .limit(TRIED_MAX)
                .flatMap(file -> openIfHolds(file, LogFilePosition.getDefaultInstance()).stream())
                .toList();
    }

    private Optional<Found> search(Path path, LogFilePosition position, Set<String> taken, boolean compressed) {
        Path real = realPath(path);
        String stem = stem(FileNames.text(real));
        Path home = Objects.requireNonNull(real.getParent());
        Predicate<Path> related =
                other -> position.getHeadLength() > 0 && FileNames.name(other).startsWith(stem);
        Stream<Supplier<Stream<Path>>> nearestFirst = Stream.of(
                () -> children(home),
                () -> Stream.concat(children(home), configuredOldDirectories(home))
                        .flatMap(this::children)
                        .filter(related),
                () -> children(home.resolve("..")).flatMap(this::children).filter(related));
        return nearestFirst
                .map(paths -> paths.get()
                        .filter(other -> isCompressed(other) == compressed)
                        .flatMap(other -> closed.info(other).stream())
                        .filter(file -> !taken.contains(keyOf(file))
                                && (file.key().equals(position.getFileKey()) || related.test(file.path())))
                        .sorted(Comparator.comparing(
                                        (FileInfo file) -> file.key().equals(position.getFileKey()))
                                .thenComparing(FileInfo::modified)
                                .reversed())
                        .limit(compressed ? UNPACKED_MAX : TRIED_MAX)
                        .flatMap(file -> openIfHolds(file, position).stream())
                        .findFirst())
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static boolean isCompressed(Path path) {
        return COMPRESSED.matcher(path.toString()).matches();
    }

    static Path realPath(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException gone) {
            return path;
        }
    }

    private Stream<Path> children(Path directory) {
        try {
            return FileSearch.children(directory, closed).stream();
        } catch (IOException unreadable) {
            return Stream.empty();
        }
    }

    private Stream<Path> configuredOldDirectories(Path home) {
        return Stream.concat(Stream.of(Path.of("/etc/logrotate.conf")), children(Path.of("/etc/logrotate.d")))
                .flatMap(file -> OLD_DIRECTORY.matcher(textOf(file)).results())
                .map(match -> match.group(1).strip())
                .distinct()
                .map(directory ->
                        FileNames.path(directory.startsWith("/") ? directory : FileNames.text(home) + "/" + directory));
    }

    private static String textOf(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(64 << 10), UTF_8);
        } catch (IOException unreadable) {
            return "";
        }
    }

    private Optional<Found> openIfHolds(FileInfo file, LogFilePosition position) {
        try {
            boolean compressed = isCompressed(file.path());
            FileChannel content = compressed
                    ? FileChannel.open(
                            scratch,
                            StandardOpenOption.CREATE,
                            StandardOpenOption.TRUNCATE_EXISTING,
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE,
                            StandardOpenOption.DELETE_ON_CLOSE)
                    : opener.open(file);
            boolean holds = false;
            try {
                holds = (!compressed || unpack(file, position, content)) && FollowedFile.holds(content, position);
            } finally {
                if (!holds) {
                    content.close();
                }
            }
            return holds
                    ? Optional.of(
                            new Found(new FileInfo(file.path(), keyOf(file), file.size(), file.modified()), content))
                    : Optional.empty();
        } catch (IOException | MalformedInputException unreadable) {
            return Optional.empty();
        }
    }

    private static InputStream decompress(String name, InputStream packed) throws IOException {
        if (name.endsWith(".xz")) {
            return new XZInputStream(new BufferedInputStream(packed), XZ_MEMORY_KIB_MAX);
        }
        return name.endsWith(".zst") ? new ZstdInputStream(packed) : new GZIPInputStream(packed, 64 << 10);
    }

    /** Writes the head and the unread part at their offsets, and leaves a hole between them. False if the head is another file's. */
    private boolean unpack(FileInfo file, LogFilePosition position, FileChannel out) throws IOException {
        try (FileChannel packed = opener.open(file);
                InputStream in = decompress(file.path().toString(), Channels.newInputStream(packed))) {
            out.write(ByteBuffer.wrap(in.readNBytes(position.getHeadLength())));
            if (!FollowedFile.holds(out, position.toBuilder().clearOffset().clearPendingLength())) {
                return false;
            }
            long start = Math.max(out.position(), position.getOffset() - position.getTailLength());
            in.skipNBytes(start - out.position());
            out.position(start);
            for (byte[] bytes = in.readNBytes(64 << 10); bytes.length > 0; bytes = in.readNBytes(64 << 10)) {
                if (out.position() - start >= UNREAD_BYTES_MAX) {
                    LOG.warn(
                            "{} was compressed with more than 256 MiB unread; the rest is skipped",
                            Escape.line(position.getPath()));
                    break;
                }
                out.write(ByteBuffer.wrap(bytes));
            }
            return true;
        }
    }
}
