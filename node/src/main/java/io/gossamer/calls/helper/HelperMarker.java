package io.gossamer.calls.helper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Tells a helper that has failed from one that was stopped or never started, in a directory that outlasts it. */
public record HelperMarker(Path directory) {
    private static final String STARTED = "started";
    private static final String STOPPED = "stopped";

    void markStarted() throws IOException {
        Files.writeString(directory.resolve(STARTED), "");
        Files.deleteIfExists(directory.resolve(STOPPED));
    }

    void markStopped() throws IOException {
        Files.writeString(directory.resolve(STOPPED), "");
    }

    /** Whether a helper has written here, and has not been told to stop since. */
    public boolean isInUse() throws IOException {
        if (!Files.exists(directory) || Files.exists(directory.resolve(STOPPED))) {
            return false;
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.findAny().isPresent();
        } catch (NoSuchFileException removed) {
            return false;
        }
    }
}
