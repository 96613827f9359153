package io.gossamer.services;

import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.core.identity.AtomicFile;
import io.gossamer.core.identity.DataDirectoryException;
import io.gossamer.proto.CallBaselines;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps what is usual for this node's calls across restarts, so that a caller which fails from the start is not taken for a new one. */
final class CallBaselineFile {
    private static final Logger LOG = LoggerFactory.getLogger(CallBaselineFile.class);
    private static final long SAVE_MILLIS = Duration.ofMinutes(2).toMillis();
    private static final long PAUSE_MILLIS = Duration.ofSeconds(10).toMillis();

    private final AtomicFile file;
    private long savedMillis;
    private long savedTroubles;

    CallBaselineFile(Path dataDirectory) {
        file = new AtomicFile(dataDirectory.resolve("call-baselines"));
    }

    CallBaselines read() {
        try {
            return CallBaselines.parseFrom(file.read().orElse(new byte[0]));
        } catch (DataDirectoryException | InvalidProtocolBufferException damaged) {
            LOG.warn("Failed to read the baselines of calls; they will be learned again: {}", damaged.getMessage());
            return CallBaselines.getDefaultInstance();
        }
    }

    /** Whether it is time to write it again. That is sooner when trouble begins or ends, because the daemon may be killed. */
    synchronized boolean takeTurn(long nowMillis, long troubles) {
        boolean due = Math.abs(nowMillis - savedMillis) >= (troubles == savedTroubles ? SAVE_MILLIS : PAUSE_MILLIS);
        savedMillis = due ? nowMillis : savedMillis;
        savedTroubles = due ? troubles : savedTroubles;
        return due;
    }

    void write(CallBaselines baselines) {
        try {
            file.write(baselines.toByteArray());
        } catch (DataDirectoryException failed) {
            LOG.debug("Failed to save the baselines of calls", failed);
        }
    }
}
