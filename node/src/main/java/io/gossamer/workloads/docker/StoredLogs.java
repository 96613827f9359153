package io.gossamer.workloads.docker;

import io.gossamer.proto.LogPositions;
import io.gossamer.workloads.docker.helper.HelperFiles;
import io.gossamer.workloads.docker.helper.Receipts;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lets the helper delete the log segments that are stored. They are not masked, and a deletion of lines cannot reach them. Thread-safe. */
final class StoredLogs implements Closeable {
    private final HelperFiles files;
    private final Receipts receipts;
    private final Supplier<LogPositions> positions;

    /** @param positions gives what the log follower has saved */
    StoredLogs(HelperFiles files, Supplier<LogPositions> positions) {
        this.files = files;
        this.positions = positions;
        receipts = new Receipts(files);
    }

    /** @param wanted false if containers' logs are not stored at all */
    void confirm(boolean wanted) throws IOException {
        List<Path> done = files.finishedSegments();
        if (wanted && !done.isEmpty()) {
            LogPositions saved = positions.get();
            done = done.stream().filter(segment -> isStored(segment, saved)).toList();
        }
        receipts.give(done);
    }

    /** The position of a closed file has no path. */
    private static boolean isStored(Path segment, LogPositions saved) {
        try {
            BasicFileAttributes file = Files.readAttributes(segment, BasicFileAttributes.class);
            String key = String.valueOf(file.fileKey());
            return Stream.concat(saved.getFilesList().stream(), saved.getClosedFilesList().stream())
                    .anyMatch(position -> position.getFileKey().equals(key)
                            && position.getOffset() == file.size()
                            && List.of("", segment.toString()).contains(position.getPath()));
        } catch (IOException deletedJustNow) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        receipts.close();
    }
}
