package io.gossamer.logs.follow;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import io.gossamer.logs.helper.ReceivedFile;
import io.gossamer.text.TextFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Opens log files, but never the node's data, configuration or secrets: whoever owns a log directory can put a link to them there. */
final class LogOpener {
    private static final int O_PATH = 0x200000;
    private static final int O_CLOEXEC = 0x80000;
    private static final boolean CAN_PIN = canPin();

    /** The file belongs to the node. */
    static final class OwnFileException extends IOException {
        private static final long serialVersionUID = 1;

        OwnFileException() {
            super("it leads to one of this node's own files");
        }
    }

    private static final class Calls {
        static native int open(byte[] path, int flags);

        static native int close(int descriptor);
    }

    private final Path dataDirectory;
    private final ClosedLogs closed;

    LogOpener(Path dataDirectory, ClosedLogs closed) {
        this.closed = closed;
        this.dataDirectory = dataDirectory;
    }

    private static boolean canPin() {
        try {
            Native.register(Calls.class, NativeLibrary.getProcess());
            return Files.isDirectory(Path.of("/proc/self/fd"));
        } catch (LinkageError unavailable) {
            return false;
        }
    }

    /** On Linux, the file is pinned by a descriptor first, so that a link cannot be changed between the check and the opening. */
    FileChannel open(FileInfo file) throws IOException {
        if (!CAN_PIN) {
            Path real = file.path().toRealPath();
            check(file, real, real);
            return FileChannel.open(real, LinkOption.NOFOLLOW_LINKS);
        }
        if (!Files.isReadable(file.path()) && !Files.notExists(file.path())) {
            return openWithHelper(file);
        }
        int descriptor = Calls.open(FileNames.terminatedBytes(file.path()), O_PATH | O_CLOEXEC);
        if (descriptor < 0) {
            throw new NoSuchFileException(file.path().toString());
        }
        try {
            Path pinned = Path.of("/proc/self/fd/" + descriptor);
            check(file, pinned, Files.readSymbolicLink(pinned));
            return FileChannel.open(pinned);
        } finally {
            Calls.close(descriptor);
        }
    }

    private FileChannel openWithHelper(FileInfo file) throws IOException {
        ReceivedFile received = closed.open(file);
        try {
            check(file, received.pinned(), RotatedFiles.realPath(file.path()));
            return received;
        } catch (IOException | RuntimeException e) {
            received.close();
            throw e;
        }
    }

    private void check(FileInfo file, Path pinned, Path real) throws IOException {
        Predicate<Path> isSame = other ->
                FileInfo.of(other).filter(info -> info.key().equals(file.key())).isPresent();
        if (!isSame.test(pinned)) {
            throw new NoSuchFileException(file.path().toString());
        }
        boolean own = TextFiles.filesRead().stream().anyMatch(isSame);
        // A log that is followed by a path within such a directory is meant to be read.
        Stream<Path> reserved = TextFiles.filesRead().stream()
                .filter(path -> Files.isDirectory(path) && !file.path().startsWith(path));
        List<Path> ownDirectories = Stream.concat(reserved, Stream.of(dataDirectory, dataDirectory.resolve("security")))
                .filter(Files::exists)
                .toList();
        for (Path directory : ownDirectories) {
            for (Path parent = real.getParent(); parent != null; parent = parent.getParent()) {
                own |= Files.exists(parent) && Files.isSameFile(parent, directory);
            }
            // A hard link has no path that leads there. The second condition covers one that was removed just now.
            if (!own && (!Files.getAttribute(pinned, "unix:nlink").equals(1) || !isSame.test(real))) {
                own = contains(directory, isSame);
            }
        }
        if (own) {
            throw new OwnFileException();
        }
    }

    private static boolean contains(Path directory, Predicate<Path> wanted) throws IOException {
        for (Path child : FileSearch.children(directory)) {
            if (wanted.test(child)
                    || (!Files.isSymbolicLink(child) && Files.isReadable(child) && contains(child, wanted))) {
                return true;
            }
        }
        return false;
    }
}
