package io.gossamer.alerting.analysis;

import io.gossamer.proto.SavedAnalysis;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps baselines and past findings across restarts: one gzipped {@link SavedAnalysis}, replaced atomically. */
final class AnalysisFile {
    private static final Logger LOG = LoggerFactory.getLogger(AnalysisFile.class);

    private final Path path;

    AnalysisFile(Path dataDirectory) {
        this.path = dataDirectory.resolve("analysis.pb.gz");
    }

    /** A damaged file costs only what was learned. */
    SavedAnalysis read() {
        try (InputStream file = Files.newInputStream(path);
                InputStream in = new GZIPInputStream(file)) {
            return SavedAnalysis.parseFrom(in);
        } catch (NoSuchFileException firstStart) {
            return SavedAnalysis.getDefaultInstance();
        } catch (IOException failure) {
            LOG.warn("Cannot read {}: {}; baselines will be learned again", path, failure.getMessage());
            return SavedAnalysis.getDefaultInstance();
        }
    }

    synchronized void write(SavedAnalysis saved) {
        if (saved.getSeriesCount() == 0) {
            return;
        }
        Path fresh = path.resolveSibling(path.getFileName() + ".new");
        try {
            try (OutputStream file = Files.newOutputStream(fresh);
                    OutputStream out = new GZIPOutputStream(file)) {
                saved.writeTo(out);
            }
            try (FileChannel channel = FileChannel.open(fresh, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            Files.move(fresh, path, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            LOG.warn("Cannot save baselines to {}: {}", path, failure.getMessage());
        }
    }
}
