package io.gossamer.workloads.docker.helper;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How the daemon tells the helper that it has stored a log segment: it holds a read lock on one byte of an empty file. So the daemon needs no
 * right to write, and the helper reads nothing that the daemon has written. Thread-safe.
 */
public final class Receipts implements Closeable {
    private final HelperFiles files;
    private @Nullable FileChannel locks;

    public Receipts(HelperFiles files) {
        this.files = files;
    }

    /** For the daemon. Replaces the earlier receipts. */
    public synchronized void give(List<Path> stored) throws IOException {
        close();
        if (!stored.isEmpty()) {
            FileChannel channel = FileChannel.open(files.receipts());
            locks = channel;
            for (Path segment : stored) {
                // If the helper is testing that byte just now, the next call takes the lock.
                channel.tryLock(position(segment), 1, true);
            }
        }
    }

    /** For the helper. */
    static void deleteStored(HelperFiles files) throws IOException {
        try (FileChannel channel =
                FileChannel.open(files.receipts(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            for (Path segment : files.finishedSegments()) {
                if (isLocked(channel, position(segment))) {
                    Files.delete(segment);
                }
            }
        }
    }

    private static boolean isLocked(FileChannel channel, long position) throws IOException {
        try (FileLock own = channel.tryLock(position, 1, false)) {
            return own == null;
        } catch (OverlappingFileLockException byThisProcess) {
            return true;
        }
    }

    /** A hash of the container's id and the segment's number. The two processes may see the directory at different paths. */
    private static long position(Path segment) {
        int names = segment.getNameCount();
        return segment.subpath(names - 2, names)
                        .toString()
                        .chars()
                        .asLongStream()
                        .reduce(0, (hash, next) -> (hash + next) * 0x9E3779B97F4A7C15L)
                >>> 2;
    }

    @Override
    public synchronized void close() throws IOException {
        if (locks != null) {
            locks.close();
        }
    }
}
