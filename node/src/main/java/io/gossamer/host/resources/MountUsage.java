package io.gossamer.host.resources;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The space and inodes of a file system, as df counts them.
 *
 * @param availableBytes for ordinary users, so without root's reserve
 * @param inodes 0 if the file system has no fixed number, or does not know how many are free
 * @param owners the users other than root who own its top directories, or servers' usual directories on it; looked up only when it is
 *     nearly full or read-only
 */
record MountUsage(
        long usedBytes,
        long availableBytes,
        long inodes,
        long freeInodes,
        Set<Integer> owners,
        boolean holdsDataDirectory) {
    private static final int ENTRIES_MAX = 256;
    /** Where packages keep servers' data, in a directory of each server's user. */
    private static final List<String> DATA_PARENTS = List.of("var/lib", "srv");

    private static final class Calls {
        static {
            Native.register(Calls.class, NativeLibrary.getProcess());
        }

        private Calls() {}

        static native int statvfs(byte[] path, long[] result);
    }

    /** Reads a mount's usage, and may hang. */
    interface Reader {
        MountUsage read(Mount mount) throws IOException;
    }

    double spaceUsed() {
        return usedBytes == 0 ? 0 : (double) usedBytes / (usedBytes + availableBytes);
    }

    double inodesUsed() {
        return inodes == 0 ? 0 : 1 - (double) freeInodes / inodes;
    }

    static MountUsage read(Mount mount, Path root, Path dataDirectory, Supplier<String> mountinfo) throws IOException {
        MountUsage usage = statvfs(root + mount.path());
        if (usage.usedBytes + usage.availableBytes == 0) {
            throw new File(root + mount.path()).exists()
                    ? new IOException(mount.path() + " has no size")
                    : new AccessDeniedException(mount.path());
        }
        if (!mount.readOnly() && Math.max(usage.spaceUsed(), usage.inodesUsed()) < DiskRules.FORECAST_FROM) {
            return usage;
        }
        try {
            Path path = Path.of(root + mount.path());
            boolean ours = Files.getAttribute(path, "unix:dev").equals(Files.getAttribute(dataDirectory, "unix:dev"));
            return new MountUsage(
                    usage.usedBytes,
                    usage.availableBytes,
                    usage.inodes,
                    usage.freeInodes,
                    owners(path, DATA_PARENTS.stream().map(root::resolve).toList(), Mount.points(mountinfo.get())),
                    ours);
        } catch (IOException | InvalidPathException unreadable) {
            // The locale may be unable to express the name. The file system is full all the same.
            return usage;
        }
    }

    private static MountUsage statvfs(String path) throws IOException {
        try {
            // On 64-bit Linux: block size, fragment size, blocks, free, available, inodes, free, available.
            long[] result = new long[16];
            if (Native.POINTER_SIZE == 8 && Calls.statvfs((path + "\0").getBytes(UTF_8), result) == 0) {
                return ofCounts(result[1], result[2], result[3], result[4], result[5], result[6]);
            }
        } catch (LinkageError noJna) {
            // Java alone knows the space, but not the inodes.
        }
        File file = new File(path);
        return ofCounts(1, file.getTotalSpace(), file.getFreeSpace(), file.getUsableSpace(), 0, 0);
    }

    /** A file system reports a count that it does not know as -1, as CephFS does its free inodes. What depends on such a count becomes 0. */
    static MountUsage ofCounts(
            long blockBytes, long blocks, long freeBlocks, long availableBlocks, long inodes, long freeInodes) {
        boolean knowsSpace = blocks >= 0 && freeBlocks >= 0 && availableBlocks != -1;
        boolean knowsInodes = freeInodes >= 0 && freeInodes <= inodes;
        return new MountUsage(
                knowsSpace ? Math.max(0, blocks - freeBlocks) * blockBytes : 0,
                knowsSpace ? Math.max(0, availableBlocks) * blockBytes : 0,
                knowsInodes ? inodes : 0,
                knowsInodes ? freeInodes : 0,
                Set.of(),
                false);
    }

    /** Touches no other file system, because that one may hang. */
    static Set<Integer> owners(Path mount, List<Path> dataParents, Set<String> mountPoints) throws IOException {
        Set<Integer> owners = new HashSet<>(Set.of((Integer) Files.getAttribute(mount, "unix:uid")));
        List<Path> parents = Stream.concat(Stream.of(mount), dataParents.stream())
                .filter(parent -> isOn(mount, parent, mountPoints))
                .toList();
        for (Path parent : parents) {
            try (Stream<Path> entries = Files.list(parent)) {
                for (Path entry : entries.limit(ENTRIES_MAX).toList()) {
                    if (isOn(mount, entry, mountPoints)) {
                        owners.add((Integer) Files.getAttribute(entry, "unix:uid", LinkOption.NOFOLLOW_LINKS));
                    }
                }
            } catch (IOException | UncheckedIOException forbidden) {
                // The owners in the other directories are still known.
            }
        }
        owners.remove(0);
        return Set.copyOf(owners);
    }

    static boolean isOn(Path mount, Path file, Set<String> mountPoints) {
        Path above = file;
        while (above != null && !above.equals(mount) && !mountPoints.contains(above.toString())) {
            above = above.getParent();
        }
        return mount.equals(above);
    }
}
